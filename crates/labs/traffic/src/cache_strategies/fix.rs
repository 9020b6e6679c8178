//! The choices of *Fix it*, and the search that judges them.

use super::properties::STALE;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Let every cached value expire after 10 seconds",
            "ttl=10",
            Violates(
                STALE,
                "A TTL limits how long a stale value stays, but does not keep it out. The \
                 slow read stores the old value after the write, and readers get that value \
                 until it expires.",
            ),
        ),
        Choice::new(
            "Refuse a fetched value if its key was deleted since",
            "protection=lease",
            Costs(
                "Each miss gets a lease, and a write’s delete cancels that lease. The cache \
                 then refuses the old value. The cost: the cache tracks each fetch, and a \
                 refused value means one more miss.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Let only one read at a time fetch a missing key",
            "protection=single-flight",
            Violates(
                STALE,
                "Single flight only limits the number of fetches. A write can still overtake \
                 the one fetch, which then stores the old value.",
            ),
        ),
        Choice::new(
            "Set the key on each write, and refuse older fetches",
            "protection=lease&mistake=set-after-write",
            Violates(
                STALE,
                "No slow read can store its value. But two writes can reach the database in \
                 one order, and the cache in the other. The older value then stays in the \
                 cache.",
            ),
        )
        .in_code(2),
    ],
    lesson_at: "A slow reader",
    judge: Judge::Proof(Proof {
        question: "Can the cache serve a value that an acknowledged write has replaced?",
        harm: STALE,
        scene: "workload=manual",
        system: "one key, two reads and two writes",
        budgets: "reads=2&writes=2&crashes=1",
        ..Proof::NONE
    }),
};
