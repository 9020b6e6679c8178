//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["managers"],
    mistakes: &[
        Mistake::new("guard=off", "on", "The transaction manager commits before all are prepared."),
        Mistake::new("mistake=impatient", "none", "A prepared resource manager aborts by itself."),
        Mistake::new(
            "mistake=revoking",
            "none",
            "The transaction manager aborts after it has decided to commit.",
        ),
    ],
    ..Coverage::NONE
};
