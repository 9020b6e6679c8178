//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["keys", "missed"],
    budgets: &[
        BudgetName::work("writes", "write"),
        BudgetName::fault("flipped bits", "flipped bit"),
    ],
    mistakes: &[
        Mistake::new("mistake=xor", "none", "Hashes leave out the key, and are combined by XOR."),
        Mistake::new(
            "mistake=cached",
            "none",
            "The tree follows writes, and never reads the disk again.",
        ),
        Mistake::new(
            "mistake=on-difference",
            "none",
            "The replicas read their disks only if their cached roots differ.",
        ),
    ],
    ..Coverage::NONE
};
