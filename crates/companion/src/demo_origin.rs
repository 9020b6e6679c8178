//! The edge's default origin: [`http_cache::demo_origin`] over HTTP, on a loopback port.

use std::io;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::Request;
use axum::http::{HeaderName, HeaderValue, Response, StatusCode, header};
use futures_util::stream;
use http_cache::demo_origin::{self, Answer, DemoOrigin};
use tokio::net::TcpListener;
use tokio::time::sleep;

use crate::accept;
use crate::limits::Limits;
use crate::open::Open;

/// The size of the chunks in which a body is generated.
const PART_BYTES: usize = 64 * 1024;
/// Its pages echo parts of the request, so they may run no scripts.
const POLICY: &str =
    "default-src 'none'; img-src 'self'; style-src 'unsafe-inline'; frame-ancestors 'none'";

/// Serves on `listener` until `shutdown` completes.
pub async fn serve(listener: TcpListener, limits: Limits, shutdown: impl Future<Output = ()>) {
    accept::serve(listener, app(), limits, Open::default(), shutdown).await;
}

fn app() -> Router {
    let origin = Arc::new(Mutex::new(DemoOrigin::new(now_s())));
    Router::new().fallback(async move |request: Request| {
        // Ignores poisoning, because no panic can leave the origin inconsistent.
        let answer = handle(&mut origin.lock().unwrap_or_else(PoisonError::into_inner), &request);
        sleep(Duration::from_millis(answer.delay_ms)).await;
        into_response(answer)
    })
}

fn handle(origin: &mut DemoOrigin, request: &Request) -> Answer {
    let header = |name: &str| request.headers().get(name)?.to_str().ok();
    let demo_request = demo_origin::Request {
        method: request.method().as_str(),
        path: request.uri().path(),
        query: request.uri().query().unwrap_or_default(),
        header: &header,
    };
    origin.answer(&demo_request, now_s())
}

fn now_s() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs()
}

fn into_response(answer: Answer) -> Response<Body> {
    let Answer { status, headers, body, is_cut, .. } = answer;
    let length = body.len();
    let end = if is_cut { length / 2 } else { length };
    let parts = stream::unfold(0, move |from| {
        let part = if from < end {
            Ok(Bytes::from(body.part(from, PART_BYTES.min(end - from))))
        } else if is_cut && from == end {
            Err(io::Error::other("cut off, as the URL asks"))
        } else {
            return std::future::ready(None);
        };
        let next = part.as_ref().map_or(end + 1, |part| from + part.len());
        std::future::ready(Some((part, next)))
    });
    let mut response = Response::new(Body::from_stream(parts));
    *response.status_mut() =
        StatusCode::from_u16(status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let fields = response.headers_mut();
    for (name, value) in headers {
        if let Ok(value) = HeaderValue::from_bytes(value.as_bytes()) {
            fields.append(HeaderName::from_static(name), value);
        }
    }
    if !matches!(status, 204 | 304) {
        fields.insert(header::CONTENT_LENGTH, length.into());
    }
    fields.insert(header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    fields.insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY));
    response
}
