//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, FaultParam, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["buyers", "seats"],
    budgets: &[
        BudgetName::fault("pauses", "pause"),
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("clock jumps", "clock jump"),
    ],
    fault_params: &[
        FaultParam { param: "pausing", budget: "pauses" },
        FaultParam { param: "partitioned", budget: "" },
    ],
    mistakes: &[
        Mistake::new(
            "guard=nothing&lock=none",
            "only-if-free",
            "Nothing locks the seat, and the database checks nothing.",
        ),
        Mistake::new(
            "guard=nothing&lock=status|key|redlock",
            "only-if-free",
            "The database trusts a lock that can expire.",
        ),
        Mistake::new(
            "guard=token-on-write&lock=status|key",
            "token-on-read-too",
            "The database checks tokens on writes, but not on reads.",
        ),
        Mistake::new(
            "wants=pairs-crosswise&lock=row",
            "pairs-in-order",
            "Buyers lock two seats in opposite orders.",
        ),
        Mistake::new(
            "mistake=blind-delete",
            "none",
            "A buyer deletes a lock without comparing its owner.",
        ),
        Mistake::new("mistake=no-expiry", "none", "Locks never expire."),
        Mistake::new(
            "mistake=cron-stopped&lock=status",
            "none",
            "The cron job that clears reservations does not run.",
        ),
    ],
    ..Coverage::NONE
};
