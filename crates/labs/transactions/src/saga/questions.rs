//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Broken, Metric, Ratio};
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const STEPS_ONCE: &str = "No step takes effect twice";
const ONE_ORDER: &str = "two participants and one order";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new("ends", "Can a crash or a lost message make an order end half done?", "No order ends half done")
        .of(ONE_ORDER, "one-order")
        .with_budgets("orders=1&crashes=1&drops=1")
        .with_fixes(&[
            Fix::new("A compensation is resent until it is acknowledged", "mistake=one-try")
                .between("If compensations are resent", "If they are sent only once"),
            Fix::new("A participant responds only when its step is on disk", "mistake=hasty")
                .between("If a step is logged first", "If the response is sent first"),
            Fix::new("A participant remembers what it has compensated", "mistake=no-tombstone")
                .between("With tombstones", "Without tombstones"),
        ])
        .with_caveat("An order stays half done while a server is down. Every compensation succeeds in this model."),
    CheckQuestion::new("meanwhile", "Can an order be half done for a while, even without a fault?", "An order \
        is half done")
        .of(ONE_ORDER, "one-order")
        .with_budgets("orders=1")
        .with_caveat("A saga holds no locks, so other orders see this state."),
    CheckQuestion::new("twice", "Can a resent request take a second dish for the same order?", STEPS_ONCE)
        .of(ONE_ORDER, "one-order")
        .with_budgets("orders=1&drops=1&copies=1")
        .with_fixes(&[Fix::new("A participant remembers the order’s number, its idempotency key", "mistake=keyless")
            .between("With an idempotency key", "Without a key")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "half-done",
        "How long is an order half done when messages are lost?",
        "With 5 participants: {b at 0} without loss, and {b at 200} when one message in five is lost.",
    )
    .of("one order, and resends after 300 ms", "one-order&refusals=0")
    .across("messages lost", "loss=0,50,100,200,300,400")
    .showing(
        Quantity::new("Time that an order is half done", "s"),
        &[
            Curve::new("2 participants", "", Metric("half_done")),
            Curve::new("5 participants", "services=5", Metric("half_done")),
        ],
    )
    .with_seeds(200)
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "isolation",
        "How many customers are refused for a dish that then comes back?",
        "{a at 200} of them at five orders a second, and {a at 2000} at one order in two seconds.",
    )
    .of(
        "one last dish, no free rider, and 20 seconds of orders",
        "dishes=1&stock=1&riders=0&at-once=4&refusals=0",
    )
    .across("mean time between two orders", "order-every=100,200,400,700,1000,2000")
    .showing(
        Quantity::new("Orders that find the dish sold out", "%"),
        &[Curve::new("sold out, then back", "", Ratio("misled", &["committed", "aborted"]))],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::ZERO, Span::secs(20), 10_000))
    .with_caveat("Without a rider, every order is undone in the end. So the dish is never really sold."),
    ManyQuestion::new(
        "twice",
        "How often is a step done twice without an idempotency key?",
        "For {a at 100} of the orders when one message in ten is lost. With the key, for {b at 100}.",
    )
    .of(ONE_ORDER, "one-order&refusals=0")
    .across("messages lost", "loss=0,50,100,200,300,400")
    .showing(
        Quantity::new("Orders with a step done twice", "%"),
        &[
            Curve::new("without a key", "mistake=keyless", Broken(STEPS_ONCE)),
            Curve::new("with a key", "", Broken(STEPS_ONCE)),
        ],
    )
    .with_seeds(500),
];
