//! The questions of *Check*. They are about the story's scripts: `judge` answers for a learner's own.

use super::story::SPREAD;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new("loss", "Can one lost message keep a value from a server for ever?", SPREAD)
        .of("three servers that never resend, and one value", "broadcast&requests=1")
        .with_budgets("drops=1")
        .with_fixes(&[Fix::new("The sender resends until acknowledged", "example=solution")
            .between("With resends", "Without resends")]),
    CheckQuestion::new("crash", "Can a server that resends still lose a value in a crash?", SPREAD)
        .of("three servers that keep their values in memory, and one value", "resend&requests=1")
        .with_budgets("crashes=1")
        .with_fixes(&[Fix::new("The values are on disk", "example=disk")
            .between("With values on disk", "With values only in memory")])
        .with_caveat("The disk alone is not enough if a message is lost too."),
    CheckQuestion::new("repaired", "After three fixes, can a server miss a value for ever?", SPREAD)
        .of("three servers that run the story’s last script, and one value", "restart&requests=1")
        .with_budgets("drops=1&crashes=1")
        .with_fixes(&[Fix::new("A restarted server resends", "example=disk")
            .between("With a resend on restart", "Without a resend on restart")])
        .with_caveat(
            "Model checking proves that every server can still learn the value. It does not say how long that takes.",
        ),
];

const LOSS: (&str, &str) = ("share of messages lost", "loss=0.01,0.05,0.1,0.2,0.3");
const MISSED: Quantity = Quantity::new("Runs in which a server lacks a value", "%").times(0.01);

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "loss",
        "How often does a server miss a value when messages get lost?",
        "Without resends, in {a at 0.05} of the runs if 5 % of the messages get lost. With resends, in {b at 0.05}.",
    )
    .of("three servers and one value", "broadcast&requests=1")
    .across(LOSS.0, LOSS.1)
    .showing(
        MISSED,
        &[
            Curve::new("no resends", "", Metric("missed")),
            Curve::new("resends", "example=solution", Metric("missed")),
        ],
    )
    .with_seeds(500),
    ManyQuestion::new(
        "rare",
        "How often does a random test find a bug that needs two faults?",
        "In {b at 0.05} of the runs, if 5 % of the messages get lost. The bug that needs only the crash shows in {a at 0.05}.",
    )
    .of("one value sent to any of three servers, and then a crash of n1", "crash&requests=1")
    .across(LOSS.0, LOSS.1)
    .showing(
        MISSED,
        &[
            Curve::new("no disk: one fault", "", Metric("missed")),
            Curve::new("no timer: two faults", "example=disk", Metric("missed")),
            Curve::new("repaired", "example=restart", Metric("missed")),
        ],
    )
    .with_seeds(500)
    .with_caveat("Each run crashes n1 right after the reply. A test with a later crash finds the missing timer less often."),
    ManyQuestion::new(
        "cost",
        "How many messages does it cost to deliver a value for sure?",
        "{b at 0} on a perfect network, and {b at 0.3} if 30 % get lost. Without resends it is {a at 0}, and the value may not arrive.",
    )
    .of("three servers and one value", "broadcast&requests=1")
    .across(LOSS.0, "loss=0,0.1,0.2,0.3,0.5")
    .showing(
        Quantity::new("Messages between servers", ""),
        &[
            Curve::new("no resends", "", Metric("messages")),
            Curve::new("resends and acknowledgements", "example=solution", Metric("messages")),
        ],
    )
    .with_seeds(200),
];
