//! The questions of *Check* and *Many runs*.

use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Cure, Curve, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "join",
        "When a shard joins, can a key move between two old shards?",
        "When shards join, keys move only to them",
    )
    .of("a ring of 4 shards, 100 keys and two changes", "shards=4&keys=100&lookups=0")
    .with_budgets("changes=2")
    .with_cures(&[Cure::new("Keys are placed on a ring, not by modulo", "strategy=modulo")]),
    CheckQuestion::new("crash", "Can a crash make a look-up fail?", "Every look-up is answered")
        .of("4 shards with one copy of each key", "shards=4&keys=100&lookups=0")
        .with_budgets("crashes=1&look-ups=1")
        .with_cures(&[Cure::new(
            "A second copy of each key, in another zone",
            "replicas=2&zones=2",
        )]),
];

const MANY: &[ManyQuestion] = &[ManyQuestion::new(
    "points",
    "How many points does a shard need for an even ring?",
    "About {where a below 0.1}. The load of a shard then differs from the mean by {there}.",
)
.of("rings of 8 shards with 5,000 keys", "points=seed&keys=5000&lookups=0")
.across("points of each shard on the ring", "virtual-nodes=1,2,5,10,20,50,100,200,500")
.showing(
    Quantity::new("How far a shard’s load is from the mean", "%").times(0.01),
    &[Curve::new("standard deviation", "", Metric("spread"))],
)
.with_length(Length::steps(1))];
