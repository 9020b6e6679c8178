//! Where the streams of rooms are kept.
//!
//! A store appends a batch of entries after a position, atomically. An appended batch survives any crash of the
//! companion, except in the memory store.

mod backplane;
mod disk;
mod holder;
mod record;

use std::path::PathBuf;
use std::str::FromStr;

use chat_room::bounds::RoomName;
use chat_room::protocol::Content;
use chat_room::room::{Entry, Position};
use etcetera::{BaseStrategy, choose_base_strategy};
use ids::written::Id;
use thiserror::Error;
use tokio::sync::mpsc;

use super::ids::Ids;
use super::limits::ChatLimits;
use backplane::Backplane;
pub use backplane::{Address, News, Notification};
use disk::Disk;

/// Where messages are kept.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum History {
    /// In memory, until the companion ends.
    Memory,
    /// In a file.
    File(PathBuf),
}

impl FromStr for History {
    type Err = std::convert::Infallible;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Ok(if text == "memory" { Self::Memory } else { Self::File(text.into()) })
    }
}

impl History {
    /// The default: a file in the user's data folder, or memory if there is no such folder.
    fn default_location() -> Self {
        choose_base_strategy().map_or(Self::Memory, |folders| {
            Self::File(folders.data_dir().join("faultline").join("chat.redb"))
        })
    }
}

/// An error of a store.
#[derive(Debug, Error)]
pub enum StoreError {
    /// Another companion has the file.
    #[error(
        "another companion{} stores its chat in {}; choose another file with --history, or use \
         --history memory",
        .holder.map(|id| format!(" (process {id})")).unwrap_or_default(),
        .file.display()
    )]
    Busy {
        /// The file.
        file: PathBuf,
        /// The process that has locked it, if the system reveals that.
        holder: Option<u32>,
    },
    /// The file cannot be opened.
    #[error("cannot open {} for the chat (choose another file with --history)", file.display())]
    Unopened {
        /// The file.
        file: PathBuf,
        /// The error of the store or the system.
        source: Box<dyn std::error::Error + Send + Sync>,
    },
    /// Something else.
    #[error(transparent)]
    Other(Box<dyn std::error::Error + Send + Sync>),
}

impl StoreError {
    /// Wraps a library's error.
    pub fn other(error: impl Into<Box<dyn std::error::Error + Send + Sync>>) -> Self {
        Self::Other(error.into())
    }
}

/// Entries to append after a position of a room's stream.
#[derive(Debug)]
pub struct Batch {
    /// The room.
    pub room: RoomName,
    /// The position that they follow.
    pub after: Position,
    /// The entries, in order.
    pub entries: Vec<Entry<Content>>,
}

/// What a store has done with a batch.
#[derive(Debug)]
pub enum Stored {
    /// All of it is stored.
    Whole,
    /// Nothing is stored. The stream has these newer entries, which another server has stored.
    Behind(Vec<Entry<Content>>),
    /// Nothing is stored. The stream has lost entries that the room knows, or all of them.
    Diverged,
}

/// The end of a room's stream, as it is held in memory.
#[derive(Debug)]
pub struct Opened {
    /// The position before the first entry.
    pub floor: Position,
    /// The latest entries.
    pub entries: Vec<Entry<Content>>,
}

impl Opened {
    /// Keeps up to `hold` of the latest entries. One more entry gives the position before them. Entries before a gap
    /// are dropped, because no client can resume across it.
    fn held(mut entries: Vec<Entry<Content>>, hold: usize) -> Self {
        let is_gap = |pair: &[Entry<Content>]| pair[0].at.seq + 1 != pair[1].at.seq;
        if let Some(last) = entries.windows(2).rposition(is_gap) {
            entries.drain(..=last);
        }
        let floor = match entries.first() {
            Some(first) if entries.len() > hold => first.at,
            // The entry before it is gone, so its id is unknown and no client can resume from there.
            Some(first) if first.at.seq > 1 => Position { seq: first.at.seq - 1, id: Id::new(0) },
            _ => Position::START,
        };
        entries.retain(|entry| entry.at.seq > floor.seq);
        Self { floor, entries }
    }
}

/// Where the streams of rooms are kept.
#[derive(Debug)]
pub enum Store {
    /// Only in the rooms' own memory.
    Memory,
    /// In a file.
    Disk(Disk),
    /// In a backplane that other companions share.
    Shared(Backplane),
}

impl Store {
    /// Opens the configured store. Rooms for which `is_open` holds are never evicted.
    ///
    /// # Errors
    ///
    /// When its file cannot be opened.
    pub async fn open(
        limits: &ChatLimits,
        is_open: impl Fn(&str) -> bool + Send + 'static,
    ) -> Result<Self, StoreError> {
        if let Some(address) = &limits.backplane {
            return Ok(Self::Shared(Backplane::open(address, limits)));
        }
        let is_explicit = limits.history.is_some();
        let file = match limits.history.clone().unwrap_or_else(History::default_location) {
            History::Memory => return Ok(Self::Memory),
            History::File(file) => file,
        };
        match Disk::open(file, limits, is_open).await {
            Ok(disk) => Ok(Self::Disk(disk)),
            // The file is only the default, so a second companion can run without it.
            Err(busy @ StoreError::Busy { .. }) if !is_explicit => {
                tracing::warn!("{busy}. Until then this companion keeps its chat in memory");
                Ok(Self::Memory)
            }
            Err(error) => Err(error),
        }
    }

    /// Whether messages stay in memory only, so that storing them takes no time.
    pub fn is_memory(&self) -> bool {
        matches!(self, Self::Memory)
    }

    /// Whether an acknowledged message survives a crash.
    pub fn is_durable(&self) -> bool {
        !self.is_memory()
    }

    /// Whether other companions write to it, too.
    pub fn is_shared(&self) -> bool {
        matches!(self, Self::Shared(_))
    }

    /// Whether the store is reachable. A failing file shows instead in the number of waiting rooms.
    pub async fn is_reachable(&self) -> bool {
        match self {
            Self::Memory | Self::Disk(_) => true,
            Self::Shared(backplane) => backplane.is_reachable().await,
        }
    }

    /// A generator of ids that differ from all stored ones.
    pub async fn ids(&self) -> Result<Ids, StoreError> {
        let last = match self {
            Self::Memory => None,
            Self::Disk(disk) => disk.last_id().await?,
            Self::Shared(backplane) => return backplane.ids(),
        };
        Ids::single_worker(last).map_err(StoreError::other)
    }

    /// Subscribes to a room's notifications from other companions, if there is a backplane.
    pub fn listen(&self, room: &RoomName) -> Option<mpsc::Receiver<Notification>> {
        match self {
            Self::Memory | Self::Disk(_) => None,
            Self::Shared(backplane) => Some(backplane.listen(room)),
        }
    }

    /// Publishes news to other companions, if there is a backplane.
    pub fn publish(&self, room: &RoomName, news: &News) {
        if let Self::Shared(backplane) = self {
            backplane.publish(room, news);
        }
    }

    /// The end of a room's stream.
    pub async fn room(&self, room: &RoomName) -> Result<Opened, StoreError> {
        match self {
            Self::Memory => Ok(Opened { floor: Position::START, entries: Vec::new() }),
            Self::Disk(disk) => disk.room(room).await,
            Self::Shared(backplane) => backplane.room(room).await,
        }
    }

    /// Stores a batch.
    pub async fn append(&self, batch: &Batch) -> Result<Stored, StoreError> {
        match self {
            Self::Memory => Ok(Stored::Whole),
            Self::Disk(disk) => disk.append(batch).await,
            Self::Shared(backplane) => backplane.append(batch).await,
        }
    }

    /// Up to `most` entries before a sequence number, the oldest first, and whether there are older ones.
    pub async fn before(
        &self,
        room: &RoomName,
        before: u64,
        most: usize,
    ) -> Result<(Vec<Entry<Content>>, bool), StoreError> {
        match self {
            Self::Memory => Ok((Vec::new(), false)),
            Self::Disk(disk) => disk.before(room, before, most).await,
            Self::Shared(backplane) => backplane.before(room, before, most).await,
        }
    }

    /// Closes the store after all pending writes.
    pub async fn close(&self) {
        match self {
            Self::Memory | Self::Shared(_) => {}
            Self::Disk(disk) => disk.close().await,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_room_is_held_from_behind_its_last_gap() {
        let said = Content { name: "Ada".try_into().unwrap(), text: "Hi".try_into().unwrap() };
        let entry = |seq| {
            let at = Position { seq, id: Id::new(100 + seq) };
            Entry { at, who: 7, mine: seq, said: said.clone() }
        };
        let held = |seqs: &[u64]| {
            let opened = Opened::held(seqs.iter().copied().map(entry).collect(), 3);
            (opened.floor, opened.entries.iter().map(|entry| entry.at.seq).collect::<Vec<_>>())
        };
        assert_eq!(held(&[]), (Position::START, vec![]));
        assert_eq!(held(&[1, 2]), (Position::START, vec![1, 2]));
        assert_eq!(held(&[4, 5, 6, 7]), (entry(4).at, vec![5, 6, 7]));
        // Nobody knows what stood at seven.
        let nobody = Position { seq: 7, id: Id::new(0) };
        assert_eq!(held(&[3, 4, 8, 9]), (nobody, vec![8, 9]));
    }
}
