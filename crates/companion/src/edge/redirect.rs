//! Addresses in an answer that name the origin itself, which clients may not reach. They are rewritten to
//! the site that the client asked for, as by nginx's `proxy_redirect`.

use std::str::from_utf8;

use axum::http::{HeaderMap, HeaderValue, header};

/// A scheme, and a host with its port if it has one.
type Base<'a> = (&'a str, &'a str);

/// Rewrites `Location`, `Content-Location` and `Refresh`.
pub fn rewrite(answer: &mut HeaderMap, origin: Base<'_>, site: Base<'_>) {
    for name in [header::LOCATION, header::CONTENT_LOCATION, header::REFRESH] {
        let Some(value) = answer.get_mut(&name) else { continue };
        let Ok(text) = from_utf8(value.as_bytes()) else { continue };
        // The characters before the address in `5; url='…'`. Neither scheme begins with one of these.
        let is_before =
            |sign| name == header::REFRESH && "0123456789.;, \turlURL='\"".contains(sign);
        let address = text.trim_start_matches(is_before);
        let before = &text[..text.len() - address.len()];
        if let Some(moved) = moved(address, origin, site)
            && let Ok(moved) = HeaderValue::from_bytes([before, &moved].concat().as_bytes())
        {
            *value = moved;
        }
    }
}

fn moved(address: &str, origin: Base<'_>, site: Base<'_>) -> Option<String> {
    let (scheme, rest) = address.split_once("//")?;
    let (host, path) = rest.split_at(rest.find(['/', '?', '#', '\'', '"']).unwrap_or(rest.len()));
    let usual = if origin.0 == "https" { ":443" } else { ":80" };
    let own = origin.1.trim_end_matches(usual);
    if !host.trim_end_matches(usual).eq_ignore_ascii_case(own) {
        return None;
    }
    let has_port = own.contains(':') && !own.ends_with(']');
    let scheme = scheme.to_ascii_lowercase();
    let scheme = match scheme.strip_suffix(':') {
        None if scheme.is_empty() => site.0,
        // Applications put the forwarded scheme before their own host.
        Some(scheme) if scheme == origin.0 || scheme == site.0 => site.0,
        // The application asks for TLS. Without a port, the address would be another server's.
        Some("https") if has_port => "https",
        _ => return None,
    };
    Some(format!("{scheme}://{}{path}", site.1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_origins_own_address_is_rewritten() {
        for (origin, scheme, address, wanted) in [
            ("app:81", "http", "http://app:81/a?b#c", Some("http://edge/a?b#c")),
            ("app:81", "https", "HTTP://App:81", Some("https://edge")),
            ("app:81", "http", "//app:81?a", Some("http://edge?a")),
            ("app:81", "http", "https://app:81/", Some("https://edge/")),
            ("app:80", "http", "http://app/", Some("http://edge/")),
            ("app", "https", "https://app/", Some("https://edge/")),
            ("app", "http", "https://app/", None),
            ("app:81", "http", "http://app:810/", None),
            ("app", "http", "http://app.example/", None),
            ("app", "http", "http://app@other/", None),
            ("app", "http", "/login?next=http://app/", None),
        ] {
            let moved = moved(address, ("http", origin), (scheme, "edge"));
            assert_eq!(moved.as_deref(), wanted, "{address}");
        }
    }

    #[test]
    fn an_address_in_utf_8_is_rewritten_too() {
        let location = HeaderValue::from_bytes("http://app/menü".as_bytes()).unwrap();
        let mut answer = HeaderMap::from_iter([(header::LOCATION, location)]);
        rewrite(&mut answer, ("http", "app"), ("http", "edge"));
        assert_eq!(answer[header::LOCATION], "http://edge/menü");
    }
}
