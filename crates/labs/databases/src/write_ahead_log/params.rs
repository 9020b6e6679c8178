//! The parameters.

use kernel::Range::{Linear, Log, Switch};
use kernel::Span;

kernel::choices! {
    /// When the log is synced.
    pub enum Fsync {
        /// Before each commit is confirmed.
        EachCommit = "each-commit",
        /// Before a group of commits is confirmed.
        Group = "group",
        /// After commits are confirmed, on a timer.
        Later = "later",
    }
}

kernel::choices! {
    /// What a disk does with the writes in its cache.
    pub enum Drive {
        /// It stores the writes of a file in their order.
        InOrder = "in-order",
        /// It stores them in any order.
        Reorders = "reorders",
        /// It also answers each fsync before it has stored them.
        Lies = "lies",
    }
}

kernel::choices! {
    /// A rule that the database leaves out.
    pub enum Mistake {
        None = "none",
        PageBeforeLog = "page-before-log",
        NoUndo = "no-undo",
        NoPageLsn = "no-page-lsn",
        IgnoredError = "ignored-fsync-error",
        WrongEnd = "wrong-end",
        StaleLength = "stale-length",
        NoConstraint = "no-constraint",
        NoReadLock = "no-read-lock",
    }
}

kernel::params! {
    /// A database, its disk and its workload.
    #[derive(Clone, Debug)]
    pub struct Settings {
        /// Whether each change goes to a log first. Without the log, each page is written and synced at once.
        major log: bool = 1, Switch, "Log";
        /// When the log is synced: before each confirmation, once for a group of commits, or later.
        major fsync: Fsync = 0, Fsync::RANGE, "Fsync",
            labels: &["at each commit", "for a group of commits", "later"];
        /// After how many transfers the database writes its pages, so that it can drop the log.
        major checkpoint_every: u16 = 2, Log(1, 1_000), "Checkpoint every", "transfers";
        /// Whether unsynced writes are stored in order or in any order. A disk that lies answers fsync too early.
        major disk: Drive = 1, Drive::RANGE, "Disk",
            labels: &["keeps the order", "reorders writes", "lies about fsync"];
        /// A rule that the database leaves out.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "page before the log", "no undo", "no LSN in pages", "fsync error is ignored",
                "log cut at the wrong end", "outdated log length", "no constraint", "no read lock"];
        /// How long one fsync takes. Every other step of the database takes 1 ms.
        minor fsync_time: u32 = 5, Log(1, 100), "Fsync time", "ms";
        /// With Fsync for a group of commits: how many commits share one fsync.
        minor group_size: u16 = 2, Log(1, 64), "Group size";
        /// With Fsync “later”: how long a record waits in the log buffer. A running fsync adds another window.
        minor window: u32 = 20, Log(1, 1_000), "Window", "ms";
        /// Whether a power cut can leave a page partly written.
        minor torn_pages: bool = 1, Switch, "Torn pages";
        /// Whether the first change of a page after a checkpoint puts the whole page into the log.
        minor page_images: bool = 1, Switch, "Full-page images";
        /// The mean time from a restart to the next random power cut. At 0 there is none.
        minor cut_every: Span = 0, Linear(0, 10_000), "Power cut every", "ms",
            zero: "no random power cuts";
        /// How many transfers the clients send.
        minor transfers: u32 = 1_000_000, Log(1, 1_000_000), "Transfers";
        /// No client sends a transfer but you, and you choose its amount.
        hidden by_hand: bool = 0, Switch, "Transfers by hand";
    }
}

impl Settings {
    /// How many commits wait for one fsync.
    pub fn group(&self) -> u16 {
        if self.fsync == Fsync::Group { self.group_size } else { 1 }
    }
}
