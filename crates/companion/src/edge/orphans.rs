//! Requests to the origin whose clients have left. Such an *orphan* goes on, because its response can still be stored,
//! or says what to invalidate. But it gives up its permit when another request waits for one.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::SeqCst};

use tokio::sync::Notify;

/// The clients of one request to the origin.
#[derive(Debug, Default)]
pub struct Clients {
    count: AtomicUsize,
    last_left: Notify,
}

/// One of these clients, until this is dropped.
#[derive(Debug)]
pub struct Client(Arc<Clients>);

impl Clients {
    /// Adds a client.
    pub fn join(self: &Arc<Self>) -> Client {
        self.count.fetch_add(1, SeqCst);
        Client(Arc::clone(self))
    }

    /// Whether there is none.
    pub fn is_empty(&self) -> bool {
        self.count.load(SeqCst) == 0
    }

    /// Completes when there is none. Only one task may wait for that.
    pub async fn emptied(&self) {
        while !self.is_empty() {
            self.last_left.notified().await;
        }
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        if self.0.count.fetch_sub(1, SeqCst) == 1 {
            self.0.last_left.notify_one();
        }
    }
}

/// The orphans of an edge, in the order in which they lost their clients.
#[derive(Debug, Default)]
pub struct Orphans {
    /// The number of requests that wait for a permit.
    waiting: AtomicUsize,
    evict: Notify,
}

/// A request that waits for a permit, until this is dropped.
pub struct Waiter<'a>(&'a Orphans);

impl Orphans {
    /// Counts a request as waiting for a permit.
    pub fn waiter(&self) -> Waiter<'_> {
        self.waiting.fetch_add(1, SeqCst);
        Waiter(self)
    }

    /// Completes when a request has no clients, and another one needs a permit.
    pub async fn evicted(&self, clients: &Clients) {
        loop {
            clients.emptied().await;
            self.evict.notified().await;
            if clients.is_empty() && self.waiting.load(SeqCst) > 0 {
                return;
            }
        }
    }
}

impl Waiter<'_> {
    /// Evicts the oldest orphan, if there is one.
    pub fn evict_one(&self) {
        self.0.evict.notify_one();
    }
}

impl Drop for Waiter<'_> {
    fn drop(&mut self) {
        self.0.waiting.fetch_sub(1, SeqCst);
    }
}
