//! The parameters, and the sizes that follow from them.

use kernel::Range::{Linear, Log, Switch};

kernel::choices! {
    /// The subject of the comparison.
    pub enum Compare {
        Stores = "stores",
        Ranking = "ranking",
        Trees = "trees",
        Pair = "pair",
    }
}

kernel::choices! {
    /// The secondary indexes of the rows and of the documents.
    pub enum Indexes {
        None = "none",
        CustomerAndTime = "customer-and-time",
        /// Those that a question of the mix uses.
        ForTheMix = "for-the-mix",
        All = "all",
        Customer = "customer",
        /// One composite index.
        CustomerThenTime = "customer-then-time",
    }
}

kernel::choices! {
    /// The way in which an LSM tree merges its runs.
    pub enum Compaction {
        /// Each level has one run, into which newer orders are merged.
        Leveled = "leveled",
        /// A level collects runs, and merges them when it is full.
        Tiered = "tiered",
    }
}

kernel::choices! {
    /// The sort key of the two trees.
    pub enum Key {
        Customer = "customer",
        Id = "id",
    }
}

kernel::choices! {
    /// A rule that the stores leave out.
    pub enum Mistake {
        None = "none",
        ForgottenIndex = "forgotten-index",
        SkippedMemtable = "skipped-memtable",
        StaleFilter = "stale-filter",
    }
}

kernel::params! {
    /// The orders, the stores, and the mix of requests.
    #[derive(Clone, Debug)]
    pub struct Settings {
        /// Nine stores on one request, their ranking on a mix of requests, a B+ tree beside an LSM tree, or only the
        /// stores Rows and Key-value.
        major compare: Compare = 0, Compare::RANGE, "Compare",
            labels: &["nine stores", "ranking", "two trees", "two stores"];
        /// How many orders each store has at the start. The two trees start empty, and take this many.
        major orders: u16 = 512, Log(16, 4_096), "Orders";
        /// The secondary indexes of Rows and Documents. “All” adds words and vectors.
        major indexes: Indexes = 2, Indexes::RANGE, "Indexes",
            labels: &["none", "customer and time", "those that the mix uses", "all", "customer",
                "one on (customer, time)"];
        /// Whether an LSM tree merges new orders into one run for each level, or collects several runs first.
        major compaction: Compaction = 0, Compaction::RANGE, "Compaction";
        /// A new order misses the indexes, a read skips the memtable, or a merged run keeps an old Bloom filter.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "write forgets the indexes", "read skips the memtable", "old Bloom filter is kept"];
        /// How many orders a customer has on average.
        minor per_customer: u16 = 8, Log(2, 256), "Orders per customer";
        /// How many cells a vector index reads, the nearest first.
        minor probes: u8 = 2, Linear(1, 9), "Probes", "cells";
        /// How many changed pages each store may keep in memory. An LSM tree uses them as its memtable.
        minor memory: u16 = 8, Log(1, 256), "Memory", "pages";
        /// How many times larger each level of an LSM tree is than the level above.
        minor ratio: u16 = 3, Linear(2, 10), "Size ratio";
        /// Whether each run of an LSM tree has a Bloom filter of its keys.
        minor filters: bool = 1, Switch, "Bloom filters";
        /// The sort key of the two trees. Customers arrive in random order, and ids in ascending order.
        minor sort_key: Key = 0, Key::RANGE, "Sort key";
        /// How many requests of the mix arrive by themselves. At 0, only your own requests arrive.
        minor requests: u16 = 60, Linear(0, 1_000), "Requests", zero: "requests only by hand";
        /// The weight in the mix of this query: one order with its dishes, by its id.
        minor mix_order: u16 = 10, Linear(0, 100), "Mix: one order";
        /// The weight in the mix of this query: the orders of one customer, without their dishes.
        minor mix_customer: u16 = 10, Linear(0, 100), "Mix: customer";
        /// The weight in the mix of this query: the sum of all prices.
        minor mix_sum: u16 = 10, Linear(0, 100), "Mix: sum";
        /// The weight in the mix of this query: the sales of one hour.
        minor mix_hour: u16 = 10, Linear(0, 100), "Mix: one hour";
        /// The weight in the mix of this query: the friends of a customer’s friends.
        minor mix_friends: u16 = 10, Linear(0, 100), "Mix: friends";
        /// The weight in the mix of this query: the ids of the orders with a word in their note.
        minor mix_word: u16 = 10, Linear(0, 100), "Mix: word";
        /// The weight in the mix of this query: the five orders with the most similar taste.
        minor mix_similar: u16 = 10, Linear(0, 100), "Mix: similar";
        /// The weight of new orders in the mix.
        minor mix_write: u16 = 10, Linear(0, 100), "Mix: new order";
        /// How many cells a vector index has along each side. At 0, their number grows with the orders.
        minor cells_per_side: u16 = 0, Linear(0, 14), "Cells per side";
    }
}

impl Settings {
    /// The weight of each question, and last that of writes.
    pub fn mix(&self) -> [u16; 8] {
        [
            self.mix_order,
            self.mix_customer,
            self.mix_sum,
            self.mix_hour,
            self.mix_friends,
            self.mix_word,
            self.mix_similar,
            self.mix_write,
        ]
    }

    pub fn total_weight(&self) -> u32 {
        self.mix().into_iter().map(u32::from).sum()
    }

    pub fn customers(&self) -> u16 {
        (self.orders / self.per_customer).max(2)
    }

    /// The buckets of the hash table. Six orders fill three quarters of a page.
    pub fn buckets(&self) -> u16 {
        self.orders / 6
    }

    /// The nodes that share a page of the graph. Their 64 edges fill three quarters of it.
    pub fn nodes_per_page(&self) -> u16 {
        (64 / self.per_customer).max(1)
    }

    /// The cells along one side of a vector index. Twenty vectors fill three quarters of a page.
    pub fn grid(&self) -> u16 {
        match self.cells_per_side {
            0 => (self.orders / 20).isqrt().max(1),
            given => given,
        }
    }
}
