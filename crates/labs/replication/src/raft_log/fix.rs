//! The choices of *Fix it*, and the search that judges them.

use super::properties::{KEPT, MATCHING};
use lab_kit::fix::Explanation::Violates;
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Rule,
    choices: &[
        Choice::new(
            "Keep a stored entry without comparing it with the leader’s",
            "mistake=keep-conflict",
            Violates(
                MATCHING,
                "Two leaders put different entries at one index. A follower keeps its own, and stores the \
                 leader’s next entry behind it. Both logs now end alike, so no later check finds the difference.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Accept an append without comparing the preceding entry",
            "mistake=no-check",
            Violates(
                MATCHING,
                "The leader changes twice. The last leader sends only its newest entry, and a follower stores \
                 that behind an entry of another term. In your run, the logs agreed on the preceding entry.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Elect a leader without comparing the logs’ last entries",
            "mistake=blind-vote",
            Violates(
                KEPT,
                "Two servers store an entry, so it is committed. The third server lacks that entry, but still \
                 gets a vote and leads. In your run, both followers happened to have the same log.",
            ),
        ),
    ],
    lesson_at: "A crash makes the logs differ",
    judge: Judge::Proof(Proof {
        question: "Can a follower’s log differ from the leader’s unnoticed?",
        harm: MATCHING,
        scene: "timers=off",
        system: "three servers, one write and two elections",
        budgets: "writes=1&elections=2&crashes=1",
        ..Proof::NONE
    }),
};
