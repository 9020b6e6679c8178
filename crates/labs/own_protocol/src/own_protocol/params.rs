//! The parameters: a script, its exercise, and the size of a run.

use super::ask::Ask;
use super::engine::Script;
use super::exercises::{Example, Exercise, Key, Observed, RIVALS_FROM};
use super::state::{REQUESTS_MAX, SHORT_RUN, State};
use kernel::Range::Linear;
use std::rc::Rc;

kernel::params! {
    /// The parameters beside the script.
    #[derive(Clone, Copy, Debug, PartialEq)]
    pub struct Params {
        /// How many requests the client sends, to any server. At 0 it sends the exercise’s few.
        major requests: u8 = 0, Linear(0, 12), "Requests", zero: "the exercise’s own requests";
        /// How many servers run the script, unless the exercise fixes that.
        minor servers: u8 = 3, Linear(3, 5), "Servers";
        /// The requests, and the properties that judge their replies.
        hidden exercise: Key = 0, Key::RANGE, "Exercise", labels: &super::exercises::TITLES;
        /// The script, unless the link has its own.
        hidden example: Example = 0, Example::RANGE, "Script",
            labels: &["the start", "a solution", "the story’s second fix", "the story’s third fix"];
    }
}

impl Params {
    /// An exercise at its own size, with its opening script.
    pub fn of(exercise: Key) -> Params {
        let defaults = Vec::from_iter(Params::PARAMS.iter().map(|param| param.default));
        Params { exercise, ..Params::read(&defaults) }
    }

    /// The values, as a recipe has them.
    pub fn values(self) -> Vec<i64> {
        vec![self.requests.into(), self.servers.into(), self.exercise as i64, self.example as i64]
    }
}

/// Whether these values of the parameters let a script succeed with too few requests to violate the invariant.
#[inline]
pub fn is_uncontested(params: &[i64]) -> bool {
    matches!(*params, [1..RIVALS_FROM, _, exercise, _] if exercise == Key::OneLeader as i64)
}

/// Servers that run a script, and a client.
#[derive(Clone, Debug)]
pub struct OwnProtocol {
    pub params: Params,
    pub exercise: &'static Exercise,
    pub script: Rc<Script>,
    pub servers: u8,
}

impl OwnProtocol {
    /// The model of a script, or else of the example that the parameters name.
    pub fn new(params: Params, source: Option<&str>) -> Result<OwnProtocol, String> {
        let exercise = params.exercise.exercise();
        let script = Script::load(source.unwrap_or(params.example.source(params.exercise)))?;
        Ok(OwnProtocol {
            params,
            exercise,
            script,
            servers: exercise.servers.unwrap_or(params.servers),
        })
    }

    pub fn observed<'a>(&self, state: &'a State) -> Observed<'a> {
        Observed::new(state, self.params.requests.into())
    }

    /// Whether all that the exercise demands for the requests so far is done.
    pub fn has_reached_goal(&self, state: &State) -> bool {
        (self.exercise.goal.test)(&self.observed(state).wordless()).is_ok()
    }

    /// The requests that a user or the judge can add.
    pub fn further_requests(&self, state: &State) -> Vec<Ask> {
        let wanted = if state.history.len() < SHORT_RUN { SHORT_RUN } else { REQUESTS_MAX };
        let asks = (self.exercise.next)(&Observed::new(state, wanted)).unwrap_or_default();
        let is_running = state.has_started && !state.has_failed;
        asks.into_iter().filter(|ask| is_running && state.is_up(ask.server)).collect()
    }

    /// Those of them that can have this number, with it.
    pub fn requests_with(&self, state: &State, number: u16) -> impl Iterator<Item = Ask> {
        let asks = self.further_requests(state).into_iter();
        let asks = asks.filter_map(move |ask| ask.numbered(number));
        asks.filter(|ask| !state.history.iter().any(|it| ask.repeats(&it.request)))
    }
}
