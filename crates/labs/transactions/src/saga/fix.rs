//! The choices of *Fix it*, and the search that judges them.

use super::properties::{COMPENSATIONS_ONCE, WHAT_ENDED_IS_WHOLE};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Resend after a timeout, with a limit against retry storms",
            "mistake=two-tries",
            Violates(
                WHAT_ENDED_IS_WHOLE,
                "The limit here is two attempts, and both are lost. The coordinator then stops, so the dish stays \
                 taken. Any fixed number of attempts can fail in this way.",
            ),
        ),
        Choice::new(
            "Resend until acknowledged, and keep cancelled orders on disk",
            "mistake=none",
            Costs(
                "A lost compensation is sent again. It names the order, so the participant recognises a duplicate: \
                 it is idempotent. The cost: a record for each order, and other orders see the dish as taken meanwhile.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Resend until acknowledged, as an atomic increment of the stock",
            "mistake=keyless-undo",
            Violates(
                COMPENSATIONS_ONCE,
                "The acknowledgement is late, so the coordinator resends “add 1”. The participant cannot tell that \
                 this is a duplicate, and adds a second dish. A message that is resent must be idempotent.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Resend until acknowledged, and clean up cancelled orders",
            "mistake=no-tombstone",
            Violates(
                WHAT_ENDED_IS_WHOLE,
                "The participant puts the dish back, and forgets the order. Then a late duplicate of step 1 arrives. \
                 It looks new, so the participant takes a dish for a cancelled order.",
            ),
        )
        .in_code(2),
    ],
    lesson_at: "When an answer is lost",
    judge: Judge::Proof(Proof {
        question: "Can an order end half done?",
        harm: WHAT_ENDED_IS_WHOLE,
        scene: "dishes=1&refusals=100",
        system: "two participants and one order, which each may refuse",
        budgets: "orders=1&drops=2&crashes=1",
        ..Proof::NONE
    }),
};
