//! The fast path of most requests: a plain GET that a fresh response answers in full. Its head is written from text
//! that the store holds, without a map of fields for the request or the response.

use std::sync::Arc;

use axum::http::StatusCode;
use http_cache::policy::{CacheStatus, Fields, Reuse};
use httparse::Request;

use super::fields::Lines;
use super::stored::Stored;
use super::{Edge, Outcome};

/// Fields that give a request a body, or may change the shape of its answer.
const GENERAL_PATH_FIELDS: [&str; 9] = [
    "content-length",
    "expect",
    "if-match",
    "if-modified-since",
    "if-none-match",
    "if-unmodified-since",
    "range",
    "transfer-encoding",
    "upgrade",
];

impl Edge {
    /// The response for a plain hit, whose head is then in `head`. Any other request takes the general path, which
    /// finds stored responses too. So do all requests while a listener wants events.
    pub(super) fn hit(
        &self,
        request: &Request<'_, '_>,
        is_trusted: bool,
        head: &mut Vec<u8>,
    ) -> Option<Arc<Stored>> {
        let fields = Lines(request.headers);
        let is_plain = (request.method, request.version) == (Some("GET"), Some(1))
            && fields.lines("host").count() == 1
            && fields.lines("connection").all(|line| line.eq_ignore_ascii_case(b"keep-alive"))
            && GENERAL_PATH_FIELDS.iter().all(|name| fields.first(name).is_none());
        if !is_plain || self.0.reporter.has_listeners() {
            return None;
        }
        let site = self.site(&fields, is_trusted)?;
        let stored = self.0.store.get(&site, request.path?, &fields)?;
        let now_ms = self.0.clock.now_ms();
        if stored.head.status != StatusCode::OK
            || stored.cache_policy.reuse(&self.directives(&fields), now_ms) != Reuse::Fresh
        {
            return None;
        }
        let cache_status = CacheStatus {
            left_s: Some(stored.cache_policy.left_s(now_ms)),
            ..CacheStatus::default()
        };
        stored.write_head(head, &self.0.name, &cache_status, now_ms);
        self.0.reporter.metrics().answered(Outcome::of(&cache_status));
        Some(stored)
    }
}
