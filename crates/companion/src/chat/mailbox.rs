//! The send queue of one connection, which rooms fill.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use chat_room::outbox::{Outbox, Space};
use chat_room::protocol::{Tell, Welcome, close};
use tokio::sync::{Notify, OwnedSemaphorePermit, Semaphore};
use tokio_tungstenite::tungstenite::Utf8Bytes;

use super::welcome;
use crate::socket::CloseReason;

/// Frames for one connection. Putting one here never blocks.
#[derive(Debug)]
pub struct Mailbox {
    inner: Mutex<Inner>,
    space: Space,
    /// Signals that the queue is no longer empty.
    not_empty: Notify,
    /// Signals that the connection must close, even during a write.
    end: Notify,
    turn: Arc<Semaphore>,
}

/// The right to queue one page of a backlog. It returns when the connection begins to send that page. So a backlog is
/// read only as fast as its client reads, in however many rooms.
#[derive(Debug)]
pub struct Turn {
    _permit: Option<OwnedSemaphorePermit>,
}

#[derive(Debug, Default)]
struct Inner {
    outbox: Outbox<(Item, Option<Turn>)>,
    /// The bytes of the largest waiting item, which do not count. One batch of long messages can be larger than
    /// the space, and says nothing about its reader's speed.
    largest: usize,
    end: Option<CloseReason>,
}

#[derive(Debug)]
enum Item {
    Frame(Utf8Bytes),
    /// It shares its texts with the room, and becomes frames when it is sent. So a client can catch up in all its
    /// rooms at once.
    Welcome(Box<Welcome>),
}

fn frames(items: VecDeque<(Item, Option<Turn>)>) -> impl Iterator<Item = Utf8Bytes> + Send {
    items.into_iter().flat_map(|(item, _turn)| {
        let (one, several) = match item {
            Item::Frame(frame) => (Some(frame), Vec::new()),
            Item::Welcome(whole) => (None, welcome::frames(*whole)),
        };
        one.into_iter().chain(several)
    })
}

/// Serializes a message once for all its receivers.
pub fn frame(message: &Tell) -> Utf8Bytes {
    // Every message of the protocol can be serialized as JSON.
    serde_json::to_string(message).unwrap_or_default().into()
}

impl Mailbox {
    /// An empty mailbox with these limits.
    pub fn new(space: Space) -> Self {
        let (not_empty, end, turn) = (Notify::new(), Notify::new(), Semaphore::new(1).into());
        Self { inner: Mutex::default(), space, not_empty, end, turn }
    }

    /// Queues a frame. Returns `false` if the connection is closing, or if the queue overflows, which closes it.
    pub fn put(&self, frame: Utf8Bytes) -> bool {
        let bytes = frame.len();
        self.put_item(Item::Frame(frame), bytes, None)
    }

    /// Waits until no page of a backlog is queued.
    pub async fn turn(&self) -> Turn {
        // The semaphore is never closed.
        Turn { _permit: Arc::clone(&self.turn).acquire_owned().await.ok() }
    }

    /// Queues a page of a backlog, like [`Self::put`]. Its bytes do not count, because its turn bounds them.
    pub fn page(&self, page: &Tell, turn: Turn) -> bool {
        self.put_item(Item::Frame(frame(page)), 0, Some(turn))
    }

    /// Queues the response to a join, like [`Self::put`]. One with a page from the store has a turn.
    pub fn welcome(&self, welcome: Welcome, turn: Option<Turn>) -> bool {
        let bytes = size_of_val(&*welcome.past) + size_of_val(&*welcome.here);
        self.put_item(Item::Welcome(Box::new(welcome)), bytes, turn)
    }

    fn put_item(&self, item: Item, bytes: usize, turn: Option<Turn>) -> bool {
        let mut inner = self.lock();
        if inner.end.is_some() {
            return false;
        }
        let was_empty = inner.outbox.is_empty();
        let largest = if was_empty { 0 } else { inner.largest };
        inner.largest = bytes.max(largest);
        if inner.outbox.put((item, turn), bytes.min(largest), self.space) {
            drop(inner);
            if was_empty {
                self.not_empty.notify_one();
            }
            return true;
        }
        drop(inner);
        self.end(close::TOO_SLOW, "you read too slowly: reconnect to receive the rest");
        false
    }

    /// Serializes and queues a message for this client alone.
    pub fn send(&self, message: &Tell) -> bool {
        self.put(frame(message))
    }

    /// Asks the connection to close. The first reason counts.
    pub fn end(&self, code: u16, why: &'static str) {
        self.lock().end.get_or_insert((code, why.into()));
        self.end.notify_one();
    }

    /// Waits until the queue is not empty, and takes all its frames.
    pub async fn take(&self) -> impl Iterator<Item = Utf8Bytes> + Send + use<> {
        loop {
            let items = self.lock().outbox.take();
            if !items.is_empty() {
                return frames(items);
            }
            self.not_empty.notified().await;
        }
    }

    /// Takes the frames to send before the close frame. There are none if the mailbox overflowed: a
    /// frame may have been dropped, and later ones would leave a gap.
    pub fn rest(&self) -> impl Iterator<Item = Utf8Bytes> + Send + use<> {
        let mut inner = self.lock();
        frames(if inner.end.is_some() { VecDeque::new() } else { inner.outbox.take() })
    }

    /// Waits until the connection is to be ended.
    pub async fn ended(&self) -> CloseReason {
        loop {
            if let Some(end) = self.lock().end.clone() {
                return end;
            }
            self.end.notified().await;
        }
    }

    /// Whether the queue is empty. The client then keeps up, and may receive optional frames.
    pub fn is_idle(&self) -> bool {
        self.lock().outbox.is_empty()
    }

    /// Ignores poisoning, because no panic can leave the state inconsistent.
    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.inner.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_large_frame_leaves_the_space_to_the_others() {
        for sizes in [[5_000, 60, 40], [60, 5_000, 40], [60, 40, 5_000]] {
            let mailbox = Mailbox::new(Space { frames: 10, bytes: 100 });
            let put = |bytes| mailbox.put("x".repeat(bytes).into());
            assert!(sizes.into_iter().all(put));
            assert_eq!(mailbox.rest().count(), 3);
            assert!(sizes.into_iter().all(put));
            assert!(!put(1));
        }
    }

    #[tokio::test]
    async fn the_next_page_waits_until_the_connection_takes_this_one() {
        use futures_util::FutureExt;

        let mailbox = Mailbox::new(Space { frames: 10, bytes: 1 });
        let page = Tell::Said { room: "room".try_into().unwrap(), said: Vec::new() };
        assert!(mailbox.page(&page, mailbox.turn().await));
        assert!(mailbox.turn().now_or_never().is_none());
        assert_eq!(mailbox.take().await.count(), 1);
        assert!(mailbox.turn().now_or_never().is_some());
    }
}
