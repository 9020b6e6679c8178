//! Story and challenges.

use super::lesson;
use super::properties::{AGAIN, ENDS, KEPT, ORDERED, SECOND, TAKEN_OVER};
use lab_kit::guide::Go::{Ask, Clock, Do, Events, From, Judged, Main, Rest, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Look::Named("C2"),
    "This is a new run. C2 has processed ann #2, but its commit is not stored yet.",
    "Press C2 to crash it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("publish&consumers=1"),
            Do("publish ann"),
            Do("publish ben"),
            Do("publish dan"),
            Do("publish ann"),
            Said("fetches"),
        ],
        Look::Stage,
        "A producer publishes orders to a topic. The hash of the key, here the customer, picks one of three \
         partitions. Each is a log, and an offset is a position in it.",
    ),
    Stop::new(
        &[Said("commits"), Main, Said("commits"), Said("fetches")],
        Look::Stage,
        "C1, a consumer for billing, reads messages. It commits an offset to record its progress. Reading deletes \
         nothing. What lies after that offset is the consumer lag.",
    ),
    Stop::new(
        &[Rest, Skip, Do("join billing"), Rest, Do("join billing"), Rest, Do("join billing"), Rest],
        Look::Named("C4"),
        "More consumers join the consumer group billing. Each time, a rebalance gives every partition to exactly \
         one of them. So the fourth consumer is idle.",
    ),
    Stop::new(
        &[
            Do("subscribe"),
            Said("in audit"),
            Main,
            Said("commits"),
            Said("commits"),
            Said("fetches"),
        ],
        Look::Stage,
        "A second group, audit, has its own offsets. It starts at offset 0 here, and reads the same messages. \
         The offsets of billing do not move.",
    ),
    Stop::new(
        // The crash follows a first commit. Before that, Kafka's default would skip to the end of the log.
        &[
            Ask(
                "Suppose that each consumer commits as soon as it fetches. After a crash, its group can skip a message.",
            ),
            From("publish"),
            Do("publish ann"),
            Rest,
            Skip,
            Do("publish ann"),
            Said("processes ann #2"),
            Touch(&GESTURE),
            Do("crash 2"),
        ],
        Look::Named("C2"),
        "In a new run, C2 crashes before it commits, so the committed offset stays 1. The broker only misses \
         heartbeats. Until the session timeout, partition 2 has no reader.",
    ),
    Stop::new(
        &[Clock(2.0), Said("times out"), Events, Judged(AGAIN), Main, Rest],
        Look::Stage,
        "After the timeout, a rebalance gives partition 2 to C1. It starts at the committed offset, and processes \
         ann #2 again. Nothing is lost: delivery is at least once.",
    ),
    Stop::new(
        &[
            From("publish&mistake=commit-first"),
            Do("publish ann"),
            Rest,
            Skip,
            Do("publish ann"),
            Said("commits offset 2"),
            Do("crash 2"),
            Main,
            Clock(3.0),
            Rest,
        ],
        Look::Stage,
        "In another run, C2 commits before the work, and crashes. C1 takes over at offset 2, so billing never \
         processes ann #2. Delivery is at most once.",
    ),
];

/// Three consumers, who would need to be 3.6.
const BEHIND: &str = "consumers=3&keys=12&interval=500&work=1800&wire=0&messages=200&seed=1";

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "duplicates",
        title: "Three duplicates",
        ask: "These consumers commit once for a batch of up to three messages. Crash one consumer so that three \
              messages are processed twice.",
        task: Task {
            from: "batch=3&keys=1&interval=400&messages=7&seed=1",
            goals: &[Goal::AtLeast("repeated", 3.0)],
            may: &["crash"],
            moves: 1,
            steps: 50,
        },
        goal_texts: &["At least 3 messages are processed again"],
        guess: None,
        hint: "Go step by step. Wait until C2 has processed a full batch, and has not committed it yet.",
        why: "The successor starts at the committed offset. So it repeats all the work since the last commit.",
    },
    Challenge {
        key: "keep-up",
        title: "Keep up",
        ask: "The group falls further and further behind. Change up to two parameters so that its lag is never \
              above 10 messages.",
        task: Task {
            from: BEHIND,
            goals: &[Goal::AtMost("peak_lag", 10.0)],
            may: &["consumers=", "partitions=", "session="],
            moves: 2,
            steps: 850,
        },
        goal_texts: &["The lag is never above 10 messages"],
        guess: Some(Guess {
            ask: "The topic has three partitions, and enough work for 3.6 consumers. Can six consumers keep up?",
            scene: "consumers=6&keys=12&interval=500&work=1800&wire=0&messages=200&seed=1",
            yes: Goal::AtMost("peak_lag", 10.0),
            why: "Three partitions keep only three consumers busy. The other three are idle.",
        }),
        hint: "How many consumers of one group can read at the same time?",
        why: "A partition has one reader in a group. So more consumers help only together with more partitions.",
    },
    Challenge {
        key: "overtake",
        title: "Out of order",
        ask: "All messages have the key ann. Add a partition at such a moment that a message overtakes an earlier one.",
        task: Task {
            from: "mistake=no-drain&partitions=2&keys=1&interval=400&messages=7&seed=1",
            goals: &[Goal::Break(ORDERED)],
            may: &["grow"],
            moves: 1,
            steps: 40,
        },
        goal_texts: &[],
        guess: None,
        hint: "Old messages must still wait in partition 0, and the producer must have more to publish.",
        why: "The hash is now taken modulo 3, so the key has messages in two partitions. Those have no common order.",
    },
];

/// The shield of the systems that commit after the work.
const fn commits_last(under: &'static str) -> Safeguard {
    Safeguard {
        under,
        say: "A consumer commits only after the work. Its successor starts at the committed offset, and skips nothing.",
        offer: "Try it with a commit before the work",
        without: Stop::new(
            &[From("commit-first"), Judged(KEPT)],
            Look::Law(KEPT),
            "C2 commits first, and then crashes. The group’s offset is already past ann #1.",
        ),
    }
}

pub(super) const TESTED: &[Tested] = &[
    Tested { law: KEPT, by: &[Seen(TAKEN_OVER)] },
    Tested { law: ORDERED, by: &[Seen(SECOND)] },
    Tested { law: ENDS, by: &[Counted("processed", 1)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "interval messages keys hot work traffic wire",
        &[Work::Count("processed")],
    ),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "consumer group, offset, consumer lag, rebalance, session timeout",
    ending: "The log keeps its messages, and each group keeps one offset for each partition. After a crash, another \
             consumer goes on from that offset. So a commit after the work can repeat a message, and a commit before \
             it can lose one.",
    challenges: CHALLENGES,
    safeguards: &[commits_last("mistake=none"), commits_last("mistake=no-drain")],
    paced: &["publish", "commit-on-fetch"],
    ..lesson::GUIDE
};
