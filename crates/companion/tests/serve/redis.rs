//! Redis servers of a test's own.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};
use std::{env, fs, thread};

use tempfile::TempDir;
use tokio::io::copy_bidirectional;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::time::{sleep, timeout};

use super::client::PATIENCE;
use super::fixture::Folder;
use super::port::Port;
use super::program::{Program, installed, serve};

/// The settings under which a Redis keeps what it has answered.
pub const DURABLE: &str = "--appendonly yes --appendfsync always";

/// The program on the PATH. Debian 12 has Redis 7.0, which lacks `WAITAOF`.
pub fn usual() -> Option<PathBuf> {
    installed("redis-server").map(PathBuf::from)
}

/// The program that `cargo xtask setup --tests` installs, which has `WAITAOF`.
pub fn latest() -> Option<PathBuf> {
    let variable = |name| env::var_os(name).map(PathBuf::from);
    let caches = if cfg!(target_os = "macos") { "Library/Caches" } else { ".cache" };
    let caches = variable("XDG_CACHE_HOME").or_else(|| Some(variable("HOME")?.join(caches)));
    let cache = variable("FAULTLINE_CACHE").or_else(|| Some(caches?.join("faultline")));
    let folders = cache.and_then(|cache| fs::read_dir(cache).ok()).into_iter().flatten().flatten();
    let programs = folders.map(|folder| folder.path().join("bin/redis-server"));
    let found = programs.filter(|program| program.is_file()).max();
    if found.is_none() {
        crate::skip::lacks("Redis 7.2 or later");
    }
    found
}

/// Both programs.
pub fn both() -> impl Iterator<Item = PathBuf> {
    usual().into_iter().chain(latest())
}

/// A running Redis.
pub struct Redis {
    child: Child,
    program: PathBuf,
    /// Where it listens.
    pub address: SocketAddr,
    folder: TempDir,
    _port: Port,
}

impl Redis {
    /// A durable one. `None`, said on the terminal, where there is none to start.
    pub fn start() -> Option<Self> {
        Some(Self::with(&usual()?, DURABLE))
    }

    /// One with these settings.
    pub fn with(program: &Path, settings: &str) -> Self {
        Self::in_folder(program, settings, tempfile::tempdir().unwrap())
    }

    /// One without an append-only file, which begins with what a snapshot has.
    pub fn with_snapshot(program: &Path, snapshot: &Path) -> Self {
        let folder = tempfile::tempdir().unwrap();
        fs::copy(snapshot, folder.path().join("dump.rdb")).unwrap();
        Self::in_folder(program, "", folder)
    }

    fn in_folder(program: &Path, settings: &str, folder: TempDir) -> Self {
        let port = Port::reserve();
        let child = run(program, settings, port.address, &folder);
        Self { child, program: program.into(), address: port.address, folder, _port: port }
    }

    /// How a companion finds it.
    pub fn url(&self) -> String {
        format!("redis://{}", self.address)
    }

    /// The answer to a command, as a text to search.
    pub fn ask(&self, line: &str) -> String {
        ask(self.address, line).unwrap()
    }

    /// Becomes a replica, and waits until the primary counts it.
    pub async fn follow(&self, primary: &Self) {
        self.ask(&format!("REPLICAOF 127.0.0.1 {}", primary.address.port()));
        until(|| self.ask("INFO replication").contains("master_link_status:up")).await;
        until(|| primary.ask("INFO replication").contains("state=online")).await;
    }

    /// It answers nothing from now on, and closes no connection.
    pub fn freeze(&self) {
        let stop = Command::new("kill").args(["-s", "STOP", &self.child.id().to_string()]).status();
        assert!(stop.unwrap().success());
    }

    /// Ends it as `kill -9` does.
    pub fn kill(&mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }

    /// Starts it again with its files and these settings.
    pub fn start_again(&mut self, settings: &str) {
        self.child = run(&self.program, settings, self.address, &self.folder);
    }
}

impl Drop for Redis {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn ask(address: SocketAddr, line: &str) -> redis::RedisResult<String> {
    let mut connection = redis::Client::open(format!("redis://{address}"))?.get_connection()?;
    let words = Vec::from_iter(line.split(' '));
    Ok(format!("{:?}", redis::Cmd::new().arg(words).query::<redis::Value>(&mut connection)?))
}

fn run(program: &Path, settings: &str, address: SocketAddr, folder: &TempDir) -> Child {
    let port = address.port().to_string();
    let child = Command::new(program)
        .args(["--port", &port, "--bind", "127.0.0.1", "--save", "", "--dir"])
        .arg(folder.path())
        .args(["--repl-diskless-sync-delay", "0"])
        .args(settings.split_whitespace())
        .stdout(Stdio::null())
        .spawn()
        .unwrap();
    let end = Instant::now() + PATIENCE;
    while ask(address, "PING").is_err() {
        assert!(Instant::now() < end, "the Redis does not answer");
        thread::sleep(Duration::from_millis(20));
    }
    child
}

/// A companion with the backplane at this address, and without rate limits.
pub fn companion(folder: &Folder, url: &str, more: &[&str]) -> Program {
    let flags = ["--backplane", url, "--asks-per-second", "100000"];
    let flags = [&flags[..], &["--asks-per-second-and-address", "100000"], more].concat();
    Program::start(serve(&folder.site(), &flags).env_remove("FAULTLINE_HISTORY"))
}

/// A provider's address: new connections lead to the server that is set, and old ones stay.
pub async fn endpoint(first: SocketAddr) -> (String, watch::Sender<SocketAddr>) {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("redis://{}", listener.local_addr().unwrap());
    let (switch, primary) = watch::channel(first);
    tokio::spawn(async move {
        while let Ok((mut client, _)) = listener.accept().await {
            let primary = *primary.borrow();
            tokio::spawn(async move {
                copy_bidirectional(&mut client, &mut TcpStream::connect(primary).await?).await
            });
        }
    });
    (url, switch)
}

/// Waits for a state of a Redis.
pub async fn until(is_so: impl Fn() -> bool) {
    let wait = async {
        while !is_so() {
            sleep(Duration::from_millis(20)).await;
        }
    };
    timeout(PATIENCE, wait).await.expect("the Redis never gets there");
}
