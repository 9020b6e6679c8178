//! The rules as a model: what starts them, what a user may do, and what is measured.

use super::messages::{Action, BUDGETS, Event, Fact};
use super::names::{GroupId, Key};
use super::params::{ConsumerGroups, MOST_PARTITIONS, Mistake};
use super::rules::Step;
use super::state::{Activity, State};
use kernel::{Allowance, Cx, Figure, Fold, Law, Metric, Model, Row, Search, Span};

/// The time of the producer's first message.
const FIRST_MESSAGE: Span = Span::millis(500);

/// A press is played for a few more steps than these. A longer replay pauses here, and says how it stands.
const STEPS_OF_PRESS: u32 = lab_kit::play::STEPS_MAX as u32 - 10;

fn lag(fact: &Fact) -> Option<i64> {
    if let Fact::Lag { lag } = fact { Some((*lag).into()) } else { None }
}

impl Model for ConsumerGroups {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = super::properties::LAWS;
    const BUDGETS: &'static [Allowance] = BUDGETS;
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = &[
        Metric { key: "mean_lag", label: "Mean consumer lag", unit: "", fold: Fold::Level(lag) },
        Metric { key: "peak_lag", label: "Peak consumer lag", unit: "", fold: Fold::Greatest(lag) },
    ];
    const MEASURED_FIGURES: &'static [&'static str] = &["processed", "repeated", "skipped"];

    kernel::told_by_words!();

    /// Any step may take any time, so a proof holds for consumers of any speed.
    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let first = (self.interval > Span::ZERO).then_some((FIRST_MESSAGE, Event::Produce));
        (State::new(self), Vec::from_iter(first))
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        Step { lab: self, state, cx }.on_event(event);
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        Step { lab: self, state, cx }.on_action(action);
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        for (consumer, own) in (1..).zip(&state.consumers) {
            match own.activity {
                Activity::Crashed => {}
                Activity::Removed => out.push(Action::Restart { consumer }),
                _ => out.push(Action::Crash { consumer }),
            }
        }
        let has_room =
            |group: &GroupId| state.consumers_of(*group).count() < group.most_consumers();
        out.extend(state.group_ids().filter(has_room).map(|group| Action::Join { group }));
        let is_drained = state.group_ids().all(|group| state.lag(group) == 0);
        if state.partitions() < MOST_PARTITIONS && (is_drained || self.mistake == Mistake::NoDrain)
        {
            out.push(Action::Grow);
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        if state.groups.len() < GroupId::ALL.len() {
            out.push(Action::Subscribe);
        }
        out.extend(state.group_ids().map(|group| Action::Replay { group, offset: 0 }));
        out.extend(self.has_paused(state).then_some(Action::Continue));
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        match action {
            Action::Publish { .. } | Action::Continue => true,
            Action::Replay { group, .. } => state.group_ids().any(|known| known == *group),
            _ => self.menu(state).contains(action),
        }
    }

    fn read_action(&self, state: &State, text: &str) -> Option<Action> {
        match text.split_once(' ') {
            Some(("publish", key)) => Some(Action::Publish { key: Key::read(key)? }),
            Some(("replay", rest)) => {
                let (name, offset) = rest.split_once(' ')?;
                let group = state.group_ids().find(|group| group.name() == name)?;
                Some(Action::Replay { group, offset: offset.parse().ok()? })
            }
            _ => self
                .menu(state)
                .into_iter()
                .chain([Action::Continue])
                .find(|action| action.text() == text),
        }
    }

    fn calm(&self, state: &State) -> bool {
        state.group_ids().all(|group| state.running(group) > 0)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let lost =
            |group| (0..state.partitions()).flat_map(move |partition| state.lost(group, partition));
        let figure =
            |key, label, count: u32| Figure { key, label, value: Some(count.into()), unit: "" };
        vec![
            figure("lag", "Consumer lag of billing", state.lag(GroupId::Billing)),
            figure("processed", "Processed", state.totals.0.processed),
            figure("repeated", "Processed again", state.totals.0.repeated),
            figure("skipped", "Skipped", state.group_ids().flat_map(lost).count() as u32),
        ]
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let name = |partition| format!("partition {partition}");
        let ends = (0..state.partitions()).map(|partition| {
            Row::new("Log end offsets", name(partition), state.end(partition).to_string())
        });
        let mut rows = Vec::from_iter(ends);
        for group in state.group_ids() {
            for partition in 0..state.partitions() {
                let offset = state.committed(group, partition).to_string();
                rows.push(Row::new(
                    format!("Committed offsets of {group}"),
                    name(partition),
                    offset,
                ));
            }
        }
        rows
    }
}

impl ConsumerGroups {
    /// Whether the user's latest press has been played as far as one press goes, and consumers are still at work.
    pub(super) fn has_paused(&self, state: &State) -> bool {
        self.interval == Span::ZERO
            && state.totals.0.steps == STEPS_OF_PRESS
            && state.consumers.iter().any(|consumer| consumer.batch().is_some())
    }

    /// All actions that need no value from the user.
    pub(super) fn menu(&self, state: &State) -> Vec<Action> {
        let mut menu = Vec::new();
        self.actions(state, &mut menu);
        self.by_hand(state, &mut menu);
        menu
    }
}
