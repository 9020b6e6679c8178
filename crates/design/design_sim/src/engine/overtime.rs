//! A run goes on after its last request, for as long as its jobs can still meet the SLO `lag`.

use super::Engine;

/// The failed deliveries in a row which show that the remaining jobs can never be done.
const FUTILE_DELIVERIES: u32 = 10_000;

impl Engine<'_> {
    /// Whether jobs are left that may still meet the SLO `lag`. A crawl ends with its run.
    pub(super) fn has_time_for_jobs(&self) -> bool {
        let (plan, system) = (self.plan, &*self.system);
        let is_relaying = || system.shards.iter().any(|shard| shard.outbox.0.sending > 0);
        plan.lag_goal.is_some_and(|lag| {
            self.now <= plan.last_request + lag && system.oldest_job(self.now) <= lag
        }) && system.controls.0.futile_deliveries < FUTILE_DELIVERIES
            && plan.sources.iter().all(|source| source.crawl.is_none())
            && (system.jobs().chain(system.unsent()).next().is_some() || is_relaying())
    }

    /// Counts a failed delivery that is repeated without end, unless the end of a fault may still help.
    pub(super) fn note_futile_delivery(&mut self) {
        if self.now > self.plan.last_change {
            self.system.controls.0.futile_deliveries += 1;
        }
    }
}
