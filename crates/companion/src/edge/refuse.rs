//! Answers that the edge gives by itself: refusals and errors.

use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use bytes::Bytes;
use http_cache::policy::{CacheStatus, Fault, Forwarded};

use super::events::FAILED;
use super::fetch::reason;
use super::head::{CACHE_STATUS, cache_status_header};
use super::origin::Failure;
use super::stored::response;
use super::{Answer, Body, ClientRequest, Edge};

impl Edge {
    /// Refuses a request without contacting the origin.
    pub(super) fn refuse(&self, status: StatusCode) -> Answer {
        let text = match status {
            StatusCode::NOT_IMPLEMENTED => "this edge does not forward CONNECT and TRACE\n",
            StatusCode::PAYLOAD_TOO_LARGE => "the request’s body is too large for this edge\n",
            StatusCode::GATEWAY_TIMEOUT => {
                "no response is stored, and the request asks for a stored one (only-if-cached)\n"
            }
            StatusCode::SERVICE_UNAVAILABLE => "too many WebSockets are open through this edge\n",
            _ => "the path must begin with /, and the request must have one valid Host header\n",
        };
        self.error_response(status, text.to_owned(), Forwarded::Bypass)
    }

    /// The error response for a failed request to the origin.
    pub(super) fn fail(&self, failure: Failure, why: Forwarded) -> Answer {
        let status = match failure {
            Failure::Unreachable | Failure::Disconnected | Failure::NotSwitched(_) => {
                StatusCode::BAD_GATEWAY
            }
            Failure::Late => StatusCode::GATEWAY_TIMEOUT,
            Failure::TooLarge => StatusCode::PAYLOAD_TOO_LARGE,
            Failure::Malformed => StatusCode::BAD_REQUEST,
            Failure::Loop => StatusCode::LOOP_DETECTED,
            Failure::Busy | Failure::Shed => StatusCode::SERVICE_UNAVAILABLE,
            Failure::Fault(status) => status,
        };
        let upstreams = &self.0.origin.upstreams;
        let refusal = matches!(failure, Failure::Unreachable)
            .then(|| upstreams.iter().find_map(|upstream| upstream.refusal()))
            .flatten();
        self.error_response(
            status,
            refusal.map_or_else(|| failure.to_string(), str::to_owned) + "\n",
            why,
        )
    }

    /// Ends a request's wait, because its connection is needed: with a stale response if the origin allows one.
    pub(super) fn shed(&self, request: ClientRequest<'_>, uses_store: bool) -> Answer {
        if !request.method.is_safe() {
            // The origin may have carried it out, and 503 would invite a retry.
            let text = format!("{}\n", Failure::Shed);
            return self.error_response(StatusCode::GATEWAY_TIMEOUT, text, Forwarded::Method);
        }
        if !uses_store {
            return self.fail(Failure::Shed, Forwarded::Bypass);
        }
        let now_ms = self.0.clock.now_ms();
        let found = self.0.store.find(request.site, request.path.as_str(), request.headers, now_ms);
        match &found.stored {
            Some(stored) if stored.cache_policy.outlives(Fault::Disconnected, now_ms) => {
                self.serve(stored, request, Some("overloaded"))
            }
            _ => self.fail(Failure::Shed, reason(&found, now_ms)),
        }
    }

    fn error_response(&self, status: StatusCode, text: String, why: Forwarded) -> Answer {
        let cache_status =
            CacheStatus { forwarded: Some(why), detail: Some(FAILED), ..CacheStatus::default() };
        let mut headers = HeaderMap::new();
        let plain = HeaderValue::from_static("text/plain; charset=utf-8");
        headers.insert(header::CONTENT_TYPE, plain);
        headers.insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
        headers.insert(CACHE_STATUS, cache_status_header("", &self.0.name, &cache_status));
        let response = response(status, headers, Body::Whole(Bytes::from(text)));
        Answer { response, cache_status, age_s: None, fetch: None }
    }
}
