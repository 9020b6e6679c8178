//! Story and challenges.

use super::lesson;
use super::model::{DONE, ONCE};
use lab_kit::guide::Go::{Ask, From, InjectFault, Judged, Lose, Said, Skip, Touch};
use lab_kit::guide::Goal::{AtMost, Break, Keep, See};
use lab_kit::guide::Look::{Law, Named};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Practice, Safeguard, Scenario, Stop, Task, Work,
};

const GESTURE: Gesture =
    Gesture::press(Named("ack"), "The acknowledgement is on its way.", "Press it to lose it.");

const STORY: &[Stop] = &[
    Stop::new(&[From("careless"), Said("sends")], Named("Client"), "The client sends a payment."),
    Stop::new(&[Said("charges")], Named("Server"), "The server charges it, and acknowledges."),
    Stop::new(
        &[Touch(&GESTURE), Lose("ack"), Said("sends")],
        Named("Client"),
        "The acknowledgement is lost. After its timeout, the client resends.",
    ),
    Stop::new(&[Judged(ONCE)], Law(ONCE), "The server charges the same payment again."),
    Stop::new(
        &[
            Ask("One payment was charged twice."),
            From("careful"),
            Said("charges"),
            Skip,
            Lose("ack"),
            Said("ignores"),
        ],
        Named("Server"),
        "This server remembers the payment’s id, and ignores the duplicate.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "twice",
        title: "Charge twice",
        ask: "Lose one message so that a payment is charged twice.",
        task: Task {
            from: "careless",
            goals: &[Break(ONCE)],
            may: &["!drop"],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Can a short timeout alone cause a second charge?",
            scene: "careless&timeout=500",
            yes: Break(ONCE),
            why: "The client resends before the acknowledgement arrives, and the server charges each copy.",
        }),
        hint: "Wait until the server has charged.",
        why: "Without the acknowledgement, the client must resend.",
    },
    Challenge {
        key: "once",
        title: "Charge once",
        ask: "The client is impatient. Change the server so that no payment is charged twice.",
        task: Task {
            from: "careless&timeout=500",
            goals: &[Keep(ONCE), See(DONE)],
            may: &["deduplicate="],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "Each payment has an id.",
        why: "The server recognises a resend by its id.",
    },
    Challenge {
        key: "frugal",
        title: "No needless resend",
        ask: "Make four payments with four requests.",
        task: Task {
            from: "careful&timeout=500",
            goals: &[AtMost("sent", 4.0), See(DONE)],
            may: &["timeout="],
            moves: 1,
            steps: 50,
        },
        goal_texts: &["At most 4 requests are sent"],
        guess: None,
        hint: "A message takes 400 ms.",
        why: "The acknowledgement arrives before the timeout.",
    },
];

pub(super) const PRACTICE: Practice =
    Practice { scenario: Scenario::new("payments", &[Work::Seen(DONE)]), ..Practice::NONE };

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "acknowledgement, timeout, idempotent, at least once, exactly once",
    ending: "Resends deliver each payment at least once. Its id makes the charge idempotent, so that happens exactly once.",
    challenges: CHALLENGES,
    safeguards: &[Safeguard {
        under: "deduplicate=on",
        say: "The server knows the id, and ignores the duplicate.",
        offer: "Try it without deduplication",
        without: Stop::new(
            &[From("careless"), Said("charges"), InjectFault, Judged(ONCE)],
            Law(ONCE),
            "The resend is charged too.",
        ),
    }],
    paced: &["careful", "careless"],
    ..lesson::GUIDE
};
