//! The choices of *Fix it*, and the measurement that judges them.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::fix::Explanation::{Costs, Misses};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Measurement, Price, Target};
use lab_kit::question::Measure::Metric;
use lab_kit::question::Quantity;

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Pick(
        "Which would you pick for ids that outlast this crash, and sort roughly by time?",
    ),
    choices: &[
        Choice::new(
            "Let each writer make a Snowflake id",
            "primary-key=snowflake",
            Costs(
                "A writer makes the id alone, and the id begins with the time, as a UUIDv7 does. The cost: each \
                 writer needs its own worker id, and the order is only as good as the clocks.",
            ),
        ),
        Choice::new(
            "Let each writer lease a range of numbers",
            "primary-key=leases",
            Misses(
                "A writer goes on only until its range is used up, because the next range comes from the central \
                 server. A larger range lasts longer, but then the writers’ ids are even further out of order.",
            ),
        ),
        Choice::new(
            "Let each writer make a UUIDv4",
            "primary-key=uuid-v4",
            Misses(
                "A UUIDv4 needs no server, so no request fails. But it is random, so every second id is smaller \
                 than the one before. Sorting by id shuffles the rows.",
            ),
        ),
        Choice::new(
            "Let each shard count with a stride",
            "primary-key=stride",
            Misses(
                "One shard gives the odd numbers and the other the even ones, without the central server. But the \
                 shard with more rows runs ahead. So new ids of the other shard sort before older ones.",
            ),
        ),
    ],
    lesson_at: "Ids that a writer makes alone",
    judge: Judge::Measurement(Measurement {
        question: "How many rows get no id during an outage?",
        scene: "request-every=1000&skew=150&repair=15000&cues=1oScrash%20centre",
        system: "two writers with clocks 150 ms apart, 2 requests a second, and a central server that is down for \
                 15 seconds",
        seeds: 20,
        length: Some(Length::after(Span::ZERO, Span::secs(40), 5_000)),
        quantity: Quantity::new("rows without an id", ""),
        measure: Metric("key_failed"),
        target: Target::AtMost(0.0),
        price: Some(Price {
            quantity: Quantity::new("ids smaller than the one before", "%").times(0.01),
            measure: Metric("key_smaller"),
            limit: Some(Target::AtMost(0.15)),
        }),
    }),
};
