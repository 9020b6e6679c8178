//! The called side: how a call waits for a core, and replies.

use super::Engine;
use crate::plan::{Action, MachineId, Site, nanos};
use crate::system::call::{Break, Call, CallId, Got, Outcome, Phase, RequestId, Waiter};
use crate::system::events::{Event, Fact};
use crate::system::timing::{Barrier, Waited};

use design::{Each, Kind, Spread};
use kernel::Span;

use traffic_policies::station::Admission;

/// The longest mean of one piece of work, after it is multiplied for followers or a batch.
const WORK_MAX: u64 = nanos(Span::secs(3_600));

impl Engine<'_> {
    /// A call arrives at its machine.
    pub(super) fn arrive(&mut self, id: CallId) {
        let (clock, call) = (self.clock(), &mut self.system.calls[id]);
        debug_assert_eq!(call.phase, Phase::Travelling, "a call arrives once");
        (call.phase, call.timing.0.since) = (Phase::Served, clock);
        let (at, machine) = (call.op, call.machine);
        let op = self.plan.op(at);
        let site = self.plan.site(op.component);
        if self.is_parted(id) {
            self.cut_off(id);
        } else if self.system.machine(machine).is_dead || self.is_deposed(site, op.action, machine)
        {
            self.system.calls[id].broken.0.get_or_insert(Break::Refused);
            self.reply(id, Outcome::Dead);
        } else if self.meets_hang(id, op.component) {
            self.withhold_reply(id);
        } else if self.system.machine(machine).watch.0.health.is_out()
            && matches!(op.action, Action::Run { .. })
            && !self.plan.is_probe(at)
        {
            self.system.calls[id].timing.0.barrier = Some(Barrier::Probe);
            self.reply(id, Outcome::Dead);
        } else if op.action.stages().is_some() {
            self.tell_of_call(id, |request| Fact::Began(request, at, machine));
            self.take_thread(id);
        } else if self.plan.is_manual {
            match self.lock_key(&self.system.calls[id]) {
                Some(key) => self.take_lock(id, key),
                None => self.perform(id),
            }
        } else if !self.receives_bytes(id) {
            self.serve(id);
        }
    }

    /// With manual traffic, tells of a call's request.
    #[inline]
    fn tell_of_call(&mut self, id: CallId, fact: impl FnOnce(RequestId) -> Fact) {
        if self.plan.is_manual {
            self.facts.push(fact(self.system.calls[id].batch.lead()));
        }
    }

    /// Begins a call that runs no endpoint.
    #[inline(always)]
    pub(super) fn serve(&mut self, id: CallId) {
        let site = self.plan.site(self.plan.op(self.system.calls[id].op).component);
        if site.kind.is_managed() {
            self.reach_provider(id, site);
        } else if site.limit.is_some()
            && site.kind != Kind::LoadBalancer
            && self.is_throttled(id, site)
        {
            self.reply(id, Outcome::Limited);
        } else if let Some(key) = self.lock_key(&self.system.calls[id]) {
            self.take_lock(id, key);
        } else {
            self.take_core(id);
        }
    }

    /// Whether a call went to a machine that has lost its rank, or missed writes, while the call was on its way.
    fn is_deposed(&self, site: &Site, action: Action, machine: MachineId) -> bool {
        match (site.kind, action) {
            (
                Kind::Store,
                Action::Undo(_)
                | Action::Change(_)
                | Action::Count(_)
                | Action::Read { is_primary: true, .. },
            ) => self.system.shards[self.shard_of(machine)].primary != machine,
            _ => self.system.machine(machine).is_behind,
        }
    }

    /// A managed component has no queue. Half of the calls that a provider drops have their effect.
    #[inline(never)]
    fn reach_provider(&mut self, id: CallId, site: &Site) {
        if self.is_throttled(id, site) {
            return self.reply(id, Outcome::Limited);
        }
        if self.chance(site.drops) {
            if self.pick(2) == 0 {
                return self.fall_silent(id);
            }
            self.system.calls[id].phase = Phase::Muted;
        }
        let op = self.plan.op(self.system.calls[id].op);
        let is_put = site.kind == Kind::Blobs && matches!(op.action, Action::Change(_));
        let (mean, spread) = op.work(if is_put { site.put } else { site.work });
        let time = self.varied(mean, spread);
        self.end_work_after(id, time);
    }

    /// Schedules the end of a call's work, which takes longer on a slow machine.
    #[inline(always)]
    fn end_work_after(&mut self, id: CallId, time: u64) {
        let call = &mut self.system.calls[id];
        let (op, slowdown) = (call.op, self.system.machines[usize::from(call.machine)].slowdown.0);
        call.timing.0.is_slowed = slowdown.is_some();
        call.slowdown.0 = slowdown;
        self.schedule_event(
            slowdown.map_or(time, |factor| factor.multiply(time)),
            Event::Done(id, op),
        );
    }

    pub(super) fn fall_silent(&mut self, id: CallId) {
        let call = &mut self.system.calls[id];
        (call.phase, call.timing.0.is_dropped) = (Phase::Silent, true);
        if call.outcome == Outcome::Done && call.timing.0.effect.is_none() {
            call.outcome = Outcome::TimedOut;
        }
        if call.waiter == Waiter::Nobody {
            self.close_call(id);
        }
    }

    pub(super) fn take_core(&mut self, id: CallId) {
        if !self.admit(id) {
            self.unlock(id);
            self.reply(id, Outcome::Refused);
        }
    }

    /// Gives a call a core or a place in the queue for one, if there is room. Manual traffic needs none.
    #[inline]
    pub(super) fn admit(&mut self, id: CallId) -> bool {
        if !self.plan.op(self.system.calls[id].op).joined.is_empty() && self.takes_next_lock(id) {
            return true;
        }
        if self.plan.is_manual {
            self.perform(id);
            return true;
        }
        let machine = self.system.calls[id].machine;
        self.count_busy(machine);
        let capacity = self.system.cores(self.plan, self.plan.owner(machine));
        let admission = self.system.machine_mut(machine).cores.admit(id, capacity);
        if admission == Admission::Served {
            self.start_work(id);
        }
        admission != Admission::Refused
    }

    #[inline(always)]
    pub(super) fn count_busy(&mut self, machine: MachineId) {
        let own = self.system.machine_mut(machine);
        if self.plan.has_autoscaler {
            let watch = &mut own.watch.0;
            watch.busy += (self.now - std::mem::replace(&mut watch.counted, self.now))
                * own.cores.serving.len() as u64;
        }
        if let Some(gauges) = &mut self.gauges {
            gauges.count_busy(machine, own, self.now);
        }
    }

    /// Gives a free core to the next call that waits. Returns whether there were both.
    #[inline]
    pub(super) fn start_next_work(&mut self, machine: MachineId) -> bool {
        let capacity = self.system.cores(self.plan, self.plan.owner(machine));
        let Some(&next) = self.system.machine_mut(machine).cores.start_next(capacity) else {
            return false;
        };
        self.end_waiting(next, Waited::Core);
        self.start_work(next);
        true
    }

    #[inline(always)]
    fn start_work(&mut self, id: CallId) {
        if self.drops_work(id) {
            return self.end_work_after(id, 0);
        }
        let call = &self.system.calls[id];
        let op = self.plan.op(call.op);
        let site = self.plan.site(op.component);
        let (mean, spread) = match op.action {
            Action::Work { mean, spread } => (mean * call.batch.requests().len() as u64, spread),
            _ => {
                let (mean, spread) = op.work(site.work);
                let joined = op.joined.iter().map(|write| self.plan.op(*write));
                let more: u64 = joined
                    .map(|write| write.work(site.work).0 * (1 + write.outbox.len() as u64))
                    .sum();
                (mean.saturating_mul(self.weight(call).into()).saturating_add(more), spread)
            }
        };
        let mut time = self.varied(mean.min(WORK_MAX), spread);
        if self.chance(site.stalls) {
            time += site.stall;
            self.system.calls[id].timing.0.has_stalled = true;
        }
        self.end_work_after(id, time);
    }

    #[inline(always)]
    fn varied(&mut self, mean: u64, spread: Spread) -> u64 {
        match (spread, self.calendar()) {
            (Spread::Normal(deviation), Some(calendar)) => {
                calendar.luck.normal(mean, nanos(deviation))
            }
            (Spread::None, _) => mean,
            _ => self.time(mean),
        }
    }

    /// The number of records that a call touches, with its outbox.
    #[inline(always)]
    pub(super) fn weight(&self, call: &Call) -> u32 {
        let op = self.plan.op(call.op);
        match op.action {
            Action::Apply => call.item,
            Action::Read { data, .. } if self.plan.site(op.component).kind == Kind::Store => {
                self.plan.table(data).split
            }
            _ => self.followers_of_each(call).unwrap_or(1 + op.outbox.len() as u32),
        }
    }

    /// The followers of a celebrity for whom a call stands.
    #[inline]
    fn followers_of_each(&self, call: &Call) -> Option<u32> {
        let op = self.plan.op(call.op);
        if op.options.each != Some(Each::Follower) || !self.is_celebrity(&call.batch) {
            return None;
        }
        let table = self.plan.table(op.action.data()?);
        Some(table.celebrity.div_ceil(table.celebrity_feeds()))
    }

    /// Notes that a call has got what it waited for.
    #[inline]
    pub(super) fn end_waiting(&mut self, id: CallId, what: Waited) {
        let (clock, call) = (self.clock(), &mut self.system.calls[id]);
        let waited = call.timing.0.end_waiting(what, clock);
        if let Some(gauges) = &mut self.gauges {
            gauges.count_wait(call, what, waited);
        }
    }

    /// A call's work ends, or its replicas have its write.
    #[inline(always)]
    pub(super) fn done(&mut self, id: CallId) {
        let call = &mut self.system.calls[id];
        let Call { machine, phase, op, outcome, .. } = *call;
        call.slowdown.0 = None;
        let site = self.plan.site(self.plan.owner(machine));
        if phase == Phase::Served && !site.kind.is_managed() {
            self.count_busy(machine);
            let own = self.system.machine_mut(machine);
            own.free_core(id);
            if !own.cores.waiting.is_empty() {
                self.start_next_work(machine);
            }
        }
        match (self.plan.op(op).action, self.system.calls[id].waiter) {
            (_, Waiter::Call(endpoint)) if outcome.is_failure() => {
                self.close_call(id);
                self.step_done(endpoint, op, outcome, &Got::default());
            }
            _ if outcome.is_failure() => {
                self.unlock(id);
                self.reply(id, outcome);
            }
            (Action::Work { mean, .. }, Waiter::Call(endpoint)) => {
                self.note_success(id, |history| history.work += mean);
                self.close_call(id);
                self.step_done(endpoint, op, Outcome::Done, &Got { work: mean, ..Got::default() });
            }
            (Action::Limit(_), Waiter::Call(endpoint)) => {
                self.end_waiting(id, Waited::Token);
                self.close_call(id);
                self.step_done(endpoint, op, Outcome::Done, &Got::default());
            }
            _ => self.perform(id),
        }
    }

    /// Does what a call asks for, and replies.
    fn perform(&mut self, id: CallId) {
        let at = self.system.calls[id].op;
        let op = self.plan.op(at);
        let site = self.plan.site(op.component);
        let undo = if site.kind == Kind::Cache { self.before_write(id) } else { None };
        if !self.plan.is_manual && matches!(op.action, Action::Change(_)) {
            self.note_rewrites(id);
        }
        let outcome = match op.action {
            _ if site.is_quorum && self.lacks_quorum(id) => Outcome::Dead,
            Action::Change(_) if self.must_sync(id) => {
                // A search has no time to wait in, and the partition of a live run may never end.
                let primary = self.system.calls[id].machine;
                if self.is_split(primary) && (self.plan.is_manual || self.holds_most(primary)) {
                    self.unlock(id);
                    return self.cut_off(id);
                }
                self.system.calls[id].phase = Phase::Syncing;
                let hop = self.plan.replica_hop(site);
                self.after(2 * hop, Event::Done(id, at));
                return;
            }
            Action::Change(change) => self.change(id, change),
            Action::Read { data, .. } => self.read(id, data),
            Action::Fill(data) | Action::Drop(data) => self.set_copy(id, data),
            Action::Send { delay } => self.enqueue(id, delay),
            Action::Count(limit) => self.count(id, &limit),
            Action::Undo(data) => self.undo(id, data),
            Action::Connect(data) => self.connect(id, data),
            Action::Push(data) => self.push(id, data),
            _ => Outcome::Done,
        };
        self.tell_of_call(id, |request| Fact::Did(request, at, outcome));
        if matches!(outcome, Outcome::Done | Outcome::Repeated) {
            let confirms = op.confirms.0;
            let deferred = if self.plan.has_needs { self.wrongly_queued(id).0 } else { 0 };
            self.system.calls[id].got.confirmed.0 |= confirms & !deferred;
            self.note_success(id, |history| history.stored.0 |= confirms);
        }
        if site.kind == Kind::Cache {
            if let Some(undo) = undo.filter(|_| outcome == Outcome::Done) {
                self.journal(id, undo);
            }
            self.count_forgotten(self.system.calls[id].machine);
        }
        if op.options.is_for_update && !outcome.is_failure() {
            self.keep_lock(id);
        }
        self.unlock(id);
        if outcome != Outcome::Done || !self.sends_bytes(id) {
            self.reply(id, outcome);
        }
    }

    pub(super) fn reply(&mut self, id: CallId, outcome: Outcome) {
        if self.system.calls[id].transaction.0.is_some() {
            self.end_transaction(id);
        }
        let call = &mut self.system.calls[id];
        debug_assert_ne!(call.phase, Phase::Replying, "a call replies once");
        call.outcome = outcome;
        if call.phase == Phase::Muted {
            return self.fall_silent(id);
        }
        if call.is_hung.0 {
            return self.withhold_reply(id);
        }
        if !matches!(call.waiter, Waiter::Wait(_)) {
            self.note_probe(id, outcome);
            self.close_call(id);
            return;
        }
        call.phase = Phase::Replying;
        let (op, hop) = (call.op, self.plan.hop_to(call.origin.0, call.machine));
        if self.plan.is_manual {
            self.replies.push_back(id);
        } else if outcome.is_failure() && self.plan.op(op).delivery.is_requeued_first {
            self.after(hop + self.futile_time(id), Event::Reply(id, op));
        } else {
            self.schedule_event(hop, Event::Reply(id, op));
        }
    }
}
