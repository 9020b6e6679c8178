//! The steps *Fix it* and *Prove it*: the learner chooses a change, and a search or a measurement judges it.
//!
//! A choice is only parameter values, so a link carries it, and values that were set by hand are judged in the same
//! way. A lab declares wording and settings. Each verdict is computed: see [`examination`](crate::examination).

mod judge;
mod report;

pub use judge::{Measurement, Price, Proof, Target};
pub use report::{Report, Row, Standing};

use crate::Entry;
use crate::check::coverage::pairs;

/// A lab's declaration for the two steps.
#[derive(Clone, Copy, Debug)]
pub struct FixSpec {
    /// What the learner is asked.
    pub form: Form,
    /// Two to four choices, in no telltale order.
    pub choices: &'static [Choice],
    /// The heading, or a sentence, at which the lesson explains the right choice.
    pub lesson_at: &'static str,
    /// What judges them.
    pub judge: Judge,
}

/// What the learner is asked after the fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// The fault has done harm, and a choice changes the system.
    Repair,
    /// A named algorithm has survived the fault, and a choice takes one rule out.
    Rule,
    /// A choice is one of several methods. The text names the need: “Which would you pick for …?”.
    Pick(&'static str),
}

/// What judges a choice.
#[derive(Clone, Copy, Debug)]
pub enum Judge {
    /// Model checking.
    Proof(Proof),
    /// Many runs, where the harm is a quantity.
    Measurement(Measurement),
}

/// Something that an engineer might propose.
#[derive(Clone, Copy, Debug)]
pub struct Choice {
    /// Its words, which do not tell whether it works.
    pub text: &'static str,
    /// Its parameter values, as in `guard=only-if-free&lifetime=60`.
    pub change: &'static str,
    /// What the learner reads beside its verdict.
    pub explanation: Explanation,
    /// The number of the note in the lab's `code.md` whose line it is about.
    pub code_note: Option<u8>,
}

/// A sentence or two for one kind of verdict. It is shown only beside that verdict.
#[derive(Clone, Copy, Debug)]
pub enum Explanation {
    /// A property, and why a counterexample violates it.
    Violates(&'static str, &'static str),
    /// Why a measurement misses the target.
    Misses(&'static str),
    /// Why the choice works, and what it costs.
    Costs(&'static str),
}

impl Choice {
    /// A choice without a line of code.
    pub const fn new(text: &'static str, change: &'static str, explanation: Explanation) -> Choice {
        Choice { text, change, explanation, code_note: None }
    }

    /// The same with the note of `code.md` that it is about. The first is 1.
    #[must_use]
    pub const fn in_code(self, note: u8) -> Choice {
        Choice { code_note: Some(note), ..self }
    }
}

impl Form {
    /// The question above the choices.
    pub fn question(self) -> &'static str {
        match self {
            Form::Repair => "What would you change?",
            Form::Rule => "Which rule saved it? Take one out.",
            Form::Pick(question) => question,
        }
    }
}

impl FixSpec {
    /// That of a lab without the steps.
    pub const NONE: FixSpec = FixSpec {
        form: Form::Repair,
        choices: &[],
        lesson_at: "",
        judge: Judge::Proof(Proof::NONE),
    };

    /// Whether a choice or the naive version sets a parameter, by its key.
    pub(crate) fn sets(&self, entry: &Entry, key: &str) -> bool {
        let changes = self.choices.iter().map(|choice| choice.change).chain([entry.naive_change()]);
        changes.flat_map(pairs).any(|(other, _)| other == key)
    }

    /// These parameter values with a choice in place of any other. `None` is the system that the fault met first.
    pub fn with_choice(&self, entry: &Entry, params: &[i64], choice: Option<usize>) -> Vec<i64> {
        let mut params = params.to_vec();
        for (nth, value) in entry.opening_params().into_iter().enumerate() {
            if self.sets(entry, entry.params[nth].key) {
                params[nth] = value;
            }
        }
        entry.set_params(&mut params, entry.naive_change());
        entry.set_params(&mut params, choice.map_or("", |nth| self.choices[nth].change));
        params
    }

    /// The index of the choice that these parameter values have.
    pub fn chosen(&self, entry: &Entry, params: &[i64]) -> Option<usize> {
        (0..self.choices.len()).find(|nth| self.with_choice(entry, params, Some(*nth)) == params)
    }

    /// The question of *Prove it*.
    pub fn question(&self) -> &'static str {
        match self.judge {
            Judge::Proof(proof) => proof.question,
            Judge::Measurement(measurement) => measurement.question,
        }
    }

    /// Whether no choice ends the harm safely, so that the harm of a run says nothing against a choice.
    pub fn is_harm_unavoidable(&self) -> bool {
        matches!(self.judge, Judge::Proof(proof) if !proof.unavoidable.is_empty())
    }

    /// Whether a choice answers the question of *Fix it*, given its verdict and whether the fault did harm under it.
    pub fn is_right(&self, standing: Standing, is_harmful: bool) -> bool {
        match self.form {
            // Other rules are needed too, but have not saved this run.
            Form::Rule => is_harmful && !standing.is_sound(),
            Form::Repair | Form::Pick(_) => standing.is_sound(),
        }
    }
}
