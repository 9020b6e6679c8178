//! A body on its way from the origin, read by as many clients as want it while it comes.
//!
//! It is collected in one buffer, so that a client that joins late begins at the start. That ends when the body is too
//! large to store. From then on no client can join, and the edge holds only the latest part. The origin is then read only
//! as fast as the slowest client, unless that is too slow for the others.

use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, Waker};

use axum::BoxError;
use bytes::Bytes;
use http_body::{Body, Frame, SizeHint};
use tokio::time::{Instant, sleep_until};

use super::memory::Buffer;
use super::orphans::Client;
use crate::sync::lock;

/// The most that a reader copies out of the buffer at once.
const COPY_BYTES: usize = 64 * 1024;

/// The body, as far as it has come.
#[derive(Debug)]
pub struct Fill {
    state: Mutex<State>,
    /// What `Content-Length` announced.
    length: Option<u64>,
}

#[derive(Debug, Default)]
struct State {
    /// The start of the body, while it may still be stored or a reader needs it.
    buffer: Option<Buffer>,
    /// The latest part, or all of a complete body. Readers share it without a copy.
    latest: Bytes,
    /// The offset at which `latest` ends.
    received: u64,
    /// Set once no client can join any more.
    is_passing: bool,
    end: Option<End>,
    readers: Vec<Cursor>,
    /// The task that fills, waiting for room.
    filling: Option<Waker>,
}

/// A reader's position.
#[derive(Debug, Default)]
struct Cursor {
    /// The offset of its next byte; `None` once it has left, or was evicted as too slow.
    next: Option<u64>,
    waiting: Option<Waker>,
}

/// How the body ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// All bytes have arrived.
    Whole,
    /// The body was cut off.
    CutOff,
}

impl Fill {
    /// An empty body.
    pub fn new(length: Option<u64>, buffer: Buffer) -> Arc<Self> {
        Arc::new(Self {
            state: Mutex::new(State { buffer: Some(buffer), ..State::default() }),
            length,
        })
    }

    /// Adds a reader at the first byte; `None` if the start is no longer buffered.
    pub fn join(self: &Arc<Self>, client: Client) -> Option<Reader> {
        let mut state = lock(&self.state);
        if state.is_passing {
            return None;
        }
        state.readers.push(Cursor { next: Some(0), waiting: None });
        let number = state.readers.len() - 1;
        Some(Reader { fill: Arc::clone(self), number, left: self.length, _client: client })
    }

    /// Adds a part to a body that may be stored. Returns false if there is no room for it.
    pub fn keep(&self, part: &Bytes) -> bool {
        let mut state = lock(&self.state);
        let is_kept = state.buffer.as_mut().is_some_and(|buffer| buffer.push(part));
        if is_kept {
            state.advance(part.clone());
        }
        is_kept
    }

    /// Adds the last part, and calls `store` with the whole body before a reader can see its end. Returns false if there
    /// is no room for that part.
    pub fn complete(&self, last: &[u8], store: impl FnOnce(Bytes)) -> bool {
        let mut state = lock(&self.state);
        let Some(buffer) = state.buffer.take_if(|buffer| buffer.push(last)) else { return false };
        let whole = buffer.finish();
        store(whole.clone());
        state.received = 0;
        state.advance(whole);
        true
    }

    /// Adds a part to a body that is not stored, once the readers have read all before it. Returns false if no client
    /// reads the body any more. After `deadline`, a client that keeps others waiting is evicted.
    pub async fn pass(&self, part: Bytes, deadline: Instant) -> bool {
        let mut deadline = pin!(sleep_until(deadline));
        poll_fn(|context| {
            let mut state = lock(&self.state);
            state.is_passing = true;
            let received = state.received;
            let is_behind = |cursor: &Cursor| cursor.next.is_some_and(|next| next < received);
            if state.readers.iter().any(is_behind) {
                let keeps_waiting = state.readers.iter().any(|cursor| cursor.waiting.is_some());
                if !keeps_waiting || deadline.as_mut().poll(context).is_pending() {
                    state.filling = Some(context.waker().clone());
                    return Poll::Pending;
                }
                let slow = state.readers.iter_mut().filter(|cursor| is_behind(cursor));
                slow.for_each(|cursor| cursor.next = None);
            }
            state.buffer = None;
            state.advance(part.clone());
            Poll::Ready(!state.is_abandoned())
        })
        .await
    }

    /// Completes when the body is not kept and its last reader has left.
    pub async fn abandoned(&self) {
        poll_fn(|context| {
            let mut state = lock(&self.state);
            if state.is_abandoned() {
                return Poll::Ready(());
            }
            state.filling = state.is_passing.then(|| context.waker().clone());
            Poll::Pending
        })
        .await;
    }

    /// Ends it for all readers, unless it has ended.
    pub fn end(&self, end: End) {
        let mut state = lock(&self.state);
        state.end.get_or_insert(end);
        state.wake_readers();
    }
}

impl State {
    fn advance(&mut self, part: Bytes) {
        self.received += part.len() as u64;
        self.latest = part;
        self.wake_readers();
    }

    /// The bytes from an offset on, as far as they are in one piece.
    fn read(&self, offset: u64) -> Bytes {
        let behind = (self.received - offset) as usize;
        match (self.latest.len().checked_sub(behind), &self.buffer) {
            (Some(start), _) => self.latest.slice(start..),
            (None, Some(buffer)) => Bytes::copy_from_slice(
                &buffer.as_ref()[offset as usize..][..behind.min(COPY_BYTES)],
            ),
            (None, None) => unreachable!("a part is dropped only when no reader needs it"),
        }
    }

    fn is_abandoned(&self) -> bool {
        self.is_passing && self.readers.iter().all(|cursor| cursor.next.is_none())
    }

    fn wake_readers(&mut self) {
        self.readers.iter_mut().filter_map(|cursor| cursor.waiting.take()).for_each(Waker::wake);
    }

    fn wake_filling(&mut self) {
        self.filling.take().into_iter().for_each(Waker::wake);
    }
}

/// One client's view of the body.
#[derive(Debug)]
pub struct Reader {
    fill: Arc<Fill>,
    number: usize,
    left: Option<u64>,
    _client: Client,
}

impl Body for Reader {
    type Data = Bytes;
    type Error = BoxError;

    fn poll_frame(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, BoxError>>> {
        let Self { fill, number, left, .. } = self.get_mut();
        let mut state = lock(&fill.state);
        let Some(next) = state.readers[*number].next else {
            return Poll::Ready(Some(Err("it reads too slowly for the other clients".into())));
        };
        // The filling task may wait for this reader. Or this one waits for a slower one, which that task may evict.
        state.wake_filling();
        if next < state.received {
            let part = state.read(next);
            state.readers[*number].next = Some(next + part.len() as u64);
            *left = left.map(|left| left.saturating_sub(part.len() as u64));
            return Poll::Ready(Some(Ok(Frame::data(part))));
        }
        match state.end {
            Some(End::Whole) => Poll::Ready(None),
            Some(End::CutOff) => Poll::Ready(Some(Err("the origin’s answer is incomplete".into()))),
            None => {
                state.readers[*number].waiting = Some(context.waker().clone());
                Poll::Pending
            }
        }
    }

    fn size_hint(&self) -> SizeHint {
        self.left.map_or_else(SizeHint::default, SizeHint::with_exact)
    }
}

impl Drop for Reader {
    fn drop(&mut self) {
        let mut state = lock(&self.fill.state);
        state.readers[self.number] = Cursor::default();
        state.wake_filling();
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;
    use http_body_util::BodyExt;

    use super::super::memory::Memory;
    use super::super::orphans::Clients;
    use super::*;

    fn join(fill: &Arc<Fill>) -> Reader {
        fill.join(Arc::<Clients>::default().join()).unwrap()
    }

    /// All that a reader can read without waiting.
    fn read(reader: &mut Reader) -> Result<Vec<u8>, BoxError> {
        let mut bytes = Vec::new();
        while let Some(Some(frame)) = reader.frame().now_or_never() {
            bytes.extend_from_slice(frame?.data_ref().unwrap());
        }
        Ok(bytes)
    }

    #[test]
    fn a_late_reader_begins_at_the_start_and_holds_the_memory() {
        let memory = Memory::new(16);
        let fill = Fill::new(None, memory.buffer());
        let mut early = join(&fill);
        assert!(fill.keep(&"ab".into()) && fill.keep(&"cd".into()));
        assert_eq!(read(&mut early).unwrap(), b"abcd");
        let mut late = join(&fill);
        assert!(!fill.keep(&"too much".into()));
        assert!(!memory.buffer().reserve(6));
        assert!(fill.complete(b"ef", |whole| assert_eq!(whole, "abcdef")));
        assert_eq!(read(&mut early).unwrap(), b"ef");
        assert_eq!(read(&mut late).unwrap(), b"abcdef");
    }

    #[tokio::test]
    async fn a_reader_that_keeps_others_waiting_for_too_long_is_evicted() {
        let memory = Memory::new(8);
        let fill = Fill::new(None, memory.buffer());
        let (mut fast, mut slow) = (join(&fill), join(&fill));
        let pass = |part: &'static str| fill.pass(part.into(), Instant::now());
        assert!(fill.keep(&"ab".into()) && fill.keep(&"cd".into()));
        // No reader waits yet.
        assert_eq!(pass("ef").now_or_never(), None);
        assert_eq!(read(&mut fast).unwrap(), b"abcd");
        assert!(pass("ef").await);
        assert!(read(&mut slow).is_err());
        assert!(memory.buffer().reserve(4), "the start is dropped");
        // Alone it is as slow as it likes.
        assert_eq!(pass("gh").now_or_never(), None);
        assert_eq!(read(&mut fast).unwrap(), b"ef");
    }
}
