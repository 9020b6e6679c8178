//! The choices of *Fix it*, and the search that judges them.

use super::properties::ONCE;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Take the lock on a majority of three servers",
            "lock=redlock&servers=3",
            Violates(
                ONCE,
                "The lock expires on each server too. So B gets a majority of them while A still acts as the holder. Both \
                 read that the seat is free, and both write.",
            ),
        ),
        Choice::new(
            "Reject a write with an old token",
            "guard=token-on-write",
            Violates(
                ONCE,
                "Each lock has a higher number, its fencing token. The lock of A expires, and both buyers read that the seat is \
                 free. Then A writes with token 1, and B with token 2. Neither token is old, so both writes pass.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Raise the lock’s TTL from 10 to 60 seconds",
            "lifetime=60",
            Violates(
                ONCE,
                "A pause or a slow request can outlast any TTL. The lock then expires, both buyers read that the \
                 seat is free, and both write.",
            ),
        ),
        Choice::new(
            "Repeat the buyer’s check in the write",
            "guard=only-if-free",
            Costs(
                "This is a conditional write: the database sells the seat only if it is still free, in one step. \
                 So it does not matter which buyer holds the lock. The cost: the late buyer has already paid, and needs a refund.",
            ),
        ),
    ],
    lesson_at: "When the holder only pauses",
    judge: Judge::Proof(Proof {
        question: "Can a seat be sold twice?",
        harm: ONCE,
        scene: "seats=1",
        system: "two buyers and one seat",
        budgets: "pauses=1&crashes=1",
        ..Proof::NONE
    }),
};
