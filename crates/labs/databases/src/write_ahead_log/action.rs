//! What a user does, and what a search pays for it.

use super::by_hand::Payment;
use super::disk::Fate;
use kernel::{Allowance, Budget};

pub const CUTS: Budget = Budget(Budget::FIRST);
const EVICTIONS: Budget = Budget(Budget::FIRST + 1);
const READS: Budget = Budget(Budget::FIRST + 2);
const OVERDRAFTS: Budget = Budget(Budget::FIRST + 3);
const CHECKPOINTS: Budget = Budget(Budget::FIRST + 4);
const ERRORS: Budget = Budget(Budget::FIRST + 5);

pub const BUDGETS: &[Allowance] = &[
    Allowance { budget: CUTS, label: "power cuts", limit: 2 },
    Allowance { budget: EVICTIONS, label: "early page writes", limit: 1 },
    Allowance { budget: READS, label: "reads", limit: 1 },
    Allowance { budget: OVERDRAFTS, label: "overdrafts", limit: 1 },
    Allowance { budget: CHECKPOINTS, label: "extra checkpoints", limit: 0 },
    Allowance { budget: ERRORS, label: "fsync errors", limit: 0 },
];

/// What a user does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    Cut(Fate),
    Restart,
    Read,
    Overdraw,
    Checkpoint,
    FailFsync,
    /// The database writes the page of this account now, as it does when its memory is full.
    Write(u8),
    /// The user's own transfer, in a run by hand.
    Pay(Payment),
}

impl Action {
    /// Its text in a link, and on its button.
    pub fn words(self) -> (String, String) {
        let (text, label) = match self {
            Action::Pay(payment) => return (payment.text(), payment.label()),
            Action::Cut(Fate::Chance) => ("cut", "Pull the plug"),
            Action::Cut(Fate::Lose) => ("cut-lose", "Pull the plug: no unsynced write survives"),
            Action::Cut(Fate::Keep) => ("cut-keep", "Pull the plug: each unsynced write survives"),
            Action::Cut(Fate::Tear) => ("cut-tear", "Pull the plug: a page is torn"),
            Action::Cut(Fate::Gap) => ("cut-gap", "Pull the plug: the log gets a gap"),
            Action::Restart => ("restart", "Restart the database"),
            Action::Read => ("read", "Read both balances"),
            Action::Overdraw => ("overdraw", "Overdraw Ann’s account"),
            Action::Checkpoint => ("checkpoint", "Start an extra checkpoint"),
            Action::FailFsync => ("fail-fsync", "Fail the next fsync of the pages"),
            Action::Write(0) => ("write-ann", "Write Ann’s page now"),
            Action::Write(_) => ("write-bob", "Write Bob’s page now"),
        };
        (text.to_owned(), label.to_owned())
    }

    /// The budget that it spends.
    pub fn price(self) -> Option<Budget> {
        Some(match self {
            Action::Cut(_) => CUTS,
            Action::Restart | Action::Pay(_) => return None,
            Action::Read => READS,
            Action::Overdraw => OVERDRAFTS,
            Action::Checkpoint => CHECKPOINTS,
            Action::FailFsync => ERRORS,
            Action::Write(_) => EVICTIONS,
        })
    }
}
