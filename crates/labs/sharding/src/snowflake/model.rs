//! The model: workers with clocks of their own, requests that come to them, and users who change
//! the clocks.

use super::action::Action;
use super::clock::{Clock, Pace, Reading};
use super::disorder::Disorder;
use super::fact::{Fact, IssuedId};
use super::setup::Restart;
pub use super::setup::Snowflake;
use super::used_ticks::Ledger;
use super::worker::Worker;
use super::{metrics, properties, user_actions, words};
use kernel::{
    Allowance, Aside, Budget, Class, Cx, Delay, Draw, Figure, Law, Metric, Model, Row, Said,
    Search, Span, Time, Until,
};

/// Movements of clocks that a search may make.
pub const MOVES: Budget = Budget(Budget::FIRST);
/// Crashes that a search may make.
pub const CRASHES: Budget = Budget(Budget::FIRST + 1);

/// The most ids that are asked for in a second.
pub const LOAD_MAX: u32 = 100_000;

/// When the next request comes.
const NEXT_REQUEST: u8 = 0;
/// To which worker it goes.
const WHICH_WORKER: u8 = 1;

/// All workers, and what they have made.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The workers.
    pub workers: Vec<Worker>,
    /// The ids that were made, indexed by worker id.
    pub ledgers: Vec<Ledger>,
    /// The id with the greatest timestamp, as long as a clock can still go back to that time.
    pub front: Option<LatestId>,
    /// How many ids are asked for in a second, on average.
    pub load: u32,
    /// History, which equality and hash ignore.
    pub past: Aside<History>,
}

/// The id with the greatest timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct LatestId {
    /// Where its tick begins on the clocks.
    pub at: Reading,
    /// By how many microseconds its worker's clock was ahead of true time.
    pub error_us: i64,
    /// The worker that made it.
    pub by: Aside<u8>,
}

/// What has happened so far: for pictures and measurements.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// How far the ids are out of order.
    pub disorder: Disorder,
    /// How many ids were made.
    pub made: u64,
    /// How many of them were made before the user's latest action, and how many of those are duplicates.
    pub before_action: (u64, u64),
    /// How many requests were refused because a clock was behind.
    pub refused: u64,
    /// How many requests found a full queue, a worker that was down, or a timestamp that had run out.
    pub lost: u64,
    /// How many ids are duplicates.
    pub doubled: u64,
    /// How many ids are smaller than one that was made earlier.
    pub disordered: u64,
    /// The greatest distance between an id and a larger, earlier one.
    pub distance_max: u32,
    /// The most microseconds by which the timestamp of an id is behind that of an earlier one.
    pub late_us_max: u64,
}

impl History {
    /// Counts an id that was made.
    pub(super) fn count(&mut self, made: &IssuedId) {
        self.made += 1;
        self.doubled += u64::from(made.twin.is_some());
        self.disordered += u64::from(made.larger > 0);
        self.distance_max = self.distance_max.max(made.distance);
        let late_us = made.late.map_or(0, |late| late.late_us);
        self.late_us_max = self.late_us_max.max(late_us);
    }
}

/// A scheduled event.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// A client requests an id.
    Ask,
    /// A worker on which requests wait tries again.
    Wake(u8),
}

impl Snowflake {
    /// Schedules the next request, unless the load is zero.
    pub(super) fn schedule_request(&self, load: u32, cx: &mut Cx<'_, Self>) {
        if load > 0 {
            let mean = Span::micros(1_000_000 / u64::from(load));
            // A search tries every multiple of a tick up to `most`, so `most` is at least one tick.
            let gap = Delay::Exponential { mean, most: (mean * 8).max(self.tick()) };
            let gap = cx.delay(Draw::next(NEXT_REQUEST), gap);
            cx.after(gap, Event::Ask);
        }
    }

    /// Drops what can no longer affect the run, so that equivalent states compare equal.
    fn canonicalize(&self, state: &mut State, now: Time) {
        // No running clock reads less than this from now on.
        let oldest = self.tick_of(Reading(now));
        for worker in &mut state.workers {
            worker.clock.settle(now, self.bound);
            let oldest = worker.held.0.map_or(oldest, |held| oldest.min(self.tick_of(held)));
            worker.last = worker.last.filter(|id| id.at >= oldest);
            worker.top = worker.top.filter(|id| id.at >= oldest);
            worker.not_before = worker.not_before.filter(|instant| *instant > now);
        }
        state.front = state.front.filter(|front| front.at >= oldest);
        for (number, ledger) in (0..).zip(&mut state.ledgers) {
            // A worker that remembers its last id, even across a crash, makes no earlier one.
            let last = |worker: &Worker| match self.restart {
                Restart::Remembers => worker.last.map_or(oldest, |id| id.at),
                Restart::Forgets | Restart::WaitsATick => oldest,
            };
            let holders = state.workers.iter().filter(|worker| worker.number == number);
            let floor = holders.clone().map(last).min();
            let holdable = holders.filter(|_| self.is_by_hand() && state.load == 0);
            let holdable = holdable.map(|worker| self.first_holdable(worker, now));
            ledger.settle(holdable.fold(oldest, Reading::min), floor);
        }
    }
}

impl Model for Snowflake {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = 3;
    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: MOVES, label: "clock faults", limit: 2 },
        Allowance { budget: CRASHES, label: "crashes", limit: 0 },
    ];
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = metrics::METRICS;

    /// Old ids are dropped as soon as no clock can go back to them, and a drifting clock reaches the bound within 2,000
    /// times the bound. So greater ages make no difference. A timestamp that runs out soon does so at an absolute time,
    /// and then the search needs a horizon.
    fn search(&self) -> Search {
        let until = if self.is_spent_soon() {
            Until::Horizon(Time::ZERO + Span::millis(self.left_ms() as u64) + self.bound)
        } else {
            Until::Ages(self.bound * 2_000 + self.lent() + self.tick() * 2)
        };
        Search::Timed { grain: self.tick(), until }
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let worker = |index: u8| {
            let number = if self.is_alike && index == 1 { 0 } else { index };
            let mut clock = Clock::off_by(self.first_error_us(index), self.bound);
            if index == 1 {
                let (since, permille) = (Time::ZERO, self.drift_permille);
                clock.run(Pace::Drifting { since, permille }, since, self.bound);
            }
            Worker::new(number, clock)
        };
        let workers: Vec<_> = (0..self.workers).map(worker).collect();
        let ledgers = vec![Ledger::default(); workers.len()];
        let (front, load, past) = (None, self.load, Aside::default());
        let first_request = (load > 0).then_some((Span::ZERO, Event::Ask));
        (State { workers, ledgers, front, load, past }, first_request.into_iter().collect())
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        match event {
            Event::Ask => {
                self.schedule_request(state.load, cx);
                let worker = cx.choose(Draw::next(WHICH_WORKER), u32::from(self.workers));
                self.on_request(state, worker as u8, cx);
            }
            Event::Wake(worker) => self.serve(state, worker, cx),
        }
        let now = cx.now();
        self.canonicalize(state, now);
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        state.past.0.before_action = (state.past.0.made, state.past.0.doubled);
        self.act(state, action, cx);
        let now = cx.now();
        self.canonicalize(state, now);
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        user_actions::menu(state, out);
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        user_actions::by_hand(self, state, out);
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        user_actions::accepts(self, state, action)
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        user_actions::price(self, action)
    }

    fn is_random_fault(&self, action: &Action) -> bool {
        matches!(action, Action::Jump(..) | Action::Freeze(_) | Action::Crash(_))
    }

    fn class(&self, _: &Event) -> Class {
        Class::Timer
    }

    fn calm(&self, state: &State) -> bool {
        state.workers.iter().all(|worker| worker.is_up)
    }

    fn say(&self, fact: &Fact) -> Said {
        words::say(self, fact)
    }

    fn name_event(&self, event: &Event) -> String {
        words::name_event(event)
    }

    fn name_action(&self, action: &Action) -> String {
        words::name_action(self, action)
    }

    fn write_action(&self, action: &Action) -> String {
        action.to_string()
    }

    fn read_action(&self, _: &State, text: &str) -> Option<Action> {
        Action::read(text)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        words::figures(state)
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        words::outline(self, state)
    }
}
