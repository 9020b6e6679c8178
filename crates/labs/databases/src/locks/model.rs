//! The model: it hands events and user actions to the engine, and gives them their words.

use super::by_hand::{Turns, open_deadlock};
use super::engine::{Engine, Host};
use super::fact::{Cause, Fact};
use super::params::{Settings, Workload};
use super::state::{Event, Move, Phase, State};
use super::workload::{STAGGER, THINK};
use super::{allocator, metrics, properties};
use crate::lock_table::Owner;
use kernel::rng::{exponential_span, keyed};
use kernel::{Allowance, Budget, Class, Cx, Figure, Law, Metric, Model, Row, Said, Search, Span};
use lab_kit::play::ByHand;
use std::collections::VecDeque;

const ABORTS: Budget = Budget(Budget::FIRST);
/// The stream of chance for the first starts of a load.
const STARTS: u64 = 19;
/// The time from the start of a round to its first transaction.
const LEAD: Span = Span::millis(200);

/// Transactions under a concurrency control.
#[derive(Clone, Debug, PartialEq)]
pub struct Locks {
    pub(super) settings: Settings,
    /// It makes the transactions of a load.
    pub(super) seed: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// A client gives up its transaction, and tries again.
    Abort(Owner),
    /// A transaction takes its next step now.
    Step(Owner),
    /// A new round begins, with transactions that want the same rows in opposite orders.
    Cross,
    /// A client aborts its transaction, because that is in a deadlock.
    EndDeadlock(Owner),
}

impl Action {
    /// Its text in a link.
    pub fn text(&self) -> String {
        let letter = |who: &Owner| ["a", "b", "c"][usize::from(*who)];
        match self {
            Action::Abort(who) => ["abort-", letter(who)].concat(),
            Action::Step(who) => ["step-", letter(who)].concat(),
            Action::Cross => "cross".to_owned(),
            Action::EndDeadlock(who) => ["end-deadlock:", letter(who)].concat(),
        }
    }
}

impl Host for Locks {}

impl Locks {
    fn engine<'a, 'b>(
        &'a self,
        state: &'a mut State,
        cx: &'a mut Cx<'b, Self>,
    ) -> Engine<'a, 'b, Self> {
        #[cfg(feature = "view")]
        if !state.round.is_load() {
            cx.record(|now| state.timeline.0.step(now));
        }
        Engine { settings: &self.settings, seed: self.seed, state, cx, woken: VecDeque::new() }
    }

    fn first_events(&self, state: &State) -> Vec<(Span, Event)> {
        if state.round.is_allocator() {
            // The moves that ask for both rows come first.
            return allocator::moves(state).into_iter().rev().map(|it| (LEAD, it)).collect();
        }
        let start = |who: Owner| match state.round {
            Workload::Users => exponential_span(keyed(self.seed, STARTS, who.into(), 0), THINK),
            Workload::Updates => Span::millis(who.into()),
            // The writer comes after both readers.
            Workload::Report => LEAD + STAGGER * [0, 2, 1][usize::from(who)],
            _ => LEAD + STAGGER * u64::from(who),
        };
        state.owners().map(|who| (start(who), Event::Step(who))).collect()
    }

    pub(super) fn happen(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        let mut engine = self.engine(state, cx);
        match event {
            Event::Step(who) => engine.step(who),
            Event::Timer(who) => engine.ring(who),
            Event::Allocator(who, kind, rows) => engine.allocate(who, kind, rows),
            Event::NextRound => return self.begin_round(state, self.settings.workload, cx),
        }
        engine.resume();
    }

    pub(super) fn act(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        match action {
            Action::Abort(who) | Action::EndDeadlock(who) => {
                let mut engine = self.engine(state, cx);
                engine.abort(who, Cause::Client);
                engine.resume();
            }
            Action::Step(who) => {
                cx.cancel(&Event::Step(who));
                self.happen(state, Event::Step(who), cx);
            }
            Action::Cross => self.begin_round(state, Workload::Crossed, cx),
        }
    }

    fn begin_round(&self, state: &mut State, round: Workload, cx: &mut Cx<'_, Self>) {
        let totals = state.totals;
        *state = State { totals, ..State::new(&self.settings, round) };
        state.totals.0.in_vain = 0;
        #[cfg(feature = "view")]
        cx.record(|now| state.timeline.0.began = now);
        cx.cancel_where(|_| true);
        self.first_events(state).into_iter().for_each(|(wait, event)| cx.after(wait, event));
    }
}

/// The actions that choose the next step.
fn steps(state: &State, out: &mut Vec<Action>) {
    if state.round.has_rounds() {
        let can_step =
            |who: &Owner| !matches!(state.client(*who).phase, Phase::Waiting(_) | Phase::Done);
        out.extend(state.owners().filter(can_step).map(Action::Step));
        out.push(Action::Cross);
    }
}

impl Model for Locks {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const BUDGETS: &'static [Allowance] =
        &[Allowance { budget: ABORTS, label: "aborts by clients", limit: 1 }];
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = metrics::METRICS;

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn seeded(&self, seed: u64) -> Option<Self> {
        Some(Locks { seed, ..self.clone() })
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let state = State::new(&self.settings, self.settings.workload);
        if self.settings.by_hand {
            return (State { by_hand: ByHand::new(Turns::default()), ..state }, Vec::new());
        }
        let events = self.first_events(&state);
        (state, events)
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        let mut by_hand = std::mem::take(&mut state.by_hand);
        match by_hand.get_mut() {
            Some(turns) => turns.on_event(self, state, event, cx),
            None => self.happen(state, event, cx),
        }
        state.by_hand = by_hand;
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        let mut by_hand = std::mem::take(&mut state.by_hand);
        match by_hand.get_mut() {
            Some(turns) => turns.on_action(self, state, action, cx),
            None => self.act(state, action, cx),
        }
        state.by_hand = by_hand;
    }

    fn class(&self, event: &Event) -> Class {
        if matches!(event, Event::Timer(_)) { Class::Timer } else { Class::Internal }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        if state.round.has_rounds() {
            out.extend(
                state
                    .owners()
                    .filter(|who| state.client(*who).phase.can_abort())
                    .map(Action::Abort),
            );
        }
        if self.settings.by_hand {
            steps(state, out);
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        if !self.settings.by_hand {
            return steps(state, out);
        }
        let youngest =
            |cycle: Vec<Owner>| cycle.into_iter().max_by_key(|who| state.client(*who).birth);
        out.extend(open_deadlock(state).and_then(youngest).map(Action::EndDeadlock));
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        (matches!(action, Action::Abort(_)) && !self.settings.by_hand).then_some(ABORTS)
    }

    fn name_event(&self, event: &Event) -> String {
        let name = |who: &Owner| self.settings.name(*who);
        match event {
            Event::Step(who) => name(who) + " takes the next step",
            Event::Timer(who) => ["the lock manager looks at ", &name(who), "’s wait"].concat(),
            Event::NextRound => "a new round begins".to_owned(),
            Event::Allocator(who, kind, set) => {
                let rows: Vec<_> =
                    allocator::rows(*set).map(|row| self.settings.row_name(row)).collect();
                let verb = match kind {
                    Move::Request => " asks for ",
                    Move::Allocate => " gets ",
                    Move::Return => " releases ",
                };
                [&name(who), verb, &rows.join(" and ")].concat()
            }
        }
    }

    fn name_action(&self, action: &Action) -> String {
        match action {
            Action::Abort(who) => ["Abort ", &self.settings.name(*who)].concat(),
            Action::EndDeadlock(who) => {
                format!("Abort {} to end the deadlock", self.settings.name(*who))
            }
            Action::Step(who) if self.settings.by_hand => self.settings.name(*who) + "’s next step",
            Action::Step(who) => ["Take ", &self.settings.name(*who), "’s next step"].concat(),
            Action::Cross => "Ask for the rows in opposite orders".to_owned(),
        }
    }

    fn write_action(&self, action: &Action) -> String {
        action.text()
    }

    fn say(&self, fact: &Fact) -> Said {
        fact.say(&self.settings)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let figure =
            |key, label, count: u32| Figure { key, label, value: Some(count.into()), unit: "" };
        let totals = state.totals.0;
        vec![
            figure("commits", "Commits", totals.commits),
            figure("aborts", "Aborts", totals.restarts),
            figure("victims", "Deadlocks found", totals.deadlocks),
        ]
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let rows = (0..state.rows.len() as u32).filter(|_| state.round.has_rounds());
        rows.map(|row| {
            Row::new("Versions", self.settings.row_name(row), state.version(row).to_string())
        })
        .collect()
    }
}
