//! The parameters: the settings, the statements of the reader's own program, and the switch for a round by hand.

use super::examples::Example;
use super::program::Reading;
use super::rules::{Engine, Level, Mistake};
use super::user_program;
use kernel::Param;
use kernel::Range::Switch;

kernel::choices! {
    /// The order in which a run plays the statements.
    pub enum Order {
        Serial = "serial",
        Worst = "worst",
        Random = "random",
    }
}

kernel::params! {
    /// Transactions and their database.
    #[derive(Clone, Debug, PartialEq)]
    pub struct Settings {
        /// The transactions. Most programs have the name of their anomaly. Write your own below the player.
        major program: Example = Example::WriteSkew as i64, Example::RANGE, "Program",
            labels: &["dirty read", "non-repeatable read", "phantom", "lost update", "increments", "read skew",
                "write skew", "double booking", "read-only anomaly", "your own", "dirty write",
                "intermediate read", "circular flow", "vanishing transaction", "phantom delete",
                "skewed search", "skewed delete", "swap", "two ids", "receipts", "locked booking",
                "same value"];
        /// The isolation level of all transactions.
        major level: Level = Level::Snapshot as i64, Level::RANGE, "Level",
            labels: &["read uncommitted", "read committed", "cursor stability", "repeatable read", "snapshot",
                "serializable"];
        /// How the database keeps transactions apart: by versions as PostgreSQL, by locks as SQL Server, or as MySQL’s
        /// InnoDB.
        major engine: Engine = 0, Engine::RANGE, "Engine",
            labels: &["versions (PostgreSQL)", "locks (SQL Server)", "InnoDB"];
        /// Whose statement runs next: one transaction after the other, an order that goes wrong if any does, or by
        /// chance.
        major order: Order = 0, Order::RANGE, "Order";
        /// The kind of each SELECT. FOR UPDATE locks the rows that it finds. Only cursor stability treats a cursor
        /// differently.
        major reads: Reading = 0, Reading::RANGE, "Reads",
            labels: &["plain", "FOR UPDATE", "cursor"];
        /// Whether a transaction without writes is declared READ ONLY, which avoids some needless aborts.
        minor read_only: bool = 0, Switch, "Declare read-only";
        /// A rule that the database leaves out.
        minor mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "short write locks", "no deadlock detection"];
    }
}

/// The number of settings.
pub const SETTINGS: usize = Settings::PARAMS.len();

/// The index of the last parameter. It is no value of [`Order`], because a search ignores that.
pub const BY_HAND: usize = SETTINGS + user_program::PARAMS.len();

/// All parameters.
pub const PARAMS: &[Param] = &{
    let by_hand = Param {
        key: "by-hand",
        label: "Statements by hand",

        help: "A statement runs only when you ask for it.",
        rank: kernel::Rank::Hidden,
        ..Param::NONE
    };
    let mut all = [by_hand; BY_HAND + 1];
    let (settings, statements) = all.split_at_mut(BY_HAND).0.split_at_mut(SETTINGS);
    settings.copy_from_slice(Settings::PARAMS);
    statements.copy_from_slice(user_program::PARAMS);
    all
};
