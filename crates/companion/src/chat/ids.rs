//! The ids of messages: Snowflake ids under Twitter's layout, made by the generator that the lab of
//! Snowflake ids models.

use std::sync::{Arc, PoisonError, RwLock, Weak};
use std::time::Duration;

use ids::id::{Clock, ClockBack, Generator, IdError, SystemClock};
use ids::layout::{LayoutError, TWITTER};
use ids::places::Twitter;
use ids::written::Id;
use thiserror::Error;
use tokio::sync::Notify;
use tokio::time::{Instant, timeout};

/// How far ids may run ahead of the clock, in milliseconds, when it is set back or thousands are made
/// at once.
pub const AHEAD_MS: u64 = 60_000;
/// How many workers can make ids at once.
pub const WORKERS: u64 = 1 << 10;
/// How long to wait for the first lease before messages are refused for lack of it.
const FIRST_LEASE: Duration = Duration::from_secs(5);

/// Why a message gets no id, and so is refused.
#[derive(Debug, Error, PartialEq, Eq)]
pub enum NoId {
    /// No worker id is leased.
    #[error("this server cannot make ids, because it cannot reach its store")]
    NoNumber,
    /// The clock has been set back by more than ids can run ahead, or is wrong altogether.
    #[error("this server’s clock is wrong")]
    Clock(#[from] IdError),
}

/// Generates the ids of this companion's messages.
#[derive(Debug)]
pub struct Ids(Arc<Shared>);

#[derive(Debug, Default)]
struct Shared {
    worker: RwLock<Option<Worker>>,
    /// Signals that a worker id was leased.
    leased: Notify,
}

#[derive(Debug)]
struct Worker {
    generator: Generator<SystemClock, Twitter>,
    number: u64,
    /// When the lease expires; `None` if the worker id needs no lease.
    until: Option<Instant>,
}

/// The handle through which the store grants and renews a worker id.
#[derive(Debug)]
pub struct Lease(Weak<Shared>);

impl Ids {
    /// Ids for a single server. They are greater than `last`.
    pub fn single_worker(last: Option<Id>) -> Result<Self, LayoutError> {
        let worker = RwLock::new(Some(Worker::alone(last)?));
        Ok(Self(Arc::new(Shared { worker, leased: Notify::new() })))
    }

    /// Ids that can be generated once a worker id is leased.
    pub fn leased() -> (Self, Lease) {
        let shared = Arc::default();
        let lease = Lease(Arc::downgrade(&shared));
        (Self(shared), lease)
    }

    /// Waits for the first lease, but not for ever.
    pub async fn wait(&self) {
        let leased = self.0.leased.notified();
        let is_leased = self.0.worker.read().unwrap_or_else(PoisonError::into_inner).is_some();
        if !is_leased {
            // Without a lease, messages are refused with the reason.
            let _ = timeout(FIRST_LEASE, leased).await;
        }
    }

    /// The next id, without waiting. A refused message can be resent, but waiting for the clock would block the room.
    pub fn next(&self) -> Result<Id, NoId> {
        let worker = self.0.worker.read().unwrap_or_else(PoisonError::into_inner);
        let leased = |worker: &&Worker| worker.until.is_none_or(|until| Instant::now() < until);
        let worker = worker.as_ref().filter(leased).ok_or(NoId::NoNumber)?;
        Ok(worker.generator.try_next()?)
    }
}

impl Worker {
    /// The worker of a single server. Its ids are greater than `last`.
    fn alone(last: Option<Id>) -> Result<Self, LayoutError> {
        let generator = last.into_iter().fold(generator(0)?, Generator::after);
        Ok(Self { generator, number: 0, until: None })
    }
}

impl Lease {
    /// Makes this the only server, for ever. Its ids are greater than `last`.
    pub fn take_alone(self, last: Option<Id>) {
        let Some(shared) = self.0.upgrade() else { return };
        *shared.worker.write().unwrap_or_else(PoisonError::into_inner) = Worker::alone(last).ok();
        shared.leased.notify_waiters();
    }

    /// Whether the generator was dropped.
    pub fn is_over(&self) -> bool {
        self.0.strong_count() == 0
    }

    /// Sets or renews the worker id until this instant.
    pub fn take(&self, number: u64, until: Instant) {
        let Some(shared) = self.0.upgrade() else { return };
        let mut worker = shared.worker.write().unwrap_or_else(PoisonError::into_inner);
        match worker.as_mut().filter(|worker| worker.number == number) {
            Some(worker) => worker.until = Some(until),
            None => match generator(number) {
                Ok(generator) => {
                    tracing::info!(number, "making ids under this worker id");
                    *worker = Some(Worker { generator, number, until: Some(until) });
                    shared.leased.notify_waiters();
                }
                Err(error) => tracing::error!(%error, "no worker can have this number"),
            },
        }
    }
}

/// How long ago an id was made.
pub fn age(id: Id) -> Duration {
    let made_ms = TWITTER.instant_ms(TWITTER.unpack(id.get()).ticks) as i64;
    Duration::from_millis((SystemClock.unix_ms() - made_ms).try_into().unwrap_or(0))
}

/// An id that was made so many days ago.
#[cfg(test)]
pub fn days_ago(days: u64) -> Id {
    let now = Ids::single_worker(None).unwrap().next().unwrap();
    Id::new(now.get() - ((days * 24 * 60 * 60 * 1_000) << 22))
}

fn generator(number: u64) -> Result<Generator<SystemClock, Twitter>, LayoutError> {
    let back = ClockBack::Borrow { ahead: AHEAD_MS };
    Generator::shaped(Twitter::default(), number, back, SystemClock)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_layout_has_as_many_workers_as_are_leased() {
        assert_eq!(TWITTER.workers(), WORKERS);
    }

    #[test]
    fn there_are_ids_for_as_long_as_a_number_is_leased() {
        let (ids, lease) = Ids::leased();
        assert_eq!(ids.next(), Err(NoId::NoNumber));
        lease.take(3, Instant::now() + Duration::from_secs(60));
        let id = ids.next().unwrap();
        assert_eq!(TWITTER.unpack(id.get()).worker, 3);
        lease.take(3, Instant::now());
        assert_eq!(ids.next(), Err(NoId::NoNumber));
        drop(ids);
        assert!(lease.is_over());
    }

    #[test]
    fn ids_go_on_after_the_last_that_is_known() {
        let last = Ids::single_worker(None).unwrap().next().unwrap();
        let later = |ms: u64| Id::new(last.get() + (ms << 22));
        assert!(Ids::single_worker(Some(later(1))).unwrap().next().unwrap() > later(1));
        // As after the clock was set back by an hour.
        let next = Ids::single_worker(Some(later(3_600_000))).unwrap().next();
        assert!(matches!(next, Err(NoId::Clock(_))), "{next:?}");
    }
}
