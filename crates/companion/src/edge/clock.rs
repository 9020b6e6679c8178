//! The cache's clock. Ages are measured on a monotonic clock.

use std::time::{Duration, SystemTime, UNIX_EPOCH};
#[cfg(not(target_os = "linux"))]
use std::{sync::LazyLock, time::Instant};

use http_cache::policy::Exchange;
#[cfg(target_os = "linux")]
use rustix::time::{ClockId, clock_gettime};

/// A monotonic clock that starts at the wall-clock time. A change of the machine's clock does not change the age of a
/// stored response.
#[derive(Debug)]
pub struct Clock {
    start: Duration,
    start_ms: i64,
}

impl Clock {
    /// Starts it.
    pub fn start() -> Self {
        Self { start: monotonic(), start_ms: calendar_ms() }
    }

    /// Milliseconds since the epoch, as it was when the clock started.
    pub fn now_ms(&self) -> i64 {
        let since = monotonic().saturating_sub(self.start);
        self.start_ms + i64::try_from(since.as_millis()).unwrap_or(i64::MAX / 2)
    }

    /// The times of an exchange that began at `asked_ms` and ends now.
    pub fn exchange(&self, asked_ms: i64) -> Exchange {
        Exchange { asked_ms, answered_ms: self.now_ms(), calendar_ms: calendar_ms() }
    }
}

/// Monotonic time that also counts while the machine sleeps, because stored responses age meanwhile.
#[cfg(target_os = "linux")]
fn monotonic() -> Duration {
    // `Instant` would leave the sleep out.
    clock_gettime(ClockId::Boottime).try_into().unwrap_or_default()
}

#[cfg(not(target_os = "linux"))]
fn monotonic() -> Duration {
    static START: LazyLock<Instant> = LazyLock::new(Instant::now);
    START.elapsed()
}

fn calendar_ms() -> i64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    i64::try_from(since.as_millis()).unwrap_or(i64::MAX / 2)
}
