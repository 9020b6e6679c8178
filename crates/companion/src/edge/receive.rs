//! One fetch: its response goes to the requests that wait for it, and into the store once it is complete.

use std::borrow::Cow;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::UNIX_EPOCH;

use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, Response, StatusCode, header};
use http_cache::policy::{
    self, CachePolicy, Exchange, Fault, Forwarded, Refusal, Rules, validation,
};
use http_cache::reasons::refusal_word;
use hyper::body::Body as _;
use tokio::task::JoinHandle;
use tokio::time::sleep;

use super::body::Awaited;
use super::coalescing::{Fetch, FetchResult, ReuseReason, Streaming};
use super::fields::Map;
use super::fill::Fill;
use super::filling::{FetchGuard, Storable};
use super::handover::Handover;
use super::head::Head;
use super::origin::Failure;
use super::stored::{Stored, wants_all, whole_range};
use super::upload::Upload;
use super::{Answer, ClientRequest, Edge, relay};

/// How long the edge does not contact the origin after a failure, if a stale response can be served meanwhile.
const BACKOFF_MS: i64 = 1_000;
/// How long requests for an address are not coalesced after a private response (hit-for-miss). A response that can be
/// stored ends this at once.
pub(super) const PRIVATE_MS: i64 = 120_000;
/// The least extension of that time that is worth a write to the store.
const PRIVATE_STEP_MS: i64 = 1_000;
/// The least skew at which the origin's clock counts as behind. `Date` has only whole seconds.
const SKEW_MS: i64 = 2_000;

/// A client's conditions and range. The edge fetches the whole response, and evaluates these itself.
const CONDITIONAL_FIELDS: [HeaderName; 4] =
    [header::IF_MODIFIED_SINCE, header::IF_NONE_MATCH, header::IF_RANGE, header::RANGE];

/// What to fetch.
#[derive(Debug, Clone, Copy, Default)]
pub struct FetchOptions {
    /// Whether it is for one client, whose own range and conditions go along.
    pub is_private: bool,
    /// Until when the store marks the address as private, if it does.
    pub private_until_ms: Option<i64>,
}

impl Edge {
    /// Starts a fetch in a task of its own, so that it does not end with the client that caused it.
    pub(super) fn fetch_shared(&self, fetch: &Arc<Fetch>, request: ClientRequest<'_>) {
        let guard = FetchGuard { edge: self.clone(), fetch: Arc::clone(fetch) };
        let (path, interim) = (request.path.clone(), request.interim.cloned());
        self.spawn_background(async move {
            let FetchGuard { edge, fetch } = &guard;
            let (site, headers, interim) =
                (fetch.key.site(), &fetch.request_headers, interim.as_ref());
            let request = ClientRequest {
                method: &Method::GET,
                site,
                path: &path,
                headers,
                interim,
                login: None,
            };
            let storable = tokio::select! {
                biased;
                storable = edge.run_fetch(fetch, request, FetchOptions::default()) => storable,
                () = guard.evicted() => None,
            };
            if let Some(storable) = storable {
                guard.fill(storable).await;
            }
        });
    }

    /// Fetches in the client's own task. If the client leaves before there is a response to store, the edge
    /// hangs up on the origin.
    pub(super) async fn fetch_alone(
        &self,
        fetch: &Arc<Fetch>,
        request: ClientRequest<'_>,
        options: FetchOptions,
    ) {
        let guard = FetchGuard { edge: self.clone(), fetch: Arc::clone(fetch) };
        if let Some(storable) =
            self.run_fetch(fetch, ClientRequest { method: &Method::GET, ..request }, options).await
        {
            self.spawn_background(guard.fill(storable));
        }
    }

    /// Finishes a request that the relay has sent.
    pub(super) async fn resume(&self, request: ClientRequest<'_>, handover: Handover) -> Answer {
        let Handover { sent, requested_ms, purges } = handover;
        let (store, origin, now_ms) = (&self.0.store, &self.0.origin, self.0.clock.now_ms());
        let found = store.find(request.site, request.path.as_str(), request.headers, now_ms);
        // A handover costs a connection, so the next requests take the general path for a moment.
        let private_until_ms = found.private_until_ms.map(|_| now_ms + PRIVATE_MS);
        if let Some(until_ms) = private_until_ms {
            store.insert_private(found.key.clone(), until_ms, false);
        }
        let fetch = self.0.fetches.start_late(found.key, request.headers.clone(), purges);
        let _waiting = fetch.wait();
        let guard = FetchGuard { edge: self.clone(), fetch: Arc::clone(&fetch) };
        let answer = async {
            let (socket, permit) = sent?;
            let lease = origin.upstreams[0].adopt(socket, permit).await?;
            origin.send(lease, request, &mut Upload::default(), true).await
        };
        let options = FetchOptions { is_private: true, private_until_ms };
        match answer.await.map(|answer| self.receive(&fetch, answer, options, requested_ms)) {
            Ok(Some(storable)) => drop(self.spawn_background(guard.fill(storable))),
            Ok(None) => {}
            Err(failure) => fetch.finish(FetchResult::Failed(failure)),
        }
        self.answer_leader(&fetch, request, Forwarded::UriMiss).await
    }

    /// Runs work that outlives the client that caused it. It is cancelled a while after shutdown
    /// begins, and then has no result.
    pub(super) fn spawn_background<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> JoinHandle<Option<T>> {
        let edge = self.clone();
        self.0.open.tasks.spawn(async move {
            tokio::select! {
                result = work => Some(result),
                () = edge.drain_deadline() => None,
            }
        })
    }

    /// Completes when the program stops and running answers have had their time.
    async fn drain_deadline(&self) {
        self.0.open.stop.cancelled().await;
        sleep(self.0.limits.drain_timeout).await;
    }

    /// Asks the origin, and sets the result of the fetch.
    async fn run_fetch(
        &self,
        fetch: &Arc<Fetch>,
        request: ClientRequest<'_>,
        options: FetchOptions,
    ) -> Option<Storable> {
        let mut requested_ms = self.0.clock.now_ms();
        let (mut headers, mut old) = (Cow::Borrowed(request.headers), None);
        if !options.is_private {
            // A range that covers the whole body is forwarded: a video that is too large to store needs the origin's
            // 206.
            let stays = |name| name == header::RANGE && wants_all(request.headers);
            for name in CONDITIONAL_FIELDS.iter().filter(|name| !stays(*name)) {
                headers.to_mut().remove(name);
            }
            // The stored response may be revalidated. It is looked up only now, when a purge would invalidate this
            // fetch. Otherwise the fetch could restore a purged response.
            old = self
                .0
                .store
                .find(request.site, request.path.as_str(), request.headers, requested_ms)
                .stored;
        }
        let mut conditional =
            old.as_ref().and_then(|old| with_conditions(&self.0.rules, &headers, old));
        let answer = loop {
            let headers = conditional.as_ref().unwrap_or(&headers);
            let answer =
                self.request_origin(ClientRequest { headers, ..request }, Upload::default()).await;
            match (conditional.take().and(old.as_ref()), &answer) {
                (Some(old), Ok(response)) if response.status() == StatusCode::NOT_MODIFIED => {
                    if validation::confirms(&Map(&old.head.headers), &Map(response.headers())) {
                        self.renew(fetch, old, response.headers(), requested_ms);
                        return None;
                    }
                    // The 304 is for another response than the stored one, so fetch again without conditions.
                    requested_ms = self.0.clock.now_ms();
                }
                _ => break answer,
            }
        };
        match (answer, old) {
            (Ok(response), Some(old))
                if is_fault(response.status()) && self.outlives(fetch, &old, Fault::Error) =>
            {
                fetch.finish(FetchResult::Stored(
                    old,
                    ReuseReason::StaleIfError(response.status().as_u16()),
                ));
            }
            (Ok(response), _) => return self.receive(fetch, response, options, requested_ms),
            (
                Err(Failure::Unreachable | Failure::Disconnected | Failure::Late | Failure::Busy),
                Some(old),
            ) if self.outlives(fetch, &old, Fault::Disconnected) => {
                fetch.finish(FetchResult::Stored(old, ReuseReason::Disconnected));
            }
            (Err(failure), _) => fetch.finish(FetchResult::Failed(failure)),
        }
        None
    }

    /// Whether a stale response may be served although the origin failed. If so, the edge backs off from the origin.
    fn outlives(&self, fetch: &Fetch, old: &Stored, fault: Fault) -> bool {
        let now_ms = self.0.clock.now_ms();
        let outlives = old.cache_policy.outlives(fault, now_ms);
        if outlives {
            old.back_off(now_ms + BACKOFF_MS);
            fetch.is_stored.store(!fetch.is_invalidated(), Ordering::Relaxed);
        }
        outlives
    }

    /// Stores a response again that the origin has confirmed (RFC 9111 §4.3.4).
    fn renew(
        &self,
        fetch: &Arc<Fetch>,
        old: &Arc<Stored>,
        confirmed: &HeaderMap,
        requested_ms: i64,
    ) {
        let mut headers = old.head.headers.clone();
        // Both describe the moment at which the response first arrived.
        headers.remove(header::AGE);
        headers.remove(header::DATE);
        let fields = Map(confirmed);
        for name in confirmed.keys().filter(|name| validation::replaces(name.as_str(), &fields)) {
            headers.remove(name);
            for value in confirmed.get_all(name) {
                headers.append(name, value.clone());
            }
        }
        let status = old.head.status;
        let kept = self.check_storable(fetch, status, &headers, requested_ms);
        let cache_policy = kept.unwrap_or(old.cache_policy);
        fetch.withhold(&headers);
        let head = Head::new(status, headers, true);
        let stored = Arc::new(Stored::new(head, cache_policy, old.body.clone()));
        match kept {
            Ok(_) => self.store(fetch, Arc::clone(&stored)),
            Err(refusal) if refusal.is_of_request() => {}
            Err(_) => self.keep(fetch, || _ = self.0.store.remove(fetch.key.path())),
        }
        let how = kept.map_or_else(
            |why| ReuseReason::ValidatedForOne(why.word()),
            |_| ReuseReason::Validated,
        );
        fetch.finish(FetchResult::Stored(stored, how));
    }

    /// Changes the store, unless a purge has invalidated the fetch.
    fn keep(&self, fetch: &Fetch, keep: impl FnOnce()) {
        self.0.fetches.keep(fetch, keep);
        self.count_bytes();
    }

    fn check_storable(
        &self,
        fetch: &Fetch,
        status: StatusCode,
        headers: &HeaderMap,
        requested_ms: i64,
    ) -> Result<CachePolicy, Refusal> {
        let request = policy::Request {
            method: Method::GET.as_str(),
            path: fetch.key.path(),
            fields: &Map(&fetch.request_headers),
        };
        let answer = policy::Response { status: status.as_u16(), fields: &Map(headers) };
        let exchange = self.0.clock.exchange(requested_ms);
        let keep = |exchange| policy::keep(&self.0.rules, &request, &answer, exchange);
        let is_fresh = |cache_policy: CachePolicy| cache_policy.is_fresh(exchange.answered_ms);
        let kept = keep(exchange);
        // The response is stale on arrival, but would be fresh if this clock agreed with `Date`.
        if kept.map_or_else(|why| why == Refusal::Useless, |cache_policy| !is_fresh(cache_policy))
            && let Some(calendar_ms) = date_ms(headers)
            && exchange.calendar_ms - calendar_ms >= SKEW_MS
            && keep(Exchange { calendar_ms, ..exchange }).is_ok_and(is_fresh)
        {
            fetch.detail.get_or_init(|| "origin-clock-behind");
        }
        if let Err(refusal) = kept
            && let word = refusal_word(refusal, &answer)
            && word != refusal.word()
        {
            fetch.detail.get_or_init(|| word);
        }
        kept
    }

    /// Takes a new response: for all waiters if it may be stored, else for the leader.
    fn receive(
        &self,
        fetch: &Arc<Fetch>,
        answer: Response<Awaited>,
        options: FetchOptions,
        requested_ms: i64,
    ) -> Option<Storable> {
        let length = answer.body().size_hint().exact();
        // After `If-Range`, a part may lack fields that the whole has (RFC 9110 §15.3.7).
        let is_all = answer.status() == StatusCode::PARTIAL_CONTENT
            && !fetch.request_headers.contains_key(header::IF_RANGE)
            && length
                .and_then(whole_range)
                .is_some_and(|all| answer.headers().get(header::CONTENT_RANGE) == Some(&all));
        let status = if is_all { StatusCode::OK } else { answer.status() };
        let kept = self.check_storable(fetch, status, answer.headers(), requested_ms);
        let fits = length.is_none_or(|length| length <= self.0.object_bytes_max);
        // A body that ends with the connection may have been cut off without any sign.
        let has_end = length.is_some() || answer.headers().contains_key(header::TRANSFER_ENCODING);
        let why = match kept {
            Ok(cache_policy) if fits && has_end => {
                let (mut parts, body) = answer.into_parts();
                if is_all {
                    parts.headers.remove(header::CONTENT_RANGE);
                }
                fetch.withhold(&parts.headers);
                let head = Head::new(status, parts.headers, true);
                let mut buffer = self.0.memory.buffer();
                let has_room = length.is_none_or(|length| buffer.reserve(length as usize));
                if !has_room {
                    fetch.detail.get_or_init(|| "no-room");
                }
                // The address may be marked because its last body, without a length too, grew too large.
                let is_likely = length.is_some() || options.private_until_ms.is_none();
                let is_announced = has_room && is_likely && !fetch.is_invalidated();
                let fill = Fill::new(length, buffer);
                let streaming =
                    Arc::new(Streaming { head, cache_policy, fill, has_room, is_announced });
                fetch.finish(FetchResult::Streaming(Arc::clone(&streaming)));
                return Some((streaming, body));
            }
            Ok(_) if has_end => "too-large",
            Ok(_) => "no-length",
            Err(refusal) => fetch.detail.get().copied().unwrap_or(refusal.word()),
        };
        let is_of_request = kept.is_err_and(Refusal::is_of_request);
        if !is_of_request && !is_fault(answer.status()) {
            // The mark outlasts the next response. Otherwise long polls would wait for each other.
            let now_ms = self.0.clock.now_ms();
            let until_ms = now_ms + PRIVATE_MS + (now_ms - requested_ms);
            if options.private_until_ms.is_none_or(|old_ms| until_ms - old_ms >= PRIVATE_STEP_MS) {
                let is_relayed = kept.is_err_and(|refusal| refusal.word() == why)
                    && relay::body_length(status.as_u16(), &Map(answer.headers())).is_some();
                self.mark_private(fetch, until_ms, is_relayed);
            }
        }
        fetch.finish_private(answer, why);
        None
    }

    /// Marks an address as private, so that its requests are not coalesced for a while.
    pub(super) fn mark_private(&self, fetch: &Fetch, until_ms: i64, is_relayed: bool) {
        self.keep(fetch, || self.0.store.insert_private(fetch.key.clone(), until_ms, is_relayed));
    }

    /// Stores a fetch's response, unless a purge has invalidated the fetch.
    pub(super) fn store(&self, fetch: &Fetch, stored: Arc<Stored>) {
        self.keep(fetch, || {
            self.0.store.insert(&fetch.key, &fetch.request_headers, stored);
            fetch.is_stored.store(true, Ordering::Relaxed);
        });
    }
}

/// The value of `Date`, in milliseconds since the epoch.
fn date_ms(answer: &HeaderMap) -> Option<i64> {
    let date = httpdate::parse_http_date(answer.get(header::DATE)?.to_str().ok()?).ok()?;
    date.duration_since(UNIX_EPOCH).ok()?.as_millis().try_into().ok()
}

/// The request with the validators of what is stored, if any can confirm it for this request.
fn with_conditions(rules: &Rules, request: &HeaderMap, old: &Stored) -> Option<HeaderMap> {
    if !validation::can_confirm(old.head.status.as_u16()) {
        return None;
    }
    let mut conditional = None;
    for (name, value) in
        validation::conditions_for(rules, &Map(request), &Map(&old.head.headers), &old.cache_policy)
    {
        conditional
            .get_or_insert_with(|| request.clone())
            .insert(name, HeaderValue::from_bytes(value).ok()?);
    }
    conditional
}

/// Errors for which a stale response may stand in (RFC 5861 §4).
pub(super) fn is_fault(status: StatusCode) -> bool {
    matches!(status.as_u16(), 500 | 502 | 503 | 504)
}
