//! The choices of *Fix it*, and the search that judges them.

use super::properties::{MEMORY_LASTS, NOTHING_DROPPED};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Scale out to three consumers that share the load",
            "consumers=3",
            Violates(
                MEMORY_LASTS,
                "All three consumers can stall at once, for example on the same slow database. Nothing slows the \
                 producer down, so the queue grows until the memory is used up.",
            ),
        ),
        Choice::new(
            "At a fixed queue depth, stall the producer thread",
            "when-full=block",
            Costs(
                "A full queue blocks the producer until a get frees a slot, so the queue cannot grow. This is \
                 backpressure. The cost: the producer is only as fast as the consumer, and waits for ever if the \
                 consumer is killed.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Size the memory for the peak depth of a burst",
            "memory=20",
            Violates(
                MEMORY_LASTS,
                "The consumer stalls, and the producer goes on for longer than one burst. The queue grows until it \
                 has used up the larger memory too. More memory only delays the crash.",
            ),
        ),
        Choice::new(
            "At a fixed queue depth, reuse the oldest item’s slot",
            "when-full=drop-oldest",
            Violates(
                NOTHING_DROPPED,
                "The queue is full, so the next put drops the oldest item. The memory lasts, but no consumer ever \
                 gets that item, and the producer gets no error. That suits live video, but not orders.",
            ),
        ),
    ],
    lesson_at: "Give the queue a bound",
    judge: Judge::Proof(Proof {
        question: "Can the queue use up the memory?",
        harm: MEMORY_LASTS,
        scene: "arrivals=at-once&services=at-once&grain=sections",
        system: "one producer that never stops, and threads of any speed",
        budgets: "spurious wake-ups=1",
        ..Proof::NONE
    }),
};
