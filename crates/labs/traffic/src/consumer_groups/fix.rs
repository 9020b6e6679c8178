//! The choices of *Fix it*, and the search that judges them.

use super::properties::KEPT;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Commit each offset when the message’s handler returns",
            "mistake=none",
            Costs(
                "The successor starts at the committed offset, which is never past unfinished \
                 work. The cost: a crash between work and commit repeats a message, so the \
                 work must be idempotent.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Reassign a silent consumer’s work after 1 s, and not 6 s",
            "session=1000",
            Violates(
                KEPT,
                "The consumer commits, and crashes before the work. Its successor comes \
                 sooner, but starts at the committed offset, which is already past that \
                 message.",
            ),
        ),
        Choice::new(
            "Commit after 2 s, which is more than the usual work",
            "mistake=timed-commit",
            Violates(
                KEPT,
                "The work takes longer than usual, so the timer commits first. Then the \
                 consumer crashes, and the group skips the message. A timer does not know \
                 whether the work is done.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Add two consumers, so that a standby can take over",
            "consumers=4",
            Violates(
                KEPT,
                "The consumer commits, and crashes before the work. A standby takes over the \
                 partition, but knows only the committed offset, which is already past that \
                 message.",
            ),
        ),
    ],
    lesson_at: "A consumer crashes",
    judge: Judge::Proof(Proof {
        question: "Can the group skip a message?",
        harm: KEPT,
        scene: "interval=1500&messages=3&keys=2",
        system: "three partitions, and three messages of two keys",
        budgets: "crashes=1&joins=1",
        ..Proof::NONE
    }),
};
