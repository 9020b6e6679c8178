//! The launcher behind `cargo run`, `cargo test` and `cargo xtask`. It compiles in seconds.
//!
//! It serves the playground and tests the prototypes by itself. For any other command it has `xtask` compiled, which
//! takes a minute, and becomes that.

#![doc(hidden)]

mod commands;
pub mod project;
pub mod run;
pub mod serve;
pub mod site;
pub mod testing;
pub mod wasm_std;

use std::ffi::OsString;
use std::process::ExitCode;

use anyhow::{Result, bail};

pub use commands::COMPILED_MS;
use project::Project;
use wasm_std::StdFrom;

const SERVE_HELP: &str = "\
cargo run     build the playground step by step, and serve it at http://127.0.0.1:3000/

--std-from rustup|debian   where to get Rust's standard library for wasm32, if it is missing
FAULTLINE_LISTEN=ADDR      serve at another address, such as 127.0.0.1:4000
FAULTLINE_EDGE=ADDR        the same for the caching proxy, which is at 127.0.0.1:3001
FAULTLINE_LOG=info         log each request

`cargo xtask help` lists the project's other commands.
`cargo run -p server -- --help` compiles and explains the command line, `faultline`.";

/// Runs what stands behind `cargo xtask`.
pub fn command(words: Vec<OsString>) -> ExitCode {
    exit_code(Project::locate().and_then(|project| match words.split_first() {
        Some((first, options)) if first == "serve" => serve_with(&project, options),
        _ => commands::run(&project, &words),
    }))
}

/// Runs a plain `cargo test`. Cargo has passed on the filters, and what stood behind `--`.
pub fn test_prototypes(words: Vec<OsString>) -> ExitCode {
    exit_code(Project::locate().and_then(|project| testing::prototypes(&project, &words)))
}

fn serve_with(project: &Project, options: &[OsString]) -> Result<ExitCode> {
    let options = Vec::from_iter(options.iter().map(|word| word.to_string_lossy()));
    match options.iter().flat_map(|word| word.split('=')).collect::<Vec<_>>()[..] {
        [] => serve::serve(project, StdFrom::default()),
        ["--std-from", source] => serve::serve(project, source.parse()?),
        ["help" | "--help" | "-h"] => {
            println!("{SERVE_HELP}");
            Ok(ExitCode::SUCCESS)
        }
        _ => bail!("`{}` is no option of this command.\n\n{SERVE_HELP}", options.join(" ")),
    }
}

fn exit_code(end: Result<ExitCode>) -> ExitCode {
    end.unwrap_or_else(|error| {
        eprintln!("error: {error:#}");
        ExitCode::FAILURE
    })
}
