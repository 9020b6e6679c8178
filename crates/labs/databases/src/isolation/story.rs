//! Story and challenges.

use super::lesson;
use super::properties::{
    ALL_COMMIT, DEADLOCK, NO_DIRTY_READ, NO_LOST_UPDATE, NO_PHANTOM, OLD_VERSION, REFUSED,
    REPEATABLE, SERIAL, WAITS,
};
use lab_kit::guide::Go::{self, Ask, From, InjectFault, Said, Skip, Touch};
use lab_kit::guide::Goal::{Break, Keep, See};
use lab_kit::guide::Look::{Law, Stage, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Seen;
use lab_kit::play::Tested;

const BEGIN: Go = Said("a round begins");
const END: Go = Said("the round ends");

const GESTURE: Gesture = Gesture::press(
    Look::Named("Run Bob"),
    "Each cook has a snapshot, and sees the other on duty. Ann leaves, and commits.",
    "Press Bob’s column, and he commits too.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("cooks"), BEGIN, Skip, END],
        Stage,
        "One cook must stay on duty. Ann checks, and leaves. Then Bob checks, and stays. Transactions \
         that run one after the other, in a serial order, are safe.",
    ),
    Stop::new(
        &[From("dirty-read"), BEGIN, Skip, END],
        Stage,
        "For speed, databases let transactions overlap. At read uncommitted, Bob reads 150 before Ann \
         commits. Ann rolls back: Bob has made a dirty read.",
    ),
    Stop::new(
        &[From("lost-update"), BEGIN, Skip, END],
        Stage,
        "Read committed prevents that. But Ann and Bob both read 100. Bob writes 120, and Ann \
         overwrites it with 130. Bob’s payment is a lost update.",
    ),
    Stop::new(
        &[
            Ask(
                "At read committed, two payments read the same balance, and the second write erases the first payment.",
            ),
            From("snapshot"),
            BEGIN,
            Skip,
            END,
        ],
        Stage,
        "Snapshot isolation keeps old versions of rows (MVCC). Bob moves 40 between Ann’s two reads. Ann \
         still sees the old y, so her 50 and 50 add up to the true 100.",
    ),
    Stop::new(
        &[From("write-skew"), BEGIN, Skip, Touch(&GESTURE), END],
        Stage,
        "Snapshots are not enough. Each cook sees the other on duty. They write different rows, so \
         both commit. This is write skew.",
    ),
    Stop::new(
        &[From("serializable"), BEGIN, Skip, END],
        Stage,
        "At serializable, the database notices that each cook read a row that the other changed. It aborts Bob’s \
         transaction. One cook stays.",
    ),
    Stop::new(
        &[From("write-skew"), END, Skip],
        Topic("levels"),
        "Wrong results are called anomalies. Trying every order shows which isolation level allows which. Beware: \
         PostgreSQL’s “repeatable read” is the snapshot level here.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "empty-kitchen",
        title: "Empty the kitchen",
        ask: "Press a column to run its next statement. Make both cooks leave.",
        task: Task {
            from: "cooks",
            goals: &[Break(SERIAL)],
            may: &["run-", "!fire"],
            moves: 9,
            steps: 10,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Both cooks read before either one writes. Does snapshot isolation stop one of them?",
            scene: "write-skew",
            yes: Keep(SERIAL),
            why: "Snapshot isolation aborts a transaction only if two write the same row. The cooks write different rows.",
        }),
        hint: "Let Bob read before Ann commits.",
        why: "Each cook’s snapshot shows the other on duty. They write different rows, so nothing conflicts.",
    },
    Challenge {
        key: "keep-both",
        title: "Keep both payments",
        ask: "Make both payments count. Neither transaction may be aborted.",
        task: Task {
            from: "lost-update",
            goals: &[Keep(NO_LOST_UPDATE), See(ALL_COMMIT)],
            may: &["level=", "engine=", "reads="],
            moves: 2,
            steps: 8,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Does repeatable read prevent this lost update in MySQL’s InnoDB?",
            scene: "lost-update&level=repeatable-read&engine=innodb",
            yes: Keep(NO_LOST_UPDATE),
            why: "InnoDB reads from a snapshot, but writes to the newest row. It does not check whether that \
         row has changed.",
        }),
        hint: "A higher level aborts one of them. Make the second reader wait instead.",
        why: "SELECT … FOR UPDATE locks the row. Bob waits until Ann commits, and then reads her value.",
    },
    Challenge {
        key: "impossible-report",
        title: "An impossible report",
        ask: "Ann pays in 20. Cleo takes out 10, and pays a fee if the money is short. Make Bob’s report \
              show Ann’s 20 and no withdrawal, while Cleo still pays the fee.",
        task: Task {
            from: "read-only-anomaly&order=serial",
            goals: &[Break(SERIAL)],
            may: &["run-", "!fire"],
            moves: 10,
            steps: 11,
        },
        goal_texts: &[],
        guess: None,
        hint: "Cleo must miss Ann’s payment. Bob must see that payment, and miss Cleo’s.",
        why: "Cleo paid the fee, so she came before Ann. Bob saw Ann’s payment without Cleo’s, so \
              Ann came before Cleo. Both cannot be true.",
    },
];

const WRITE_SKEW: Stop = Stop::new(
    &[From("cooks"), InjectFault, END],
    Law(SERIAL),
    "Under snapshot isolation both cooks commit, and no cook is on duty.",
);

pub(super) const TESTED: &[Tested] = &[
    Tested { law: SERIAL, by: &[Seen(WAITS), Seen(DEADLOCK), Seen(REFUSED), Seen(OLD_VERSION)] },
    Tested { law: NO_DIRTY_READ, by: &[Seen(WAITS), Seen(OLD_VERSION)] },
    Tested { law: REPEATABLE, by: &[Seen(WAITS), Seen(OLD_VERSION)] },
    Tested { law: NO_PHANTOM, by: &[Seen(WAITS), Seen(OLD_VERSION)] },
    Tested { law: NO_LOST_UPDATE, by: &[Seen(WAITS), Seen(REFUSED)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(super::user_program::WORKLOAD, &[Work::Count("commits")]),
    unlisted: &["keep-both"],
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "dirty read, lost update, snapshot isolation, write skew, serializable",
    ending: "Overlapping transactions read stale or uncommitted rows. Each level prevents some of \
             that, and pays with waits or aborts.",
    challenges: CHALLENGES,
    safeguards: &[
        Safeguard {
            under: "level=serializable",
            say: "At serializable no order goes wrong. The database makes a transaction wait, or aborts it.",
            offer: "Try it under snapshot isolation",
            without: WRITE_SKEW,
        },
        Safeguard {
            under: "",
            say: "No order of these statements gives a wrong result at this level. Other transactions can.",
            offer: "Try the two cooks",
            without: WRITE_SKEW,
        },
    ],
    paced: &[],
    ..lesson::GUIDE
};
