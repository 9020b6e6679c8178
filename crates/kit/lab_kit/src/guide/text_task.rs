//! Tasks whose solution is a [text](crate::document), such as a design. The text at the start names the goals, so
//! the lab judges.

use super::judging::{Ruling, pause};
use super::{Finding, Task};
use crate::Entry;
use kernel::link::{self, Limits};
use kernel::{Machine, Recipe, Time};

/// The steps that a missed run is played between two pauses.
const STEPS_AT_ONCE: u64 = 50;

/// A lab's judge of texts. It is given the machines of the task's start and of the solution.
pub type TextJudge = fn(&dyn Machine, &dyn Machine) -> Result<Deliberation, String>;

/// A judgement that is under way. Each call does a little work, and the last one gives the decision.
pub type Deliberation = Box<dyn FnMut() -> Option<Decision>>;

/// How a text stands against a task.
#[derive(Clone, Debug, PartialEq)]
pub struct Decision {
    /// The rule of the task that the text does not keep.
    pub violated_rule: Option<String>,
    /// Each goal in words, and how it came out.
    pub goals: Vec<(String, Finding)>,
    /// The number of seeds that were tried.
    pub seeds: u64,
    /// What was tried, in sentences, where the number of seeds does not say it.
    pub scope: Option<String>,
    /// A run that misses a goal.
    pub missed: Option<Missed>,
}

/// A run that misses a goal.
#[derive(Clone, Debug, PartialEq)]
pub enum Missed {
    /// The text's whole run under this seed.
    Seed(u64),
    /// The run of this link.
    Link(String),
}

impl Task<'static> {
    /// The task to change the text of a scene. `may` is the lab's key for it, as in `&["design="]`.
    pub const fn of_text(from: &'static str, may: &'static [&'static str]) -> Task<'static> {
        Task { from, goals: &[], may, moves: 1, steps: u64::MAX }
    }
}

impl Task<'_> {
    /// Whether its solution is a text.
    pub fn is_on_text(&self, entry: &Entry) -> bool {
        entry.input.document.is_some_and(|key| self.allows_param(key))
    }
}

/// Judges the text of a recipe. Its seed, its user actions and the parameters that a user can turn do not count.
pub(super) async fn rule(entry: &Entry, start: &Recipe, recipe: &Recipe) -> Result<Ruling, String> {
    let judge = entry.input.judge;
    #[cfg(feature = "view")]
    let judge = judge.or_else(|| (entry.judge_apart)()?.here());
    let judge = judge.ok_or("this program has no judge for the texts of this lab")?;
    let machine = |recipe| entry.machine(recipe, None).map_err(|why| why.to_string());
    let mut deliberate = judge(&*machine(start)?, &*machine(recipe)?)?;
    let Decision { violated_rule, goals, seeds, scope, missed } = loop {
        match deliberate() {
            Some(decision) => break decision,
            None => pause().await,
        }
    };
    let is_changed = entry.as_written(recipe, 0) != entry.as_written(start, 0);
    let moves = entry.input.document.filter(|_| is_changed).map(|key| ["another ", key].concat());
    let (words, findings) = goals.into_iter().unzip();
    let missed = match missed {
        Some(Missed::Seed(seed)) => Some(played(entry, entry.as_written(recipe, seed)).await?),
        Some(Missed::Link(link)) => Some(link),
        None => None,
    };
    Ok(Ruling {
        seeds,
        words,
        scope,
        missed,
        ..Ruling::of(Vec::from_iter(moves), violated_rule, findings)
    })
}

/// The link to the end of a recipe's run.
async fn played(entry: &Entry, recipe: Recipe) -> Result<String, String> {
    let mut run = entry.start(recipe)?;
    while run.next_instant().is_some()
        && !entry.is_over(&run)
        && run.playhead().step < Limits::default().steps
    {
        run.advance(Time::END, STEPS_AT_ONCE);
        pause().await;
    }
    Ok(link::write(entry.params, &run))
}
