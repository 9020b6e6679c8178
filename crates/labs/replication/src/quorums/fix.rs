//! The choices of *Fix it*, and the search that judges them.

use super::properties::{EQUAL, FRESH, WRITABLE};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Write to one, read from two, and repair old copies",
            "r=2&repair=both",
            Violates(
                FRESH,
                "One replica stores the write, and the write is acknowledged. A read then asks the other two, \
                 which both lack it. R + W is not more than N, so the quorums need not overlap.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Write to two, read from two, and repair old copies",
            "w=2&r=2&repair=both",
            Costs(
                "R + W > N, so each read meets a replica with the latest write. Repair brings the others up to \
                 date. The cost: each request waits for a second replica, and is refused if two are down.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Write to all three, and read from the fastest one",
            "w=3",
            Violates(
                WRITABLE,
                "No read is stale, because every replica has each acknowledged write. But one replica crashes, \
                 and then the store refuses every write.",
            ),
        ),
        Choice::new(
            "Write to two, read from two, and return the newest copy",
            "w=2&r=2",
            Violates(
                EQUAL,
                "The quorums overlap, so no read is stale. But one replica misses the write, and nothing sends it \
                 again. That replica keeps its old copy.",
            ),
        ),
    ],
    lesson_at: "Quorums that overlap",
    judge: Judge::Proof(Proof {
        question: "Can a read miss an acknowledged write?",
        harm: FRESH,
        scene: "coordinator=client&rounds=0",
        system: "three replicas of a shopping cart, one write and two reads",
        budgets: "writes=1&reads=2&crashes=1&lost messages=1",
        ..Proof::NONE
    }),
};
