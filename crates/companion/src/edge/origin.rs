//! The client side of the edge: requests to an origin.

use std::error::Error;
use std::iter::successors;
use std::net::SocketAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::http::uri::{Authority, PathAndQuery, Scheme};
use axum::http::{
    HeaderMap, HeaderName, HeaderValue, Method, Request, Response, StatusCode, Uri, header,
};
use http_body::Body as _;
use hyper::body::Incoming;
use hyper::ext::on_informational;
use thiserror::Error;
use tokio::time::timeout;

use super::body::Awaited;
use super::upload::Upload;
use super::upstream::{Connect, Lease, Upstream};
use super::{ClientRequest, Map, forwarding, is_websocket, redirect};

/// Loop detection of content delivery networks (RFC 8586).
const CDN_LOOP: HeaderName = HeaderName::from_static("cdn-loop");
/// A request that has passed more edges than this counts as a loop.
const HOPS_MAX: usize = 8;

/// Fields that override the method of a POST. On a read they would change the response, but are not in the cache key.
pub const METHOD_OVERRIDES: [&str; 3] =
    ["x-http-method", "x-http-method-override", "x-method-override"];

/// Why there is no response from the origin.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum Failure {
    /// The origin could not be reached, so the request was not sent.
    #[error("the origin cannot be reached")]
    Unreachable,
    /// It closed the connection, or sent something that is not HTTP.
    #[error("the origin closed the connection, or its answer is not valid HTTP")]
    Disconnected,
    /// It ignored a request for a WebSocket.
    #[error("the edge asked its origin for a WebSocket, but got an ordinary answer: {0}")]
    NotSwitched(StatusCode),
    /// It took too long.
    #[error("the origin did not answer in time")]
    Late,
    /// The request has been here before.
    #[error("the request runs in a loop: the origin forwards it to this edge again")]
    Loop,
    /// The request's body is larger than this edge takes.
    #[error("the request’s body is too large for this edge")]
    TooLarge,
    /// The request's body broke off, or breaks the rules of HTTP.
    #[error("the request’s body is malformed or incomplete")]
    Malformed,
    /// No permit for the request became free.
    #[error("too many requests to the origin at once: try again later")]
    Busy,
    /// The edge ended the wait, because another client needed the connection.
    #[error("the origin has not answered yet, and the edge has too many open connections")]
    Shed,
    /// It answered a coalesced request with this error.
    #[error("the origin answered with an error: {0}")]
    Fault(StatusCode),
}

/// A text is no address of an origin.
#[derive(Debug, Error)]
#[error(
    "write only scheme, host and port, without a login or a path, such as http://127.0.0.1:8080 \
     or https://example.org"
)]
pub struct NoAddress;

/// The address of an origin: scheme, host and port.
#[derive(Debug, Clone)]
pub struct Address {
    scheme: Scheme,
    authority: Authority,
}

impl std::str::FromStr for Address {
    type Err = NoAddress;

    fn from_str(text: &str) -> Result<Self, NoAddress> {
        let parts = text.trim().parse::<Uri>().map_err(|_| NoAddress)?.into_parts();
        let is_bare = parts.path_and_query.is_none_or(|path| path == "/");
        match (parts.scheme, parts.authority) {
            (Some(scheme), Some(authority))
                if is_bare
                    && (scheme == Scheme::HTTP || scheme == Scheme::HTTPS)
                    && !authority.as_str().contains('@')
                    && is_host_and_port(&authority) =>
            {
                Ok(Self { scheme, authority })
            }
            _ => Err(NoAddress),
        }
    }
}

impl TryFrom<SocketAddr> for Address {
    type Error = NoAddress;

    fn try_from(address: SocketAddr) -> Result<Self, NoAddress> {
        format!("http://{address}").parse()
    }
}

impl std::fmt::Display for Address {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "{}://{}", self.scheme, self.authority)
    }
}

impl Address {
    /// Host and port, as a value of `Host`.
    pub(super) fn host(&self) -> HeaderValue {
        self.authority.as_str().parse().expect("an authority has only visible characters")
    }
}

/// The client side of the edge: it writes requests for origins, and checks their answers.
#[derive(Debug)]
pub struct Origin {
    /// The servers, at least one.
    pub upstreams: Vec<Arc<Upstream>>,
    /// `CDN-Loop` and `Via`. The first has a number that tells this edge from others of its name.
    pub signature: [(HeaderName, HeaderValue); 2],
    /// How long the origin may be silent.
    pub patience: Duration,
    /// Whether the origin gets the client's `Host`.
    pub keeps_host: bool,
}

impl Origin {
    /// A client for these servers, which names the edge in `Via` and `CDN-Loop`.
    pub fn new(
        upstreams: Vec<Arc<Upstream>>,
        name: &str,
        patience: Duration,
        keeps_host: bool,
    ) -> Self {
        let number = getrandom::u32().unwrap_or(std::process::id());
        let [own, via] = [format!("{name};edge={number:08x}"), format!("1.1 {name}")]
            .map(|text| text.parse().unwrap_or(HeaderValue::from_static("1.1 faultline")));
        Self { upstreams, signature: [(CDN_LOOP, own), (header::VIA, via)], patience, keeps_host }
    }

    /// Builds the request to the origin from a client's request.
    fn request(
        &self,
        upstream: &Upstream,
        client_request: ClientRequest<'_>,
        body: Upload,
    ) -> Request<Upload> {
        let is_read = client_request.method == Method::GET || client_request.method == Method::HEAD;
        let mut headers = client_request.headers.clone();
        // The site's host is in the cache key, so the origin must see that one and no other.
        let kept = self.keeps_host.then(|| client_request.headers.get(forwarding::HOST)).flatten();
        headers.insert(header::HOST, kept.unwrap_or(&upstream.host).clone());
        for name in client_request.headers.keys() {
            if name == header::EXPECT || (is_read && METHOD_OVERRIDES.contains(&name.as_str())) {
                headers.remove(name);
            }
        }
        // The framing comes from the body itself. With a wrong length, the origin would wait for more bytes, or read
        // the next request as the rest of this one.
        let had_length = headers.remove(header::CONTENT_LENGTH).is_some();
        match body.size_hint().exact() {
            Some(0) if is_read || !had_length => {}
            Some(length) => _ = headers.insert(header::CONTENT_LENGTH, length.into()),
            None => {
                headers.insert(header::TRANSFER_ENCODING, HeaderValue::from_static("chunked"));
            }
        }
        for (name, value) in &self.signature {
            headers.append(name, value.clone());
        }
        let mut request = Request::new(body);
        *request.method_mut() = client_request.method.clone();
        *request.uri_mut() = client_request.path.clone().into();
        *request.headers_mut() = headers;
        if let Some(interim) = client_request.interim.cloned() {
            on_informational(&mut request, move |hint| interim.send(hint.status(), hint.headers()));
        }
        request
    }

    /// Asks the only origin.
    ///
    /// # Errors
    ///
    /// If there is no permit for the request, no response, or none in time.
    pub(super) async fn ask(
        &self,
        client_request: ClientRequest<'_>,
        mut body: Upload,
    ) -> Result<Response<Awaited>, Failure> {
        let may_resend = client_request.method.is_idempotent() && body.is_end_stream();
        let lease = self.upstreams[0].lease(Connect::Kept, client_request.login).await?;
        self.send(lease, client_request, &mut body, may_resend).await
    }

    /// The status of a health check. It needs no permit, so that a busy edge does not mark its origin as unhealthy.
    ///
    /// # Errors
    ///
    /// When there is no answer.
    pub async fn check(&self, at: usize, path: &PathAndQuery) -> Result<StatusCode, Failure> {
        let (upstream, headers) = (&self.upstreams[at], &HeaderMap::new());
        let client_request = ClientRequest {
            method: &Method::GET,
            site: "",
            path,
            headers,
            interim: None,
            login: None,
        };
        let request = self.request(upstream, client_request, Upload::default());
        let answer = upstream.connect().await?.send_request(request).await;
        Ok(answer.map_err(|_| Failure::Disconnected)?.status())
    }

    /// Sends a request and waits for the head of the response. The timeout restarts while the upload makes progress.
    ///
    /// An origin may close an idle connection just when it is reused. The request then gets a new one if it
    /// was not sent yet, or with `may_resend` (RFC 9112 §9.3.1). The other idle ones may be closed as well.
    ///
    /// # Errors
    ///
    /// When there is no answer, or none in time. After [`Failure::Unreachable`], `body` is still unread.
    pub(super) async fn send(
        &self,
        mut lease: Lease,
        client_request: ClientRequest<'_>,
        body: &mut Upload,
        may_resend: bool,
    ) -> Result<Response<Awaited>, Failure> {
        let mut upload = body.progress();
        loop {
            let (mut sender, is_first) = match lease.sender.take() {
                Some(sender) => (sender, true),
                None => (lease.upstream.connect().await?, false),
            };
            let request = self.request(&lease.upstream, client_request, std::mem::take(body));
            let answer = {
                let mut answer = pin!(sender.try_send_request(request));
                loop {
                    match timeout(self.patience, &mut answer).await {
                        Ok(answer) => break answer,
                        Err(_) if upload.has_moved() => {}
                        Err(_) => return Err(Failure::Late),
                    }
                }
            };
            let mut error = match answer {
                Ok(response) => {
                    lease.sender = Some(sender);
                    return self.accept(response, client_request, lease);
                }
                Err(error) => error,
            };
            match (error.take_message(), error.into_error()) {
                (Some(unsent), _) if is_first => *body = unsent.into_body(),
                (_, error) if is_first && may_resend && !error.is_parse() && !error.is_user() => {}
                (_, error) => {
                    let origin = &lease.upstream.address;
                    tracing::debug!(%error, %origin, "the origin did not answer");
                    return Err(upload_failure(&error).unwrap_or(Failure::Disconnected));
                }
            }
        }
    }

    /// Checks the head of an answer, and points its redirects at the client's site.
    fn accept(
        &self,
        mut response: Response<Incoming>,
        client_request: ClientRequest<'_>,
        mut lease: Lease,
    ) -> Result<Response<Awaited>, Failure> {
        if let Some(login) = client_request.login {
            lease.is_reusable &= login.outlasts(response.status(), &Map(response.headers()));
        }
        let is_switch = response.status().is_informational();
        let headers = response.headers_mut();
        if !is_plain(headers)
            || (is_switch && !(is_websocket(client_request.headers) && is_websocket(headers)))
        {
            return Err(Failure::Disconnected);
        }
        // Chunks say by themselves where a body ends. With a length as well, the next client might cut it
        // off (RFC 9112 §6.3).
        if headers.contains_key(header::TRANSFER_ENCODING) {
            headers.remove(header::CONTENT_LENGTH);
        }
        let site @ (_, host) = forwarding::split(client_request.site);
        if !host.is_empty() {
            let Address { scheme, authority } = &lease.upstream.address;
            redirect::rewrite(headers, (scheme.as_str(), authority.as_str()), site);
            // Servers such as nginx put their own port behind the name in `Host`.
            if self.keeps_host
                && let (Ok(host), Some(port)) = (host.parse::<Authority>(), authority.port_u16())
                && ![80, 443].contains(&port)
            {
                redirect::rewrite(
                    headers,
                    (scheme.as_str(), &format!("{}:{port}", host.host())),
                    site,
                );
            }
        }
        Ok(response.map(|body| Awaited::new(body, self.patience, lease)))
    }

    /// Whether a request has been here before, or has passed too many edges.
    pub fn is_loop(&self, client: &HeaderMap) -> bool {
        let before = client.get_all(CDN_LOOP).into_iter().filter_map(|line| line.to_str().ok());
        let [(_, own), _] = &self.signature;
        let mut hops = 0;
        before.flat_map(|line| line.split(',')).any(|hop| {
            hops += 1;
            hops > HOPS_MAX || own == hop.trim()
        })
    }
}

/// Whether there is a host, and a valid port or none. The connector takes the default for any other port.
fn is_host_and_port(authority: &Authority) -> bool {
    let host = authority.host();
    !host.is_empty()
        && (authority.port().is_some() || authority.as_str().trim_end_matches(':') == host)
}

/// Whether a body has no transfer coding other than chunked. Any other coding would reach clients undeclared, and the
/// end of the body would be unknown.
fn is_plain(answer: &HeaderMap) -> bool {
    let mut codings = answer.get_all(header::TRANSFER_ENCODING).iter();
    codings.next().is_none_or(|coding| coding.as_bytes().eq_ignore_ascii_case(b"chunked"))
        && codings.next().is_none()
}

/// The failure of the request's body, if that caused the error.
fn upload_failure(error: &(dyn Error + 'static)) -> Option<Failure> {
    successors(Some(error), |&error| error.source())
        .find_map(|error| error.downcast_ref::<Failure>().copied())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_part_of_an_address_is_dropped_in_silence() {
        for text in ["HTTP://a.test", "https://a.test:8443/", "http://[::1]:81", "http://[::1]"] {
            assert!(text.parse::<Address>().is_ok(), "{text}");
        }
        for rest in
            ["ann:word@a.test", "a.test?a=b", "a.test/a", "a.test:65536", "a.test:8o", ":81"]
        {
            assert!(format!("http://{rest}").parse::<Address>().is_err(), "{rest}");
        }
    }
}
