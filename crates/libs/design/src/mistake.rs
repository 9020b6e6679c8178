//! What is wrong with a design, where, and which known word was probably meant.

use crate::schema::Design;
use std::fmt;

/// The reason why a design is refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The line of the file, counted from 1.
    pub line: Option<u32>,
    pub message: String,
}

impl Mistake {
    /// A mistake at a byte of a file.
    pub(super) fn at(text: &str, offset: usize, message: String) -> Mistake {
        let breaks = text.bytes().take(offset).filter(|byte| *byte == b'\n').count();
        Mistake { line: Some(breaks as u32 + 1), message }
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(out, "line {line}: ")?;
        }
        out.write_str(&self.message)
    }
}

impl std::error::Error for Mistake {}

/// A thing of a design, by its position in its list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Place {
    Top,
    Part(usize),
    Data(usize),
    Endpoint(usize),
    /// The endpoint, and the position among all its steps.
    Step(usize, usize),
    Flow(usize),
    Run,
    Fault(usize),
    Action(usize),
    Note(usize),
}

/// A broken rule, whose message does not name the place yet.
pub(super) struct Flaw {
    pub place: Place,
    /// The key of the file that is at fault, or an empty text.
    pub key: &'static str,
    pub message: String,
}

impl Place {
    pub fn flaw(self, key: &'static str, message: String) -> Flaw {
        Flaw { place: self, key, message }
    }

    /// A flaw, unless the rule is kept.
    pub fn demand(self, key: &'static str, is_kept: bool, rule: &str) -> Result<(), Flaw> {
        if is_kept { Ok(()) } else { Err(self.flaw(key, rule.to_owned())) }
    }
}

impl Flaw {
    /// The message behind the name of its place.
    pub fn sentence(&self, design: &Design) -> String {
        let endpoint = |at: usize| quoted(&design.endpoints[at].address.to_string());
        let place = match self.place {
            Place::Top | Place::Run => return self.message.clone(),
            Place::Part(at) => format!("Part {}", quoted(&design.parts[at].name)),
            Place::Data(at) => format!("Data set {}", quoted(&design.data[at].name)),
            Place::Endpoint(at) => format!("Endpoint {}", endpoint(at)),
            Place::Step(at, step) => format!("Step {} of {}", step + 1, endpoint(at)),
            Place::Flow(at) => format!("Flow {}", quoted(&design.flows[at].name)),
            Place::Action(at) => format!("Action {}", quoted(&design.actions[at].name)),
            Place::Note(at) => format!("Note {}", at + 1),
            Place::Fault(at) => format!("Fault {}", at + 1),
        };
        format!("{place}: {}", self.message)
    }
}

/// Whether a character moves a terminal's cursor, breaks a line or turns the direction of other text.
pub(super) fn is_control(letter: char) -> bool {
    letter.is_control() || matches!(letter, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// A user's text for a message: in quotes, short, and without control characters.
pub(super) fn quoted(text: &str) -> String {
    const LETTERS_MAX: usize = 60;
    let letters = text.chars().map(|letter| if is_control(letter) { '\u{fffd}' } else { letter });
    let shown: String = letters.take(LETTERS_MAX).collect();
    let rest = if text.chars().count() > LETTERS_MAX { "…" } else { "" };
    format!("“{shown}{rest}”")
}

/// The message for a word that is none of the known ones, with the nearest of them or with all.
pub(super) fn unknown(what: &str, word: &str, known: &[&str]) -> String {
    const LISTED_MAX: usize = 25;
    let start = format!("There is no {what} {}.", quoted(word));
    let word = word.to_lowercase();
    let edits_max = (word.chars().count() / 3).clamp(1, 3);
    let edits = known.iter().map(|it| (strsim::osa_distance(&word, &it.to_lowercase()), *it));
    match edits.min_by_key(|(edits, _)| *edits) {
        Some((edits, nearest)) if edits <= edits_max => {
            format!("{start} Did you mean {}?", quoted(nearest))
        }
        Some(_) if known.len() <= LISTED_MAX => {
            let all: Vec<String> = known.iter().map(|it| quoted(it)).collect();
            format!("{start} Choose from {}.", all.join(", "))
        }
        _ => start,
    }
}

/// The position of a word among words of the format. Letter case does not count, and `_` is `-`.
pub fn choose(what: &str, word: &str, known: &[&str]) -> Result<usize, String> {
    let plain = word.trim().to_ascii_lowercase().replace('_', "-");
    known.iter().position(|it| *it == plain).ok_or_else(|| unknown(what, word, known))
}
