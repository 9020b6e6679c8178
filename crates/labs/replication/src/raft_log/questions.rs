//! The questions of *Check*.

use super::properties::{FINAL, KEPT, MATCHING, REPLACED};
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new("lost", "Can a new leader lack a committed write?", KEPT)
        .of("three servers, two writes and one election", "")
        .with_budgets("writes=2&elections=1&crashes=1&copies=1")
        .with_fixes(&[Fix::new(
            "A follower deletes entries only on a conflict",
            "mistake=truncate",
        )
        .between("With Raft’s rule", "If every append truncates")])
        .with_caveat(
            "No server votes for a log older than its own. Messages may be late, but those of an old term or a \
             crashed server are dropped. A missing consistency check or commit rule shows only after two elections.",
        ),
    CheckQuestion::new("matching", "Can two logs share an entry, but differ before it?", MATCHING)
        .of("three servers, two writes, two elections and two entries per append", "batch=2")
        .with_budgets("writes=2&elections=2")
        .with_fixes(&[Fix::new("A follower checks the preceding entry", "mistake=no-check")
            .between("With Raft’s consistency check", "Without the check")])
        .with_caveat(
            "This property is log matching. It assumes that no term has two leaders. An election can replace the \
             leader at any time, as after a crash.",
        ),
    CheckQuestion::new("changed", "Can a committed entry change?", FINAL)
        .of("three servers, one write, three elections and one entry per append", "")
        .with_budgets("writes=1&elections=3")
        .with_fixes(&[Fix::new(
            "A leader counts copies only of its own term’s entries",
            "mistake=old-term",
        )
        .between("With Raft’s commit rule", "If any majority commits")
        .with_remark(
            "The entry was on a majority but not committed, so a later leader may replace it",
        )])
        .with_caveat(
            "An entry has changed when a server applies another one at its index. An election can replace the \
             leader at any time, as after a crash. The counterexample is Figure 8 of the Raft paper.",
        ),
    CheckQuestion::new(
        "replaced",
        "Can a server have to replace an entry that it has stored?",
        REPLACED,
    )
    .of("three servers, one write and one election", "")
    .with_budgets("writes=1&elections=1")
    .with_caveat("That is no bug. No client got an acknowledgement for this entry."),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "slow",
        "Does one slow follower slow the writes down?",
        "With a delay of 100 ms, a write takes {a at 100} on three servers. On two servers, it takes {b at 100}.",
    )
    .of("five writes a second, and messages of 15 ms", "every=200")
    .across("extra delay of one follower, each way", "slow=0,20,40,60,80,100")
    .showing(
        Quantity::new("Mean latency of a write", "s"),
        &[
            Curve::new("three servers", "", Metric("latency")),
            Curve::new("two servers", "servers=2", Metric("latency")),
        ],
    )
    .with_seeds(40)
    .with_failures(Failures::Impossible)
    .with_caveat(
        "The leader waits only for a majority. Of two servers, that is both. A write may also wait for the \
         next append, which leaves after a reply or after 75 ms. Disks take no time here.",
    ),
    ManyQuestion::new(
        "batch",
        "How many writes a second can the leader commit?",
        "{a at 1} with one entry per append, and {a at 4} with four.",
    )
    .of("three servers, about 200 offered writes a second, and a round trip of 30 ms", "every=5")
    .across("entries per append", "batch=1,2,3,4,6,8")
    .showing(
        Quantity::new("Writes committed in a second", ""),
        &[Curve::new("three servers", "", Metric("throughput"))],
    )
    .with_seeds(20)
    .with_caveat(
        "From six entries on, the curve shows the clients’ rate, not the leader’s limit. This leader waits for \
         each reply. Real ones send far larger batches, and pipeline several appends.",
    ),
    ManyQuestion::new(
        "loss",
        "What do lost messages cost?",
        "If a fifth of all messages is lost, a write takes {a at 0.2} on three servers. Without losses, {a at 0}.",
    )
    .of("five writes a second, and a resend after 75 ms", "every=200")
    .across("share of messages that are lost", "loss=0,0.05,0.1,0.2,0.3")
    .showing(
        Quantity::new("Mean latency of a write", "s"),
        &[
            Curve::new("three servers", "", Metric("latency")),
            Curve::new("five servers", "servers=5", Metric("latency")),
        ],
    )
    .with_seeds(40)
    .with_failures(Failures::Impossible)
    .with_caveat("The leader resends until it gets a reply. Lost heartbeats start no election here."),
];
