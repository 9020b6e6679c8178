//! How a lab teaches, as plain data beside its presets: a story, challenges, and what comes next.
//!
//! A stop is reached by scenes, actions and what the log says, so it survives a change of timing. A task is judged
//! from a recipe alone, under fixed seeds, so the page and the command line agree.

mod assignment;
mod gesture;
mod goal;
mod judging;
mod practice;
mod repair;
mod scenario;
mod schedule;
mod stop;
mod task;
mod text_task;
pub mod texts;

pub use assignment::Assignment;
pub use gesture::Gesture;
pub use gesture::Touch;
pub use goal::{Finding, figure_text};
pub use goal::{Goal, Hazard, measure};
pub(crate) use judging::pause;
pub use judging::{Judging, Ruling, SEEDS};
pub use practice::{GuessTopic, Practice};
pub use scenario::{Scenario, Work};
pub use schedule::{BEAT_MS, Beat, Directions, Schedule};
pub(crate) use stop::has;
pub use stop::{Go, Look, STEPS, Stop, told, verdict};
pub use task::{Challenge, Guess, Outcome, Task, name_of};
pub use text_task::{Decision, Deliberation, Missed, TextJudge};

use crate::Source;

/// How a lab teaches.
#[derive(Clone, Copy, Debug)]
pub struct Guide {
    /// Four to eight moments of real runs. They stop at the harm, or [ask](Go::Ask) before they tell a fix.
    pub story: &'static [Stop],
    /// The five terms that its primary source and an interviewer would use, separated by commas. The story or
    /// *Fix it* says each. The choice is model-labelled.
    pub key_terms: &'static str,
    /// What happened in the story and why it matters, in a sentence or two.
    pub ending: &'static str,
    /// Three sentences to remember.
    pub remember: &'static [&'static str],
    /// At least three challenges, the easiest first.
    pub challenges: &'static [Challenge],
    /// What protects the system where *Break it* breaks no law. The first one that applies is shown.
    pub safeguards: &'static [Safeguard],
    /// Presets, by their keys, that show a few events rather than load: they play at the pace of their events.
    pub paced: &'static [&'static str],
    /// Labs to go on with: the slug, and a sentence that says why.
    pub next: &'static [(&'static str, &'static str)],
    /// The same thing in real systems.
    pub systems: &'static [System],
    /// A card for interviews.
    pub interview: Interview,
}

impl Guide {
    /// No guide.
    pub const NONE: Guide = Guide {
        story: &[],
        key_terms: "",
        ending: "",
        remember: &[],
        challenges: &[],
        safeguards: &[],
        paced: &[],
        next: &[],
        systems: &[],
        interview: Interview { question: "", answer: &[], follow_ups: &[] },
    };
}

/// What protects a system from *Break it*.
#[derive(Clone, Copy, Debug)]
pub struct Safeguard {
    /// The parameter values under which it does, as a link has them; empty for all.
    pub under: &'static str,
    /// What protected the system, in a sentence or two.
    pub say: &'static str,
    /// The button that removes the protection: "Try it without the log".
    pub offer: &'static str,
    /// The run without the protection. It breaks a law. Where no law can break, it points to the figure that suffers.
    pub without: Stop,
}

impl Safeguard {
    /// Whether it protects a system with these values of its parameters.
    pub fn applies(&self, params: &[kernel::Param], values: &[i64]) -> bool {
        self.under.split('&').filter_map(|part| part.split_once('=')).all(|(key, wanted)| {
            params
                .iter()
                .zip(values)
                .any(|(param, is)| param.key == key && param.write(*is) == wanted)
        })
    }
}

/// The lab's subject in a real system.
#[derive(Clone, Copy, Debug)]
pub struct System {
    /// "PostgreSQL".
    pub name: &'static str,
    /// Which of its settings or commands is which parameter.
    pub setting: &'static str,
    /// What an operator sees when it goes wrong.
    pub symptom: &'static str,
    /// Where that is written.
    pub source: Source,
}

/// A card for interviews.
#[derive(Clone, Copy, Debug)]
pub struct Interview {
    /// The question as it is asked.
    pub question: &'static str,
    /// An answer of at most two minutes, in a few paragraphs.
    pub answer: &'static [&'static str],
    /// The usual follow-up questions, each with a short answer.
    pub follow_ups: &'static [(&'static str, &'static str)],
}

/// The texts of a constant list of stops.
#[macro_export]
macro_rules! lines {
    ($stops:expr) => {
        &const {
            let (mut lines, mut at) = ([""; $stops.len()], 0);
            while at < lines.len() {
                lines[at] = $stops[at].say;
                at += 1;
            }
            lines
        }
    };
}
