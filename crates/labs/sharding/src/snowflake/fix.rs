//! The choices of *Fix it*, and the search that judges them.

use super::properties::UNIQUE;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Count on from the last id while the clock is behind",
            "policy=borrow",
            Violates(
                UNIQUE,
                "The worker keeps its last id only in memory. It crashes, and restarts within the same tick of its \
                 clock. So it begins that tick’s sequence at 0 again.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Write each id to disk, and resume from it after a crash",
            "restart=remembers",
            Violates(
                UNIQUE,
                "The disk helps only after a crash. The worker still resets its sequence when its clock goes back. \
                 The clock reaches the old tick again, and a sequence number repeats.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Delay requests until the clock reaches a timestamp on disk",
            "policy=wait&restart=remembers",
            Costs(
                "The worker saves its last id, so it makes only greater ones, even after a crash. The cost: a write to \
                 disk before each answer, and requests wait as long as the clock is behind.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Sleep while the clock is behind, and for one tick at startup",
            "policy=wait&restart=waits-a-tick",
            Violates(
                UNIQUE,
                "The worker crashes and forgets its last id. It skips one tick, the unit of its timestamp, but its \
                 clock goes back by as much. So the worker uses the old tick again.",
            ),
        )
        .in_code(2),
    ],
    lesson_at: "You keep the last timestamp only in memory",
    judge: Judge::Proof(Proof {
        question: "Can an id be made twice?",
        harm: UNIQUE,
        scene: "layout=own&workers=2&worker-bits=1&sequence-bits=1&tick=1000&clock-bound=1000&clients=on&load=8&\
                room=1&lent=1",
        system: "two workers, two ids in each tick of a clock, and clocks that are at most a tick off",
        budgets: "movements=1&crashes=1",
        ..Proof::NONE
    }),
};
