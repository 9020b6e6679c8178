//! The questions of *Check*.

pub mod formulas;
mod operations;
pub mod trials;

use design_sim::model::laws::{KEPT, ONCE};
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const BUDGETS: &str = "requests=2&faults=1";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new("race", "Can two buyers get the same seat?", ONCE)
        .of("two requests to a shop that reads a seat and then writes it", "example=seats")
        .with_budgets(BUDGETS)
        .with_fixes(&[Fix::new(
            "A conditional write takes only a free seat",
            "example=seats-if-free",
        )
        .between("With a conditional write", "With a separate read and write")]),
    CheckQuestion::new("failover", "Can a failover lose a like that was acknowledged?", KEPT)
        .of("two likes, a queue, and a database with a synchronous replica", "example=likes")
        .with_budgets(BUDGETS)
        .with_fixes(&[Fix::new("The primary waits for its replica", "example=likes-async")
            .between("With a synchronous replica", "With an asynchronous replica")])
        .with_caveat(
            "A queue never loses a job here. A real queue needs replicas of its own for that.",
        ),
    CheckQuestion::new("redelivery", "Can a job that is delivered again count a like twice?", ONCE)
        .of("two likes, a queue, and a consumer that sends an idempotency key", "example=likes")
        .with_budgets(BUDGETS)
        .with_fixes(&[Fix::new("The write has an idempotency key", "example=likes-no-key")
            .between("With an idempotency key", "Without a key")])
        .with_caveat(
            "The database saves the key and the write in one step, and keeps the key for ever.",
        ),
    CheckQuestion::new("retry", "Can a retry after a timeout charge a customer twice?", ONCE)
        .of("one payment to a shop that retries its call to the bank", "example=payments")
        .with_budgets("requests=1&faults=1"),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "load",
        "How does latency grow with load, and how much does a cache help?",
        "From {a at 50} to {a at 225} without a cache. With one, a request takes {b at 225} at the highest load.",
    )
    .of("a catalogue whose database is saturated at a load of 250 %", "catalogue")
    .across("load, in %", "load=50,100,150,200,225")
    .showing(
        Quantity::new("Mean latency", "s").times(1e-3),
        &[
            Curve::new("no cache", "", Metric("mean_latency")),
            Curve::new("with a cache", "example=large-cache", Metric("mean_latency")),
        ],
    )
    .with_seeds(10)
    .with_length(Length::after(Span::ZERO, Span::secs(20), 1_000))
    .with_failures(Failures::Counted)
    .with_caveat("The cache starts warm, and no item changes."),
    ManyQuestion::new(
        "failover",
        "How many acknowledged writes does a failover lose?",
        "{a at 100} on average at the usual load, if the replica is asynchronous. With a synchronous replica it loses {b at 100}.",
    )
    .of("200 likes a second, and a replica that lags by 100 ms", "likes")
    .across("load, in %", "load=25,50,100,200")
    .showing(
        Quantity::new("Lost writes", ""),
        &[
            Curve::new("asynchronous", "example=likes-async", Metric("lost")),
            Curve::new("synchronous", "", Metric("lost")),
        ],
    )
    .with_seeds(20),
    ManyQuestion::new(
        "race",
        "How often is one of 100 seats sold a second time?",
        "{a at 50} times at half the load, and {a at 400} times at four times the load. With a conditional write: {b at 400}.",
    )
    .of("100 buyers a second, each of whom wants a random seat", "example=seats")
    .across("load, in %", "load=50,100,200,400")
    .showing(
        Quantity::new("Second sales of a seat", ""),
        &[
            Curve::new("read, then write", "", Metric("duplicates")),
            Curve::new("conditional write", "example=seats-if-free", Metric("duplicates")),
        ],
    )
    .with_seeds(40)
    .with_caveat("A test at a low load often sees no race. Check finds it with two requests."),
];
