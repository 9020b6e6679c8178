//! The way to the project's other commands, the program `xtask`.

use std::ffi::OsString;
use std::process::{Command, ExitCode};
use std::time::Instant;

use anyhow::{Context, Result, ensure};

use crate::project::{self, Project};
use crate::run;

/// The package with the commands, and its program.
const COMMANDS: &str = "xtask";

/// Tells the commands how many milliseconds their own compilation took.
pub const COMPILED_MS: &str = "FAULTLINE_COMPILED_MS";

/// Cargo that runs one of the commands.
pub fn by_cargo(project: &Project) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["run", "--locked", "--quiet", "--package", COMMANDS, "--"]);
    cargo
}

/// Has them compiled, and becomes them. The first time takes a while, so it says what happens.
pub fn run(project: &Project, words: &[OsString]) -> Result<ExitCode> {
    let program = project.program(COMMANDS);
    let mut cargo = project.cargo();
    cargo.args(["build", "--package", COMMANDS]);
    let is_first = !program.is_file();
    if is_first {
        println!("A first build takes minutes: docs/measurements.md has the times.");
        println!("First the project's own commands are compiled. Then they say what they need.");
    } else {
        cargo.arg("--quiet");
    }
    let start = Instant::now();
    let status = cargo.status().context("could not start cargo")?;
    ensure!(status.success(), "the project's own commands could not be compiled");
    let mut command = project::without_package(Command::new(program));
    command
        .args(words)
        .envs(is_first.then(|| (COMPILED_MS, start.elapsed().as_millis().to_string())));
    run::become_it(command)
}
