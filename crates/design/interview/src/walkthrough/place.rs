//! Where a learner is in a walkthrough. The address has it, so a reload, *Back* and a link all show the same.

use super::Walkthrough;

/// In an address: the step after the last, and a guess that was skipped.
const END: &str = "end";
const SKIPPED: &str = "skip";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// The position of the step. After the last comes the model answer.
    pub step: usize,
    /// Whether the step's event has happened, and the position of the guess unless it was skipped.
    pub guess: Option<Option<usize>>,
    pub choice: Option<usize>,
}

impl Place {
    pub fn start_of(step: usize) -> Place {
        Place { step, ..Place::default() }
    }

    /// The place of a query. A name that the walkthrough does not have counts as missing.
    pub fn read(query: &str, walkthrough: &Walkthrough) -> Place {
        let value = |key: &str| query.split('&').find_map(|pair| pair.strip_prefix(key));
        let name = value("step=").unwrap_or_default();
        let Some(nth) = walkthrough.steps.iter().position(|step| step.key == name) else {
            return Place::start_of(if name == END { walkthrough.steps.len() } else { 0 });
        };
        let step = &walkthrough.steps[nth];
        let guess = value("guess=")
            .map(|name| step.guesses.iter().position(|guess| in_address(&guess.key) == name));
        let choice = value("choice=")
            .and_then(|name| step.choices.iter().position(|choice| choice.key == name));
        Place { step: nth, guess: guess.or(choice.map(|_| None)), choice }
    }

    pub fn write(self, walkthrough: &Walkthrough) -> String {
        let Some(step) = walkthrough.steps.get(self.step) else { return ["step=", END].concat() };
        let mut query = ["step=", &step.key].concat();
        if let Some(guess) = self.guess {
            query += "&guess=";
            query += &guess.map_or(SKIPPED.to_owned(), |nth| in_address(&step.guesses[nth].key));
        }
        if let Some(nth) = self.choice {
            query += "&choice=";
            query += &step.choices[nth].key;
        }
        query
    }
}

fn in_address(key: &str) -> String {
    key.replace(' ', "-")
}
