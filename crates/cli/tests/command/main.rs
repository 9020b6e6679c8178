//! The commands beside `serve`, run as a person runs them.

mod cache;
mod check;
mod cli_page;
mod design;
mod hash;
mod id;
mod index_bench;
mod isolation;
mod journal;
mod judge;
mod labs;
#[cfg(target_os = "linux")]
mod leftovers;
mod limit_req;
mod mcp;
#[cfg(unix)]
mod on_call;
#[cfg(unix)]
mod one_seat;
#[path = "../../../companion/tests/common/port.rs"]
mod port;
mod power_cut;
mod released;
mod replay;
mod review;
mod scope;
mod script;
#[path = "../../../companion/tests/common/skip.rs"]
mod skip;
mod sweep;
mod threads;
mod two_phase_commit;
mod up;
mod usage;
mod walk_throughs;
mod ws;

use std::io::Write;
use std::process::{Command, Output, Stdio};

use serde_json::Value;

/// What a run of the program left behind.
struct Done {
    code: Option<i32>,
    out: String,
    err: String,
}

impl From<Output> for Done {
    fn from(done: Output) -> Done {
        let text = |bytes| String::from_utf8(bytes).expect("the program prints text");
        Done { code: done.status.code(), out: text(done.stdout), err: text(done.stderr) }
    }
}

impl Done {
    /// The JSON value that was printed.
    fn json(&self) -> Value {
        assert_eq!(self.err, "");
        serde_json::from_str(&self.out).expect("one JSON value was printed")
    }
}

/// Runs `faultline` with these arguments and this input.
fn faultline(args: &[&str], input: &[u8]) -> Done {
    let mut child = Command::new(env!("CARGO_BIN_EXE_faultline"))
        .args(args)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program starts");
    let mut stdin = child.stdin.take().expect("standard input is a pipe");
    // A program that refuses its arguments does not wait for its input.
    let _ = stdin.write_all(input);
    drop(stdin);
    Done::from(child.wait_with_output().expect("the program ends"))
}

/// Runs a command, and presses Ctrl-C as soon as it has begun its work.
#[cfg(unix)]
fn interrupted(command: &mut Command, mut has_begun: impl FnMut() -> bool) -> Done {
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    while !has_begun() && child.try_wait().unwrap().is_none() {
        std::thread::sleep(std::time::Duration::from_millis(10));
    }
    if child.try_wait().unwrap().is_none() {
        Command::new("kill").args(["-INT", &child.id().to_string()]).status().unwrap();
    }
    Done::from(child.wait_with_output().unwrap())
}

/// Asserts that the arguments are refused with exit code 64 and a sentence that holds `why`.
fn refused(args: &[&str], input: &[u8], why: &str) {
    let done = faultline(args, input);
    assert_eq!(done.code, Some(64), "{args:?}: {}", done.err);
    assert!(done.err.contains(why), "{args:?}: {}", done.err);
    assert_eq!(done.out, "", "{args:?}");
}

/// A command line that cannot be read is bad input as well, and no verdict; help is none.
#[test]
fn what_clap_refuses_is_bad_input() {
    refused(&["check", "hash-ring", "--no-such-flag"], b"", "--no-such-flag");
    refused(&["no-such-command"], b"", "no-such-command");
    for asked in ["--help", "--version"] {
        assert_eq!(faultline(&[asked], b"").code, Some(0));
    }
}

/// Asserts that the recording of a lab's *For real* has a row with these cells.
fn is_recorded(recording: &str, cells: &[String]) {
    let row = cells.join(" | ");
    assert!(recording.lines().any(|line| line == row), "the lab’s recorded.txt lacks: {row}");
}
