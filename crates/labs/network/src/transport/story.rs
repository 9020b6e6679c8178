//! Story and challenges.

use super::lesson;
use super::properties::{
    AGREE, ARRIVES, BLOCKED, CONNECT, DIRECT, DUPLICATE, ONCE, ORDER, RESET, ROOM, TIMED_OUT,
    UDP_ARRIVES, UDP_ORDER,
};
use lab_kit::guide::Go::{Ask, Clock, From, InjectFault, Judged, Main, Rest, Said, Skip, Touch};
use lab_kit::guide::Look::{Law, Stage, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Marked, Seen};
use lab_kit::play::Tested;

/// The topic whose picture keeps the handshake after its end.
pub(super) const HANDSHAKE: &str = "handshake";

const GESTURE: Gesture = Gesture::press(
    Look::Part(".travels .piece"),
    "Once more, and UDP loses the word “not”. TCP has that word in packet 2.",
    "Press that packet to lose it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("calm"), Clock(0.045), Said("server opens")],
        Topic(HANDSHAKE),
        "A client sends one sentence twice, a word in each packet. UDP just sends. TCP first opens a connection \
         with a three-way handshake, which costs a round trip.",
    ),
    Stop::new(
        &[From("calm"), Said("client opens"), Skip, Clock(0.03), Said("all up to packet 2 ")],
        Stage,
        "TCP gives each packet a sequence number, which the server acknowledges. Only a window of four may be \
         unacknowledged. \
         Each acknowledgement slides the window on.",
    ),
    Stop::new(
        &[
            From("hole"),
            Said("client opens"),
            Skip,
            Clock(0.04),
            Touch(&GESTURE),
            Said("loses TCP packet 2"),
            Said("packet 5 waits"),
        ],
        Stage,
        "Now the word “not” is lost. UDP delivers the rest, with a hole. TCP holds the later words back until the \
         hole is filled: head-of-line blocking.",
    ),
    Stop::new(
        &[
            Ask("The network has lost the word “not”. TCP will still deliver the whole sentence."),
            Said("reads TCP packet 2"),
            Main,
            Rest,
        ],
        Stage,
        "The server kept asking for packet 2, so the client resent it: a retransmission. TCP delivers the whole \
         sentence in order, but late. UDP never fills its hole.",
    ),
    Stop::new(
        &[From("game"), Said("client opens"), Skip, Clock(0.08), Said("reads UDP packet 9")],
        Stage,
        "In a game, the hole is better. Position 4 is lost. With UDP the player is already at 9. With TCP the player \
         is frozen at 3, waiting for old data.",
    ),
    Stop::new(
        &[From("slow-reader"), Said("client opens"), Skip, Clock(0.04), Said("buffer is full")],
        Stage,
        "Here the server reads slowly, and its buffer is full. Its acknowledgements report no room, so the client \
         waits. This is flow control.",
    ),
    Stop::new(
        &[From("file"), Clock(0.3), Rest],
        Stage,
        "Congestion control protects the network. TCP begins with 10 packets and doubles that each round trip: \
         slow start. Once connected, a megabyte needs seven round trips.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "time-out",
        title: "Force a timeout",
        ask: "Lose one packet so that TCP resends a word only after its timeout.",
        task: Task {
            from: "calm&protocol=tcp",
            goals: &[Goal::See(TIMED_OUT)],
            may: &["lose", "drop"],
            moves: 1,
            steps: 40,
        },
        goal_texts: &[],
        guess: None,
        hint: "Three duplicate acknowledgements cause a resend at once. Each needs a later packet that arrives.",
        why: "Near the end, too few packets follow to reveal the loss. The client waits a whole second.",
    },
    Challenge {
        key: "five-round-trips",
        title: "Five round trips",
        ask: "This file of 300 packets needs 38 round trips. Change one parameter so that it needs five.",
        task: Task {
            from: "file&packets=300&window=8",
            goals: &[Goal::AtMost("round_trips", 5.0), Goal::AtLeast("read", 300.0)],
            may: &["window=", "round-trip=", "sequence-bits="],
            moves: 1,
            steps: 700,
        },
        goal_texts: &["The file needs at most 5 round trips", "All 300 packets are read"],
        guess: Some(Guess {
            ask: "The server’s buffer has room for all 300 packets of a file. Do four round trips suffice?",
            scene: "file&packets=300",
            yes: Goal::AtMost("round_trips", 4.0),
            why: "Slow start sends 10, 20, 40 and 80 packets in four round trips. That is only 150.",
        }),
        hint: "How many packets may be unacknowledged at a time?",
        why: "TCP sends at most one receive window in each round trip. With 150 packets or more, only slow start \
              limits this file.",
    },
    Challenge {
        key: "no-relay",
        title: "No relay",
        ask: "Alice has a symmetric NAT, and there is no TURN server. Choose a NAT for Bob that lets them connect.",
        task: Task {
            from: "relay&turn=off",
            goals: &[Goal::Keep(CONNECT), Goal::See(DIRECT)],
            may: &["bob-nat="],
            moves: 1,
            steps: 30,
        },
        goal_texts: &[],
        guess: None,
        hint: "Bob knows Alice’s public host, but not the port that her router uses for him.",
        why: "Bob’s router no longer checks the port, so Alice’s packet gets in. Bob answers to the port that it \
              came from.",
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: ORDER, by: &[Seen(BLOCKED), Seen(TIMED_OUT)] },
    Tested { law: UDP_ORDER, by: &[Marked("loses UDP packet")] },
    Tested { law: UDP_ARRIVES, by: &[Marked("loses UDP packet")] },
    Tested { law: ONCE, by: &[Seen(DUPLICATE), Marked("the network loses")] },
    Tested { law: ROOM, by: &[Counted("read", 1)] },
    Tested { law: AGREE, by: &[Seen(RESET)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "example loss packets round-trip reading overtaking",
        &[Work::Count("read")],
    ),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "three-way handshake, retransmission, head-of-line blocking, flow control, congestion control",
    ending: "TCP turns packets that get lost into a complete, ordered stream. It pays with latency: it waits for the \
             handshake, for resends, and for its window. UDP never waits, and promises nothing.",
    challenges: CHALLENGES,
    safeguards: &[Safeguard {
        under: "mistake=none",
        say: "TCP keeps each packet until it is acknowledged, and resends a lost one.",
        offer: "Try it without resends",
        without: Stop::new(
            &[From("calm&protocol=tcp&mistake=no-resend"), InjectFault, Judged(ARRIVES)],
            Law(ARRIVES),
            "The hole is never filled, and the words behind it wait for ever.",
        ),
    }],
    paced: &["send", "hole", "back-off", "old-syn", "two-way", "wrap", "slow-reader"],
    ..lesson::GUIDE
};
