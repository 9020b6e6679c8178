//! A room's calls to the store: it appends batches, and retries with backoff.

use std::pin::{Pin, pin};
use std::sync::Arc;
use std::time::Duration;

use chat_room::bounds::RoomName;
use chat_room::protocol::{Content, Refusal, Said, Tell};
use chat_room::room::{Entry, LearnOutcome, Position, Room};
use ids::written::Id;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep};

use super::{Command, Joiner, Task, refuse};
use crate::chat::hub::Hub;
use crate::chat::mailbox::{Mailbox, frame};
use crate::chat::store::{Batch, Opened, StoreError, Stored};
use crate::chat::welcome::SAID_MAX;
use crate::metrics::GaugeGuard;

/// The backoff after a failed call to the store: the first delay, and the longest.
pub const RETRY: (Duration, Duration) = (Duration::from_millis(100), Duration::from_secs(5));

/// A call to the store that is under way.
pub type StoreCall = Pin<Box<dyn Future<Output = StoreReply> + Send>>;

/// The result of such a call.
pub enum StoreReply {
    /// What became of a batch.
    Stored(Vec<Entry<Content>>, Result<Stored, StoreError>),
    /// It is time to try again.
    Retry,
}

/// A person who is let in when the store has answered.
pub struct Arrival {
    /// The client.
    pub joiner: Joiner,
    /// Up to where they have received messages, which may be more than the room knows.
    pub after: Option<Position>,
    /// Whether a read of the store has begun since the client came.
    pub is_store_read: bool,
}

/// Loads a room from the store, however long it takes; `None` if the server stops first. Clients
/// that join meanwhile get a frame that says why they wait.
pub async fn open(
    hub: &Hub,
    name: &RoomName,
    commands: &mut mpsc::Receiver<Command>,
    arriving: &mut Vec<Arrival>,
) -> Option<Room<Content>> {
    let mut wait = RETRY.0;
    let mut waiting = None;
    loop {
        mark_store_read(arriving);
        let error = match hub.store.room(name).await {
            Ok(Opened { floor, entries }) => {
                let mut room = Room::new(hub.limits.hold(), floor);
                for entry in entries {
                    let learnt = room.learn(entry);
                    debug_assert_eq!(
                        learnt,
                        LearnOutcome::Next,
                        "a store opens a room without a gap"
                    );
                }
                hub.ids.wait().await;
                return Some(room);
            }
            Err(error) => error,
        };
        tracing::warn!(%error, room = %name, "could not open a room; trying again");
        waiting.get_or_insert_with(|| GaugeGuard::one(hub.metrics.waiting.clone()));
        let mut again = pin!(sleep(wait));
        loop {
            tokio::select! {
                () = &mut again => break,
                command = commands.recv() => handle_while_loading(hub, name, command?, arriving),
            }
        }
        wait = (2 * wait).min(RETRY.1);
    }
}

/// Handles a command while the room is not loaded yet.
fn handle_while_loading(hub: &Hub, name: &RoomName, command: Command, arriving: &mut Vec<Arrival>) {
    let refuse = |mailbox: &Mailbox, mine| {
        let text = "the room cannot be opened yet: try again later".to_owned();
        refuse(hub, name, mailbox, mine, Refusal::Full, text);
    };
    match command {
        Command::Join { joiner, after } => {
            joiner.mailbox.send(&Tell::Waiting { room: name.clone(), waiting: true });
            arriving.push(Arrival { joiner, after, is_store_read: false });
        }
        Command::Leave { number, .. } => arriving.retain(|one| one.joiner.number != number),
        Command::Say { mailbox, mine, .. } => refuse(&mailbox, Some(mine)),
        Command::Past { mailbox, .. } => refuse(&mailbox, None),
        Command::Typing { .. } => {}
    }
}

/// Notes that the store is about to be read. All that these clients have received is stored by now.
fn mark_store_read(arriving: &mut [Arrival]) {
    arriving.iter_mut().for_each(|one| one.is_store_read = true);
}

/// Waits for the call that is under way; for ever if there is none.
pub async fn store_reply(store_call: &mut Option<StoreCall>) -> StoreReply {
    match store_call {
        Some(under_way) => {
            let reply = under_way.await;
            *store_call = None;
            reply
        }
        None => std::future::pending().await,
    }
}

impl Task {
    /// Sends the pending messages to the store, unless a call is in progress.
    pub(super) fn store(&mut self) {
        if self.store_call.is_some() || (self.room.waits() == 0 && !self.is_behind) {
            return;
        }
        self.is_behind = false;
        let entries: Vec<_> = self.room.proposed().collect();
        if self.hub.store.is_memory() {
            self.hub.metrics.stored.inc_by(entries.len() as u64);
            self.learn(entries);
            return self.store();
        }
        let hub = Arc::clone(&self.hub);
        let batch = Batch { room: self.name.clone(), after: self.room.tail(), entries };
        mark_store_read(&mut self.arriving);
        self.store_call = Some(Box::pin(async move {
            let start = Instant::now();
            let stored = hub.store.append(&batch).await;
            hub.metrics.storing.observe(start.elapsed().as_secs_f64());
            StoreReply::Stored(batch.entries, stored)
        }));
    }

    pub(super) fn on_store_reply(&mut self, reply: StoreReply) {
        let StoreReply::Stored(entries, stored) = reply else { return };
        let stored = match stored {
            Ok(stored) => stored,
            Err(error) => return self.schedule_retry(&error),
        };
        self.set_waiting(false);
        match stored {
            Stored::Whole => {
                self.hub.metrics.stored.inc_by(entries.len() as u64);
                self.learn(entries);
                self.admit(true);
            }
            Stored::Moved(all) => {
                self.hub.metrics.stored.inc_by(entries.len() as u64);
                self.learn(all);
                self.admit(true);
            }
            Stored::Behind(newer) => {
                // One read returns at most as many entries as a room holds.
                let is_all = newer.len() < self.hub.limits.held_messages as usize;
                self.learn(newer);
                self.admit(is_all);
            }
            Stored::Diverged => self.has_diverged = true,
            Stored::Full => self.refuse_new_room(),
        }
    }

    /// Refuses all waiting messages of a room that has no entry yet.
    fn refuse_new_room(&mut self) {
        let empty = Room::new(self.hub.limits.hold(), Position::START);
        for entry in std::mem::replace(&mut self.room, empty).proposed() {
            if let Some(author) = self.members.get(&Id::new(entry.who)) {
                let text = "the server has no space for a new room: write in one that has messages";
                self.refuse(&author.mailbox, Some(entry.mine), Refusal::Full, text.to_owned());
            }
        }
    }

    /// Schedules a retry after a failed call.
    fn schedule_retry(&mut self, error: &StoreError) {
        tracing::warn!(%error, room = %self.name, "messages wait for the store");
        for one in &self.arriving {
            one.joiner.mailbox.send(&Tell::Waiting { room: self.name.clone(), waiting: true });
        }
        self.is_behind = true;
        self.set_waiting(true);
        let wait = self.retry.as_ref().map_or(RETRY.0, |(wait, _)| *wait);
        self.store_call = Some(Box::pin(async move {
            sleep(wait).await;
            StoreReply::Retry
        }));
    }

    /// Admits the clients whose position the room knows. Once the room has all that the store had
    /// when it was read, it also admits those that came before that read: their position is in
    /// another stream.
    pub(super) fn admit(&mut self, is_all: bool) {
        let room = &self.room;
        let is_known = |after| !room.is_behind(after);
        let ready =
            |one: &mut Arrival| is_all && one.is_store_read || one.after.is_none_or(is_known);
        let ready: Vec<_> = self.arriving.extract_if(.., ready).collect();
        for Arrival { joiner, after, .. } in ready {
            self.join(joiner, after);
        }
        self.is_behind |= !self.arriving.is_empty();
    }

    /// Updates the backoff, and notifies the members if the store has failed or recovered.
    pub(super) fn set_waiting(&mut self, waiting: bool) {
        let was_waiting = self.retry.is_some();
        self.retry = waiting.then(|| match self.retry.take() {
            Some((wait, counted)) => ((2 * wait).min(RETRY.1), counted),
            None => (RETRY.0, GaugeGuard::one(self.hub.metrics.waiting.clone())),
        });
        if waiting != was_waiting {
            self.broadcast(&Tell::Waiting { room: self.name.clone(), waiting });
        }
    }

    /// Adds stored entries to the room, and broadcasts the new ones.
    pub(super) fn learn(&mut self, entries: Vec<Entry<Content>>) {
        let mut new_messages = Vec::new();
        for entry in entries {
            let learnt = self.room.learn(entry.clone());
            self.is_behind |= learnt == LearnOutcome::Early;
            if learnt == LearnOutcome::Next {
                let author = self.members.get(&Id::new(entry.who));
                if let Some(author) = author {
                    let (room, mine, at) = (self.name.clone(), entry.mine, entry.at);
                    author.mailbox.send(&Tell::Stored { room, mine, at });
                }
                new_messages.push(Said::from(&entry));
            }
        }
        for said in new_messages.chunks(SAID_MAX) {
            let is_live = |member: &&Joiner| !self.reads.is_behind(member.number);
            let mut live = self.members.values().filter(is_live).peekable();
            if live.peek().is_some() {
                let frame = frame(&Tell::Said { room: self.name.clone(), said: said.to_vec() });
                let mut members = 0;
                for member in live {
                    member.mailbox.put(frame.clone());
                    members += 1;
                }
                self.hub.metrics.delivered.inc_by(said.len() as u64 * members);
            }
        }
    }
}
