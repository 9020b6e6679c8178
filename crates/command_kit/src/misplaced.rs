//! Hints for a file or a link that was given to the wrong command.

use std::path::Path;

use clap::error::{ContextKind, ContextValue};

use crate::links::BOARD;
use crate::output::{BadInput, bad_input};
use crate::program::Program;

/// What an argument looks like.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Input {
    Design,
    Script,
    Traces,
    Solutions,
    Link,
}

impl Input {
    pub fn of(given: &Path) -> Option<Input> {
        let given = given.to_string_lossy().to_lowercase();
        if given.contains("#/lab/") || given.contains(BOARD) {
            return Some(Input::Link);
        }
        match given.trim_end_matches(".gz").rsplit_once('.')?.1 {
            "toml" => Some(Input::Design),
            "js" | "mjs" => Some(Input::Script),
            "json" | "jsonl" => Some(Input::Traces),
            "csv" | "tsv" => Some(Input::Solutions),
            _ => None,
        }
    }
}

/// The command that takes an argument, unless it looks like one of the inputs that were expected.
fn hint(given: &Path, expected: &[Input]) -> Option<String> {
    let (file, design) = (shell_word(given), Program::running().design_command);
    Some(match Input::of(given).filter(|input| !expected.contains(input))? {
        Input::Design => format!("For a design, run: {design} judge {file}"),
        Input::Script => format!("For a script, run: faultline check own-protocol --script {file}"),
        Input::Traces => format!("For traces, run: {design} import {file}"),
        Input::Solutions => format!("For a table of solutions, run: faultline judge {file}"),
        Input::Link => {
            "For a link, run: faultline replay LINK. `check` and `sweep` take it with --from."
                .to_owned()
        }
    })
}

/// Adds that hint to the refusal of an argument.
pub fn with_hint(
    error: anyhow::Error,
    given: impl AsRef<Path>,
    expected: &[Input],
) -> anyhow::Error {
    match hint(given.as_ref(), expected) {
        Some(hint) if error.is::<BadInput>() => bad_input(format!("{error:#}\n{hint}")),
        _ => error,
    }
}

/// Adds it to the refusal of a word that has no place in the command line.
pub(crate) fn with_tip(mut error: clap::Error) -> clap::Error {
    let word = error.get(ContextKind::InvalidSubcommand).or(error.get(ContextKind::InvalidArg));
    if let Some(ContextValue::String(word)) = word
        && let Some(hint) = hint(Path::new(word), &[])
    {
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![hint.into()]));
    }
    error
}

/// A path as it can be pasted into a shell.
pub fn shell_word(path: &Path) -> String {
    let path = path.to_string_lossy();
    let is_plain = |letter: char| {
        letter.is_alphanumeric() || std::path::is_separator(letter) || "._-:".contains(letter)
    };
    if path.chars().all(is_plain) {
        path.into_owned()
    } else {
        format!("'{}'", path.replace('\'', r"'\''"))
    }
}
