//! The choices of *Fix it*, and the search that judges them.

use super::properties::CONVERGES;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Replay the old database’s log into the new one",
            "capture=log",
            Costs(
                "A client writes only once. The log has every committed change, in the order of the commits. The cost: \
                 the new database lags, so the cutover must hold writes until the stream is empty.",
            ),
        ),
        Choice::new(
            "Let the new database refuse an older version",
            "compare-versions=on",
            Violates(
                CONVERGES,
                "The order of two writes is now harmless. But a client crashes after its write to the old database, and \
                 before its write to the new one. No version check can help with a write that never arrives.",
            ),
        ),
        Choice::new(
            "List changes by a trigger; poll above the last id",
            "capture=trigger&mistake=read-by-id",
            Violates(
                CONVERGES,
                "A trigger takes its id before the commit. Change #2 commits first, and the stream reads it. Change #1 \
                 then commits below the stream’s position, and is never read.",
            ),
        ),
        Choice::new(
            "List changes by a trigger; delete each once applied",
            "capture=trigger",
            Costs(
                "A row and its change commit in one transaction, and the change stays listed until it is applied. The \
                 cost: each write also inserts a second row, and holds its lock for longer.",
            ),
        ),
    ],
    lesson_at: "Clients write to one database only",
    judge: Judge::Proof(Proof {
        question: "Can the two databases differ for good?",
        harm: CONVERGES,
        scene: "plan=seven-steps&change-rate=1&rows=2&chunk=1&writes=2",
        system: "all seven steps, two rows, and two writes at any moments",
        budgets: "crashes=1&restarts=1",
        ..Proof::NONE
    }),
};
