//! The time from the last fault until a system is well for good.

use super::tally::Tally;
use crate::plan::{FlowId, Plan, nanos};
use crate::system::System;
use kernel::Span;
use std::collections::VecDeque;

/// The stretch of time in which each flow must have 99 % of its answers.
const STRETCH: u64 = nanos(Span::secs(5));
/// The requests that must have been due in a stretch in which none ends, for that to be an outage.
const UNANSWERED: u64 = 20;

/// Its end, and each flow's answered and ended requests.
type Window = (u64, Vec<(u64, u64)>);

#[derive(Clone, Debug, Default)]
pub struct Recovery {
    /// Those of the latest stretch.
    windows: VecDeque<Window>,
    /// The instant from which on each stretch has been well.
    pub well_since: u64,
    pub is_unwell: bool,
    /// The flow that failed most in the latest stretch that was not well, or none for jobs, and that stretch's start.
    pub last_unwell: Option<(Option<FlowId>, u64)>,
}

impl Recovery {
    /// Takes in a window that ends now.
    pub(super) fn note(&mut self, plan: &Plan, system: &System, window: &Tally, now: u64) {
        self.windows.pop_front_if(|it| it.0 + STRETCH <= now);
        self.windows
            .push_back((now, window.flows.iter().map(|it| (it.answered(), it.ended())).collect()));
        let windows = &self.windows;
        let sums = |flow: usize| {
            windows.iter().fold((0, 0), |sum, it| (sum.0 + it.1[flow].0, sum.1 + it.1[flow].1))
        };
        let silent = (0..plan.sources.len()).find(|flow| {
            now >= STRETCH && sums(*flow).1 == 0 && STRETCH / plan.sources[*flow].gap >= UNANSWERED
        });
        let is_stuck =
            silent.is_some() || plan.lag_goal.is_some_and(|lag| system.oldest_job(now) > lag);
        let failing = (0..plan.sources.len())
            .filter(|flow| sums(*flow).0 * 100 < sums(*flow).1 * 99)
            .max_by_key(|flow| sums(*flow).1 - sums(*flow).0);
        self.is_unwell = is_stuck || failing.is_some();
        if self.is_unwell {
            self.last_unwell =
                Some((failing.or(silent).map(|flow| flow as FlowId), self.windows[0].0));
            self.well_since = self.well_since.max(if is_stuck { now } else { self.windows[0].0 });
        }
    }

    /// The nanoseconds so far.
    pub fn time(&self, plan: &Plan) -> u64 {
        self.well_since.saturating_sub(origin(plan))
    }
}

/// The end of the last fault. One without an end counts from its start.
pub fn origin(plan: &Plan) -> u64 {
    let faults = plan.outages.iter().filter(|it| it.at < plan.last_request);
    let ends = faults.map(|it| {
        it.lasts.map(|lasts| it.at + lasts).filter(|end| *end < plan.last_request).unwrap_or(it.at)
    });
    ends.fold(0, u64::max)
}
