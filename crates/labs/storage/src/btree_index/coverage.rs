//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["rows", "page"],
    budgets: &[BudgetName::work("user actions", "user action")],
    ..Coverage::NONE
};
