//! The program itself: its command line, its log, its signals and exit codes.

use std::io::{BufRead, BufReader, Read};
use std::net::{SocketAddr, TcpListener};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStderr, Command, Output, Stdio};

use chat_room::protocol::Tell;

use super::client::{ask, get};
use super::fixture::Folder;
use super::talk::{Client, ROOM};

pub fn path() -> PathBuf {
    env!("CARGO_BIN_EXE_faultline-companion").into()
}

fn companion(arguments: &[&str]) -> Command {
    let mut command = Command::new(path());
    // No test keeps its chat among the data of whoever runs it.
    command.args(arguments).env("FAULTLINE_HISTORY", "memory").stdin(Stdio::null());
    command
}

/// Where a server's program is. `None`, said on the terminal, where there is none; CI must have it.
pub fn installed(name: &str) -> Option<String> {
    let places = [name.to_owned(), format!("/usr/sbin/{name}")];
    let found = places.into_iter().find(|place| Command::new(place).arg("-v").output().is_ok());
    if found.is_none() {
        crate::skip::lacks(name);
    }
    found
}

/// The program, listening; it ends with this value at the latest.
pub struct Program {
    child: Child,
    log: BufReader<ChildStderr>,
    start_of_log: String,
    /// Where it listens.
    pub address: SocketAddr,
}

impl Program {
    /// Starts it, and waits until it listens.
    pub fn start(command: &mut Command) -> Self {
        let mut child = command.stderr(Stdio::piped()).spawn().unwrap();
        let mut log = BufReader::new(child.stderr.take().unwrap());
        let mut start_of_log = String::new();
        while !start_of_log.contains("listening") {
            let length = log.read_line(&mut start_of_log).unwrap();
            assert_ne!(length, 0, "it ended before it listened: {start_of_log}");
        }
        let address = address_in(start_of_log.lines().last().unwrap());
        Self { child, log, start_of_log, address }
    }

    /// Where its edge listens.
    pub fn edge(&self) -> SocketAddr {
        let told = self.start_of_log.lines().find(|line| line.contains("answering as an edge"));
        address_in(told.expect("it was started with an edge"))
    }

    /// What it holds in memory, in bytes.
    pub fn memory(&self) -> u64 {
        let id = sysinfo::Pid::from_u32(self.child.id());
        let mut system = sysinfo::System::new().unwrap();
        system.refresh_processes(sysinfo::ProcessesToUpdate::Some(&[id]), true);
        system.process(id).expect("it runs").memory()
    }

    /// From now on it cannot write behind so many bytes of any file.
    #[cfg(target_os = "linux")]
    pub fn limit_files(&self, bytes: u64) {
        let (id, size) = (self.child.id().try_into().unwrap(), rlimit::Resource::FSIZE);
        let (_, most) = size.get().unwrap();
        rlimit::prlimit(id, size, Some((bytes.min(most), most)), None).unwrap();
    }

    /// Ends it as `kill -9` does: at once, whatever it is doing.
    pub fn kill(mut self) {
        self.child.kill().unwrap();
        self.child.wait().unwrap();
    }

    /// Sends it a signal that does not end it.
    pub fn signal(&self, signal: &str) {
        let id = self.child.id().to_string();
        assert!(Command::new("kill").args(["-s", signal, &id]).status().unwrap().success());
    }

    /// Sends a signal; returns whether the program ended well, and its log.
    pub fn end_by(mut self, signal: &str) -> (bool, String) {
        self.signal(signal);
        let mut log = std::mem::take(&mut self.start_of_log);
        self.log.read_to_string(&mut log).unwrap();
        (self.child.wait().unwrap().success(), log)
    }
}

/// The first address in a line of the log.
fn address_in(line: &str) -> SocketAddr {
    let (_, rest) = line.split_once("127.0.0.1:").unwrap();
    let port: String = rest.chars().take_while(char::is_ascii_digit).collect();
    SocketAddr::from(([127, 0, 0, 1], port.parse().unwrap()))
}

impl Drop for Program {
    fn drop(&mut self) {
        // After a signal it has ended already, and there is nothing left to kill.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The command that serves a site on a free port.
pub fn serve(site: &Path, arguments: &[&str]) -> Command {
    let mut command = companion(&["serve", "--listen", "127.0.0.1:0", "--site"]);
    command.arg(site).args(arguments);
    command
}

#[tokio::test]
async fn it_serves_until_a_signal_and_ends_well() {
    let folder = Folder::new();
    for signal in ["TERM", "INT", "QUIT"] {
        let program = Program::start(&mut serve(&folder.site(), &[]));
        assert_eq!(get(program.address, "/").await.status, 200);
        let url = format!("http://{}/", program.address);
        let (well, log) = program.end_by(signal);
        assert!(well && log.contains(&url), "{signal}: {log}");
        assert!(log.contains("stopped"), "{signal}: {log}");
    }
}

#[test]
fn the_page_of_trunk_serve_gets_a_warning() {
    let folder = Folder::new();
    folder.write("index.html", "<script>const address = '{{__TRUNK_ADDRESS__}}';</script>");
    let (_, log) = Program::start(&mut serve(&folder.site(), &[])).end_by("TERM");
    assert!(log.contains("holds the page of `trunk serve`"), "{log}");
}

#[tokio::test]
async fn without_a_command_it_serves_the_site_in_dist() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::create_dir(folder.path().join("dist")).unwrap();
    std::fs::write(folder.path().join("dist/index.html"), "<p>built").unwrap();
    for words in [&[][..], &["--log", "info"]] {
        let mut command = companion(words);
        command.env("FAULTLINE_LISTEN", "127.0.0.1:0").current_dir(folder.path());
        let program = Program::start(&mut command);
        assert_eq!(get(program.address, "/").await.body, b"<p>built", "{words:?}");
    }
    let version = companion(&["--version"]).output().unwrap().stdout;
    assert!(version.starts_with(b"faultline-companion "));
    assert!(failed(companion(&["srve"]), 64).contains("'serve'"));
}

#[tokio::test]
async fn the_environment_sets_what_the_command_line_does_not() {
    let folder = Folder::new();
    let mut command = companion(&["serve"]);
    command
        .env("FAULTLINE_LISTEN", "127.0.0.1:0")
        .env("FAULTLINE_SITE", folder.site())
        .env("FAULTLINE_BODY_BYTES_MAX", "10");
    let program = Program::start(&mut command);
    assert_eq!(ask(program.address, "GET", "/", &["Content-Length: 11"]).await.status, 413);
    program.end_by("TERM");
}

#[tokio::test]
async fn the_log_has_one_object_a_request_and_no_query() {
    let folder = Folder::new();
    let program = Program::start(&mut serve(&folder.site(), &["--log-format", "json"]));
    get(program.address, "/coi.js?token=abc").await;
    let (_, log) = program.end_by("TERM");
    let answered: Vec<&str> = log.lines().filter(|line| line.contains("answered")).collect();
    assert_eq!(answered.len(), 1, "{log}");
    for part in ["\"status\":200", "\"path\":\"/coi.js\"", "\"method\":\"GET\"", "latency_us"] {
        assert!(answered[0].contains(part), "{part} in {log}");
    }
    assert!(!log.contains("token"), "{log}");
}

#[test]
fn a_page_that_carries_no_policy_is_warned_of() {
    let folder = Folder::new();
    let warning = "no content security policy";
    let (_, log) = Program::start(&mut serve(&folder.site(), &[])).end_by("TERM");
    assert!(!log.contains(warning), "{log}");
    folder.write("index.html", "<h1>A development build</h1>");
    let (_, log) = Program::start(&mut serve(&folder.site(), &[])).end_by("TERM");
    assert!(log.contains(warning), "{log}");
}

fn failed(mut command: Command, code: i32) -> String {
    let Output { status, stderr, .. } = command.output().unwrap();
    let message = String::from_utf8(stderr).unwrap();
    assert_eq!(status.code(), Some(code), "{message}");
    message
}

#[test]
fn a_missing_site_is_said_with_what_would_be_right() {
    let folder = Folder::new();
    let absent = folder.site().join("absent");
    let message = failed(serve(&absent, &[]), 70);
    assert!(message.contains(absent.to_str().unwrap()), "{message}");
    assert!(message.contains("trunk build --release"), "{message}");
    assert!(message.contains("--site"), "{message}");
    assert_eq!(message.matches("No such file").count(), 1, "{message}");
}

#[tokio::test]
async fn without_a_site_everything_else_works_and_the_page_says_what_is_missing() {
    let elsewhere = tempfile::tempdir().unwrap();
    let mut command = companion(&["serve", "--listen", "127.0.0.1:0"]);
    let program = Program::start(command.current_dir(elsewhere.path()));
    assert_eq!(get(program.address, "/healthz").await.status, 200);
    let page = get(program.address, "/").await;
    assert_eq!(page.status, 404);
    let text = String::from_utf8(page.body).unwrap();
    assert!(text.contains("--site") && text.contains("cargo install"), "{text}");
}

/// As in a deploy that starts the new companion before it stops the old one.
#[tokio::test]
async fn a_second_companion_serves_the_site_and_its_chat_waits_for_the_default_file() {
    let data = tempfile::tempdir().unwrap();
    let folder = Folder::new();
    let start = |arguments: &[&str]| {
        let mut command = serve(&folder.site(), arguments);
        command.env_remove("FAULTLINE_HISTORY").env("XDG_DATA_HOME", data.path());
        command.env("HOME", data.path()).env("APPDATA", data.path());
        command
    };
    let first = Program::start(&mut start(&[]));
    let (second, holder) = (Program::start(&mut start(&[])), first.child.id());
    // Who asks for the file is told that it cannot be had.
    let file = data.path().join("faultline").join("chat.redb");
    let message = failed(start(&["--history", file.to_str().unwrap()]), 70);
    assert!(message.contains("--history memory"), "{message}");
    assert_eq!(get(second.address, "/").await.status, 200);
    assert_eq!(get(second.address, "/readyz").await.status, 503);
    assert_eq!(get(second.address, "/chat/about").await.body, br#"{"durable":true}"#);
    let mut bo = Client::connect(second.address, "/ws/chat").await.unwrap();
    bo.send(&format!(r#"{{"join":{{"v":1,"room":"{ROOM}","name":"Bo","key":"Bo"}}}}"#)).await;
    assert!(matches!(bo.tell().await.unwrap(), Tell::Waiting { waiting: true, .. }));
    let (mut ada, _) = Client::join(first.address, "Ada", None).await;
    ada.say(1, None, "old").await;
    ada.said().await.unwrap();
    first.kill();
    assert!(matches!(bo.tell().await.unwrap(), Tell::Welcome(welcome) if welcome.past.len() == 1));
    bo.say(1, None, "new").await;
    bo.said().await.unwrap();
    assert_eq!(get(second.address, "/readyz").await.status, 200);
    drop(bo);
    let (well, log) = second.end_by("TERM");
    assert!(
        well && (!cfg!(target_os = "linux") || log.contains(&format!("process {holder}"))),
        "{log}"
    );
    let (_, welcome) = Client::join(Program::start(&mut start(&[])).address, "Cy", None).await;
    assert!(welcome.past.iter().map(|said| &*said.text).eq(["old", "new"]));
}

#[test]
fn a_busy_port_is_said_with_what_would_be_right() {
    let folder = Folder::new();
    let busy = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = busy.local_addr().unwrap().to_string();
    let mut command = companion(&["serve", "--listen", &address, "--site"]);
    command.arg(folder.site());
    let message = failed(command, 70);
    assert!(message.contains(&address), "{message}");
    assert!(message.contains("--listen"), "{message}");
}

#[test]
fn a_bad_flag_is_said_with_what_would_be_right() {
    for (arguments, right) in [
        (["--listen", "localhost"], "127.0.0.1:3000"),
        (["--header-timeout", "10"], "10s"),
        (["--connections-max", "0"], "from 1 to"),
        (["--head-bytes-max", "100"], "from 8192 to"),
        (["--log-format", "xml"], "json"),
        (["--backplane", "redis://ada:secret@host:port"], "rediss://"),
    ] {
        let message = failed(companion(&[&["serve"], &arguments[..]].concat()), 64);
        assert!(message.contains(right) && !message.contains("secret"), "{message}");
    }
}
