//! The questions that the tabs *Check* and *Many runs* open on.
//!
//! A lab declares wording and settings, and never a result. The page, the command line and the tests compute each
//! answer with the functions here, so all three say the same.
//!
//! Settings are written as text. A *scene* is a preset's key, values as in `shards=8&loss=0.05`, or both with `&`
//! between them. A *change* is only values.

mod chart;
mod check;
mod many;
mod sentence;

pub use chart::{Chart, Dot, Series};
pub use check::{CheckQuestion, Cure, Reply, Search};
pub use many::{Curve, Failures, ManyQuestion, Measure, Quantity};
pub use sentence::Sentence;

use crate::Entry;
use crate::check::coverage::pairs;
use kernel::Recipe;
use kernel::sweep::Dial;

/// The questions of a lab. Each tab opens on its first one.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Questions {
    /// Those that a search answers.
    pub check: &'static [CheckQuestion],
    /// Those that many runs answer.
    pub many: &'static [ManyQuestion],
    /// The key of the question that *Prove it* asks, unless that is the first.
    proof: &'static str,
}

impl Questions {
    /// The questions for *Check*, and those for *Many runs*.
    pub const fn new(check: &'static [CheckQuestion], many: &'static [ManyQuestion]) -> Questions {
        Questions { check, many, proof: "" }
    }

    /// The same where the first search finds a counterexample: this one, by its key, proves the right system.
    pub const fn with_proof(self, key: &'static str) -> Questions {
        Questions { proof: key, ..self }
    }

    /// The index of the search that *Prove it* starts at the end of the story. Its answer is no.
    pub fn proof(&self) -> usize {
        self.check.iter().position(|question| question.key == self.proof).unwrap_or(0)
    }
}

/// The recipe that a scene starts from, and the rest of the scene as a change.
fn split_scene<'a>(entry: &Entry, scene: &'a str) -> Result<(Recipe, &'a str), String> {
    match scene.split_once('&').unwrap_or((scene, "")) {
        (preset, change) if !preset.is_empty() && !preset.contains('=') => {
            Ok((entry.begin(preset)?, change))
        }
        _ => {
            Ok((Recipe { knobs: entry.corrected_defaults(), seed: 1, ..Recipe::default() }, scene))
        }
    }
}

/// Sets the values of a change. `cues=` replaces the user actions.
fn apply(entry: &Entry, recipe: &mut Recipe, change: &str) -> Result<(), String> {
    for (key, text) in pairs(change) {
        if key == "cues" {
            recipe.cues = kernel::link::cues(text).map_err(|why| why.to_string())?;
        } else {
            let dial = dial(entry, key)?;
            dial.turn(recipe, value(entry, dial, text)?).map_err(|why| why.to_string())?;
        }
    }
    Ok(())
}

fn dial(entry: &Entry, key: &str) -> Result<Dial, String> {
    Dial::find(entry.knobs, key).ok_or_else(|| ["there is no knob “", key, "”"].concat())
}

fn value(entry: &Entry, dial: Dial, text: &str) -> Result<i64, String> {
    dial.read(entry.knobs, text).map_err(|why| why.to_string())
}
