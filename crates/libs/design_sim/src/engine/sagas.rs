//! Compensation: an endpoint that fails for good undoes its writes, the latest first.
//!
//! A write that has timed out may stand, so it is undone too. The endpoint of a request or job also undoes the
//! writes of the request's other endpoints.

use super::Engine;
use crate::plan::{Action, Caller, DataId, OpId};
use crate::system::call::{Call, CallId, Outcome, Parent, Waiter};

impl Engine<'_> {
    /// An endpoint begins a write with `compensate`.
    pub(super) fn note_compensable(&mut self, endpoint: CallId, write: OpId) {
        let request = &mut self.system.observer.requests[self.system.calls[endpoint].batch.lead()];
        let writes = &mut request.extras_mut().saga.0.writes;
        if !writes.contains(&write) {
            writes.push(write);
        }
    }

    /// The client or queue that waits for a call through all endpoints between, unless one has given up.
    fn root_of(&self, call: &Call) -> Option<Parent> {
        let Waiter::Wait(wait) = call.waiter else { return None };
        match self.system.waits[wait].parent {
            Parent::Call(endpoint) => self.root_of(&self.system.calls[endpoint]),
            root => Some(root),
        }
    }

    /// The writes that an endpoint must undo, now that it has failed or was told “taken”.
    fn writes_to_undo(&self, call: &Call) -> Vec<OpId> {
        let (op, request) =
            (self.plan.op(call.op), &self.system.observer.requests[call.batch.lead()]);
        let (Action::Run { endpoint, .. }, Some(extras)) = (op.action, request.extras()) else {
            return Vec::new();
        };
        let saga = &extras.saga.0;
        let is_for_good = match call.outcome {
            Outcome::Taken => request.is_turned_away || !saga.has_own_key,
            _ => {
                !call.is_job
                    || extras.requeued_by.is_none()
                        && self.root_of(call).is_some_and(|root| self.is_last_attempt(root))
            }
        };
        let is_due = |write: &OpId| {
            let write = self.plan.op(*write);
            let is_own =
                matches!(write.caller, Caller::Step { endpoint: own, .. } if own == endpoint);
            let is_undone = write
                .action
                .data()
                .is_some_and(|data| saga.undone.has(data) && !request.is_applied(data));
            is_for_good && !is_undone && (is_own || !matches!(op.caller, Caller::Step { .. }))
        };
        saga.writes.iter().copied().filter(is_due).collect()
    }

    /// Whether an endpoint that has not succeeded must first undo a write. If so, that has begun.
    pub(super) fn compensates(&mut self, id: CallId) -> bool {
        let call = &self.system.calls[id];
        let batch = call.batch.clone();
        if call.transaction.0.as_ref().is_none_or(|own| own.to_undo.is_none()) {
            let writes = self.writes_to_undo(call);
            if writes.is_empty() {
                return false;
            }
            self.transaction(id).to_undo = Some(writes);
        }
        let Some(write) = self.transaction(id).to_undo.as_mut().and_then(Vec::pop) else {
            return false;
        };
        let (write, request) = (self.plan.op(write), &self.system.observer.requests[batch.lead()]);
        let (Action::Change(change), Some(undo)) = (write.action, write.undo) else { return false };
        let key =
            if change.is_new { request.number } else { request.key_in(self.plan, change.data) };
        self.system.calls[id].open += 1;
        self.begin(undo, Parent::Call(id), batch, key, 0);
        true
    }

    /// Whether a compensation has overtaken an attempt with an idempotency key, for which nobody waits any more.
    pub(super) fn is_overtaken(&self, call: &Call, data: DataId) -> bool {
        let (op, requests) = (self.plan.op(call.op), &self.system.observer.requests);
        op.undo.is_some()
            && op.options.is_once
            && requests[call.batch.lead()]
                .extras()
                .is_some_and(|extras| extras.saga.0.undone.has(data))
            && self.root_of(call).is_none()
    }

    /// A compensation takes effect. A late copy of it leaves a later write alone.
    pub(super) fn undo(&mut self, id: CallId, data: DataId) -> Outcome {
        let Call { key, waiter, ref batch, .. } = self.system.calls[id];
        let request = &mut self.system.observer.requests[batch.lead()];
        let undone = &mut request.extras_mut().saga.0.undone;
        if undone.has(data) && waiter == Waiter::Nobody {
            return Outcome::Repeated;
        }
        undone.insert(data);
        request.kept.remove(data);
        request.changed.remove(data);
        request.unreplicated.retain(|other| *other != data);
        if self.plan.table(data).is_unique {
            for versions in &mut self.system.records[usize::from(data)] {
                if versions.get(key) == request.number {
                    versions.set(key, 0);
                }
            }
            for record in self.system.shards.iter_mut().flat_map(|shard| &mut shard.log) {
                if record.version == request.number
                    && self.plan.op(record.op).action.data() == Some(data)
                {
                    record.version = 0;
                }
            }
        }
        Outcome::Done
    }
}
