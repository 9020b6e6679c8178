//! The choices of *Fix it*, and the search that judges them.

use super::properties::{KEPT, ONCE, RETRIED};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Delete each message first, so that no second worker gets it",
            "mistake=delete-first",
            Violates(
                KEPT,
                "The queue deletes the message, and the worker crashes before the charge. No \
                 copy is left. At-most-once delivery replaces a double charge by a lost \
                 payment.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Hide each message for 60 s, far longer than a charge takes",
            "timeout=60000",
            Violates(
                ONCE,
                "The timeout ends before the acknowledgement arrives, so a second worker \
                 charges the payment too. A worker that has crashed or stalled outlasts any \
                 timeout.",
            ),
        ),
        Choice::new(
            "Deliver each message once, and set failed ones aside",
            "max-receives=1",
            Violates(
                RETRIED,
                "The timeout moves the message to the dead-letter queue, and its worker \
                 crashes before the charge. Nothing is charged twice, but a single crash \
                 leaves a payment uncharged.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Let each write to the database carry the message’s id",
            "mistake=none",
            Costs(
                "The database stores id and charge in one transaction, and ignores an id that \
                 it knows. So the worker is idempotent. The cost: the database keeps the ids, \
                 and checks one at each charge.",
            ),
        ),
    ],
    lesson_at: "A worker crashes",
    judge: Judge::Proof(Proof {
        question: "Can a payment be charged twice?",
        harm: ONCE,
        scene: "messages=2&keys=1",
        system: "two workers and two payments of one customer",
        budgets: "crashes=1",
        ..Proof::NONE
    }),
};
