//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{Coverage, Mistake, PresetBudgets};

pub(super) const COVERAGE: Coverage = Coverage {
    mistakes: &[
        Mistake::new(
            "mistake=keyless",
            "none",
            "A participant repeats a step when the request is resent.",
        ),
        Mistake::new("mistake=one-try", "none", "A compensation is sent only once."),
        Mistake::new("mistake=hasty", "none", "A participant responds before its step is on disk."),
        Mistake::new(
            "mistake=no-tombstone",
            "none",
            "A participant keeps no record of a compensation.",
        ),
        Mistake::new("mistake=forgetful", "none", "The coordinator does not wait for its disk."),
        Mistake::new("mistake=two-tries", "none", "A compensation is resent only once.")
            .with_budgets("drops=2"),
        Mistake::new(
            "mistake=keyless-undo",
            "none",
            "A participant repeats a compensation when it is resent.",
        ),
    ],
    preset_budgets: &[PresetBudgets { preset: "fire-and-forget", budgets: "orders=2&drops=1" }],
    ..crate::shop::COVERAGE
};
