//! The parameters: which rules of two-phase commit the servers follow, and which one they break.

use crate::cluster::{Cluster, Environment, params::GROUND};
use crate::shop::params::{SHOP, after};
use crate::shop::{Outcome, Shop};
use kernel::{Param, Range, Span};

/// Two-phase commit, and what is done without it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct TwoPhase {
    /// The shop's size and workload.
    pub shop: Shop,
    /// Whether the services agree before they act.
    pub agreement: Agreement,
    /// How an order is presumed to have ended, if the coordinator no longer knows it.
    pub presumption: Presumption,
    /// Whether an order waits for another's lock.
    pub waits_for_locks: bool,
    /// Whether a service in doubt also asks the others.
    pub is_cooperative: bool,
    /// How long the coordinator waits for answers, in milliseconds.
    pub time_out_ms: u16,
    /// How often inquiries and decisions are resent, in milliseconds.
    pub ask_every_ms: u16,
    /// The rule that the servers break.
    pub mistake: Mistake,
}

kernel::choices! {
    /// Whether the services agree before they act.
    pub enum Agreement {
        /// Each does its part as soon as it hears of it.
        None = "none",
        /// Gray, "Notes on Data Base Operating Systems", 1978; Lampson and Sturgis, 1976.
        TwoPhase = "two-phase",
    }
}

kernel::choices! {
    /// What the coordinator presumes of an order that it no longer knows: Mohan, Lindsay and
    /// Obermarck, "Transaction Management in the R* Distributed Database Management System", ACM
    /// TODS 1986.
    pub enum Presumption {
        /// Nothing: both outcomes are forced and acknowledged, then forgotten.
        Nothing = "nothing",
        /// That it was aborted: an abort is neither written by the coordinator nor acknowledged.
        Abort = "abort",
        /// That it was committed: who takes part is forced before phase one, a commit is not
        /// acknowledged.
        Commit = "commit",
    }
}

kernel::choices! {
    /// What is done wrong.
    pub enum Mistake {
        /// Nothing.
        None = "none",
        /// A service in doubt aborts alone.
        Impatient = "impatient",
        /// The coordinator sends “commit” before the record is on its disk.
        SendBeforeFlush = "hasty",
        /// A service votes yes before the record is on its disk, and a crash makes it forget the
        /// vote.
        Forgetful = "forgetful",
        /// The coordinator counts a missing vote as yes.
        CommitOnTimeout = "hopeful",
        /// A service that receives “commit” twice commits twice.
        Repeating = "repeating",
    }
}

kernel::params! {
    /// The parameters before those of the shop.
    struct Own {
        /// With “two-phase commit”, the participants agree before they act. With “none”, each participant does its
        /// part at once.
        major protocol: Agreement = 1, Agreement::RANGE, "protocol",
            labels: &["none", "two-phase commit"];
        /// What the coordinator answers about an order that it no longer knows. With “nothing”, it
        /// keeps every outcome until all participants have acknowledged it. With “abort” or “commit”,
        /// participants need not acknowledge that outcome.
        major presume: Presumption = 1, Presumption::RANGE, "presume";
        /// What happens to an order that needs a row which another order has locked.
        minor conflict: bool = 1, Range::Choice(&["refuse", "wait"]), "locked rows",
            labels: &["refuse the order", "wait for the lock"];
        /// Whether a participant in doubt also asks the other participants how the order
        /// ended.
        minor cooperative: bool = 0, Range::Switch, "cooperative termination";
        /// How long the coordinator waits for responses before it aborts an order. A participant waits
        /// twice as long for “prepare” before it releases its lock.
        minor time_out: u16 = 400, Range::Linear(20, 5_000), "timeout", "ms";
        /// How often a participant in doubt asks for the decision. The coordinator resends a decision
        /// as often, until all have acknowledged it.
        minor ask_every: u16 = 300, Range::Linear(20, 5_000), "resend every", "ms";
        /// Breaks one rule. A participant is in doubt from its yes until it learns the decision. Logging a vote or a
        /// decision means that its record is on disk.
        major mistake: Mistake = 0, Mistake::RANGE, "mistake",
            labels: &["none", "aborts alone in doubt", "commits before logging", "votes before logging",
                "missing vote counts as yes", "applies a decision twice"];
    }
}

const OWN: [Param; Own::PARAMS.len()] = *Own::PARAMS.first_chunk().unwrap();

/// In the order of the link.
pub const PARAMS: &[Param] =
    &after::<{ OWN.len() }, { OWN.len() + SHOP.len() + GROUND.len() }>(OWN);

impl TwoPhase {
    /// From the values of [`PARAMS`], in its order.
    pub fn of(values: &[i64]) -> Cluster<TwoPhase> {
        let (own, rest) = values.split_at(OWN.len());
        let (shop, ground) = rest.split_at(SHOP.len());
        let own = Own::read(own);
        let protocol = TwoPhase {
            shop: Shop::read(shop),
            agreement: own.protocol,
            presumption: own.presume,
            waits_for_locks: own.conflict,
            is_cooperative: own.cooperative,
            time_out_ms: own.time_out,
            ask_every_ms: own.ask_every,
            mistake: own.mistake,
        };
        Cluster { protocol, ground: Environment::read(ground) }
    }

    /// How long the coordinator waits for answers.
    pub fn time_out(&self) -> Span {
        Span::millis(u64::from(self.time_out_ms))
    }

    /// How often inquiries and decisions are resent.
    pub fn ask_every(&self) -> Span {
        Span::millis(u64::from(self.ask_every_ms))
    }

    /// Whether a service forces an outcome to its log, and acknowledges it when it is there.
    pub fn is_acknowledged(&self, outcome: Outcome) -> bool {
        match self.presumption {
            Presumption::Nothing => true,
            Presumption::Abort => outcome == Outcome::Commit,
            Presumption::Commit => outcome == Outcome::Abort,
        }
    }

    /// The presumed outcome of an order that the coordinator does not know.
    pub fn presumed(&self) -> Outcome {
        match self.presumption {
            Presumption::Nothing | Presumption::Abort => Outcome::Abort,
            Presumption::Commit => Outcome::Commit,
        }
    }

    pub(super) fn has_mistake(&self, mistake: Mistake) -> bool {
        self.mistake == mistake
    }
}
