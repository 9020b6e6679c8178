//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const ONCE: &str = "No seat is sold twice";
const ONE_SEAT: &str = "two buyers, one seat and one Redis server";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "pause",
        "Can a seat be sold twice, although each buyer takes a lock with a TTL?",
        ONCE,
    )
    .of(ONE_SEAT, "punctual=on")
    .with_budgets("pauses=1")
    .with_fixes(&[
        Fix::new(
            "The database sells a seat only if it is still free",
            "guard=only-if-free&punctual=off",
        )
        .between("With a conditional write", "With only the lock"),
        Fix::new(
            "The database checks fencing tokens on reads and writes",
            "guard=token-on-read-too&punctual=off",
        )
        .between("With fencing tokens", "With only the lock"),
    ]),
    CheckQuestion::new(
        "tokens",
        "With fencing tokens on reads and writes, can a seat be sold twice?",
        ONCE,
    )
    .of(ONE_SEAT, "guard=token-on-read-too")
    .with_budgets("pauses=1&crashes=1")
    .with_fixes(&[Fix::new(
        "A read raises the seat’s token too",
        "guard=token-on-write&punctual=on&pause=13",
    )
    .between("With tokens on reads too", "With tokens only on writes")])
    .with_caveat(
        "The token counter is never lost here. \
         A buyer whose write is rejected has paid, and needs a refund.",
    ),
    CheckQuestion::new("redlock", "Can a seat be sold twice under Redlock?", ONCE)
        .of("two buyers, one seat and three Redis servers", "lock=redlock")
        .with_fixes(&[Fix::new(
            "The database sells a seat only if it is still free",
            "guard=only-if-free",
        )
        .between("With a conditional write", "With only Redlock")])
        .with_caveat(
            "The model checker lets any step be late, as after a pause. \
         More lock servers do not change that.",
        ),
    CheckQuestion::new(
        "blocked",
        "Can a crashed buyer block a seat for ever?",
        "No lock is held for ever",
    )
    .of(ONE_SEAT, "guard=only-if-free")
    .with_budgets("crashes=1")
    .with_fixes(&[Fix::new("A lock expires after its TTL", "mistake=no-expiry")
        .between("With a TTL", "Without a TTL")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "pauses",
        "How many double sales happen when buyers pause?",
        "On average {a at 20} for 24 seats if a fifth of the payments pause. \
         With a conditional write, {b at 20}.",
    )
    .of("three buyers, locks of 10 s and pauses of 20 s", "buyers=3&seats=24&pause=20")
    .across("payments during which the buyer pauses", "pausing=0,5,10,20,30,40")
    .showing(
        Quantity::new("Double sales among 24 seats", ""),
        &[
            Curve::new("only the lock", "", Metric("double_sales")),
            Curve::new("conditional write", "guard=only-if-free", Metric("double_sales")),
        ],
    )
    .with_seeds(50)
    .with_caveat("With a conditional write, the late buyer has still paid, and needs a refund."),
    ManyQuestion::new(
        "race",
        "How often does no buyer win the race for Redlock’s majority?",
        "With five Redis servers, in {a at 3} of the races of three buyers, and in {a at 5} of \
         those of five.",
    )
    .of("buyers who ask for one seat at the same instant", "race&seats=1")
    .across("buyers", "buyers=2,3,4,5")
    .showing(
        Quantity::new("Races without a winner", "%").times(0.01),
        &[
            Curve::new("five servers", "", Metric("split")),
            Curve::new("three servers", "servers=3", Metric("split")),
        ],
    )
    .with_seeds(1_000)
    .with_length(Length::after(Span::ZERO, Span::secs(2), 1_000)),
    ManyQuestion::new(
        "scope",
        "How many seats an hour does one lock for the whole stadium sell?",
        "{a at 60} if a payment takes a minute. With a lock for each seat, {b at 60}.",
    )
    .of("four buyers who want different seats, and row locks", "stadium")
    .across("time of a payment", "payment=10,20,30,60,120,300")
    .showing(
        Quantity::new("Seats sold in an hour", "").logarithmic(),
        &[
            Curve::new("one lock", "", Metric("per_hour")),
            Curve::new("a lock for each seat", "scope=seat", Metric("per_hour")),
        ],
    )
    .with_seeds(30),
];
