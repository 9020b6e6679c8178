//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake, PresetBudgets};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["servers", "clients"],
    budgets: &[
        BudgetName::work("requests", "request"),
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("failing servers", "failing server"),
    ],
    mistakes: &[
        Mistake::new(
            "mistake=no-second-try",
            "none",
            "A failed request is not sent to another server.",
        ),
        Mistake::new(
            "mistake=resend-posts",
            "none",
            "The balancer resends a POST that may have arrived.",
        ),
        Mistake::new(
            "mistake=hash-modulo&policy=ip-hash",
            "none",
            "The hash is taken modulo the number of healthy servers.",
        ),
        Mistake::new(
            "mistake=random-turns",
            "none",
            "The balancer draws servers instead of taking turns.",
        )
        .needs("policy=round-robin"),
    ],
    preset_budgets: &[
        PresetBudgets { preset: "fails-fast", budgets: "failing=1" },
        PresetBudgets { preset: "old-counts", budgets: "requests=4&crashes=0" },
    ],
    ..Coverage::NONE
};
