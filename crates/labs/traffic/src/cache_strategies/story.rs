//! Story and challenges.

use super::lesson;
use super::params::CacheStrategies;
use super::properties::{AGREES, COHERENT, FRESH, HIT, KEPT, ONE_FETCH, SHARED, WAITS};
use lab_kit::guide::Go::{self, Ask, Clock, From, InjectFault, Reaches, Said, Skip, Touch};
use lab_kit::guide::Goal::{AtMost, Break, Keep};
use lab_kit::guide::Look::{Law, Stage};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;
use lab_kit::until;

/// A problem and its fix play by the same clock, so that a slow step is seen to be slow.
const RACE: Go = Clock(0.45);
const TRAFFIC: Go = Clock(0.7);

const GESTURE: Gesture = Gesture::press(
    Look::Named("Cache"),
    "Write-back is faster: the cache acknowledges at once, and writes the database later.",
    "Press the cache to crash it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("cache-aside"), Said("hit")],
        Stage,
        "The reader asks the cache for the price of tea, and misses. It reads version v1 from the database, and \
         stores a copy. The next read hits. This is cache-aside.",
    ),
    Stop::new(
        &[From("race"), RACE, Said("gets the stale")],
        Stage,
        "A writer writes v2, then deletes the cached key: cache invalidation. But a slow reader has already read \
         v1, and stores it \
         after the delete. The cache stays stale.",
    ),
    Stop::new(
        &[
            Ask(
                "A slow reader has stored the old v1. Every hit returns that stale value, although the database has v2.",
            ),
            From("lease"),
            RACE,
            Said("refuses"),
        ],
        Stage,
        "Now a miss gives the reader a lease: the right to store. The writer’s delete cancels the lease. The cache \
         refuses the old v1.",
    ),
    Stop::new(
        &[From("write-through"), Said("sends tea v2"), Skip, Said("v2 is acknowledged")],
        Stage,
        "With write-through, the writer talks only to the cache. The cache writes the database first, and then \
         acknowledges. Both now have v2.",
    ),
    Stop::new(
        &[From("write-back"), Said("v4 is acknowledged"), Touch(&GESTURE), InjectFault],
        Stage,
        "Write-back is faster: the cache acknowledges at once, and writes the database later. It crashes before \
         that. Three acknowledged writes are lost.",
    ),
    Stop::new(
        &[
            From("stampede"),
            Reaches("answered", 110.0),
            Skip,
            TRAFFIC,
            Said("expired"),
            Said("31 at once"),
        ],
        Stage,
        "A time to live (TTL) limits staleness. But tea gets 10 reads a second, and a fetch takes 3 s. When tea \
         expires, 31 reads fetch it at once: a stampede.",
    ),
    Stop::new(
        &[
            From("single-flight"),
            Reaches("answered", 350.0),
            Skip,
            TRAFFIC,
            until!(CacheStrategies, |state| state.requests.len() == 31),
        ],
        Stage,
        "With request coalescing, or single flight, only the first miss fetches. The other 30 reads wait for its \
         value. The database gets one \
         query instead of 31.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "make-it-stale",
        title: "Make it stale",
        ask: "Leave a stale value in the cache, with one read and one write of tea.",
        task: Task {
            from: "workload=manual",
            goals: &[Break(AGREES)],
            may: &["read", "write", "!fire"],
            moves: 6,
            steps: 12,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "A write overtakes a slow fetch. Does single flight keep the stale value out of the cache?",
            scene: "race&protection=single-flight",
            yes: Keep(AGREES),
            why: "Single flight only limits the number of fetches. The one fetch can still be overtaken by a write.",
        }),
        hint: "Read first. Write just after the database has answered, while v1 is on its way to the cache.",
        why: "The delete found nothing to delete. The stale value came after it, and nothing removes it.",
    },
    Challenge {
        key: "no-more-misses",
        title: "Stop the stampede",
        ask: "Tea expires again and again. Allow one fetch at a time, and at most 45 misses in the whole run.",
        task: Task {
            from: "stampede",
            goals: &[Keep(ONE_FETCH), AtMost("misses", 45.0)],
            may: &["strategy=", "protection="],
            moves: 2,
            steps: 300,
        },
        goal_texts: &["There are at most 45 misses"],
        guess: None,
        hint: "Single flight saves fetches, but its readers still miss. Fetch before the key expires.",
        why: "Single flight protects the empty cache at the start. After that, refresh-ahead renews tea in time.",
    },
    Challenge {
        key: "beat-the-lease",
        title: "Beat the lease",
        ask: "This cache has leases, but the writer deletes before it writes. Leave a stale value in the cache. \
              Pause, and press a travelling step to let it arrive first.",
        task: Task {
            from: "workload=manual&protection=lease&mistake=delete-first",
            goals: &[Break(AGREES)],
            may: &["read", "write", "!fire"],
            moves: 6,
            steps: 12,
        },
        goal_texts: &[],
        guess: None,
        hint: "Write, then read. Let the read reach the database before the write does.",
        why: "The reader got its lease after the delete, so nothing cancelled it. The delete must come last.",
    },
];

const LOSS: Stop = Stop::new(
    &[From("write-back"), Said("v4 is acknowledged"), InjectFault],
    Law(KEPT),
    "The write-back cache crashes before its flush. Three acknowledged writes are lost.",
);

pub(super) const TESTED: &[Tested] = &[
    Tested { law: KEPT, by: &[Counted("crashes", 1)] },
    Tested { law: ONE_FETCH, by: &[Seen(WAITS)] },
    Tested { law: FRESH, by: &[Seen(HIT)] },
    Tested { law: COHERENT, by: &[Seen(SHARED)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "workload keys rate writes arrivals fetch processors",
        &[Work::Count("answered")],
    ),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "cache-aside, write-through, write-back, cache invalidation, TTL",
    ending: "Cache and database cannot change in the same step. The order of their steps decides what can be stale, \
             and what a crash loses.",
    challenges: CHALLENGES,
    safeguards: &[
        Safeguard {
            under: "strategy=write-back",
            say: "The cache held no unsaved write at that instant.",
            offer: "Crash it before a flush",
            without: LOSS,
        },
        Safeguard {
            under: "",
            say: "The database gets each write before it is acknowledged. A crash only causes misses and \
                  failed requests.",
            offer: "Try it with write-back",
            without: LOSS,
        },
    ],
    paced: &["price"],
    ..lesson::GUIDE
};
