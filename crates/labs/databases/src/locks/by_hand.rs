//! A round in which each transaction takes a step only when the user asks for it.

use super::fact::{Fact, What};
use super::model::{Action, Locks};
use super::params::{Deadlocks, Workload};
use super::state::{Event, Phase, State, deadlock};
use super::workload::{STAGGER, STEP};
use crate::lock_table::Owner;
use kernel::{Cx, Model, Span, nested};
use lab_kit::Lab;
use lab_kit::play::Extension;

/// Who decides the next step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct ByHand {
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

impl ByHand {
    /// Takes back the steps that the engine has scheduled. A lock manager keeps only a timer that will end a wait.
    fn hold(&mut self, lab: &Locks, state: &State, cx: &mut Cx<'_, Locks>, has_missed: bool) {
        self.is_running = false;
        let has_victim = |cycle: &Vec<Owner>| {
            cycle.iter().any(|who| matches!(state.client(*who).phase, Phase::RollingBack { .. }))
        };
        let cycle = deadlock(&state.waits()).filter(|it| !has_missed && !has_victim(it));
        let times_out = lab.settings.deadlocks == Deadlocks::TimeOut;
        cx.cancel_where(|event| match event {
            Event::Timer(who) => !times_out && cycle.as_ref().is_none_or(|it| !it.contains(who)),
            _ => true,
        });
    }
}

impl Extension for ByHand {
    type Lab = Locks;
    /// The lab's actions pass through here, because no step may follow them.
    type Action = Action;

    fn build(params: &[i64]) -> Result<Locks, String> {
        Some(Locks::build(params, None)?).filter(|it| it.settings.workload.has_rounds()).ok_or(
            "This workload cannot be played step by step. Choose one of the presets under “Numbers”.".to_owned(),
        )
    }

    fn start(lab: &Locks) -> (State, Vec<(Span, Event)>) {
        (lab.start().0, Vec::new())
    }

    fn actions(&self, lab: &Locks, state: &State, out: &mut Vec<Action>) {
        lab.actions(state, out);
        lab.by_hand(state, out);
    }

    fn keeps(_: &Action) -> bool {
        false
    }

    fn accepts(&self, lab: &Locks, state: &State, action: &Action) -> bool {
        lab.accepts(state, action)
    }

    fn on_action(
        &mut self,
        lab: &Locks,
        state: &mut State,
        action: Action,
        cx: &mut Cx<'_, Locks>,
    ) {
        #[cfg(feature = "view")]
        state.timeline.0.skip(STEP);
        match action {
            Action::Step(who) | Action::Abort(who) => {
                self.latest = Some(who);
                lab.on_action(state, action, cx);
                return self.hold(lab, state, cx, false);
            }
            Action::Cross if can_cross(state) => {
                state.round = Workload::Crossed;
                cx.after_once(STAGGER, Event::Step(1));
                cx.after_once(STEP, Event::Step(0));
            }
            Action::Cross => lab.on_action(state, action, cx),
        }
        *self = ByHand { latest: None, is_running: true };
    }

    fn on_event(&mut self, lab: &Locks, state: &mut State, event: Event, cx: &mut Cx<'_, Locks>) {
        let before = nested::told(cx).len();
        lab.on_event(state, event, cx);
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

    fn name(action: &Action) -> String {
        let name = |who: &Owner| super::workload::NAMES[usize::from(*who)];
        match action {
            Action::Step(who) => [name(who), "’s next step"].concat(),
            Action::Abort(who) => ["Abort ", name(who)].concat(),
            Action::Cross => "Ask for the rows in opposite orders".to_owned(),
        }
    }

    fn write(action: &Action) -> String {
        action.text()
    }

    fn read(text: &str) -> Option<Action> {
        let of_clients = (0..3).flat_map(|who| [Action::Step(who), Action::Abort(who)]);
        of_clients.chain([Action::Cross]).find(|action| action.text() == text)
    }

    #[cfg(feature = "view")]
    fn stage(&self, frame: &kernel::Frame<'_, Locks>, scene: &lab_kit::view::Scene) -> yew::Html {
        <Locks as lab_kit::view::View>::stage(frame, scene)
    }
}
