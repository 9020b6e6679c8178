//! Reads the body of a fetch for all its readers, and stores it once it is complete.

use std::sync::Arc;
use std::time::Duration;

use http_body_util::BodyExt;
use hyper::body::Body as _;
use tokio::time::Instant;

use super::Edge;
use super::body::Awaited;
use super::coalescing::{Fetch, Streaming};
use super::fill::{End, Fill};
use super::receive::PRIVATE_MS;
use super::stored::Stored;

/// The least rate of a body that is not stored, in bytes per second. A slower client does not hold up the others.
const MIN_BYTES_PER_SECOND: u64 = 100_000;

/// A response to store, and its unread body.
pub type Storable = (Arc<Streaming>, Awaited);

/// Closes a fetch when it is dropped, however the fetch ended.
pub struct FetchGuard {
    /// The edge.
    pub edge: Edge,
    /// The fetch.
    pub fetch: Arc<Fetch>,
}

impl FetchGuard {
    /// Completes when the fetch has no client, and another request needs its permit.
    pub async fn evicted(&self) {
        let Self { edge, fetch } = self;
        loop {
            edge.0.orphans.evicted(&fetch.clients).await;
            if edge.0.fetches.abandon(fetch) {
                return tracing::debug!("cancelled a fetch without a client, for another request");
            }
        }
    }

    /// Reads the body for as long as the store or a client wants it.
    pub async fn fill(self, (streaming, mut body): Storable) {
        let Self { edge, fetch } = &self;
        let _cut_off = CutOff(&streaming.fill);
        let counted = body.counted.take();
        let watch_origin = async {
            // Later requests do not join a body that a frozen origin may never finish.
            if let Some(counted) = &counted {
                counted.replaceable(&[]).await;
                edge.0.fetches.stop_sharing(fetch);
            }
            std::future::pending().await
        };
        tokio::select! {
            biased;
            () = self.read(&streaming, body) => {}
            () = streaming.fill.abandoned() => {}
            () = self.evicted() => {}
            () = watch_origin => {}
        }
    }

    async fn read(&self, streaming: &Streaming, mut body: Awaited) {
        let Self { edge, fetch } = self;
        let Streaming { head, cache_policy, fill, has_room, .. } = streaming;
        let store =
            |whole| edge.store(fetch, Arc::new(Stored::new(head.clone(), *cache_policy, whole)));
        let start = Instant::now() + edge.0.limits.request_timeout;
        let (mut length, mut is_passing) = (0, false);
        while let Some(frame) = body.frame().await {
            let Ok(frame) = frame else { return };
            let Ok(part) = frame.into_data() else { continue };
            length += part.len() as u64;
            if !is_passing {
                let fits = length <= edge.0.object_bytes_max;
                if *has_room && fits {
                    // Stored before a client can see the end of the body, so that its next request is a hit.
                    if body.is_end_stream() && fill.complete(&part, store) {
                        return fill.end(End::Whole);
                    }
                    if fill.keep(&part) {
                        continue;
                    }
                }
                if !fits {
                    edge.mark_private(fetch, edge.0.clock.now_ms() + PRIVATE_MS, false);
                }
                is_passing = true;
                edge.0.fetches.stop_sharing(fetch);
                // Requests that have joined must still find the start of the body.
                fetch.waiting.emptied().await;
            }
            let deadline = start + Duration::from_secs(length / MIN_BYTES_PER_SECOND);
            if !fill.pass(part, deadline).await {
                return;
            }
        }
        if !is_passing {
            fill.complete(&[], store);
        }
        fill.end(End::Whole);
    }
}

impl Drop for FetchGuard {
    fn drop(&mut self) {
        self.edge.0.fetches.close(&self.fetch);
    }
}

/// A body that is arriving. If this is dropped before the end, its readers see it cut off.
struct CutOff<'a>(&'a Fill);

impl Drop for CutOff<'_> {
    fn drop(&mut self) {
        self.0.end(End::CutOff);
    }
}
