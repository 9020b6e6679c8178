//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["capacity", "producers", "consumers"],
    workload: &[
        ("closings by you", "manual close"),
        ("poison pills by you", "manual poison pill"),
        ("puts, gets and interrupts by you", "manual put, get or interrupt"),
    ],
    faults: &[("spurious wake-ups", "spurious wake-up"), ("threads killed", "thread killed")],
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
