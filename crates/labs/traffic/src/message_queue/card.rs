//! Card, presets, mistakes and trials.

use super::formulas::FORMULAS;
use super::lesson;
use super::params::MessageQueue;
use super::properties::{
    AGAIN, DEAD, ENDS, FULL, IGNORED, KEPT, ONCE, ORDERED, PASS, REMOVED, RETRIED,
};
use super::state::{State, Worker};
use super::story::GUIDE;
use kernel::sweep::Length;
use lab_kit::check::Trial::{self, Breaks, Broken, Proved, Shows};
use lab_kit::check::{BudgetName, Coverage, FaultParam, Mean, Mistake, Price, Small};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

const CRASH: &[(u64, u64, &str)] = &[(5, 2_000_000, "crash 1")];

lab_kit::presets! { MessageQueue::PARAMS;
    ["Crashes and timeouts"]
    "crash", "A worker dies", "keys=2&seed=1",
        "Worker 1 crashes with ann 1. After the visibility timeout, worker 2 receives that message.", CRASH;

    ["By hand"]
    "publish", "Publish a message", "by-hand=on&seed=1",
        "A queue keeps each payment until a worker has charged it. Press “Publish”, then “Receive” and \
         “Acknowledge”.";
    "at-least-once", "Publish, delivered at least once", "by-hand=on&mistake=not-idempotent&seed=1",
        "A queue keeps each payment until a worker acknowledges it. A worker charges every payment that it receives. \
         Press “Publish”, then “Receive” and “Acknowledge”.";

    ["Crashes and timeouts"]
    "delete-first", "Deleted too early", "mistake=delete-first&keys=2&seed=1",
        "Worker 1 deletes ann 1 before the work, and crashes. The payment is lost.", CRASH;
    "slow", "Work slower than the timeout",
        "work=6000&timeout=4000&interval=12000&keys=2&mistake=not-idempotent&seed=1",
        "The work takes 6 s, and the timeout 4 s. Two workers charge each payment. A late delete still works.";
    "late-delete", "Late deletes are refused",
        "work=6000&timeout=4000&interval=12000&keys=2&refuse-late=on&seed=1",
        "As in an SQS FIFO queue. Each payment is charged once, received three times, and becomes a dead letter.";
    "random-work", "Random work times",
        "work-times=random&timeout=2000&workers=6&interval=8000&max-receives=10&wire=0&seed=1",
        "The timeout equals the mean work time. A message is delivered 1.42 times on average.";

    ["Failures"]
    "poison", "A poison message", "interval=3000&keys=2&seed=1",
        "Every worker fails on ann 2. It stops the key ann until it moves to the dead-letter queue.",
        &[(2, 100_000, "poison")];
    "flaky", "Half of all deliveries fail", "failures=50&interval=4000&workers=3&seed=1",
        "Failed messages return after a backoff. One in eight fails three times, and becomes a dead letter.";
    "no-dead-letters", "No dead-letter queue", "interval=3000&keys=1&mistake=no-dead-letters&seed=1",
        "A poison message meets a queue without dead letters. Its backoff keeps doubling, and ann’s payments pile up.",
        &[(2, 100_000, "poison")];

    ["Order"]
    "no-order", "No order", "order=none&keys=1&work-times=random&workers=3&interval=1000&seed=1",
        "Three workers charge the payments of one customer at once. A fast one overtakes a slow one.";
    "one-more", "One more queue partition", "order=partition&workers=3&interval=8000&mistake=no-drain&seed=1",
        "With a fourth queue partition, the key foobar moves from number 0 to 2. A new payment overtakes an old one.",
        &[
            (2, 100_000, "send foobar"),
            (3, 150_000, "send foobar"),
            (4, 200_000, "send foobar"),
            (6, 1_200_000, "grow"),
            (7, 1_800_000, "send foobar"),
        ];

    ["Load"]
    "full", "Full: the producer waits", "capacity=6&interval=600&seed=1",
        "Messages come faster than the workers finish them. The full queue slows the producer down.";
    "deadline", "A response in 500 ms",
        "workers=1&work=40&interval=50&arrivals=random&work-times=random&wire=0&deadline=500&seed=5",
        "The work takes 40 ms, at 80 % load. In a long run, waiting brings p99 to 921 ms.";
}

const COVERAGE: Coverage = Coverage {
    size: &["workers", "messages", "keys"],
    budgets: &[
        BudgetName::work("extra messages", "extra message"),
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("poison messages", "poison message"),
        BudgetName::fault("added partitions", "added partition, if the queue has partitions"),
    ],
    fault_params: &[FaultParam { param: "failures", budget: "" }],
    mistakes: &[
        Mistake::new(
            "mistake=delete-first",
            "none",
            "A worker deletes its message before the work.",
        )
        .breaks(KEPT),
        Mistake::new(
            "mistake=not-idempotent",
            "none",
            "The database charges a message that it has charged before.",
        )
        .breaks(ONCE),
        Mistake::new(
            "mistake=no-dead-letters",
            "none",
            "A message may be received any number of times.",
        )
        .breaks(ENDS),
        Mistake::new(
            "mistake=no-drain&order=partition",
            "none",
            "A queue partition is added while messages wait.",
        )
        .breaks(ORDERED),
        Mistake::new("order=none", "key", "Several workers get messages of one key at once.")
            .breaks(ORDERED),
    ],
    ..Coverage::NONE
};

const fn mean(scene: &'static str, metric: &'static str, value: f64, tolerance: f64) -> Trial {
    Trial::mean(Mean { scene, metric, seeds: 3, value, tolerance })
}

/// One seed's p99 scatters by 5 % at half load, and by 13 % at 80 %. The tolerances are three standard errors.
const fn p99(scene: &'static str, value: f64, tolerance: f64) -> Trial {
    Trial::mean(Mean { scene, metric: "p99", seeds: 8, value, tolerance })
}

const TRIALS: &[Trial] = &[
    Proved("messages=3&keys=2", "crashes=1&poison=1", 65_367),
    Proved("messages=3&keys=2&order=partition&partitions=2", "crashes=1&added=1", 19_663),
    Proved("messages=2&keys=1&heartbeat=on&failures=50&capacity=1", "crashes=1", 10_362),
    Broken("messages=1&mistake=delete-first", "crashes=1", KEPT, 3),
    Broken("messages=1&mistake=not-idempotent", "", ONCE, 6),
    Broken("messages=2&keys=1&order=none", "", ORDERED, 5),
    Broken(
        "messages=2&keys=1&order=partition&partitions=2&mistake=no-drain",
        "added=1",
        ORDERED,
        6,
    ),
    Broken("messages=1&mistake=no-dead-letters", "poison=1", ENDS, 10),
    Broken("messages=2&order=total", "poison=1", PASS, 4),
    Broken("messages=1&max-receives=1", "crashes=1", RETRIED, 4),
    Shows("crash", AGAIN),
    Shows("slow&mistake=none", IGNORED),
    Shows("flaky", DEAD),
    Shows("late-delete", DEAD),
    Shows("poison", REMOVED),
    Shows("full", FULL),
    Breaks("no-order", ORDERED),
    mean("random-work&timeout=1000", "deliveries", 1.8868, 0.01),
    mean("random-work", "deliveries", 1.4202, 0.01),
    mean("random-work&timeout=4000", "deliveries", 1.1378, 0.01),
    mean("random-work&timeout=6000", "deliveries", 1.0499, 0.01),
    mean("random-work", "redelivered", 36.79, 0.02),
    mean("flaky", "dead", 12.5, 0.05),
    p99("deadline&work=25", 230.3, 0.06),
    p99("deadline", 921.0, 0.14),
];

impl Lab for MessageQueue {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "message-queue",
            title: lesson::TITLE,
            question: "What becomes of a message when its worker dies?",
            chapter: crate::TITLE,
            check: Some(
                "Whenever a worker crashes or a timeout ends, is no payment lost, charged twice or out of order?",
            ),
            ..Card::NONE
        },
        params: MessageQueue::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::by_hand::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "two workers, three messages of two keys, three receives at most, and two queue partitions if any",
                preset: None,
                params: &[
                    ("workers", 2),
                    ("messages", 3),
                    ("keys", 2),
                    ("max-receives", 3),
                    ("partitions", 2),
                ],
                budgets: &[],
                measure: "messages",
            }),
            coverage: COVERAGE,
            prices: &[Price {
                situation: DEAD,
                text: "A healthy message can become a dead letter. It is kept, but it may be charged late or never.",
            }],
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::steps(60_000),
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(MessageQueue::read(params))
    }

    fn summary(&self, state: &State) -> String {
        let hidden = state.queue.lanes().iter().flatten().filter(|it| it.is_hidden).count();
        let down = state.workers.iter().filter(|it| **it == Worker::Down).count();
        let (length, totals) = (state.queue.length(), &state.totals.0);
        format!(
            "Queue depth: {length}, in flight: {hidden}. Crashed workers: {down} of {}. \
             Charged: {}. Dead letters: {}.",
            self.workers, totals.charged, totals.ledger.dead
        )
    }

    fn speed(&self) -> Option<f64> {
        Some(1.0)
    }
}
