//! The choices of *Fix it*, and the search that judges them.

use super::properties::NO_LOST_UPDATE;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Use repeatable read, as MySQL’s InnoDB has it",
            "level=repeatable-read&engine=innodb",
            Violates(
                NO_LOST_UPDATE,
                "Both transactions read 100 from their snapshots. InnoDB then writes to the newest row, and does not \
                 check whether that row has changed. So the second write erases the first payment.",
            ),
        )
        .in_code(3),
        Choice::new(
            "Use snapshot isolation, as PostgreSQL has it",
            "level=snapshot",
            Costs(
                "The database refuses a write to a row that has changed since the snapshot. The cost: the second \
                 transaction is aborted, and the application must retry that payment.",
            ),
        )
        .in_code(3),
        Choice::new(
            "Lock the row from the read until the commit",
            "reads=for-update",
            Costs(
                "SELECT … FOR UPDATE makes the second reader wait, and then returns the new balance. The cost: \
                 payments to one account queue up, and each query that leads to a write must ask for the lock.",
            ),
        ),
        Choice::new(
            "Make each read wait for uncommitted writes",
            "engine=locks",
            Violates(
                NO_LOST_UPDATE,
                "Both transactions read before either one writes, so no read has to wait. A read’s lock ends with its \
                 statement. The second write waits for the first commit at most, and then overwrites that payment.",
            ),
        ),
    ],
    lesson_at: "The lost update",
    judge: Judge::Proof(Proof {
        question: "Can a payment be lost?",
        harm: NO_LOST_UPDATE,
        system: "two payments to one account, in every order of their statements",
        ..Proof::NONE
    }),
};
