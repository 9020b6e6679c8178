//! The choices of *Fix it*, and the search that judges them.

use super::properties::{ATOMIC, DURABLE};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Sync a log first, and replay all of it at a restart",
            "log=on&mistake=no-undo",
            Violates(
                ATOMIC,
                "The first record and Ann’s page reach the disk in the middle of a transfer. Then the power fails. \
                 Recovery keeps that change, although it has no commit. So Ann has paid, and Bob gets nothing.",
            ),
        ),
        Choice::new(
            "Move to a disk that writes whole pages, in order",
            "disk=in-order&torn-pages=off",
            Violates(
                ATOMIC,
                "Each page is now stored whole, but a transfer needs two pages. The power fails after the first one, \
                 and nothing on the disk says what is missing.",
            ),
        ),
        Choice::new(
            "Sync a log first, and undo what has no commit",
            "log=on",
            Costs(
                "One commit record decides the whole transfer. Recovery redoes the log, and undoes each change without \
                 that record. The cost: each change is written twice, and a restart must read the log.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Write a log, and sync it in the background",
            "log=on&fsync=later",
            Violates(
                DURABLE,
                "The log keeps each transfer whole. But the database confirms a transfer while its records are only in \
                 memory. The power fails before the fsync, and the confirmed transfer is gone.",
            ),
        )
        .in_code(2),
    ],
    lesson_at: "first repeats history, and then takes back what had no commit",
    judge: Judge::Proof(Proof {
        question: "Can a power cut leave a transfer half done?",
        harm: ATOMIC,
        scene: "transfers=3&checkpoint-every=2",
        system: "two accounts, three transfers and one early page write",
        budgets: "power cuts=2&early page writes=1",
        ..Proof::NONE
    }),
};
