//! Story and challenges.

use super::lesson;
use super::properties::{
    ATOMIC, CONSISTENT, COVERED, CUT_OFF, DURABLE, INTACT, ISOLATED, ONCE, REDOES, REFUSES, WAITS,
};
use lab_kit::guide::Go::{self, Ask, Do, From, InjectFault, Main, Said, Skip, Touch};
use lab_kit::guide::Goal::{AtLeast, Break, Keep, See};
use lab_kit::guide::Look::{self, Law, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

const OPENS: Go = Said("the database opens");
const CONFIRMED: Go = Said("confirmed");
const STORED: Go = Said("fsync has stored");
const CUT: Go = Said("the power fails");

/// The picture that shows the write cache only while it is in use.
const PLAIN: Look = Topic("plain");

const GESTURE: Gesture = Gesture::press(
    Look::Named("Pull the plug"),
    "The transfer is confirmed, but the new balances are only in memory. Does it survive a power cut?",
    "Pull the plug.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("with-log&log=off"), STORED, Said("gives"), Do("cut-lose")],
        PLAIN,
        "Ann pays Bob 10. Each balance has its own page, and the disk stores one page at a time. The power \
         fails after Ann’s page: 10 are gone.",
    ),
    Stop::new(
        &[
            Ask(
                "A transfer changes two pages. A power cut between their two writes leaves the transfer half done.",
            ),
            From("with-log"),
            Said("calls fsync"),
        ],
        PLAIN,
        "A write-ahead log prevents that. The database first logs both changes, then a commit record. \
         The system call fsync forces them from the write cache to the disk.",
    ),
    Stop::new(
        &[CONFIRMED],
        PLAIN,
        "When fsync returns, the database confirms the transfer. The pages on the disk are still old. \
         “Committed” means that the log has it.",
    ),
    Stop::new(
        &[Touch(&GESTURE), Do("cut-lose"), Said("redo ends")],
        PLAIN,
        "The power fails, and the memory is lost. Recovery reads the old pages, and redoes the records. \
         The transfer is back: durability, the D of ACID.",
    ),
    Stop::new(
        &[From("atomicity"), CUT, Skip, Said("undo takes")],
        PLAIN,
        "Here Ann’s page reached the disk in the middle of transfer 2, then the power failed. Recovery finds \
         no commit, and logs +10 to undo the −10: atomicity, the A.",
    ),
    Stop::new(
        &[From("with-log"), Said("transfer 2 is confirmed"), Skip, Said("the checkpoint ends")],
        PLAIN,
        "A long log makes recovery slow. So a checkpoint flushes the dirty pages. Recovery can then \
         skip all earlier records, and the log can drop them.",
    ),
    Stop::new(
        &[From("fsync-later"), CUT, Main, OPENS],
        PLAIN,
        "Each fsync takes time. This database confirms first, and syncs later: asynchronous commit. It is faster, \
         but the \
         power cut loses two confirmed transfers.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "half-done",
        title: "Make money disappear",
        ask: "This database has no log. Pull the plug so that money disappears.",
        task: Task {
            from: "with-log&log=off",
            goals: &[Break(ATOMIC)],
            may: &["cut"],
            moves: 1,
            steps: 60,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Without a log, the database syncs each page at once. Does that keep a transfer whole?",
            scene: "no-log",
            yes: Keep(ATOMIC),
            why: "Fsync makes one write durable. It cannot make two writes happen together.",
        }),
        hint: "Step until the disk has Ann’s new page, and Bob’s page is not written yet.",
        why: "Two pages need two writes, and the power can fail between them. One commit record needs only one.",
    },
    Challenge {
        key: "fast-and-safe",
        title: "Fast and safe",
        ask: "The power fails at random. Confirm at least 150 commits a second, and lose none of them.",
        task: Task {
            from: "commits-at-risk&checkpoint-every=64&cut-every=1000",
            goals: &[Keep(DURABLE), AtLeast("commit_rate", 150.0)],
            may: &["fsync=", "group-size="],
            moves: 2,
            steps: 3_000,
        },
        goal_texts: &["At least 150 commits a second"],
        guess: Some(Guess {
            ask: "A database confirms before fsync. Can a power cut leave a transfer half done?",
            scene: "commits-at-risk",
            yes: Break(ATOMIC),
            why: "The log is still synced before any page. A power cut loses the latest transfers, each as a whole.",
        }),
        hint: "Each commit must wait for an fsync, but not for its own.",
        why: "With group commit, several commits share one fsync. No client is misled. Here each commit also \
              waits until its group is full.",
    },
    Challenge {
        key: "pay-twice",
        title: "Pay twice",
        ask: "This redo does not check which records a page has. Pull the plug twice, so that \
              recovery applies a change twice.",
        task: Task {
            from: "with-log&mistake=no-page-lsn&checkpoint-every=100",
            goals: &[Break(ONCE), See(CUT_OFF)],
            may: &["cut"],
            moves: 2,
            steps: 150,
        },
        goal_texts: &[],
        guess: None,
        hint: "Recovery ends with a checkpoint. Pull the plug after its fsync, before its mark moves.",
        why: "The stored pages have the changes, but the log still lists them. Only a page’s LSN, the number of \
              its last record, tells redo that.",
    },
];

const WITHOUT_LOG: Stop = Stop::new(
    &[From("with-log&log=off"), STORED, InjectFault, OPENS],
    Law(ATOMIC),
    "Without the log, Ann’s page is stored and Bob’s is not. No record says what is missing.",
);

pub(super) const TESTED: &[Tested] = &[
    Tested { law: ATOMIC, by: &[Counted("cuts", 1)] },
    Tested { law: CONSISTENT, by: &[Seen(REFUSES)] },
    Tested { law: ISOLATED, by: &[Seen(WAITS)] },
    Tested { law: DURABLE, by: &[Counted("cuts", 1)] },
    Tested { law: ONCE, by: &[Seen(REDOES)] },
    Tested { law: COVERED, by: &[Counted("cuts", 1)] },
    Tested { law: INTACT, by: &[Counted("cuts", 1)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("transfers cut-every torn-pages fsync-time", &[Work::Count("commits")]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "write-ahead log, fsync, durability, atomicity, checkpoint",
    ending: "A synced commit record made the transfer durable, and the log made it atomic. In Play, presets \
             show the C and the I of ACID.",
    challenges: CHALLENGES,
    safeguards: &[
        Safeguard {
            under: "log=on&fsync=each-commit&disk=reorders&mistake=none&page-images=on",
            say: "The log protects the transfers. Recovery redoes what was committed, and undoes the rest.",
            offer: "Try it without the log",
            without: WITHOUT_LOG,
        },
        Safeguard {
            under: "",
            say: "This power cut has violated no property so far. Check tries a power cut at every moment.",
            offer: "See a harmful power cut",
            without: WITHOUT_LOG,
        },
    ],
    paced: &[
        "by-hand",
        "in-place",
        "with-log",
        "no-log",
        "atomicity",
        "consistency",
        "isolation",
        "durability",
        "no-read-lock",
        "group-commit",
        "fsync-later",
        "lying-disk",
        "fsync-error",
        "page-before-log",
        "torn-page",
        "recovery-cut-off",
        "wrong-end",
        "wal-reset",
    ],
    ..lesson::GUIDE
};
