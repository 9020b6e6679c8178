//! Who may change something at the edge: a client with the token. If none was set, also this
//! companion's own page, on the machine on which it runs.

use axum::extract::Request;
use axum::http::{HeaderMap, StatusCode, header};
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use super::Refusal;
use crate::error::ServeError;
use crate::socket::{Origins, Peer};

/// Log filters name this target, so it does not follow the module's path.
const LOG_TARGET: &str = "companion::edge_desk::access";

/// Random bytes of a token of our own.
const TOKEN_BYTES: usize = 16;

/// The token, and the origins whose pages may call the API.
#[derive(Debug)]
pub struct Access {
    /// The token's digest. Digests have a fixed length, so a comparison does not reveal the token's length.
    token: [u8; 32],
    /// Whether the operator chose the token, and so knows it.
    is_set: bool,
    origins: Origins,
}

impl Access {
    /// Takes the configured token, or generates one and logs it.
    ///
    /// # Errors
    ///
    /// When the system has no random bytes.
    pub fn new(set: Option<&str>, origins: Origins) -> Result<Self, ServeError> {
        let made = match set {
            Some(_) => String::new(),
            None => {
                let mut bytes = [0; TOKEN_BYTES];
                getrandom::fill(&mut bytes)?;
                let token: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
                tracing::info!(target: LOG_TARGET, %token, "made a token for changes at the edge");
                token
            }
        };
        let token = digest(set.unwrap_or(&made).as_bytes());
        Ok(Self { token, is_set: set.is_some(), origins })
    }

    /// Whether a request may purge and publish.
    ///
    /// # Errors
    ///
    /// The refusal, with its reason.
    pub fn may_change(&self, request: &Request) -> Result<(), Refusal> {
        let headers = request.headers();
        self.may_read(headers)?;
        if self.has_token(headers) || (!self.is_set && is_own_local_page(request)) {
            return Ok(());
        }
        let why = if self.is_set {
            "this needs the token of --edge-token, as in Authorization: Bearer TOKEN"
        } else {
            "this needs the token that the companion wrote to its log when it started, as in \
             Authorization: Bearer TOKEN"
        };
        Err(Refusal(StatusCode::UNAUTHORIZED, why.to_owned()))
    }

    fn has_token(&self, headers: &HeaderMap) -> bool {
        let token = headers.get(header::AUTHORIZATION).and_then(bearer);
        token.is_some_and(|token| digest(token).ct_eq(&self.token).into())
    }

    /// Whether a request may read. Pages of other origins may not: a browser would send their requests from its user's
    /// address, inside the user's network.
    ///
    /// # Errors
    ///
    /// The refusal, with its reason.
    pub fn may_read(&self, headers: &HeaderMap) -> Result<(), Refusal> {
        // With a read, browsers may omit `Origin`, but they send `Sec-Fetch-Site`.
        let is_cross_site = headers.get("sec-fetch-site").is_some_and(|site| site == "cross-site");
        if is_cross_site && !headers.contains_key(header::ORIGIN) {
            let why = "pages of other sites may not use this edge".to_owned();
            return Err(Refusal(StatusCode::FORBIDDEN, why));
        }
        // An attacker's domain may resolve to this server. Its page then counts as ours, and may
        // read the response (DNS rebinding).
        if !headers.contains_key(header::ORIGIN)
            && !self.origins.is_known_host(headers)
            && !self.has_token(headers)
        {
            let why = "use the IP address of this machine or localhost, or start the companion \
                       with --allow-origin and the address that you use";
            return Err(Refusal(StatusCode::FORBIDDEN, why.to_owned()));
        }
        self.origins.check(headers).map_err(|why| Refusal(StatusCode::FORBIDDEN, why))
    }
}

/// Whether the companion's own page sent this, from this machine. Its origin has already been checked.
fn is_own_local_page(request: &Request) -> bool {
    let is_loopback = |Peer(peer): &Peer| peer.ip().to_canonical().is_loopback();
    let headers = request.headers();
    let is_page = headers.contains_key(header::ORIGIN)
        || headers.get("sec-fetch-site").is_some_and(|site| site == "same-origin");
    is_page && request.extensions().get().is_some_and(is_loopback)
}

fn bearer(value: &axum::http::HeaderValue) -> Option<&[u8]> {
    let (scheme, token) = value.as_bytes().split_at_checked("Bearer ".len())?;
    scheme.eq_ignore_ascii_case(b"Bearer ").then_some(token)
}

fn digest(token: &[u8]) -> [u8; 32] {
    Sha256::digest(token).into()
}

#[cfg(test)]
mod tests {
    use axum::body::Body;

    use super::*;

    fn may(set: Option<&str>, peer: &str, fields: &[(&str, &str)]) -> Result<(), u16> {
        let access = Access::new(set, Origins::new(Vec::new())).unwrap();
        let mut request = Request::new(Body::empty());
        request.extensions_mut().insert(Peer(peer.parse().unwrap()));
        let headers = request.headers_mut();
        headers.insert(header::HOST, "127.0.0.1:3000".parse().unwrap());
        for (name, value) in fields {
            let name: axum::http::HeaderName = name.parse().unwrap();
            headers.insert(name, value.parse().unwrap());
        }
        access.may_change(&request).map_err(|Refusal(status, _)| status.as_u16())
    }

    const HERE: &str = "127.0.0.1:40000";
    const AWAY: &str = "192.0.2.1:40000";
    const OWN: (&str, &str) = ("origin", "http://127.0.0.1:3000");

    #[test]
    fn the_token_opens_and_nothing_like_it() {
        assert_eq!(may(Some("secret"), AWAY, &[("authorization", "Bearer secret")]), Ok(()));
        assert_eq!(may(Some("secret"), AWAY, &[("authorization", "bearer secret"), OWN]), Ok(()));
        for wrong in ["Bearer secre", "Bearer secrets", "Bearer ", "Basic secret", "secret", "B"] {
            assert_eq!(may(Some("secret"), HERE, &[("authorization", wrong)]), Err(401), "{wrong}");
        }
    }

    #[test]
    fn the_own_page_needs_none_on_this_machine_where_none_was_set() {
        assert_eq!(may(None, HERE, &[OWN]), Ok(()));
        assert_eq!(may(None, "[::ffff:127.0.0.1]:40000", &[OWN]), Ok(()));
        assert_eq!(may(None, HERE, &[]), Err(401), "a program is no page");
        assert_eq!(may(None, AWAY, &[OWN]), Err(401));
        assert_eq!(may(Some("secret"), HERE, &[OWN]), Err(401));
    }

    #[test]
    fn strange_pages_do_not_even_get_to_the_token() {
        let token = ("authorization", "Bearer secret");
        assert_eq!(
            may(Some("secret"), HERE, &[token, ("origin", "https://evil.example")]),
            Err(403)
        );
        assert_eq!(may(Some("secret"), HERE, &[token, ("sec-fetch-site", "cross-site")]), Err(403));
        assert_eq!(may(None, HERE, &[("origin", "null")]), Err(403));
    }

    #[test]
    fn a_name_that_leads_here_opens_nothing() {
        let access = Access::new(Some("secret"), Origins::new(vec!["http://pc:3000".to_owned()]));
        let access = access.unwrap();
        let may = |host: &str, token: &str| {
            let mut headers = HeaderMap::new();
            headers.insert(header::HOST, host.parse().unwrap());
            headers.insert(header::AUTHORIZATION, token.parse().unwrap());
            headers.insert("sec-fetch-site", "same-origin".parse().unwrap());
            access.may_read(&headers).is_ok()
        };
        for own in ["127.0.0.1:3000", "[::1]:3000", "192.0.2.1", "localhost:3000", "pc:3000"] {
            assert!(may(own, "none"), "{own}");
        }
        for strange in ["evil.example:3000", "127.0.0.1.evil.example", "localhost.evil.example", ""]
        {
            assert!(!may(strange, "none"), "{strange}");
            assert!(may(strange, "Bearer secret"), "{strange}");
        }
    }
}
