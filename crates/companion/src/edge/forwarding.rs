//! What the origin learns of a client: its address, and the *site*, which is the scheme and host that it
//! asked for. Applications build links of the site, so it is a part of every key in the store.
//!
//! A site also has a line for each field that is [`Passed`]. The origin's fields are written from these lines, so the
//! origin sees no value that the key lacks.

use std::net::IpAddr;
use std::str::from_utf8;

use axum::http::{HeaderMap, HeaderName, HeaderValue, header};
use http_cache::policy::{Fields, passing};

use crate::proxies::forwarded_entries;

/// The field with the site's host.
pub const HOST: HeaderName = HeaderName::from_static("x-forwarded-host");
const PROTO: HeaderName = HeaderName::from_static("x-forwarded-proto");
const FOR: HeaderName = HeaderName::from_static("x-forwarded-for");

/// Fields that applications trust to come from a proxy, in addition to `X-Forwarded-*`. Through them a client could
/// impersonate another client, or poison the cache.
const PROXY_FIELDS: [&str; 8] = [
    "forwarded",
    "true-client-ip",
    "x-host",
    "x-http-host-override",
    "x-original-host",
    "x-original-url",
    "x-real-ip",
    "x-rewrite-url",
];

/// Fields that the edge must read from every client.
const CLIENT_FIELDS: [&str; 8] =
    ["authorization", "cache-control", "cdn-loop", "cookie", "expect", "host", "range", "via"];

/// Whether only a proxy may send this field.
pub fn is_proxy_field(name: &str) -> bool {
    // CGI and its successors treat `_` and `-` as the same.
    if name.contains('_') {
        return is_proxy_field(&name.replace('_', "-"));
    }
    name.starts_with("x-forwarded") || PROXY_FIELDS.contains(&name)
}

/// The further fields that the origin gets from trusted proxies, and from no other client. There are none by default,
/// because a proxy passes on a client's fields unless it sets them itself.
#[derive(Debug, Default)]
pub struct Passed(Vec<HeaderName>);

impl Passed {
    /// These fields, without those that the edge always writes.
    pub fn new(names: impl Iterator<Item = HeaderName>) -> Self {
        let mut names: Vec<_> =
            names.filter(|name| ![FOR, PROTO, HOST, header::FORWARDED].contains(name)).collect();
        names.sort_by(|one, other| one.as_str().cmp(other.as_str()));
        names.dedup();
        Self(names)
    }

    /// Reads the name of such a field.
    ///
    /// # Errors
    /// When it is no name, or HTTP itself depends on that field.
    pub fn name(text: &str) -> Result<HeaderName, &'static str> {
        let name: HeaderName =
            text.trim().parse().map_err(|_| "write a header's name, such as X-Forwarded-Prefix")?;
        let text = name.as_str();
        if text.contains('*') {
            return Err("name each header in full, as in X-Forwarded-Prefix,X-Forwarded-Port");
        }
        let is_of_http = passing::is_for_one_connection(text, &[("connection", b"")])
            || ["accept", "content-", "if-"].iter().any(|start| text.starts_with(start))
            || CLIENT_FIELDS.contains(&text);
        if is_of_http {
            return Err(
                "the edge handles this header itself: name one that your proxy sets, such as X-Forwarded-Prefix",
            );
        }
        Ok(name)
    }

    /// Whether a request's own field of this name stays away from the origin.
    pub(super) fn replaces(&self, name: &str) -> bool {
        let dashed = |byte| if byte == b'_' { b'-' } else { byte };
        is_proxy_field(name)
            || self
                .0
                .iter()
                .any(|own| own.as_str().bytes().map(dashed).eq(name.bytes().map(dashed)))
    }

    /// Appends a line for each value. A value has no line break, and each of its bytes becomes one character.
    fn append(&self, request: &impl Fields, site: &mut String) {
        for name in self.0.iter().map(HeaderName::as_str) {
            for value in request.lines(name) {
                site.extend(["\n", name, ":"]);
                site.extend(value.iter().copied().map(char::from));
            }
        }
    }
}

/// The field of a line that [`Passed::append`] wrote.
fn passed_field(line: &str) -> Option<(HeaderName, HeaderValue)> {
    let (name, value) = line.split_once(':')?;
    let bytes: Vec<u8> = value.chars().filter_map(|letter| letter.try_into().ok()).collect();
    Some((name.parse().ok()?, bytes.try_into().ok()?))
}

/// The site of a request, such as `https://example.org`; none where its host is not valid. A client of
/// HTTP/1.0 may name no host.
pub fn site(request: &impl Fields, is_trusted: bool, passed: &Passed) -> Option<String> {
    let from_proxy = |field, parameter| {
        is_trusted
            .then(|| forwarded_entries(request, field, parameter).find(|entry| !entry.is_empty()))?
    };
    let is_secure = from_proxy("x-forwarded-proto", "proto")
        .is_some_and(|proto| ["https", "wss"].iter().any(|own| proto.eq_ignore_ascii_case(own)));
    let host = from_proxy("x-forwarded-host", "host")
        .or(from_utf8(request.first("host").unwrap_or_default()).ok())?;
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b".:-_~%[]".contains(&byte);
    let mut site = [if is_secure { "https://" } else { "http://" }, host].concat();
    site.make_ascii_lowercase();
    if is_trusted {
        passed.append(request, &mut site);
    }
    host.bytes().all(is_allowed).then_some(site)
}

/// Scheme and host of a site. The host may be empty.
pub fn split(site: &str) -> (&str, &str) {
    let base = site.split_once('\n').map_or(site, |(base, _)| base);
    base.split_once(':').map_or(("", ""), |(scheme, rest)| (scheme, rest.trim_start_matches('/')))
}

/// The fields for a connection's latest request. The next one mostly needs the same.
#[derive(Debug, Default)]
pub struct Forwarding {
    site: String,
    route: Vec<IpAddr>,
    fields: Vec<(HeaderName, HeaderValue)>,
}

impl Forwarding {
    /// Replaces the request's proxy fields with those that the edge has verified.
    pub fn declare(
        &mut self,
        request: &mut HeaderMap,
        site: &str,
        route: Vec<IpAddr>,
        passed: &Passed,
    ) {
        let claimed: Vec<_> =
            request.keys().filter(|name| passed.replaces(name.as_str())).cloned().collect();
        for name in claimed {
            request.remove(name);
        }
        for (name, value) in self.fields(site, route) {
            request.append(name, value.clone());
        }
    }

    /// The fields that name this site and route.
    pub fn fields(&mut self, site: &str, route: Vec<IpAddr>) -> &[(HeaderName, HeaderValue)] {
        if self.site != site || self.route != route {
            *self = Self { fields: fields(site, &route), site: site.to_owned(), route };
        }
        &self.fields
    }
}

fn fields(site: &str, route: &[IpAddr]) -> Vec<(HeaderName, HeaderValue)> {
    let (proto, host) = split(site);
    let node = |hop: &IpAddr| match hop {
        IpAddr::V4(hop) => format!("for={hop}"),
        IpAddr::V6(hop) => format!("for=\"[{hop}]\""),
    };
    let mut standard = route.first().map_or_else(|| "for=unknown".to_owned(), node);
    standard.extend([";proto=", proto]);
    if !host.is_empty() {
        standard.extend([";host=\"", host, "\""]);
    }
    for hop in route.iter().skip(1) {
        standard.extend([", ", &node(hop)]);
    }
    let hops = route.iter().map(ToString::to_string).collect::<Vec<_>>().join(", ");
    [(FOR, &*hops), (PROTO, proto), (HOST, host), (header::FORWARDED, &standard)]
        .into_iter()
        .filter(|(_, value)| !value.is_empty())
        .filter_map(|(name, value)| Some((name, value.parse().ok()?)))
        .chain(site.split('\n').skip(1).filter_map(passed_field))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_field_that_frames_or_selects_a_message_cannot_be_named() {
        for name in
            ["Host", "Content-Length", "Transfer-Encoding", "Connection", "Range", "X-*", "a: b"]
        {
            assert!(Passed::name(name).is_err(), "{name}");
        }
    }
}
