//! A judgement that is made run by run, so that a page can draw in between.

use super::{Finding, Outcome};
use std::pin::Pin;
use std::task::{Context, Poll, Waker};

/// The number of seeds under which a repair must meet its goals: the task's own, and those that follow it.
pub const SEEDS: u64 = 10;

/// An outcome, and the runs that it rests on.
#[derive(Clone, Debug, PartialEq)]
pub struct Ruling {
    /// How the solution stands.
    pub outcome: Outcome,
    /// The number of seeds that were tried. A solution that fails under the task's own seed is tried no further.
    pub seeds: u64,
    /// The link of a run that misses a goal, if the solution's own run meets all.
    pub missed: Option<String>,
    /// How each goal came out, as the lines of a list.
    pub findings: Vec<Finding>,
    /// The goals in words, where a text names them and not the task.
    pub words: Vec<String>,
    /// What was tried, where the lab says so itself.
    pub(crate) scope: Option<String>,
}

impl Ruling {
    /// The ruling on one run.
    pub(crate) fn of(
        moves: Vec<String>,
        violated_rule: Option<String>,
        findings: Vec<Finding>,
    ) -> Ruling {
        let goals = findings.iter().map(Finding::outcome).collect();
        let outcome = Outcome { moves, violated_rule, goals };
        Ruling { outcome, seeds: 1, missed: None, findings, words: Vec::new(), scope: None }
    }

    /// A sentence that says how many seeds were tried.
    pub fn scope(&self) -> String {
        match (&self.scope, self.seeds) {
            (Some(scope), _) => scope.clone(),
            (None, 1) => "Judged under the task’s own seed.".to_owned(),
            (None, seeds) => format!("Judged under {seeds} seeds."),
        }
    }
}

/// A judgement that is under way.
pub struct Judging<'a, T = Ruling>(Pin<Box<dyn Future<Output = Result<T, String>> + 'a>>);

impl<'a, T> Judging<'a, T> {
    pub(crate) fn new(work: impl Future<Output = Result<T, String>> + 'a) -> Self {
        Judging(Box::pin(work))
    }

    /// Plays the next few runs. The last call gives the result, and no call may follow it.
    pub fn advance(&mut self) -> Option<Result<T, String>> {
        match self.0.as_mut().poll(&mut Context::from_waker(Waker::noop())) {
            Poll::Ready(result) => Some(result),
            Poll::Pending => None,
        }
    }

    /// Plays all runs that are left.
    ///
    /// # Errors
    /// When the task or the recipe does not fit the lab.
    pub fn finish(mut self) -> Result<T, String> {
        loop {
            if let Some(result) = self.advance() {
                return result;
            }
        }
    }
}

/// Ends one call of [`Judging::advance`].
pub(crate) fn pause() -> impl Future<Output = ()> {
    let mut has_paused = false;
    std::future::poll_fn(move |_| match std::mem::replace(&mut has_paused, true) {
        true => Poll::Ready(()),
        false => Poll::Pending,
    })
}
