//! The companion's routes, and the middleware that applies to all of them.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::http::{HeaderName, HeaderValue, Response, StatusCode, header};
use axum::middleware;
use axum::response::IntoResponse;
use axum::routing::{any, get};
use http_cache::policy::Fields;
use tower_http::limit::RequestBodyLimitLayer;
use tower_http::timeout::TimeoutLayer;
use tower_http::trace::TraceLayer;
use tracing::Span;

use crate::chat::Hub;
use crate::edge::Map;
use crate::edge_admin::{self, Admin};
use crate::limits::Limits;
use crate::metrics::Metrics;
use crate::site::Site;
use crate::slow::{Waiters, slow};
use crate::socket::{Sockets, clock, echo};

/// The default headers of every response. The first three isolate the page from other origins, which a browser requires
/// for shared memory. The page uses none of the denied permissions.
const HEADERS: [(HeaderName, &str); 6] = [
    (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
    (HeaderName::from_static("cross-origin-embedder-policy"), "require-corp"),
    (HeaderName::from_static("cross-origin-resource-policy"), "same-origin"),
    (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    (header::REFERRER_POLICY, "no-referrer"),
    (
        HeaderName::from_static("permissions-policy"),
        "camera=(), display-capture=(), geolocation=(), microphone=(), payment=(), usb=()",
    ),
];

/// The state of the WebSocket and metrics endpoints.
#[derive(Clone)]
pub struct Endpoints {
    /// What all WebSockets have in common.
    pub sockets: Sockets,
    /// The chat.
    pub chat: Arc<Hub>,
    /// The metrics.
    pub metrics: Metrics,
}

/// All routes, within the limits: the site, the WebSockets, the edge's admin API, health checks and metrics.
pub fn app(site: Site, endpoints: Endpoints, edge: Option<Admin>, limits: &Limits) -> Router {
    let site = Arc::new(site);
    let metrics = endpoints.metrics.clone();
    let clock = any(async |State(Endpoints { sockets, .. }): State<Endpoints>, request| {
        sockets.upgrade(request, clock)
    });
    let chat = any(async |State(Endpoints { sockets, chat, .. }): State<Endpoints>, request| {
        sockets.upgrade(request, move |socket, caller| chat.handle_connection(socket, caller))
    });
    let mut routes = Router::new();
    // Browsers follow no redirect to a WebSocket, so both spellings answer.
    for (path, handler) in
        [("/ws/echo", any(echo_handler)), ("/ws/clock", clock), ("/ws/chat", chat)]
    {
        routes = routes.route(path, handler.clone()).route(&format!("{path}/"), handler);
    }
    let routes = routes
        .route("/chat/about", get(chat_about))
        .route("/healthz", get(healthz))
        .route("/readyz", get(readyz))
        .route("/metrics", get(async |State(endpoints): State<Endpoints>| endpoints.metrics.text()))
        .route("/slow", get(slow).with_state(Waiters::new(limits.slow_waits_max)))
        .fallback(async move |endpoints: State<Endpoints>, request: Request| {
            // The bare address reaches the echo, for clients that are given no path.
            if request.uri().path() == "/" && request.headers().contains_key(header::UPGRADE) {
                return echo_handler(endpoints, request).await;
            }
            site.answer(request).await
        })
        .with_state(endpoints)
        .merge(edge_admin::routes(edge.clone()));
    let waiting = edge.map(edge_admin::waiting_route).unwrap_or_default();
    with_middleware(routes, waiting, metrics, limits)
}

/// The echo takes the first subprotocol that is offered: a browser gives up where none is chosen.
async fn echo_handler(State(endpoints): State<Endpoints>, request: Request) -> Response<Body> {
    let offered = Map(request.headers());
    let first = offered.members("sec-websocket-protocol").next().map(HeaderValue::from_bytes);
    let mut response = endpoints.sockets.upgrade(request, echo);
    if let (StatusCode::SWITCHING_PROTOCOLS, Some(Ok(first))) = (response.status(), first) {
        response.headers_mut().insert(header::SEC_WEBSOCKET_PROTOCOL, first);
    }
    response
}

/// Whether an acknowledged message survives a crash. A page of any origin may ask, because that is no secret.
async fn chat_about(State(endpoints): State<Endpoints>) -> impl IntoResponse {
    let headers = [(header::CACHE_CONTROL, "no-store"), (header::ACCESS_CONTROL_ALLOW_ORIGIN, "*")];
    (headers, axum::Json(serde_json::json!({ "durable": endpoints.chat.store.is_durable() })))
}

/// The readiness check: whether the chat can store messages. A load balancer sends clients only to ready servers.
async fn readyz(State(endpoints): State<Endpoints>) -> impl IntoResponse {
    let (status, text) = if endpoints.chat.is_ready().await {
        (StatusCode::OK, "ready\n")
    } else {
        (StatusCode::SERVICE_UNAVAILABLE, "the chat cannot store messages: see the log\n")
    };
    (status, [(header::CACHE_CONTROL, "no-store")], text)
}

/// The liveness check: the companion runs and responds.
async fn healthz() -> ([(HeaderName, &'static str); 1], &'static str) {
    ([(header::CACHE_CONTROL, "no-store")], "ok\n")
}

/// Applies the request limits, the default headers and the access log to routes. The `waiting` routes have timeouts of
/// their own.
fn with_middleware(routes: Router, waiting: Router, metrics: Metrics, limits: &Limits) -> Router {
    // The last layer is the outermost: refusals of the limits get headers and a log line as well.
    routes
        .layer(TimeoutLayer::with_status_code(
            StatusCode::SERVICE_UNAVAILABLE,
            limits.request_timeout,
        ))
        .merge(waiting)
        .layer(RequestBodyLimitLayer::new(limits.body_bytes_max))
        .layer(middleware::map_response(with_headers))
        .layer(TraceLayer::new_for_http().make_span_with(span).on_request(()).on_response(
            move |response: &Response<Body>, latency: Duration, _: &Span| {
                metrics.answered(response.status().as_u16());
                log(response, latency);
            },
        ))
}

async fn with_headers<B>(mut response: Response<B>) -> Response<B> {
    for (name, value) in HEADERS {
        response.headers_mut().entry(name).or_insert(HeaderValue::from_static(value));
    }
    response
}

/// Logs the path without the query, because a query may hold private data.
fn span<B>(request: &axum::http::Request<B>) -> Span {
    tracing::info_span!("request", method = %request.method(), path = request.uri().path())
}

fn log<B>(response: &Response<B>, latency: Duration) {
    tracing::info!(
        status = response.status().as_u16(),
        latency_us = latency.as_micros(),
        "answered"
    );
}

#[cfg(test)]
mod tests {
    use std::future;

    use clap::Parser;
    use tower::ServiceExt;

    use super::*;

    #[derive(Parser)]
    struct Flags {
        #[command(flatten)]
        limits: Limits,
    }

    /// No route of the site takes long, so this one stands in for any that will.
    #[tokio::test]
    async fn an_answer_that_does_not_begin_in_time_is_given_up() {
        let limits = Flags::parse_from(["test", "--request-timeout", "50ms"]).limits;
        let routes = Router::new().route("/", get(async || future::pending::<()>().await));
        let response = with_middleware(routes, Router::new(), Metrics::default(), &limits)
            .oneshot(Request::new(Body::empty()))
            .await
            .unwrap();
        assert_eq!(response.status(), StatusCode::SERVICE_UNAVAILABLE);
        assert_eq!(response.headers()["cross-origin-opener-policy"], "same-origin");
    }
}
