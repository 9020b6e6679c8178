//! The choices of *Fix it*, and the search that judges them.

use super::properties::CONSISTENT;
use lab_kit::fix::Explanation::Violates;
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Rule,
    choices: &[
        Choice::new(
            "Let the transaction manager commit at any time",
            "guard=off",
            Violates(
                CONSISTENT,
                "The transaction manager commits without a manager’s vote. That manager has promised nothing, so it \
                 may still abort alone. The other manager receives “commit”, and commits.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Let a manager abort alone after it has voted",
            "mistake=impatient",
            Violates(
                CONSISTENT,
                "Both managers vote, so the transaction manager commits. One manager aborts anyway, and the other \
                 commits. A vote must be a promise to wait for the decision.",
            ),
        ),
        Choice::new(
            "Let the transaction manager abort at any time",
            "mistake=revoking",
            Violates(
                CONSISTENT,
                "The transaction manager sends “commit”, and then “abort”. It cannot take the first message back. \
                 Each manager receives a different one, so a decision must be final.",
            ),
        ),
    ],
    lesson_at: "One good run proves nothing",
    judge: Judge::Proof(Proof {
        question: "Can one manager commit while another has aborted?",
        harm: CONSISTENT,
        system: "two resource managers, each of which may abort before it votes",
        ..Proof::NONE
    }),
};
