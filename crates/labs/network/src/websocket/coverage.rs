//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake, PresetBudgets};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["way"],
    budgets: &[
        BudgetName::work("texts from the server", "text from the server"),
        BudgetName::work("texts from the page", "text from the page"),
        BudgetName::fault("disconnects", "disconnect"),
    ],
    mistakes: &[Mistake::new(
        "cursor=off",
        "on",
        "The page does not say which text it received last.",
    )],
    preset_budgets: &[PresetBudgets {
        preset: "sent-is-not-heard",
        budgets: "texts=0&texts from the page=1",
    }],
    ..Coverage::NONE
};
