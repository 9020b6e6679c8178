//! `/edge/events`: what happens to requests, as server-sent events. A slow listener misses some,
//! and one that does not read is disconnected like any client. A regular comment lets both sides
//! notice when the other is gone.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::State;
use axum::http::StatusCode;
use axum::response::IntoResponse;
use axum::response::sse::{Event as SseEvent, KeepAlive, Sse};
use futures_util::stream::{StreamExt, unfold};
use http_cache::protocol::Happened;

use super::{Admin, Refusal};
use crate::edge::{Event, Outcome};

const HEARTBEAT: Duration = Duration::from_secs(15);

/// Streams events until the listener leaves or the companion stops.
pub async fn listen(State(Admin(admin)): State<Admin>) -> Result<impl IntoResponse, Refusal> {
    let permit = Arc::clone(&admin.listening).try_acquire_owned().map_err(|_| {
        let why = "too many clients listen to events: try again later".to_owned();
        Refusal(StatusCode::SERVICE_UNAVAILABLE, why)
    })?;
    let events = unfold((admin.edge.listen(), permit), async |(mut events, permit)| {
        let event = events.next().await?;
        Some((to_sse(event), (events, permit)))
    });
    let stop = admin.open.stop.clone();
    let events = events.take_until(stop.cancelled_owned());
    Ok(Sse::new(events).keep_alive(KeepAlive::new().interval(HEARTBEAT)))
}

/// Leaves out the query, because it may hold private data.
fn to_sse(event: Event) -> Result<SseEvent, Infallible> {
    let path = event.path.split_once('?').map_or(event.path.as_str(), |(path, _)| path);
    let happened = Happened {
        path: path.to_owned(),
        outcome: Outcome::of(&event.told).word().to_owned(),
        cache_status: event.told.to_string(),
        method: event.method,
        status: event.status,
        age_s: event.age_s,
        bytes: event.bytes,
        first_byte_us: event.first_byte_us,
    };
    // Text and numbers can always be serialized as JSON.
    Ok(SseEvent::default().json_data(happened).unwrap_or_default())
}
