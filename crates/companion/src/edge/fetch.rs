//! Fetches from the origin, once for all requests that want the same response.

use std::sync::Arc;

use axum::http::{Method, StatusCode, header};
use http_body::Body as _;
use http_cache::policy::range::{self, Part};
use http_cache::policy::{
    CacheStatus, Fault, Forwarded, RequestDirectives, Reuse, conditional, vary,
};

use super::coalescing::{Coalesce, Fetch, FetchResult, ReuseReason, Role, Streaming};
use super::fields::Map;
use super::origin::Failure;
use super::receive::{FetchOptions, is_fault};
use super::store::Found;
use super::stored::{Stored, not_modified, response, wants_all, whole_range};
use super::upload::Upload;
use super::{Answer, Body, ClientRequest, Edge};

/// How often a request may wait for another's response and find that it cannot use it.
const WAITS_MAX: usize = 3;

impl Edge {
    /// Answers a GET or HEAD that has no fresh response: with a stale one, by joining a fetch that
    /// is under way, or with a fetch of its own.
    pub(super) async fn fetch(&self, request: ClientRequest<'_>) -> Answer {
        let ClientRequest { method, site, path, headers, .. } = request;
        let directives = self.directives(&Map(headers));
        let mut is_personal = false;
        for wait in 0..=WAITS_MAX {
            let now_ms = self.0.clock.now_ms();
            let found = self.0.store.find(site, path.as_str(), headers, now_ms);
            let why = reason(&found, now_ms);
            if let Some(stored) = &found.stored {
                match stored.cache_policy.reuse(&directives, now_ms) {
                    Reuse::Fresh | Reuse::Stale => {
                        return self.serve(stored, request, None);
                    }
                    Reuse::Revalidating => {
                        let stored = Arc::clone(stored);
                        self.refresh(request, found);
                        return self.serve(&stored, request, Some("stale-while-revalidate"));
                    }
                    Reuse::Validate
                        if stored.is_backing_off(now_ms)
                            && stored.cache_policy.outlives(Fault::Disconnected, now_ms) =>
                    {
                        return self.serve(stored, request, Some("origin-failed"));
                    }
                    Reuse::Validate => {}
                }
            }
            if directives.only_if_cached {
                return self.refuse(StatusCode::GATEWAY_TIMEOUT);
            }
            if method == Method::HEAD && found.stored.is_none() {
                return self.pass(request, Upload::default(), why).await;
            }
            let wants_part = found.stored.is_none()
                && headers.contains_key(header::RANGE)
                && !wants_all(headers);
            let private_until_ms = found.private_until_ms;
            let is_private = wants_part || private_until_ms.is_some();
            is_personal |=
                found.stored.as_ref().is_some_and(|stored| stored.cache_policy.is_never_fresh());
            let is_alone = wait == WAITS_MAX
                || is_private
                || is_personal
                || RequestDirectives::of(&Map(headers)).no_store
                || headers.contains_key(header::AUTHORIZATION);
            let coalesce = if is_alone { Coalesce::Never } else { Coalesce::IfFresh(now_ms) };
            match self.join_or_start(request, found, coalesce) {
                None => {}
                Some(Role::Leader(fetch, _waiting)) => {
                    if is_alone {
                        self.fetch_alone(
                            &fetch,
                            request,
                            FetchOptions { is_private, private_until_ms },
                        )
                        .await;
                    } else {
                        self.fetch_shared(&fetch, request);
                    }
                    return self.answer_leader(&fetch, request, why).await;
                }
                Some(Role::Follower(fetch, _waiting)) => {
                    let result = fetch.result().await;
                    is_personal = result.is_personal(self.0.clock.now_ms());
                    if !is_personal
                        && let Some(answer) = self.answer_follower(&fetch, result, request, why)
                    {
                        return answer;
                    }
                }
            }
        }
        // Not reached: the last round joins no fetch, so it leads its own and returns.
        self.fail(Failure::Disconnected, Forwarded::UriMiss)
    }

    /// Joins or starts a fetch; none if the store has changed since this was `found`.
    pub(super) fn join_or_start(
        &self,
        request: ClientRequest<'_>,
        found: Found,
        coalesce: Coalesce,
    ) -> Option<Role> {
        let ClientRequest { site, path, headers, .. } = request;
        self.0.fetches.join_or_start(found.key, headers, coalesce, || {
            let current = self.0.store.find(site, path.as_str(), headers, self.0.clock.now_ms());
            current.stored.as_ref().map(Arc::as_ptr) != found.stored.as_ref().map(Arc::as_ptr)
        })
    }

    /// Answers with what is stored.
    pub(super) fn serve(
        &self,
        stored: &Stored,
        request: ClientRequest<'_>,
        detail: Option<&'static str>,
    ) -> Answer {
        let now_ms = self.0.clock.now_ms();
        let left_s = Some(stored.cache_policy.left_s(now_ms));
        self.answer_stored(
            stored,
            request,
            CacheStatus { left_s, detail, ..CacheStatus::default() },
        )
    }

    fn answer_stored(
        &self,
        stored: &Stored,
        request: ClientRequest<'_>,
        cache_status: CacheStatus,
    ) -> Answer {
        let now_ms = self.0.clock.now_ms();
        let response =
            stored.answer(request.method, request.headers, &self.0.name, &cache_status, now_ms);
        Answer {
            response,
            cache_status,
            age_s: Some(stored.cache_policy.age_s(now_ms)),
            fetch: None,
        }
    }

    /// Revalidates a stored response in the background, unless another request does so already.
    fn refresh(&self, request: ClientRequest<'_>, found: Found) {
        if let Some(Role::Leader(fetch, _)) = self.join_or_start(request, found, Coalesce::Always) {
            self.fetch_shared(&fetch, ClientRequest { interim: None, ..request });
        }
    }

    /// The answer for the request that caused a fetch.
    pub(super) async fn answer_leader(
        &self,
        fetch: &Arc<Fetch>,
        request: ClientRequest<'_>,
        why: Forwarded,
    ) -> Answer {
        let answer = match fetch.result().await {
            FetchResult::Private(_) => fetch
                .take_private()
                .map(|(answer, detail)| self.pass_response(answer, why, Some(detail))),
            result => self.share(fetch, result, request, why, false),
        };
        let Some(mut answer) = answer else {
            return self.fail(Failure::Disconnected, why);
        };
        fetch.complete(answer.response.headers_mut());
        answer
    }

    /// The answer for a request that has joined another's fetch; `None` if it cannot use that
    /// response.
    fn answer_follower(
        &self,
        fetch: &Arc<Fetch>,
        result: FetchResult,
        request: ClientRequest<'_>,
        why: Forwarded,
    ) -> Option<Answer> {
        let fields = match &result {
            // The error's body is private to the leader. Followers get its status without a fetch of their own.
            FetchResult::Private(status) if is_fault(*status) => {
                return Some(self.fail(Failure::Fault(*status), why));
            }
            FetchResult::Private(_) => return None,
            FetchResult::Stored(stored, _) => &stored.head.headers,
            FetchResult::Streaming(streaming) => &streaming.head.headers,
            FetchResult::Failed(_) => return self.share(fetch, result, request, why, true),
        };
        let names = vary::names(&Map(fields));
        let variant = |headers| vary::variant(&Map(headers), &names);
        let is_same =
            names.is_empty() || variant(request.headers) == variant(&fetch.request_headers);
        if is_same { self.share(fetch, result, request, why, true) } else { None }
    }

    /// The answer from a shared fetch; `None` if the start of its body is no longer held.
    fn share(
        &self,
        fetch: &Arc<Fetch>,
        result: FetchResult,
        request: ClientRequest<'_>,
        why: Forwarded,
        is_collapsed: bool,
    ) -> Option<Answer> {
        let detail = fetch.detail.get().copied();
        let cache_status =
            CacheStatus { forwarded: Some(why), is_collapsed, detail, ..CacheStatus::default() };
        let streaming = match result {
            FetchResult::Streaming(streaming) => streaming,
            FetchResult::Stored(stored, how) => {
                let left_s = Some(stored.cache_policy.left_s(self.0.clock.now_ms()));
                let (status, detail) = match how {
                    ReuseReason::Validated => (Some(304), detail),
                    ReuseReason::ValidatedForOne(why) => (Some(304), Some(why)),
                    ReuseReason::StaleIfError(status) => (Some(status), Some("stale-if-error")),
                    ReuseReason::Disconnected => (None, Some("origin-failed")),
                };
                let cache_status = CacheStatus { left_s, status, detail, ..cache_status };
                let answer = self.answer_stored(&stored, request, cache_status);
                return Some(Answer { fetch: Some(Arc::clone(fetch)), ..answer });
            }
            FetchResult::Failed(failure) => return Some(self.fail(failure, why)),
            FetchResult::Private(_) => return None,
        };
        let Streaming { head, cache_policy, fill, is_announced, .. } = &*streaming;
        let reader = fill.join(fetch.clients.join())?;
        let cache_status = CacheStatus { is_stored: *is_announced, ..cache_status };
        let age_s = cache_policy.age_s(self.0.clock.now_ms());
        let mut headers = head.answer(&self.0.name, &cache_status, Some(age_s));
        let (request_fields, fields) = (Map(request.headers), Map(&head.headers));
        let is_ok = head.status == StatusCode::OK;
        let is_range_of_all = |length: &u64| {
            is_ok
                && conditional::is_same_range(&request_fields, &fields)
                && range::of(&request_fields, *length) == Part::Bytes(0..*length)
        };
        let all = reader.size_hint().exact().filter(is_range_of_all).and_then(whole_range);
        let response = if is_ok && conditional::is_not_modified(&request_fields, &fields) {
            not_modified(headers)
        } else if request.method == Method::HEAD {
            response(head.status, headers, Body::default())
        } else if let Some(all) = all {
            headers.insert(header::CONTENT_RANGE, all);
            response(StatusCode::PARTIAL_CONTENT, headers, Body::Shared(reader))
        } else {
            response(head.status, headers, Body::Shared(reader))
        };
        Some(Answer { response, cache_status, age_s: None, fetch: Some(Arc::clone(fetch)) })
    }
}

/// Why a request goes to the origin.
pub(super) fn reason(found: &Found, now_ms: i64) -> Forwarded {
    match &found.stored {
        Some(stored) if stored.cache_policy.is_fresh(now_ms) => Forwarded::Request,
        Some(_) => Forwarded::Stale,
        None if found.varies => Forwarded::VaryMiss,
        None => Forwarded::UriMiss,
    }
}
