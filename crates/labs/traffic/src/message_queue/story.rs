//! Story and challenges.

use super::lesson;
use super::properties::{AGAIN, ENDS, IGNORED, KEPT, ONCE, ORDERED, PASS, REMOVED, RETRIED};
use lab_kit::guide::Go::{Ask, Clock, Do, Events, From, Judged, Main, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

/// The picture of a system with one key.
const ONE_KEY: Look = Look::Topic("one key");

const GESTURE: Gesture = Gesture::press(
    Look::Named("worker 1"),
    "Now there are two workers. The queue accepts ann 2, while worker 1 has not charged ann 1 yet.",
    "Press worker 1 to crash it.",
);

pub(super) const STORY: &[Stop] = &[
    Stop::new(
        &[From("workers=1&keys=1&messages=2&work=3000&seed=1"), Said("deletes ann 1")],
        ONE_KEY,
        "A producer puts ann’s payments into a message queue. A worker, the consumer, receives ann 1, charges it, \
         then deletes it. Meanwhile, the queue keeps ann 1 hidden.",
    ),
    Stop::new(
        &[
            From("keys=1&messages=2&work=3000&seed=1&cues=3.16v7kScrash%201"),
            Touch(&GESTURE),
            Said("crashes"),
        ],
        ONE_KEY,
        "This time worker 1 crashes before it has charged ann 1. The queue does not know that. It keeps ann 1 \
         hidden until the visibility timeout ends.",
    ),
    Stop::new(
        &[
            Clock(1.0),
            Said("ann 1 is visible"),
            Events,
            Said("ann 1 is delivered again"),
            Main,
            Clock(1.5),
            Said("charges ann 1"),
        ],
        ONE_KEY,
        "The timeout ends without a delete, so worker 2 receives ann 1. Nothing is lost, and ann 2 waits its turn. \
         Delivery is at least once.",
    ),
    Stop::new(
        &[From("slow&keys=1&messages=1"), Said("receives ann 1"), Skip, Clock(1.1), Judged(ONCE)],
        ONE_KEY,
        "Now no worker crashes, but the work takes 6 s and the timeout only 4 s. Both workers receive ann 1, \
         and both charge it. So ann pays twice.",
    ),
    Stop::new(
        &[
            Ask(
                "Ann has paid twice. Each payment must be charged once, even if a worker is slow or crashes.",
            ),
            From("slow&keys=1&messages=1&mistake=none"),
            Said("delivered again"),
            Skip,
            Clock(1.1),
            Judged(IGNORED),
        ],
        ONE_KEY,
        "Again both workers have ann 1, but this database stores the message’s id with the charge. It ignores the \
         duplicate, so ann pays once. The consumer is idempotent.",
    ),
    Stop::new(
        &[
            From("workers=1&keys=1&messages=2&work=1000&interval=3000&seed=1"),
            Do("poison"),
            Said("receives ann 1"),
            Skip,
            Clock(1.4),
            Said("dead-letter"),
            Main,
            Events,
            Said("receives ann 2"),
        ],
        ONE_KEY,
        "The worker always fails on ann 1: a poison message. Its backoff doubles, and ann’s later payments wait. \
         After three receives, it moves to the dead-letter queue.",
    ),
    Stop::new(
        &[
            From(
                "keys=1&messages=3&interval=500&order=partition&partitions=2&mistake=no-drain&seed=1",
            ),
            Said("accepts ann 2"),
            Skip,
            Do("grow"),
            Said("charges ann 3"),
        ],
        ONE_KEY,
        "This queue keeps order by hashing the partition key, ann, to one of two queue partitions. Add a third, \
         and the key moves from number 0 to 2. So ann 3 overtakes ann 2.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "pay-twice",
        title: "Pay twice",
        ask: "The workers are fast enough, but not idempotent. Crash one worker so that a customer pays twice.",
        task: Task {
            from: "mistake=not-idempotent&messages=2&wire=1000&seed=1",
            goals: &[Goal::Break(ONCE)],
            may: &["crash"],
            moves: 1,
            steps: 30,
        },
        goal_texts: &[],
        guess: None,
        hint: "Go step by step. A worker first charges a payment, and then deletes the message.",
        why: "The worker crashed between the charge and the delete. No timeout is long enough to close that gap.",
    },
    Challenge {
        key: "long-work",
        title: "Long work",
        ask: "The work takes 8 s, and worker 1 crashes. Change one parameter so that ann 1 is charged within 13 s, \
              without a duplicate write.",
        task: Task {
            from: "work=8000&timeout=3000&workers=3&max-receives=5&messages=1&seed=1&cues=2.lflsScrash%201",
            goals: &[Goal::AtMost("duplicates", 0.0), Goal::AtMost("mean_latency", 13_000.0)],
            may: &["timeout=", "heartbeat=", "backoff="],
            moves: 1,
            steps: 40,
        },
        goal_texts: &["No write is duplicated", "The payment is charged within 13,000 ms"],
        guess: None,
        hint: "A long timeout notices the crash too late. How can a living worker keep a short one from ending?",
        why: "A heartbeat renews the timeout while the worker lives. After a crash, the short timeout ends soon.",
    },
    Challenge {
        key: "in-time",
        title: "In time",
        ask: "Of 100 requests, 99 must be charged within 500 ms. Change one parameter so that p99 meets this deadline.",
        task: Task {
            from: "deadline&messages=500",
            goals: &[Goal::AtMost("p99", 500.0)],
            may: &["workers=", "timeout=", "backoff=", "order="],
            moves: 1,
            steps: 2_100,
        },
        goal_texts: &["p99 is at most 500 ms"],
        guess: Some(Guess {
            ask: "The work takes 40 ms on average, and the worker is idle a fifth of the time. Is p99 within 500 ms?",
            scene: "deadline&messages=500",
            yes: Goal::AtMost("p99", 500.0),
            why: "Random arrivals bunch up, and wait for each other. In a long run at 80 % load, p99 is 23 times \
     the mean work time.",
        }),
        hint: "Compare the bar for the work alone with the bar for p99. Where does the rest of the time go?",
        why: "Most of the latency was waiting. With another worker, a request seldom finds all workers busy.",
    },
];

/// The shield of all systems that delete after the work.
const fn deletes_last(under: &'static str) -> Safeguard {
    Safeguard {
        under,
        say: "The queue keeps each message until a worker deletes it after the work. So a crash loses no message.",
        offer: "Try it with a delete before the work",
        without: Stop::new(
            &[
                From("mistake=delete-first&seed=1"),
                Said("receives ann 1"),
                Do("crash 1"),
                Judged(KEPT),
            ],
            Look::Law(KEPT),
            "Worker 1 deletes ann 1 first, and then crashes. No copy is left.",
        ),
    }
}

pub(super) const TESTED: &[Tested] = &[
    Tested { law: KEPT, by: &[Seen(AGAIN)] },
    Tested { law: ONCE, by: &[Seen(AGAIN), Seen(IGNORED)] },
    Tested { law: ORDERED, by: &[Counted("charged", 2)] },
    Tested { law: ENDS, by: &[Seen(REMOVED)] },
    Tested { law: PASS, by: &[Seen(REMOVED)] },
    Tested { law: RETRIED, by: &[Seen(AGAIN)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "work interval arrivals work-times failures keys messages wire deadline refuse-late",
        &[Work::Count("charged")],
    ),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "visibility timeout, at least once, idempotent, dead-letter queue, poison message",
    ending: "A crashed worker’s message comes back after the visibility timeout. So does a slow worker’s message. \
             That is why workers must be idempotent, and why receives need a limit. The timeout must also fit \
             the work: an SQS FIFO queue refuses a late delete.",
    challenges: CHALLENGES,
    safeguards: &[
        deletes_last("mistake=none"),
        deletes_last("mistake=not-idempotent"),
        deletes_last("mistake=no-dead-letters"),
        deletes_last("mistake=no-drain"),
    ],
    paced: &["publish", "at-least-once", "crash"],
    ..lesson::GUIDE
};
