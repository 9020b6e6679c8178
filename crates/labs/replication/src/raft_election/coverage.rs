//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, FaultParam, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["servers"],
    budgets: &[
        BudgetName::work("writes", "write"),
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("partitions", "partition"),
    ],
    fault_params: &[FaultParam { param: "lifetime", budget: "crashes" }],
    mistakes: &[
        Mistake::new(
            "mistake=early-ack",
            "none",
            "The leader acknowledges a write before it is replicated.",
        ),
        Mistake::new("mistake=blind-vote", "none", "Servers vote without comparing logs."),
        Mistake::new(
            "mistake=old-copies",
            "none",
            "The leader counts the replicas of an earlier term’s write.",
        ),
        Mistake::new("mistake=no-vote", "none", "A server leads without an election."),
    ],
    ..Coverage::NONE
};
