//! The needs of flows. The observer notes what has succeeded, and compares that with each step that begins.

use super::Engine;
use crate::plan::{DataSets, OpId};
use crate::system::call::{Batch, CallId};
use crate::system::history::{History, Premature};
use design::Need;

impl Engine<'_> {
    /// Notes a success in the history of a call's requests, if their flow has needs.
    #[inline]
    pub(super) fn note_success(&mut self, call: CallId, note: impl Fn(&mut History)) {
        if !self.plan.has_needs {
            return;
        }
        for id in self.system.calls[call].batch.requests() {
            let request = &mut self.system.observer.requests[*id];
            let (source, history) = (self.plan.source(request.flow), &mut request.history.0);
            if !source.needs.is_empty() {
                note(history);
                // More work than is due would tell equal states of a search apart.
                history.work = history.work.min(source.work);
            }
        }
    }

    /// The writes that a call cannot confirm by queueing them, because they must come before the response.
    pub(super) fn wrongly_queued(&self, call: CallId) -> DataSets {
        let (call, mut queued) = (&self.system.calls[call], DataSets::default());
        for id in call.batch.requests() {
            for need in &self.plan.source(self.system.observer.requests[*id].flow).needs {
                if let Need::Committed(data) = *need
                    && self.plan.op(call.op).action.data() != Some(data)
                {
                    queued.insert(data);
                }
            }
        }
        queued
    }

    /// A step begins.
    #[inline(never)]
    pub(super) fn check_needs(&mut self, op: OpId, batch: &Batch) {
        for id in batch.requests() {
            let request = &mut self.system.observer.requests[*id];
            let (source, history) = (self.plan.source(request.flow), &mut request.history.0);
            for (nth, need) in source.needs.iter().enumerate() {
                if history.breaks(self.plan, source, op, *need) {
                    history.premature.get_or_insert(Premature { op, need: Some(*need) });
                    if let Some(gauges) = &mut self.gauges {
                        gauges.evidence.broken_needs[usize::from(request.flow)][nth] = true;
                    }
                }
            }
        }
    }
}
