//! Story, things to try, and challenges.

use super::lesson;
use super::properties::{ENDS, ONCE, OWN, SOLD_OUT, TWO};
use super::rules::{OneSeat, Phase};
use lab_kit::guide::Go::{self, Do, From, Judged, Main, Rest, Said, Skip, Tab, Touch};
use lab_kit::guide::Look::{Figure, Law, Named, Stage};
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
    Stop::new(
        &[
            From("paused&pause=20&guard=token-on-write"),
            Said("gets token 2"),
            Said("free"),
            Skip,
            Said("rejects"),
            Main,
            ANSWERED,
        ],
        Stage,
        "Again, but each lock comes with a growing number, a fencing token. B writes with token 2, so the database rejects the late token 1 of A.",
    ),
    Stop::new(
        &[From("tokens"), Said("expires"), Skip, Judged(ONCE), Main, ANSWERED],
        Stage,
        "With a shorter pause, A writes while B still pays. Token 1 arrives before token 2, so both pass: sold twice again. No token was checked when B read the seat.",
    ),
    Stop::new(
        &[
            From("tokens&guard=only-if-free"),
            Said("B reads"),
            Skip,
            Said("rejects"),
            Main,
            ANSWERED,
        ],
        Stage,
        "The fix is a conditional write: the database sells a seat only if it is still free, in one step. Buyer A \
         gets the seat, and B gets a refund.",
    ),
];

pub(super) const TRIES: &[Stop] = &[
    Stop::new(
        &[From("tokens&guard=token-on-read-too"), Said("rejects")],
        Stage,
        "Here reads record their token too. Watch B's read raise the seat's token to 2, so that A's write is \
         rejected.",
    ),
    Stop::new(
        &[From("jump"), Judged(ONCE)],
        Named("Redis 3"),
        "This is Kleppmann's first counterexample to Redlock. One clock jumps. Watch both buyers get three of five \
         servers.",
    ),
    Stop::new(
        &[From("before&seats=1"), Said("checks its clock")],
        Named("Buyer A"),
        "This is Kleppmann's second counterexample: A pauses before it reads the responses. Watch Redlock's time \
         check catch this pause.",
    ),
    Stop::new(
        &[From("after&seats=1"), Judged(ONCE)],
        Law(ONCE),
        "Here A pauses after the time check. Watch Redlock sell the seat twice.",
    ),
    Stop::new(
        &[From("tokens&guard=only-if-free&mistake=blind-delete"), Judged(OWN)],
        Law(OWN),
        "A release does not compare the lock’s owner. Watch A resume and delete the lock of B.",
    ),
    Stop::new(
        &[From("key&mistake=no-expiry"), Said("B does not get"), Do("crash A")],
        Law(ENDS),
        "The lock has no TTL, and its holder crashes. Watch the seat stay locked for ever.",
    ),
    Stop::new(
        &[From("stadium&scope=block"), Rest],
        Figure("per_hour"),
        "Each block has a lock, instead of the whole stadium. Watch the sales: they double from 12 to 24 seats an \
         hour.",
    ),
    Stop::new(
        &[From("seats=1&punctual=on"), Tab("check")],
        Stage,
        "Here Check trusts timing. With 0 pauses it proves the plain lock safe. With 1 pause it finds a double \
         sale.",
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
    tries: &[
        "Reads record their token",
        "Redlock: a clock jumps",
        "Redlock: an early pause",
        "Redlock: a late pause",
        "Releasing another’s lock",
        "A lock without a TTL",
        "Smaller locks",
        "A proof that trusts timing",
    ],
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
    ending: "The lock expired during a pause, and two buyers believed that they held it. Only a check in the database sold the seat once.",
    tries: TRIES,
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
