//! Logins that hold for a connection and not for a request: NTLM, Negotiate and Kerberos (RFC 4559).
//!
//! The origin takes every later request on such a connection for the same user's. So that connection is *pinned*
//! to the client's connection and ends with it, and no request on it uses the store.

use std::sync::{Arc, Mutex};

use axum::http::StatusCode;
use http_cache::policy::Fields;
use hyper::client::conn::http1::SendRequest;

use super::upload::Upload;
use super::upstream::Upstream;
use crate::sync::lock;

/// The beginnings of the names of these schemes. `nego` covers `Negotiate` and `Nego2`.
const SCHEMES: [&[u8]; 3] = [b"kerberos", b"nego", b"ntlm"];
/// Fields by which a proxy shows itself.
const PROXY_FIELDS: [&str; 4] = ["forwarded", "via", "x-forwarded-for", "x-real-ip"];

/// The slot for the origin connection that is pinned to one client's connection.
#[derive(Debug, Clone, Default)]
pub struct Pinned(Arc<Mutex<Option<PinnedConnection>>>);

#[derive(Debug)]
struct PinnedConnection {
    upstream: Arc<Upstream>,
    sender: SendRequest<Upload>,
}

impl Pinned {
    /// Whether a request logs a connection in, or follows one that did.
    pub fn takes(&self, request: &impl Fields) -> bool {
        request.members("authorization").any(has_scheme)
            || lock(&self.0).as_ref().is_some_and(|pinned| !pinned.sender.is_closed())
    }

    /// The login of a request, if it has one.
    pub fn login(&self, request: &impl Fields, is_trusted_proxy: bool) -> Option<Login> {
        if !self.takes(request) {
            return None;
        }
        let is_proxied =
            is_trusted_proxy || PROXY_FIELDS.iter().any(|name| request.first(name).is_some());
        // A 401 can follow a complete handshake too. So a proxy's request gets the connection only to continue a
        // handshake.
        if is_proxied && !request.members("authorization").any(has_scheme) {
            *lock(&self.0) = None;
            return None;
        }
        Some(Login { pinned: self.clone(), is_proxied })
    }
}

/// One request's use of the pinned connection.
#[derive(Debug, Clone)]
pub struct Login {
    pinned: Pinned,
    /// Whether a proxy sent it, whose connection may carry another user's request next.
    is_proxied: bool,
}

impl Login {
    /// Whether the pinned connection leads to this origin.
    pub fn is_at(&self, upstream: &Arc<Upstream>) -> bool {
        lock(&self.pinned.0).as_ref().is_some_and(|pinned| Arc::ptr_eq(&pinned.upstream, upstream))
    }

    /// Takes the pinned connection. One to another origin is closed.
    pub fn take(&self, upstream: &Arc<Upstream>) -> Option<SendRequest<Upload>> {
        let pinned = lock(&self.pinned.0).take()?;
        Arc::ptr_eq(&pinned.upstream, upstream).then_some(pinned.sender)
    }

    /// Pins a connection for the client's next request.
    pub fn keep(&self, upstream: &Arc<Upstream>, sender: SendRequest<Upload>) {
        *lock(&self.pinned.0) = Some(PinnedConnection { upstream: Arc::clone(upstream), sender });
    }

    /// Whether the connection stays pinned after this answer. For a proxy it does so only if the handshake may
    /// go on.
    pub fn outlasts(&self, status: StatusCode, answer: &impl Fields) -> bool {
        let has_token = |challenge: &[u8]| has_scheme(challenge) && challenge.contains(&b' ');
        !self.is_proxied
            || (status == StatusCode::UNAUTHORIZED
                && answer.members("www-authenticate").any(has_token))
    }
}

fn has_scheme(value: &[u8]) -> bool {
    SCHEMES
        .iter()
        .any(|name| value.get(..name.len()).is_some_and(|start| start.eq_ignore_ascii_case(name)))
}
