//! Which program runs, and how it ends.
//!
//! Exit codes: 0 is success, and each command says itself what 1 and 2 mean. 64 means that the input cannot be used,
//! and 70 that something else failed, as in sysexits.h: so neither looks like a verdict.

use std::ffi::OsString;
use std::fmt::Display;
use std::process::ExitCode;
use std::sync::OnceLock;

use clap::{Command, FromArgMatches};

use crate::misplaced::with_tip;
use crate::output::{BAD_INPUT, BadInput, note};
use crate::values::with_form;

/// `EX_SOFTWARE`.
const FAILED: u8 = 70;

static RUNNING: OnceLock<Program> = OnceLock::new();

/// A program, as its messages name it.
#[derive(Clone, Copy, Debug)]
pub struct Program {
    pub name: &'static str,
    /// What a user types before `review` or `judge`.
    pub design_command: &'static str,
}

impl Program {
    pub const FULL: Program = Program { name: "faultline", design_command: "faultline design" };
    pub const DESIGN: Program =
        Program { name: "faultline-design", design_command: "faultline-design" };
    pub const COMPANION: Program = Program { name: "faultline-companion", ..Program::FULL };

    pub fn running() -> Program {
        RUNNING.get().copied().unwrap_or(Program::FULL)
    }

    /// Makes this the running program, and reads its command line.
    pub fn start<T: FromArgMatches>(self, command: Command) -> Result<T, clap::Error> {
        self.start_with(command, std::env::args_os().collect())
    }

    /// The same with these words as its command line.
    pub fn start_with<T: FromArgMatches>(
        self,
        mut command: Command,
        words: Vec<OsString>,
    ) -> Result<T, clap::Error> {
        RUNNING.get_or_init(|| self);
        let mut matches = command.try_get_matches_from_mut(words)?;
        T::from_arg_matches_mut(&mut matches).map_err(|error| error.format(&mut command))
    }
}

/// Writes a line to standard error, under the program's name.
pub fn warn(line: impl Display) {
    note(format_args!("{}: {line}", Program::running().name));
}

/// Prints why a command line is refused. Help and version are no errors, and go to standard output.
pub fn exit_with_usage(error: clap::Error) -> ExitCode {
    let code = if error.use_stderr() { BAD_INPUT } else { 0 };
    // The reader of the output may be gone.
    let _ = with_form(with_tip(error)).print();
    code.into()
}

/// Prints a command's error with its chain of causes.
pub fn exit_with_error(error: anyhow::Error) -> ExitCode {
    warn(format_args!("{error:#}"));
    ExitCode::from(if error.is::<BadInput>() { BAD_INPUT } else { FAILED })
}
