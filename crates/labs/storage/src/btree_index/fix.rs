//! The choices of *Fix it*, and the measurement that judges them.

use super::metrics::{PAGES, READS};
use lab_kit::fix::Explanation::{Costs, Misses};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Measurement, Price, Target};
use lab_kit::question::Measure::Metric;
use lab_kit::question::Quantity;

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Begin each id with the time of its creation",
            "key=uuid-v7",
            Costs(
                "Such ids, like UUIDv7, ascend. Each insert goes to the last leaf, and that one path stays in memory. \
                 The cost: an id reveals when its row was made, and all writers share the last page.",
            ),
        ),
        Choice::new(
            "Make the buffer pool four times as large",
            "pool=32",
            Misses(
                "More memory helps while the whole index fits. The table keeps growing, and a random id can need any \
                 leaf. So most inserts soon read from disk again.",
            ),
        ),
        Choice::new(
            "Fill a leaf’s neighbours before splitting it",
            "split=shared",
            Misses(
                "Fuller leaves make the index smaller, but it is still far larger than memory. A random id still needs \
                 any leaf, and a full leaf must now read its neighbours too.",
            ),
        ),
        Choice::new(
            "Take the ids from one shared counter",
            "key=auto-increment",
            Costs(
                "The ids ascend, so each insert goes to the last leaf, and that one path stays in memory. The cost: \
                 every writer must ask the counter, and anyone can guess the next id.",
            ),
        ),
    ],
    lesson_at: "Which primary key should you choose?",
    judge: Judge::Measurement(Measurement {
        question: "How often does an insert read from disk in a larger table?",
        scene: "rows=1000&batch=50",
        system: "a table that grows to 1,000 rows, on pages of 512 bytes",
        seeds: 5,
        length: None,
        quantity: Quantity::new("Disk reads per 100 inserts", "").times(0.1),
        measure: Metric(READS),
        target: Target::AtMost(5.0),
        price: Some(Price {
            quantity: Quantity::new("Size of the index", "pages"),
            measure: Metric(PAGES),
            limit: None,
        }),
    }),
};
