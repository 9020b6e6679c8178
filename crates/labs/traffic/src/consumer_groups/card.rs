//! Card, presets, mistakes and trials.

use super::formulas::{COUNTS, FORMULAS, PUBLISHED};
use super::lesson;
use super::params::ConsumerGroups;
use super::properties::{ADDED, AGAIN, ENDS, IDLE, KEPT, ORDERED, SECOND, TAKEN_OVER};
use super::state::State;
use super::story::GUIDE;
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::Trial::{self, Breaks, Broken, Formulas, Proved, Shows};
use lab_kit::check::{BudgetName, Coverage, Mistake, Price, Small};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

/// The time for which a run is measured.
pub(super) const MEASURED: Span = Span::secs(1_500);

lab_kit::presets! { ConsumerGroups::PARAMS;
    ["Groups"]
    "two-consumers", "Two consumers share a topic", "seed=1",
        "C1 reads two partitions, and C2 the third. Each commit moves the group’s offset, and deletes nothing.";

    ["By hand"]
    "publish", "Publish with your own key", "interval=0&seed=1",
        "Kafka’s hash of your key picks a partition. Press “Publish”, then add consumers or a second group.";
    "commit-on-fetch", "Publish, committed at the fetch", "interval=0&mistake=commit-first&seed=1",
        "Kafka’s hash of your key picks a partition. These consumers commit each offset as soon as they fetch its \
         message. Press “Publish”, then add consumers or a second group.";

    ["Groups"]
    "fourth", "A fourth consumer", "consumers=3&seed=1",
        "C4 joins a group that reads three partitions. After the rebalance, C4 is idle.",
        &[(6, 2_350_000, "join billing")];
    "two-groups", "A second group", "seed=1",
        "The group audit starts at offset 0, and catches up. It takes no message away from billing.",
        &[(16, 6_450_000, "subscribe")];

    ["Crashes and order"]
    "crash", "A crash before the commit", "seed=1",
        "C2 processes ann #1, and crashes. After the session timeout, C1 processes that message again.",
        &[(4, 1_950_000, "crash 2")];
    "commit-first", "A commit before the work", "mistake=commit-first&seed=1",
        "C2 commits, and crashes before it has processed ann #1. C1 goes on after that message.",
        &[(4, 1_800_000, "crash 2")];
    "grow", "One more partition", "mistake=no-drain&partitions=2&keys=1&interval=400&messages=7&seed=1",
        "With a third partition, the key ann moves from partition 0 to 2. New messages overtake old ones.",
        &[(9, 2_400_000, "grow")];

    ["Lag"]
    "load", "Random load", "consumers=3&traffic=random&keys=12&interval=500&work=1200&wire=0&messages=5000&seed=1",
        "Three consumers are busy 80 % of the time. Their lag comes and goes.";
    "hot-key", "A hot key",
        "consumers=6&partitions=6&hot=50&traffic=random&keys=12&interval=500&work=1200&wire=0&messages=5000&seed=1",
        "Over half of all messages have the key ann. One consumer falls behind, while five have little to do.";
    "outage", "A crash under load",
        "consumers=3&session=45000&traffic=random&keys=12&interval=500&work=300&wire=0&messages=5000&seed=1",
        "C3 crashes. With Kafka’s default session timeout, its partition has no reader for 45 s.",
        &[(1, 100_000, "crash 3")];
}

const COVERAGE: Coverage = Coverage {
    size: &["consumers", "partitions", "messages", "keys"],
    budgets: &[
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("joins", "join"),
        BudgetName::fault("added partitions", "added partition"),
    ],
    mistakes: &[
        Mistake::new(
            "mistake=commit-first",
            "none",
            "A consumer commits its offset before the work.",
        )
        .breaks(KEPT),
        Mistake::new("mistake=no-drain", "none", "A partition is added while the group has lag.")
            .breaks(ORDERED),
        Mistake::new(
            "mistake=timed-commit",
            "none",
            "A timer commits the offset, whether or not the work is done.",
        )
        .breaks(KEPT),
    ],
    ..Coverage::NONE
};

const TRIALS: &[Trial] = &[
    Proved("messages=3&keys=2&partitions=2", "crashes=1&joins=1&added=1", 4_381),
    Proved("messages=4&keys=2&partitions=2&batch=2", "crashes=1&joins=1", 4_253),
    Broken("messages=1&mistake=commit-first", "crashes=1", KEPT, 4),
    Broken("messages=1&mistake=commit-first", "crashes=1", ENDS, 6),
    Broken("messages=1&mistake=timed-commit", "crashes=1", KEPT, 4),
    Broken("messages=3&keys=1&partitions=2&mistake=no-drain", "added=1", ORDERED, 12),
    Shows("two-consumers", SECOND),
    Shows("fourth", IDLE),
    Shows("crash", AGAIN),
    Shows("grow&messages=5", ADDED),
    Shows("outage", TAKEN_OVER),
    Breaks("commit-first", KEPT),
    Breaks("grow", ORDERED),
    Formulas("load&work=900", "mean_lag", 16),
    Formulas("load&consumers=4&partitions=6&work=900", "mean_lag", 16),
    Formulas("hot-key&work=500", "mean_lag", 16),
    PUBLISHED,
];

impl Lab for ConsumerGroups {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "consumer-groups",
            title: lesson::TITLE,
            question: "How do consumers share a topic, and what if one crashes?",
            chapter: crate::TITLE,
            check: Some(
                "With fixed partitions, is every message processed despite a crash, and each key in order?",
            ),
            ..Card::NONE
        },
        params: ConsumerGroups::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "two consumers, two partitions, and three messages of two keys",
                preset: None,
                params: &[
                    ("consumers", 2),
                    ("partitions", 2),
                    ("messages", 3),
                    ("keys", 2),
                    ("interval", 1_500),
                    ("hot", 0),
                    ("traffic", 0),
                ],
                budgets: &[],
                measure: "messages",
            }),
            coverage: COVERAGE,
            prices: &[
                Price {
                    situation: AGAIN,
                    text: "After a crash, a message can be processed twice. So the work must be idempotent.",
                },
                Price {
                    situation: ADDED,
                    text: "An added partition keeps a key’s order only if the lag is 0 first, which Kafka does not enforce. \
             A replay or a new group can still read that key out of order.",
                },
            ],
            trials: TRIALS,
            counts: COUNTS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::ZERO, MEASURED, 20_000),
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        ConsumerGroups::try_read(params)
    }

    fn summary(&self, state: &State) -> String {
        let mut text = format!("Partitions: {}. Messages: {}.", state.partitions(), state.stored());
        for group in state.group_ids() {
            let (assignment, lag) = (&state.group(group).assignment, state.lag(group));
            text += &match state.group(group).is_rebalancing {
                true => format!(" The group {group} rebalances. Its lag is {lag}."),
                false => format!(" In {group}, {assignment}. Its lag is {lag}."),
            };
        }
        text
    }

    fn speed(&self) -> Option<f64> {
        Some(1.0)
    }
}
