//! Whether a system is down at the latest reading. Goals are about the whole run, so it may meet them all the same.

use super::time;
use crate::engine::State;
use crate::plan::nanos;
use crate::simulation::Simulation;
use kernel::Span;

/// The time for which most requests of a flow must have failed, and their least number.
const FAILING: (u64, u64) = (nanos(Span::secs(1)), 5);
/// The requests that must be due without any answer.
const UNANSWERED: u64 = 20;
/// The age of the oldest job and the number of waiting ones from which a queue that falls behind is stuck.
const STUCK: (u64, usize) = (nanos(Span::secs(5)), 100);

/// What is down, as a clause. The readings end with the last request.
pub fn outage(model: &Simulation, state: &State) -> Option<String> {
    let (plan, gauges) = (&model.plan, &state.gauges.0);
    let (now, incidents) = (gauges.total.length, &gauges.incidents);
    let flow = (0..).zip(&plan.sources).find_map(|(id, source)| {
        let (flow, usual) =
            (incidents.of(id), incidents.calm.flows[usize::from(id)].latencies.mean());
        let length = now - flow.well_at;
        let is_silent =
            usual.is_some_and(|it| length.saturating_sub(3 * nanos(it)) / source.gap >= UNANSWERED);
        (length >= FAILING.0 && (flow.errors >= FAILING.1 || is_silent)).then(|| {
            format!("most of “{}” has had no response for {}", model.flow_name(id), time(length))
        })
    });
    // The jobs of a crawl's busiest hosts pile up in every design.
    let jobs =
        incidents.jobs.latest.as_ref().filter(|_| plan.sources.iter().all(|it| it.crawl.is_none()));
    let is_stuck = incidents.oldest_job >= STUCK.0 && incidents.waiting_jobs >= STUCK.1;
    let jobs = jobs.filter(|it| is_stuck && it.to + FAILING.0 >= now);
    flow.or_else(|| {
        jobs.map(|_| format!("jobs have piled up, the oldest for {}", time(incidents.oldest_job)))
    })
}
