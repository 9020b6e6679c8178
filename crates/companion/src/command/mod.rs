//! The commands `serve` and `origin`, which `faultline-companion` and `faultline` share.

mod balancing;
mod origin;
mod proxying;
mod serve;
pub mod signals;

use std::ffi::OsString;
use std::process::ExitCode;

use clap::{CommandFactory, Parser};
use command_kit::help::WIDTH;
use command_kit::program::{Program, exit_with_error, exit_with_usage};

pub use origin::Origin;
pub use serve::Serve;

/// Faultline's companion: the real WebSocket chat and the caching proxy. It also serves a built
/// playground, from --site or ./dist.
#[derive(Debug, Parser)]
#[command(name = Program::COMPANION.name, version, max_term_width = WIDTH, after_help = AFTER_HELP)]
enum Companion {
    Serve(Box<Serve>),
    Origin(Box<Origin>),
}

const AFTER_HELP: &str =
    "Without a command it runs `serve`. `faultline-companion help serve` lists those options.

Examples:
  faultline-companion                         the chat at ws://127.0.0.1:3000/ws/chat
  faultline-companion --edge 127.0.0.1:3001   and a caching proxy before a demo origin";

/// The whole of `faultline-companion`.
pub fn program() -> ExitCode {
    let words = with_command(std::env::args_os().collect());
    let ended = match Program::COMPANION.start_with(Companion::command(), words) {
        Ok(Companion::Serve(serve)) => serve.run(None),
        Ok(Companion::Origin(origin)) => origin.run(),
        Err(error) => return exit_with_usage(error),
    };
    ended.unwrap_or_else(exit_with_error)
}

/// Puts `serve` into a command line that is empty, or begins with an option of that command.
fn with_command(mut words: Vec<OsString>) -> Vec<OsString> {
    let is_of_serve = |word: &OsString| {
        word.as_encoded_bytes().starts_with(b"--") && word != "--help" && word != "--version"
    };
    if words.get(1).is_none_or(is_of_serve) {
        words.insert(words.len().min(1), "serve".into());
    }
    words
}
