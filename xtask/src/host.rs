//! A host for the site until the companion is compiled. Pages work without the companion, and say what they
//! miss.

use std::fs::File;
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use anyhow::{Context, Result, anyhow};
use tiny_http::{Header, Request, Response, Server};

/// Isolates the page, as the companion does: shared memory between workers needs it.
const HEADERS: [(&str, &str); 4] = [
    ("Cross-Origin-Opener-Policy", "same-origin"),
    ("Cross-Origin-Embedder-Policy", "require-corp"),
    ("Cross-Origin-Resource-Policy", "same-origin"),
    ("Cache-Control", "no-cache"),
];

/// What a browser must be told of a file by its ending; it finds out the rest by itself.
const TYPES: [(&str, &str); 6] = [
    ("css", "text/css"),
    ("html", "text/html; charset=utf-8"),
    ("js", "text/javascript"),
    ("svg", "image/svg+xml"),
    ("wasm", "application/wasm"),
    ("webmanifest", "application/manifest+json"),
];

/// How long the port may take to be free again.
const ENDING: Duration = Duration::from_secs(5);

/// A running host, which ends with this value and frees its port.
pub struct Host {
    /// None once it ends.
    server: Option<Arc<Server>>,
    thread: Option<JoinHandle<()>>,
    address: SocketAddr,
}

impl Host {
    /// Serves a folder on this port of this machine.
    pub fn start(site: PathBuf, port: u16) -> Result<Self> {
        let server = Server::http((Ipv4Addr::LOCALHOST, port)).map_err(|why| anyhow!(why))?;
        let server = Arc::new(server);
        let requests = Arc::clone(&server);
        let thread = thread::spawn(move || {
            for request in requests.incoming_requests() {
                answer(&site, request);
            }
        });
        let address = server.server_addr().to_ip().context("it listens on an address")?;
        Ok(Self { server: Some(server), thread: Some(thread), address })
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        if let Some(server) = self.server.take() {
            server.unblock();
        }
        if let Some(thread) = self.thread.take() {
            // It has no way to fail but a panic, which has been printed.
            let _ = thread.join();
        }
        // The library closes its port on a thread of its own, and the companion wants it next.
        let end = Instant::now() + ENDING;
        while TcpStream::connect(self.address).is_ok() && Instant::now() < end {
            thread::sleep(Duration::from_millis(10));
        }
    }
}

fn answer(site: &Path, request: Request) {
    // A reader who is gone does not want to know.
    let _ = match file(site, request.url()) {
        Some((file, kind)) => {
            let types = kind.map(|kind| ("Content-Type", kind));
            let mut response = Response::from_file(file);
            for (name, value) in HEADERS.into_iter().chain(types) {
                response.add_header(Header::from_bytes(name, value).expect("a header is ASCII"));
            }
            request.respond(response)
        }
        None => request.respond(
            Response::from_string("The companion is not ready yet.\n").with_status_code(404),
        ),
    };
}

/// The file that an address means, with its type.
fn file(site: &Path, address: &str) -> Option<(File, Option<&'static str>)> {
    let path = address.split(['?', '#']).next()?.trim_start_matches('/');
    let page = if path.is_empty() || path.ends_with('/') { "index.html" } else { "" };
    let path = PathBuf::from([path, page].concat());
    // Nothing leads out of the site, and what begins with a dot is the build's own.
    let is_name = |part: Component<'_>| matches!(part, Component::Normal(name) if !name.as_encoded_bytes().starts_with(b"."));
    let path = path.components().all(is_name).then(|| site.join(&path))?;
    let ending = path.extension()?.to_str()?;
    let kind = TYPES.iter().find(|(known, _)| *known == ending).map(|(_, kind)| *kind);
    Some((File::open(path).ok()?, kind))
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};

    use super::*;

    fn get(port: u16, path: &str) -> String {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).unwrap();
        write!(stream, "GET {path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n").unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).unwrap();
        answer
    }

    #[test]
    fn files_are_served_as_the_page_needs_them_and_nothing_else_is() {
        let folder = tempfile::tempdir().unwrap();
        let site = folder.path().join("site");
        std::fs::create_dir_all(site.join("lab/cdn")).unwrap();
        std::fs::write(site.join("lab/cdn/index.html"), "<p>lab").unwrap();
        std::fs::write(site.join("index.html"), "<p>here").unwrap();
        std::fs::write(site.join(".inputs"), "own").unwrap();
        std::fs::write(folder.path().join("secret.txt"), "no").unwrap();
        let host = Host::start(site, 0).unwrap();
        let port = host.address.port();
        let page = get(port, "/?a=b");
        assert!(page.starts_with("HTTP/1.1 200") && page.ends_with("<p>here"), "{page}");
        assert!(page.contains("Cross-Origin-Embedder-Policy: require-corp"), "{page}");
        assert!(get(port, "/lab/cdn/").ends_with("<p>lab"));
        for path in ["/healthz", "/.inputs", "/../secret.txt", "/edge/about"] {
            assert!(get(port, path).starts_with("HTTP/1.1 404"), "{path}");
        }
        drop(host);
        assert!(TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_err());
    }
}
