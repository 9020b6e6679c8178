//! The quotas of flows: which refusals are right, and how far a key gets beyond its quota.
//!
//! Each key has two token buckets that save the quota of one period. Requests overtake each other on their way to a
//! limit, so each bucket is lenient by one token.

use crate::plan::{FlowId, Plan, nanos};
use crate::system::trace::Trace;
use design::{RateLimit, SECONDS_MAX};
use kernel::Span;
use std::collections::{BTreeMap, VecDeque};

const SECOND: u64 = nanos(Span::secs(1));

#[derive(Clone, Debug, Default)]
pub struct Quotas {
    accounts: BTreeMap<(FlowId, u32), Account>,
    /// The worst key of each second.
    seconds: VecDeque<Overrun>,
    /// The end of the latest of them.
    closed: u64,
}

/// The responses that one key got above its quota in one second.
#[derive(Clone, Copy, Debug, Default)]
pub struct Overrun {
    pub flow: FlowId,
    pub key: u32,
    /// In multiples of the quota.
    pub share: f64,
}

#[derive(Clone, Debug, Default)]
struct Account {
    /// The requests that were within the quota, have got a response, or are still open.
    claimed: Bucket,
    /// The responses within the quota, and the number of the others in this second.
    served: Bucket,
    above: u32,
}

/// The tokens that were missing at an instant.
#[derive(Clone, Debug, Default)]
struct Bucket {
    missing: f64,
    at: u64,
}

impl Bucket {
    fn missing_at(&self, quota: RateLimit, now: u64) -> f64 {
        (self.missing - quota.rate() * now.saturating_sub(self.at) as f64 / 1e9).max(0.0)
    }

    /// Returns the tokens that it then has.
    fn refill(&mut self, quota: RateLimit, now: u64) -> f64 {
        (self.missing, self.at) = (self.missing_at(quota, now), self.at.max(now));
        quota.calls() as f64 - self.missing
    }
}

impl Quotas {
    #[inline(never)]
    pub fn note_request(&mut self, quota: RateLimit, key: u32, trace: &mut Trace) {
        let claimed = &mut self.accounts.entry((trace.flow, key)).or_default().claimed;
        trace.is_over_quota = claimed.refill(quota, trace.sent) < quota.calls().min(2) as f64;
        claimed.missing += 1.0;
    }

    #[inline(never)]
    pub fn note_answer(&mut self, quota: RateLimit, key: u32, trace: &Trace) {
        let account = self.accounts.entry((trace.flow, key)).or_default();
        if trace.answer.is_some_and(|(outcome, _)| outcome.is_failure()) {
            account.claimed.missing -= f64::from(trace.is_over_quota);
        } else if account.served.refill(quota, trace.sent) >= 0.0 {
            account.served.missing += 1.0;
        } else {
            account.above += 1;
        }
    }

    /// Notes the worst key if a second has passed, and forgets the keys whose buckets are full.
    pub(super) fn close(&mut self, plan: &Plan, now: u64) {
        if now < self.closed + SECOND || self.accounts.is_empty() {
            return;
        }
        let mut worst = Overrun::default();
        self.accounts.retain(|&(flow, key), account| {
            let Some(quota) = plan.source(flow).quota else { return false };
            let share = f64::from(std::mem::take(&mut account.above)) / quota.rate();
            if share > worst.share {
                worst = Overrun { flow, key, share };
            }
            account.claimed.missing_at(quota, now) + account.served.missing_at(quota, now) > 0.0
        });
        self.seconds.truncate(SECONDS_MAX as usize - 1);
        self.seconds.push_front(worst);
        self.closed = now;
    }

    /// The worst key of the median second. So a limit may fail open during a short outage.
    pub fn median(&self) -> Option<Overrun> {
        let mut shares = Vec::from_iter(self.seconds.iter().map(|worst| worst.share.to_bits()));
        kernel::order::numbers(&mut shares);
        let median = shares.get(shares.len() / 2)?;
        self.seconds.iter().copied().find(|worst| worst.share.to_bits() == *median)
    }
}
