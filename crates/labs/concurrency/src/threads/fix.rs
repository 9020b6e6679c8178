//! The choices of *Fix it*, and the search that judges them.

use super::properties::NO_UPDATE_IS_LOST;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Run the threads under a global interpreter lock",
            "run-as=threads-with-gil",
            Violates(
                NO_UPDATE_IS_LOST,
                "The GIL lets one thread run at a time, but it can pass to another thread between a read and its \
                 write. Both threads then read 0, and both write 1.",
            ),
        ),
        Choice::new(
            "Write only if the counter is unchanged, or retry",
            "sharing=compare-and-swap",
            Costs(
                "Compare-and-swap tests and writes in one atomic step, so a stale value is never written. The cost: \
                 the late thread must read again, and many threads on one counter retry often.",
            ),
        ),
        Choice::new(
            "Use one core, so that one thread runs at a time",
            "cores=1",
            Violates(
                NO_UPDATE_IS_LOST,
                "The scheduler can take the core from a thread between its read and its write. The other thread then \
                 reads 0 too, and both write 1. One core makes the race rare, but not impossible.",
            ),
        ),
        Choice::new(
            "Make each thread hold a mutex while it adds",
            "sharing=mutex",
            Costs(
                "A thread holds the mutex from its read to its write, so no other thread can read in between. The \
                 cost: the other threads wait, so more cores do not speed the additions up.",
            ),
        )
        .in_code(1),
    ],
    lesson_at: "Protect the counter with a lock",
    judge: Judge::Proof(Proof {
        question: "Can an update be lost?",
        harm: NO_UPDATE_IS_LOST,
        scene: "program=counter&threads=2&additions=1",
        system: "two threads that each add 1, and a thread switch at any step",
        budgets: "crashes=1",
        ..Proof::NONE
    }),
};
