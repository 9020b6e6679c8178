//! WebSockets: which requests become one, how many there may be, and how each is kept alive and ended.
//!
//! [`ws_protocol::handshake`] checks an upgrade; the lab of WebSockets shows that same code. tungstenite reads and
//! writes the frames.

mod addresses;
mod clock;
mod conversation;
mod echo;
mod limits;
mod origins;

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use axum::body::Body;
use axum::extract::Request;
use axum::http::{HeaderName, HeaderValue, Response, StatusCode, Version, header};
use hyper::upgrade::OnUpgrade;
use tokio::time::{sleep, timeout};
use ws_protocol::handshake::{self, Refusal};

use crate::edge::Map;
use crate::metrics::Metrics;
use crate::open::Open;
use crate::proxies::Proxies;

pub use addresses::{AddressLimiter, Permit};
pub use clock::clock;
pub use conversation::{CloseReason, Received, Socket};
pub use echo::echo;
pub use limits::SocketLimits;
pub use origins::Origins;

/// The remote address of a request's connection.
#[derive(Debug, Clone, Copy)]
pub struct Peer(pub SocketAddr);

/// What all WebSockets have in common.
#[derive(Debug, Clone)]
pub struct Sockets(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    limits: SocketLimits,
    proxies: Proxies,
    origins: Origins,
    addresses: AddressLimiter,
    open: Open,
    metrics: Metrics,
}

/// The client of a WebSocket.
#[derive(Debug)]
pub struct Caller(Permit);

impl Caller {
    /// The client's address, as the connection or a trusted proxy gives it; for IPv6, its /64 network.
    pub fn network(&self) -> IpAddr {
        self.0.network
    }
}

impl Sockets {
    /// WebSockets within these limits.
    pub fn new(limits: SocketLimits, proxies: Proxies, open: Open, metrics: Metrics) -> Self {
        let origins = Origins::new(limits.allow_origin.clone());
        let addresses = AddressLimiter::new(limits.sockets_max, limits.sockets_per_address);
        Self(Arc::new(Shared { limits, proxies, origins, addresses, open, metrics }))
    }

    /// Answers a request for a WebSocket, and runs `handler` once the connection is upgraded.
    pub fn upgrade<Handler, Session>(
        &self,
        mut request: Request,
        handler: Handler,
    ) -> Response<Body>
    where
        Handler: FnOnce(Socket, Caller) -> Session + Send + 'static,
        Session: Future<Output = ()> + Send,
    {
        let shared = Arc::clone(&self.0);
        let headers: Vec<_> = request
            .headers()
            .iter()
            .map(|(name, value)| (name.as_str(), value.as_bytes()))
            .collect();
        let http = if request.version() == Version::HTTP_10 { "HTTP/1.0" } else { "HTTP/1.1" };
        let accepted =
            match handshake::validate(request.method().as_str(), http, headers.iter().copied()) {
                Ok(accepted) => accepted,
                Err(refusal) => return refused(refusal),
            };
        if let Err(why) = shared.origins.check(request.headers()) {
            return plain(StatusCode::FORBIDDEN, &why);
        }
        let Some(address) = self.address_of(&request) else {
            return plain(StatusCode::INTERNAL_SERVER_ERROR, "the connection has no address");
        };
        let permit = match shared.addresses.take(address) {
            Ok(permit) => permit,
            Err(full) => {
                let mut response = plain(full.status(), &full.to_string());
                response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from_static("10"));
                return response;
            }
        };
        let upgrade = hyper::upgrade::on(&mut request);
        let tasks = shared.open.tasks.clone();
        tasks.spawn(async move {
            let session = async {
                if let Some(socket) = shared.socket(upgrade).await {
                    let _counted = shared.metrics.socket();
                    handler(socket, Caller(permit)).await;
                }
            };
            tokio::select! {
                () = session => {}
                () = shared.shutdown_deadline() => tracing::debug!("closed a WebSocket that took too long"),
            }
        });
        switching(&accepted.accept)
    }

    /// The client's address. Behind a trusted proxy it comes from the proxy's headers.
    fn address_of(&self, request: &Request) -> Option<IpAddr> {
        let Peer(peer) = request.extensions().get()?;
        self.0.proxies.route(peer.ip(), &Map(request.headers())).first().copied()
    }
}

impl Shared {
    /// Completes one close timeout after shutdown begins. Without this limit, a client that does not read could delay
    /// the shutdown by a whole write timeout.
    async fn shutdown_deadline(&self) {
        self.open.stop.cancelled().await;
        sleep(self.limits.close_timeout).await;
    }

    async fn socket(&self, upgrade: OnUpgrade) -> Option<Socket> {
        match timeout(self.limits.close_timeout, upgrade).await {
            Ok(Ok(upgraded)) => Socket::new(upgraded, &self.limits, self.open.stop.clone()).await,
            // The client was gone before it had the answer.
            Ok(Err(error)) => {
                tracing::debug!(%error, "a client left before its WebSocket was open");
                None
            }
            Err(_) => None,
        }
    }
}

/// The 101 response, after which the connection is a WebSocket.
fn switching(accept: &str) -> Response<Body> {
    let mut response = Response::new(Body::empty());
    *response.status_mut() = StatusCode::SWITCHING_PROTOCOLS;
    let headers = response.headers_mut();
    headers.insert(header::CONNECTION, HeaderValue::from_static("Upgrade"));
    headers.insert(header::UPGRADE, HeaderValue::from_static("websocket"));
    if let Ok(accept) = HeaderValue::from_str(accept) {
        headers.insert(header::SEC_WEBSOCKET_ACCEPT, accept);
    }
    response
}

fn refused(refusal: Refusal) -> Response<Body> {
    let status = StatusCode::from_u16(refusal.status()).unwrap_or(StatusCode::BAD_REQUEST);
    let mut response = plain(status, &refusal.to_string());
    // What would be right, for programs (RFC 9110, sections 15.5.6 and 15.5.22).
    let hints: &[(HeaderName, &str)] = match status {
        StatusCode::METHOD_NOT_ALLOWED => &[(header::ALLOW, "GET")],
        StatusCode::UPGRADE_REQUIRED => &[
            (header::UPGRADE, "websocket"),
            (header::CONNECTION, "Upgrade"),
            (header::SEC_WEBSOCKET_VERSION, handshake::VERSION),
        ],
        _ => &[],
    };
    for (name, value) in hints {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    response
}

/// An error response in plain text.
fn plain(status: StatusCode, why: &str) -> Response<Body> {
    let mut response = Response::new(Body::from(format!("{why}\n")));
    *response.status_mut() = status;
    let text = HeaderValue::from_static("text/plain; charset=utf-8");
    response.headers_mut().insert(header::CONTENT_TYPE, text);
    response.headers_mut().insert(header::CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}
