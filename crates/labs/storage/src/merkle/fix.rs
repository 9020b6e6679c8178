//! The choices of *Fix it*, and the search that judges them.

use super::model::FOUND;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Hash the whole disk again if the roots differ",
            "mistake=on-difference",
            Violates(
                FOUND,
                "A bit flips after the missed write is repaired. The cached roots are equal, so no replica reads its \
                 disk. In your run, only the missed write made the roots differ.",
            ),
        ),
        Choice::new(
            "Build new trees when a repair begins",
            "mistake=none",
            Costs(
                "The new hashes come from the disk, so a flipped bit changes the root. The cost: each repair reads \
                 all keys on both replicas, even if none differs.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Put all eight leaves directly below the root",
            "children=8",
            Violates(
                FOUND,
                "A flipped bit is no write, so B keeps the old hash of that key. A flat tree saves round trips, \
                 but it compares the same old hashes.",
            ),
        ),
        Choice::new(
            "XOR the hashes of the values read from disk",
            "mistake=xor",
            Violates(
                FOUND,
                "B misses two writes that give two keys the same value. Their hashes are equal, and cancel under XOR. \
                 So the roots are equal, and A sends neither key.",
            ),
        )
        .in_code(1),
    ],
    lesson_at: "A replica can cache its tree",
    judge: Judge::Proof(Proof {
        question: "Can the repairs overlook a key that differs?",
        harm: FOUND,
        scene: "keys=8&missed=1",
        system: "two replicas of eight keys, and one or two missed writes",
        budgets: "writes=1&flipped bits=1",
        ..Proof::NONE
    }),
};
