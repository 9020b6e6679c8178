//! The choices of *Fix it*, and the search that judges them.

use super::properties::{ALL_AGREE, BLOCKED};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Let a participant abort after a timeout",
            "mistake=impatient",
            Violates(
                ALL_AGREE,
                "A participant votes yes, times out, and aborts alone. But the coordinator was only slow: it gets both \
                 votes, and commits. A participant cannot tell a crashed coordinator from a slow one.",
            ),
        )
        .in_code(3),
        Choice::new(
            "Skip the vote, and commit each part at once",
            "protocol=none",
            Violates(
                ALL_AGREE,
                "One participant takes the dish and commits at once, so it cannot roll back. The coordinator times out, \
                 and refuses the order. But the dish stays taken.",
            ),
        ),
        Choice::new(
            "Keep waiting, and ask again every second",
            "ask-every=1000",
            Costs(
                "The coordinator may have decided either way, so waiting is the only safe answer. The cost: the \
                 locks stay held until the coordinator is back, and other orders cannot use that dish or rider.",
            ),
        )
        .in_code(3),
        Choice::new(
            "Let the participants ask each other",
            "cooperative=on",
            Costs(
                "This is cooperative termination. It helps if one participant knows the decision, or has not voted \
                 yet. If all have voted yes and none knows more, they still wait. The cost: more messages.",
            ),
        ),
    ],
    lesson_at: "Why a timeout is no way out",
    judge: Judge::Proof(Proof {
        question: "Can a crash block the participants until the coordinator is back?",
        harm: BLOCKED,
        scene: "dishes=1",
        system: "two participants and one order",
        budgets: "orders=1&crashes=1",
        unavoidable: &["three-phase-commit", "saga"],
    }),
};
