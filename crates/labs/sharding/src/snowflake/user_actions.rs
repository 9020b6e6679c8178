//! What users do to workers, clocks and load.

use super::action::Action;
use super::clock::{DRIFT_PERMILLE_MAX, Pace};
use super::fact::{ClockChange, Fact};
use super::model::{CRASHES, Event, LOAD_MAX, MOVES, Snowflake, State};
use super::setup::Restart;
use kernel::{Budget, Cx, Time};

/// The largest burst: more than the 4,096 ids that twelve bits of sequence allow in a tick.
const BURST: u16 = 5_000;

/// The actions that a search tries: a clock jumps by a tick, is synchronised, stops or resumes, and a worker crashes or
/// restarts. Drift and slew are left out, because jumps reach the same ticks.
pub(super) fn menu(state: &State, out: &mut Vec<Action>) {
    for (at, worker) in (0..).zip(&state.workers) {
        out.extend([Action::Jump(at, -1), Action::Jump(at, 1)]);
        if !worker.clock.is_right() {
            out.push(Action::Sync(at));
        }
        out.push(if worker.clock.is_frozen() { Action::Thaw(at) } else { Action::Freeze(at) });
        out.push(if worker.is_up { Action::Crash(at) } else { Action::Restart(at) });
    }
}

/// The requests that the user can send when there are no simulated clients, and a shared worker id or its repair.
pub(super) fn by_hand(model: &Snowflake, state: &State, out: &mut Vec<Action>) {
    let requests = [Action::Ask(0), Action::Burst(BURST), Action::Ask(1)];
    out.extend(requests.iter().filter(|it| model.is_by_hand() && accepts(model, state, it)));
    if model.is_by_hand() && model.workers > 1 {
        let stray = (0..).zip(&state.workers).find(|(at, worker)| worker.number != *at);
        out.push(stray.map_or(Action::Number(1, 0), |(at, _)| Action::Number(at, at)));
    }
}

/// Whether this can be done now.
pub(super) fn accepts(model: &Snowflake, state: &State, action: &Action) -> bool {
    let worker = |at: &u8| state.workers.get(usize::from(*at));
    match action {
        Action::Load(per_second) => *per_second <= LOAD_MAX,
        Action::Burst(size) => (1..=BURST).contains(size) && state.workers[0].waiting <= model.room,
        Action::Freeze(at) => worker(at).is_some_and(|worker| !worker.clock.is_frozen()),
        Action::Thaw(at) => worker(at).is_some_and(|worker| worker.clock.is_frozen()),
        Action::Crash(at) => worker(at).is_some_and(|worker| worker.is_up),
        Action::Restart(at) => worker(at).is_some_and(|worker| !worker.is_up),
        Action::Drift(at, permille) => {
            let most = DRIFT_PERMILLE_MAX.unsigned_abs();
            worker(at).is_some() && permille.unsigned_abs() <= most
        }
        Action::Number(at, number) => worker(at).is_some() && *number < model.workers,
        Action::Jump(at, _)
        | Action::Set(at, _)
        | Action::Sync(at)
        | Action::Slew(at)
        | Action::Ask(at) => worker(at).is_some(),
    }
}

/// The budget that an action uses in a search.
pub(super) fn price(model: &Snowflake, action: &Action) -> Option<Budget> {
    match action {
        Action::Jump(..)
        | Action::Set(..)
        | Action::Drift(..)
        | Action::Freeze(_)
        | Action::Sync(_)
        | Action::Slew(_) => (!model.moves_freely).then_some(MOVES),
        Action::Crash(_) => Some(CRASHES),
        Action::Thaw(_)
        | Action::Restart(_)
        | Action::Number(..)
        | Action::Ask(_)
        | Action::Load(_)
        | Action::Burst(_) => None,
    }
}

impl Snowflake {
    /// Does an action of the user.
    pub(super) fn act(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        let now = cx.now();
        match action {
            Action::Jump(at, ticks) => {
                let by_us = i64::from(ticks) * self.tick().as_micros() as i64;
                self.change_clock(state, at, ClockChange::Jumped(by_us), now, cx);
            }
            Action::Set(at, ms) => {
                let by_us = i64::from(ms) * 1_000 - self.error_us(state, at, now);
                self.change_clock(state, at, ClockChange::Jumped(by_us), now, cx);
            }
            Action::Sync(at) => {
                let by_us = -state.workers[usize::from(at)].clock.error_us(now, self.bound);
                self.change_clock(state, at, ClockChange::Stepped(by_us), now, cx);
            }
            Action::Drift(at, permille) => {
                self.change_clock(state, at, ClockChange::Drifts(permille), now, cx);
            }
            Action::Freeze(at) => self.change_clock(state, at, ClockChange::Froze, now, cx),
            Action::Thaw(at) => self.change_clock(state, at, ClockChange::Thawed, now, cx),
            Action::Slew(at) => self.change_clock(state, at, ClockChange::Slews, now, cx),
            Action::Crash(at) => self.crash(state, at, cx),
            Action::Restart(at) => self.restart(state, at, now, cx),
            Action::Number(at, number) => {
                state.workers[usize::from(at)].number = number;
                let mut others = (0..).zip(&state.workers);
                let other = others.find(|(index, worker)| *index != at && worker.number == number);
                let other = other.map(|(index, _)| index);
                cx.tell(Fact::Numbered { worker: at, number, other });
            }
            Action::Ask(at) => self.on_request(state, at, cx),
            Action::Load(per_second) => {
                state.load = per_second;
                cx.cancel(&Event::Ask);
                self.schedule_request(per_second, cx);
                cx.tell(Fact::Loaded(per_second));
            }
            Action::Burst(size) => self.on_burst(state, size, cx),
        }
    }

    /// By how many microseconds a worker's clock is ahead of true time.
    fn error_us(&self, state: &State, at: u8, now: Time) -> i64 {
        let worker = &state.workers[usize::from(at)];
        match worker.is_stopped() {
            true => self.ahead_us(self.reading(worker, now), now),
            false => worker.clock.error_us(now, self.bound),
        }
    }

    /// Changes a clock. A stalled worker tries again, because the time that it has to wait may have changed.
    fn change_clock(
        &self,
        state: &mut State,
        at: u8,
        touch: ClockChange,
        now: Time,
        cx: &mut Cx<'_, Self>,
    ) {
        let before = self.error_us(state, at, now);
        let worker = &mut state.workers[usize::from(at)];
        let reading = self.reading(worker, now);
        let clock = &mut worker.clock;
        let since = now;
        match touch {
            ClockChange::Jumped(by_us) => clock.shift(by_us, now, self.bound),
            ClockChange::Stepped(by_us) => {
                // NTP also corrects the rate, but it cannot start a stopped clock.
                clock.shift(by_us, now, self.bound);
                if !clock.is_frozen() {
                    clock.run(Pace::Steady, now, self.bound);
                }
            }
            ClockChange::Drifts(permille) => {
                clock.run(Pace::Drifting { since, permille }, now, self.bound);
            }
            ClockChange::Froze => clock.run(Pace::Frozen { since }, now, self.bound),
            ClockChange::Thawed => clock.run(Pace::Steady, now, self.bound),
            ClockChange::Slews => clock.run(Pace::Slewed { since }, now, self.bound),
        }
        self.hold(worker, touch, reading, now);
        let is_stalled = worker.stall.is_some();
        // The error is clamped to the bound, so the fact reports the actual jump.
        let error_us = self.error_us(state, at, now);
        let touch = match touch {
            ClockChange::Jumped(_) => ClockChange::Jumped(error_us - before),
            ClockChange::Stepped(_) => ClockChange::Stepped(error_us - before),
            touch => touch,
        };
        cx.tell(Fact::Touched { worker: at, touch, error_us });
        if is_stalled {
            self.serve(state, at, cx);
        }
    }

    fn crash(&self, state: &mut State, at: u8, cx: &mut Cx<'_, Self>) {
        let worker = &mut state.workers[usize::from(at)];
        let lost = std::mem::take(&mut worker.waiting);
        worker.past.0.since.clear();
        (worker.is_up, worker.stall, worker.not_before) = (false, None, None);
        if self.restart != Restart::Remembers {
            worker.last = None;
            worker.past.0.memory = None;
        }
        cx.cancel(&Event::Wake(at));
        state.past.0.lost += u64::from(lost);
        cx.tell(Fact::Crashed { worker: at, lost });
    }

    fn restart(&self, state: &mut State, at: u8, now: Time, cx: &mut Cx<'_, Self>) {
        let worker = &mut state.workers[usize::from(at)];
        worker.is_up = true;
        // The wait uses a monotonic timer, which changes of the clock do not affect.
        let waits = self.restart == Restart::WaitsATick;
        worker.not_before = waits.then(|| now + self.tick());
        cx.tell(Fact::Restarted { worker: at });
    }
}
