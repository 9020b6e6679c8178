//! Endpoints: a call holds a thread while its stages run in turn.

use super::Engine;
use crate::plan::{Action, MachineId, OpId, Plan};
use crate::system::call::{Batch, Call, CallId, Got, Outcome, Parent, Waiter};
use crate::system::storage::Rare;
use crate::system::timing::Waited;
use design::{Each, Share};
use traffic_policies::station::Admission;

#[inline]
fn stages(plan: &Plan, endpoint: OpId) -> &[Vec<OpId>] {
    plan.op(endpoint).action.stages().map_or(&[], |at| &plan.endpoints[at])
}

impl Engine<'_> {
    /// A call of an endpoint arrives at its machine.
    #[inline(never)]
    pub(super) fn take_thread(&mut self, id: CallId) {
        let machine = self.system.calls[id].machine;
        let capacity = self.plan.site(self.plan.owner(machine)).threads;
        let admission = self.system.machine_mut(machine).threads.admit(id, capacity);
        self.count_open(machine);
        match admission {
            Admission::Served => {
                self.note_thread(id);
                self.run_stages(id);
            }
            Admission::Queued => {}
            Admission::Refused => self.reply(id, Outcome::Refused),
        }
    }

    /// Notes the thread that a call has just got, so that its end needs no scan of thousands.
    pub(super) fn note_thread(&mut self, id: CallId) {
        if !self.plan.is_manual {
            let busy = self.system.machine(self.system.calls[id].machine).threads.serving.len();
            self.system.calls[id].thread.0 = busy as u32 - 1;
            if self.plan.has_aborts {
                self.limit_request(id);
            }
        }
    }

    fn free_thread(&mut self, id: CallId) {
        let Call { machine, thread, .. } = self.system.calls[id];
        let threads = &mut self.system.machines[usize::from(machine)].threads;
        // With manual traffic, their order is a part of the state.
        let held = if self.plan.is_manual {
            threads.finish(|other| *other == id)
        } else {
            threads
                .serving
                .last()
                .into_iter()
                .for_each(|last| self.system.calls[*last].thread = thread);
            Some(threads.serving.swap_remove(thread.0 as usize))
        };
        debug_assert_eq!(held, Some(id), "a call gives back the thread that it took");
    }

    /// Tells the balancer how many calls a machine has.
    #[inline(always)]
    pub(super) fn count_open(&mut self, machine: MachineId) {
        let threads = &self.system.machine(machine).threads;
        let open = (threads.serving.len() + threads.waiting.len()) as u32;
        if let Some((balancer, nth)) = self.system.balancer(self.plan, machine) {
            balancer.set_open(nth, open);
        }
    }

    /// Runs a call until it waits. If it ends, its thread goes on with the calls that wait for one.
    pub(super) fn run_stages(&mut self, mut id: CallId) {
        loop {
            if self.receives_bytes(id) {
                return;
            }
            let call = &mut self.system.calls[id];
            if call.open > 0 {
                return;
            }
            if let Some(stage) = call.transaction.0.as_mut().and_then(|own| own.retry_stage.take())
            {
                call.stage = stage;
            }
            let (machine, outcome) = (call.machine, call.outcome);
            if let Some(steps) = stages(self.plan, call.op)
                .get(usize::from(call.stage))
                .filter(|_| outcome == Outcome::Done)
            {
                if call.deadline.0.is_some()
                    && steps.iter().any(|op| !self.plan.op(*op).options.joins_write())
                    && self.drops_work(id)
                {
                    continue;
                }
                let call = &mut self.system.calls[id];
                call.stage += 1;
                call.next_items = Rare::default();
                for (nth, op) in steps.iter().enumerate() {
                    self.start_step(id, nth, *op);
                }
                continue;
            }
            let goes_on =
                if outcome == Outcome::Done { self.sends_bytes(id) } else { self.compensates(id) };
            if goes_on {
                return;
            }
            self.free_thread(id);
            self.reply(id, outcome);
            let capacity = self.plan.site(self.plan.owner(machine)).threads;
            let threads = &mut self.system.machine_mut(machine).threads;

            let next = threads.start_next(capacity).copied();
            self.count_open(machine);
            let Some(next) = next else {
                if self.plan.site(self.plan.owner(machine)).has_timed_jobs {
                    self.pull(self.plan.owner(machine));
                }
                return;
            };
            self.note_thread(next);
            self.end_waiting(next, Waited::Thread);
            id = next;
        }
    }

    fn start_step(&mut self, id: CallId, nth: usize, at: OpId) {
        let op = self.plan.op(at);
        if op.options.chance.is_some_and(|share| !self.takes_step(share)) {
            return;
        }
        let call = &mut self.system.calls[id];
        match op.action {
            Action::Work { mean, .. } if self.plan.is_manual => {
                call.got.work += mean;
                self.note_success(id, |history| history.work += mean);
            }
            Action::Work { .. } => {
                let work = self.open_local(id, at);
                self.arrive(work);
            }
            Action::Limit(limit) => self.limit(id, at, &limit),
            // The write before it has committed it.
            _ if op.options.joins_write() => {}
            _ => {
                if !op.compensable.is_empty() {
                    self.note_compensable(id, at);
                }
                self.start_repetitions(id, nth, at);
            }
        }
    }

    #[inline(always)]
    fn start_repetitions(&mut self, id: CallId, nth: usize, at: OpId) {
        let count = self.repetitions(at, &self.system.calls[id].batch);
        let (call, first) = (&mut self.system.calls[id], count.min(self.plan.op(at).at_once));
        call.open += first;
        if first < count {
            let next_items = call.next_items.make();
            next_items.resize(next_items.len().max(nth + 1), u32::MAX);
            next_items[nth] = first;
        }
        for item in 0..first {
            self.start_item(id, at, item);
        }
    }

    /// Whether a step with a `chance` is taken. A search tries both.
    fn takes_step(&mut self, share: Share) -> bool {
        match share {
            Share::ALL => true,
            Share(1..) if self.plan.is_manual => self.pick(2) == 0,
            _ => self.chance(share),
        }
    }

    /// Opens a step that an endpoint's own machine takes.
    #[inline(always)]
    pub(super) fn open_local(&mut self, id: CallId, op: OpId) -> CallId {
        let call = &mut self.system.calls[id];
        call.open += 1;
        let (batch, machine, number) = (call.batch.clone(), call.machine, call.timing.0.number);
        let (is_in_retry, deadline) = (call.timing.0.is_in_retry, call.deadline);
        let local = self.open_call(op, batch, machine, Waiter::Call(id), number);
        let opened = &mut self.system.calls[local];
        (opened.timing.0.is_in_retry, opened.deadline) = (is_in_retry, deadline);
        local
    }

    pub(super) fn repetitions(&self, op: OpId, batch: &Batch) -> u32 {
        let op = self.plan.op(op);
        let Some(each) = op.options.each else { return 1 };
        let table = op.action.data().map(|data| self.plan.table(data));
        match (each, table) {
            (Each::Times(count), _) if self.plan.is_manual => {
                count.min(if op.is_inert { 1 } else { 2 })
            }
            (Each::Times(count), _) => count,
            (Each::Shard, Some(table)) => table.shards,
            (Each::Follower, Some(table)) if self.is_celebrity(batch) => table.celebrity_feeds(),
            (Each::Follower, Some(table)) => table.followers,
            (Each::Followee, Some(table)) => table.followees(),
            (Each::Link, _) => self.system.observer.requests[batch.lead()].links(self.plan),
            _ => 1,
        }
    }

    pub(super) fn is_celebrity(&self, batch: &Batch) -> bool {
        self.plan.source(self.system.observer.requests[batch.lead()].flow).is_celebrity
    }

    #[inline(always)]
    fn start_item(&mut self, id: CallId, at: OpId, item: u32) {
        let (op, batch) = (self.plan.op(at), self.system.calls[id].batch.clone());
        let request = &self.system.observer.requests[batch.lead()];
        let Some(data) = op.action.data() else {
            let is_one_count = matches!(op.action, Action::Count(limit) if !limit.is_per_key);
            self.begin(
                at,
                Parent::Call(id),
                batch,
                if is_one_count { 0 } else { request.key },
                item,
            );
            return;
        };
        let (table, own) = (self.plan.table(data), request.key_in(self.plan, data));
        let (key, item) = match (op.options.each, op.action) {
            (_, Action::Change(change)) if change.is_new => (request.number, item),
            (Some(Each::Shard), _) => (item, item),
            (Some(Each::Follower), _) => (table.follower(own, item), item),
            (Some(Each::Followee), _) => (table.followee(own, item), item),
            (Some(Each::Celebrity), _) => (0, table.followers),
            _ if self.plan.fan_out(op).is_some() => (table.query(request.draw), item),
            _ => (own, item),
        };
        self.begin(at, Parent::Call(id), batch, key, item);
    }

    /// One repetition of a step has ended. The endpoint ends with the worst outcome, once its whole stage has.
    pub(super) fn step_done(&mut self, id: CallId, step: OpId, outcome: Outcome, got: &Got) {
        let (plan, op) = (self.plan, self.plan.op(step));
        let call = &mut self.system.calls[id];
        let Call { op: endpoint, stage, .. } = *call;
        let position = move || {
            stages(plan, endpoint)[usize::from(stage) - 1]
                .iter()
                .position(|it| *it == step || plan.op(*it).next == Some(step))
        };
        call.got.merge(got);
        if let Some(shards) = plan.fan_out(op).filter(|_| outcome != Outcome::Done) {
            self.system.calls[id].open -= 1;
            return self.start_repetitions(id, position().unwrap_or(0), shards);
        }
        if let (Some(Each::Shard), Some(fill), Some(data)) =
            (op.options.each, op.next, op.action.data())
        {
            self.fill_result(id, fill, data);
        }
        let call = &mut self.system.calls[id];
        // Under a quota, a limiter service's refusal is its answer, and no outage to fail open on.
        let is_denied = outcome == Outcome::Limited
            && op.action.stages().is_some()
            && self.plan.sources.iter().any(|source| source.quota.is_some());
        let is_fatal = outcome.is_failure() && !op.options.is_optional || is_denied;
        if is_fatal || outcome == Outcome::Taken {
            call.outcome = call.outcome.max(outcome);
        } else if outcome == Outcome::Miss && matches!(op.action, Action::Count(_)) {
            call.outcome = call.outcome.max(Outcome::Limited);
        }
        if call.next_items.get().is_some() && call.outcome == Outcome::Done {
            let count = self.repetitions(step, &self.system.calls[id].batch);
            let next =
                position().and_then(|nth| self.system.calls[id].next_items.make().get_mut(nth));
            if let Some(next) = next.filter(|next| **next < count) {
                *next += 1;
                let item = *next - 1;
                return self.start_item(id, step, item);
            }
        }
        self.system.calls[id].open -= 1;
        self.run_stages(id);
    }
}
