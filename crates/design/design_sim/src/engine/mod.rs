//! The simulation of each call.
//!
//! Under load, one step of the kernel simulates a slice of time by the engine's own calendar. With manual
//! traffic, each event is the kernel's and so is each choice, so a search tries all orders. The rules are the same.
//!
//! Manual traffic leaves out the orders that show nothing new, so that a search ends:
//!
//! - A reply arrives in the step that sends it. A late reply is the same as a time-out before a late
//!   call. A store or queue that dies may have done the calls that were on their way.
//! - Each request has a machine of its own in each service, as far as there are machines.
//! - A call that no law depends on has no hedge, time-out or eviction. Its failure is the same as the death of its
//!   caller.
//! - A dead machine gets one further event: its failover, or else its restart.
//! - A call that meets a partition times out at once.
//! - A user reconnects and polls only when all is at rest. The writes for that user are due after that.
//! - Time passes only at rest, and bytes take none. A record has a link only where an optional step may lose it.
//!
//! The rules that each call passes are always inlined. The page is compiled for size, and gains a quarter in speed
//! from that.

mod aborts;
mod brokers;
mod cache_copies;
mod caches;
mod calendar;
mod callers;
mod clients;
mod connections;
mod crawl;
mod deadlines;
mod deploys;
mod driver;
pub(crate) mod endless;
mod endpoints;
mod event_queue;
mod faults;
mod fleet;
mod hangs;
mod interrupt;
#[cfg(debug_assertions)]
mod invariants;
mod limits;
mod locks;
mod machines;
pub mod memory;
mod needs;
mod operations;
mod outboxes;
mod overtime;
mod pools;
mod protections;
mod queues;
mod quorums;
mod reads;
mod regions;
mod replication;
mod retune;
mod routing;
mod sagas;
mod sessions;
mod stalls;
mod state;
mod transfers;
mod updates;
mod verbs;
mod work_queues;
mod writes;

pub use interrupt::Interrupt;
pub(crate) use protections::trip;
pub use state::State;

use crate::gauges::timeline::Timeline;
use crate::gauges::{Gauges, WINDOW};
use crate::plan::{Plan, nanos};
use crate::system::System;
use crate::system::call::CallId;
use crate::system::controls::{Duty, Stall};
use crate::system::events::{End, Event, Fact};
use calendar::Calendar;
use design::{HEAVY_EVENTS_A_SECOND, HEAVY_RUN_EVENTS_MAX, Share};
use driver::{Driver, Kernel};
use kernel::{Cx, Model, Span};
use std::collections::VecDeque;
use std::rc::Rc;

/// The time that one step simulates under load.
pub const SLICE: Span = Span::millis(20);
/// The calls that may be under way at once.
const OPEN_CALLS_MAX: usize = 200_000;
/// The redeliveries of a run, and those for each request, of which it may pass one. Jobs that fail for ever cost the
/// square of the time.
const REDELIVERIES_MAX: u64 = 2_000_000;
const REDELIVERIES_EACH_MAX: u64 = 25;
/// The events after which a run's memory is estimated again, and the same for new calls. One event can open thousands.
const WEIGHING_PERIOD: usize = 2_048;

/// One step of a design.
pub struct Engine<'a> {
    plan: &'a Plan,
    system: &'a mut System,
    /// A search has none.
    gauges: Option<&'a mut Gauges>,
    driver: Driver<'a>,
    /// The present instant. With manual traffic it stays 0, so that equal states are found equal.
    now: u64,
    /// With manual traffic, the time that traces give to the steps so far: a millisecond each.
    stepped: u64,
    facts: Vec<Fact>,
    /// With manual traffic, the replies that arrive in this step.
    replies: VecDeque<CallId>,
}

impl<'a> Engine<'a> {
    /// Does something in a step of the kernel, and tells what happened.
    pub fn step<M: Model<Event = Event, Fact = Fact>>(
        plan: &Plan,
        state: &mut State,
        cx: &mut Cx<'_, M>,
        work: impl FnOnce(&mut Engine<'_>),
    ) {
        let mut is_recorded = false;
        cx.record(|_| is_recorded = true);
        let mut engine = Engine::new(plan, state, Some(cx), is_recorded);
        engine.marking(work);
        while let Some(call) = engine.replies.pop_front() {
            engine.receive(call);
        }
        if plan.is_manual && plan.has_users {
            engine.attend_users();
        }
        #[cfg(debug_assertions)]
        if plan.is_manual && is_recorded {
            engine.assert_invariants();
        }
        let facts = engine.facts;
        facts.into_iter().for_each(|fact| cx.tell(fact));
    }

    /// Simulates a slice under load, without a kernel.
    pub fn simulate(plan: &Plan, state: &mut State) {
        Engine::new(plan, state, None, true).marking(|engine| engine.slice());
    }

    /// Begins an action between two such slices.
    pub fn operate(plan: &Plan, state: &mut State, action: u8) {
        Engine::new(plan, state, None, true).marking(|engine| engine.order(action));
    }

    /// Simulates a whole run under load.
    pub fn run(plan: &Plan, seed: u64) -> State {
        let mut state = State::new(plan, seed);
        while !state.is_over() {
            Engine::simulate(plan, &mut state);
        }
        state
    }

    fn new(
        plan: &'a Plan,
        State { system, calendar, gauges }: &'a mut State,
        cx: Option<&'a mut dyn Kernel>,
        is_recorded: bool,
    ) -> Self {
        let mut gauges = is_recorded.then(|| Rc::make_mut(&mut gauges.0));
        let (now, driver) = match (calendar, cx) {
            (Some(calendar), _) => (calendar.now, Driver::Calendar(calendar)),
            (None, cx) => (0, Driver::Kernel(cx.expect("manual traffic has a kernel"))),
        };
        if let Some(gauges) = gauges.as_mut().filter(|_| plan.is_manual) {
            gauges.steps += 1;
        }
        let stepped = gauges.as_ref().map_or(0, |gauges| gauges.steps * 1_000_000);
        Engine {
            plan,
            system,
            gauges,
            driver,
            now,
            stepped,
            facts: Vec::new(),
            replies: VecDeque::new(),
        }
    }

    /// Does the work of one step, and marks its faults at the step's beginning.
    fn marking(&mut self, work: impl FnOnce(&mut Engine<'_>)) {
        let began = self.now;
        work(self);
        if let Some(gauges) = self.gauges.as_mut().filter(|_| !self.plan.is_manual) {
            Timeline::mark(&mut gauges.timeline, began, &self.facts);
        }
    }

    pub fn on_event(&mut self, event: Event) {
        match event {
            Event::Slice => self.slice(),
            event => self.dispatch(event),
        }
    }

    #[inline(always)]
    fn dispatch(&mut self, event: Event) {
        let controls = &self.system.controls.0;
        let may_hold =
            controls.paused != 0 || !controls.stalls.0.is_empty() || self.system.cut_off.0 != 0;
        if may_hold && self.hold(event) {
            return;
        }
        match event {
            Event::Arrive(call, _) => self.arrive(call),
            Event::Done(call, _) => self.done(call),
            Event::Reply(call, _) => self.receive(call),
            _ => self.dispatch_other(event),
        }
    }

    /// Handles the rarer events, out of the way of those that each call has.
    #[inline(never)]
    fn dispatch_other(&mut self, event: Event) {
        match event {
            Event::Timer(wait, _) => self.ring(wait),
            Event::Deadline(op) => self.pass_deadlines(op),
            Event::Request(flow) => self.request_by_chance(flow),
            Event::Ship(_, shard) => self.ship(shard),
            Event::Due(op) => self.release_job(op),
            Event::Redeliver(queue, partition) => self.deliver(queue, partition),
            Event::Fault(nth) => self.strike(nth),
            Event::Notice(machine) => self.notice(machine),
            Event::Failover(machine) => self.fail_over(machine),
            Event::Restart(machine) => self.restart(machine),
            Event::Recover(machine) => self.slow_down(machine, None),
            Event::Heal(region) => self.heal(region),
            Event::Link(machine) => self.end_transfer(machine),
            Event::Populate(flow) => self.populate(flow),
            Event::Leave(data, user) => self.leave(data, user),
            Event::Reconnect(data, user) => self.reconnect(data, user),
            Event::Poll(data, user) => self.poll(data, user),
            Event::Overdue(data, request) => self.judge_delivery(data, request),
            Event::FaultEnds(nth) => self.switch_fault(nth, false),
            Event::Order(nth) => self.order(nth),
            Event::Execute(nth) => self.execute(nth),
            Event::Revive(component) => self.revive(component),
            Event::Probe(machine) => self.probe(machine),
            Event::Judge(machine) => self.judge_probe(machine),
            Event::Autoscale(component) => self.autoscale(component),
            Event::Ready(machine) => self.set_duty(machine, Duty::Running),
            Event::Relay(shard) => self.relay(shard),
            Event::Requeue(queue, lease) => self.requeue(queue, lease),
            Event::Expire(wait) => self.expire(wait),
            Event::PoolTimeout(machine, store) => self.time_out_pool(machine, store),
            Event::Replace(machine) => self.replace(machine),
            Event::Drain(machine, looks) => self.drain(machine, looks),
            Event::RollOn(machine) => self.roll_on(machine),
            Event::CheckRegions => self.check_regions(),
            Event::Redial(wait) => self.redial(wait),
            Event::StopSync(primary) => self.stop_sync(primary),
            Event::Expel(replica) => self.stall(Stall::Replica(replica), false),
            Event::Flush(shard) => self.flush(shard),
            Event::Swap(machine) => self.swap(machine),
            Event::Reassign(queue, partition) => self.reassign(queue, partition),
            Event::Slice | Event::Arrive(..) | Event::Done(..) | Event::Reply(..) => {}
        }
    }

    fn calendar(&mut self) -> Option<&mut Calendar> {
        match &mut self.driver {
            Driver::Calendar(calendar) => Some(calendar),
            Driver::Kernel(_) => None,
        }
    }

    fn slice(&mut self) {
        let until = self.now + nanos(SLICE);
        // One slice may have a million events, as a burst. All slices together may have three times the limit.
        let Some(before) = self.calendar().map(|calendar| calendar.events) else { return };
        let most = (before + HEAVY_EVENTS_A_SECOND).min(match self.plan.heavy_seconds {
            Some(_) => 3 * HEAVY_RUN_EVENTS_MAX,
            None => HEAVY_EVENTS_A_SECOND * (1 + 3 * until.div_ceil(nanos(Span::secs(1)))),
        });
        let mut is_overrun = self.now == 0
            && (self.plan.too_long().is_some() || self.is_out_of_memory())
            || self.run_events(until, most);
        let ends_window = self.end_slice(until);
        is_overrun |= self.has_too_many_calls();
        is_overrun |= self.calendar().is_some_and(|calendar| {
            calendar.redeliveries > REDELIVERIES_MAX.max(REDELIVERIES_EACH_MAX * calendar.requests)
        });
        let is_drained =
            until >= self.plan.last_request && self.system.observer.requests.is_empty();

        let may_end = until
            .checked_sub(self.plan.last_event)
            .is_some_and(|overtime| ends_window || overtime < nanos(SLICE));
        let is_last = is_overrun || is_drained || may_end && !self.has_time_for_jobs();
        let is_reading = is_last || ends_window;
        #[cfg(debug_assertions)]
        if is_reading {
            self.assert_invariants();
        }
        if is_last {
            self.settle_all();
        }
        if is_reading {
            self.read_gauges(is_last);
        }
        let end = is_last.then_some(if is_overrun { End::Overrun } else { End::Finished });
        if let Some(calendar) = self.calendar() {
            (calendar.now, calendar.end) = (until, end);
        }
        self.facts.extend(end.map(Fact::Ended));
    }

    /// Checks the timeouts that have no event. Returns whether a window of the gauges ends too.
    fn end_slice(&mut self, until: u64) -> bool {
        self.now = until;
        let ends_window = until.is_multiple_of(nanos(WINDOW));
        self.plan.timed_deliveries.iter().for_each(|op| self.time_out_due(*op));
        if ends_window && self.plan.has_aborts {
            self.abort_overdue();
        }
        ends_window
    }

    fn has_too_many_calls(&self) -> bool {
        self.system.calls.len() + self.stranded_writes() > OPEN_CALLS_MAX
    }

    /// Handles the events before an instant. Returns whether it has stopped because the run has had the `most`, or
    /// is out of memory.
    #[inline(never)]
    fn run_events(&mut self, until: u64, most: u64) -> bool {
        let mut weighed_calls = self.system.calls.peak();
        while let Some(calendar) = self.calendar()
            && let Some(event) = calendar.take_before(until)
        {
            let is_overrun = calendar.events >= most;
            let is_due = calendar.events.is_multiple_of(WEIGHING_PERIOD as u64);
            self.now = calendar.now;
            self.dispatch(event);
            if is_overrun {
                return true;
            }
            if is_due || self.system.calls.peak() > weighed_calls + WEIGHING_PERIOD {
                weighed_calls = self.system.calls.peak();
                if self.is_out_of_memory() {
                    return true;
                }
            }
        }
        false
    }

    fn read_gauges(&mut self, is_last: bool) {
        self.expire_counts();
        self.advance_links();
        if let Some(gauges) = &mut self.gauges {
            gauges.close(self.plan, self.system, self.now, is_last, &mut self.facts);
        }
    }

    /// Schedules an event, and returns its instant.
    #[inline(never)]
    fn after(&mut self, wait: u64, event: Event) -> u64 {
        self.schedule_event(wait, event);
        if self.plan.is_manual { 0 } else { self.now + wait }
    }

    /// Schedules one of the events that each call has, for which inlining pays.
    #[inline(always)]
    fn schedule_event(&mut self, wait: u64, event: Event) {
        match &mut self.driver {
            Driver::Calendar(calendar) if wait == self.plan.hop => {
                calendar.schedule_hop(self.now + wait, event)
            }
            Driver::Calendar(calendar) => calendar.schedule_event(self.now + wait, event),
            Driver::Kernel(cx) => cx.after(Span::micros(wait / 1_000), event),
        }
    }

    fn cancel_where(&mut self, which: &dyn Fn(&Event) -> bool) {
        match &mut self.driver {
            Driver::Calendar(calendar) => calendar.cancel_where(which),
            Driver::Kernel(cx) => cx.cancel_where(which),
        }
    }

    /// An exponential time. Manual traffic takes the mean itself.
    #[inline]
    fn time(&mut self, mean: u64) -> u64 {
        self.calendar().map_or(mean, |calendar| calendar.luck.exponential(mean))
    }

    /// Yes in this share of all cases under load.
    #[inline]
    fn chance(&mut self, share: Share) -> bool {
        share.0 > 0 && self.calendar().is_some_and(|it| it.luck.below(Share::ALL.0) < share.0)
    }

    /// One of so many.
    #[inline]
    fn pick(&mut self, count: u32) -> u32 {
        match &mut self.driver {
            _ if count <= 1 => 0,
            Driver::Calendar(calendar) => calendar.luck.below(count),
            Driver::Kernel(cx) => cx.choose(count),
        }
    }

    /// Whether the load of other requests has an effect, such as an eviction. A search tries both, and pays a fault
    /// if asked to. No run says yes by itself.
    fn suppose(&mut self, is_fault: bool) -> bool {
        match &mut self.driver {
            Driver::Calendar(_) => false,
            Driver::Kernel(cx) => cx.suppose(is_fault),
        }
    }

    /// The instant that traces note.
    #[inline]
    fn clock(&self) -> u64 {
        self.now + self.stepped
    }

    /// Tells of a single request, unless there are too many to tell.
    #[inline]
    fn tell_by_hand(&mut self, fact: Fact) {
        if self.plan.is_manual {
            self.facts.push(fact);
        }
    }
}
