//! Story and challenges.

use super::lesson;
use super::properties::{ENDS, ONCE, OWN, SOLD_OUT, TWO};
use super::rules::{OneSeat, Phase};
use lab_kit::guide::Go::{self, Do, From, Judged, Main, Said, Touch};
use lab_kit::guide::Look::{Law, Named, Stage};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Marked, Seen};
use lab_kit::play::Tested;

/// Plays on until no buyer is releasing a lock.
const ANSWERED: Go =
    lab_kit::until!(OneSeat, |state| state.buyers.iter().all(|it| it.phase != Phase::Unlocking));

const GESTURE: Gesture = Gesture::press(
    Named("Buyer A: pays"),
    "Buyer A holds the lock, and pays. The lock expires after 10 seconds.",
    "Press buyer A to pause it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("paused&pause=20&cues="), Said("B does not get")],
        Stage,
        "Two buyers want the last seat. Buyer A gets a distributed lock from Redis, reads that the seat is free, and starts to pay. Buyer B must wait.",
    ),
    Stop::new(
        &[Touch(&GESTURE), Do("pause A"), Said("expires")],
        Stage,
        "Buyer A pauses. Redis cannot tell a pause from a crash. The lock is a lease: it expires after its time to \
         live (TTL) of 10 seconds.",
    ),
    Stop::new(
        &[Said("sold to buyer B"), Main, ANSWERED],
        Stage,
        "Buyer B gets the lock, reads that the seat is free, and buys it. B has done nothing wrong.",
    ),
    Stop::new(
        &[Judged(ONCE), Main, ANSWERED],
        Stage,
        "Buyer A resumes, still believes that it holds the lock, and writes. The seat is sold twice.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "sell-twice",
        title: "Sell a seat twice",
        ask: "With Redlock, a buyer needs the locks of three of five Redis servers. No buyer pauses. Disturb one Redis server so that the seat is sold twice.",
        task: Task {
            from: "jump&seats=1&payment=8&cues=",
            goals: &[Goal::Break(ONCE)],
            may: &["jump", "restart"],
            moves: 1,
            steps: 80,
        },
        goal_texts: &[],
        guess: None,
        hint: "Which server do both buyers reach? Act soon after A has its lock.",
        why: "The two majorities share only Redis 3. When that server loses its key, both buyers get three of \
              five. So Redlock keeps a crashed server down for one TTL. That does not help against a clock jump.",
    },
    Challenge {
        key: "save-the-seat",
        title: "Save the seat",
        ask: "Buyer A pauses under Redlock. Choose a check in the database that sells every seat once.",
        task: Task {
            from: "after",
            goals: &[Goal::Keep(ONCE), Goal::See(SOLD_OUT)],
            may: &["guard="],
            moves: 1,
            steps: 150,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Do five lock servers protect the seat from a pause during the payment?",
            scene: "after",
            yes: Goal::Keep(ONCE),
            why: "The lock expires on all five servers during the pause. Buyer B then gets a majority and buys, and A still writes afterwards.",
        }),
        hint: "Five independent servers share no counter.",
        why: "Redlock gives no fencing tokens. A conditional write needs none: the database checks and sells in one step.",
    },
    Challenge {
        key: "sell-all",
        title: "Sell all seats",
        ask: "Five buyers deadlock over pairs of seats. Change only the lock granularity, and sell all four seats.",
        task: Task {
            from: "crosswise",
            goals: &[Goal::AtLeast("sold", 4.0), Goal::Keep(ENDS)],
            may: &["scope="],
            moves: 1,
            steps: 150,
        },
        goal_texts: &["All 4 seats are sold"],
        guess: None,
        hint: "A deadlock needs buyers who hold one lock and wait for a second.",
        why: "One lock covers both seats, so no buyer waits while it holds a lock. Locking in a fixed order works too.",
    },
];

const fn shield(under: &'static str, say: &'static str) -> Safeguard {
    const PLAIN: Stop = Stop::new(
        &[From("paused"), Judged(ONCE)],
        Law(ONCE),
        "The lock expires during the pause, and the database checks nothing.",
    );
    Safeguard { under, say, offer: "Try one seat with only an expiring lock", without: PLAIN }
}

pub(super) const TESTED: &[Tested] = &[
    Tested { law: ONCE, by: &[Counted("sold", 1), Marked("is sold to")] },
    Tested { law: OWN, by: &[Seen(TWO), Marked("expires at")] },
    Tested { law: ENDS, by: &[Marked("crashes"), Marked("expires at")] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "pause buyers seats payment pausing gap partitioned punctual wants=same-seat \
     wants=different-seats",
        &[Work::Count("sold")],
    ),
    unlisted: &["save-the-seat"],
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "distributed lock, lease, TTL, fencing token, conditional write",
    ending: "The lock expired during a pause, and two buyers believed that they held it. Both paid for the same seat, and both got a ticket.",
    challenges: CHALLENGES,
    safeguards: &[
        shield(
            "lock=row",
            "A row lock does not expire. Other buyers wait until the pause is over.",
        ),
        shield("wants=different-seats", "No other buyer wants this seat."),
        shield(
            "guard=only-if-free",
            "The database sells a seat only if it is free. The second write is rejected.",
        ),
        shield(
            "guard=token-on-read-too",
            "The next buyer's read raises the seat's token. The old token is rejected.",
        ),
        Safeguard {
            under: "guard=token-on-write",
            say: "If the next buyer writes first, the database rejects the older token.",
            offer: "Try a shorter pause",
            without: Stop::new(
                &[From("tokens"), Judged(ONCE)],
                Law(ONCE),
                "Both writes arrive in token order.",
            ),
        },
        shield("", "No second buyer got the lock and read this seat during the pause."),
    ],
    paced: &[
        "buy",
        "paused",
        "tokens",
        "blind-delete",
        "row",
        "cron",
        "jump",
        "before",
        "after",
        "race",
        "crosswise",
        "stadium",
    ],
    ..lesson::GUIDE
};
