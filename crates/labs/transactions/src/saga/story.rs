//! Story and challenges.

use super::lesson;
use super::properties::{
    ALL_DONE, ALL_UNDONE, ANSWERS_ARE_TRUE, COMPENSATIONS_ONCE, HALF_DONE, STEPS_ONCE,
    WHAT_ENDED_IS_WHOLE,
};
use lab_kit::guide::Go::{Ask, Do, From, Judged, Lose, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Seen;
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Look::Named("undo order 1"),
    "Again no rider is available. The coordinator sends the compensation, “undo”.",
    "Press that message to lose it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("one-order&stock=1&riders=1"), Said("has done its step")],
        Look::Stage,
        "An order needs a dish and a rider, from two services: the participants. In a saga, each step is a local \
         transaction, which commits at once. The dish is taken.",
    ),
    Stop::new(
        &[Said("is confirmed")],
        Look::Stage,
        "The coordinator logs its progress and asks for the rider. One server leads all steps: this is \
         orchestration. That step succeeds too, \
         so the order is done.",
    ),
    Stop::new(
        &[
            From("one-order&riders=0&stock=1&at-once=2"),
            Said("has done its step"),
            Skip,
            Said("refuses"),
        ],
        Look::Stage,
        "Once more, but no rider is available. The last dish is already taken, so the order is \
         half done.",
    ),
    Stop::new(
        &[Said("is back")],
        Look::Stage,
        "A committed step cannot be rolled back. The coordinator sends a compensation instead: a \
         new step that puts the dish back.",
    ),
    Stop::new(
        &[
            From("one-order&riders=0&stock=1&at-once=2"),
            Said("has done its step"),
            Skip,
            Do("order ramen"),
            Said("no dish is available"),
        ],
        Look::Stage,
        "The price: a saga has no isolation, so others see a half-done order. A second customer finds the dish sold \
         out, though it is about to come back.",
    ),
    Stop::new(
        &[
            From("one-order&riders=0&stock=1&mistake=one-try"),
            Said("refuses"),
            Skip,
            Said("undo order 1 sent"),
            Touch(&GESTURE),
            Lose("undo order 1"),
        ],
        Look::Law(WHAT_ENDED_IS_WHOLE),
        "A compensation can also be lost. This coordinator sends it only once. The order stays \
         half done for ever.",
    ),
    Stop::new(
        &[
            Ask("The compensation was lost, so the dish stays taken for an order that has failed."),
            From("one-order&riders=0&stock=1"),
            Said("undo order 1 sent"),
            Skip,
            Lose("undo order 1"),
            Said("Order 1 is refused"),
        ],
        Look::Stage,
        "A correct coordinator resends the compensation until it is acknowledged. The compensation is idempotent: \
         a duplicate changes nothing. The dish is back.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "twice",
        title: "A step done twice",
        ask: "These participants do not recognise a resent request. Lose one message so that a step is done twice.",
        task: Task {
            from: "one-order&mistake=keyless",
            goals: &[Goal::Break(STEPS_ONCE)],
            may: &["!drop"],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "These participants do not recognise a resent request. A response is late, but no message is \
                  lost. Is a step done twice?",
            scene: "keyless",
            yes: Goal::Break(STEPS_ONCE),
            why: "The coordinator cannot tell a late response from a lost request, so it resends the request. The \
         participant does not recognise the duplicate, and takes a second dish.",
        }),
        hint: "The coordinator resends a request when no response comes. Was the step done by then?",
        why: "The coordinator cannot tell a lost request from a lost response. It must resend, so each step must \
              be idempotent.",
    },
    Challenge {
        key: "abandoned",
        title: "An abandoned dish",
        ask: "No rider is available, and compensations are sent only once. Lose one message so \
              that the dish never comes back.",
        task: Task {
            from: "one-order&riders=0&mistake=one-try",
            goals: &[Goal::Break(WHAT_ENDED_IS_WHOLE)],
            may: &["!drop"],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "Requests for steps are resent. Wait until the coordinator cancels the order.",
        why: "Nothing undoes a failed compensation. So the coordinator must resend it until it \
              succeeds.",
    },
    Challenge {
        key: "patient",
        title: "A slow step",
        ask: "This coordinator undoes an order that is only slow. Change one parameter so that the \
              order is done.",
        task: Task {
            from: "one-order&delay=200&give-up=350",
            goals: &[Goal::See(ALL_DONE), Goal::Keep(ALL_UNDONE)],
            may: &["give-up=", "retry=", "stock=", "riders="],
            moves: 1,
            steps: 200,
        },
        goal_texts: &[],
        guess: None,
        hint: "A request and its response take more than 400 ms together.",
        why: "A timeout does not mean that the step failed. A coordinator that gives up too soon undoes good orders.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "mistake=none",
        say: "Each server writes its progress to disk before it responds. So an order stays half \
              done only until the crashed server is back.",
        offer: "Try it without waiting for the disk",
        without: Stop::new(
            &[From("hasty"), Judged(WHAT_ENDED_IS_WHOLE)],
            Look::Law(WHAT_ENDED_IS_WHOLE),
            "The InventoryService responds before its step is on disk. Then it crashes. The order \
             counts as done, but no dish is taken.",
        ),
    },
    Safeguard {
        under: "",
        say: "This mistake does harm only at certain moments, and the crash missed them. The tab \
              Check tries every moment.",
        offer: "Show a fault at a bad moment",
        without: STORY[5],
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: WHAT_ENDED_IS_WHOLE, by: &[Seen(HALF_DONE), Seen(ALL_DONE), Seen(ALL_UNDONE)] },
    Tested { law: ANSWERS_ARE_TRUE, by: &[Seen(ALL_DONE), Seen(ALL_UNDONE)] },
    Tested { law: STEPS_ONCE, by: &[Seen("A participant recognises a resent request")] },
    Tested { law: COMPENSATIONS_ONCE, by: &[Seen("A participant recognises a resent request")] },
    Tested {
        law: "No dish or rider is lost or duplicated",
        by: &[Seen(ALL_DONE), Seen(ALL_UNDONE)],
    },
    Tested { law: "No rider has two orders at once", by: &[Seen(ALL_DONE)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(crate::shop::SCENARIO_PARAMS, &[Work::Count("committed")]),
    unlisted: &["abandoned"],
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "local transaction, compensation, orchestration, isolation, idempotent",
    ending: "Each step committed at once, and a compensation undid it when a later step failed. No \
             order waited for a lock, but a second order saw the first half done.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "by-hand",
        "fire-and-forget",
        "orchestrated",
        "one-order",
        "refused-for-nothing",
        "keyless",
        "one-try",
        "hasty",
        "no-tombstone",
        "forgetful",
    ],
    ..lesson::GUIDE
};
