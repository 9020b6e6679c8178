//! Status and header fields of a response, as every client gets them.

use std::fmt::Write;
use std::time::SystemTime;

use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, header};
use http_cache::policy::{CacheStatus, withheld};

use super::fields::{Map, strip_connection};

/// `Cache-Status` (RFC 9211).
pub const CACHE_STATUS: HeaderName = HeaderName::from_static("cache-status");

/// The head of a response that is kept, or on its way to a client.
#[derive(Debug, Clone)]
pub struct Head {
    /// Its status.
    pub status: StatusCode,
    /// Its header fields. `Cache-Status` is a placeholder that each response fills in, and so is `Age` if present.
    pub headers: HeaderMap,
    /// The members of `Cache-Status` from upstream caches.
    upstream_status: Box<str>,
}

impl Head {
    /// Takes the origin's head without its hop-by-hop fields. With `is_stored`, also removes the fields that the origin
    /// forbids caches to store.
    pub fn new(status: StatusCode, mut headers: HeaderMap, is_stored: bool) -> Self {
        strip_connection(&mut headers);
        if is_stored {
            let withheld: Vec<_> = withheld(&Map(&headers))
                .filter_map(|name| HeaderName::from_bytes(name).ok())
                .collect();
            for name in withheld {
                headers.remove(name);
            }
        }
        if is_stored && !headers.contains_key(header::DATE) {
            // A recipient gives a response a date if it has none (RFC 9110 §6.6.1).
            let now = httpdate::fmt_http_date(SystemTime::now());
            headers.extend(HeaderValue::try_from(now).map(|now| (header::DATE, now)));
        }
        let mut upstream_status = String::new();
        // A head that is built from an earlier one has an empty placeholder there.
        for line in headers.get_all(&CACHE_STATUS).into_iter().filter(|line| !line.is_empty()) {
            upstream_status.push_str(line.to_str().unwrap_or_default());
            upstream_status.push_str(", ");
        }
        headers.insert(CACHE_STATUS, HeaderValue::from_static(""));
        Self { status, headers, upstream_status: upstream_status.into() }
    }

    /// The fields as lines, but for `Age`. The last one is `Cache-Status`, up to this cache's member.
    pub fn lines(&self) -> Box<[u8]> {
        let mut parts = Vec::new();
        for (name, value) in &self.headers {
            if name != header::AGE && name != CACHE_STATUS {
                parts.extend([name.as_str().as_bytes(), b": ", value.as_bytes(), b"\r\n"]);
            }
        }
        parts.extend([b"cache-status: ", self.upstream_status.as_bytes()]);
        parts.concat().into()
    }

    /// Converts the head into one response's fields, with this cache's member of `Cache-Status`.
    pub fn into_answer(mut self, cache: &str, cache_status: &CacheStatus) -> HeaderMap {
        self.headers
            .insert(CACHE_STATUS, cache_status_header(&self.upstream_status, cache, cache_status));
        self.headers
    }

    /// A copy of the fields for one response, with this cache's member of `Cache-Status`.
    pub fn answer(&self, cache: &str, cache_status: &CacheStatus, age_s: Option<u64>) -> HeaderMap {
        let mut headers = self.clone().into_answer(cache, cache_status);
        if let (Some(age_s), Some(age)) = (age_s, headers.get_mut(header::AGE)) {
            *age = HeaderValue::from(age_s);
        }
        headers
    }
}

/// The value of `Cache-Status`: the members of upstream caches, then this cache's.
pub fn cache_status_header(
    upstream_status: &str,
    cache: &str,
    cache_status: &CacheStatus,
) -> HeaderValue {
    let mut value = String::with_capacity(upstream_status.len() + cache.len() + 64);
    value.push_str(upstream_status);
    value.push_str(cache);
    // Writing to a string does not fail, and the cache's name was validated as a flag.
    let _ = write!(value, "{cache_status}");
    HeaderValue::from_maybe_shared(bytes::Bytes::from(value))
        .unwrap_or(HeaderValue::from_static("faultline"))
}
