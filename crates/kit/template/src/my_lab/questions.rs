//! The questions of *Check*.

use super::model::ONCE;
use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new("lost", "Can a lost message make the server charge twice?", ONCE)
        .of("four payments", "careful")
        .with_budgets("drops=1")
        .with_fixes(&[Fix::new("The server recognises a resend", "deduplicate=off")
            .between("With deduplication", "Without deduplication")]),
    CheckQuestion::new("careless", "Can a careless server charge twice without any loss?", ONCE)
        .of("four payments", "careless")
        .with_fixes(&[Fix::new("The server recognises a resend", "deduplicate=on")
            .between("With deduplication", "Without deduplication")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "twice",
        "How often does a careless server charge twice?",
        "In {a at 0.1} of all runs, when one message in ten is lost.",
    )
    .of("four payments", "careful")
    .across("messages lost", "loss=0,0.05,0.1,0.2,0.3")
    .showing(
        Quantity::new("Runs with a double charge", "%"),
        &[
            Curve::new("careless", "deduplicate=off", Broken(ONCE)),
            Curve::new("careful", "", Broken(ONCE)),
        ],
    ),
    ManyQuestion::new(
        "resends",
        "How many more requests does loss cost?",
        "{a at 0.2 / a at 0} times as many, when one message in five is lost.",
    )
    .of("four payments", "careful")
    .across("messages lost", "loss=0,0.05,0.1,0.2,0.3")
    .showing(Quantity::new("Requests sent", ""), &[Curve::new("sent", "", Metric("sent"))]),
];
