//! Tests that need a program which may be missing.

use std::io::Write;
use std::{env, fs, thread};

/// Reports that the running test is skipped for lack of a program. In CI that is a failure.
pub fn lacks(program: &str) {
    assert!(env::var_os("CI").is_none(), "{program} is not installed");
    let line = format!("{}: no {program}\n", thread::current().name().unwrap_or("a test"));
    eprint!("SKIPPED {line}");
    if let Some(path) = env::var_os("FAULTLINE_SKIPPED_TESTS") {
        let mut file = fs::OpenOptions::new().append(true).open(path).unwrap();
        file.write_all(line.as_bytes()).unwrap();
    }
}
