//! Adapters through which the cache policy reads header fields.

use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use http_cache::policy::{Fields, passing};
use httparse::Header;

/// The fields of a message.
pub struct Map<'a>(pub &'a HeaderMap);

impl Fields for Map<'_> {
    fn lines<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a [u8]> {
        self.0.get_all(name).into_iter().map(HeaderValue::as_bytes)
    }
}

/// The fields of a message, borrowed from the bytes that were read.
pub struct Lines<'a>(pub &'a [Header<'a>]);

impl Fields for Lines<'_> {
    fn lines<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a [u8]> {
        self.0.iter().filter(|line| line.name.eq_ignore_ascii_case(name)).map(|line| line.value)
    }
}

/// Removes the hop-by-hop fields.
pub fn strip_connection(fields: &mut HeaderMap) {
    // Looked up once, and not for each field.
    let connection: Vec<_> =
        fields.get_all(header::CONNECTION).iter().map(|line| ("connection", line)).collect();
    let is_stripped =
        |name: &&HeaderName| passing::is_for_one_connection(name.as_str(), &connection);
    let strip: Vec<HeaderName> = fields.keys().filter(is_stripped).cloned().collect();
    for name in strip {
        fields.remove(name);
    }
}
