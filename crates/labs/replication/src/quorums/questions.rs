//! The questions of *Check*.

use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "stale",
        "With quorums of two out of three, can a read miss an acknowledged write?",
        "A read returns every acknowledged write",
    )
    .of("three replicas, one write and one read", "long-tail=on")
    .with_budgets("writes=1&reads=1&partitions=1")
    .with_fixes(&[
        Fix::new("The read and write quorums overlap: R + W > N", "r=1&w=1")
            .between("With R = W = 2", "With R = W = 1"),
        Fix::new("No fallback server counts towards a quorum", "sloppy=on")
            .between("With a strict quorum", "With a sloppy quorum"),
    ])
    .with_caveat("The price: the minority side of a partition refuses requests."),
    CheckQuestion::new(
        "refused",
        "With quorums of two out of three, can a partition make a write fail?",
        "No write is refused",
    )
    .of("three replicas and one write", "")
    .with_budgets("writes=1&partitions=1")
    .with_fixes(&[Fix::new("A write waits for only one replica: W = 1", "w=1")
        .between("With W = 1", "With W = 2")])
    .with_caveat(
        "With W = 1, a read from two replicas can be stale. That choice is the CAP theorem.",
    ),
    CheckQuestion::new(
        "conflict",
        "Can “last write wins” lose an acknowledged write?",
        "No acknowledged write is lost",
    )
    .of(
        "three replicas with quorums of two, and two writes",
        "conflicts=last-write-wins&long-tail=on",
    )
    .with_budgets("writes=2")
    .with_fixes(&[Fix::new(
        "Vector clocks keep both versions of a conflict",
        "conflicts=vector-clocks",
    )
    .between("With vector clocks", "If the last write wins")]),
    CheckQuestion::new(
        "back",
        "With blocking read repair, can a read return older data than the one before?",
        "Reads are monotonic",
    )
    .of("three replicas with quorums of two, one write and two reads", "long-tail=on")
    .with_budgets("writes=1&reads=2")
    .with_fixes(&[Fix::new("A read repairs the replicas before it returns", "repair=background")
        .between("With blocking read repair", "With only background repair")])
    .with_caveat("Dynamo and Riak repair after they answer, so their reads can go back."),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "fresh",
        "How often does a read find the write just before it?",
        "Quorums of one: {a at 0} of reads at once, and {a at 400} after 400 ms. Quorums of two: {c at 0} at once.",
    )
    .of(
        "three replicas, where a write travels for 200 ms and other messages for 20 ms on average",
        "slow-writes",
    )
    .across("time from the acknowledgement to the read", "pause=0,50,100,200,400,600,800")
    .showing(
        Quantity::new("Fresh reads", "%").times(0.01),
        &[
            Curve::new("R = 1, W = 1", "", Metric("fresh")),
            Curve::new("R = 1, W = 2", "w=2", Metric("fresh")),
            Curve::new("R = 2, W = 2", "r=2&w=2", Metric("fresh")),
        ],
    )
    .with_seeds(200)
    .with_caveat("No server fails in these runs, and no replica is repaired."),
    ManyQuestion::new(
        "wait",
        "How much slower is a write that waits for more replicas?",
        "If a few messages are slow, it takes {a at 1} for one replica of five, {a at 3} for \
         three, and {a at 5} for all.",
    )
    .of("five replicas, and messages of 20 ms on average", "n=5&r=1&coordinator=client&repair=none")
    .across("write quorum W: the replicas that a write waits for", "w=1,2,3,4,5")
    .showing(
        Quantity::new("Mean latency of a write", "s"),
        &[
            Curve::new("a few messages are slow", "long-tail=on", Metric("write_time")),
            Curve::new("all take about as long", "", Metric("write_time")),
        ],
    )
    .with_seeds(40)
    .with_failures(Failures::Impossible)
    .with_caveat(
        "No server fails in these runs. With W = 5, one dead replica would stop all writes.",
    ),
];
