//! `/edge/fetch`: sends a request to the edge on behalf of a page, which may not read the edge itself, and returns the
//! whole result. The request leaves the process only through the edge, which contacts only its origin.

use std::time::Instant;

use axum::Json;
use axum::extract::State;
use axum::http::uri::PathAndQuery;
use axum::http::{HeaderMap, HeaderName, HeaderValue, Method, StatusCode, Uri, header};
use axum::response::IntoResponse;
use http_body_util::BodyExt;
use http_cache::protocol::Fetched;
use sha2::{Digest, Sha256};
use tokio::time::timeout;

use super::{Admin, NO_STORE, Refusal};
use crate::edge::Kept;

/// Header fields that a request may name.
const FIELDS_MAX: usize = 16;
/// The most bytes that are read of a body. The digest covers only those.
const BYTES_MAX: u64 = 64 * 1024 * 1024;
/// How much of a text body is returned.
const TEXT_BYTES_MAX: usize = 8 * 1024;

/// For a client that sends none. Many sites refuse a request without `User-Agent` or `Accept`.
const USER_AGENT: &str = concat!("faultline/", env!("CARGO_PKG_VERSION"));

const USAGE: &str = "name the path to fetch, as in /edge/fetch?path=/pages/news, and write ? and & \
                     in it as %3F and %26. Add header fields as in &field=accept-language: fr";

/// Fetches with GET, or with POST and no body.
pub async fn fetch(
    State(Admin(admin)): State<Admin>,
    method: Method,
    uri: Uri,
    client: HeaderMap,
) -> Result<impl IntoResponse, Refusal> {
    let parsed = parse_query(uri.query().unwrap_or_default());
    let mut request = parsed.ok_or_else(|| Refusal(StatusCode::BAD_REQUEST, USAGE.to_owned()))?;
    let _permit = admin.fetching.try_acquire().map_err(|_| {
        let why = "too many fetches are running: try again later".to_owned();
        Refusal(StatusCode::SERVICE_UNAVAILABLE, why)
    })?;
    *request.method_mut() = if method == Method::POST { method } else { Method::GET };
    if let Ok(host) = HeaderValue::from_str(&admin.address.to_string()) {
        request.headers_mut().entry(header::HOST).or_insert(host);
    }
    request.headers_mut().entry(header::USER_AGENT).or_insert_with(|| {
        client.get(header::USER_AGENT).cloned().unwrap_or(HeaderValue::from_static(USER_AGENT))
    });
    request.headers_mut().entry(header::ACCEPT).or_insert(HeaderValue::from_static("*/*"));
    let start = Instant::now();
    let elapsed_us = || u64::try_from(start.elapsed().as_micros()).unwrap_or(u64::MAX);
    let (head, mut body) = admin.edge.ask(request).await.into_parts();
    let first_byte_us = elapsed_us();
    let (mut digest, mut bytes, mut text) = (Sha256::new(), 0, Vec::new());
    let read = async {
        loop {
            match body.frame().await {
                None => break true,
                Some(Ok(frame)) if bytes < BYTES_MAX => {
                    let part = frame.into_data().unwrap_or_default();
                    digest.update(&part);
                    bytes += part.len() as u64;
                    text.extend_from_slice(&part[..part.len().min(TEXT_BYTES_MAX - text.len())]);
                }
                Some(_) => break false,
            }
        }
    };
    // A stream may never end.
    let is_whole = timeout(admin.origin_timeout, read).await.unwrap_or(false);
    let whole_us = elapsed_us();
    let is_kept = head.extensions.get().is_some_and(Kept::get);
    let fields = head.headers.iter().map(|(name, value)| {
        let mut value = String::from_utf8_lossy(value.as_bytes()).into_owned();
        if name == "cache-status" && !is_kept {
            // The header was written before the body came. This edge's entry is the last one.
            let own = value.split_off(value.rfind(',').unwrap_or(0));
            value += &own.replace("; stored", "");
        }
        (name.to_string(), value)
    });
    let fetched = Fetched {
        status: head.status.as_u16(),
        fields: fields.collect(),
        bytes,
        is_whole,
        is_kept,
        sha256: digest.finalize().iter().map(|byte| format!("{byte:02x}")).collect(),
        text: text_prefix(&text),
        first_byte_us,
        whole_us,
    };
    Ok(([NO_STORE], Json(fetched)))
}

/// The request that a query describes: a path within the edge, and header fields.
fn parse_query(query: &str) -> Option<axum::http::Request<()>> {
    let mut request = axum::http::Request::new(());
    let mut path = None;
    for (name, value) in form_urlencoded::parse(query.as_bytes()) {
        match &*name {
            "path" if path.is_none() && value.starts_with('/') => {
                path = Some(PathAndQuery::try_from(&*value).ok()?);
            }
            "field" if request.headers().len() < FIELDS_MAX => {
                let (name, value) = value.split_once(':')?;
                let name = HeaderName::from_bytes(name.trim().as_bytes()).ok()?;
                let value = HeaderValue::from_bytes(value.trim().as_bytes()).ok()?;
                request.headers_mut().append(name, value);
            }
            _ => return None,
        }
    }
    *request.uri_mut() = Uri::from(path?);
    Some(request)
}

/// The bytes as text, without a last character that the size limit has cut; `None` if they are not UTF-8.
fn text_prefix(bytes: &[u8]) -> Option<String> {
    match std::str::from_utf8(bytes) {
        Ok(text) => Some(text.to_owned()),
        Err(error) if error.error_len().is_none() => {
            std::str::from_utf8(&bytes[..error.valid_up_to()]).ok().map(str::to_owned)
        }
        Err(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_query_names_a_path_within_the_edge_and_fields() {
        let request =
            parse_query("path=/a%3Fb%26c&field=Accept-Language:%20fr&field=range:bytes=0-3")
                .unwrap();
        assert_eq!(request.uri(), "/a?b&c");
        assert_eq!(request.headers()["accept-language"], "fr");
        assert_eq!(request.headers()["range"], "bytes=0-3");
        assert_eq!(parse_query("path=/&field=dish:cr%C3%AApe").unwrap().headers()["dish"], "crêpe");
    }

    #[test]
    fn what_leads_elsewhere_or_splits_a_field_is_refused() {
        let many = "path=/&".to_owned() + &"field=a:b&".repeat(FIELDS_MAX + 1);
        for query in [
            "",
            "path=",
            "path=http://evil.example/",
            "path=evil.example",
            "path=/a&path=/b",
            "path=/a%0d%0aHost:%20b",
            "path=/a&field=x:a%0d%0ay:%20z",
            "path=/a&field=nothing",
            "path=/a&url=/b",
            &many,
        ] {
            assert!(parse_query(query).is_none(), "{query}");
        }
        // Two slashes begin a path here, and no name of a host.
        assert_eq!(parse_query("path=//evil.example/").unwrap().uri().host(), None);
    }

    #[test]
    fn text_is_cut_between_characters_and_bytes_are_none() {
        assert_eq!(text_prefix("für".as_bytes()).as_deref(), Some("für"));
        assert_eq!(text_prefix(&"für".as_bytes()[..2]).as_deref(), Some("f"));
        assert_eq!(text_prefix(b"f\xff\xff"), None);
    }
}
