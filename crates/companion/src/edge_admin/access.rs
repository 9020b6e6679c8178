//! Who may use the addresses below `/edge/`: a client with the token. A client on this machine reads without it. If no
//! token was set, the companion's own page on this machine may also change something.

use axum::extract::Request;
use axum::http::{HeaderMap, StatusCode, header};
use sha2::{Digest, Sha256};
use subtle::ConstantTimeEq;

use super::Refusal;
use super::local::is_local;
use crate::error::ServeError;
use crate::proxies::Proxies;
use crate::socket::Origins;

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
    proxies: Proxies,
}

impl Access {
    /// Takes the configured token, or generates one and logs it.
    ///
    /// # Errors
    ///
    /// When the system has no random bytes.
    pub fn new(set: Option<&str>, origins: Origins, proxies: Proxies) -> Result<Self, ServeError> {
        let made = match set {
            Some(_) => String::new(),
            None => {
                let mut bytes = [0; TOKEN_BYTES];
                getrandom::fill(&mut bytes)?;
                let token: String = bytes.iter().map(|byte| format!("{byte:02x}")).collect();
                tracing::info!(target: LOG_TARGET, %token, "made a token for the addresses below /edge/");
                token
            }
        };
        let token = digest(set.unwrap_or(&made).as_bytes());
        Ok(Self { token, is_set: set.is_some(), origins, proxies })
    }

    /// Whether a request may read. Pages of other origins may not: a browser would send their requests from its user's
    /// address, inside the user's network.
    ///
    /// # Errors
    ///
    /// The refusal, with its reason.
    pub fn may_read(&self, request: &Request) -> Result<(), Refusal> {
        let headers = request.headers();
        // With a read, browsers may omit `Origin`, but they send `Sec-Fetch-Site`.
        let is_cross_site = headers.get("sec-fetch-site").is_some_and(|site| site == "cross-site");
        if is_cross_site && !headers.contains_key(header::ORIGIN) {
            let why = "pages of other sites may not use this edge".to_owned();
            return Err(Refusal(StatusCode::FORBIDDEN, why));
        }
        self.origins.check(headers).map_err(|why| Refusal(StatusCode::FORBIDDEN, why))?;
        self.needs_token(headers, is_local(request, &self.proxies))
    }

    /// Whether a request may purge and publish.
    ///
    /// # Errors
    ///
    /// The refusal, with its reason.
    pub fn may_change(&self, request: &Request) -> Result<(), Refusal> {
        self.may_read(request)?;
        // A reader without the token is on this machine.
        let headers = request.headers();
        let is_page = headers.contains_key(header::ORIGIN)
            || headers.get("sec-fetch-site").is_some_and(|site| site == "same-origin");
        self.needs_token(headers, is_page && !self.is_set)
    }

    fn needs_token(&self, headers: &HeaderMap, is_exempt: bool) -> Result<(), Refusal> {
        let token = headers.get(header::AUTHORIZATION).and_then(bearer);
        if is_exempt || token.is_some_and(|token| digest(token).ct_eq(&self.token).into()) {
            return Ok(());
        }
        let source = if self.is_set {
            "of --edge-token"
        } else {
            "that the companion wrote to its log when it started"
        };
        let why = format!("this needs the token {source}, as in Authorization: Bearer TOKEN");
        Err(Refusal(StatusCode::UNAUTHORIZED, why))
    }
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
    use super::super::local::tests::{AWAY, HERE, request};
    use super::*;

    fn may(set: Option<&str>, peer: &str, fields: &[(&str, &str)]) -> Result<(), u16> {
        let access = Access::new(set, Origins::new(Vec::new()), Proxies::default()).unwrap();
        access.may_change(&request(peer, fields)).map_err(|Refusal(status, _)| status.as_u16())
    }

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
}
