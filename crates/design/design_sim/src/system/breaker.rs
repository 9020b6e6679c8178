//! A circuit breaker that opens at a failure rate. Its counts are the defaults of resilience4j.

use design::Share;
use traffic_policies::retries::Permit;

/// The latest calls that a closed breaker judges. It does not open before it has seen so many.
const WINDOW: u32 = 100;
/// The calls that a half-open breaker lets through, and judges.
const PROBES: u32 = 10;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct RateBreaker {
    /// A bit for each of the latest calls, which is set if it has failed.
    failures: u128,
    calls: u32,
    /// Unless it is closed: the instant from which it is half open, and the probes so far.
    open: Option<(u64, u32)>,
}

impl RateBreaker {
    pub fn admit(&mut self, now: u64) -> Option<Permit> {
        let Some((until, probes)) = &mut self.open else { return Some(Permit::Normal) };
        (now >= *until && *probes < PROBES).then(|| {
            *probes += 1;
            Permit::Probe
        })
    }

    /// Takes the outcome of a call. If that opens the breaker, it stays open until the given instant.
    pub fn report(&mut self, permit: Permit, is_success: bool, rate: Share, until: u64) {
        let window = match (self.open, permit) {
            (None, _) => WINDOW,
            (Some(_), Permit::Probe) => PROBES,
            (Some(_), Permit::Normal) => return,
        };
        self.failures = (self.failures << 1 | u128::from(!is_success)) & ((1 << window) - 1);
        self.calls = window.min(self.calls + 1);
        let opens = self.failures.count_ones() * Share::ALL.0 >= rate.0 * window;
        if self.calls == window && (opens || self.open.is_some()) {
            *self = RateBreaker { open: opens.then_some((until, 0)), ..RateBreaker::default() };
        }
    }
}
