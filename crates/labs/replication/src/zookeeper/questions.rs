//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const FENCED: &str = "No broker goes back to an old controller";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "old-controller",
        "Once a broker follows a new controller, can it obey the old one again?",
        FENCED,
    )
    .of("two brokers and one log partition", "brokers=2")
    .with_budgets("faults=2")
    .with_fixes(&[
        Fix::new("Brokers reject commands of an older epoch", "epochs=off")
            .between("With epochs", "Without epochs"),
        Fix::new("A broker keeps the newest epoch on disk", "durable=off")
            .between("With the epoch on disk", "With the epoch in memory"),
    ])
    .with_caveat(
        "A fault is a broker’s crash, its pause or a lost response. ZooKeeper itself never fails here.",
    ),
    CheckQuestion::new(
        "two",
        "Can two brokers both believe that they are the controller?",
        "Two brokers believe that they are controller",
    )
    .of("two brokers", "brokers=2&partitions=0")
    .with_budgets("faults=1")
    .with_caveat(
        "A paused controller does not know that its session has expired. \
         So its commands need an epoch.",
    ),
    CheckQuestion::new(
        "no-controller",
        "Can the running brokers stay without a controller for ever?",
        "A running broker is the controller",
    )
    .of("three brokers", "partitions=0")
    .with_budgets("faults=1")
    .with_fixes(&[
        Fix::new("A broker’s znode is deleted when its session ends", "ephemeral=off")
            .between("With ephemeral znodes", "With persistent znodes"),
        Fix::new("A broker finds its znode again after a lost response", "named=off")
            .between("If a broker finds its znode", "If a broker forgets its znode"),
    ])
    .with_caveat(
        "ZooKeeper never fails here, and a broker reads the line and sets its watch in one step.",
    ),
    CheckQuestion::new(
        "herd",
        "Can one deleted znode wake several waiting brokers?",
        "A gap in the line wakes one broker at most",
    )
    .of("three brokers", "partitions=0")
    .with_budgets("faults=1")
    .with_fixes(&[Fix::new(
        "Each broker watches only the znode just ahead of its own",
        "watch=first",
    )
    .between("If each watches the one ahead", "If all watch the first znode")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "takeover",
        "How long does it take to replace a crashed controller?",
        "{a at 6} with a session timeout of 6 s, and {a at 18} with one of 18 s.",
    )
    .of("four brokers that send three heartbeats in each timeout", "line&partitions=0")
    .across("session timeout", "timeout=1,3,6,12,18,24,30")
    .showing(
        Quantity::new("Failover time", "s"),
        &[Curve::new("takeover", "", Metric("takeover"))],
    )
    .with_seeds(50)
    .with_length(Length::steps(200))
    .with_failures(Failures::Impossible)
    .with_caveat("A short timeout also replaces a controller that has only paused."),
    ManyQuestion::new(
        "old-controller",
        "How often do brokers go back to a controller that had paused for 12 s?",
        "With a timeout of 6 s: in {a at 6} of the runs without epochs, and in {b at 6} with them.",
    )
    .of("three brokers, and one pause of the controller", "paused")
    .across("session timeout", "timeout=6,9,11,12,14,16,18,21")
    .showing(
        Quantity::new("Runs in which a broker goes back", "%"),
        &[
            Curve::new("without epochs", "", Broken(FENCED)),
            Curve::new("with epochs", "epochs=on", Broken(FENCED)),
        ],
    )
    .with_caveat("A longer timeout is no fix: a longer pause outlasts it."),
    ManyQuestion::new(
        "herd",
        "How many wake-ups does the herd effect cost?",
        "Six brokers wake {a at 6} times if all watch the first znode, and {b at 6} times if each watches the znode ahead.",
    )
    .of(
        "five minutes in which each controller crashes after 10 s, and comes back",
        "line&partitions=0",
    )
    .across("brokers", "brokers=2,3,4,5,6")
    .showing(
        Quantity::new("Wake-ups", ""),
        &[
            Curve::new("all watch the first", "watch=first", Metric("wakeups")),
            Curve::new("each watches the znode ahead", "", Metric("wakeups")),
        ],
    )
    .with_length(Length::after(Span::ZERO, Span::secs(300), 20_000)),
];
