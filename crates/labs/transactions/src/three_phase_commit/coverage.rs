//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    budgets: &[
        BudgetName::work("orders", "order"),
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("restarts", "restart"),
        BudgetName::fault("partitions", "partition").with_key("cuts"),
    ],
    mistakes: &[
        Mistake::new("detector=time-outs", "perfect", "Servers treat silence as a crash."),
        Mistake::new(
            "mistake=alone",
            "none",
            "A participant that loses the coordinator decides alone.",
        ),
        Mistake::new(
            "mistake=hasty",
            "none",
            "A backup commits before all participants are pre-committed.",
        )
        .with_budgets("crashes=2"),
    ],
    ..crate::shop::COVERAGE
};
