//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Metric, Ratio};
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const ONE_REPLICA: &str = "one replica, one write and two reads";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "own-write",
        "If only replicas with Ann’s write may answer her, can she miss that write?",
        "A user reads their own writes",
    )
    .of(ONE_REPLICA, "session")
    .with_budgets("writes=1&reads=2")
    .with_fixes(&[Fix::new(
        "Only a replica that has Ann’s write answers her",
        "mistake=any-replica",
    )
    .between("With caught-up replicas only", "If any replica answers")])
    .with_caveat(
        "The replica still lags, so other users can read the old value. \
         No machine crashes.",
    ),
    CheckQuestion::new(
        "back-in-time",
        "If any replica may answer, can a like that Ann has seen disappear?",
        "A user’s reads never go back in time",
    )
    .of("two replicas, one write and two reads", "session&machines=3&lag=5000&mistake=any-replica")
    .with_budgets("writes=1&reads=2")
    .with_fixes(&[
        Fix::new("Only a replica that has what Ann has read answers her", "mistake=none")
            .between("With caught-up replicas only", "If any replica answers"),
        Fix::new("Ann always reads from the same replica", "mistake=sticky-replica")
            .between("With a sticky replica", "If any replica answers"),
    ]),
    CheckQuestion::new(
        "split",
        "Can splitting a shard lose an acknowledged write?",
        "A split loses no row and no write",
    )
    .of("two shards, one split and one write", "split")
    .with_budgets("writes=1&additions=1")
    .with_fixes(&[
        Fix::new("Changes follow the copied rows to the new shard", "mistake=no-catch-up")
            .between("If changes follow the copy", "If only the rows are copied"),
        Fix::new("Writes pause until the new shard has caught up", "mistake=no-pause")
            .between("If writes pause", "If writes do not pause"),
    ]),
];

/// The queues are full before the measurement begins.
const SATURATED: Length = Length::after(Span::secs(9), Span::secs(9), 100_000);
const ANSWERED: Quantity = Quantity::new("Throughput, requests a second", "");

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "replicas",
        "How much more load do read replicas carry?",
        "Six machines serve {a at 6 / a at 1} times as much as one if 10 % of requests write, \
         and {b at 6 / b at 1} times if half do.",
    )
    .of(
        "45 requests a second, and machines that each serve 10 a second",
        "layout=replicas&load=45&lag=100",
    )
    .across("machines: the primary and its replicas", "machines=1,2,3,4,5,6")
    .showing(
        ANSWERED,
        &[
            Curve::new("10 % writes", "", Metric("throughput")),
            Curve::new("50 % writes", "writes=50", Metric("throughput")),
        ],
    )
    .with_seeds(30)
    .with_length(SATURATED)
    .with_caveat("A write costs as much as a read here, and every replica applies it."),
    ManyQuestion::new(
        "stale",
        "How often does a replica serve a stale read?",
        "With a lag of 0.1 s, {a at 100} of all reads are stale. \
         With a lag of 5 s, {a at 5000} are.",
    )
    .of(
        "three copies of 8 rows, and 10 requests a second of which 2 write",
        "layout=replicas&load=10&writes=20",
    )
    .across("replication lag", "lag=100,500,1000,2000,3000,5000")
    .showing(
        Quantity::new("Stale reads", "%"),
        &[Curve::new("stale", "", Ratio("stale_reads", &["throughput"]))],
    )
    .with_seeds(60)
    .with_length(Length::after(Span::secs(12), Span::secs(20), 100_000))
    .with_caveat("These few rows change often. A row that is seldom written is seldom stale."),
    ManyQuestion::new(
        "shard-key",
        "Do more shards take more inserts, if the ids rise?",
        "Six shards take {a at 6} inserts a second by hash, and {b at 6} by range. \
         One machine takes {b at 1}.",
    )
    .of(
        "60 inserts a second, and machines that each serve 10",
        "workload=inserts&writes=100&load=60",
    )
    .across("shards", "machines=1,2,3,4,5,6")
    .showing(
        Quantity::new("Throughput, inserts a second", ""),
        &[
            Curve::new("by hash", "layout=hash", Metric("throughput")),
            Curve::new("by range", "layout=range", Metric("throughput")),
        ],
    )
    .with_seeds(30)
    .with_length(SATURATED)
    .with_caveat("By hash, a query for a range of ids must ask every shard."),
];
