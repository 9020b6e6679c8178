//! The choices of *Fix it*, and the measurement that judges them.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::fix::Explanation::{Costs, Misses};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Measurement, Price, Target};
use lab_kit::question::Measure::Metric;
use lab_kit::question::Quantity;

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Back off exponentially, so the server can catch up",
            "cure=back-off",
            Misses(
                "Backoff sends the retries later, but sends just as many. Under a steady load \
                 they still exceed the server’s capacity, so the queue never shrinks.",
            ),
        ),
        Choice::new(
            "Let all requests share one quota of retries, about 10 %",
            "cure=budget",
            Costs(
                "A retry budget keeps the attempts below the server’s capacity, so the queue \
                 drains. The cost: until it has drained, most requests time out and get no \
                 retry. A circuit breaker goes further, and stops all attempts for a while.",
            ),
        ),
        Choice::new(
            "Double the timeout to 3 s, so that fewer attempts are late",
            "timeout=3000",
            Misses(
                "A longer timeout hides a short pause. After a longer pause, the queue again \
                 holds more than one timeout of work. Every attempt is then late, and is \
                 retried.",
            ),
        ),
        Choice::new(
            "Give each attempt a deadline that the server enforces",
            "cure=deadline",
            Costs(
                "The server works only for clients that still wait, so it is useful as soon \
                 as the pause ends. The cost: each attempt must carry its deadline, and each \
                 service must check it.",
            ),
        ),
    ],
    lesson_at: "Ending the storm",
    judge: Judge::Measurement(Measurement {
        question: "How many requests are answered, half a minute after a longer pause?",
        scene: "load=70&work=100&pause=6000&pause-at=1000",
        system: "a server at 70 % load that pauses once, for 6 s",
        seeds: 10,
        length: Some(Length::after(Span::secs(37), Span::secs(10), 100_000)),
        quantity: Quantity::new("Availability", "%").times(0.01),
        measure: Metric("answered_share"),
        target: Target::AtLeast(0.9),
        price: Some(Price {
            quantity: Quantity::new("Failed requests since the start", ""),
            measure: Metric("failed"),
            limit: None,
        }),
    }),
};
