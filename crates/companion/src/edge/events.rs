//! What became of each request: counters, and events for listeners. Events cost nothing while there is
//! no listener.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use http_cache::policy::{CacheStatus, Forwarded};
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::broadcast::{Receiver, Sender};

use crate::metrics::EdgeMetrics;

/// Events that a listener may be behind before it misses some.
const BEHIND_MAX: usize = 1024;

/// What happened to one request.
#[derive(Debug, Clone)]
pub struct Event {
    /// The method.
    pub method: String,
    /// Path and query.
    pub path: String,
    /// The status of the answer.
    pub status: u16,
    /// The value of `Cache-Status`.
    pub told: CacheStatus,
    /// The age of what was stored, in seconds.
    pub age_s: Option<u64>,
    /// The length of the body in bytes, where it was known when the answer began.
    pub bytes: Option<u64>,
    /// Time from the request's head to the answer's, in microseconds.
    pub first_byte_us: u64,
}

/// In one word what happened, as `/metrics` counts it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// Answered from the store, fresh.
    Hit,
    /// Answered from the store, stale.
    Stale,
    /// Answered from the store after the origin confirmed that the response is current.
    Revalidated,
    /// Answered with what another request had fetched.
    Collapsed,
    /// Fetched, and stored.
    Miss,
    /// Fetched, and not stored.
    Pass,
    /// Answered with an error of the edge's own.
    Failed,
}

impl Outcome {
    /// All of them, in their order.
    pub const ALL: [Self; 7] = [
        Self::Hit,
        Self::Stale,
        Self::Revalidated,
        Self::Collapsed,
        Self::Miss,
        Self::Pass,
        Self::Failed,
    ];

    /// Its name in `/metrics`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Hit => "hit",
            Self::Stale => "stale",
            Self::Revalidated => "revalidated",
            Self::Collapsed => "collapsed",
            Self::Miss => "miss",
            Self::Pass => "pass",
            Self::Failed => "failed",
        }
    }

    /// Reads it off `Cache-Status`.
    pub fn of(status: &CacheStatus) -> Self {
        match status {
            CacheStatus { detail: Some(FAILED), .. } => Self::Failed,
            CacheStatus { forwarded: None, left_s: Some(..=0), .. } => Self::Stale,
            CacheStatus { forwarded: None, .. } => Self::Hit,
            CacheStatus { is_collapsed: true, .. } => Self::Collapsed,
            CacheStatus { forwarded: Some(Forwarded::Stale), status: Some(304), .. } => {
                Self::Revalidated
            }
            CacheStatus { forwarded: Some(Forwarded::Stale), left_s: Some(..=0), .. } => {
                Self::Stale
            }
            CacheStatus { is_stored: true, .. } => Self::Miss,
            CacheStatus { .. } => Self::Pass,
        }
    }
}

/// The detail of an answer that is the edge's own.
pub const FAILED: &str = "no-answer";

/// Reports each request to the metrics and to listeners.
#[derive(Debug)]
pub struct Reporter {
    metrics: EdgeMetrics,
    events: Sender<Event>,
    listeners: Arc<AtomicUsize>,
}

impl Reporter {
    /// Without listeners.
    pub fn new(metrics: EdgeMetrics) -> Self {
        Self { metrics, events: Sender::new(BEHIND_MAX), listeners: Arc::default() }
    }

    /// The counters.
    pub fn metrics(&self) -> &EdgeMetrics {
        &self.metrics
    }

    /// Whether anybody wants events.
    pub fn has_listeners(&self) -> bool {
        self.listeners.load(Ordering::Relaxed) > 0
    }

    /// Sends an event.
    pub fn report(&self, event: Event) {
        // It fails if the last listener has just left.
        let _ = self.events.send(event);
    }

    /// One more listener, for what happens from now on.
    pub fn listen(&self) -> Events {
        self.listeners.fetch_add(1, Ordering::Relaxed);
        Events { receiver: self.events.subscribe(), listeners: Arc::clone(&self.listeners) }
    }
}

/// What happens at an edge, for one listener.
#[derive(Debug)]
pub struct Events {
    receiver: Receiver<Event>,
    listeners: Arc<AtomicUsize>,
}

impl Events {
    /// The next event; none once the edge is gone. A listener that is far behind misses some.
    pub async fn next(&mut self) -> Option<Event> {
        loop {
            match self.receiver.recv().await {
                Ok(event) => return Some(event),
                Err(RecvError::Lagged(_)) => {}
                Err(RecvError::Closed) => return None,
            }
        }
    }
}

impl Drop for Events {
    fn drop(&mut self) {
        self.listeners.fetch_sub(1, Ordering::Relaxed);
    }
}
