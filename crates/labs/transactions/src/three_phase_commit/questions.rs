//! The questions of *Check*.

use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const ALL_AGREE: &str = "No order is both committed and aborted";
const ONE_ORDER: &str = "two participants and one order";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "crash",
        "Can a crash leave an order half done, if crashes are detected without error?",
        ALL_AGREE,
    )
    .of(ONE_ORDER, "one-order&jitter=1000")
    .with_budgets("orders=1&crashes=2")
    .with_fixes(&[
        Fix::new("The running participants decide together", "mistake=alone")
            .between("With a termination protocol", "If participants decide alone"),
        Fix::new("No running server is declared crashed", "detector=time-outs")
            .between("With a perfect detector", "With timeouts"),
        Fix::new("A backup commits only when all are pre-committed", "mistake=hasty")
            .between("If all pre-commit first", "If the backup commits at once"),
    ])
    .with_caveat("Real servers detect a crash only by a timeout, which can be wrong."),
    CheckQuestion::new(
        "time-outs",
        "Can an order end half done if servers take silence for a crash?",
        ALL_AGREE,
    )
    .of(ONE_ORDER, "one-order&detector=time-outs")
    .with_budgets("orders=1")
    .with_fixes(&[Fix::new("A failure detector that is never wrong", "detector=perfect")
        .between("With a perfect detector", "With timeouts")])
    .with_caveat("Such a detector needs a limit on delays, and real networks have none."),
    CheckQuestion::new(
        "blocked",
        "Can a crash block the servers that still run?",
        "No running server has to wait for a crashed one",
    )
    .of("two participants, one order and a failure detector that is never wrong", "one-order")
    .with_budgets("orders=1&crashes=2")
    .with_fixes(&[Fix::new("Every message between running servers arrives", "")
        .between("Without message loss", "With message loss")
        .with_budgets("crashes=0&drops=1")])
    .with_caveat("During a partition, these servers wait until the partition heals."),
];

const SLOW: &str = "one order, no crash, and messages that take 30 to 330 ms";
const SLOW_SCENE: &str = "one-order&refusals=0&detector=time-outs&jitter=300";

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "time-out",
        "How often does a short timeout leave an order half done?",
        "Most often with a timeout of {where a most}: then {there} of the orders end half done.",
    )
    .of(SLOW, SLOW_SCENE)
    .across("timeout", "time-out=200,300,350,400,475,550,600,700,800")
    .showing(Quantity::new("Orders that end half done", "%"), &[Curve::new("half done", "", Broken(ALL_AGREE))])
    .with_seeds(2_500)
    .with_caveat("A very short timeout aborts nearly every order. A long one is safe only because delays have a limit here."),
    ManyQuestion::new(
        "locks",
        "How long do locks stay held when the coordinator crashes for good?",
        "{a at 400} if the crash is detected after 400 ms. Without a crash, a lock is held for {b at 400}.",
    )
    .of("two participants, one order and a failure detector that is never wrong", "one-order&refusals=0")
    .across("time until a crash is detected", "time-out=200,400,800,1200,1600")
    // The two services have voted after step 10.
    .showing(
        Quantity::new("Lock hold time of a participant", "s"),
        &[
            Curve::new("crash after the votes", "cues=Sorder%20ramen_9Scrash%200", Metric("lock_time")),
            Curve::new("no crash", "", Metric("lock_time")),
        ],
    )
    .with_failures(Failures::Impossible)
    .with_caveat("In two-phase commit, these locks would stay held until the coordinator is back."),
    ManyQuestion::new(
        "aborts",
        "How long must the timeout be so that orders commit?",
        "With {where a above 0.95}, {there} of the orders commit. With 400 ms, {a at 400} do.",
    )
    .of(SLOW, SLOW_SCENE)
    .across("timeout", "time-out=200,300,400,500,600,700,800")
    .showing(
        Quantity::new("Orders that the coordinator confirms", "%").times(0.01),
        &[Curve::new("confirmed", "", Metric("commit_rate"))],
    )
    .with_seeds(500),
];
