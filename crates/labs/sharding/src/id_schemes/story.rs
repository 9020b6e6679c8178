//! Story and challenges.

use super::lesson;
use super::properties::{COUNTER, DATED, LEASES, RANDOM, SNOWFLAKE, STRIDE};
use lab_kit::guide::Go::{Ask, Clock, Do, From, Judged, Main, Rest, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Counted;
use lab_kit::play::Tested;

const FORGETS: Stop = Stop::new(
    &[From("forgetful-counter"), Judged(COUNTER)],
    Look::Law(COUNTER),
    "The counter gives the number 1, crashes and forgets it. After the restart it gives 1 again.",
);

/// No request comes by itself, and a round trip takes 600 ms.
const BY_HAND: &str = "request-every=0&repair=0&network=270&seed=3";

/// The speed at which waits are shown, so that equal waits take equally long.
const SLOW_MOTION: f64 = 0.3;

const GESTURE: Gesture = Gesture::press(
    Look::Named("Stride by shard"),
    "Two databases, the shards, count in steps of 2. What if a third one joins?",
    "Press “Stride by shard” to add it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("request-every=0&repair=0&network=220&seed=3"),
            Do("request 1"),
            Rest,
            Do("request 2"),
            Rest,
            Do("request 3"),
            Rest,
            Do("request 1"),
            Rest,
            Skip,
            Do("request 2"),
        ],
        Look::Topic("made"),
        "Five new rows each need an id, their primary key. A server, the writer, gives each row three kinds \
         of id to compare: a UUIDv4, a UUIDv7 and a Snowflake id.",
    ),
    Stop::new(
        &[
            Ask(
                "The rows could also take their ids from a central counter. But when its server crashes, no row gets an id.",
            ),
            Rest,
            Skip,
        ],
        Look::Topic("sorted"),
        "The writer makes all three alone. An index sorts rows by id, which shuffles the random UUIDv4s. UUIDv7s \
         and Snowflake ids begin with the time, and keep their order.",
    ),
    Stop::new(
        &[Do("set-back 2"), Skip, Do("request 2"), Main, Said("Snowflake*after")],
        Look::Topic("sorted"),
        "That order depends on clocks. A writer’s clock is set back, so its next UUIDv7 sorts \
         before older ones. Its Snowflake id waits for the clock.",
    ),
    Stop::new(
        &[
            From(BY_HAND),
            Clock(SLOW_MOTION),
            Do("request 1"),
            Rest,
            Do("request 1"),
            Rest,
            Do("request 1"),
            Rest,
        ],
        Look::Topic("servers"),
        "A central counter, like a database’s auto-increment, adds a round trip to every request. With leased \
         ranges, writer 1 fetches five numbers at once, and waits only once.",
    ),
    Stop::new(
        &[
            Touch(&GESTURE),
            Do("add-shard in-a-hurry"),
            Do("request 2"),
            Clock(SLOW_MOTION),
            Judged(STRIDE),
        ],
        Look::Topic("servers"),
        "Shards are databases that count with a stride: one odd, one even. A third \
         shard joins in a hurry, and gives the number 3 again: a collision.",
    ),
    Stop::new(
        &[
            From(BY_HAND),
            Do("request 1"),
            Rest,
            Do("request 1"),
            Rest,
            Skip,
            Do("crash centre"),
            Do("request 1"),
            Clock(2.0 * SLOW_MOTION),
            Said("Central counter*no id"),
        ],
        Look::Named("Central counter"),
        "The counter is a single point of failure: its server crashes, and request 3 gets no id. Writer 1 still \
         has leased numbers. The other four schemes do not need that server.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "forget-a-number",
        title: "Overlapping ranges",
        ask: "One server here keeps its numbers in memory only. Crash one server so that two \
              leased ranges overlap.",
        task: Task {
            from: "fair-weather&keeps=in-memory&repair=1500",
            goals: &[Goal::Break(LEASES)],
            may: &["crash"],
            moves: 1,
            steps: 1_000,
        },
        goal_texts: &[],
        guess: None,
        hint: "Wait until a range has been leased. Which server knows where the next range begins?",
        why: "The central server restarts at 1 and leases the same numbers again. It must write \
              each lease to disk before it answers.",
    },
    Challenge {
        key: "outlast-the-crash",
        title: "Outlast the crash",
        ask: "The central server will be down for 20 seconds. Change one parameter so that leased \
              ranges fail no request.",
        task: Task {
            from: "centre-crashes&repair=20000",
            goals: &[Goal::AtMost("leases_failed", 0.0)],
            may: &["range=", "prefetch=", "time-out="],
            moves: 1,
            steps: 500,
        },
        goal_texts: &["No request for a leased id fails"],
        guess: Some(Guess {
            ask: "Writers lease five numbers at a time and prefetch. Does that carry them \
                  through 20 seconds without the central server?",
            scene: "centre-crashes&repair=20000&prefetch=on",
            yes: Goal::AtMost("leases_failed", 0.0),
            why: "A writer holds fewer than ten numbers, and needs about one a second. Its numbers run out \
         long before the central server is back.",
        }),
        hint: "Each writer needs about one number a second.",
        why: "A range must last as long as the outage. The price is a larger gap when a writer \
              crashes.",
    },
    Challenge {
        key: "hide-the-trip",
        title: "Hide the round trip",
        ask: "With ranges of five numbers, the mean latency is 68 ms. Bring that below 25 \
              ms, without larger ranges.",
        task: Task {
            from: "fair-weather",
            goals: &[Goal::AtMost("leases_mean", 25.0)],
            may: &["service=", "prefetch=", "shards=", "time-out="],
            moves: 1,
            steps: 500,
        },
        goal_texts: &["The mean latency is at most 25 ms"],
        guess: None,
        hint: "A request waits only when its writer’s range is empty.",
        why: "The writer fetches the next range while it still has numbers. The round trip still \
              happens, but few requests wait for it.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "keeps=on-disk",
        say: "Requests may wait or fail, but no id is given twice. The servers keep their numbers \
              on disk and continue from there.",
        offer: "Keep the counter in memory",
        without: FORGETS,
    },
    Safeguard {
        under: "",
        say: "The counter forgets its number in a crash. That shows only when it has given an id, \
              is back, and is asked again.",
        offer: "Restart it and ask again",
        without: FORGETS,
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: COUNTER, by: &[Counted("counter", 2)] },
    Tested { law: LEASES, by: &[Counted("leases", 2)] },
    Tested { law: STRIDE, by: &[Counted("stride", 2)] },
    Tested { law: RANDOM, by: &[Counted("v4", 2)] },
    Tested { law: DATED, by: &[Counted("v7", 2)] },
    Tested { law: SNOWFLAKE, by: &[Counted("snowflake", 2)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "writers request-every network service skew set-back repair",
        &[
            Work::Count("counter"),
            Work::Count("leases"),
            Work::Count("stride"),
            Work::Count("snowflake"),
        ],
    ),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "primary key, UUIDv4, UUIDv7, auto-increment, collision",
    ending: "Every scheme paid something. The counter needs a round trip, ranges lose the exact \
             order, and strides resist growth. UUIDs are long, and ids by time trust clocks.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "fair-weather",
        "forgetful-counter",
        "hurried-shard",
        "forgetful-worker",
        "two-random-bits",
        "by-hand",
    ],
    ..lesson::GUIDE
};
