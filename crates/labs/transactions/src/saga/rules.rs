//! The parameters: who leads a saga, how long servers wait, and which rule is broken.

use super::protocol::Timer;
use crate::cluster::{Cluster, Environment, Outbox, params::GROUND};
use crate::shop::params::{SHOP, after};
use crate::shop::{Number, Shop};
use kernel::{Param, Range, Span};

/// Sagas: orders as sequences of local transactions with compensations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sagas {
    /// How much there is of everything, and how much is ordered.
    pub shop: Shop,
    /// Who leads a saga from step to step.
    pub style: Style,
    /// How long a server waits for an answer before it resends a message, in milliseconds.
    pub retry_ms: u16,
    /// How long the coordinator waits for a step before it undoes the saga, in milliseconds; zero
    /// for ever.
    pub give_up_ms: u16,
    /// What is done wrong.
    pub mistake: Mistake,
}

kernel::choices! {
    /// Who leads a saga from step to step: Richardson, "Microservices Patterns", 2018, chapter 4.
    pub enum Style {
        /// The coordinator asks one service after the other.
        Orchestrated = "orchestrated",
        /// Each service tells the next. The coordinator takes the order and is told how it ended.
        Choreographed = "choreographed",
    }
}

kernel::choices! {
    /// What is done wrong.
    pub enum Mistake {
        /// Nothing.
        None = "none",
        /// A service does not check whether it has done a step before.
        Keyless = "keyless",
        /// A compensation is sent once and never resent.
        OneTry = "one-try",
        /// A service answers that its step is done before that is on its disk.
        SendBeforeFlush = "hasty",
        /// A service keeps no note of what it has compensated, so it does a step that arrives late.
        NoTombstone = "no-tombstone",
        /// The coordinator does not wait for its disk, and a crash makes it forget how far a saga
        /// is.
        Forgetful = "forgetful",
        /// A compensation is resent once, and then no more.
        TwoTries = "two-tries",
        /// A compensation says “add 1”, so a service that receives it again puts back a second unit.
        KeylessUndo = "keyless-undo",
    }
}

kernel::params! {
    /// The parameters before those of the shop.
    struct Own {
        /// Orchestrated: the coordinator asks one participant after the other. Choreographed: each
        /// participant tells the next.
        major style: Style = 0, Style::RANGE, "style";
        /// How long a server waits for a response before it resends the message.
        minor retry: u16 = 300, Range::Linear(20, 5_000), "retry after", "ms";
        /// How long the coordinator waits for a step before it undoes the order, that step
        /// included. With zero, it waits for ever. If the style is choreographed, no server gives
        /// up.
        minor give_up: u16 = 0, Range::Linear(0, 10_000), "step timeout", "ms",
            zero: "the coordinator never gives up";
        /// Breaks one rule. Without an idempotency key, a participant repeats a step that is resent. A tombstone is the
        /// note of a compensation. Logging a step means that its record is on disk.
        major mistake: Mistake = 0, Mistake::RANGE, "mistake",
            labels: &["none", "no idempotency key", "compensation sent once", "responds before logging",
                "no tombstone", "coordinator logs too late", "compensation resent only once",
                "compensation not idempotent"];
    }
}

const OWN: [Param; Own::PARAMS.len()] = *Own::PARAMS.first_chunk().unwrap();

/// In the order of the link.
pub const PARAMS: &[Param] =
    &after::<{ OWN.len() }, { OWN.len() + SHOP.len() + GROUND.len() }>(OWN);

impl Sagas {
    /// From the values of [`PARAMS`], in its order.
    pub fn of(values: &[i64]) -> Cluster<Sagas> {
        let (own, rest) = values.split_at(OWN.len());
        let (shop, ground) = rest.split_at(SHOP.len());
        let own = Own::read(own);
        let protocol = Sagas {
            shop: Shop::read(shop),
            style: own.style,
            retry_ms: own.retry,
            give_up_ms: own.give_up,
            mistake: own.mistake,
        };
        Cluster { protocol, ground: Environment::read(ground) }
    }

    /// How long a server waits before it resends a message.
    pub fn retry(&self) -> Span {
        Span::millis(u64::from(self.retry_ms))
    }

    /// How long the coordinator waits for a step.
    pub fn give_up(&self) -> Span {
        Span::millis(u64::from(self.give_up_ms))
    }

    pub(super) fn is_orchestrated(&self) -> bool {
        self.style == Style::Orchestrated
    }

    /// The timer after which a compensation is resent for the first time.
    pub(super) fn undo_timer(&self, number: Number) -> Option<Timer> {
        match self.mistake {
            Mistake::OneTry => None,
            Mistake::TwoTries => Some(Timer::LastRetry(number)),
            _ => Some(Timer::Retry(number)),
        }
    }

    /// A server resends nothing more about an order.
    pub(super) fn cancel_resends(&self, number: Number, out: &mut Outbox<Sagas>) {
        out.cancel(Timer::Retry(number));
        if self.errs(Mistake::TwoTries) {
            out.cancel(Timer::LastRetry(number));
        }
    }

    pub(super) fn errs(&self, mistake: Mistake) -> bool {
        self.mistake == mistake
    }
}
