//! Every scalar parameter, once.

use kernel::{Param, Range, Span};

use super::model::{Chat, Mistake, Policy};

kernel::params! {
    /// The values of the parameters, in the order of the link.
    struct Values {
        /// Whether a client resends messages that were not acknowledged before a disconnect. With the same id,
        /// each is stored exactly once. With a new id, at least once. Without a resend, at most once.
        major after_a_cut: Policy = 0, Policy::RANGE, "resend",
            labels: &["with the same id", "with a new id", "never"];
        /// A bug that is built in on purpose. A client is ahead if it has newer messages than its server,
        /// as in the preset “Resumed at a server that is behind”.
        major mistake: Mistake = 0, Mistake::RANGE, "mistake",
            labels: &["none", "acknowledges before storing", "resumes by time", "broadcasts out of order",
                "lets in a client that is ahead", "broadcasts to all rooms"];
        /// How many people chat.
        major people: u8 = 3, Range::Linear(2, 4), "people";
        /// How many rooms the people are spread over. Each room has a log of its own, on every
        /// server.
        minor rooms: u8 = 1, Range::Linear(1, 2), "rooms";
        /// One server with a disk of its own, or two servers that share a log.
        major servers: u8 = 2, Range::Linear(1, 2), "servers";
        /// How many messages people send by themselves, on average.
        major talk: u32 = 10, Range::Linear(0, 100), "messages", "in 10 s";
        /// How many messages a server queues for a slow reader before it disconnects them.
        minor outbox: u32 = 5, Range::Linear(1, 50), "send queue", "messages";
        /// How many of the latest messages a server keeps in memory, for clients that reconnect and
        /// to recognise duplicates.
        minor held: u32 = 50, Range::Linear(1, 200), "dedup window", "messages";
        /// How long a message takes between a person and a server: at least this time, and at most
        /// 50 % more.
        minor latency: Span = 600, Range::Log(1, 5_000), "latency", "ms";
        /// With one server: how long a write to its disk takes. With two servers: how long a
        /// message to or from the shared log takes. It is at least this time, and at most 50 %
        /// more.
        minor storing: Span = 400, Range::Log(1, 5_000), "write time", "ms";
    }
}

pub(super) const PARAMS: &[Param] = Values::PARAMS;

/// The value of a parameter, by its key, in a list of all.
pub(super) fn param(values: &[i64], key: &str) -> i64 {
    let place = PARAMS.iter().position(|param| param.key == key);
    place.and_then(|place| values.get(place)).copied().unwrap_or_default()
}

impl Chat {
    /// From the values of [`PARAMS`], in its order.
    ///
    /// # Errors
    /// When there are too few or too many values.
    pub(super) fn of(values: &[i64]) -> Result<Chat, String> {
        let set = Values::try_read(values)?;
        Ok(Chat {
            policy: set.after_a_cut,
            mistake: set.mistake,
            people: set.people,
            rooms: set.rooms,
            servers: set.servers,
            talk_per_10_s: set.talk,
            outbox: set.outbox,
            hold: set.held,
            latency: set.latency,
            storing: set.storing,
        })
    }
}
