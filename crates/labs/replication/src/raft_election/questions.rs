//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const KEPT: &str = "The newest leader has every acknowledged write";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new("lost", "In Raft, can a failover lose an acknowledged write?", KEPT)
        .of("three servers, one write and two elections", "elections=2")
        .with_budgets("writes=1&crashes=1")
        .with_fixes(&[
            Fix::new(
                "The leader acknowledges only when a majority has the write",
                "mistake=early-ack",
            )
            .between("If acks wait for a majority", "If the leader acks at once")
            .with_remark("Write A was never acknowledged, so the new leader may lack it"),
            Fix::new(
                "A server never votes for a candidate with an older log",
                "mistake=blind-vote",
            )
            .between("If voters compare logs", "Without comparing logs"),
        ])
        .with_caveat(
            "Any message may be late, so a slow leader is replaced like a crashed one. \
         Term, vote and log survive a crash.",
        ),
    CheckQuestion::new(
        "two-leaders",
        "Can two servers both believe that they lead?",
        "An old and a new leader lead at once",
    )
    .of("three servers and one election", "elections=1")
    .with_caveat(
        "They lead different terms. The old leader reaches no majority, so it can acknowledge no \
         new write.",
    ),
    CheckQuestion::new("one-term", "Can one term have two leaders?", "No term has two leaders")
        .of("three servers and two elections", "elections=2&latency=200")
        .with_budgets("crashes=1&partitions=1")
        .with_fixes(&[Fix::new("A leader needs the votes of a majority", "mistake=no-vote")
            .between("With a vote", "Without a vote")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "gap",
        "How long is the cluster without a leader after a crash?",
        "{a at 150} with the jitter that the Raft paper recommends, and {a at 30} with a fifth of it.",
    )
    .of("five servers, a timeout of 150 ms and messages of 15 ms", "five")
    .across(
        "jitter: the random extra time of each timeout",
        "jitter=30,40,50,75,100,150,300,450,600",
    )
    .showing(
        Quantity::new("Mean time without a leader", "s"),
        &[Curve::new("five servers", "", Metric("gap"))],
    )
    .with_length(Length::after(Span::secs(1), Span::secs(10), 20_000))
    .with_failures(Failures::Impossible)
    .with_caveat("Writes fail during this time. Clients find the new leader at once here."),
    ManyQuestion::new(
        "split",
        "How often does the vote split?",
        "With five servers, in {a at 30} of the failovers at a jitter of 30 ms, and in {a at \
         150} at 150 ms.",
    )
    .of("a crashed leader, and messages of 15 ms", "five")
    .across("jitter: the random extra time of each timeout", "jitter=30,50,75,100,150,300")
    .showing(
        Quantity::new("Failovers with a split vote", "%").times(0.01),
        &[
            Curve::new("five servers", "", Metric("split")),
            Curve::new("three servers", "servers=3", Metric("split")),
        ],
    )
    .with_length(Length::after(Span::secs(1), Span::secs(12), 20_000)),
    ManyQuestion::new(
        "lost",
        "How many writes are lost if the leader acknowledges before it replicates?",
        "On average {a at 30} in 5 s, if a message takes 30 ms. \
         A leader that waits for a majority loses {b at 30}.",
    )
    .of(
        "three servers, 50 writes a second, and leaders that crash after 0.4 s",
        "takeover&every=20",
    )
    .across("latency between servers", "latency=1,5,10,20,30,40")
    .showing(
        Quantity::new("Acknowledged writes that are lost in 5 s", ""),
        &[
            Curve::new("acknowledges at once", "mistake=early-ack", Metric("lost")),
            Curve::new("waits for a majority", "", Metric("lost")),
        ],
    )
    .with_length(Length::after(Span::ZERO, Span::secs(5), 20_000)),
];
