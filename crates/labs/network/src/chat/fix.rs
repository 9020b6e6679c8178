//! The choices of *Fix it*, and the search that judges them.

use super::properties::{NO_DOUBLE, NOTHING_LOST};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Resend after a reconnect, with a fresh unique id",
            "after-a-cut=new-number",
            Violates(
                NO_DOUBLE,
                "The log stores the message, but the server crashes before it acknowledges. Ada’s client resends with \
                 a new id. The other server takes that for a new message, and stores it again.",
            ),
        )
        .in_code(3),
        Choice::new(
            "Move the log to storage that writes in 10 ms",
            "storing=10",
            Violates(
                NOTHING_LOST,
                "Ada’s connection breaks before her message reaches the server, so the speed of the log does not \
                 matter. Her client sends the message only once, and it is gone.",
            ),
        ),
        Choice::new(
            "Resend after a reconnect, with the id unchanged",
            "after-a-cut=same-number",
            Costs(
                "The client keeps each message until it is acknowledged, and the server recognises a duplicate by \
                 its id. The cost: the server must remember recent ids, and refuses a resend that is older than those.",
            ),
        )
        .in_code(3),
        Choice::new(
            "Acknowledge at once, and resend if unacknowledged",
            "after-a-cut=same-number&mistake=early-ack",
            Violates(
                NOTHING_LOST,
                "The acknowledgement reaches Ada, so her client drops its copy. Then the server crashes before the log \
                 has the message. No copy is left to resend.",
            ),
        )
        .in_code(2),
    ],
    lesson_at: "Resend, with the same id",
    judge: Judge::Proof(Proof {
        question: "Can a message be lost?",
        harm: NOTHING_LOST,
        system: "two people, two servers and one message",
        budgets: "chat messages=1&broken connections=1&server crashes=1",
        ..Proof::NONE
    }),
};
