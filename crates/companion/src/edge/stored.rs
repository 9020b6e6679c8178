//! A stored response, and the responses that are built from it.

use std::io::Write;
use std::sync::atomic::{AtomicI64, Ordering};

use axum::http::{HeaderMap, HeaderValue, Method, Response, StatusCode, header};
use bytes::Bytes;
use http_cache::policy::range::{self, Part};
use http_cache::policy::{CachePolicy, CacheStatus, conditional};

use super::body::Body;
use super::fields::Map;
use super::head::Head;

/// The overhead of a header field in bytes: its place in the map, and the allocations of its name and value.
const FIELD_BYTES: usize = 200;

/// A whole response.
#[derive(Debug)]
pub struct Stored {
    /// Status and fields.
    pub head: Head,
    /// Its freshness rules.
    pub cache_policy: CachePolicy,
    /// Its body.
    pub body: Bytes,
    /// [`Head::lines`], written once for all hits.
    lines: Box<[u8]>,
    /// Until when the edge does not contact the origin, because it has just failed.
    backoff_until_ms: AtomicI64,
}

impl Stored {
    /// Keeps a response.
    pub fn new(mut head: Head, cache_policy: CachePolicy, body: Bytes) -> Self {
        if head.status != StatusCode::NO_CONTENT {
            head.headers.insert(header::CONTENT_LENGTH, HeaderValue::from(body.len()));
        }
        head.headers.entry(header::AGE).or_insert(HeaderValue::from_static("0"));
        // The values are slices of the buffer that they were read into, and would keep all of it.
        for value in head.headers.values_mut() {
            if let Ok(copy) = HeaderValue::from_bytes(value.as_bytes()) {
                *value = copy;
            }
        }
        Self {
            lines: head.lines(),
            head,
            cache_policy,
            body,
            backoff_until_ms: AtomicI64::new(i64::MIN),
        }
    }

    /// What it takes in memory, about.
    pub fn bytes(&self) -> usize {
        let fields = self.head.headers.iter();
        let fields = fields.map(|(name, value)| name.as_str().len() + value.len() + FIELD_BYTES);
        size_of::<Self>() + self.body.len() + self.lines.len() + fields.sum::<usize>()
    }

    /// Backs off from the origin until then.
    pub fn back_off(&self, until_ms: i64) {
        self.backoff_until_ms.store(until_ms, Ordering::Relaxed);
    }

    /// Whether the origin failed just now.
    pub fn is_backing_off(&self, now_ms: i64) -> bool {
        now_ms < self.backoff_until_ms.load(Ordering::Relaxed)
    }

    /// Replaces `out` by the head of an answer with status 200 and the whole body.
    pub fn write_head(
        &self,
        out: &mut Vec<u8>,
        cache: &str,
        cache_status: &CacheStatus,
        now_ms: i64,
    ) {
        out.clear();
        out.extend_from_slice(b"HTTP/1.1 200 OK\r\n");
        out.extend_from_slice(&self.lines);
        // Writing to memory does not fail.
        let _ = write!(
            out,
            "{cache}{cache_status}\r\nage: {}\r\n\r\n",
            self.cache_policy.age_s(now_ms)
        );
    }

    /// Answers a GET or HEAD: with the whole response, a range, or 304.
    pub fn answer(
        &self,
        method: &Method,
        request: &HeaderMap,
        cache: &str,
        cache_status: &CacheStatus,
        now_ms: i64,
    ) -> Response<Body> {
        let mut headers =
            self.head.answer(cache, cache_status, Some(self.cache_policy.age_s(now_ms)));
        let mut status = self.head.status;
        let mut body = self.body.clone();
        // Conditions and ranges apply only to a response that would have been 200 (RFC 9110 §13.2.1).
        if status == StatusCode::OK && has_range_or_condition(request) {
            let (request_fields, stored) = (Map(request), Map(&self.head.headers));
            if conditional::is_not_modified(&request_fields, &stored) {
                return not_modified(headers);
            }
            let length = body.len() as u64;
            let is_get =
                method == Method::GET && conditional::is_same_range(&request_fields, &stored);
            match if is_get { range::of(&request_fields, length) } else { Part::Whole } {
                Part::Whole => {}
                Part::Outside => {
                    status = StatusCode::RANGE_NOT_SATISFIABLE;
                    body = Bytes::new();
                    insert_range(&mut headers, &format!("bytes */{length}"), 0);
                }
                Part::Bytes(part) => {
                    status = StatusCode::PARTIAL_CONTENT;
                    let value = format!("bytes {}-{}/{length}", part.start, part.end - 1);
                    body = body.slice(part.start as usize..part.end as usize);
                    insert_range(&mut headers, &value, body.len());
                }
            }
        }
        let body = if method == Method::HEAD { Body::default() } else { Body::Whole(body) };
        response(status, headers, body)
    }
}

/// Whether a request has a range or a condition.
fn has_range_or_condition(request: &HeaderMap) -> bool {
    request.keys().any(|name| {
        name == header::RANGE || name == header::IF_NONE_MATCH || name == header::IF_MODIFIED_SINCE
    })
}

/// Whether a request asks for all of a body as a range, as browsers do for a video.
pub fn wants_all(request: &HeaderMap) -> bool {
    request.get(header::RANGE).is_some_and(|range| range == "bytes=0-")
        && !request.contains_key(header::IF_RANGE)
}

/// The `Content-Range` of a part that is all of a body.
pub fn whole_range(length: u64) -> Option<HeaderValue> {
    format!("bytes 0-{}/{length}", length.checked_sub(1)?).try_into().ok()
}

fn insert_range(headers: &mut HeaderMap, value: &str, length: usize) {
    if let Ok(value) = HeaderValue::from_str(value) {
        headers.insert(header::CONTENT_RANGE, value);
    }
    headers.insert(header::CONTENT_LENGTH, HeaderValue::from(length));
}

/// A 304 with the fields of the response that the client has (RFC 9110 §15.4.5).
pub fn not_modified(mut headers: HeaderMap) -> Response<Body> {
    headers.remove(header::CONTENT_LENGTH);
    headers.remove(header::CONTENT_TYPE);
    response(StatusCode::NOT_MODIFIED, headers, Body::default())
}

/// Puts a response together.
pub fn response(status: StatusCode, headers: HeaderMap, body: Body) -> Response<Body> {
    let mut response = Response::new(body);
    *response.status_mut() = status;
    *response.headers_mut() = headers;
    response
}
