//! The body of a request, on its way from a client to the origin.

use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use http_body::{Body, Frame, SizeHint};
use hyper::body::Incoming;

use super::origin::Failure;
use super::via_hyper::Turn;

/// An upload makes progress if this many bytes were sent since the last check, or its last byte was.
const STEP_BYTES: u64 = 16 * 1024;

/// A request body with a size limit. The default is no body.
#[derive(Debug, Default)]
pub struct Upload {
    body: Option<Incoming>,
    turn: Option<Turn>,
    /// How many bytes more it may have.
    left: u64,
    sent: Option<Arc<AtomicU64>>,
}

impl Upload {
    /// What a client sends, up to so many bytes.
    pub fn new(body: Incoming, bytes_max: u64, turn: Turn) -> Self {
        if body.is_end_stream() {
            turn.end_reading();
        }
        Self { body: Some(body), turn: Some(turn), left: bytes_max, sent: Some(Arc::default()) }
    }

    /// Its progress, for the request that waits for a response.
    pub fn progress(&self) -> Progress {
        Progress { sent: self.sent.clone(), seen: 0 }
    }

    fn count(&mut self, part: &Frame<Bytes>) -> Result<(), Failure> {
        let bytes = part.data_ref().map_or(0, Bytes::len) as u64;
        self.left = self.left.checked_sub(bytes).ok_or(Failure::TooLarge)?;
        self.advance(bytes);
        self.turn.iter().for_each(|turn| turn.slot.restart_wait());
        Ok(())
    }

    fn advance(&self, bytes: u64) {
        if let Some(sent) = &self.sent {
            sent.fetch_add(bytes, Ordering::Relaxed);
        }
    }
}

impl Body for Upload {
    type Data = Bytes;
    type Error = Failure;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, Failure>>> {
        let Some(body) = &mut self.body else { return Poll::Ready(None) };
        let frame = ready!(Pin::new(body).poll_frame(context));
        let frame = frame.map(|frame| {
            let frame = frame.map_err(|_| Failure::Malformed)?;
            self.count(&frame).map(|()| frame)
        });
        if frame.is_none() || self.is_end_stream() {
            self.turn.iter().for_each(Turn::end_reading);
            self.advance(STEP_BYTES);
        }
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.body.as_ref().is_none_or(Body::is_end_stream)
    }

    fn size_hint(&self) -> SizeHint {
        self.body.as_ref().map_or(SizeHint::with_exact(0), Body::size_hint)
    }
}

/// The progress of an upload.
#[derive(Debug)]
pub struct Progress {
    sent: Option<Arc<AtomicU64>>,
    seen: u64,
}

impl Progress {
    /// Whether it has moved since this was last asked.
    pub fn has_moved(&mut self) -> bool {
        let sent = self.sent.as_ref().map_or(0, |sent| sent.load(Ordering::Relaxed));
        let has_moved = sent - self.seen >= STEP_BYTES;
        self.seen = sent;
        has_moved
    }
}
