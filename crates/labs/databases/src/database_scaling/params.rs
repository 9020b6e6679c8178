//! The parameters, and the fixed sizes and delays.

use kernel::Range::Linear;
use kernel::Span;

/// The most machines that a cluster grows to.
pub const MACHINES: u8 = 6;
/// The requests that a machine of size 1 serves in a second. Few enough to follow each by eye.
pub const SPEED: u32 = 10;
/// The time between the router and a machine.
pub const WIRE: Span = Span::millis(600);

kernel::choices! {
    /// How the table is spread over machines.
    pub enum Layout {
        One = "one",
        Replicas = "replicas",
        Range = "range",
        Hash = "hash",
        Columns = "columns",
    }
}

kernel::choices! {
    /// What the requests of the steady load ask for.
    pub enum Workload {
        /// Each request reads or updates one cell, and all cells are equally likely.
        Even = "even",
        /// Most requests are for the second half of the rows.
        HotRange = "hot-range",
        /// Most requests are for one row.
        HotRow = "hot-row",
        /// The writes insert rows with rising ids.
        Inserts = "inserts",
        /// The reads ask for three neighbouring rows.
        Ranges = "ranges",
        /// The reads ask for all columns of a row.
        WholeRows = "whole-rows",
        /// The reads name no id.
        Searches = "searches",
    }
}

kernel::choices! {
    /// A rule that is left out.
    pub enum Mistake {
        None = "none",
        /// A replica answers however far it is behind.
        AnyReplica = "any-replica",
        /// The same, but a user always reads from the same replica.
        StickyReplica = "sticky-replica",
        /// A session keeps the log position of its writes, but not that of its reads.
        ForgetReads = "forget-reads",
        /// A split copies the rows, but not the changes that follow.
        NoCatchUp = "no-catch-up",
        /// A split ends while changes are still on their way.
        NoPause = "no-pause",
    }
}

kernel::params! {
    /// A table of posts, its machines and its load.
    #[derive(Clone, Debug)]
    pub struct Settings {
        /// The table is on one machine, copied to read replicas, sharded by the range or the hash of its ids, or
        /// split by columns.
        major layout: Layout = 0, Layout::RANGE, "Layout at the start",
            labels: &["one machine", "read replicas", "shards by range", "shards by hash", "split by columns"];
        /// The number of shards at the start, or of replicas with their primary. A split by columns always has two
        /// machines.
        major machines: u8 = 3, Linear(1, MACHINES as i64), "Machines";
        /// The requests of all other users. At 0, only Ann and Bob send requests.
        major load: u32 = 20, Linear(0, 100), "Load", "requests/s", zero: "no other users";
        /// The share of the load that writes.
        major writes: u32 = 10, Linear(0, 100), "Writes", "%";
        /// What the load asks for: any cell, mostly posts 5 to 8, mostly post 8, inserts as its writes, or
        /// larger reads.
        major workload: Workload = 0, Workload::RANGE, "Workload",
            labels: &["even", "hot range", "hot row", "inserts", "range reads", "whole rows", "searches"];
        /// A machine of size 1 serves 10 requests a second, and one of size 4 serves 40.
        minor size: u32 = 1, Linear(1, 4), "Machine size";
        /// The time that a change takes to reach a replica or a new shard. Replicas 2 and 4 need twice as long.
        minor lag: Span = 1_000, Linear(100, 5_000), "Replication lag", "ms";
        /// A rule that the replicas or a split leave out.
        minor mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "reads ignore the lag", "one replica for each user", "session forgets its reads",
                "split without catch-up", "split without a pause"];
    }
}

/// The lab.
#[derive(Clone, Debug)]
pub struct DatabaseScaling {
    pub(super) settings: Settings,
    /// The seed of the hash function, so that many runs do not all share one function's luck.
    pub(super) salt: u64,
}

impl Settings {
    /// Whether a replica compares its log position with that of a session.
    pub fn checks_sessions(&self) -> bool {
        !matches!(self.mistake, Mistake::AnyReplica | Mistake::StickyReplica)
    }

    /// The requests that one machine serves in a second.
    pub fn capacity(&self) -> u32 {
        SPEED * self.size
    }
}
