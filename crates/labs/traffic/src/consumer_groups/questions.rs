//! The questions of *Check*.

use super::properties::{AGAIN, KEPT, ORDERED};
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new("lost", "Can a consumer’s crash make its group skip a message?", KEPT)
        .of("two consumers, two partitions, and three messages of two keys", "messages=3")
        .with_budgets("crashes=1&joins=1")
        .with_fixes(&[Fix::new("A consumer commits only after the work", "mistake=commit-first")
            .between("If work comes first", "With an early commit")])
        .with_caveat(
            "Here a partition without a commit is read from offset 0. With Kafka’s default, “latest”, a crash before \
             the first commit can skip messages. A real topic also deletes old messages, read or not.",
        ),
    // An early commit would prevent the repetition, but it is no fix.
    CheckQuestion::new("again", "Can a crash make a group process a message twice?", AGAIN)
        .of("two consumers that commit after the work, and one message", "messages=1")
        .with_budgets("crashes=1")
        .with_caveat(
            "Make the work idempotent. An early commit is no fix, because it loses messages instead. Here only a \
             crashed consumer times out. Kafka also removes a slow one, and its successor repeats its batch.",
        ),
    CheckQuestion::new("order", "Can a message overtake an earlier one of its key?", ORDERED)
        .of("two consumers, two fixed partitions, and four messages of two keys", "messages=4")
        .with_budgets("crashes=1&joins=1")
        .with_fixes(&[Fix::new("The number of partitions stays the same", "mistake=no-drain")
            .with_budgets("added=1")
            .between("With fixed partitions", "With an added partition")])
        .with_caveat(
            "One producer sends each message once, and a consumer works on one message at a time. Only the first \
             processing counts: after a crash, a group can repeat older messages.",
        ),
];

/// The topic starts empty, which would pull the mean down.
const FIVE_MINUTES: Length = Length::after(Span::secs(120), Span::secs(300), 10_000);
const MEAN_LAG: Quantity = Quantity::new("Mean consumer lag, in messages", "").logarithmic();

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "consumers",
        "How does the lag fall as a group gets more consumers?",
        "With 3 partitions it is {a at 2} for two consumers, {a at 3} for three, and still {a at 6} for six.",
    )
    .of("2 messages a second, each with 1.2 s of work, in minutes 3 to 7", "load")
    .across("consumers in the group", "consumers=1,2,3,4,5,6")
    .showing(
        MEAN_LAG,
        &[
            Curve::new("3 partitions", "", Metric("mean_lag")),
            Curve::new("6 partitions", "partitions=6", Metric("mean_lag")),
        ],
    )
    .with_seeds(30)
    .with_length(FIVE_MINUTES)
    .with_caveat(
        "One or two consumers cannot keep up, so their lag keeps growing. Of five consumers, one still reads two of \
         the 6 partitions. The keys here spread exactly evenly, and fetches and commits take no time.",
    ),
    ManyQuestion::new(
        "hot-key",
        "How much lag does a hot key cause, even with more consumers?",
        "Six consumers have a lag of {a at 6} with a hot key, and of {b at 6} with even keys.",
    )
    .of("6 partitions and 2 messages a second, each with 1.2 s of work, in minutes 3 to 7", "load&partitions=6")
    .across("consumers in the group", "consumers=1,2,3,4,5,6")
    .showing(
        MEAN_LAG,
        &[
            Curve::new("one key has over half", "hot=50", Metric("mean_lag")),
            Curve::new("even keys", "", Metric("mean_lag")),
        ],
    )
    .with_seeds(30)
    .with_length(FIVE_MINUTES)
    .with_caveat(
        "One consumer gets all messages of the hot key. It cannot keep up, so its lag keeps growing. The other keys \
         were chosen to spread exactly evenly, and fetches and commits take no time.",
    ),
    ManyQuestion::new(
        "session",
        "How much lag builds up until a crash is noticed?",
        "The lag peaks at {a at 45000} messages with Kafka’s session timeout of 45 s, and at {a at 6000} with 6 s.",
    )
    .of("three consumers of which one crashes, and 2 messages a second with 0.3 s of work", "outage")
    .across("session timeout", "session=6000,10000,20000,30000,45000,60000")
    .showing(Quantity::new("Peak consumer lag, in messages", ""), &[Curve::new("peak lag", "", Metric("peak_lag"))])
    .with_seeds(40)
    .with_length(Length::after(Span::ZERO, Span::secs(90), 10_000))
    .with_caveat(
        "In Kafka, a short timeout also removes consumers that only pause. A rebalance takes no time here, but real \
         consumers learn of it only at their next heartbeat, up to 3 s later.",
    ),
];
