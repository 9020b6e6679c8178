//! The choices of *Fix it*, and the measurement that judges them.

use lab_kit::fix::Explanation::{Costs, Misses};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Measurement, Price, Target};
use lab_kit::question::Measure::Metric;
use lab_kit::question::Quantity;

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Extend the customer index by time and price",
            "indexes=customer-then-time",
            Misses(
                "A composite index is sorted by its first column, here the customer. The orders of one hour lie all \
                 over that index. So the query must read the whole index.",
            ),
        ),
        Choice::new(
            "Add a separate index on time and price",
            "indexes=customer-and-time",
            Costs(
                "This index keeps the orders of one hour together. It also has their prices, so the query needs no page \
                 of the table: a covering index. The cost: each new order changes one more page.",
            ),
        ),
        Choice::new(
            "Add an index for each field that is searched",
            "indexes=all",
            Misses(
                "The time index makes this query cheap. But each new order must also go into the indexes of words and \
                 of vectors, which these requests never read. Writes pay for every index.",
            ),
        ),
    ],
    lesson_at: "An index speeds up only a search by its first column",
    judge: Judge::Measurement(Measurement {
        question: "How many pages does the query for one hour read?",
        scene: "requests=12&mix-order=0&mix-customer=0&mix-friends=0&mix-hour=10",
        system: "an SQL store of 512 orders that gets new orders, and queries for the sales of one hour",
        seeds: 5,
        length: None,
        quantity: Quantity::new("Cost of a query", "pages"),
        measure: Metric("rows_read"),
        target: Target::AtMost(3.0),
        price: Some(Price {
            quantity: Quantity::new("Cost of a new order", "pages"),
            measure: Metric("rows_changed"),
            limit: Some(Target::AtMost(5.0)),
        }),
    }),
};
