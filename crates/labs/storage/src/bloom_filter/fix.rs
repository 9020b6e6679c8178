//! The choices of *Fix it*, and the measurement that judges them.

use super::questions::{FALSE_POSITIVES, RATE, TRIES};
use super::rates::MEMORY;
use lab_kit::fix::Explanation::{Costs, Misses};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Measurement, Price, Target};
use lab_kit::question::{Measure, Quantity};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Test each name with eight hashes, not three",
            "hashes=8",
            Misses(
                "A free name must find more bits set, but each sign-up also sets more bits. Once all names have \
                 signed up, few bits are 0, so false positives rise.",
            ),
        ),
        Choice::new(
            "Count how many names share each position",
            "kind=counting",
            Misses(
                "A counter is above 0 exactly where the bit was 1, so the same free names get a “perhaps”. Counters \
                 take more memory, and only help to remove names.",
            ),
        ),
        Choice::new(
            "Keep the bits of a name in one cache line",
            "kind=blocked",
            Misses(
                "The small filter of your run was rounded up to a whole cache line, so it had far more bits. A large \
                 filter gains almost none. Its lookups get faster, but not more accurate.",
            ),
        ),
        Choice::new(
            "Rebuild with ten bits per name, not four",
            "bits=10",
            Costs(
                "More bits stay 0, so a free name is more likely to find a 0. The cost: more memory, and a rebuild \
                 that reads every name from the database. False positives get rare, but never impossible.",
            ),
        ),
    ],
    lesson_at: "How large must the filter be?",
    judge: Judge::Measurement(Measurement {
        question: "How many free names still cost a database lookup?",
        scene: "names=1000&visitors=on",
        system: "a filter of 1,000 names, and visitors who try 1,000 free names",
        seeds: 20,
        length: Some(TRIES),
        quantity: FALSE_POSITIVES,
        measure: RATE,
        target: Target::AtMost(0.02),
        price: Some(Price {
            quantity: Quantity::new("Memory", "bytes"),
            measure: Measure::Metric(MEMORY),
            limit: None,
        }),
    }),
};
