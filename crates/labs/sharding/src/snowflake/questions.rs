//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const UNIQUE: &str = "No id is made twice";
const SMALL: &str = "two workers, two ids a tick, and clocks that are at most a tick off";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "duplicate",
        "With the last id on disk, can a clock jump or a crash repeat an id?",
        UNIQUE,
    )
    .of(SMALL, "restart=remembers")
    .with_budgets("movements=1&crashes=1")
    .with_fixes(&[
        Fix::new("A worker keeps its sequence while its clock is behind", "policy=reset")
            .between("If a worker keeps its sequence", "If it resets the sequence"),
        Fix::new("A worker keeps its last id on disk", "restart=forgets")
            .between("With the last id on disk", "With the last id in memory"),
        Fix::new("Each worker id is unique", "numbers=alike")
            .between("With unique worker ids", "With a shared worker id"),
    ]),
    CheckQuestion::new(
        "order",
        "Can a new id carry an earlier time than an older id?",
        "An id has an earlier time than one made before it",
    )
    .of(SMALL, "restart=remembers")
    .with_budgets("movements=1")
    .with_fixes(&[Fix::new("All clocks agree", "")
        .between("While all clocks agree", "With clock skew")
        .with_budgets("movements=0")])
    .with_caveat("Even with perfect clocks, the ids of one tick sort by worker id, not by time."),
    CheckQuestion::new(
        "restart",
        "Can a worker repeat an id if it only waits one tick after a crash?",
        UNIQUE,
    )
    .of(SMALL, "restart=waits-a-tick")
    .with_budgets("movements=1&crashes=1")
    .with_fixes(&[
        Fix::new("A worker keeps its last id on disk", "restart=remembers")
            .between("With the last id on disk", "After waiting only one tick"),
        Fix::new("No clock is changed", "")
            .between("With steady clocks", "After a clock jump")
            .with_budgets("movements=0"),
    ]),
    CheckQuestion::new(
        "shared-id",
        "Can two workers make the same id if they share a worker id?",
        UNIQUE,
    )
    .of("two workers and two ids a tick", "restart=remembers&numbers=alike")
    .with_budgets("movements=0")
    .with_fixes(&[Fix::new("Each worker id is unique", "numbers=own")
        .between("With unique worker ids", "With a shared worker id")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "order",
        "How many ids are out of order under clock skew?",
        "{a at 10} when the clocks are 10 ms apart, and {a at 0} when they agree.",
    )
    .of(
        "two workers with Twitter’s layout, and 100 ids a second",
        "layout=twitter&workers=2&load=100&clock-bound=100",
    )
    .across("clock skew", "skew=0,5,10,20,30,40,60,80")
    .showing(
        Quantity::new("Ids that are smaller than an earlier id", "%").times(0.01),
        &[Curve::new("out of order", "", Metric("out_of_order"))],
    )
    .with_length(Length::after(Span::millis(200), Span::secs(3), 2_000))
    .with_caveat(
        "The share also depends on the load: more ids a second overtake each other more often.",
    ),
    ManyQuestion::new(
        "limit",
        "How many ids a second can one worker make?",
        "{a at 160} with 2 bits of sequence, and {b at 160} with 3 bits, when clients request 160.",
    )
    .of("one worker whose clock ticks ten times a second", "workers=1&tick=100")
    .across("ids that clients request a second", "load=10,20,40,60,80,120,160")
    .showing(
        Quantity::new("Throughput, in ids a second", ""),
        &[
            Curve::new("2 bits of sequence", "sequence-bits=2", Metric("ids")),
            Curve::new("3 bits of sequence", "sequence-bits=3", Metric("ids")),
        ],
    )
    .with_seeds(50)
    .with_length(Length::after(Span::secs(1), Span::secs(5), 5_000))
    .with_caveat(
        "The other requests are rejected. Twitter’s layout has 12 bits and 1,000 ticks a second.",
    ),
    ManyQuestion::new(
        "same-number",
        "How soon do two workers with the same worker id make the same id?",
        "Within 10 seconds in {a at 20} of the runs, at 20 ids a second.",
    )
    .of(
        "two workers with Twitter’s layout, and runs of 10 seconds",
        "layout=twitter&workers=2&clock-bound=100",
    )
    .across("ids that clients request a second", "load=2,5,10,15,20,30,40,50")
    .showing(
        Quantity::new("Runs with a duplicate id", "%"),
        &[
            Curve::new("the same worker id", "numbers=alike", Broken(UNIQUE)),
            Curve::new("unique worker ids", "", Broken(UNIQUE)),
        ],
    )
    .with_length(Length::after(Span::ZERO, Span::secs(10), 2_000)),
];
