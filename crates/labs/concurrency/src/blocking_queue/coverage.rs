//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["capacity", "producers", "consumers"],
    budgets: &[
        BudgetName::work("manual closes", "manual close").with_key("closings"),
        BudgetName::work("manual poison pills", "manual poison pill").with_key("poison"),
        BudgetName::work("manual puts, gets and interrupts", "manual put, get or interrupt")
            .with_key("puts,"),
        BudgetName::fault("spurious wake-ups", "spurious wake-up"),
        BudgetName::fault("threads killed", "thread killed"),
    ],
    mistakes: &[
        Mistake::new(
            "conditions=one&notify=one",
            "two",
            "All threads share one condition variable, and a signal wakes one.",
        )
        .needs("capacity=1"),
        Mistake::new("guard=if", "while", "A thread that wakes does not test its condition again."),
    ],
    ..Coverage::NONE
};
