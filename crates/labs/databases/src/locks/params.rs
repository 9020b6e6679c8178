//! The parameters.

use kernel::Range::{Linear, Log, Switch};

kernel::choices! {
    /// The transactions. The loads come last: they are too large for a search.
    pub enum Workload {
        /// Each transaction writes x, then y.
        SameOrder = "same-order",
        /// Each transaction writes its own row, then that of the next transaction.
        Crossed = "crossed",
        /// Bob writes x and y. The others read both, slowly.
        Report = "report",
        /// Each transaction reads x, and then writes it.
        Upgrade = "upgrade",
        /// The specification SimpleAllocator.
        Allocator = "allocator",
        /// The same, but a client returns its locks only when it has them all, and all at once.
        StrictAllocator = "strict-allocator",
        /// Each transaction reads or writes x and y, in an order and in modes that chance picks.
        AnyTwo = "any-two",
        /// Gray's load: every transaction writes the same number of random rows.
        Updates = "updates",
        /// The load of Agrawal, Carey and Livny: 200 users read rows, write a quarter of them, and pause.
        Users = "users",
    }
}

kernel::choices! {
    /// The answer to a conflict.
    pub enum Control {
        Locks = "locks",
        NoWait = "no-wait",
        Optimistic = "optimistic",
    }
}

kernel::choices! {
    /// The fix for deadlocks.
    pub enum Deadlocks {
        Graph = "graph",
        TimeOut = "time-out",
        WaitDie = "wait-die",
        WoundWait = "wound-wait",
        LockOrder = "lock-order",
    }
}

kernel::choices! {
    /// The moment at which a transaction releases a lock.
    pub enum Release {
        AtCommit = "at-commit",
        AfterLastLock = "after-last-lock",
        AfterUse = "after-use",
    }
}

kernel::choices! {
    /// The places of the lock tables.
    pub enum Managers {
        OneMachine = "one-machine",
        Central = "central",
        PrimaryCopy = "primary-copy",
        EachSite = "each-site",
    }
}

kernel::choices! {
    /// A rule that is left out.
    pub enum Mistake {
        None = "none",
        IgnoreDeadlocks = "ignore-deadlocks",
        LocalGraphs = "local-graphs",
        OwnCopyOnly = "own-copy-only",
        LateWrite = "late-write",
        PairsOnly = "pairs-only",
    }
}

kernel::params! {
    /// Transactions and their concurrency control.
    #[derive(Clone, Debug, PartialEq)]
    pub struct Settings {
        /// The transactions. “Random updates” and “200 users” are loads on random rows. The others are small, to
        /// follow by eye.
        major workload: Workload = Workload::Users as i64, Workload::RANGE, "Workload",
            labels: &["same order", "opposite orders", "a slow report", "lock upgrade", "allocator",
                "strict allocator", "any two accesses", "random updates", "200 users"];
        /// How many transactions may run at once. The small workloads have three at most, the allocators always three.
        major transactions: u16 = 25, Log(2, 200), "Concurrency";
        /// On a conflict a transaction waits for the lock, or starts over at once.
        /// Optimistic control validates at the end.
        major control: Control = 0, Control::RANGE, "Control",
            labels: &["locks", "no-wait", "optimistic"];
        /// How the control “locks” ends or prevents a deadlock. With a fixed lock order, a transaction sorts its rows
        /// first.
        major deadlocks: Deadlocks = 0, Deadlocks::RANGE, "Deadlocks",
            labels: &["waits-for graph", "timeout", "wait-die", "wound-wait", "fixed lock order"];
        /// When a lock is released. At the commit is strict, after the last lock is two-phase, after use is neither.
        /// Optimistic control has no locks, and ignores this.
        major release: Release = 0, Release::RANGE, "Release",
            labels: &["at the commit", "after the last lock", "after each use"];
        /// The CPUs of a load. Each comes with two disks. With 0 there is no limit, and no transaction queues for them.
        minor cpus: u8 = 0, Linear(0, 50), "CPUs", zero: "unlimited CPUs";
        /// The rows in the table of a load.
        minor rows: u32 = 1_000, Log(10, 10_000), "Rows";
        /// The rows of one transaction of a load. For “200 users” it is the mean.
        minor size: u32 = 8, Linear(1, 16), "Rows per transaction";
        /// One machine, or three sites with a replica of every row.
        /// A lock is at site 1, at the row’s primary copy, or at each replica. Optimistic control ignores this.
        minor managers: Managers = 0, Managers::RANGE, "Lock managers",
            labels: &["one machine", "central", "primary copy", "at each site"];
        /// Whether a transaction pauses for a random time after a refused lock or a timeout, before it starts over.
        minor back_off: bool = 1, Switch, "Backoff";
        /// A rule that the database leaves out. Only optimistic control writes after a gap, and only locks have the
        /// other mistakes.
        minor mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "deadlocks are ignored", "only local graphs", "locks only its own replica",
                "writes after a gap", "only cycles of two"];
        /// A transaction of a small workload takes a step only when you ask for it.
        hidden by_hand: bool = 0, Switch, "Steps by hand";
    }
}

impl Workload {
    /// Whether clients send one transaction after the other, without rounds.
    pub fn is_load(self) -> bool {
        matches!(self, Workload::Updates | Workload::Users)
    }

    pub fn is_allocator(self) -> bool {
        matches!(self, Workload::Allocator | Workload::StrictAllocator)
    }

    /// Whether it plays in rounds, each with one transaction of every client.
    pub fn has_rounds(self) -> bool {
        !self.is_load() && !self.is_allocator()
    }
}

impl Settings {
    /// The fix that is in force. Only transactions that wait need one.
    pub fn fix(&self) -> Option<Deadlocks> {
        let is_needed = self.control == Control::Locks && !self.workload.is_allocator();
        (is_needed && self.mistake != Mistake::IgnoreDeadlocks).then_some(self.deadlocks)
    }

    pub fn is_optimistic(&self) -> bool {
        self.control == Control::Optimistic && !self.workload.is_allocator()
    }
}
