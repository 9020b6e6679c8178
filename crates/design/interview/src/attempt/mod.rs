//! All that a candidate has done in one interview.
//!
//! The browser stores it as JSON, and a report's link carries the same. Keep the names of all fields, and give a new
//! field a default. A key that the problem does not have is ignored. All formats have the same fields, and an attempt
//! keeps its format and its rules. Format 1 has a share of the load, a budget, and a quiz on the calls. Format 2 needs
//! no load balancer, and each line of its grade charges all that it finds. Up to format 3, a prediction may ask
//! for what *Size it* has shown.

#[cfg(test)]
mod tests;

use crate::api::Choices;
use crate::deep_dive::Progress;
use crate::problem::{FORMAT, Problem};
use crate::requirements::Requirements;
use serde::{Deserialize, Serialize};

/// The length of an interview.
pub const MINUTES: u32 = 45;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Step {
    #[default]
    Requirements,
    Estimate,
    Api,
    Design,
    DeepDive,
    Report,
}

impl Step {
    pub const ALL: [Step; 6] =
        [Step::Requirements, Step::Estimate, Step::Api, Step::Design, Step::DeepDive, Step::Report];

    pub fn name(self) -> &'static str {
        ["Requirements", "Estimate", "Entities and API", "Design", "Deep dive", "Report"]
            [self as usize]
    }

    /// Its suggested share of the [`MINUTES`].
    pub fn minutes(self) -> u32 {
        [5, 5, 2, 15, 18, 0][self as usize]
    }

    pub fn number(self) -> usize {
        self as usize + 1
    }
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Attempt {
    format: u32,
    /// The furthest step that was reached.
    pub step: Step,
    /// The earlier step that the candidate looks at again.
    pub revisited: Option<Step>,
    pub clock: Clock,
    /// The keys of the clarifying questions.
    pub asked: Vec<String>,
    /// The key of each field of the estimation sheet, with its text as it was typed.
    pub typed: Vec<(String, String)>,
    /// The keys of the estimates that are final.
    pub checked: Vec<String>,
    pub api: Choices,
    /// The design of step 4. It is empty until the first edit.
    pub design: String,
    /// What is typed over it and is not yet part of it, such as a text with a mistake.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub unfinished: String,
    /// That design at the first press of *Size it*, and at the latest. The first is scored.
    pub first_drawing: String,
    pub sized: String,
    /// Whether the candidate began with the problem's own design.
    pub took_first_design: bool,
    pub deep_dive: Progress,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Clock {
    /// The time that each step has taken.
    pub seconds: Vec<(Step, u32)>,
    pub is_off: bool,
    /// Whether some time was not counted.
    pub was_off: bool,
}

/// The value of a key, which begins as its default.
fn entry<K: PartialEq, V: Default>(pairs: &mut Vec<(K, V)>, key: K) -> &mut V {
    let position = pairs.iter().position(|pair| pair.0 == key).unwrap_or_else(|| {
        pairs.push((key, V::default()));
        pairs.len() - 1
    });
    &mut pairs[position].1
}

impl Clock {
    pub fn of(&self, step: Step) -> u32 {
        self.seconds.iter().find(|pair| pair.0 == step).map_or(0, |pair| pair.1)
    }

    pub fn total(&self) -> u32 {
        Step::ALL.into_iter().fold(0, |sum, step| sum.saturating_add(self.of(step)))
    }

    pub fn count(&mut self, step: Step, seconds: u32) {
        let sum = entry(&mut self.seconds, step);
        *sum = sum.saturating_add(seconds);
    }

    pub fn switch(&mut self) {
        (self.is_off, self.was_off) = (!self.is_off, true);
    }
}

/// Minutes and seconds: “4:05”.
pub fn clock_time(seconds: u32) -> String {
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

impl Attempt {
    /// The attempt of a stored text, or why it is none.
    pub fn read(text: &str) -> Result<Attempt, &'static str> {
        match serde_json::from_str::<Attempt>(text) {
            Ok(attempt) if (1..=FORMAT).contains(&attempt.format) => Ok(attempt),
            Ok(attempt) if attempt.format > FORMAT => {
                Err("it comes from a newer version of Faultline")
            }
            _ => Err("its text is damaged"),
        }
    }

    /// The rules under which it has begun.
    pub fn format(&self) -> u32 {
        if self.format == 0 { FORMAT } else { self.format }
    }

    pub fn is_format_1(&self) -> bool {
        self.format == 1
    }

    pub fn write(&self) -> String {
        serde_json::to_string(&Attempt { format: self.format(), ..self.clone() })
            .expect("texts, counts and lists are valid JSON")
    }

    /// What a report's link carries: only the final design, and only the final estimates.
    pub fn for_link(&self) -> Attempt {
        let mut sent = Attempt { design: self.final_design().to_owned(), ..self.clone() };
        sent.typed.retain(|(key, _)| self.checked.contains(key));
        (sent.first_drawing, sent.sized, sent.unfinished) = Default::default();
        sent.deep_dive.design.clear();
        sent.deep_dive.draft.clear();
        sent.deep_dive.unfinished.clear();
        sent
    }

    /// The press of *Size it*.
    pub fn size(&mut self) {
        if self.first_drawing.is_empty() {
            self.first_drawing.clone_from(&self.design);
        }
        self.sized.clone_from(&self.design);
    }

    pub fn shown(&self) -> Step {
        self.revisited.unwrap_or(self.step).min(self.step)
    }

    pub fn go_to(&mut self, step: Step) {
        self.step = self.step.max(step);
        self.revisited = (step < self.step).then_some(step);
    }

    pub fn requirements<'a>(&'a self, problem: &'a Problem) -> Requirements<'a> {
        Requirements { problem, keys: &self.asked }
    }

    pub fn text_of(&self, field: &str) -> Option<&str> {
        self.typed.iter().find(|(key, _)| key == field).map(|(_, text)| text.as_str())
    }

    pub fn set_text(&mut self, field: &str, text: String) {
        *entry(&mut self.typed, field.to_owned()) = text;
    }

    pub fn is_checked(&self, field: &str) -> bool {
        self.checked.iter().any(|key| key == field)
    }

    /// The dollars a month that the deep dive has added to the problem's budget.
    pub fn extra_budget(&self) -> u32 {
        self.deep_dive.rounds.iter().fold(0, |sum, round| sum.saturating_add(round.granted))
    }

    pub fn final_design(&self) -> &str {
        self.deep_dive.final_design(&self.design)
    }
}
