//! The caller's side: tries, time-outs, retries, hedges, and the read after a miss.

use super::caches::Fill;
use super::routing::Route;
use super::{Driver, Engine};
use crate::plan::{Action, Caller, MachineId, OpId};
use crate::system::added::Added;
use crate::system::call::{
    Batch, Break, Call, CallId, Flight, Got, NEVER, Outcome, Parent, Phase, Retries, Wait, WaitId,
    Waiter,
};
use crate::system::events::{Event, Fact};
use crate::system::storage::Rare;
use crate::system::timing::{Barrier, Timing};
use crate::system::transaction::Connection;
use design::Kind;
use kernel::Aside;

impl Engine<'_> {
    /// Begins to wait for one repetition of a step.
    pub(super) fn begin(
        &mut self,
        op: OpId,
        parent: Parent,
        batch: Batch,
        key: u32,
        item: u32,
    ) -> WaitId {
        if self.plan.has_needs {
            self.check_needs(op, &batch);
            self.plan.op(op).joined.iter().for_each(|joined| self.check_needs(*joined, &batch));
        }
        self.system.observer.hold(&batch);
        let lane = batch.lead();
        let retries = if self.plan.op(op).retry_stage.is_some() {
            self.retries_so_far(op, parent)
        } else {
            0
        };
        let wait = || Wait {
            step: op,
            op,
            parent,
            batch,
            key,
            item,
            tries: Retries(retries),
            calls: [None; 2],
            tried: None,
            upstream: Added(None),
            deadline: NEVER,
            timer: NEVER,
            permit: Added(None),
            flight: Added(Flight::None),
            redials_until: Added(None),
            broken: Added(None),
        };
        let id = self.system.waits.insert_from(lane, self.plan.op(op).slot, wait);
        self.start_try(id, op);
        if retries > 0 {
            self.mark_retry(id);
        }
        id
    }

    /// Notes for the gauges that the latest call of a wait repeats an earlier one.
    pub(super) fn mark_retry(&mut self, id: WaitId) {
        if let Some(call) = self.system.waits[id].calls.into_iter().flatten().next_back() {
            let timing = &mut self.system.calls[call].timing.0;
            (timing.is_retry, timing.is_in_retry) = (true, true);
        }
    }

    #[inline(always)]
    pub(super) fn start_try(&mut self, id: WaitId, at: OpId) {
        self.launch(id, 0);
        let op = self.plan.op(at);
        if let Some(hedge) = op.hedge {
            self.system.waits[id].timer = self.after(hedge, Event::Timer(id, at));
        }
        self.set_deadline(id, at);
    }

    #[inline(always)]
    pub(super) fn set_deadline(&mut self, id: WaitId, at: OpId) {
        let op = self.plan.op(at);
        let timeout = self.system.controls.0.of(at).timeout.or(op.timeout);
        if let (Some(timeout), Driver::Calendar(calendar)) = (timeout, &mut self.driver) {
            let (waits, deadlines) =
                (&mut self.system.waits, &mut calendar.deadlines[usize::from(at)]);
            waits[id].deadline = self.now + timeout;
            let is_void =
                |(due, id): &mut (u64, WaitId)| waits.get(*id).is_none_or(|it| it.deadline != *due);
            while deadlines.pop_front_if(is_void).is_some() {}
            deadlines.push_back((self.now + timeout, id));
            calendar.schedule_deadline(at);
        }
        if op.has_deadline {
            self.pass_deadline_on(id);
        }
    }

    /// Sends a try or its hedge.
    #[inline(always)]
    pub(super) fn launch(&mut self, id: WaitId, nth: usize) {
        let Wait { op, key, mut item, tried, parent, ref batch, .. } = self.system.waits[id];
        let (plan, lane, batch) = (self.plan, batch.lead(), batch.clone());
        let planned = plan.op(op);
        if let Action::Change(change) = planned.action
            && change.split > 1
        {
            // A retry must find its idempotency key, so it goes to the same counter.
            item = self.system.observer.requests[lane].number % change.split;
        }
        let origin = self.origin(op, parent);

        let machine = match (parent, planned.spreads) {
            (Parent::Lease(lease), _) => {
                self.system.leases.0[lease].worker.expect("a worker has the job")
            }
            (_, spreads) => {
                let origin = spreads.map_or(origin, |flow| self.any_region(flow, op));
                let client = self.forwarded_wait(planned, parent);
                let tried = client.map_or(tried, |client| self.system.waits[client].upstream.0);
                let machine = self.route(op, key, item, Route { tried, lane, origin });
                if let Some(client) = client {
                    self.system.waits[client].upstream.0 = Some(machine);
                }
                machine
            }
        };
        let (number, is_job, is_in_retry) = match parent {
            Parent::Call(caller) => {
                let caller = &self.system.calls[caller];
                (caller.timing.0.number, caller.is_job, caller.timing.0.is_in_retry)
            }
            parent => (0, !matches!(parent, Parent::Client | Parent::Machine(_)), false),
        };
        let (is_far, hop) = (origin != plan.region(machine), plan.hop_to(origin, machine));
        let call = self.open_call(op, batch, machine, Waiter::Wait(id), number);
        let opened = &mut self.system.calls[call];
        opened.timing.0.is_in_retry = is_in_retry;
        (opened.key, opened.item, opened.is_job) = (key, item, is_job);
        (opened.origin.0, opened.timing.0.is_far) = (origin, is_far);
        let wait = &mut self.system.waits[id];
        (wait.calls[nth], wait.tried) = (Some(call), Some(machine));
        if self.has_barriers(planned)
            && let Some(barrier) = self.barrier(id, op, nth > 0)
        {
            self.system.calls[call].timing.0.barrier = Some(barrier);
            return self.reply(call, Outcome::Limited);
        }
        if !self.system.controls.0.ejections.0.is_empty() && !self.may_forward(planned, machine) {
            self.system.calls[call].timing.0.barrier = Some(Barrier::Ejected);
            return self.reply(call, Outcome::Refused);
        }
        if planned.needs_connection && !self.take_connection(call) {
            return;
        }
        // With manual traffic, the work and the way back take their time on the way there.
        let rest = if plan.is_manual { hop + plan.site(planned.component).work } else { 0 };
        self.schedule_event(hop + rest, Event::Arrive(call, op));
    }

    #[inline(always)]
    pub(super) fn open_call(
        &mut self,
        op: OpId,
        batch: Batch,
        machine: MachineId,
        waiter: Waiter,
        parent: u32,
    ) -> CallId {
        self.system.observer.hold(&batch);
        let (lane, sent) = (batch.lead(), self.clock());
        let number = self.gauges.as_mut().map_or(0, |gauges| gauges.count_call(op));
        let origin = Added(self.plan.region(machine));
        let call = || Call {
            op,
            batch,
            key: 0,
            item: 0,
            machine,
            waiter,
            is_job: false,
            phase: Phase::Travelling,
            outcome: Outcome::Done,
            version: 0,
            got: Got::default(),
            stage: 0,
            open: 0,
            next_items: Rare::default(),
            origin,
            transfer: Added::default(),
            slowdown: Added(None),
            thread: Added(0),
            deadline: Added(None),
            connection: Added::default(),
            transaction: Added(None),
            is_hung: Added(false),
            broken: Added(None),
            expiry: Added(None),
            timing: Aside(Timing { number, parent, sent, since: sent, ..Timing::default() }),
        };
        self.system.calls.insert_from(lane, self.plan.op(op).slot, call)
    }

    /// Ends a call, and notes it in the traces of its requests.
    pub(super) fn close_call(&mut self, id: CallId) {
        if self.system.calls[id].connection.0 != Connection::None {
            self.leave_pool(id);
        }
        let (clock, call) = (self.clock(), &mut self.system.calls[id]);
        if let Some(gauges) = &mut self.gauges {
            gauges.end_call(call, clock);
            for request in call.batch.requests() {
                let trace = &mut self.system.observer.requests[*request].trace.0;
                gauges.bars.count(trace, |trace| trace.note(self.plan, call, clock));
            }
            gauges.bars.keep_limit(&mut self.system.observer.requests);
        }
        let batch = std::mem::replace(&mut call.batch, Batch::None);
        self.system.calls.discard(id);
        self.release(&batch);
    }

    /// A reply reaches its caller.
    #[inline(always)]
    pub(super) fn receive(&mut self, id: CallId) {
        debug_assert_eq!(self.system.calls[id].phase, Phase::Replying, "a reply arrives once");
        if self.is_parted(id) {
            if !self.plan.is_manual {
                return self.cut_off(id);
            }
            let call = &mut self.system.calls[id];
            (call.outcome, call.timing.0.is_cut_off) = (Outcome::TimedOut, true);
        }
        if self.plan.has_needs
            && let Call { op, waiter: Waiter::Wait(_), outcome: Outcome::Done, .. } =
                self.system.calls[id]
            && let Action::Read { data, .. } = self.plan.op(op).action
        {
            self.note_success(id, |history| history.read.insert(data));
        }
        let call = &mut self.system.calls[id];
        let Call {
            op: called,
            key,
            version,
            origin,
            outcome,
            waiter,
            machine,
            broken,
            connection,
            ..
        } = *call;
        let (got, parent) = (std::mem::take(&mut call.got), call.timing.0.parent);
        if connection.0 != Connection::None && !outcome.is_failure() {
            self.keep_connection(id);
        }
        self.close_call(id);
        let Waiter::Wait(at) = waiter else { return };
        if !self.system.controls.0.ejections.0.is_empty()
            && broken.0.is_none()
            && outcome != Outcome::Refused
        {
            self.readmit(self.plan.op(called), machine);
        }
        let (wait, op) = (&mut self.system.waits[at], self.plan.op(called));
        wait.calls[usize::from(wait.calls[0] != Some(id))] = None;
        let (has_other, request) = (wait.calls != [None; 2], wait.batch.lead());
        let (has_timer, has_permit) = (wait.timer != NEVER, wait.permit.0.is_some());
        if self.plan.is_manual && !matches!(op.caller, Caller::Flow(_)) {
            self.tell_by_hand(Fact::Got(request, called, outcome));
        }
        if outcome.is_failure() {
            if !has_other && !broken.0.is_some_and(|broken| self.recovers(at, broken)) {
                self.fail(at, outcome);
            }
            return;
        }
        if has_other || has_timer {
            self.give_up(at, false);
        } else {
            self.system.waits[at].deadline = NEVER;
        }
        if has_permit {
            self.report(at, true);
        }
        let Action::Read { data, .. } = op.action else { return self.finish(at, outcome, &got) };
        self.note_fetch(request, called, key);
        if let Some(next) = op.next
            && self.plan.table(data).shards == 0
        {
            if outcome == Outcome::Miss {
                return self.fall_back(at, next, true);
            }
            if self.plan.site(op.component).kind != Kind::Cache {
                let batch = self.system.waits[at].batch.clone();
                self.fill(Fill { op: next, batch, key, version, origin: origin.0, parent });
                if self.system.waits[at].flight.0 == Flight::Leads && outcome == Outcome::Done {
                    self.share(called, data, key, version);
                }
            }
        }
        self.finish(at, outcome, &got);
    }

    /// Goes on to what follows `else`.
    fn fall_back(&mut self, id: WaitId, next: OpId, is_miss: bool) {
        let wait = &mut self.system.waits[id];
        (wait.op, wait.tries, wait.tried) = (next, Retries(0), None);
        wait.redials_until.0 = None;
        if self.joins_flight(id, is_miss) {
            self.set_deadline(id, next)
        } else {
            self.start_try(id, next)
        }
    }

    /// Stops waiting for the calls of a try. They go on, because nobody tells their machines. Only bytes stop.
    pub(super) fn give_up(&mut self, id: WaitId, is_late: bool) {
        let (clock, wait) = (self.clock(), &mut self.system.waits[id]);
        let (calls, op, timer) = (std::mem::take(&mut wait.calls), wait.op, wait.timer);
        (wait.deadline, wait.timer, wait.redials_until.0) = (NEVER, NEVER, None);
        if matches!(wait.flight.0, Flight::Follows | Flight::Shares) {
            wait.flight.0 = Flight::Followed;
        }
        if let Driver::Kernel(cx) = &mut self.driver
            && timer != NEVER
        {
            cx.cancel(&Event::Timer(id, op));
        }
        for id in calls.into_iter().flatten() {
            let call = &mut self.system.calls[id];
            call.waiter = Waiter::Nobody;
            call.timing.0.left = Some((clock, is_late));
            if call.phase == Phase::Silent || matches!(call.connection.0, Connection::Awaited(_)) {
                self.close_call(id);
            } else {
                self.abort_transfer(id);
                self.cancel_statement(id);
            }
        }
    }

    /// A try has failed.
    fn fail(&mut self, id: WaitId, outcome: Outcome) {
        self.give_up(id, outcome == Outcome::TimedOut);
        let wait = &mut self.system.waits[id];
        let (at, op) = (wait.op, self.plan.op(wait.op));
        let is_at_cache = self.plan.site(op.component).kind == Kind::Cache;
        if self.is_expired(id) {
            self.report(id, false);
            self.finish(id, outcome, &Got::default());
        } else if let Some(next) =
            op.next.filter(|_| is_at_cache && self.plan.fan_out(op).is_none())
        {
            self.fall_back(id, next, false);
        } else if self.may_retry(id) {
            self.system.waits[id].tries.0 += 1;
            let Wait { tries, parent, .. } = self.system.waits[id];
            let pause = self.backoff(at, tries.0, parent == Parent::Client);
            self.system.waits[id].timer = self.after(pause, Event::Timer(id, at));
        } else if let (Action::Run { .. }, Some(fallback)) = (op.action, op.next) {
            self.fall_back(id, fallback, false);
        } else if !matches!(op.action, Action::Undo(data) if self.resends(id, data)) {
            self.finish(id, outcome, &Got::default());
        }
    }

    /// The time of a hedge or a retry has come, unless its wait has moved on.
    pub(super) fn ring(&mut self, id: WaitId) {
        if self.system.waits.get(id).is_none_or(|wait| wait.timer != self.now) {
            return;
        }
        let wait = &mut self.system.waits[id];
        wait.timer = NEVER;
        let (is_hedge, request, op) = (wait.calls[0].is_some(), wait.batch.lead(), wait.op);
        self.tell_by_hand(Fact::Again { request, op, is_hedge });
        if is_hedge {
            self.launch(id, 1);
            if self.plan.op(op).has_deadline {
                self.pass_deadline_on(id);
            }
        } else if let Some(stage) = self.plan.op(op).retry_stage {
            return self.retry_from(id, stage);
        } else {
            self.start_try(id, op);
        }
        if is_hedge || self.system.waits[id].tries.0 > 0 {
            self.mark_retry(id);
        }
    }

    /// Ends the attempts of an op whose time is up.
    pub(super) fn time_out_due(&mut self, op: OpId) {
        let (at, now) = (usize::from(op), self.now);
        while let Some((due, id)) =
            self.calendar().and_then(|it| it.deadlines[at].pop_front_if(|it| it.0 <= now))
        {
            if self.system.waits.get(id).is_none_or(|wait| wait.deadline != due) {
                continue;
            }
            match self.plan.op(op).waits_for_frozen && self.is_beyond_timeout(id) {
                true => self.set_deadline(id, op),
                false => self.time_out(id),
            }
        }
    }

    pub(super) fn pass_deadlines(&mut self, op: OpId) {
        self.time_out_due(op);
        if let Some(calendar) = self.calendar() {
            calendar.has_deadline[usize::from(op)] = false;
            calendar.schedule_deadline(op);
        }
    }

    pub fn time_out(&mut self, id: WaitId) {
        let wait = &self.system.waits[id];
        self.tell_by_hand(Fact::Got(wait.batch.lead(), wait.op, Outcome::TimedOut));
        if !self.recovers(id, Break::TimedOut) {
            self.fail(id, Outcome::TimedOut);
        }
    }

    /// The calls of a step never arrive, and no retry gets further.
    pub fn refuse(&mut self, id: WaitId) {
        let wait = &mut self.system.waits[id];
        wait.tries.0 = self.plan.op(wait.op).options.retries;
        for call in wait.calls.into_iter().flatten() {
            self.cancel_where(&|event| matches!(event, Event::Arrive(it, _) if *it == call));
            self.reply(call, Outcome::Refused);
        }
    }

    /// Hands the result of a step to its parent.
    pub(super) fn finish(&mut self, id: WaitId, outcome: Outcome, got: &Got) {
        let wait = self.system.waits.remove(id);
        debug_assert_eq!(wait.calls, [None; 2], "a step that ends waits for no call");
        if wait.flight.0 == Flight::Leads {
            self.land(wait.op, wait.key, outcome);
        }
        match wait.parent {
            Parent::Client => self.client_goes_on(wait.batch.lead(), wait.step, outcome, got),
            Parent::Call(call) => self.step_done(call, wait.step, outcome, got),
            Parent::Partition(partition) => self.delivered(&wait, partition, outcome),
            Parent::Lease(lease) => self.end_lease(lease, outcome, wait.broken.0),
            Parent::Outbox(shard) => self.relayed(shard, &wait, !outcome.is_failure()),
            Parent::Machine(_) => {}
        }
        self.release(&wait.batch);
    }

    /// Forgets a wait whose machine has died.
    pub(super) fn abandon(&mut self, id: WaitId) {
        self.give_up(id, false);
        let wait = self.system.waits.remove(id);
        if wait.flight.0 == Flight::Leads {
            self.land(wait.op, wait.key, Outcome::Miss);
        }
        match wait.parent {
            Parent::Lease(lease) => self.end_lease(lease, Outcome::Dead, Some(Break::TimedOut)),
            Parent::Outbox(shard) => self.relayed(shard, &wait, false),
            _ => {}
        }
        self.release(&wait.batch);
    }
}
