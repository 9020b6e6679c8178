//! Proxies in front of the companion: which are trusted, and what they report about a client.

use std::net::{IpAddr, SocketAddr};
use std::str::{FromStr, from_utf8};

use http_cache::policy::Fields;

/// What one value of `--trust-proxy` names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trust {
    /// The other end of every connection, or of none.
    Peer(bool),
    /// The addresses that share so many leading bits with this one.
    Network(IpAddr, u32),
}

impl FromStr for Trust {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let network = || {
            let mut parts = text.trim().splitn(2, '/');
            let address = address(parts.next()?)?;
            let most = if address.is_ipv4() { 32 } else { 128 };
            let bits = parts.next().map_or(Ok(most), str::parse).ok()?;
            (bits <= most).then_some(Self::Network(address, bits))
        };
        let trust = text.parse().ok().map(Self::Peer).or_else(network);
        trust.ok_or("write an IP address or a network, such as 127.0.0.1 or 10.0.0.0/8")
    }
}

/// The proxies whose headers count.
#[derive(Debug, Clone, Default)]
pub struct Proxies(pub Vec<Trust>);

impl Proxies {
    /// Whether the other end of a connection is one of them.
    pub fn trusts(&self, peer: IpAddr) -> bool {
        self.0.contains(&Trust::Peer(true)) || self.names(peer.to_canonical())
    }

    fn names(&self, address: IpAddr) -> bool {
        self.0.iter().any(|trust| match (*trust, address) {
            (Trust::Network(IpAddr::V4(own), bits), IpAddr::V4(other)) => {
                (own.to_bits() ^ other.to_bits()).leading_zeros() >= bits
            }
            (Trust::Network(IpAddr::V6(own), bits), IpAddr::V6(other)) => {
                (own.to_bits() ^ other.to_bits()).leading_zeros() >= bits
            }
            _ => false,
        })
    }

    /// The addresses that a request has passed, from the client to `peer`. Each proxy appends the address before it. So
    /// entries before the last untrusted address may be forged, and are left out.
    pub fn route(&self, peer: IpAddr, request: &impl Fields) -> Vec<IpAddr> {
        let mut route = vec![peer.to_canonical()];
        if self.trusts(peer) {
            let entries: Vec<_> = forwarded_entries(request, "x-forwarded-for", "for").collect();
            for hop in entries.into_iter().rev().map_while(address) {
                route.push(hop);
                if !self.names(hop) {
                    break;
                }
            }
        }
        route.reverse();
        route
    }
}

/// The entries of a field such as `X-Forwarded-For`, or without it those of its parameter in `Forwarded`
/// (RFC 7239).
pub fn forwarded_entries<'a>(
    request: &'a impl Fields,
    field: &'a str,
    parameter: &'a str,
) -> impl Iterator<Item = &'a str> {
    let is_standard = request.first(field).is_none();
    let lines = request.lines(if is_standard { "forwarded" } else { field });
    // Quotes group nothing: a client could leave one open, and so hide what the proxy appends.
    lines.flat_map(|line| line.split(|byte| *byte == b',')).map(move |entry| {
        let entry = from_utf8(entry).unwrap_or_default().trim();
        if !is_standard {
            return entry;
        }
        let mut pairs = entry.split(';').filter_map(|pair| pair.trim().split_once('='));
        let pair = pairs.find(|(name, _)| name.eq_ignore_ascii_case(parameter));
        pair.map_or("", |(_, value)| value.trim_matches('"'))
    })
}

/// An IP address. Some load balancers write it with a port, or in brackets.
fn address(text: &str) -> Option<IpAddr> {
    let with_port = text.parse::<SocketAddr>().map(|address| address.ip());
    Some(with_port.or_else(|_| text.trim_matches(['[', ']']).parse()).ok()?.to_canonical())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn client(trusted: &str, name: &str, value: &[u8]) -> String {
        let proxies = Proxies(trusted.split(',').map(|one| one.parse().unwrap()).collect());
        proxies.route([10, 0, 0, 1].into(), &[(name, value)])[0].to_string()
    }

    #[test]
    fn the_client_is_the_last_address_that_is_not_trusted() {
        for (trusted, value, wanted) in [
            ("false", "192.0.2.1", "10.0.0.1"),
            ("10.0.0.2,::/0", "192.0.2.1", "10.0.0.1"),
            ("true", "192.0.2.9, 192.0.2.1:4711", "192.0.2.1"),
            ("true", "[2001:db8::1]:4711", "2001:db8::1"),
            ("true", "192.0.2.9, unknown", "10.0.0.1"),
            ("10.0.0.1:80", "::ffff:192.0.2.1", "192.0.2.1"),
            ("10.0.0.0/8, fd00::/8", "192.0.2.9, 192.0.2.1, fd00::1, 10.9.9.9", "192.0.2.1"),
        ] {
            assert_eq!(client(trusted, "x-forwarded-for", value.as_bytes()), wanted, "{value}");
        }
        let standard = br#"for=192.0.2.9, proto=https; For="[2001:db8::1]""#;
        assert_eq!(client("true", "forwarded", standard), "2001:db8::1");
        assert!(["10.0.0.0/33", "proxy", ""].iter().all(|text| text.parse::<Trust>().is_err()));
    }

    #[test]
    fn no_bytes_hide_what_the_proxy_appends() {
        bolero::check!().for_each(|bytes: &[u8]| {
            for (name, own) in [("x-forwarded-for", ", 192.0.2.1"), ("forwarded", ",for=192.0.2.1")]
            {
                assert_eq!(client("true", name, &[bytes, own.as_bytes()].concat()), "192.0.2.1");
            }
        });
    }
}
