//! Brokers join by hand: the cluster starts empty, and has no log partitions.

mod play;
#[cfg(test)]
mod tests;

pub(super) use play::PLAY;

use super::messages::{Action, Fact};
use super::model::{Coordination, Cx, Input, State};
use kernel::NodeStatus;
use lab_kit::play::ByHand;

/// So many brokers have room for their names on a phone.
const BROKERS: u8 = 4;

/// What the user did to a broker.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Change {
    Joined,
    Crashed,
    Paused,
}

/// The user's latest change, and what has come of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Joining {
    /// Brokers up to this number have been added.
    pub added: u8,
    /// The broker, and what was done to it.
    pub latest: Option<(u8, Change)>,
    /// The znode that it had then.
    znode: Option<u32>,
    /// Whether it was the controller then.
    led: bool,
    /// Whether its session has expired since.
    has_expired: bool,
    /// How many brokers a watch has woken since.
    woken: u8,
}

impl Joining {
    /// The menu that links index.
    pub fn actions(&self, state: &State, out: &mut Vec<Action>) {
        out.extend(self.next(state).map(|_| Action::Join));
        out.extend(
            state
                .running()
                .flat_map(|(broker, _)| [Action::Crash { broker }, Action::Pause { broker }]),
        );
    }

    /// Only a broker that has been added can restart.
    pub fn restarts(&self, state: &State) -> impl Iterator<Item = Action> {
        let added = (1..=self.added).zip(&state.brokers);
        added.filter(|(_, on)| on.may_restart()).map(|(broker, _)| Action::Restart { broker })
    }

    /// A new broker, or else a crashed one.
    fn next(&self, state: &State) -> Option<u8> {
        let mut order = (self.added + 1..=BROKERS).chain(1..=self.added);
        order.find(|broker| state.brokers[usize::from(*broker) - 1].may_restart())
    }

    fn note(&mut self, state: &State, broker: u8, change: Change, led: bool) {
        let (added, znode) = (self.added.max(broker), znode(state, broker));
        *self = Joining { added, latest: Some((broker, change)), znode, led, ..Joining::default() };
    }
}

/// The number of a broker's znode in the line.
fn znode(state: &State, broker: u8) -> Option<u32> {
    state.tree.line.iter().find(|it| it.broker == broker).map(|it| it.number)
}

/// The parameters of a run by hand.
pub(super) fn cluster(model: Coordination) -> Coordination {
    Coordination {
        brokers: BROKERS,
        // A restarted broker must find its persistent znode again.
        named: model.named || !model.ephemeral,
        partitions: 0,
        crash_after: 0,
        back_after: 0,
        ..model
    }
}

/// A broker is down until the user adds it, so that no property expects it among the members.
pub(super) fn emptied(mut state: State) -> State {
    state.brokers.iter_mut().for_each(|on| on.node_status = NodeStatus::Down);
    state.joining = ByHand::new(Joining::default());
    state
}

/// Changes the notes, in a run by hand.
fn update(state: &mut State, change: impl FnOnce(&mut Joining, &State)) {
    let mut joining = std::mem::take(&mut state.joining);
    if let Some(joining) = joining.get_mut() {
        change(joining, state);
    }
    state.joining = joining;
}

/// Adds a new broker, or else restarts a crashed one.
pub(super) fn join(model: &Coordination, state: &mut State, cx: &mut Cx) {
    let Some(joining) = state.joining.get() else { return };
    let Some(broker) = joining.next(state) else { return };
    if broker <= joining.added {
        return model.act(state, Action::Restart { broker }, cx);
    }
    state.on(broker).node_status = NodeStatus::Up;
    model.receive(state, broker, Input::Join, cx);
    update(state, |joining, state| joining.note(state, broker, Change::Joined, false));
}

/// Takes note of a step's facts.
pub(super) fn observe(state: &mut State, facts: &[Fact]) {
    update(state, |joining, state| {
        for fact in facts {
            match *fact {
                Fact::Restarted { broker } => joining.note(state, broker, Change::Joined, false),
                Fact::Crashed { broker, led } => joining.note(state, broker, Change::Crashed, led),
                Fact::Paused { broker, led, .. } => {
                    joining.note(state, broker, Change::Paused, led)
                }
                Fact::TimedOut { broker } => {
                    joining.has_expired |= joining.latest.is_some_and(|it| it.0 == broker);
                }
                Fact::Woken { .. } => joining.woken += 1,
                _ => {}
            }
        }
    });
}
