//! What has happened since the user's latest action, and when its result is there. No rule depends on it.

use super::messages::Status::{Alive, Dead};
use super::messages::{Action, Fact};
use super::params::{FailureDetector, ROUNDS};
use super::rules::State;
use kernel::NodeStatus;

/// Under some parameters the beliefs never agree. After so many steps, the user sees how they stand.
const STEPS_MAX: u16 = 350;

/// An action and its effects. Instants are rounds.
#[derive(Clone, Debug)]
pub(super) struct Episode {
    pub action: Action,
    /// How many servers believed s1 dead before the action, and the most that did or suspected it since.
    pub dead_before: u16,
    pub most_dead: u16,
    pub most_suspect: u16,
    /// Whether a server has declared s1 dead since, although s1 had not crashed.
    pub has_false_alarm: bool,
    /// How s1 is, and since when. A pause ends by itself.
    truth: NodeStatus,
    since: u32,
    steps: u16,
    /// The rounds from then to the result, or to the present while there is none.
    pub rounds: u16,
    pub is_over: bool,
}

impl Episode {
    pub fn begin(action: Action, state: &State) -> Episode {
        Episode {
            action,
            dead_before: state.counts.dead,
            most_dead: state.counts.dead,
            most_suspect: 0,
            has_false_alarm: false,
            truth: state.truth,
            since: state.ledger.0.round,
            steps: 0,
            rounds: 0,
            is_over: false,
        }
    }

    /// The same after one more step, which has told these facts.
    pub fn continued(mut self, lab: &FailureDetector, state: &State, facts: &[Fact]) -> Episode {
        let is_declared = facts.iter().any(|fact| matches!(fact, Fact::Declared { .. }));
        self.has_false_alarm |= is_declared && state.truth != NodeStatus::Down;
        if self.truth != state.truth {
            (self.truth, self.since) = (state.truth, state.ledger.0.round);
            self.is_over &= self.steps >= STEPS_MAX;
        }
        self.most_dead = self.most_dead.max(state.counts.dead);
        self.most_suspect = self.most_suspect.max(state.counts.suspect);
        if !self.is_over {
            self.steps += 1;
            self.rounds = (state.ledger.0.round - self.since) as u16;
            self.is_over = self.steps >= STEPS_MAX || self.has_result(lab, state);
        }
        self
    }

    fn has_result(&self, lab: &FailureDetector, state: &State) -> bool {
        if state.truth != NodeStatus::Up {
            return state.all(Dead);
        }
        // A timeout can still expire until the next heartbeat or ack has arrived.
        let is_heard = !state.is_cut && self.rounds > ROUNDS + 1 + lab.rounds(lab.jitter);
        is_heard && state.all(Alive) || self.rounds > state.servers[1].limit + 5 * ROUNDS
    }
}
