//! The parameters for links, disks and repairs that all clusters have.

use kernel::{Delay, Param, Range, Span};

/// How links and disks behave, and how soon a fault is repaired.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Environment {
    /// The least and the greatest time that a message takes.
    pub wire: (Span, Span),
    /// Messages lost, per thousand.
    pub loss: u32,
    /// Messages that arrive twice, per thousand.
    pub copy: u32,
    /// Whether a link keeps the order of what is sent over it, as one connection does.
    pub is_ordered: bool,
    /// How long a forced write takes.
    pub disk: Span,
    /// The mean time until a crashed server restarts and a cut link is healed; zero for never.
    pub repair: Span,
}

kernel::params! {
    /// The values of the parameters, by their keys.
    struct Values {
        /// The shortest time that a message takes from server to server.
        minor delay: Span = 30, Range::Linear(1, 500), "minimum latency", "ms";
        /// How much longer a message may take than the minimum latency. A later message can overtake
        /// an earlier one.
        minor jitter: Span = 30, Range::Linear(0, 1_000), "jitter", "ms";
        /// How many of a thousand messages are lost. This happens to datagrams only: a connection
        /// loses messages when it breaks.
        minor loss: u32 = 0, Range::Linear(0, 500), "messages lost", "‰";
        /// How many of a thousand messages arrive twice. This happens to datagrams only.
        minor copies: u32 = 0, Range::Linear(0, 500), "messages duplicated", "‰";
        /// Datagrams can overtake each other. A connection delivers messages in the order in which
        /// they were sent.
        minor links: bool = 0, Range::Choice(&["datagrams", "connections"]), "links";
        /// How long a forced write takes. The server writes a record to its log and waits until the
        /// record is on disk.
        minor disk: Span = 8, Range::Linear(0, 200), "forced write", "ms";
        /// The mean time until a crashed server restarts and a partition heals. With zero,
        /// nothing is repaired by itself.
        minor repair: Span = 0, Range::Linear(0, 60_000), "repair after", "ms",
            zero: "no automatic repair";
    }
}

/// The parameters of [`Environment`], in the order of [`Environment::read`].
pub const GROUND: [Param; 7] = *Values::PARAMS.first_chunk().unwrap();

impl Environment {
    /// From the values of `GROUND`, in its order.
    ///
    /// # Panics
    /// If the number of values differs from the number of parameters.
    pub fn read(values: &[i64]) -> Environment {
        assert_eq!(values.len(), GROUND.len(), "as many values as parameters");
        let Values { delay, jitter, loss, copies, links, disk, repair } = Values::read(values);
        Environment {
            wire: (delay, delay + jitter),
            loss,
            copy: copies,
            is_ordered: links,
            disk,
            repair,
        }
    }

    /// How long a message takes.
    pub fn transit(&self) -> Delay {
        Delay::Between(self.wire.0, self.wire.1)
    }

    /// How long it takes until a fault is repaired.
    pub fn mending(&self) -> Delay {
        let half = Span::micros(self.repair.as_micros() / 2);
        Delay::Between(half, self.repair + half)
    }
}
