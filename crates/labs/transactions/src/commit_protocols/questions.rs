//! The questions of *Check*.

use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{Curve, Failures, ManyQuestion, Quantity, Questions};

/// A search would multiply the states of three independent shops. Each protocol is proved in its own lab.
pub(super) const QUESTIONS: Questions = Questions::new(&[], MANY);

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "crash",
        "How long does an order hang when the coordinator crashes?",
        "If it is down for about 8 s: {a at 8000} in two-phase commit, {b at 8000} in three-phase commit, {c at \
         8000} in a saga.",
    )
    // By step 40 the services have voted, and the saga has done a step.
    .of(
        "three participants, one order, and a crash after the votes",
        "services=3&order-every=0&refusals=0&back-after=0&patience=0&jitter=10&cues=Sorder%20ramen_12Scrash%200",
    )
    .across("mean time until the coordinator is back", "repair=500,1000,2000,4000,6000,8000")
    .showing(
        Quantity::new("Time in doubt or half done", "s"),
        &[
            Curve::new("two-phase commit", "", Metric("two_unsettled")),
            Curve::new("three-phase commit", "", Metric("three_unsettled")),
            Curve::new("saga", "", Metric("saga_unsettled")),
        ],
    )
    .with_failures(Failures::Impossible)
    .with_caveat("The saga holds no locks meanwhile. Three-phase commit is safe here only because it never mistakes slow for dead. No real network promises that."),
    ManyQuestion::new(
        "messages",
        "How many messages does an order cost?",
        "With 5 participants: {a at 5} in two-phase commit, {b at 5} in three-phase commit, {c at 5} in a saga.",
    )
    .of(
        "one order, which each participant refuses one time in twenty",
        "order-every=0&refusals=50&back-after=0&patience=0&cues=Sorder%20ramen",
    )
    .across("participants", "services=2,3,4,5")
    .showing(
        Quantity::new("Messages for one order", ""),
        &[
            Curve::new("two-phase commit", "", Metric("two_messages")),
            Curve::new("three-phase commit", "", Metric("three_messages")),
            Curve::new("saga", "", Metric("saga_messages")),
        ],
    )
    .with_seeds(200),
    ManyQuestion::new(
        "half-done",
        "How often does a slow network make an order end half done?",
        "With a timeout of 500 ms: {a at 500} in two-phase commit, {b at 500} in three-phase commit, {c at 500} in a saga.",
    )
    .of(
        "one order, no crash, and messages that take 30 to 330 ms",
        "detector=time-outs&jitter=300&order-every=0&refusals=0&back-after=0&patience=0&cues=Sorder%20ramen",
    )
    .across("timeout", "time-out=200,300,400,500,600,700")
    .showing(
        Quantity::new("Orders that end half done", "%"),
        &[
            Curve::new("two-phase commit", "", Broken("Two-phase commit: no order ends half done")),
            Curve::new("three-phase commit", "", Broken("Three-phase commit: no order ends half done")),
            Curve::new("saga", "", Broken("Saga: no order ends half done")),
        ],
    )
    .with_seeds(1_000)
    .with_caveat("Three-phase commit takes silence for a crash here, as it must on a real network."),
];
