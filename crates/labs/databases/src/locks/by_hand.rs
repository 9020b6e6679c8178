//! A round in which each transaction takes a step only when the user asks for it.

use super::fact::{Fact, What};
use super::model::{Action, Locks};
use super::params::{Deadlocks, Workload};
use super::state::{Event, Phase, State, deadlock};
use super::workload::{STAGGER, STEP};
use crate::lock_table::Owner;
use kernel::{Cx, nested};

/// Who decides the next step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Turns {
    /// The transaction whose step the user has asked for last.
    pub latest: Option<Owner>,
    /// Whether the transactions go on by themselves, from the fault up to its first harm.
    is_running: bool,
}

/// Whether the present round can still become a crossed one: Ann has only her first row, and Bob has not begun.
pub(super) fn can_cross(state: &State) -> bool {
    let is_early = |who: Owner| {
        let client = state.client(who);
        (client.phase, client.next) == if who == 0 { (Phase::Working, 1) } else { (Phase::Idle, 0) }
    };
    matches!(state.round, Workload::SameOrder | Workload::Crossed)
        && state.clients.len() == 2
        && state.client(1).plan.is_empty()
        && state.owners().all(is_early)
}

/// The transactions of a deadlock that has no victim yet.
pub(super) fn open_deadlock(state: &State) -> Option<Vec<Owner>> {
    let is_victim = |who: &Owner| matches!(state.client(*who).phase, Phase::RollingBack { .. });
    deadlock(&state.waits()).filter(|cycle| !cycle.iter().any(is_victim))
}

impl Turns {
    /// Does an action. Only the fault lets further steps follow.
    pub fn on_action(
        &mut self,
        lab: &Locks,
        state: &mut State,
        action: Action,
        cx: &mut Cx<'_, Locks>,
    ) {
        #[cfg(feature = "view")]
        state.timeline.0.skip(STEP);
        match action {
            Action::Step(who) | Action::Abort(who) | Action::EndDeadlock(who) => {
                self.latest = Some(who);
                lab.act(state, action, cx);
                return self.hold(lab, state, cx, false);
            }
            Action::Cross if can_cross(state) => {
                state.round = Workload::Crossed;
                cx.after_once(STAGGER, Event::Step(1));
                cx.after_once(STEP, Event::Step(0));
            }
            Action::Cross => lab.act(state, action, cx),
        }
        *self = Turns { latest: None, is_running: true };
    }

    /// Lets an event happen, and stops at a result.
    pub fn on_event(
        &mut self,
        lab: &Locks,
        state: &mut State,
        event: Event,
        cx: &mut Cx<'_, Locks>,
    ) {
        let before = nested::told(cx).len();
        lab.happen(state, event, cx);
        let has = |which: fn(&What) -> bool| {
            nested::told(cx)[before..].iter().any(|it: &Fact| which(&it.what))
        };
        let has_missed = has(|it| matches!(it, What::Missed { .. }));
        let has_result =
            has(|it| matches!(it, What::Aborted(_) | What::Breach(_) | What::RoundEnded));
        if !self.is_running || has_missed || has_result {
            self.hold(lab, state, cx, has_missed);
        }
    }

    /// Takes back the steps that the engine has scheduled. A lock manager keeps only a timer that will end a wait.
    fn hold(&mut self, lab: &Locks, state: &State, cx: &mut Cx<'_, Locks>, has_missed: bool) {
        self.is_running = false;
        let cycle = open_deadlock(state).filter(|_| !has_missed);
        let times_out = lab.settings.deadlocks == Deadlocks::TimeOut;
        cx.cancel_where(|event| match event {
            Event::Timer(who) => !times_out && cycle.as_ref().is_none_or(|it| !it.contains(who)),
            _ => true,
        });
    }
}
