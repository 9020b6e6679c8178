//! Size, faults and mistakes, for the scope of a verdict.

use super::properties::{EQUAL, FRESH, KEPT, MONOTONIC};
use lab_kit::check::{BudgetName, Coverage, Mistake, PresetBudgets};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["n", "r", "w"],
    budgets: &[
        BudgetName::work("writes", "write"),
        BudgetName::work("reads", "read"),
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("partitions", "partition"),
    ],
    mistakes: &[
        Mistake::new(
            "conflicts=last-write-wins",
            "vector-clocks",
            "Of two conflicting writes, only the later one is kept.",
        )
        .breaks(KEPT),
        Mistake::new("sloppy=on", "off", "A fallback server counts towards the quorum.")
            .with_budgets("writes=1&reads=1&partitions=1")
            .breaks(FRESH),
        Mistake::new("repair=none", "both", "A replica never gets a write that it missed.")
            .breaks(MONOTONIC),
        Mistake::new(
            "repair=background&r=2",
            "both",
            "A read does not repair the replicas that it asks.",
        )
        .breaks(MONOTONIC),
        Mistake::new("repair=on-read", "both", "Only a read repairs a replica.")
            .with_budgets("crashes=1")
            .breaks(EQUAL),
    ],
    preset_budgets: &[PresetBudgets { preset: "consistent", budgets: "partitions=1" }],
    ..Coverage::NONE
};
