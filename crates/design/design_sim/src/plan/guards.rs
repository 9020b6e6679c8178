//! The two meanings of a read of a new key. Before the write of that key, it asks whether an earlier try has made the
//! write, and ends the request if so. Anywhere else it fetches the record.

use super::{Action, Caller, DataId, OpId, Plan};
use design::Each;

impl Plan {
    /// Whether a read stands before a write of its data set, so that it can keep that write from being made.
    pub(super) fn is_guard(&self, read: OpId, data: DataId) -> bool {
        // The job of a link is another request, with a key of its own.
        let later =
            self.reached_where(self.steps_after(read), &|op| op.options.each != Some(Each::Link));
        later.iter().any(|op| matches!(self.op(*op).action, Action::Change(it) if it.data == data))
    }

    /// The steps that wait for an op: in its own endpoint, and in all that call it.
    fn steps_after(&self, first: OpId) -> Vec<OpId> {
        let (mut later, mut open) = (Vec::new(), vec![first]);
        let mut is_seen = vec![false; self.endpoints.len()];
        while let Some(op) = open.pop() {
            later.extend(self.op(op).then);
            open.extend(
                self.sources
                    .iter()
                    .filter(|source| source.entry == Some(op) && source.op != source.entry)
                    .filter_map(|source| source.op),
            );
            let Caller::Step { endpoint, .. } = self.op(op).caller else { continue };
            let stages = self.endpoints[usize::from(endpoint)].iter();
            later.extend(stages.skip_while(|stage| !stage.contains(&op)).skip(1).flatten());
            if !std::mem::replace(&mut is_seen[usize::from(endpoint)], true) {
                let calls_it = |op: &OpId| matches!(self.op(*op).action, Action::Run { endpoint: it, .. } if it == endpoint);
                open.extend((0..self.ops.len() as OpId).filter(calls_it));
            }
        }
        later
    }
}
