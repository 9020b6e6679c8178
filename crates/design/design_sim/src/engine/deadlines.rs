//! Deadlines that travel with each call, as in gRPC. A step's shorter timeout takes their place further down.

use super::Engine;
use crate::plan::Caller;
use crate::system::call::{CallId, Outcome, Parent, WaitId};
use crate::system::events::Event;
use crate::system::timing::Barrier;
use std::num::NonZeroU64;

impl Engine<'_> {
    /// The deadline of the endpoint that takes a step.
    fn inherited(&self, id: WaitId) -> Option<u64> {
        let wait = &self.system.waits[id];
        let Parent::Call(endpoint) = wait.parent else { return None };
        self.system.calls[endpoint]
            .deadline
            .0
            .filter(|_| self.plan.op(wait.op).has_deadline)
            .map(NonZeroU64::get)
    }

    /// Ends a step's attempt at the deadline at the latest, and hands that instant to its calls.
    pub(super) fn pass_deadline_on(&mut self, id: WaitId) {
        let (inherited, wait) = (self.inherited(id), &self.system.waits[id]);
        let (own, calls) = (wait.deadline, wait.calls);
        let due = match (inherited, self.plan.op(wait.op).caller) {
            (Some(due), _) => due.max(self.now).min(own),
            (None, Caller::Flow(_)) => own,
            _ => return,
        };
        if due < own {
            self.system.waits[id].deadline = self.after(due - self.now, Event::Expire(id));
        }
        for call in calls.into_iter().flatten() {
            self.system.calls[call].deadline.0 = NonZeroU64::new(due);
        }
    }

    pub(super) fn expire(&mut self, id: WaitId) {
        if self.system.waits.get(id).is_some_and(|wait| wait.deadline == self.now) {
            self.time_out(id);
        }
    }

    /// Whether it is too late for another attempt.
    pub(super) fn is_expired(&self, id: WaitId) -> bool {
        self.inherited(id).is_some_and(|due| due <= self.now)
    }

    /// Whether a call is past its deadline. If so, it has failed.
    #[inline]
    pub(super) fn drops_work(&mut self, id: CallId) -> bool {
        let call = &mut self.system.calls[id];
        let is_late = call.deadline.0.is_some_and(|due| due.get() <= self.now);
        if is_late {
            (call.outcome, call.timing.0.barrier) = (Outcome::TimedOut, Some(Barrier::Deadline));
        }
        is_late
    }
}
