//! Interim responses: what an origin sends before its final response, such as 103 Early Hints.
//!
//! hyper's server cannot send them. But between two responses it has nothing to write, and only flushes the socket.
//! They are written during that flush, and the final response waits until they are out.

use std::future::poll_fn;
use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Poll, Waker, ready};

use axum::http::{HeaderMap, StatusCode};
use http_cache::policy::passing::is_for_one_connection;
use tokio::io::AsyncWrite;

use super::fields::Map;
use crate::accept::Wire;

/// The most bytes of interim responses before one final response. Further ones are dropped.
const BYTES_MAX: usize = 16 * 1024;

/// The interim responses of a connection that wait to be written.
#[derive(Debug, Clone, Default)]
pub struct InterimQueue(Arc<Shared>);

#[derive(Debug, Default)]
struct Shared {
    /// Whether a request that may get interim responses is waiting. Otherwise a flush skips the lock.
    is_open: AtomicBool,
    state: Mutex<State>,
}

#[derive(Debug, Default)]
struct State {
    /// Which request of the connection it is.
    request: u64,
    /// The bytes to write. `written` counts those that are out.
    bytes: Vec<u8>,
    written: usize,
    taken: usize,
    wire: Option<Waker>,
    answer: Option<Waker>,
}

/// The sender of one request's interim responses.
#[derive(Debug, Clone)]
pub struct Interim {
    interim_queue: InterimQueue,
    request: u64,
}

impl InterimQueue {
    /// Opens the queue for a request that waits for the origin.
    pub fn open(&self) -> Interim {
        let mut state = self.state();
        state.request += 1;
        state.taken = 0;
        self.0.is_open.store(true, Ordering::Relaxed);
        Interim { interim_queue: self.clone(), request: state.request }
    }

    /// Writes the queued interim responses.
    pub fn poll_write(&self, wire: &mut Wire, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        if self.0.is_open.load(Ordering::Relaxed) {
            let mut state = self.state();
            while state.written < state.bytes.len() {
                let left = &state.bytes[state.written..];
                match ready!(wire.as_mut().poll_write(context, left))? {
                    0 => return Poll::Ready(Err(io::ErrorKind::WriteZero.into())),
                    written => state.written += written,
                }
            }
            state.bytes.clear();
            state.written = 0;
            state.answer.take().into_iter().for_each(Waker::wake);
            state.wire = Some(context.waker().clone());
        }
        Poll::Ready(Ok(()))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Interim {
    /// Queues an interim response, unless the final response has already begun.
    pub fn send(&self, status: StatusCode, headers: &HeaderMap) {
        // hyper handles 100 itself, and 101 is a final response.
        if status.as_u16() < 102 {
            return;
        }
        let reason = status.canonical_reason().unwrap_or_default();
        let mut text = format!("HTTP/1.1 {} {reason}\r\n", status.as_u16()).into_bytes();
        for (name, value) in headers {
            if !is_for_one_connection(name.as_str(), &Map(headers)) {
                text.extend_from_slice(
                    &[name.as_str().as_bytes(), b": ", value.as_bytes(), b"\r\n"].concat(),
                );
            }
        }
        text.extend_from_slice(b"\r\n");
        let mut state = self.interim_queue.state();
        if state.request == self.request && state.taken + text.len() <= BYTES_MAX {
            state.taken += text.len();
            state.bytes.append(&mut text);
            state.wire.take().into_iter().for_each(Waker::wake);
        }
    }

    /// Waits until all queued responses are written, so that the final response can follow.
    pub async fn close(self) {
        poll_fn(|context| {
            let mut state = self.interim_queue.state();
            if state.bytes.is_empty() {
                // Later interim responses are dropped.
                state.request += 1;
                self.interim_queue.0.is_open.store(false, Ordering::Relaxed);
                return Poll::Ready(());
            }
            state.answer = Some(context.waker().clone());
            Poll::Pending
        })
        .await;
    }
}
