//! The choices of *Fix it*, and the search that judges them.

use super::properties::KEPT;
use lab_kit::fix::Explanation::Violates;
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Rule,
    choices: &[
        Choice::new(
            "Vote without checking the candidate’s log",
            "mistake=blind-vote",
            Violates(
                KEPT,
                "One follower stores the write, and the leader acknowledges it. The other follower lacks the \
                 write, but still gets a vote and wins. In your run, both followers happened to have the same \
                 log.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Take over after a timeout, without a vote",
            "mistake=no-vote",
            Violates(
                KEPT,
                "A follower times out and leads at once, and no other server learns of the new term. So the old \
                 leader still gets a majority for a write that the new leader lacks. In your run, the old leader \
                 had really crashed.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Answer clients without waiting for a follower",
            "mistake=early-ack",
            Violates(
                KEPT,
                "The two followers elect a new leader. The old leader does not know that, and acknowledges a \
                 write that only its own log has. A crash just after an acknowledgement loses the write too.",
            ),
        ),
    ],
    lesson_at: "One leader, and a majority",
    judge: Judge::Proof(Proof {
        question: "Can an acknowledged write be lost?",
        harm: KEPT,
        scene: "heartbeat=0&elections=2",
        system: "three servers, one write and two elections",
        budgets: "writes=1&crashes=1",
        ..Proof::NONE
    }),
};
