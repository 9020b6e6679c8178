//! Every scalar parameter, once.

use super::model::IdSchemes;
use super::scheme::{SCHEMES, Scheme};
use kernel::{Param, Range, Span};

/// How many random bits each choice of the parameter leaves; the first is what RFC 9562 has.
const RANDOM_BITS: [Option<u8>; 4] = [None, Some(8), Some(4), Some(2)];

kernel::params! {
    /// The values of the parameters, in the order of the link.
    struct Values {
        /// How many application servers write rows and need ids.
        major writers: u8 = 3, Range::Linear(1, 4), "writers";
        /// The mean time between two requests at a writer. With 0, only you send requests.
        major request_every: u64 = 900, Range::Linear(0, 5_000), "a request every", "ms",
            zero: "requests only by hand";
        /// How long a message takes between a writer and a server.
        major network: Span = 120, Range::Linear(0, 1_000), "network latency", "ms";
        /// How many numbers the coordinator leases to a writer at once.
        major range: u32 = 5, Range::Log(1, 1_000), "range size";
        /// How many secondary indexes the table has. Each of them holds the id of every row once
        /// more.
        major indexes: u8 = 3, Range::Linear(0, 8), "secondary indexes";
        /// How long a server is busy with one request.
        minor service: Span = 60, Range::Linear(0, 1_000), "service time", "ms";
        /// Whether a writer asks for its next range as soon as half of the present one is used up.
        minor prefetch: bool = 0, Range::Switch, "prefetch";
        /// How many databases count with a stride at the start.
        minor shards: u8 = 2, Range::Linear(1, 4), "shards";
        /// Where the counter and the coordinator keep their numbers: on disk, or in memory, where a
        /// crash deletes them.
        minor keeps: bool = 0, Range::Choice(&["on-disk", "in-memory"]), "the central server keeps",
            labels: &["its numbers on disk", "its numbers in memory"];
        /// How many random bits a UUID has. It should be 122 in version 4 and 74 in version 7; the
        /// other choices leave fewer in both.
        minor random_bits: u32 = 0, Range::Choice(&["as-it-should-be", "eight", "four", "two"]),
            "random bits", labels: &["as the standard says", "8", "4", "2"];
        /// How far the last writer’s clock is behind the first writer’s. The others lie between.
        minor skew: u32 = 150, Range::Linear(0, 1_000), "clock skew", "ms";
        /// How far a clock goes back when you or a random fault set it back.
        minor set_back: u32 = 1_000, Range::Linear(1, 5_000), "a clock is set back by", "ms";
        /// After how long a request without an id counts as failed.
        minor time_out: Span = 2_500, Range::Linear(100, 5_000), "timeout", "ms";
        /// After how long a fault is repaired by itself. With 0 it never is.
        minor repair: Span = 4_000, Range::Linear(0, 20_000), "repair", "ms",
            zero: "no automatic repair";
        /// The scheme whose id a row is stored under. The other five still answer each request, for comparison.
        minor primary_key: u32 = 0,
            Range::Choice(&["counter", "leases", "stride", "uuid-v4", "uuid-v7", "snowflake"]), "primary key from",
            labels: &["central counter", "leased ranges", "stride by shard", "UUIDv4", "UUIDv7", "Snowflake"];
    }
}

pub(super) const PARAMS: &[Param] = Values::PARAMS;

impl IdSchemes {
    /// From the values of [`PARAMS`], in its order.
    ///
    /// # Errors
    /// When their number is wrong, or when requests would come faster than the page can hold.
    pub(super) fn of(values: &[i64]) -> Result<IdSchemes, String> {
        let set = Values::try_read(values)?;
        let request_every = set.request_every;
        if (1..REQUEST_EVERY_LEAST).contains(&request_every) {
            return Err(format!(
                "A request every {request_every} ms is more than the picture can show: choose \
                 {REQUEST_EVERY_LEAST} ms or more, or 0 for none."
            ));
        }
        Ok(IdSchemes {
            request_every: Span::millis(request_every),
            writers: set.writers,
            network: set.network,
            range: set.range,
            indexes: set.indexes,
            service: set.service,
            prefetches: set.prefetch,
            shards: set.shards,
            forgets: set.keeps,
            skew_ms: set.skew,
            set_back_ms: set.set_back,
            time_out: set.time_out,
            repair: set.repair,
            primary_key: Scheme::ALL[(set.primary_key as usize).min(SCHEMES - 1)],
            random_bits: RANDOM_BITS.get(set.random_bits as usize).copied().flatten(),
        })
    }
}

/// Requests at one writer come no faster, in milliseconds: then at most so many are open at once as
/// a time-out holds.
const REQUEST_EVERY_LEAST: u64 = 50;
