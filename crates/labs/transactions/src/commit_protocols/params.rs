//! The lab's parameters, each once for all three protocols.

use super::model::{CommitRace, Yours};
use crate::cluster::{Cluster, Environment, params::GROUND};
use crate::saga::rules::{Mistake as SagaMistake, Sagas, Style};
use crate::shop::Shop;
use crate::shop::params::{SHOP, after};
use crate::three_phase_commit::rules::{Detector, Mistake as ThreeMistake, ThreePhase};
use crate::two_phase_commit::rules::{Agreement, Mistake as TwoMistake, Presumption, TwoPhase};
use kernel::{Param, Range};

kernel::params! {
    /// The parameters before those of the shop.
    struct Own {
        /// Two-phase commit: how an order is presumed to have ended, if the coordinator no longer
        /// knows it.
        minor presume: Presumption = 1, Presumption::RANGE, "presume";
        /// Three-phase commit: how servers learn of a crash. Perfect: they are told of every crash,
        /// and only of crashes. Timeouts: they treat silence as a crash.
        major detector: Detector = 0, Detector::RANGE, "failure detector",
            labels: &["perfect", "timeouts"];
        /// Saga. Orchestrated: the coordinator asks one participant after the other. Choreographed:
        /// each participant tells the next.
        major style: Style = 0, Style::RANGE, "style";
        /// What happens to an order that needs something which another order has locked: it is
        /// refused, or it waits. A saga locks nothing.
        minor conflict: bool = 1, Range::Choice(&["refuse", "wait"]), "locked rows",
            labels: &["refuse the order", "wait for the lock"];
        /// How long the coordinator waits for responses before it gives up; a saga’s waits four times
        /// as long. With the perfect detector, also how long after a crash the servers are told.
        major time_out: u16 = 400, Range::Linear(20, 5_000), "timeout", "ms";
        /// How often a server resends what was not answered.
        minor ask_every: u16 = 300, Range::Linear(20, 5_000), "resend every", "ms";
    }
}

kernel::params! {
    /// The parameter after those of the shop.
    struct Last {
        /// The shop that you judge. Two more properties apply to it. All three shops run as before.
        minor yours: Yours = 0, Yours::RANGE, "your shop",
            labels: &["none", "two-phase commit", "three-phase commit", "saga"];
    }
}

const OWN: [Param; Own::PARAMS.len()] = *Own::PARAMS.first_chunk().unwrap();
/// How many parameters configure the three shops.
const SHARED: usize = OWN.len() + SHOP.len() + GROUND.len();

/// In the order of the link.
pub(super) const PARAMS: &[Param] = &{
    let mut params = [Last::PARAMS[0]; SHARED + 1];
    params.split_at_mut(SHARED).0.copy_from_slice(&after::<{ OWN.len() }, SHARED>(OWN));
    params
};

impl CommitRace {
    /// From the values of [`PARAMS`], in its order.
    pub(super) fn of(values: &[i64]) -> CommitRace {
        let (values, last) = values.split_at(SHARED);
        let (own, rest) = values.split_at(OWN.len());
        let (shop, ground) = rest.split_at(SHOP.len());
        let (shop, ground) = (Shop::read(shop), Environment::read(ground));
        let own = Own::read(own);
        let (time_out_ms, ask_every_ms) = (own.time_out, own.ask_every);
        let waits_for_locks = own.conflict;
        let two = TwoPhase {
            shop,
            agreement: Agreement::TwoPhase,
            presumption: own.presume,
            waits_for_locks,
            is_cooperative: false,
            time_out_ms,
            ask_every_ms,
            mistake: TwoMistake::None,
        };
        let three = ThreePhase {
            shop,
            detector: own.detector,
            waits_for_locks,
            time_out_ms,
            ask_every_ms,
            mistake: ThreeMistake::None,
        };
        let saga = Sagas {
            shop,
            style: own.style,
            retry_ms: ask_every_ms,
            give_up_ms: time_out_ms.saturating_mul(4),
            mistake: SagaMistake::None,
        };
        CommitRace {
            two: Cluster { protocol: two, ground },
            three: Cluster { protocol: three, ground },
            saga: Cluster { protocol: saga, ground },
            yours: Last::read(last).yours,
        }
    }
}
