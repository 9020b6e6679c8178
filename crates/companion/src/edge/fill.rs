//! A body on its way from the origin, read by as many clients as want it while it comes.
//!
//! The received parts stay buffered, so that a client that joins late begins at the start. That ends when the body is
//! too large to store. From then on no client can join, and a part is dropped once all readers have read it. The origin
//! is then read only as fast as the slowest client, unless that is too slow for the others.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::pin::{Pin, pin};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Waker};

use axum::BoxError;
use bytes::Bytes;
use http_body::{Body, Frame, SizeHint};
use tokio::time::{Instant, sleep_until};

/// The most bytes that are buffered of a body that is not stored.
const WINDOW_BYTES: usize = 256 * 1024;

/// The body, as far as it has come.
#[derive(Debug)]
pub struct Fill {
    state: Mutex<State>,
    /// What `Content-Length` announced.
    length: Option<u64>,
    /// The bytes of all bodies in memory. This one counts until its last reader has left.
    all: Arc<AtomicUsize>,
}

#[derive(Debug, Default)]
struct State {
    parts: VecDeque<Bytes>,
    /// How many parts were dropped from the front.
    dropped_parts: usize,
    /// The memory that `parts` take, in bytes.
    held: usize,
    /// Set once no one can join any more.
    is_passing: bool,
    end: Option<End>,
    readers: Vec<Cursor>,
    /// The task that fills, waiting for room.
    filling: Option<Waker>,
}

/// A reader's position.
#[derive(Debug, Default)]
struct Cursor {
    /// The index of its next part; `None` once it has left, or was evicted as too slow.
    next: Option<usize>,
    waiting: Option<Waker>,
}

/// A complete body. Its bytes count until the last reference is dropped, even after the store has evicted it.
struct Whole {
    bytes: Vec<u8>,
    all: Arc<AtomicUsize>,
}

impl AsRef<[u8]> for Whole {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl Drop for Whole {
    fn drop(&mut self) {
        self.all.fetch_sub(self.bytes.len(), Ordering::Relaxed);
    }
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
    /// An empty body. Its buffered bytes are counted in `all`.
    pub fn new(length: Option<u64>, all: Arc<AtomicUsize>) -> Arc<Self> {
        Arc::new(Self { state: Mutex::default(), length, all })
    }

    fn state(&self) -> MutexGuard<'_, State> {
        // No panic can leave the state inconsistent.
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds a reader at the first byte; `None` if the start is no longer buffered.
    pub fn join(self: &Arc<Self>) -> Option<Reader> {
        let mut state = self.state();
        if state.is_passing {
            return None;
        }
        state.readers.push(Cursor { next: Some(0), waiting: None });
        let number = state.readers.len() - 1;
        Some(Reader { fill: Arc::clone(self), number, left: self.length })
    }

    /// Adds a part. `is_kept` says whether late readers shall still find the start.
    pub fn push(&self, part: Bytes, is_kept: bool) {
        let mut state = self.state();
        state.held += memory(&part);
        self.all.fetch_add(memory(&part), Ordering::Relaxed);
        state.parts.push_back(part);
        state.is_passing |= !is_kept;
        state.wake();
    }

    /// Waits until the buffer has room. Returns false if the body is not stored and no client reads it any more. After
    /// `deadline`, a client that keeps others waiting is evicted.
    pub async fn has_room(&self, deadline: Instant) -> bool {
        let mut deadline = pin!(sleep_until(deadline));
        poll_fn(|context| {
            let mut state = self.state();
            self.drop_read(&mut state);
            while state.is_passing && state.held >= WINDOW_BYTES {
                let keeps_waiting = state.readers.iter().any(|cursor| cursor.waiting.is_some());
                if !keeps_waiting || deadline.as_mut().poll(context).is_pending() {
                    state.filling = Some(context.waker().clone());
                    return Poll::Pending;
                }
                state.evict_slowest();
                self.drop_read(&mut state);
            }
            Poll::Ready(!state.is_abandoned())
        })
        .await
    }

    /// Completes when the body is not kept and its last reader has left.
    pub async fn abandoned(&self) {
        poll_fn(|context| {
            let mut state = self.state();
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
        let mut state = self.state();
        state.end.get_or_insert(end);
        state.wake();
    }

    /// The whole body in one piece, including a last part that is not pushed yet; `None` if the start is gone.
    pub fn whole(&self, last: &Bytes) -> Option<Bytes> {
        let parts = {
            let state = self.state();
            if state.is_passing {
                return None;
            }
            state.parts.clone()
        };
        let length = parts.iter().map(Bytes::len).sum::<usize>() + last.len();
        // Even a single part is copied: it may be a small piece of a large buffer, and would keep it.
        let mut bytes = Vec::with_capacity(length);
        parts.iter().chain([last]).for_each(|part| bytes.extend_from_slice(part));
        self.all.fetch_add(length, Ordering::Relaxed);
        Some(Bytes::from_owner(Whole { bytes, all: Arc::clone(&self.all) }))
    }

    /// Drops the parts that every reader has read, if no reader can join any more.
    fn drop_read(&self, state: &mut State) {
        if !state.is_passing {
            return;
        }
        let next = state.readers.iter().filter_map(|cursor| cursor.next).min();
        while next.is_none_or(|next| state.dropped_parts < next)
            && let Some(part) = state.parts.pop_front()
        {
            state.held -= memory(&part);
            self.all.fetch_sub(memory(&part), Ordering::Relaxed);
            state.dropped_parts += 1;
        }
    }

    /// Frees memory after a reader has advanced or left, and wakes the filling task.
    fn make_room(&self, state: &mut State) {
        self.drop_read(state);
        state.filling.take().into_iter().for_each(Waker::wake);
    }
}

impl Drop for Fill {
    fn drop(&mut self) {
        let held = self.state().held;
        self.all.fetch_sub(held, Ordering::Relaxed);
    }
}

/// The memory of a part. Its overhead matters if the part is small.
fn memory(part: &Bytes) -> usize {
    part.len() + size_of::<Bytes>()
}

impl State {
    fn is_abandoned(&self) -> bool {
        self.is_passing && self.readers.iter().all(|cursor| cursor.next.is_none())
    }

    fn wake(&mut self) {
        self.readers.iter_mut().filter_map(|cursor| cursor.waiting.take()).for_each(Waker::wake);
    }

    /// Evicts the slowest readers.
    fn evict_slowest(&mut self) {
        let last = self.dropped_parts;
        self.readers
            .iter_mut()
            .filter(|cursor| cursor.next == Some(last))
            .for_each(|cursor| cursor.next = None);
    }
}

/// One client's view of the body.
#[derive(Debug)]
pub struct Reader {
    fill: Arc<Fill>,
    number: usize,
    left: Option<u64>,
}

impl Body for Reader {
    type Data = Bytes;
    type Error = BoxError;

    fn poll_frame(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
    ) -> Poll<Option<Result<Frame<Bytes>, BoxError>>> {
        let fill = Arc::clone(&self.fill);
        let mut state = fill.state();
        let Some(next) = state.readers[self.number].next else {
            return Poll::Ready(Some(Err("it reads too slowly for the other clients".into())));
        };
        if let Some(part) = state.parts.get(next - state.dropped_parts).cloned() {
            state.readers[self.number].next = Some(next + 1);
            fill.make_room(&mut state);
            self.left = self.left.map(|left| left.saturating_sub(part.len() as u64));
            return Poll::Ready(Some(Ok(Frame::data(part))));
        }
        match state.end {
            Some(End::Whole) => Poll::Ready(None),
            Some(End::CutOff) => Poll::Ready(Some(Err("the origin’s answer is incomplete".into()))),
            None => {
                state.readers[self.number].waiting = Some(context.waker().clone());
                // This reader may be waiting because of a slower one, which the filling task may now evict.
                state.filling.take().into_iter().for_each(Waker::wake);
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
        let mut state = self.fill.state();
        state.readers[self.number] = Cursor::default();
        self.fill.make_room(&mut state);
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;
    use http_body_util::BodyExt;

    use super::*;

    const PART: Bytes = Bytes::from_static(&[0; 1000]);

    #[test]
    fn what_is_held_counts_until_its_last_reader_leaves() {
        let all = Arc::<AtomicUsize>::default();
        let fill = Fill::new(None, Arc::clone(&all));
        let reader = fill.join();
        fill.push(PART, true);
        fill.end(End::Whole);
        drop(fill);
        assert_eq!(all.load(Ordering::Relaxed), memory(&PART));
        drop(reader);
        assert_eq!(all.load(Ordering::Relaxed), 0);
    }

    #[test]
    fn what_is_passed_on_counts_until_it_is_read() {
        let all = Arc::<AtomicUsize>::default();
        let fill = Fill::new(None, Arc::clone(&all));
        let (mut one, two) = (fill.join().unwrap(), fill.join().unwrap());
        fill.push(PART, false);
        one.frame().now_or_never().unwrap().unwrap().unwrap();
        assert_eq!(all.load(Ordering::Relaxed), memory(&PART));
        drop(two);
        assert_eq!(all.load(Ordering::Relaxed), 0);
    }

    #[tokio::test]
    async fn who_keeps_others_waiting_for_too_long_is_left_behind() {
        let fill = Fill::new(None, Arc::default());
        let (mut fast, mut slow) = (fill.join().unwrap(), fill.join().unwrap());
        let read = |reader: &mut Reader| reader.frame().now_or_never().map(Option::unwrap);
        let deadline = Instant::now();
        let push = || (0..WINDOW_BYTES / PART.len()).for_each(|_| fill.push(PART, false));
        push();
        // Nobody waits yet.
        assert_eq!(fill.has_room(deadline).now_or_never(), None);
        while read(&mut fast).is_some() {}
        assert!(fill.has_room(deadline).await);
        assert!(read(&mut slow).unwrap().is_err());
        // Alone it is as fast as it likes.
        push();
        assert_eq!(fill.has_room(deadline).now_or_never(), None);
        assert!(read(&mut fast).unwrap().is_ok());
    }
}
