//! A host for the site until the companion is compiled. Pages work without the companion, and say what they miss.
//!
//! It answers one request on each connection, with a file. A library for that would delay the launcher's first word.

use std::fs::File;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::process::ExitCode;
use std::sync::mpsc::{self, RecvTimeoutError, Sender};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use anyhow::Result;

/// The page at each address until there is a site.
const WAITING: &str = include_str!("waiting.html");
const TOKENS: &str = include_str!("../../../../style/tokens.css");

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

/// Between two looks for a connection. A blocking `accept` could not be ended.
const LOOK: Duration = Duration::from_millis(10);

/// The limits on a request.
const PATIENCE: Duration = Duration::from_secs(30);
const HEAD_BYTES_MAX: u64 = 64 * 1024;

/// A running host, which ends with this value and frees its port.
pub struct Host(Option<(Sender<()>, JoinHandle<()>)>);

impl Host {
    pub fn start(listener: TcpListener, site: PathBuf) -> Result<Self> {
        listener.set_nonblocking(true)?;
        let (running, ended) = mpsc::channel();
        let thread = thread::spawn(move || {
            while ended.recv_timeout(LOOK) == Err(RecvTimeoutError::Timeout) {
                for stream in listener.incoming().map_while(Result::ok) {
                    let site = site.clone();
                    // A reader who is gone does not want to know.
                    thread::spawn(move || answer(&site, stream).ok());
                }
            }
        });
        Ok(Self(Some((running, thread))))
    }

    /// Serves until a signal ends the process.
    pub fn wait(self) -> Result<ExitCode> {
        loop {
            thread::park();
        }
    }
}

impl Drop for Host {
    fn drop(&mut self) {
        if let Some((running, thread)) = self.0.take() {
            drop(running);
            // It has no way to fail but a panic, which has been printed.
            let _ = thread.join();
        }
    }
}

fn answer(site: &Path, mut stream: TcpStream) -> io::Result<()> {
    stream.set_nonblocking(false)?;
    stream.set_read_timeout(Some(PATIENCE))?;
    let lines = BufReader::new((&stream).take(HEAD_BYTES_MAX)).lines();
    let head: Vec<String> =
        lines.map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
    let mut words = head.first().map_or("", String::as_str).split(' ');
    let (Some(method), Some(address)) = (words.next(), words.next()) else { return Ok(()) };
    let path = address.split(['?', '#']).next().unwrap_or_default();
    let text = |text: String| (text.len() as u64, Box::new(io::Cursor::new(text)) as Box<dyn Read>);
    let (status, kind, (length, mut body)) = match file(site, path) {
        Some((file, kind)) => ("200 OK", kind, (file.metadata()?.len(), Box::new(file) as _)),
        None if path.ends_with('/') && file(site, "/").is_none() => {
            ("200 OK", kind_of("html"), text(WAITING.replace("TOKENS", TOKENS)))
        }
        None => ("404 Not Found", None, text("The companion is not ready yet.\n".to_owned())),
    };
    let headers = HEADERS.into_iter().chain(kind.map(|kind| ("Content-Type", kind)));
    let headers = String::from_iter(headers.map(|(name, value)| format!("{name}: {value}\r\n")));
    let head = format!(
        "HTTP/1.1 {status}\r\n{headers}Content-Length: {length}\r\nConnection: close\r\n\r\n"
    );
    stream.write_all(head.as_bytes())?;
    if method != "HEAD" {
        io::copy(&mut body, &mut stream)?;
    }
    Ok(())
}

fn kind_of(ending: &str) -> Option<&'static str> {
    TYPES.iter().find(|(known, _)| *known == ending).map(|(_, kind)| *kind)
}

/// The file that a path means, with its type.
fn file(site: &Path, path: &str) -> Option<(File, Option<&'static str>)> {
    let path = path.trim_start_matches('/');
    let page = if path.is_empty() || path.ends_with('/') { "index.html" } else { "" };
    let path = PathBuf::from([path, page].concat());
    // Nothing leads out of the site, and what begins with a dot is the build's own.
    let is_name = |part: Component<'_>| matches!(part, Component::Normal(name) if !name.as_encoded_bytes().starts_with(b"."));
    let path = path.components().all(is_name).then(|| site.join(&path))?;
    let kind = kind_of(path.extension()?.to_str()?);
    Some((File::open(path).ok()?, kind))
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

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
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = listener.local_addr().unwrap().port();
        let host = Host::start(listener, site.clone()).unwrap();
        assert!(get(port, "/lab/cdn/").contains("not compiled yet"));
        std::fs::create_dir_all(site.join("lab/cdn")).unwrap();
        std::fs::write(site.join("lab/cdn/index.html"), "<p>lab").unwrap();
        std::fs::write(site.join("index.html"), "<p>here").unwrap();
        std::fs::write(site.join(".inputs"), "own").unwrap();
        std::fs::write(folder.path().join("secret.txt"), "no").unwrap();
        let page = get(port, "/?a=b");
        assert!(page.starts_with("HTTP/1.1 200") && page.ends_with("<p>here"), "{page}");
        assert!(page.contains("Cross-Origin-Embedder-Policy: require-corp"), "{page}");
        assert!(get(port, "/lab/cdn/").ends_with("<p>lab"));
        for path in ["/healthz", "/.inputs", "/../secret.txt", "/edge/about", "/lab/none/"] {
            assert!(get(port, path).starts_with("HTTP/1.1 404"), "{path}");
        }
        drop(host);
        assert!(TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_err());
    }
}
