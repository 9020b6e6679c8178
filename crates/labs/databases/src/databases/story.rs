//! Story and challenges.

use super::lesson;
use super::properties::SAME;
use lab_kit::guide::Go::{Ask, Do, From, Said, Skip, Touch};
use lab_kit::guide::Goal::{AtLeast, AtMost, Break, Keep};
use lab_kit::guide::Look::Topic;
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Counted;
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Look::Named("Rows + index"),
    "The same table gets an index by customer. How many pages does the query read now?",
    "Press “Rows + index” to ask.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("no-indexes"), Do("open-rows"), Skip, Do("ask-customer")],
        Topic("orders"),
        "A relational database keeps 512 orders as rows, on pages of a disk. Without an index, it reads all 47 \
         pages to find one customer’s orders: a full scan.",
    ),
    Stop::new(
        &[
            From("nine-stores&indexes=customer-and-time"),
            Do("open-rows"),
            Skip,
            Touch(&GESTURE),
            Do("ask-customer"),
        ],
        Topic("orders"),
        "A secondary index is an extra lookup structure. This one says which pages have each customer’s orders. \
         Now the same query reads 9 pages instead of 47.",
    ),
    Stop::new(
        &[From("no-indexes"), Do("open-columns"), Skip, Do("ask-sum")],
        Topic("orders"),
        "A sum needs every order, but only its price. A column store keeps all prices together. It reads 3 pages. \
         Without an index, the rows need 47.",
    ),
    Stop::new(
        &[From("no-indexes"), Do("open-documents"), Skip, Do("ask-order")],
        Topic("join"),
        "A document store, one kind of NoSQL, keeps each order together with its dishes: 1 page. The rows need \
         2, because they join two tables.",
    ),
    Stop::new(
        &[
            Ask(
                "An SQL store has indexes only by id and by customer. To add up the sales of one hour, it reads its whole table.",
            ),
            From("nine-stores"),
            Do("ask-hour"),
        ],
        Topic("layouts"),
        "Nine layouts hold the same orders. Each is cheap for what it keeps together. One hour’s sales lie together \
         in a time series, and in an index by time.",
    ),
    Stop::new(
        &[From("two-trees"), Said("up to 392"), Skip, Said("up to 448")],
        Topic("trees"),
        "For the same 64 new orders, a B+ tree changes pages all over the disk. An LSM tree collects them in \
         memory, and writes 8 pages. Compaction merges them later.",
    ),
    Stop::new(
        &[From("shop")],
        Topic("ranking"),
        "Your access pattern, the mix of requests, decides. For this shop, rows and documents lead, because their \
         indexes serve many queries. Press + and − to set your own mix.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "wrong-answer",
        title: "Get a wrong answer",
        ask: "These stores forget their indexes when they write. Make a store give a wrong answer.",
        task: Task {
            from: "nine-stores&mistake=forgotten-index&requests=0",
            goals: &[Break(SAME)],
            may: &["write", "ask", "open"],
            moves: 6,
            steps: 10,
        },
        goal_texts: &[],
        guess: None,
        hint: "Write a new order first. Your next query is about that order. Choose one that uses an index.",
        why: "The table has the new order, but the index does not. A store that trusts its index never reads that row.",
    },
    Challenge {
        key: "recall",
        title: "Tune the vector index",
        ask: "Recall is the share of the most similar orders found. Set Probes to reach 99 % in at most 5 pages.",
        task: Task {
            from: "shop&probes=1",
            goals: &[AtLeast("recall", 99.0), AtMost("similar_pages", 5.0)],
            may: &["probes="],
            moves: 1,
            steps: 2,
        },
        goal_texts: &["Recall is at least 99 %", "A search reads at most 5 pages"],
        guess: Some(Guess {
            ask: "A vector index reads the two nearest cells. Does it always find the five nearest orders?",
            scene: "shop",
            yes: AtLeast("recall", 100.0),
            why: "A near order can lie in a third cell, which the index does not read. So the search is approximate.",
        }),
        hint: "An order near a corner of its cell has neighbours in several cells.",
        why: "Up to four cells meet at a corner. Each further probe costs a page, and finds fewer new neighbours.",
    },
    Challenge {
        key: "fewer-writes",
        title: "Tune the LSM tree",
        ask: "Tune the LSM tree. Bring its write amplification down to 2.5, with at most 3 pages per read.",
        task: Task {
            from: "two-trees",
            goals: &[AtMost("lsm_amplification", 2.5), AtMost("lsm_pages", 3.0), Keep(SAME)],
            may: &["compaction=", "ratio=", "memory="],
            moves: 2,
            steps: 80,
        },
        goal_texts: &["Write amplification is at most 2.5", "A read needs at most 3 pages"],
        guess: Some(Guess {
            ask: "With leveled compaction, does a Size ratio of 9 write fewer pages than a ratio of 3?",
            scene: "two-trees&ratio=9",
            yes: AtMost("lsm_amplification", 2.99),
            why: "There are fewer levels, but each flush rewrites a larger run. The write amplification rises from 3 to 5.",
        }),
        hint: "Leveled compaction rewrites a level’s run at each merge. The other kind waits until the level is full.",
        why: "Tiered compaction writes an order at most once for each level, but leaves more runs to search. With \
              so few orders, a Size ratio of 2 is enough too. So is more Memory, which saves merges.",
    },
];

pub(super) const TESTED: &[Tested] = &[Tested { law: SAME, by: &[Counted("answers", 1)] }];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "compare orders per-customer sort-key requests mix-order mix-customer mix-sum mix-hour mix-friends mix-word \
     mix-similar mix-write",
        &[Work::Count("answers")],
    ),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "access pattern, secondary index, column store, B+ tree, LSM tree",
    ending: "No layout won every query. Pages are only one part of the choice: transactions, operations and \
             scaling out count too.",
    challenges: CHALLENGES,
    safeguards: &[],
    paced: &[],
    ..lesson::GUIDE
};
