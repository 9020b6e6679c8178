//! Story and challenges.

use super::lesson;
use super::properties::{ALL_AGREE, BLOCKED, COMMITTED, DECISIONS_STAY, EVERY_YES, NO_LOCK_STAYS};
use lab_kit::guide::Go::{Ask, Clock, Do, From, Judged, Lose, Rest, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{self, Seen};
use lab_kit::play::Tested;

const ONE_ORDER: &str = "one-order&refusals=0";

const GESTURE: Gesture = Gesture::press(
    Look::Part(".server .symbol"),
    "Again, both participants have voted yes. Their votes are on the way.",
    "Press the coordinator to crash it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("one-order&refusals=0&protocol=none"),
            Said("Inventory*locked"),
            Do("crash 2"),
            Judged(ALL_AGREE),
        ],
        Look::Stage,
        "An order needs a dish and a rider, from two servers. One takes the dish, but the other crashes. Half of \
         the order is done: it is not atomic.",
    ),
    Stop::new(
        &[From(ONE_ORDER), Said("locked"), Said("locked")],
        Look::Stage,
        "The same order, with two-phase commit. A coordinator leads the two servers, its participants. They take \
         nothing yet: they only lock dish and rider.",
    ),
    Stop::new(
        &[Said("votes yes"), Said("votes yes")],
        Look::Stage,
        "Phase one: the coordinator sends “prepare”. Each participant writes “prepared” to its log on disk. Then \
         it votes yes, which is a promise.",
    ),
    Stop::new(
        &[Said("Coordinator has*commit” on disk"), Clock(0.035), Rest],
        Look::Stage,
        "Phase two: when both votes have arrived, the coordinator writes “commit” to its log. That write is the \
         commit point. Then both participants commit.",
    ),
    Stop::new(
        &[
            From(ONE_ORDER),
            Said("prepare order 1 sent"),
            Skip,
            Do("crash 2"),
            Said("Inventory*has aborted"),
        ],
        Look::Stage,
        "Once more, and the DeliveryService crashes again. Its vote is missing, so the coordinator \
         aborts the order. This time the dish is not taken.",
    ),
    Stop::new(
        &[
            From("one-order&refusals=0&patience=600"),
            Said("votes yes"),
            Said("votes yes"),
            Skip,
            Touch(&GESTURE),
            Do("crash 0"),
            Said("is in doubt"),
            Said("is in doubt"),
        ],
        Look::Law(NO_LOCK_STAYS),
        "Now the coordinator crashes after both votes. The participants are in doubt: they do not know the \
         decision. Both locks stay held: this is called blocking.",
    ),
    Stop::new(
        &[
            Ask(
                "The coordinator is down, and the dish and the rider stay locked. Any change must keep each order atomic.",
            ),
            Do("restart 0"),
            Rest,
        ],
        Look::Law(ALL_AGREE),
        "The participants must wait, because the decision may be “commit”. The coordinator restarts, finds no \
         decision in its log, and answers “abort”. The locks are released.",
    ),
    Stop::new(
        &[From("no-rider"), Said("Order 1 is confirmed"), Said("Order 2: "), Skip, Rest],
        Look::Stage,
        "An order can also fail without a crash. No rider is free, so the DeliveryService votes no, even before \
         “prepare”. The coordinator aborts, and the dish is released.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "locks-stay-held",
        title: "Keep the locks held",
        ask: "Crash one server so that the locks stay held.",
        task: Task {
            from: ONE_ORDER,
            goals: &[Goal::See(BLOCKED), Goal::Keep(COMMITTED)],
            may: &["crash"],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "The coordinator crashes after both votes. Does a timeout abort the order?",
            scene: "blocked",
            yes: Goal::See("An order is aborted by a timeout"),
            why: "The timeout that aborts an order runs at the coordinator, which is down. The participants have voted yes, \
         so they may only ask again and keep their locks.",
        }),
        hint: "Until it votes, a participant may give up alone. Go step by step until both have voted.",
        why: "A participant that has voted yes must wait for the decision. Only the coordinator can make it.",
    },
    Challenge {
        key: "impatient",
        title: "Impatient participants",
        ask: "These participants abort when the decision takes too long. Lose one message so that half of the \
              order is done.",
        task: Task {
            from: "one-order&refusals=0&mistake=impatient",
            goals: &[Goal::Break(ALL_AGREE)],
            may: &["!drop"],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "One participant must learn the decision, and the other must not.",
        why: "To a participant, a lost “commit” looks the same as a lost “abort”. So no timeout can safely end its \
              doubt.",
    },
    Challenge {
        key: "twelve-messages",
        title: "Twelve messages",
        ask: "This order takes 14 messages. Change one parameter so that it is committed with 12.",
        task: Task {
            from: ONE_ORDER,
            goals: &[Goal::See(COMMITTED), Goal::AtMost("sent", 12.0)],
            may: &["presume=", "cooperative=", "time-out=", "ask-every="],
            moves: 1,
            steps: 50,
        },
        goal_texts: &["At most 12 messages are sent"],
        guess: None,
        hint: "The last two messages only allow the coordinator to forget the order. What does it \
               answer about an order that it has forgotten?",
        why: "With presumed commit, a forgotten order counts as committed, so no acknowledgement \
              is needed. The coordinator pays with a forced write before phase one.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "protocol=none",
        say: "Only luck protected the shop. Without a protocol, a participant that crashes during an order leaves \
              it half done.",
        offer: "Crash a participant during an order",
        without: STORY[0],
    },
    Safeguard {
        under: "mistake=none",
        say: "A participant that has voted yes waits for the decision, however long that takes. So a crash can \
              block an order, but cannot leave it half done.",
        offer: "Try it without waiting",
        without: Stop::new(
            &[
                From("one-order&refusals=0&mistake=impatient"),
                Said("commit order 1 sent"),
                Skip,
                Lose("Delivery*commit"),
                Do("crash 0"),
                Judged(ALL_AGREE),
            ],
            Look::Law(ALL_AGREE),
            "The coordinator crashes, and only one participant receives “commit”. The other stops waiting and \
             aborts. Half of the order is done.",
        ),
    },
    Safeguard {
        under: "",
        say: "This mistake does harm only at certain moments, and the crash missed them. The tab \
              Check tries every moment.",
        offer: "Show a crash at a bad moment",
        without: Stop::new(
            &[From("hasty"), Said("Delivery*is in doubt"), Skip, Judged(ALL_AGREE)],
            Look::Law(ALL_AGREE),
            "The coordinator sends “commit” before it is on disk, and crashes. It forgets its decision, and tells \
             the second participant to abort.",
        ),
    },
];

/// An order was committed or aborted, or has lost its coordinator.
const DECIDED: &[Evidence] = &[
    Seen(COMMITTED),
    Seen("An order is aborted by a vote"),
    Seen("An order is aborted by a timeout"),
    Seen(BLOCKED),
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: ALL_AGREE, by: DECIDED },
    Tested { law: EVERY_YES, by: DECIDED },
    Tested { law: "No dish or rider is lost or duplicated", by: DECIDED },
    Tested { law: "No rider has two orders at once", by: &[Seen("A rider is on the way")] },
    Tested { law: DECISIONS_STAY, by: DECIDED },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(crate::shop::SCENARIO_PARAMS, &[Work::Count("committed")]),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "coordinator, participant, prepare, in doubt, blocking",
    ending: "Without a protocol, one crash left half an order. With two-phase commit the participants always \
             agreed, but they had to wait for a crashed coordinator.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "by-hand",
        "no-rider",
        "order-after-order",
        "no-protocol",
        "two-phase",
        "crashes",
        "one-order",
        "lost-prepare",
        "lost-vote",
        "lost-decision",
        "lost-ack",
        "blocked",
        "impatient",
        "hasty",
        "forgetful",
        "hopeful",
        "repeating",
    ],
    ..lesson::GUIDE
};
