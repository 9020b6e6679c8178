//! A room's reads of messages that it does not hold, each for one connection.
//!
//! A join or a resend may need a *lookup* in the store before it can be answered. The connection's later requests are
//! deferred until then, so that they keep their order. Other members do not wait.

use std::collections::{HashMap, VecDeque};
use std::sync::Arc;

use chat_room::bounds::RoomName;
use chat_room::protocol::{Tell, close};
use chat_room::room::Position;
use futures_util::future::{AbortHandle, Abortable, BoxFuture, abortable};
use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt, StreamExt};
use ids::written::Id;
use tokio::time::sleep;

use super::resends::Found;
use super::storing::RETRY;
use super::{Command, Joiner, LOST, REPLACED, Task, WAITING};
use crate::chat::hub::Hub;
use crate::chat::mailbox::{Mailbox, Turn};
use crate::chat::store::Page;
use crate::chat::welcome::SAID_MAX;

/// The result of a read.
pub enum Read {
    /// The first page for a client that joins.
    Welcome { joiner: Joiner, page: Page, turn: Turn },
    /// A member may receive what follows a position. The page is missing if the room held those messages.
    Backlog { who: Id, after: Position, page: Option<Page>, turn: Turn },
    /// What the store has of each of a connection's first deferred commands.
    Resends { number: u64, found: Vec<Option<Found>> },
}

/// The reads that are under way, by the number of their connection.
#[derive(Default)]
pub struct Reads {
    /// Only the room's task polls them, so a cancelled read never has a result.
    running: FuturesUnordered<Abortable<BoxFuture<'static, Read>>>,
    lookups: HashMap<u64, Lookup>,
    /// The members that have not caught up. They get no broadcast of new messages.
    behind: HashMap<u64, AbortHandle>,
}

struct Lookup {
    read: AbortHandle,
    /// The client, if it is not a member yet.
    joins: Option<(Id, Arc<Mailbox>)>,
    deferred: VecDeque<Command>,
}

impl Reads {
    /// Waits for the next result; for ever if no read is under way.
    pub async fn next(&mut self) -> Read {
        while let Some(result) = self.running.next().await {
            if let Ok(read) = result {
                return read;
            }
        }
        std::future::pending().await
    }

    /// Whether no client waits for a lookup.
    pub fn is_empty(&self) -> bool {
        self.lookups.is_empty()
    }

    /// Whether a member is still receiving its backlog.
    pub fn is_behind(&self, number: u64) -> bool {
        self.behind.contains_key(&number)
    }

    /// Starts a lookup, which these commands wait for.
    pub fn look_up(
        &mut self,
        number: u64,
        joins: Option<(Id, Arc<Mailbox>)>,
        deferred: VecDeque<Command>,
        read: impl Future<Output = Read> + Send + 'static,
    ) {
        let read = self.start(read);
        self.lookups.insert(number, Lookup { read, joins, deferred });
    }

    /// Starts the read of a member's next page.
    pub fn catch_up(&mut self, number: u64, read: impl Future<Output = Read> + Send + 'static) {
        let read = self.start(read);
        self.behind.insert(number, read);
    }

    /// Notes that a member has all that the room has.
    pub fn caught_up(&mut self, number: u64) {
        self.behind.remove(&number);
    }

    /// Ends all reads for a connection. Its deferred messages are not acknowledged, so its client resends them.
    pub fn cancel(&mut self, number: u64) {
        let lookup = self.lookups.remove(&number).map(|lookup| lookup.read);
        lookup.into_iter().chain(self.behind.remove(&number)).for_each(|read| read.abort());
    }

    /// Ends the earlier joins of this member, which would otherwise replace its new connection.
    pub fn replace_joins(&mut self, joiner: &Joiner) {
        let is_own = |_: &u64, lookup: &mut Lookup| {
            lookup.joins.as_ref().is_some_and(|(who, _)| *who == joiner.who)
        };
        for (_, Lookup { read, joins, .. }) in self.lookups.extract_if(is_own) {
            read.abort();
            if let Some((_, mailbox)) = joins {
                mailbox.end(close::REPLACED, REPLACED);
            }
        }
    }

    /// Disconnects the clients that are joining, because the stream has diverged.
    pub fn lose_joins(&self) {
        let joins = self.lookups.values().filter_map(|lookup| lookup.joins.as_ref());
        joins.for_each(|(_, mailbox)| mailbox.end(close::LOST, LOST));
    }

    /// Ends a connection's lookup, and returns the commands that waited for it.
    fn finish(&mut self, number: u64) -> VecDeque<Command> {
        self.lookups.remove(&number).map(|lookup| lookup.deferred).unwrap_or_default()
    }

    /// Whether the deferred commands of all connections have reached their bound.
    fn is_full(&self) -> bool {
        let deferred = || self.lookups.values().flat_map(|lookup| &lookup.deferred);
        let bytes = deferred().map(|command| match command {
            Command::Say { text, .. } => text.len(),
            _ => 0,
        });
        deferred().count() >= WAITING.entries as usize
            || bytes.sum::<usize>() >= WAITING.bytes as usize
    }

    fn start(&mut self, read: impl Future<Output = Read> + Send + 'static) -> AbortHandle {
        let (read, handle) = abortable(read.boxed());
        self.running.push(read);
        handle
    }
}

/// Reads a room's stream for one client, up to the end that the room knew. All of that is durable.
pub struct Reader {
    hub: Arc<Hub>,
    room: RoomName,
    /// The client's send queue.
    pub mailbox: Arc<Mailbox>,
    /// The end of the stream.
    pub until: Position,
}

impl Reader {
    /// The page after a position, however long the store takes. The client gets a frame that says why it waits.
    pub async fn page(&self, after: Position) -> Page {
        let Self { hub, room, mailbox, until } = self;
        let tell = |waiting| mailbox.send(&Tell::Waiting { room: room.clone(), waiting });
        let mut wait = None;
        loop {
            let permit = hub.reads.acquire().await;
            let read = hub.store.after(room, after, until.seq, SAID_MAX).await;
            drop(permit);
            match read {
                Ok(page) => {
                    if wait.is_some() {
                        tell(false);
                    }
                    return page;
                }
                Err(error) if wait.is_none() => {
                    tracing::warn!(%error, %room, "could not read older messages; trying again");
                    tell(true);
                }
                Err(_) => {}
            }
            let next = wait.map_or(RETRY.0, |wait| RETRY.1.min(2 * wait));
            sleep(*wait.insert(next)).await;
        }
    }
}

impl Task {
    /// Whether only the store can tell what follows a position.
    pub(super) fn needs_store(&self, after: Position) -> bool {
        let floor = self.room.floor();
        after.seq <= floor.seq && after != floor && !self.hub.store.is_memory()
    }

    pub(super) fn reader(&self, mailbox: &Arc<Mailbox>) -> Reader {
        let (hub, mailbox) = (Arc::clone(&self.hub), Arc::clone(mailbox));
        Reader { hub, room: self.name.clone(), mailbox, until: self.room.tail() }
    }

    /// Keeps a command that must wait for a lookup, and returns any other.
    pub(super) fn defer(&mut self, command: Command) -> Option<Command> {
        let (number, mailbox, mine) = match &command {
            Command::Say { number, mailbox, mine, .. } => (*number, mailbox, Some(*mine)),
            Command::Past { number, mailbox, .. } => (*number, mailbox, None),
            Command::Typing { number, .. } if self.reads.lookups.contains_key(number) => {
                return None;
            }
            _ => return Some(command),
        };
        if !self.reads.lookups.contains_key(&number) && self.resend(&command).is_none() {
            return Some(command);
        }
        if self.reads.is_full() {
            self.refuse_waiting(mailbox, mine);
        } else if let Some(lookup) = self.reads.lookups.get_mut(&number) {
            lookup.deferred.push_back(command);
        } else {
            self.execute_deferred(number, [command].into());
        }
        None
    }

    pub(super) fn on_read(&mut self, read: Read) {
        match read {
            Read::Welcome { joiner, page, turn } => {
                let number = joiner.number;
                let deferred = self.reads.finish(number);
                self.welcome_from_store(joiner, page, turn);
                self.execute_deferred(number, deferred);
            }
            Read::Backlog { who, after, page, turn } => self.send_backlog(who, after, page, turn),
            Read::Resends { number, found } => {
                let deferred = self.reads.finish(number);
                let rest = self.answer_resends(deferred, found);
                self.execute_deferred(number, rest);
            }
        }
    }

    /// Executes a connection's commands in order, until one needs a lookup.
    fn execute_deferred(&mut self, number: u64, mut commands: VecDeque<Command>) {
        while let Some(command) = commands.pop_front_if(|command| self.resend(command).is_none()) {
            self.execute(command);
        }
        self.search(number, commands);
    }
}
