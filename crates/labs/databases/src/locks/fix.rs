//! The choices of *Fix it*, and the search that judges them.

use super::properties::{FINISH, SERIAL};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Abort the younger of two that wait for each other",
            "mistake=pairs-only",
            Violates(
                FINISH,
                "Each of three transactions has its first row. Now Ann must wait for Bob, Bob for Cleo, and Cleo for Ann. \
                 No two of them wait for each other, so none is aborted. A detector must find cycles of any length.",
            ),
        ),
        Choice::new(
            "Release each lock as soon as its row is written",
            "release=after-use",
            Violates(
                SERIAL,
                "No transaction waits while it holds a lock, so none deadlocks. But Bob writes y before Ann, Ann writes x \
                 before Cleo, and Cleo writes z before Bob. No serial order gives that result.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Abort a transaction that would wait for an older one",
            "mistake=none&deadlocks=wait-die",
            Costs(
                "This is wait-die. Only older transactions wait for younger ones, so no cycle can form. The cost: a \
                 young transaction may start over several times, even where no deadlock would have come.",
            ),
        ),
        Choice::new(
            "Sort the rows by name, and lock them in that order",
            "mistake=none&deadlocks=lock-order",
            Costs(
                "A transaction waits only for a row that comes after all of its own, so no cycle can form. The cost: \
                 each transaction must know its rows before it takes the first lock.",
            ),
        ),
    ],
    lesson_at: "Preventing deadlocks by age",
    judge: Judge::Proof(Proof {
        question: "Can transactions wait for each other for ever?",
        harm: FINISH,
        scene: "workload=crossed&transactions=3",
        system: "three transactions that each write their own row, and then that of the next one",
        ..Proof::NONE
    }),
};
