//! Story and challenges.

use super::lesson;
use super::properties::{ALL_AGREE, ANSWERS_ARE_RIGHT, COMMIT_ALONE, COMMITTED, DECISIONS_STAY};
use lab_kit::guide::Go::{Ask, Do, From, Judged, Rest, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{self, Seen};
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Look::Part(".server .symbol"),
    "Both participants are pre-committed. Can they finish the order alone?",
    "Press the coordinator to crash it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("one-order"),
            Said("can commit order 1? sent"),
            Skip,
            Said("votes yes"),
            Said("votes yes"),
        ],
        Look::Stage,
        "An order needs a dish and a rider, both or neither. Each server, a participant, locks its part and votes \
         yes. It does not know the other’s vote: it is uncertain.",
    ),
    Stop::new(
        &[Said("Delivery*pre-commit” on disk")],
        Look::Stage,
        "In three-phase commit, the coordinator does not commit yet. It first tells both participants that all \
         voted yes. This extra phase is the pre-commit.",
    ),
    Stop::new(
        &[
            Ask(
                "If the coordinator crashes between two pre-commits, a failure detector reports it, a backup \
                 leads, and all agree.",
            ),
            Touch(&GESTURE),
            Do("crash 0"),
            Judged(COMMITTED),
            Rest,
        ],
        Look::Stage,
        "The coordinator crashes. The participants compare their states: the termination protocol. Both are \
         pre-committed, so all voted yes, and both commit.",
    ),
    Stop::new(
        &[From("all-uncertain"), Said("yes to order 1 arrived"), Skip, Rest],
        Look::Stage,
        "Now the crash comes before a pre-commit is sent. Both participants are uncertain, so no server can have \
         committed. They abort and release their locks.",
    ),
    Stop::new(
        &[
            From("taken-for-crashed"),
            Said("Inventory*pre-commit” on disk"),
            Skip,
            Said("decides to commit"),
        ],
        Look::Stage,
        "But a real failure detector sees only silence. Here a network partition isolates the DeliveryService \
         before its pre-commit. Each side declares the other crashed.",
    ),
    Stop::new(
        &[Judged(ALL_AGREE)],
        Look::Law(ALL_AGREE),
        "Both sides follow the rules. The pre-committed side commits, and the uncertain side \
         aborts. No server crashed, but half of the order is done.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "commit-without-it",
        title: "Commit without the coordinator",
        ask: "Crash the coordinator so that the participants decide to commit without it.",
        task: Task {
            from: "one-order",
            goals: &[Goal::See(COMMIT_ALONE)],
            may: &["crash"],
            moves: 1,
            steps: 60,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Both participants vote yes. The coordinator crashes before any pre-commit. Is the order committed?",
            scene: "all-uncertain",
            yes: Goal::See(COMMITTED),
            why: "No participant is pre-committed, so no server can have committed. The backup coordinator finds all \
         participants uncertain, and aborts the order.",
        }),
        hint: "Crash it after it has sent the pre-commit, and before it sends the commit.",
        why: "A pre-commit proves that all participants voted yes. So the backup coordinator can safely commit.",
    },
    Challenge {
        key: "no-crash",
        title: "Half an order without a crash",
        ask: "These servers use timeouts. Leave the order half done without a crash, by at most two partitions.",
        task: Task {
            from: "one-order&detector=time-outs",
            goals: &[Goal::Break(ALL_AGREE)],
            may: &["cut", "isolate"],
            moves: 2,
            steps: 80,
        },
        goal_texts: &[],
        guess: None,
        hint: "Partition one participant from both other servers, after its vote has arrived and before \
               its pre-commit arrives.",
        why: "To each side, a partition looks like a crash of the other side. The sides are in \
              different states, so they decide differently.",
    },
    Challenge {
        key: "slow-network",
        title: "A slow network",
        ask: "On this slow network an order ends half done. Change one parameter so that orders are \
              committed and all servers agree.",
        task: Task {
            from: "slow-network",
            goals: &[Goal::Keep(ALL_AGREE), Goal::See(COMMITTED)],
            may: &["time-out=", "jitter="],
            moves: 1,
            steps: 300,
        },
        goal_texts: &[],
        guess: None,
        hint: "A message takes up to 330 ms. How long can a request and its response take?",
        why: "A timeout is safe only if it is longer than the slowest response. Real networks have no such limit.",
    },
];

const EACH_DECIDES_ALONE: Stop = Stop::new(
    &[From("alone"), Said("is partitioned"), Skip, Judged(ALL_AGREE)],
    Look::Law(ALL_AGREE),
    "Each participant decides alone after a crash between two pre-commits. One commits, and the other aborts.",
);

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "mistake=none",
        say: "After a crash, the running participants compare their states and decide together. The pre-commit \
              shows them whether any server can have committed.",
        offer: "Let each participant decide alone",
        without: EACH_DECIDES_ALONE,
    },
    Safeguard {
        under: "",
        say: "This mistake does harm only at certain moments, and the crash missed them. The tab \
              Check tries every moment.",
        offer: "Show a crash at a bad moment",
        without: EACH_DECIDES_ALONE,
    },
];

/// An order was committed or aborted.
const DECIDED: &[Evidence] = &[
    Seen(COMMITTED),
    Seen("An order is aborted by a vote"),
    Seen("An order is aborted because of a crash"),
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: ALL_AGREE, by: DECIDED },
    Tested { law: "No order is committed unless all vote yes", by: DECIDED },
    Tested { law: "No dish or rider is lost or duplicated", by: DECIDED },
    Tested { law: "No rider has two orders at once", by: &[Seen(COMMITTED)] },
    Tested { law: DECISIONS_STAY, by: DECIDED },
    Tested { law: ANSWERS_ARE_RIGHT, by: DECIDED },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(crate::shop::SCENARIO_PARAMS, &[Work::Count("committed")]),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "pre-commit, termination protocol, non-blocking, failure detector, partition",
    ending: "The pre-commit let the participants finish without their coordinator: the protocol is non-blocking. \
             But when they mistook a partition for a crash, they did half an order.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "by-hand",
        "three-phase",
        "one-order",
        "all-uncertain",
        "one-is-ahead",
        "alone",
        "taken-for-crashed",
        "known-to-be-up",
        "silence",
        "hasty",
    ],
    ..lesson::GUIDE
};
