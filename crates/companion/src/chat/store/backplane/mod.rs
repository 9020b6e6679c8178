//! Streams that several companions share, in Redis or Valkey.
//!
//! A room's stream is a Redis stream, which defines the room's order. A companion appends a batch only after the entry
//! that it knows as the last (`append.lua`). If another companion was first, it reads the new entries and retries. So
//! the rules of a room are the same as with one server, and live in one place. A pub/sub channel announces stored
//! entries. A lost announcement shows as a gap in the sequence numbers, which is read from the stream.

mod connection;
mod lease;
mod news;

use std::fmt;
use std::str::FromStr;
use std::time::Duration;

use chat_room::bounds::RoomName;
use chat_room::protocol::Content;
use chat_room::room::{Entry, Position};
use redis::streams::{StreamId, StreamRangeReply};
use redis::{AsyncCommands, Client, Script};
use tokio::sync::mpsc;

use super::record::Record;
use super::{Batch, Opened, StoreError, Stored};
use crate::chat::ids::Ids;
use crate::chat::limits::ChatLimits;
use connection::Connection;
use news::Channels;
pub use news::{News, Notification};

/// How long a silent room is kept, and the leases after the last companion has ended.
const KEY_TTL: Duration = Duration::from_secs(30 * 24 * 60 * 60);
/// The prefix of all the chat's keys and channels.
const PREFIX: &str = "faultline:chat:";

/// The address of a Redis or Valkey. It may hold a password, so it is never logged.
#[derive(Clone)]
pub struct Address(Client);

impl FromStr for Address {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let hint = "write it as redis://127.0.0.1:6379 or redis://user:password@host:port/database";
        Client::open(text).map(Self).map_err(|_| hint.to_owned())
    }
}

impl fmt::Debug for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Address(…)")
    }
}

/// Streams that several companions share.
pub struct Backplane {
    connection: Connection,
    append: Script,
    channels: Channels,
    hold: usize,
    keep: u64,
}

impl fmt::Debug for Backplane {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Backplane").field("desk", &self.channels).finish_non_exhaustive()
    }
}

impl Backplane {
    /// Connects when it is needed first, and again whenever the connection is lost.
    pub fn open(Address(client): &Address, limits: &ChatLimits) -> Self {
        let connection = Connection::new(client.clone());
        Self {
            channels: Channels::open(client.clone(), connection.clone()),
            append: Script::new(include_str!("append.lua")),
            connection,
            hold: limits.held_messages as usize,
            keep: limits.history_messages,
        }
    }

    /// Whether it responds to a ping.
    pub async fn is_reachable(&self) -> bool {
        self.connection.clone().ping::<String>().await.is_ok()
    }

    /// Ids with a worker id that is leased from the backplane, for as long as the companion runs.
    ///
    /// # Errors
    ///
    /// When the system has no random numbers.
    pub fn ids(&self) -> Result<Ids, StoreError> {
        lease::ids(self.connection.clone()).map_err(StoreError::other)
    }

    /// The end of a room's stream.
    pub async fn room(&self, room: &RoomName) -> Result<Opened, StoreError> {
        let (entries, _) = self.before(room, u64::MAX, self.hold + 1).await?;
        Ok(Opened::held(entries, self.hold))
    }

    /// Up to `most` entries before a sequence number, the oldest first, and whether there are older ones.
    pub async fn before(
        &self,
        room: &RoomName,
        before: u64,
        most: usize,
    ) -> Result<(Vec<Entry<Content>>, bool), StoreError> {
        let end = format!("({before}-0");
        let mut connection = self.connection.clone();
        let reply: StreamRangeReply = connection
            .xrevrange_count(stream(room), end, "-", most + 1)
            .await
            .map_err(store_error)?;
        let more = reply.ids.len() > most;
        let entries = reply.ids[..reply.ids.len().min(most)].iter().rev().map(read);
        Ok((entries.collect::<Result<_, _>>()?, more))
    }

    /// Stores a batch. An empty batch only checks for newer entries.
    pub async fn append(&self, batch: &Batch) -> Result<Stored, StoreError> {
        let Batch { room, after, entries } = batch;
        let records: Vec<_> =
            entries.iter().map(|entry| (entry.at.seq, Record::from(entry))).collect();
        let mut call = self.append.key(stream(room));
        call.arg(format!("{} {}", after.seq, after.id)).arg(self.keep).arg(KEY_TTL.as_secs());
        let news = News::Stored { after: *after, entries: records.clone() };
        call.arg(channel(room)).arg(news.text());
        for (seq, record) in &records {
            call.arg(*seq).arg(record.id().to_string()).arg(record.text());
        }
        let mut connection = self.connection.clone();
        let is_stored: bool = call.invoke_async(&mut connection).await.map_err(store_error)?;
        if is_stored { Ok(Stored::Whole) } else { self.newer(room, *after).await }
    }

    /// The entries after a position, or `Diverged` if the stream does not have that position.
    async fn newer(&self, room: &RoomName, after: Position) -> Result<Stored, StoreError> {
        let start = format!("{}-0", after.seq);
        let mut connection = self.connection.clone();
        let reply: StreamRangeReply = connection
            .xrange_count(stream(room), start, "+", self.hold + 1)
            .await
            .map_err(store_error)?;
        let mut entries: Vec<_> = reply.ids.iter().map(read).collect::<Result<_, _>>()?;
        let first = entries.first().map(|first| first.at);
        Ok(if after == Position::START && first.is_none_or(|first| first.seq == 1) {
            Stored::Behind(entries)
        } else if first == Some(after) {
            entries.remove(0);
            Stored::Behind(entries)
        } else {
            Stored::Diverged
        })
    }

    /// Subscribes to a room's news from other companions, until the receiver is dropped.
    pub fn listen(&self, room: &RoomName) -> mpsc::Receiver<Notification> {
        self.channels.listen(channel(room))
    }

    /// Publishes news to the other companions. Later news make up for lost ones.
    pub fn publish(&self, room: &RoomName, news: &News) {
        self.channels.publish(channel(room), news);
    }
}

fn stream(room: &RoomName) -> String {
    format!("{PREFIX}stream:{room}")
}

fn channel(room: &RoomName) -> String {
    format!("{PREFIX}news:{room}")
}

fn read(id: &StreamId) -> Result<Entry<Content>, StoreError> {
    let seq = id.id.split('-').next().and_then(|seq| seq.parse().ok());
    let text: Option<String> = id.get("entry");
    let (Some(seq), Some(text)) = (seq, text) else {
        return Err(StoreError::other(format!("the entry {} is not a message of the chat", id.id)));
    };
    Record::read(text.as_bytes()).map(|record| record.entry(seq))
}

fn store_error(error: redis::RedisError) -> StoreError {
    StoreError::other(error)
}
