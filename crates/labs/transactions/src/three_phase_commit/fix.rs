//! The choices of *Fix it*, and the search that judges them.

use super::properties::ALL_AGREE;
use lab_kit::fix::Explanation::Violates;
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Rule,
    choices: &[
        Choice::new(
            "Use timeouts instead of a perfect failure detector",
            "detector=time-outs",
            Violates(
                ALL_AGREE,
                "No server crashes, but messages are slow. The coordinator declares a participant crashed, and \
                 commits without it. That participant declares the coordinator crashed, and aborts.",
            ),
        ),
        Choice::new(
            "Let a backup coordinator skip its pre-commit round",
            "mistake=hasty",
            Violates(
                ALL_AGREE,
                "It takes a second crash. The backup coordinator commits while the other participant has no \
                 pre-commit, and then crashes too. That participant is left alone and uncertain, so it aborts.",
            ),
        ),
        Choice::new(
            "Let each participant decide from its own state",
            "mistake=alone",
            Violates(
                ALL_AGREE,
                "The coordinator crashes when only one participant has the pre-commit. That participant commits, \
                 and the other aborts. They must compare their states first: this is the termination protocol.",
            ),
        ),
    ],
    lesson_at: "When the coordinator crashes",
    judge: Judge::Proof(Proof {
        question: "Can one server commit an order that another aborts?",
        harm: ALL_AGREE,
        // A crash loses the messages that its server has under way. No others are lost, so none must be resent.
        scene: "dishes=1&ask-every=0",
        system: "two participants and one order, without resends",
        budgets: "orders=1&crashes=2",
        ..Proof::NONE
    }),
};
