//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const HALF_DONE_QUESTION: &str =
    "Can a crash make one participant commit an order and another abort it?";
const ALL_AGREE: &str = "No order is both committed and aborted";
const ONE_ORDER: &str = "two participants and one order";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new("half-done", HALF_DONE_QUESTION, ALL_AGREE)
        .of(ONE_ORDER, "one-order")
        .with_budgets("orders=1&crashes=1")
        .with_fixes(&[
            Fix::new("The coordinator logs its decision before it sends it", "mistake=hasty")
                .between("If commit is logged first", "If commit is sent first"),
            Fix::new("A participant that has voted yes waits for the decision", "mistake=impatient")
                .between("If participants wait", "If participants decide alone"),
            Fix::new("All participants vote before any of them commits", "protocol=none")
                .between("With two-phase commit", "Without a protocol"),
        ]),
    CheckQuestion::new("blocked", "Can a coordinator crash block every participant?", "A coordinator crash blocks \
        every participant")
        .of(ONE_ORDER, "one-order")
        .with_budgets("orders=1&crashes=1")
        .with_caveat("The participants keep their locks until the coordinator is back. No timeout can safely end that."),
    CheckQuestion::new("twice", "Can a duplicated “commit” take a second dish for the same order?", "No dish or \
        rider is lost or duplicated")
        .of(ONE_ORDER, "one-order")
        .with_budgets("orders=1&copies=1")
        .with_fixes(&[Fix::new("A participant applies each decision only once", "mistake=repeating")
            .between("With idempotent commits", "Without idempotency")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "blocked",
        "How long do locks stay held when the coordinator crashes?",
        "If it is down for about 8 s: {a at 8000} when the participants have voted, and {b at 8000} when they have not.",
    )
    .of(ONE_ORDER, "one-order&refusals=0")
    .across("mean time until the coordinator is back", "repair=500,1000,2000,4000,6000,8000")
    // The two services have locked after step 4, and have voted after step 10.
    .showing(
        Quantity::new("Lock hold time of a participant", "s"),
        &[
            Curve::new("crash after the votes", "cues=Sorder%20ramen_9Scrash%200", Metric("lock_time")),
            Curve::new("crash before “prepare”", "cues=Sorder%20ramen_3Scrash%200", Metric("lock_time")),
            Curve::new("no crash", "", Metric("lock_time")),
        ],
    )
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "half-done",
        "How often do faults leave an order half done?",
        "With a fault every 2 s: in {a at 2} of the runs without a protocol, and in {b at 2} with two-phase commit.",
    )
    .of("two participants, and 10 seconds of orders with random crashes and partitions", "repair=1000&refusals=0&riders=8&stock=100")
    .across("mean time between two faults", "mishap-every=1,2,4,8,16,32")
    .showing(
        Quantity::new("Runs with an order half done", "%"),
        &[
            Curve::new("no protocol", "protocol=none", Broken(ALL_AGREE)),
            Curve::new("two-phase commit", "", Broken(ALL_AGREE)),
        ],
    )
    .with_length(Length::after(Span::ZERO, Span::secs(10), 5_000)),
    ManyQuestion::new(
        "loss",
        "How many orders still commit when messages are lost?",
        "With one message in twenty lost: {a at 50} of the orders with 2 participants, and {b at 50} with 5.",
    )
    .of("one order, which no participant refuses", "one-order&refusals=0&patience=1500")
    .across("messages lost", "loss=0,10,25,50,100,150,200")
    .showing(
        Quantity::new("Orders that commit", "%").times(0.01),
        &[
            Curve::new("2 participants", "", Metric("commit_rate")),
            Curve::new("5 participants", "services=5", Metric("commit_rate")),
        ],
    )
    .with_seeds(400)
    .with_caveat("This coordinator does not resend before it decides: one lost message aborts the order everywhere."),
];
