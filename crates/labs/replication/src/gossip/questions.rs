//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const ACCURATE: &str = "No live server is declared dead";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new("slow", "Can a server that only pauses for 2 s be declared dead?", ACCURATE)
        .of("three servers that send a heartbeat each second", "timeout=2000")
        .with_budgets("pauses=1")
        .with_fixes(&[Fix::new(
            "The timeout is 3 s instead of 2 s: the pause plus one period",
            "timeout=3000",
        )
        .between("With a timeout of 3 s", "With a timeout of 2 s")])
        .with_caveat(
            "Whatever the timeout, a pause can be longer. Silence cannot tell a slow server from a dead one.",
        ),
    CheckQuestion::new(
        "link",
        "If a majority must agree, can one partition get a live server declared dead?",
        ACCURATE,
    )
    .of("three servers, a heartbeat each second and a timeout of 1 s", "detector=majority")
    .with_budgets("cut=1")
    .with_fixes(&[
        Fix::new("No server decides alone", "detector=heartbeats")
            .between("If a majority decides", "If each server decides alone"),
        Fix::new("No pause outlasts the timeout", "")
            .between("Without a long pause", "With one long pause")
            .with_budgets("pauses=1"),
    ]),
    CheckQuestion::new(
        "gossip",
        "If senders stop at the first receiver that knows, can gossip miss a server?",
        "A rumour reaches every server",
    )
    .of("three servers that spread the news of a crash", "dies-out")
    .with_budgets("crashes=1")
    .with_fixes(&[Fix::new("Servers never stop spreading the rumour", "stops=never")
        .between("If gossip never stops", "If gossip stops early")])
    .with_caveat(
        "Gossip reaches all servers only with high probability. \
         Real systems also exchange whole member lists.",
    ),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "rounds",
        "How many rounds does gossip need until all servers know of a crash?",
        "{a at 100} rounds for 100 servers, and {a at 1000} for 1,000.",
    )
    .of("servers that each tell one random server in a round", "rumour")
    .across("servers", "servers=10,20,50,100,200,500,1000")
    .showing(
        Quantity::new("Rounds until the last server knows", ""),
        &[Curve::new("gossip", "", Metric("rounds"))],
    )
    .with_caveat("No message is lost here, and no server stops spreading the rumour."),
    ManyQuestion::new(
        "time-out",
        "How long must the timeout be when heartbeats get lost?",
        "About {where a below 0.05} if 5 % are lost, and {where b below 0.05} if 20 % are. \
         Then under 5 % of the runs have a false positive.",
    )
    .of("one minute of three servers that send a heartbeat each second", "servers=3")
    .across("timeout", "timeout=1500,2500,3500,4500,5500,6500")
    .showing(
        Quantity::new("Runs that declare a live server dead", "%"),
        &[
            Curve::new("5 % lost", "loss=5", Broken(ACCURATE)),
            Curve::new("20 % lost", "loss=20", Broken(ACCURATE)),
        ],
    )
    .with_length(Length::after(Span::ZERO, Span::secs(60), 20_000))
    .with_caveat(
        "A longer timeout also finds each real crash later. Losses are independent here, and real ones come in bursts.",
    ),
    ManyQuestion::new(
        "helpers",
        "How often does SWIM suspect a healthy server?",
        "If 10 % of messages are lost, {a at 10} of probes fail without helpers, and {c at 10} \
         with three.",
    )
    .of("seven healthy servers, where helpers repeat an unanswered ping", "detector=swim&servers=7")
    .across("lost messages", "loss=5,10,15,20,30")
    .showing(
        Quantity::new("Probes of a live server that fail", "%").times(0.01),
        &[
            Curve::new("no helper", "helpers=0", Metric("alarms")),
            Curve::new("one helper", "helpers=1", Metric("alarms")),
            Curve::new("three helpers", "", Metric("alarms")),
        ],
    )
    .with_seeds(50),
];
