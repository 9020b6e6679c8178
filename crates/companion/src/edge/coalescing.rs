//! Request coalescing: a thousand requests for one key cause one fetch. The first request is the
//! *leader*, and the others are its *followers*. A purge invalidates the fetches that are under
//! way, so that a slow one does not store again what was purged.

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, Mutex, OnceLock};

use axum::http::{HeaderMap, HeaderName, Response, StatusCode, header};
use http_cache::policy::{CachePolicy, RequestDirectives, Reuse, passing, withheld};
use tokio::sync::SetOnce;

use super::body::Awaited;
use super::fields::Map;
use super::fill::Fill;
use super::head::Head;
use super::origin::Failure;
use super::orphans::{Client, Clients};
use super::store::Key;
use super::stored::Stored;
use crate::sync::lock;

/// The result of a fetch, for all requests that wait for it.
#[derive(Debug, Clone)]
pub enum FetchResult {
    /// A response that is whole already: validated, or stale because the origin failed.
    Stored(Arc<Stored>, ReuseReason),
    /// A response whose body is still arriving.
    Streaming(Arc<Streaming>),
    /// A response with this status for the leader alone: see [`Fetch::take_private`].
    Private(StatusCode),
    /// No response.
    Failed(Failure),
}

impl FetchResult {
    /// Whether a response that may be in the store answers only the request that the origin has seen.
    pub fn is_personal(&self, now_ms: i64) -> bool {
        match self {
            Self::Streaming(streaming) => !streaming.cache_policy.serves_waiters(now_ms),
            Self::Stored(stored, ReuseReason::Validated) => {
                !stored.cache_policy.serves_waiters(now_ms)
            }
            Self::Stored(_, ReuseReason::ValidatedForOne(_)) => true,
            Self::Stored(_, ReuseReason::StaleIfError(_) | ReuseReason::Disconnected)
            | Self::Private(_)
            | Self::Failed(_) => false,
        }
    }
}

/// A response that is to be stored, and whose body is on its way.
#[derive(Debug)]
pub struct Streaming {
    /// Status and fields.
    pub head: Head,
    /// The freshness rules under which it will be stored.
    pub cache_policy: CachePolicy,
    /// The body, as far as it has come.
    pub fill: Arc<Fill>,
    /// Whether there is memory for it, as far as its length is known.
    pub has_room: bool,
    /// Whether `Cache-Status` says `stored`. That header is sent before the body has arrived.
    pub is_announced: bool,
}

/// Why a stored response is the answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReuseReason {
    /// The origin confirmed that it is current.
    Validated,
    /// The origin confirmed it for the leader alone, for this reason.
    ValidatedForOne(&'static str),
    /// The origin answered with this error, and the stale response may be served.
    StaleIfError(u16),
    /// The origin could not be reached, and the stale response may be served.
    Disconnected,
}

/// One fetch.
#[derive(Debug)]
pub struct Fetch {
    /// The key under which followers find it.
    pub key: Key,
    /// The header fields of the request that caused it.
    pub request_headers: HeaderMap,
    /// The detail for `Cache-Status`.
    pub detail: OnceLock<&'static str>,
    /// Its clients, until they have read the body.
    pub clients: Arc<Clients>,
    /// Those of them that have not begun to read the body.
    pub waiting: Arc<Clients>,
    /// Whether its response has reached the store.
    pub is_stored: AtomicBool,
    /// Header fields for the leader alone.
    withheld: OnceLock<HeaderMap>,
    /// Whether a purge or a write has invalidated it. Its response is then not stored.
    is_invalidated: AtomicBool,
    result: SetOnce<FetchResult>,
    private: Mutex<Option<(Response<Awaited>, &'static str)>>,
}

/// A request that waits for a fetch, until this is dropped.
pub struct Waiting {
    _client: Client,
    _waiting: Client,
}

impl Fetch {
    /// Counts a request as waiting for the result.
    pub fn wait(&self) -> Waiting {
        Waiting { _client: self.clients.join(), _waiting: self.waiting.join() }
    }

    /// Whether a purge or a write has invalidated it.
    pub fn is_invalidated(&self) -> bool {
        self.is_invalidated.load(Ordering::Relaxed)
    }

    /// Saves for the leader the header fields that the origin forbids caches to store.
    pub fn withhold(&self, answer: &HeaderMap) {
        let fields = Map(answer);
        let is_withheld = |(name, _): &(&HeaderName, _)| {
            withheld(&fields).any(|field| field.eq_ignore_ascii_case(name.as_str().as_bytes()))
                && !passing::is_for_one_connection(name.as_str(), &fields)
        };
        let lines = answer.iter().filter(is_withheld);
        // There is one answer to a fetch.
        let _ =
            self.withheld.set(lines.map(|(name, value)| (name.clone(), value.clone())).collect());
    }

    /// Adds the withheld fields to an answer, unless it has them already.
    pub fn complete(&self, answer: &mut HeaderMap) {
        let Some(withheld) = self.withheld.get() else { return };
        for name in withheld.keys().filter(|name| *name != header::CONTENT_LENGTH) {
            if !answer.contains_key(name) {
                for value in withheld.get_all(name) {
                    answer.append(name, value.clone());
                }
            }
        }
    }

    /// Sets the result, and wakes the waiters. Only the first result counts.
    pub fn finish(&self, result: FetchResult) {
        let _ = self.result.set(result);
    }

    /// Finishes with a response for the leader alone, and the reason.
    pub fn finish_private(&self, response: Response<Awaited>, why: &'static str) {
        let status = response.status();
        *lock(&self.private) = Some((response, why));
        self.finish(FetchResult::Private(status));
    }

    /// Takes the response for the leader alone, and the reason.
    pub fn take_private(&self) -> Option<(Response<Awaited>, &'static str)> {
        lock(&self.private).take()
    }

    /// Whether it can answer a request that comes now: a response that is already arriving may be stale.
    fn can_serve(&self, now_ms: i64) -> bool {
        match self.result.get() {
            None => true,
            Some(FetchResult::Streaming(streaming)) => {
                streaming.cache_policy.reuse(&RequestDirectives::default(), now_ms)
                    != Reuse::Validate
            }
            Some(_) => false,
        }
    }

    /// Waits for the result.
    pub async fn result(&self) -> FetchResult {
        self.result.wait().await.clone()
    }
}

/// All running fetches whose response may be stored.
#[derive(Debug, Default)]
pub struct Fetches {
    open: Mutex<Open>,
    purges: AtomicU64,
}

#[derive(Debug, Default)]
struct Open {
    /// The fetches that followers may join.
    by_key: HashMap<Key, Arc<Fetch>>,
    /// All, by their address in memory.
    all: HashMap<usize, Arc<Fetch>>,
}

/// Whether a request may join another's fetch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Coalesce {
    /// It joins none, and no request joins its own.
    Never,
    /// It joins one whose response is yet to come, or is fresh at this instant.
    IfFresh(i64),
    /// It joins any, because it does not wait for the response.
    Always,
}

/// A request's role in a fetch.
pub enum Role {
    /// The request has started the fetch. It must run it, finish it, and call [`Fetches::close`].
    Leader(Arc<Fetch>, Waiting),
    /// The request has joined another's fetch.
    Follower(Arc<Fetch>, Waiting),
}

impl Fetches {
    /// Joins the fetch for this key if `coalesce` allows it, or starts one.
    ///
    /// Another fetch may have ended since the caller looked into the store. If `has_store_changed`
    /// says so, no shared fetch is started, and the caller looks again. Nothing is stored while it
    /// runs.
    pub fn join_or_start(
        &self,
        key: Key,
        request_headers: &HeaderMap,
        coalesce: Coalesce,
        has_store_changed: impl FnOnce() -> bool,
    ) -> Option<Role> {
        let mut open = lock(&self.open);
        let can_serve = |fetch: &&Arc<Fetch>| match coalesce {
            Coalesce::Never => false,
            Coalesce::IfFresh(now_ms) => fetch.can_serve(now_ms),
            Coalesce::Always => true,
        };
        if let Some(fetch) = open.by_key.get(&key).filter(can_serve) {
            return Some(Role::Follower(Arc::clone(fetch), fetch.wait()));
        }
        let is_shared = coalesce != Coalesce::Never;
        if is_shared && has_store_changed() {
            return None;
        }
        let fetch = open.add(key, request_headers.clone());
        if is_shared {
            open.by_key.insert(fetch.key.clone(), Arc::clone(&fetch));
        }
        let waiting = fetch.wait();
        Some(Role::Leader(fetch, waiting))
    }

    /// The number of purges so far.
    pub fn purges(&self) -> u64 {
        self.purges.load(Ordering::SeqCst)
    }

    /// Starts a fetch for a request that was sent after so many purges. A later purge invalidates
    /// it.
    pub fn start_late(&self, key: Key, request_headers: HeaderMap, purges: u64) -> Arc<Fetch> {
        let fetch = lock(&self.open).add(key, request_headers);
        fetch.is_invalidated.fetch_or(purges != self.purges(), Ordering::Relaxed);
        fetch
    }

    /// Runs `keep`, unless the fetch was invalidated. A purge waits meanwhile, so that it finds
    /// what was stored.
    pub fn keep(&self, fetch: &Fetch, keep: impl FnOnce()) {
        let _open = lock(&self.open);
        if !fetch.is_invalidated() {
            keep();
        }
    }

    /// No request joins this fetch from now on.
    pub fn stop_sharing(&self, fetch: &Arc<Fetch>) {
        lock(&self.open).stop_sharing(fetch);
    }

    /// Whether a fetch has no client. If so, none joins it from now on.
    pub fn abandon(&self, fetch: &Arc<Fetch>) -> bool {
        let mut open = lock(&self.open);
        let is_orphan = fetch.clients.is_empty();
        if is_orphan {
            open.stop_sharing(fetch);
        }
        is_orphan
    }

    /// The fetch is over, however it ended.
    pub fn close(&self, fetch: &Arc<Fetch>) {
        fetch.finish(FetchResult::Failed(Failure::Disconnected));
        let mut open = lock(&self.open);
        open.stop_sharing(fetch);
        open.all.remove(&fetch_id(fetch));
    }

    /// Invalidates the fetches whose path and query match `is_purged`, and runs `remove`, which
    /// purges the store. A new request waits meanwhile, so that it does not find what is about to
    /// be removed.
    pub fn invalidate<T>(&self, is_purged: impl Fn(&str) -> bool, remove: impl FnOnce() -> T) -> T {
        let mut open = lock(&self.open);
        self.purges.fetch_add(1, Ordering::SeqCst);
        for fetch in open.all.values().filter(|fetch| is_purged(fetch.key.path())) {
            fetch.is_invalidated.store(true, Ordering::Relaxed);
        }
        open.by_key.retain(|key, _| !is_purged(key.path()));
        remove()
    }
}

impl Open {
    fn add(&mut self, key: Key, request_headers: HeaderMap) -> Arc<Fetch> {
        let fetch = Arc::new(Fetch {
            key,
            request_headers,
            detail: OnceLock::new(),
            clients: Arc::default(),
            waiting: Arc::default(),
            is_stored: AtomicBool::new(false),
            withheld: OnceLock::new(),
            is_invalidated: AtomicBool::new(false),
            result: SetOnce::new(),
            private: Mutex::default(),
        });
        self.all.insert(fetch_id(&fetch), Arc::clone(&fetch));
        fetch
    }

    fn stop_sharing(&mut self, fetch: &Arc<Fetch>) {
        if self.by_key.get(&fetch.key).is_some_and(|shared| Arc::ptr_eq(shared, fetch)) {
            self.by_key.remove(&fetch.key);
        }
    }
}

fn fetch_id(fetch: &Arc<Fetch>) -> usize {
    Arc::as_ptr(fetch).addr()
}

#[cfg(test)]
mod tests {
    use std::thread::{scope, sleep};
    use std::time::Duration;

    use super::super::store::Store;
    use super::*;

    #[test]
    fn a_request_during_a_purge_sees_the_store_after_it() {
        let (fetches, is_gone) = (Fetches::default(), AtomicBool::new(false));
        let key = Store::new(1 << 20).find("", "/", &HeaderMap::new(), 0).key;
        scope(|scope| {
            let late = fetches.invalidate(
                |_| true,
                || {
                    let late = scope.spawn(|| {
                        fetches
                            .join_or_start(key, &HeaderMap::new(), Coalesce::IfFresh(0), || false);
                        is_gone.load(Ordering::Relaxed)
                    });
                    sleep(Duration::from_millis(50));
                    is_gone.store(true, Ordering::Relaxed);
                    late
                },
            );
            assert!(late.join().unwrap());
        });
    }
}
