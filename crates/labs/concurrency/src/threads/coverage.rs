//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["threads", "cores"],
    budgets: &[BudgetName::work("cancels", "cancel"), BudgetName::fault("crashes", "crash")],
    mistakes: &[
        Mistake::new(
            "sharing=plain&program=counter",
            "mutex",
            "Threads add to the counter without a lock.",
        ),
        Mistake::new(
            "locking=crossed&program=two-locks",
            "ordered",
            "Threads take two locks in opposite orders.",
        ),
        Mistake::new(
            "locking=crossed&program=philosophers",
            "ordered",
            "Every philosopher takes the left fork first.",
        ),
        Mistake::new(
            "mistake=lost-join&program=lifecycle",
            "none",
            "A join does not wait until the thread has ended.",
        ),
        Mistake::new(
            "mistake=detached&program=lifecycle",
            "none",
            "The main thread ends before its workers.",
        ),
        Mistake::new(
            "mistake=late-work&program=lifecycle",
            "none",
            "A worker agrees to stop, and continues.",
        ),
    ],
    ..Coverage::NONE
};
