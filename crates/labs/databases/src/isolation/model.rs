//! The model: round after round. Whose statement runs next is the only choice.

use super::params::{BY_HAND, Order, SETTINGS, Settings};
use super::program::{NAMES, Program};
use super::round::Round;
use super::rules::Rules;
use super::sql::{Sql, serial_order};
use super::step::{Reply, Step};
use super::{orders, properties, user_program};
use kernel::{Aside, Class, Cx, Delay, Draw, Figure, Fold, Law, Metric, Model};
use kernel::{Row, Said, Search, Span, Tone};
use std::rc::Rc;

/// The time between two statements.
const PAUSE: Span = Span::millis(700);
/// The time for which a round's result stays.
const REST: Span = Span::secs(4);

/// Transactions on a database.
#[derive(Clone, Debug, PartialEq)]
pub struct Isolation {
    pub(super) settings: Settings,
    /// The values of all parameters.
    pub(super) params: Rc<[i64]>,
    pub(super) program: Rc<Program>,
    pub(super) rules: Rules,
    /// The order of statements, unless it is random.
    order: Option<Rc<[usize]>>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub(super) round: Round,
    /// The order that a user has asked for, for this round.
    order: Option<Vec<u8>>,
    /// The steps of this round.
    pub(super) steps: Aside<Vec<Step>>,
    pub(super) totals: Aside<Totals>,
}

/// Counts over all rounds.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Totals {
    /// The rounds that have ended.
    pub rounds: u32,
    wrong: u32,
    commits: u32,
    refusals: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// A transaction runs its next statement.
    Run(u8),
    NextRound,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// Runs a transaction's next statement, in a new round if the last one is over.
    Run(u8),
    /// Starts the round again, in an order that goes wrong if any does.
    Worst,
    /// Plays the rest of the round in an order that goes wrong. If it is too late for that, a new round does.
    Interleave,
}

#[derive(Clone, Debug)]
pub enum Fact {
    Began,
    Ran(Step),
    /// A round has ended. A serial order with the same results explains it.
    Ended {
        explanation: Option<Vec<usize>>,
        refusals: usize,
    },
}

impl Isolation {
    /// The model of the values of all parameters.
    pub(super) fn new(params: &[i64]) -> Result<Isolation, String> {
        let (settings, own) = params.split_at(SETTINGS);
        let settings = Settings::read(settings);
        let program = settings.program.program().map_or_else(|| user_program::program(own), Ok)?;
        let program = program.with(settings.reads, settings.read_only);
        let rules = Rules::of(settings.engine, settings.level, settings.mistake);
        let order = match settings.order {
            Order::Serial => Some([].into()),
            Order::Worst => Some(orders::worst(&program, rules).into()),
            Order::Random => None,
        };
        Ok(Isolation { settings, params: params.into(), program: program.into(), rules, order })
    }

    pub(super) fn is_by_hand(&self) -> bool {
        self.params[BY_HAND] == 1
    }

    /// An order for the rest of a round that goes wrong, or else the program's own. `None` where only a new round can
    /// show that. The page asks with each frame, so this tries few orders.
    pub(super) fn bad_continuation(&self, round: &Round) -> Option<Vec<usize>> {
        let (program, own) = (&*self.program, &self.program.order);
        let goes_wrong = |round: &Round, order: &[usize]| {
            orders::play_on(round.clone(), program, self.rules, order).is_wrong(program)
        };
        round.runnable().next()?;
        let count = round.clients.len();
        let in_turn =
            |first| Vec::from_iter((first..).take(count * own.len()).map(|it| it % count));
        let mut tries = [own.clone()].into_iter().chain((0..count).map(in_turn));
        let has_ended = round.clients.iter().any(|it| it.fate.is_some());
        let is_too_late = || has_ended || goes_wrong(&Round::new(program), own);
        tries
            .find(|order| goes_wrong(round, order))
            .or_else(|| (!is_too_late()).then(|| own.clone()))
    }

    fn run(&self, state: &mut State, who: usize, cx: &mut Cx<'_, Self>) {
        let step = state.round.step(&self.program, self.rules, who);
        cx.record(|_| state.steps.0.push(step.clone()));
        let totals = &mut state.totals.0;
        totals.commits += u32::from(step.reply == Reply::Committed);
        totals.refusals += u32::from(matches!(step.reply, Reply::Refused(_)));
        cx.tell(Fact::Ran(step));
        if state.round.is_over() {
            let explanation = state.round.outcome().explanations(&self.program).next();
            totals.rounds += 1;
            totals.wrong += u32::from(explanation.is_none());
            cx.tell(Fact::Ended { explanation, refusals: state.round.refusals() });
        }
        self.book(state, cx);
    }

    fn begin(&self, state: &mut State, order: Option<Vec<u8>>, cx: &mut Cx<'_, Self>) {
        (state.round, state.order) = (Round::new(&self.program), order);
        state.steps.0.clear();
        cx.tell(Fact::Began);
        self.book(state, cx);
    }

    /// Books every statement that can run, so that a user or a search may choose any. The order only sets their times.
    fn book(&self, state: &State, cx: &mut Cx<'_, Self>) {
        cx.cancel_where(|_| true);
        if self.is_by_hand() && (state.order.is_none() || state.round.is_over()) {
            // A statement that has got its lock needs no second press.
            let woken = state.round.runnable().find(|who| state.round.database.is_woken(*who));
            return woken.into_iter().for_each(|who| cx.after(PAUSE, Event::Run(who as u8)));
        }
        if state.round.is_over() {
            return cx.after(REST, Event::NextRound);
        }
        let asked = state.order.as_ref().map(|it| it.iter().map(|who| usize::from(*who)).collect());
        let order: Option<Rc<[usize]>> = asked.or_else(|| self.order.clone());
        let first = order.map(|order| state.round.next_in(&order));
        for who in state.round.runnable() {
            let wait = match first {
                Some(first) if first == Some(who) => PAUSE.into(),
                Some(_) => (PAUSE + PAUSE).into(),
                None => cx.delay(Draw::next(0), Delay::Between(PAUSE, PAUSE + PAUSE)),
            };
            cx.after(wait, Event::Run(who as u8));
        }
    }
}

impl Model for Isolation {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = METRICS;

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let round = Round::new(&self.program);
        let state = State { round, order: None, steps: Aside::default(), totals: Aside::default() };
        let first = (!self.is_by_hand()).then_some((Span::millis(300), Event::NextRound));
        (state, first.into_iter().collect())
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        match event {
            Event::Run(who) => self.run(state, who.into(), cx),
            Event::NextRound => self.begin(state, None, cx),
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        match action {
            Action::Run(who) => {
                if state.round.is_over() {
                    self.begin(state, None, cx);
                }
                self.run(state, who.into(), cx);
            }
            Action::Worst => {
                let order = orders::worst(&self.program, self.rules);
                self.begin(state, Some(order.into_iter().map(|who| who as u8).collect()), cx);
            }
            Action::Interleave => match self.bad_continuation(&state.round) {
                Some(order) => {
                    state.order = Some(order.into_iter().map(|who| who as u8).collect());
                    self.book(state, cx);
                }
                None => self.on_action(state, Action::Worst, cx),
            },
        }
    }

    fn class(&self, _: &Event) -> Class {
        Class::Internal
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        // By hand a result stays, also when another level ends the same presses earlier.
        let starts_again = state.round.is_over() && !self.is_by_hand();
        let can_run = |who: &usize| starts_again || state.round.can_run(*who);
        let transactions = 0..state.round.clients.len();
        out.extend(transactions.filter(can_run).map(|who| Action::Run(who as u8)));
    }

    fn by_hand(&self, _: &State, out: &mut Vec<Action>) {
        out.push(Action::Worst);
        out.extend(self.is_by_hand().then_some(Action::Interleave));
    }

    fn name_event(&self, event: &Event) -> String {
        match event {
            Event::Run(who) => [NAMES[usize::from(*who)], " runs the next statement"].concat(),
            Event::NextRound => "a new round begins".to_owned(),
        }
    }

    fn name_action(&self, action: &Action) -> String {
        match action {
            Action::Run(who) => format!("Run {}’s next statement", NAMES[usize::from(*who)]),
            Action::Worst => "Play the worst order".to_owned(),
            Action::Interleave => "Interleave the statements badly".to_owned(),
        }
    }

    fn write_action(&self, action: &Action) -> String {
        match action {
            Action::Run(who) => ["run-", ["a", "b", "c"][usize::from(*who)]].concat(),
            Action::Worst => "worst".to_owned(),
            Action::Interleave => "interleave".to_owned(),
        }
    }

    fn say(&self, fact: &Fact) -> Said {
        match fact {
            Fact::Began => Said::mark(Tone::Plain, "a round begins with fresh rows"),
            Fact::Ran(step) => {
                let text = Sql::of(&self.program).sentence(step);
                match step.reply {
                    _ if !step.anomalies.is_empty() => Said::mark(Tone::Lost, text),
                    Reply::Waits(_) | Reply::Refused(_) => Said::mark(Tone::Wait, text),
                    _ => Said::plain(text),
                }
            }
            Fact::Ended { explanation: Some(order), .. } => {
                Said::mark(Tone::Ok, ["the round ends like ", &serial_order(order)].concat())
            }
            Fact::Ended { .. } => {
                Said::mark(Tone::Lost, "the round ends with results that no serial order gives")
            }
        }
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let figure =
            |key, label, count: u32| Figure { key, label, value: Some(count.into()), unit: "" };
        let Totals { wrong, commits, refusals, .. } = state.totals.0;
        vec![
            figure("wrong", "Rounds that went wrong", wrong),
            figure("commits", "Commits", commits),
            figure("refusals", "Aborted transactions", refusals),
        ]
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let rows = self.program.rows.iter().zip(state.round.database.committed());
        rows.filter_map(|(row, value)| Some(Row::new("Committed", row.id, value?.to_string())))
            .collect()
    }
}

const METRICS: &[Metric<Isolation>] = &[
    Metric {
        key: "wrong_rounds",
        label: "Rounds that no serial order explains",
        unit: "%",
        fold: Fold::Sample(|fact| match fact {
            Fact::Ended { explanation, .. } => Some(100 * i64::from(explanation.is_none())),
            _ => None,
        }),
    },
    Metric {
        key: "refused_rounds",
        label: "Rounds with an aborted transaction",
        unit: "%",
        fold: Fold::Sample(|fact| match fact {
            Fact::Ended { refusals, .. } => Some(100 * i64::from(*refusals > 0)),
            _ => None,
        }),
    },
    Metric {
        key: "waits",
        label: "Waits for a lock",
        unit: "",
        fold: Fold::Count(|fact| {
            matches!(fact, Fact::Ran(Step { reply: Reply::Waits(_), .. })).into()
        }),
    },
];
