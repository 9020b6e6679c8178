//! The questions of *Check*.

use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const THREE: &str = "three packets of data and a window of two";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "blocking",
        "In TCP, can one lost packet hold up data that has already arrived?",
        "A packet waits behind a hole",
    )
    .of(THREE, "protocol=tcp")
    .with_budgets("lost packets=1")
    .with_caveat(
        "This is head-of-line blocking, the price of order. \
         The data is read once a resend fills the hole.",
    ),
    CheckQuestion::new(
        "loss",
        "Can lost packets keep TCP from delivering all data?",
        "In the end, TCP has delivered all data",
    )
    .of(THREE, "protocol=tcp")
    .with_budgets("lost packets=2")
    .with_fixes(&[Fix::new("The client resends what is not acknowledged", "mistake=no-resend")
        .between("With retransmission", "Without retransmission")])
    .with_caveat("The connection stays open. Real TCP gives up after too many resends."),
    CheckQuestion::new(
        "order",
        "If packets overtake each other, can TCP deliver them in the wrong order?",
        "TCP delivers in order, without a hole",
    )
    .of(THREE, "overtaking")
    .with_budgets("lost packets=1&early timeouts=1")
    .with_fixes(&[Fix::new("Sequence numbers outlast old packets", "sequence-bits=1")
        .between("With enough sequence numbers", "With one-bit sequence numbers")]),
    CheckQuestion::new(
        "handshake",
        "Can an old SYN open a connection that no client wants?",
        "The server opens only what the client asked for",
    )
    .of(THREE, "protocol=tcp")
    .with_budgets("lost packets=1&old SYNs=1")
    .with_fixes(&[Fix::new("The handshake has a third packet", "mistake=two-way-handshake")
        .between("With a three-way handshake", "With a two-way handshake")]),
];

const LOSS: &str = "packet loss";

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "throughput",
        "How much does packet loss slow TCP down?",
        "With 0.5 % loss, TCP delivers {a at 5} in each round trip. \
         With 2 % it delivers {a at 20}.",
    )
    .of("a file of 5,000 packets and a window of 64", "sawtooth")
    .across(LOSS, "loss=5,7,10,14,20")
    .showing(
        Quantity::new("Throughput per round trip", "packets"),
        &[Curve::new("TCP", "", Metric("per_round_trip"))],
    )
    .with_seeds(30)
    .with_caveat("This TCP is NewReno. Newer kinds, such as CUBIC and BBR, slow down less."),
    ManyQuestion::new(
        "freeze",
        "How long does a game freeze when packets are lost?",
        "With 5 % loss, the longest pause is {a at 50} with TCP, and {b at 50} with UDP.",
    )
    .of(
        "100 positions, one every 50 ms, and a round trip of 200 ms",
        "example=game&packets=100&window=64",
    )
    .across(LOSS, "loss=0,10,20,30,50,70,100")
    .showing(
        Quantity::new("Longest pause between two positions", "s").times(0.001),
        &[Curve::new("TCP", "", Metric("tcp_pause")), Curve::new("UDP", "", Metric("udp_pause"))],
    )
    .with_failures(Failures::Impossible)
    .with_caveat("UDP never delivers a lost position. The game goes on with the next one."),
    ManyQuestion::new(
        "slow-start",
        "How many round trips does a file need on a new connection?",
        "A megabyte, or 685 packets, needs {a at 685} round trips. \
         With 1 % loss it needs {b at 685}.",
    )
    .of("a file after the handshake, with a window of 512 packets", "file")
    .across("size of the file, in packets of 1,460 bytes", "packets=10,30,70,150,310,685")
    .showing(
        Quantity::new("Round trips until the file is sent", ""),
        &[
            Curve::new("no loss", "", Metric("round_trips")),
            Curve::new("1 % loss", "loss=10", Metric("round_trips")),
        ],
    )
    .with_seeds(50)
    .with_caveat("The network has no limit on bandwidth, so only the round trips take time."),
];
