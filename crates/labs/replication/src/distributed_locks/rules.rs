//! The parameters, the steps of a buyer, and the checks of a seat.

use kernel::Range::{Linear, Log, Switch};

kernel::choices! {
    /// What keeps buyers apart.
    pub enum Lock {
        /// Nothing.
        None = "none",
        /// `SELECT … FOR UPDATE`: buyers queue, and a lock ends with its connection.
        Row = "row",
        /// A column that says “reserved until”.
        Status = "status",
        /// `SET … NX PX` on one Redis server.
        Key = "key",
        /// The same key on a majority of several servers.
        Redlock = "redlock",
    }
}

kernel::choices! {
    /// What the database checks.
    pub enum Guard {
        /// It trusts the lock.
        Nothing = "nothing",
        /// It rejects a write whose token is below that of an earlier write.
        Writes = "token-on-write",
        /// A read raises the seat's token too.
        Reads = "token-on-read-too",
        /// `UPDATE … WHERE owner IS NULL`.
        Free = "only-if-free",
    }
}

kernel::choices! {
    /// What one lock covers.
    pub enum Scope {
        /// One seat.
        Seat = "seat",
        /// Half of the seats.
        Block = "block",
        /// All seats.
        Stadium = "stadium",
    }
}

kernel::choices! {
    /// Which seats buyers choose.
    pub enum Wants {
        /// The first free seat.
        Same = "same-seat",
        /// Each buyer has a share of the seats.
        Own = "different-seats",
        /// The first two free seats, in this order.
        Pairs = "pairs-in-order",
        /// The same, but every second buyer begins with the second seat.
        Crossed = "pairs-crosswise",
    }
}

kernel::choices! {
    /// A mistake in releasing locks.
    pub enum Mistake {
        /// None.
        None = "none",
        /// A buyer deletes the lock without comparing its owner.
        Blind = "blind-delete",
        /// Locks have no lifetime.
        Endless = "no-expiry",
        /// The cron job does not run.
        Stopped = "cron-stopped",
    }
}

kernel::params! {
    /// A stadium, its locks and its buyers.
    #[derive(Clone, Debug)]
    pub struct OneSeat {
        /// A row lock, a status column with an expiry, a key in Redis, or Redlock over several Redis servers.
        major lock: Lock = 3, Lock::RANGE, "Lock",
            labels: &["none", "row lock", "status column", "key in Redis", "Redlock"];
        /// What the database checks before it sells a seat. Redlock gives no tokens, so token checks do nothing there.
        major guard: Guard = 0, Guard::RANGE, "Database checks",
            labels: &["nothing", "tokens on writes", "tokens on reads and writes", "that the seat is free"];
        /// The time to live: after this time a lock expires. A row lock has no TTL.
        major lifetime: u64 = 10, Log(1, 600), "Lock TTL", "s";
        /// How long a paused buyer does nothing.
        major pause: u64 = 60, Log(1, 300), "Pause", "s";
        /// What one lock covers. The stadium has two blocks.
        major scope: Scope = 0, Scope::RANGE, "Lock granularity";
        /// How many buyers there are. Each buys until no seat is left.
        minor buyers: u8 = 2, Linear(2, 5), "Buyers";
        /// How many seats are for sale. There are at least two if buyers want pairs.
        minor seats: u8 = 12, Linear(1, 24), "Seats";
        /// Which seats buyers choose. A pair of seats is locked one seat after the other.
        minor wants: Wants = 0, Wants::RANGE, "Buyers want",
            labels: &["the same seat", "different seats", "pairs, in the same order", "pairs, in opposite orders"];
        /// How long a buyer needs to pay, while it holds the lock.
        minor payment: u64 = 4, Log(1, 300), "Payment", "s";
        /// The share of payments during which the buyer pauses.
        minor pausing: u32 = 0, Linear(0, 100), "Random pauses", "%";
        /// The time between the arrivals of the buyers. At 0 they all race.
        minor gap: u64 = 1, Linear(0, 10), "Buyers arrive every", "s",
            zero: "all buyers arrive at once";
        /// How often a cron job clears each expired status. At 0 the expiry is checked on reading.
        minor cron: u64 = 20, Linear(0, 120), "Cron job every", "s",
            zero: "expiry is checked on reading";
        /// How many Redis servers Redlock uses.
        minor servers: u8 = 5, Linear(3, 5), "Redlock servers";
        /// Buyer A reaches only the first majority of Redlock's servers, and the other buyers only the last.
        minor partitioned: bool = 0, Switch, "Network partition";
        /// Buyers delete a lock without comparing its owner, locks never expire, or the cron job does not run.
        minor mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "deletes any owner’s lock", "locks never expire", "cron job is stopped"];
        /// If on, Check assumes that messages and timers keep their times. If off, any step may be late.
        minor punctual: bool = 0, Switch, "Check trusts timing";
        /// A buyer comes only when you send it, for the seat that you choose.
        hidden by_hand: bool = 0, Switch, "by hand";
    }
}

/// What a buyer does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Phase {
    /// It waits before it chooses a seat.
    #[default]
    Idle,
    /// It asks every lock server for the lock.
    Locking,
    /// It asks the database whether the seat is free.
    Reading,
    /// It pays.
    Paying,
    /// It writes its name into the seat.
    Writing,
    /// It releases the lock on every lock server.
    Unlocking,
}

impl Phase {
    /// Whether the buyer acts as the holder of the lock.
    pub fn is_inside(self) -> bool {
        matches!(self, Phase::Reading | Phase::Paying | Phase::Writing)
    }
}

impl OneSeat {
    /// How many servers keep locks. The database keeps row locks and the status itself.
    pub fn keepers(&self) -> u8 {
        if self.lock == Lock::Redlock { self.servers } else { 1 }
    }

    /// How many of them must grant a lock.
    pub fn majority(&self) -> u8 {
        self.keepers() / 2 + 1
    }

    /// A buyer's next phase, after so many servers have said yes. `is_late` says that locking took longer
    /// than the lifetime: step 3 of Redlock. No later step looks at the clock, for a pause could follow any look.
    pub fn after(&self, phase: Phase, yes: u8, is_late: bool) -> Phase {
        match phase {
            Phase::Idle if self.lock == Lock::None => Phase::Reading,
            Phase::Idle => Phase::Locking,
            Phase::Locking if yes >= self.majority() && !is_late => Phase::Reading,
            Phase::Locking if yes == 0 => Phase::Idle,
            Phase::Reading if yes > 0 => Phase::Paying,
            Phase::Paying => Phase::Writing,
            Phase::Unlocking => Phase::Idle,
            _ if self.lock == Lock::None => Phase::Idle,
            _ => Phase::Unlocking,
        }
    }

    /// Whether locks come with fencing tokens.
    pub fn has_tokens(&self) -> bool {
        matches!(self.guard, Guard::Writes | Guard::Reads)
            && !matches!(self.lock, Lock::None | Lock::Redlock)
    }
}

/// A row of the database.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Seat {
    /// The buyers who got a ticket for it.
    pub owners: Vec<u8>,
    /// The highest token that it has recorded.
    pub token: u32,
}

impl Seat {
    /// Answers a read: whether this buyer may go on to pay.
    pub fn read(&mut self, guard: Guard, token: u32) -> bool {
        if guard == Guard::Reads {
            self.token = self.token.max(token);
        }
        self.owners.is_empty() && token >= self.token
    }

    /// Whether a write is accepted.
    pub fn accepts(&self, guard: Guard, token: u32) -> bool {
        token >= self.token && (guard != Guard::Free || self.owners.is_empty())
    }

    /// Applies a write.
    pub fn sell(&mut self, buyer: u8, token: u32) {
        self.owners.push(buyer);
        self.token = token;
    }
}
