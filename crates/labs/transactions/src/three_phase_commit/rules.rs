//! The parameters: how crashes are detected, how long servers wait, and which rule is broken.

use crate::cluster::{Cluster, Environment, params::GROUND};
use crate::shop::Shop;
use crate::shop::params::{SHOP, after};
use kernel::{Param, Range, Span};

/// Three-phase commit after Skeen, "Nonblocking commit protocols", SIGMOD 1981.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ThreePhase {
    /// How much there is of everything, and how much is ordered.
    pub shop: Shop,
    /// How servers learn that another one has crashed.
    pub detector: Detector,
    /// Whether an order waits for a lock that another order holds.
    pub waits_for_locks: bool,
    /// How long after a crash the detector reports it, or how long a server waits before it
    /// suspects a crash, in milliseconds.
    pub time_out_ms: u16,
    /// How often an unanswered message is resent, in milliseconds; zero for never.
    pub ask_every_ms: u16,
    /// What is done wrong.
    pub mistake: Mistake,
}

kernel::choices! {
    /// How servers learn that another one has crashed.
    pub enum Detector {
        /// They are told of every crash, and only of crashes: Skeen's assumption.
        Perfect = "perfect",
        /// They treat silence as a crash. With a network and a clock alone, nothing better is
        /// possible.
        TimeOuts = "time-outs",
    }
}

kernel::choices! {
    /// What is done wrong.
    pub enum Mistake {
        /// Nothing.
        None = "none",
        /// A service that loses the coordinator decides alone: it commits if it is pre-committed,
        /// and aborts if it is not.
        Alone = "alone",
        /// A backup that finds a service pre-committed commits before all the others are, too.
        SendBeforeFlush = "hasty",
    }
}

kernel::params! {
    /// The parameters before those of the shop.
    struct Own {
        /// How servers learn that another one has crashed. Perfect: they are told of every crash,
        /// and only of crashes. Timeouts: they treat silence as a crash.
        major detector: Detector = 0, Detector::RANGE, "failure detector",
            labels: &["perfect", "timeouts"];
        /// What happens to an order that needs something which another order has locked: it is
        /// refused, or it waits.
        minor conflict: bool = 1, Range::Choice(&["refuse", "wait"]), "locked rows",
            labels: &["refuse the order", "wait for the lock"];
        /// Perfect detector: how long after a crash the other servers are told. Timeouts: how long
        /// a server waits for a response before it treats the silence as a crash.
        major time_out: u16 = 400, Range::Linear(20, 5_000), "timeout", "ms";
        /// How often a server resends what was not answered. With zero, it never does, which is
        /// enough where no message is lost.
        minor ask_every: u16 = 300, Range::Linear(0, 5_000), "resend every", "ms",
            zero: "no resends";
        /// Breaks one rule. A participant that loses the coordinator decides by itself. Or a backup coordinator commits
        /// before all others are pre-committed.
        major mistake: Mistake = 0, Mistake::RANGE, "mistake",
            labels: &["none", "a participant decides alone", "backup commits too early"];
    }
}

const OWN: [Param; Own::PARAMS.len()] = *Own::PARAMS.first_chunk().unwrap();

/// In the order of the link.
pub const PARAMS: &[Param] =
    &after::<{ OWN.len() }, { OWN.len() + SHOP.len() + GROUND.len() }>(OWN);

impl ThreePhase {
    /// From the values of [`PARAMS`], in its order.
    pub fn of(values: &[i64]) -> Cluster<ThreePhase> {
        let (own, rest) = values.split_at(OWN.len());
        let (shop, ground) = rest.split_at(SHOP.len());
        let own = Own::read(own);
        let protocol = ThreePhase {
            shop: Shop::read(shop),
            detector: own.detector,
            waits_for_locks: own.conflict,
            time_out_ms: own.time_out,
            ask_every_ms: own.ask_every,
            mistake: own.mistake,
        };
        Cluster { protocol, ground: Environment::read(ground) }
    }

    /// How long after a crash the detector reports it, or how long a server waits before it
    /// suspects a crash.
    pub fn time_out(&self) -> Span {
        Span::millis(u64::from(self.time_out_ms))
    }

    /// How often an unanswered message is resent.
    pub fn ask_every(&self) -> Span {
        Span::millis(u64::from(self.ask_every_ms))
    }

    /// Whether servers treat silence as a crash.
    pub fn suspects(&self) -> bool {
        self.detector == Detector::TimeOuts
    }

    pub(super) fn errs(&self, mistake: Mistake) -> bool {
        self.mistake == mistake
    }
}
