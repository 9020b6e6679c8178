//! A verdict in words: plain data that a worker can send. The page, a task and the tests show the same.

use super::{Choice, Explanation};
use crate::check::findings::{Counterexample, Order};

/// What a search or a measurement has found.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Standing {
    /// An execution does the harm.
    Harmed,
    /// An execution violates another property.
    Violated,
    /// No execution within the bounds violates a property.
    Proved,
    /// The harm remains, as it does under every choice, and no other property is violated.
    Tolerated,
    /// The search has found nothing, and has not seen every state.
    #[default]
    Unfinished,
    /// The measurement meets its target.
    Meets,
    /// It does not.
    Misses,
}

impl Standing {
    /// Whether the system is as good as the lab asks.
    pub fn is_sound(self) -> bool {
        matches!(self, Standing::Proved | Standing::Tolerated | Standing::Meets)
    }

    /// It in a word or two.
    pub fn label(self) -> &'static str {
        match self {
            Standing::Harmed | Standing::Violated => "counterexample",
            Standing::Proved => "proved",
            Standing::Tolerated => "nothing else breaks",
            Standing::Unfinished => "no bug found",
            Standing::Meets => "meets the target",
            Standing::Misses => "misses the target",
        }
    }
}

/// The verdict on a system.
#[derive(Clone, Debug, Default, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Report {
    /// What was found.
    pub standing: Standing,
    /// The answer to the question of *Prove it*.
    pub headline: String,
    /// The property that the counterexample violates. Empty without one.
    pub law: String,
    /// What is wrong at the end of the counterexample.
    pub ending: String,
    /// The choice's explanation. Empty without a choice, and where it was written for another verdict.
    pub explanation: String,
    /// What was searched or measured, in a sentence.
    pub scope: String,
    /// What was made smaller, and what was not tried.
    pub limits: Vec<String>,
    /// The shortest counterexample.
    pub counterexample: Option<Counterexample>,
    /// The search, for the tab *Check*.
    pub order: Option<Order>,
    /// How many states it has seen.
    pub states: u64,
    /// The systems that were measured.
    pub rows: Vec<Row>,
}

/// One system of a measurement.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Row {
    /// Its name.
    pub label: String,
    /// The mean, with its unit.
    pub value: String,
    /// The same as a share of the greatest mean.
    pub share: f64,
    /// What it pays for that. It may be empty.
    pub price: String,
    /// Whether it meets the target.
    pub meets_target: bool,
    /// Whether it is the learner's.
    pub is_own: bool,
}

impl Report {
    /// The same with a choice's explanation, if that fits.
    pub(crate) fn explained_by(self, choice: Option<&Choice>) -> Report {
        let explanation = match (choice.map(|it| it.explanation), self.standing) {
            (Some(Explanation::Violates(law, text)), Standing::Harmed | Standing::Violated)
                if law == self.law =>
            {
                text
            }
            (Some(Explanation::Misses(text)), Standing::Misses) => text,
            (Some(Explanation::Costs(text)), standing) if standing.is_sound() => text,
            _ => "",
        };
        Report { explanation: explanation.to_owned(), ..self }
    }
}
