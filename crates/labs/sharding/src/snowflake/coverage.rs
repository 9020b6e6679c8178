//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, FaultParam, Mistake, PresetBudgets};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["workers"],
    budgets: &[
        BudgetName::fault("clock faults", "clock fault").with_key("movements"),
        BudgetName::fault("crashes", "crash"),
    ],
    fault_params: &[
        FaultParam { param: "skew", budget: "" },
        FaultParam { param: "drift", budget: "" },
    ],
    mistakes: &[
        Mistake::new(
            "policy=reset",
            "refuse",
            "A worker resets its sequence when its clock goes back.",
        ),
        Mistake::new("numbers=alike", "own", "Two workers have the same worker id."),
        Mistake::new(
            "restart=waits-a-tick",
            "remembers",
            "A restarted worker waits one tick instead of reading its last id.",
        )
        .with_budgets("crashes=1"),
    ],
    preset_budgets: &[PresetBudgets { preset: "forgotten", budgets: "crashes=1" }],
    ..Coverage::NONE
};
