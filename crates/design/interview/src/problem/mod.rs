//! A design problem: a task, and what an interviewer knows about it. `crates/kit/README.md` describes its file.

mod format_1;
mod read;
mod reveals;
mod rubric;
#[cfg(test)]
pub(crate) mod shipped;
pub(crate) mod table;
#[cfg(test)]
mod tests;

pub(crate) use read::design_before;
pub(crate) use reveals::slo_name;
pub use rubric::{FollowUp, OwnQuestion, Rubric};

use crate::task::{self, Gap};
use design::Design;
use design_sim::goals::Goal;

pub const SECONDS_A_DAY: f64 = 86_400.0;

/// The format of new attempts, which chooses their rules.
pub(crate) const FORMAT: u32 = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    /// The format of the attempts whose rules it has.
    pub format: u32,
    /// The name of its file: “short-links”.
    pub key: String,
    /// “Link shortener”.
    pub name: String,
    /// The vague sentence with which the interview begins.
    pub prompt: String,
    /// The task: its data, flows, faults and SLOs, and the speed of each kind of component.
    pub design: Design,
    /// The naive design, for a candidate who is stuck.
    pub first: Design,
    /// The model answer, a hint at it, and why it works.
    pub answer: Design,
    pub hint: String,
    pub why: String,
    /// The slugs of the labs that explain it.
    pub labs: Vec<String>,
    /// An attempt of format 1 has none. Its design is for a share of the load, within a budget.
    pub rubric: Option<Rubric>,
    pub questions: Vec<Question>,
    pub scale: Scale,
    pub entities: Vec<Entity>,
    /// One for each flow, in the order of the flows.
    pub calls: Vec<Call>,
}

/// A clarifying question.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// Its name in stored attempts.
    pub key: String,
    /// The end of “You did not ask about …”.
    pub topic: String,
    pub ask: String,
    /// It states each figure that it reveals.
    pub answer: String,
    /// Nothing, if the answer does not change the design.
    pub reveals: Vec<Reveal>,
    /// Whether it is a good question although it reveals nothing. Asking it then costs nothing.
    pub is_optional: bool,
    /// What a candidate writes down: the fact, and the label of each SLO.
    pub notes: Vec<String>,
}

/// A requirement. Exactly one question reveals each that a problem has, except for `Fact`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reveal {
    Slo(Goal),
    /// The faults of the run.
    Faults,
    /// The inputs of the estimate.
    Scale,
    /// Popular keys, or a celebrity.
    Skew,
    /// Any other property of the task, such as a bank that drops calls.
    Fact,
}

/// The size of the whole system.
#[derive(Clone, Debug, PartialEq)]
pub struct Scale {
    pub users: f64,
    /// What `users` counts: “daily users”, “drivers”.
    pub who: String,
    /// The peak rate divided by the mean rate.
    pub peak: f64,
    /// The days for which data is kept.
    pub days: f64,
    /// Faults run on one in so many requests of the peak.
    pub one_in: u32,
    /// The characters of a random code, where each stored record needs one.
    pub code_length: Option<u8>,
}

/// A thing that the system might store.
#[derive(Clone, Debug, PartialEq)]
pub struct Entity {
    /// Its name in stored attempts.
    pub key: String,
    pub name: String,
    pub fields: String,
    /// Why it is needed, or why not. It is shown after the choice.
    pub why: String,
    /// Its data sets on the board. An entity without any is not needed.
    pub data: Vec<String>,
    /// Whether it is right both to choose it and to leave it out.
    pub is_optional: bool,
}

/// A flow as a line of the API.
#[derive(Clone, Debug, PartialEq)]
pub struct Call {
    pub flow: String,
    /// “GET /{code}”.
    pub signature: String,
    pub does: String,
    /// For the quiz of format 1: what a good design may also read or write, beyond what the flow promises.
    pub may_use: Vec<String>,
    /// A flow with at most 5 % of all requests may be left out of the estimate.
    pub load: Option<Load>,
}

/// What a flow adds to the estimate.
#[derive(Clone, Debug, PartialEq)]
pub struct Load {
    /// What its requests are called: “clicks”.
    pub noun: String,
    /// The requests of one user in a day.
    pub daily: f64,
    /// The bytes that one request adds to the storage, in one copy.
    pub stores: f64,
    /// The bytes that one request moves into and out of the system.
    pub transfers: f64,
}

impl Problem {
    /// What a design lacks before it can be sized. The load balancer comes last.
    pub fn gaps(&self, design: &Design) -> Vec<Gap> {
        let mut gaps = task::gaps(design, &self.design);
        gaps.extend(task::unbalanced(design).filter(|_| self.format >= 3));
        gaps
    }

    /// The task that each edit on the board must keep.
    pub fn board_rules(&self) -> Design {
        Design { is_structure: self.rubric.is_some(), ..task::bare(&task::rules(&self.design)) }
    }
}

impl Scale {
    /// The requests a second of one flow at the peak, in the whole system.
    pub fn peak_rate(&self, load: &Load) -> f64 {
        self.users * load.daily / SECONDS_A_DAY * self.peak
    }

    /// The time for which data is kept: “5 years”, “30 days”.
    pub fn retention(&self) -> String {
        match self.days as u64 {
            days if days.is_multiple_of(365) => number_words::counted(days / 365, "year"),
            days => number_words::counted(days, "day"),
        }
    }
}
