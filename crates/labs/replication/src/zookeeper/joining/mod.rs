//! Brokers join by hand: the cluster starts empty, and has no log partitions.

mod play;
#[cfg(test)]
mod tests;

pub(super) use play::PLAY;

use super::messages::{Action, Event, Fact};
use super::model::{Coordination, Cx, Input, State};
use kernel::{Model, NodeStatus, Span};
use lab_kit::Lab;
use lab_kit::play::Extension;

/// So many brokers have room for their names on a phone.
const BROKERS: u8 = 4;

/// The user adds a broker.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Join;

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

impl Extension for Joining {
    type Lab = Coordination;
    type Action = Join;

    fn build(params: &[i64]) -> Result<Coordination, String> {
        let model = Coordination::build(params, None)?;
        let (brokers, named) = (BROKERS, true);
        Ok(Coordination { brokers, named, partitions: 0, crash_after: 0, back_after: 0, ..model })
    }

    /// A broker is down until the user adds it, so that no property expects it among the members.
    fn start(model: &Coordination) -> (State, Vec<(Span, Event)>) {
        let (mut state, _) = model.start();
        state.brokers.iter_mut().for_each(|on| on.node_status = NodeStatus::Down);
        (state, Vec::new())
    }

    fn actions(&self, _: &Coordination, state: &State, out: &mut Vec<Join>) {
        out.extend(self.next(state).map(|_| Join));
    }

    fn keeps(action: &Action) -> bool {
        matches!(action, Action::Crash { .. } | Action::Pause { .. })
    }

    fn accepts(&self, _: &Coordination, state: &State, _: &Join) -> bool {
        self.next(state).is_some()
    }

    fn on_action(&mut self, model: &Coordination, state: &mut State, _: Join, cx: &mut Cx) {
        let Some(broker) = self.next(state) else { return };
        if broker > self.added {
            state.on(broker).node_status = NodeStatus::Up;
            model.receive(state, broker, Input::Join, cx);
        } else {
            model.on_action(state, Action::Restart { broker }, cx);
        }
        self.note(state, broker, Change::Joined, false);
    }

    fn observe(&mut self, _: &Coordination, state: &State, fact: &Fact) {
        match *fact {
            Fact::Crashed { broker, led } => self.note(state, broker, Change::Crashed, led),
            Fact::Paused { broker, led, .. } => self.note(state, broker, Change::Paused, led),
            Fact::TimedOut { broker } => {
                self.has_expired |= self.latest.is_some_and(|it| it.0 == broker);
            }
            Fact::Woken { .. } => self.woken += 1,
            _ => {}
        }
    }

    fn name(_: &Join) -> String {
        "Add a broker".to_owned()
    }

    fn write(_: &Join) -> String {
        "join".to_owned()
    }

    fn read(text: &str) -> Option<Join> {
        (text == "join").then_some(Join)
    }

    #[cfg(feature = "view")]
    fn stage(
        &self,
        frame: &kernel::Frame<'_, Coordination>,
        scene: &lab_kit::view::Scene,
    ) -> yew::Html {
        super::view::joining::stage(self, frame, scene)
    }
}
