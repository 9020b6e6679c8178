//! Requests: how they begin, what their clients get, and how the observer settles them.

use super::Engine;
use crate::plan::{Action, DataId, FlowId, OpId};
use crate::system::call::{Batch, Got, Outcome, Parent, RequestId};
use crate::system::events::{Event, Fact, Wrong};
use crate::system::observer::Request;
use crate::system::trace::Lack;

impl Engine<'_> {
    pub(super) fn request_by_chance(&mut self, flow: FlowId) {
        let (source, is_open) = (self.plan.source(flow), self.now < self.plan.last_request);
        let Some(calendar) = self.calendar().filter(|_| is_open) else { return };
        let draw = (calendar.workload[usize::from(flow)].bits() >> 32) as u32;
        calendar.requests += 1;
        let gap = calendar.gap(flow, source);
        let surge = self.system.controls.0.surges.get(&flow);
        self.after(surge.map_or(gap, |factor| factor.divide(gap)), Event::Request(flow));
        if source.sessions.is_none() {
            self.request(flow, draw, None);
        } else if let Some(user) = self.come_online(flow, draw) {
            self.join(flow, draw, user);
        }
    }

    /// Opens a request at the observer. `draw` chooses its keys, unless it is that of a `user`.
    pub(super) fn open_request(&mut self, flow: FlowId, draw: u32, user: Option<u32>) -> RequestId {
        self.system.observer.ripen(self.now);
        let (id, clock) = (self.system.observer.open(self.plan, flow, draw, user), self.clock());
        let request = &mut self.system.observer.requests[id];
        if let Some(gauges) = &mut self.gauges {
            gauges.begin_trace(&mut request.trace.0, request.number, flow, clock);
            if let Some(quota) = self.plan.source(flow).quota {
                gauges.quotas.note_request(quota, request.key, &mut request.trace.0);
            }
        }
        if let Some(crawl) = self.plan.source(flow).crawl.filter(|it| request.key >= it.busy_keys) {
            request.extras_mut().deadline = Some(self.now + self.plan.table(crawl.data).fresh);
        }
        id
    }

    /// A client sends a request of manual traffic. One user can come online with it.
    pub fn request_by_hand(&mut self, flow: FlowId) {
        match self.come_online(flow, 0) {
            Some(user) => self.join(flow, 0, user),
            None => self.request(flow, 0, None),
        }
    }

    pub fn request(&mut self, flow: FlowId, draw: u32, user: Option<u32>) {
        let id = self.open_request(flow, draw, user);
        self.send_request(id, false);
    }

    pub(super) fn send_request(&mut self, id: RequestId, is_retry: bool) {
        let Request { flow, key, .. } = self.system.observer.requests[id];
        self.tell_by_hand(Fact::Sent(id, flow));
        match self.plan.source(flow).op {
            Some(op) => {
                let wait = self.begin(op, Parent::Client, Batch::One(id), key, 0);
                if is_retry {
                    self.mark_retry(wait);
                }
            }
            None => {
                self.system.observer.hold(&Batch::One(id));
                self.answer(id, Outcome::Nowhere, &Got::default());
                self.release(&Batch::One(id));
            }
        }
    }

    /// A call of a client has ended. The client takes its next step, or has its answer.
    pub(super) fn client_goes_on(&mut self, id: RequestId, op: OpId, outcome: Outcome, got: &Got) {
        let plan = self.plan;
        let is_step = |op: &OpId| plan.op(*op).action.stages().is_none();
        let next = plan.op(op).then.filter(is_step);
        if next.is_none() && !is_step(&op) {
            return self.answer(id, outcome, got);
        }
        let outcome = if outcome < Outcome::Taken { Outcome::Done } else { outcome };
        let request = &mut self.system.observer.requests[id];
        request.extras_mut().got.merge(got);
        if let Some(next) = next.filter(|_| outcome == Outcome::Done) {
            let key = match plan.op(next).action {
                Action::Change(change) if change.is_new => request.number,
                action => action.data().map_or(request.key, |data| request.key_in(plan, data)),
            };
            self.begin(next, Parent::Client, Batch::One(id), key, 0);
        } else {
            let all = std::mem::take(&mut request.extras_mut().got);
            self.answer(id, outcome, &all);
        }
    }

    /// A client gets its answer, or gives up.
    pub(super) fn answer(&mut self, id: RequestId, mut outcome: Outcome, got: &Got) {
        // A poll promises nothing, and counts for no flow. Many cheap polls would hide the failures of other requests.
        if self.system.observer.requests[id].extras().is_some_and(|it| it.is_poll) {
            return self.continue_session(id, outcome, got);
        }
        let (observer, mut lack, mut stale) = (&mut self.system.observer, None, None);
        if outcome == Outcome::Taken {
            let request = &mut observer.requests[id];
            request.is_excused |= request.is_turned_away;
            // A record names its owner, so a request that finds its own write has succeeded.
            if !request.is_turned_away && request.changed.0 != 0 {
                outcome = Outcome::Done;
            }
        }
        if !outcome.is_failure() {
            observer.acknowledge(self.plan, id, self.now);
            match observer.examine(self.plan, id, got) {
                Ok(found) => stale = found,
                Err(found) => (outcome, lack) = (Outcome::Incomplete, Some(found)),
            }
        }
        if let Some(Lack::Data(data)) = lack {
            observer.note_unread(self.plan, id, data);
        }
        let (clock, request) = (self.clock(), &mut self.system.observer.requests[id]);
        debug_assert_eq!(request.answer, Outcome::Open, "a request is answered once");
        request.answer = outcome;
        let trace = &mut request.trace.0;
        (trace.answer, trace.lack, trace.stale) =
            (Some((outcome, clock - trace.sent)), lack, stale);
        let own_stale = got
            .details
            .get()
            .and_then(|details| details.own_stale.0)
            .filter(|_| !outcome.is_failure());
        trace.own_stale = own_stale;
        if let Some(gauges) = &mut self.gauges {
            if let Some(quota) = self.plan.source(trace.flow).quota {
                gauges.quotas.note_answer(quota, request.key, trace);
            }
            gauges.count_answer(trace);
        }
        self.tell_by_hand(Fact::Answered(id, outcome));
        if stale.is_some() {
            self.system.observer.harm.stale += 1;
            self.tell_wrong(Wrong::Stale, self.system.observer.harm.stale);
        }
        if own_stale.is_some() {
            self.system.observer.lapses.0.own_stale += 1;
            self.tell_wrong(Wrong::OwnStale, self.system.observer.lapses.0.own_stale);
        }
        self.continue_session(id, outcome, got);
        if !outcome.is_failure() {
            self.await_deliveries(id);
        }
    }

    /// Tells the first case of a kind.
    pub(super) fn tell_wrong(&mut self, wrong: Wrong, count: u32) {
        if count == 1 {
            self.facts.push(Fact::Wrong(wrong));
        }
    }

    /// A write has not reached its user in time, or a record was not fetched in time.
    pub(super) fn count_late(&mut self, id: RequestId, data: DataId, key: u32) {
        self.system.observer.requests[id].trace.0.late = Some((data, key));
        self.system.observer.lapses.0.late += 1;
        self.tell_wrong(Wrong::Late, self.system.observer.lapses.0.late);
    }

    /// Something has stopped working for these requests.
    #[inline(always)]
    pub(super) fn release(&mut self, batch: &Batch) {
        match batch {
            Batch::None => {}
            Batch::One(id) => self.release_one(*id),
            Batch::Many(ids) => ids.iter().for_each(|id| self.release_one(*id)),
        }
    }

    #[inline]
    fn release_one(&mut self, id: RequestId) {
        let holders = &mut self.system.observer.requests[id].holders;
        *holders -= 1;
        if *holders == 0 {
            self.settle(id);
        }
    }

    fn settle(&mut self, id: RequestId) {
        let observer = &mut self.system.observer;
        let request = &mut observer.requests[id];
        request.trace.0.premature = request.history.0.premature;
        let (partial, has_failed) = (request.partial(self.plan), request.answer.is_failure());
        let (settlement, harm) = (observer.settle(self.plan, id), observer.harm);
        if settlement.lost.is_some() {
            self.tell_wrong(Wrong::Lost, harm.lost);
        } else if !has_failed {
            self.entrust_counts(id);
        }
        if partial.is_some() {
            self.system.observer.requests[id].trace.0.partial = partial;
            self.system.observer.anomalies.0.partial += 1;
            if self.plan.goals.partial.is_some() {
                self.tell_wrong(Wrong::Partial, self.system.observer.anomalies.0.partial);
            }
        }
        if let Some((_, Some(_))) = settlement.claimed {
            self.tell_wrong(Wrong::Duplicate, harm.duplicates);
        }
        if let Some(gauges) = &mut self.gauges {
            gauges.file(self.plan, &mut self.system.observer.requests[id].trace.0, settlement);
        }
        self.system.observer.requests.discard(id);
    }

    /// At the end of a run, settles the requests that are still open. What is left to a job is late, and not lost.
    pub(super) fn settle_all(&mut self) {
        for id in self.system.waits.select(|wait| matches!(wait.parent, Parent::Outbox(_))) {
            self.abandon(id);
        }
        let jobs = Vec::from_iter(self.system.jobs().chain(self.system.unsent()).cloned());
        self.system.observer.anomalies.0.unfinished_jobs = jobs.len() as u32;
        // Each request gets its last bars just before it is settled, so that they are never all in memory.
        let requests = &self.system.observer.requests;
        let by_age = |things: &mut dyn Iterator<Item = (RequestId, u32)>| {
            let ranked = |(id, thing): (RequestId, u32)| {
                u64::from(requests[id].number) << 32 | u64::from(thing)
            };
            let mut all = Vec::from_iter(things.map(ranked));
            kernel::order::numbers(&mut all);
            all.into_iter().map(|ranked| ((ranked >> 32) as u32, ranked as u32)).peekable()
        };
        let mut calls = by_age(&mut self.system.calls.iter().flat_map(|(id, call)| {
            call.batch.requests().iter().map(move |request| (*request, id))
        }));
        let mut queued = by_age(&mut jobs.iter().map(|job| job.request).zip(0..));
        let (clock, open) = (self.clock(), by_age(&mut requests.iter().map(|(id, _)| (id, id))));
        for (number, id) in open {
            let request = &mut self.system.observer.requests[id];
            while let Some((_, call)) = calls.next_if(|(owner, _)| *owner == number) {
                request.trace.0.note_open(self.plan, &self.system.calls[call], clock);
            }
            while let Some((_, nth)) = queued.next_if(|(owner, _)| *owner == number) {
                let job = &jobs[nth as usize];
                let op = self.plan.op(job.op);
                if self.plan.source(request.flow).crawl.is_none() {
                    request.extras_mut().deferred.0.0 |= op.stores.0 | op.confirms.0;
                }
                request.trace.0.note_job(job, clock, false);
                if let Some(gauges) = &mut self.gauges {
                    gauges.count_job(job.op, clock - request.trace.0.sent);
                }
            }
            if self.system.observer.requests[id].answer == Outcome::Open {
                self.answer(id, Outcome::TimedOut, &Got::default());
            }
            self.settle(id);
        }
    }
}
