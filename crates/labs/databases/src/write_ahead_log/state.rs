//! The state: memory, disk and clients.

use super::by_hand::Client;
use super::disk::{Disk, File};
use super::fact::Damage;
use super::log::Log;
use super::observer::Observer;
use super::page::{Page, Transfer};
use kernel::Aside;
use lab_kit::play::ByHand;

/// What happens by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// The database does its next job.
    Step,
    /// An fsync returns.
    Synced,
    /// The window of unsynced commits ends.
    Window,
    /// The power comes back.
    Restart,
    /// A random power cut.
    Outage,
}

/// How the database stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Phase {
    #[default]
    Open,
    Off,
    Recovering,
    Failed(Damage),
}

/// A piece of work of the database.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Job {
    Debit,
    Credit(Transfer),
    Commit(Transfer),
    Confirm,
    SyncLog,
    WritePage(u8),
    SyncPages,
    /// The extra checkpoint gets the lock.
    Lock(Glance),
    /// A checkpoint ends by moving the log's mark: to this length, or else to the log's end.
    Mark(Option<u32>),
    /// Redo, from the record with this index on.
    Redo(u32),
    Undo,
    Open,
}

/// What the extra checkpoint has read of the log before it has the lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Glance {
    /// It changes with each reset, as the salt of SQLite's log does.
    pub base: u32,
    pub length: u32,
}

/// All that a power cut erases, but for the log buffer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Memory {
    pub pages: [Page; 2],
    /// Whether a page has changed since it was last written.
    pub is_dirty: [bool; 2],
    /// Whether a page's image is in the log since the last checkpoint.
    pub has_image: [bool; 2],
    /// Whether a page was written since the last fsync of the pages.
    pub must_sync: bool,
    /// The jobs that are planned. The next one is the last.
    pub jobs: Vec<Job>,
    /// The running fsync.
    pub syncing: Option<File>,
    /// How many transfers are begun and not confirmed.
    pub unconfirmed: u16,
    /// How many transfers were begun since the last checkpoint.
    pub since_checkpoint: u16,
    pub extra_checkpoint: Option<Glance>,
    pub has_reader: bool,
    pub has_overdraft: bool,
}

/// What there was just before a power cut.
#[derive(Clone, Debug)]
pub struct Before {
    pub pages: [Page; 2],
    pub cache: Vec<(u8, Page)>,
    pub log: Log,
}

/// What only figures and the picture need.
#[derive(Clone, Debug, Default)]
pub struct History {
    pub commits: u32,
    pub lost: u32,
    pub cuts: u32,
    /// The most records that one recovery had to read.
    pub longest_redo: u32,
    /// The latest transfer that was begun.
    pub transfer: Option<Transfer>,
    /// A later one that the constraint refused, until the next transfer or crash.
    pub refused: Option<Transfer>,
    /// The moment before the last power cut, until the next transfer begins.
    pub before: Option<Box<Before>>,
}

/// All there is.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct State {
    pub phase: Phase,
    pub memory: Memory,
    pub disk: Disk,
    pub observer: Observer,
    pub history: Aside<History>,
    pub by_hand: ByHand<Client>,
}
