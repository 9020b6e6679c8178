//! Whether a client is on the companion's machine. A loopback connection alone does not show that: a reverse proxy on
//! this machine connects from there for all its visitors, and so does a browser for a page whose domain resolves to
//! 127.0.0.1 (DNS rebinding).

use axum::extract::Request;
use axum::http::{HeaderValue, Version, header};
use url::{Host, Url};

use crate::edge::forwarding::is_proxy_field;
use crate::proxies::Proxies;
use crate::socket::Peer;

/// Whether a request came over loopback, and nothing in it shows a proxy or another host.
pub fn is_local(request: &Request, proxies: &Proxies) -> bool {
    let is_direct =
        |Peer(peer): &Peer| peer.ip().to_canonical().is_loopback() && !proxies.trusts(peer.ip());
    let is_local_field = |name: &str, value| match name {
        // Trunk's development server sends these two, for a page on this machine.
        "host" | "x-forwarded-host" => names_this_machine("http://", value),
        "x-forwarded-proto" => true,
        "origin" => names_this_machine("", value),
        "via" => false,
        // CDNs have headers of their own for the client's address, such as `CF-Connecting-IP`.
        name => !is_proxy_field(name) && !name.ends_with("-ip"),
    };
    request.extensions().get().is_some_and(is_direct)
        // A bare `proxy_pass` of nginx rewrites `Host` and adds no header. Only its HTTP/1.0 can show it.
        && request.version() != Version::HTTP_10
        && request.headers().contains_key(header::HOST)
        && request.headers().iter().all(|(name, value)| is_local_field(name.as_str(), value))
}

fn names_this_machine(scheme: &str, value: &HeaderValue) -> bool {
    let url = value.to_str().ok().and_then(|text| Url::parse(&[scheme, text].concat()).ok());
    url.as_ref().and_then(Url::host).is_some_and(|host| match host {
        Host::Domain(name) => name == "localhost",
        Host::Ipv4(address) => address.is_loopback() || address.is_unspecified(),
        Host::Ipv6(address) => address.is_loopback() || address.is_unspecified(),
    })
}

#[cfg(test)]
pub(super) mod tests {
    use axum::body::Body;
    use axum::http::HeaderName;

    use super::*;

    pub const HERE: &str = "127.0.0.1:40000";
    pub const AWAY: &str = "192.0.2.1:40000";

    pub fn request(peer: &str, fields: &[(&str, &str)]) -> Request {
        let mut request = Request::new(Body::empty());
        request.extensions_mut().insert(Peer(peer.parse().unwrap()));
        for (name, value) in [("host", "127.0.0.1:3000")].iter().chain(fields) {
            request
                .headers_mut()
                .insert(name.parse::<HeaderName>().unwrap(), value.parse().unwrap());
        }
        request
    }

    fn is_local_with(fields: &[(&str, &str)]) -> bool {
        is_local(&request(HERE, fields), &Proxies::default())
    }

    #[test]
    fn a_client_on_this_machine_is_local_also_behind_trunk() {
        for host in ["127.0.0.1", "[::1]:3000", "LOCALHOST:3000", "0.0.0.0:80"] {
            assert!(is_local_with(&[("host", host)]), "{host}");
        }
        assert!(is_local_with(&[
            ("x-forwarded-host", "127.0.0.1:8080"),
            ("x-forwarded-proto", "http"),
            ("origin", "http://127.0.0.1:8080"),
        ]));
    }

    #[test]
    fn any_sign_of_a_proxy_or_another_host_makes_a_client_remote() {
        for field in [
            ("host", "chat.example.org"),
            ("host", "192.0.2.1:3000"),
            ("host", "127.0.0.1.evil.example"),
            ("host", "localhost.evil.example"),
            ("host", ""),
            ("origin", "https://chat.example.org"),
            ("x-forwarded-host", "chat.example.org"),
            ("x-forwarded-host", "localhost, chat.example.org"),
            ("x-forwarded-for", "127.0.0.1"),
            ("forwarded", "for=192.0.2.1"),
            ("x-real-ip", "192.0.2.1"),
            ("cf-connecting-ip", "192.0.2.1"),
            ("via", "1.1 proxy"),
        ] {
            assert!(!is_local_with(&[field]), "{field:?}");
        }
        let (none, mut old) = (Proxies::default(), request(HERE, &[]));
        assert!(!is_local(&request(AWAY, &[]), &none));
        for trusted in ["true", "127.0.0.1"] {
            assert!(!is_local(&old, &Proxies(vec![trusted.parse().unwrap()])), "{trusted}");
        }
        *old.version_mut() = Version::HTTP_10;
        assert!(!is_local(&old, &none));
    }
}
