//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const TWO_REQUESTS: &str = "one writer and two requests during the first second";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "counter",
        "Can a crash make a counter that is kept on disk give a number twice?",
        "Central counter: no number is given twice",
    )
    .of(TWO_REQUESTS, "")
    .with_budgets("requests=2&crashes=1")
    .with_fixes(&[Fix::new("The counter keeps its number on disk", "keeps=in-memory")
        .between("With the counter on disk", "With the counter in memory")])
    .with_caveat("While the counter is down, it gives no ids at all."),
    CheckQuestion::new(
        "snowflake",
        "Can a Snowflake id be given twice if a writer forgets its last id?",
        "Snowflake: no id is given twice",
    )
    .of(TWO_REQUESTS, "")
    .with_budgets("requests=2&crashes=1&clocks=1")
    .with_fixes(&[
        Fix::new("No clock is set back", "")
            .between("With steady clocks", "If a clock is set back")
            .with_budgets("clocks=0"),
        Fix::new("No writer crashes", "")
            .between("Without a crash", "After a writer’s crash")
            .with_budgets("crashes=0"),
    ])
    .with_caveat("A writer waits for its next tick after a restart, but keeps no id on disk."),
    CheckQuestion::new(
        "gap",
        "Can a crash leave a gap of numbers that no row ever gets?",
        "Numbers are lost and leave a gap",
    )
    .of("one writer and one request during the first second", "")
    .with_budgets("requests=1&crashes=1")
    .with_caveat("A gap does no harm unless the ids count something, as invoice numbers do."),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "wait",
        "How long does a request wait for its id?",
        "If each writer asks every 100 ms: {a at 100} with a central counter, and {c at 100} with leased ranges.",
    )
    .of(
        "four writers, and servers that need 20 ms for a request",
        "writers=4&network=5&service=20&range=10&time-out=5000",
    )
    .across("time between two requests at each writer", "request-every=100,120,150,200,300,500")
    .showing(
        Quantity::new("Mean latency", "s"),
        &[
            Curve::new("central counter", "", Metric("counter_wait")),
            Curve::new("two shards with a stride", "", Metric("stride_wait")),
            Curve::new("leased ranges of 10", "", Metric("leases_wait")),
            Curve::new("Snowflake", "", Metric("snowflake_wait")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::secs(2), Span::secs(25), 20_000))
    .with_failures(Failures::Impossible)
    .with_caveat("Snowflake ids and UUIDs need no server."),
    ManyQuestion::new(
        "outage",
        "How large must a leased range be to outlast a crash of the central server?",
        "About {where b below 2} numbers. On average {there} requests then fail, compared with {a there} at a \
         central counter.",
    )
    .of(
        "three writers that prefetch, 3 requests a second, and an outage of 15 seconds",
        "request-every=1000&prefetch=on&repair=15000&cues=1oScrash%20centre",
    )
    .across("numbers in a range", "range=1,2,5,10,20,50")
    .showing(
        Quantity::new("Failed requests", ""),
        &[
            Curve::new("central counter", "", Metric("counter_failed")),
            Curve::new("leased ranges", "", Metric("leases_failed")),
        ],
    )
    .with_length(Length::after(Span::ZERO, Span::secs(22), 5_000))
    .with_caveat("A writer that crashes loses the rest of its range, so larger ranges leave larger gaps."),
    ManyQuestion::new(
        "order",
        "How often is a new id smaller than the one before?",
        "{f} of the time with UUIDv4, {e} with UUIDv7, and {a} with a central counter.",
    )
    .of("three writers with clocks up to 150 ms apart, and 3 requests a second", "request-every=1000")
    .showing(
        Quantity::new("Ids that are smaller than the one before", "%").times(0.01),
        &[
            Curve::new("central counter", "", Metric("counter_smaller")),
            Curve::new("leased ranges", "", Metric("leases_smaller")),
            Curve::new("stride by shard", "", Metric("stride_smaller")),
            Curve::new("Snowflake", "", Metric("snowflake_smaller")),
            Curve::new("UUIDv7", "", Metric("v7_smaller")),
            Curve::new("UUIDv4", "", Metric("v4_smaller")),
        ],
    )
    .with_length(Length::after(Span::secs(5), Span::secs(60), 20_000)),
];
