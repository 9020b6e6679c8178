//! `cargo xtask`: has the project's own commands compiled, and becomes them.
//!
//! They take a while the first time, and cargo would be silent meanwhile. This program uses no
//! library, so it is there within a second and says what happens.

use std::env;
use std::process::{Command, ExitCode};
use std::time::Instant;

/// The package with the commands, and its program.
const COMMANDS: &str = "xtask";

/// Tells the commands how many milliseconds their own compilation took.
const COMPILED_MS: &str = "FAULTLINE_COMPILED_MS";

fn main() -> ExitCode {
    match work() {
        Ok(code) => code,
        Err(why) => {
            eprintln!("error: {why}");
            ExitCode::FAILURE
        }
    }
}

fn work() -> Result<ExitCode, String> {
    let here =
        env::current_exe().map_err(|why| format!("this program does not find itself: {why}"))?;
    let program = here.with_file_name(COMMANDS).with_extension(env::consts::EXE_EXTENSION);
    let mut cargo = Command::new("cargo");
    cargo.args(["build", "--package", COMMANDS]);
    let is_first = !program.is_file();
    if is_first {
        if env::args_os().nth(1).is_some_and(|command| command == "serve") {
            println!("The page comes at http://127.0.0.1:3000/ once it is compiled.");
        }
        println!("A first build takes minutes: docs/measurements.md has the times.");
        println!("First the project's own commands are compiled. Then they say what they need.");
    } else {
        cargo.arg("--quiet");
    }
    let start = Instant::now();
    let status = cargo.status().map_err(|why| format!("could not start cargo: {why}"))?;
    if !status.success() {
        return Err("the project's own commands could not be compiled".to_owned());
    }
    let mut command = Command::new(program);
    command.args(env::args_os().skip(1));
    // `cargo run` describes this package in variables. Build scripts watch them, so a build from here and one
    // from the terminal would each compile those crates again.
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
            command.env_remove(&name);
        }
    }
    if is_first {
        command.env(COMPILED_MS, start.elapsed().as_millis().to_string());
    }
    become_it(command)
}

/// Replaces this process, so that signals reach the commands themselves.
#[cfg(unix)]
fn become_it(mut command: Command) -> Result<ExitCode, String> {
    use std::os::unix::process::CommandExt;

    Err(format!("could not start the project's own commands: {}", command.exec()))
}

/// Runs the commands and waits for their end, where a process cannot be replaced.
#[cfg(not(unix))]
fn become_it(mut command: Command) -> Result<ExitCode, String> {
    let status = command
        .status()
        .map_err(|why| format!("could not start the project's own commands: {why}"))?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
