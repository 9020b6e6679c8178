//! Story and challenges.

use super::lesson;
use super::properties::{ALL_COMMIT, ALONE, CLEAN, DEADLOCK, RESTARTS, SERIAL, VALID, WAITS};
use lab_kit::guide::Go::{
    self, Clock, Events, From, InjectFault, Main, Reaches, Said, Skip, Touch,
};
use lab_kit::guide::Goal::{AtLeast, Break, See};
use lab_kit::guide::Look::{Figure, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

const END: Go = Said("all transactions have committed");

const GESTURE: Gesture = Gesture::press(
    Look::Named("Bob"),
    "Ann holds a lock on x, and Bob holds one on y. Ann needs y too, so she waits.",
    "Press Bob to let him ask for x.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("readers"), Said("Bob waits")],
        Topic("one-row"),
        "A transaction locks each row before it uses it. The readers Ann and Cleo hold shared locks together. \
         The writer Bob needs an exclusive lock, so he waits.",
    ),
    Stop::new(
        &[From("not-two-phase"), Said("Ann reads version 1 of y"), Main, END],
        Topic("early-release"),
        "Can a transaction release a lock sooner? Ann releases x before she locks y. She reads x before Bob’s write, \
         and y after it. No serial order gives that.",
    ),
    Stop::new(
        &[From("not-two-phase&release=after-last-lock"), END],
        Topic("two-phase"),
        "Two-phase locking (2PL) stops that. A growing phase takes all locks, and then a shrinking phase releases \
         them. Ann now reads both rows before Bob writes them.",
    ),
    Stop::new(
        &[
            From("deadlock"),
            Touch(&GESTURE),
            Said("Bob waits"),
            Main,
            Said("youngest in a deadlock"),
        ],
        Topic("deadlock"),
        "Strict 2PL holds every lock until the commit. Here Ann waits for Bob, and Bob for Ann: a deadlock. The \
         waits-for graph has a cycle, so Bob is aborted.",
    ),
    Stop::new(
        &[From("livelock"), Clock(0.7), Reaches("aborts", 6.0), Said("Bob has rolled back")],
        Topic("no-wait"),
        "With no-wait, a refused lock aborts the transaction. Both abort, start over at once, and collide again, for \
         ever. This is a livelock. A random backoff ends it.",
    ),
    Stop::new(
        &[
            From("optimistic"),
            Clock(0.7),
            Said("Bob begins to validate"),
            Events,
            Said("Bob fails validation"),
            Main,
            Said("Bob has rolled back"),
        ],
        Topic("optimistic"),
        "Optimistic concurrency control takes no locks: read, compute, validate, write. Ann validates first, and \
         writes. Bob’s rows have changed, so he must start over.",
    ),
    Stop::new(
        &[From("thrashing"), Reaches("aborts", 50.0), Skip],
        Topic("throughput"),
        "Compare the throughput, in commits a second. With one CPU locks win, because restarts waste its time. \
         With unlimited CPUs and high concurrency, optimistic control wins.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "dirty-read",
        title: "A dirty read",
        ask: "These locks are two-phase, but not strict. Abort a transaction after the other has read its write.",
        task: Task {
            from: "shrinking",
            goals: &[Break(CLEAN)],
            may: &["abort-", "step-", "!fire"],
            moves: 8,
            steps: 10,
        },
        goal_texts: &[],
        guess: None,
        hint: "Wait until Ann has released x, and Bob has it. Abort Ann before she commits.",
        why: "Bob has built on a version that never counted, so he would have to abort too. Strict 2PL prevents \
              such a cascade: it keeps x locked until Ann has committed or rolled back.",
    },
    Challenge {
        key: "hidden-deadlock",
        title: "A hidden deadlock",
        ask: "No lock manager sees this deadlock. Keep the three managers, and make all three transactions commit.",
        task: Task {
            from: "three-managers",
            goals: &[See(ALL_COMMIT)],
            may: &["deadlocks="],
            moves: 1,
            steps: 60,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Each site looks for cycles among its own waits, again and again. Do the transactions ever commit?",
            scene: "three-managers",
            yes: See(ALL_COMMIT),
            why: "Each row has its lock at another site. So each site sees one wait, and one wait is no cycle.",
        }),
        hint: "Choose a fix that needs no graph.",
        why: "A timeout, an age or a lock order can be judged at one site. Only a cycle needs the waits of all sites.",
    },
    Challenge {
        key: "thrashing",
        title: "Stop the thrashing",
        ask: "200 users get few commits, although CPUs are unlimited. Keep the locks and their graph, and reach 30 \
              commits a second.",
        task: Task {
            from: "thrashing",
            goals: &[AtLeast("throughput", 30.0)],
            may: &["transactions="],
            moves: 1,
            steps: 4_000,
        },
        goal_texts: &["At least 30 commits a second"],
        guess: Some(Guess {
            ask: "With 10 transactions at once, locks give about 19 commits a second. Do 200 at once give more?",
            scene: "thrashing",
            yes: AtLeast("throughput", 19.0),
            why: "Most of the 200 wait, and keep their locks while they wait. This collapse is called thrashing.",
        }),
        hint: "A waiting transaction keeps its locks, and so makes others wait. Let fewer in at once.",
        why: "This is admission control. A transaction that is not yet admitted holds no lock, and blocks no other \
              transaction.",
    },
];

const STUCK: Stop = Stop::new(
    &[
        From("deadlock&workload=same-order&mistake=ignore-deadlocks"),
        Said("of y"),
        InjectFault,
        Skip,
        Said("Bob waits"),
    ],
    Figure("commits"),
    "Without a fix for deadlocks, Ann and Bob wait for each other for ever.",
);

pub(super) const TESTED: &[Tested] = &[
    Tested { law: ALONE, by: &[Seen(WAITS)] },
    Tested { law: SERIAL, by: &[Counted("commits", 2)] },
    Tested { law: CLEAN, by: &[Counted("aborts", 1), Seen(DEADLOCK)] },
    Tested { law: VALID, by: &[Seen(ALL_COMMIT), Seen(RESTARTS)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("workload cpus rows size", &[Work::Count("commits")]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "two-phase locking, exclusive lock, deadlock, waits-for graph, optimistic concurrency control",
    ending: "Locks are pessimistic: they make a transaction wait, and waits can deadlock or pile up. Optimistic \
             control makes it start over, \
             which wastes work. So locks suit busy CPUs, and optimistic control suits idle ones.",
    challenges: CHALLENGES,
    safeguards: &[
        Safeguard {
            under: "control=optimistic",
            say: "No transaction holds a lock, so there is no deadlock. Validation makes the later transaction start \
                  over.",
            offer: "Try locks without a fix for deadlocks",
            without: STUCK,
        },
        Safeguard {
            under: "control=no-wait",
            say: "No transaction waits, so there is no deadlock. Without a backoff the restarts can collide for ever.",
            offer: "Try waiting without a fix for deadlocks",
            without: STUCK,
        },
        Safeguard {
            under: "mistake=none",
            say: "Opposite orders can lead into a deadlock. The fix under Deadlocks ends it, or keeps the cycle from \
                  forming.",
            offer: "Try it without a fix",
            without: STUCK,
        },
        Safeguard {
            under: "",
            say: "A deadlock damages no data. Only Check can judge whether the transactions can still finish.",
            offer: "Try a deadlock that never ends",
            without: STUCK,
        },
    ],
    paced: &[],
    ..lesson::GUIDE
};
