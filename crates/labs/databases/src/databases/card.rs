//! Card, presets, mistakes and trials.

use super::model::{Databases, SEARCHED_ORDERS, State};
use super::params::Settings;
use super::properties::{self, AGREE, COSTLY, MERGES, MISSES, SAME};
use super::{lesson, metrics, story, words};
use kernel::sweep::Length;
use lab_kit::check::{BudgetName, Coverage, Mean, Mistake, Price, Small, Trial};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { Settings::PARAMS;
    ["Layouts"]
    "nine-stores", "Nine stores", "seed=1",
        "Each request goes to all nine stores. Press a store to look into its pages.";
    "by-hand", "Two stores, by hand",
        "compare=pair&requests=0&mix-sum=0&mix-hour=0&mix-word=0&mix-similar=0&seed=1",
        "An SQL store and a key-value store hold the same 512 orders. Find one, and count the pages that each reads.";
    "no-indexes", "Without secondary indexes", "indexes=none&seed=1",
        "Rows and Documents can only look up an id. For every other query they scan.";
    "few-customers", "A low-selectivity index", "per-customer=256&seed=1",
        "Each of two customers has orders all over the table. The index only adds pages to read.",
        &[(1, 0, "open-rows"), (2, 0, "ask-customer")];
    "graph-friends", "Friends in a graph", "seed=1",
        "Each order is an edge from a customer to a friend. For friends of friends, the graph store reads only the pages \
         along two edges. With its index, Rows does the same.",
        &[(1, 0, "open-graph"), (2, 0, "ask-friends")];
    "text-word", "A word in a text index", "seed=1",
        "One page of the text index lists the ids of all orders with a word. Rows and Documents have such an index too.",
        &[(1, 0, "open-text"), (2, 0, "ask-word")];

    ["Rankings"]
    "shop", "A shop",
        "compare=ranking&mix-order=50&mix-customer=20&mix-sum=2&mix-hour=5&mix-friends=2&mix-similar=5&seed=1",
        "Many lookups, some searches and writes, and a rare report.";
    "reports", "Reports",
        "compare=ranking&mix-order=1&mix-customer=0&mix-sum=50&mix-hour=10&mix-friends=0&mix-word=0&mix-similar=0&\
         seed=1",
        "Most requests add up prices.";
    "feed", "A feed for each customer",
        "compare=ranking&mix-order=0&mix-customer=20&mix-sum=0&mix-hour=0&mix-friends=0&mix-word=0&mix-similar=0&\
         mix-write=100&seed=1",
        "Many writes arrive, and each read wants the orders of one customer.";

    ["Writes"]
    "two-trees", "B+ tree and LSM tree", "compare=trees&orders=576&seed=1",
        "Both trees take the same orders, with the same memory. Watch the pages that they write.";
    "ascending-keys", "Ascending keys", "compare=trees&orders=576&sort-key=id&seed=1",
        "Each new id belongs in the last leaf, so the B+ tree writes each page once.";

    ["Mistakes"]
    "forgotten-index", "A forgotten index", "mistake=forgotten-index&seed=1",
        "A new order reaches the tables, but not the indexes. Its customer then misses it.",
        &[(1, 0, "write"), (2, 200_000, "ask-customer")];
    "stale-filter", "A stale Bloom filter", "compare=trees&orders=576&mistake=stale-filter&seed=1",
        "A merged run keeps an old Bloom filter. A read skips the run, though the run has the key.";
}

const SMALL: Small = Small {
    parts: "23 orders, a memtable of 8, a vector index of 9 cells, and every query about every order",
    preset: None,
    params: &[
        ("orders", SEARCHED_ORDERS as i64),
        ("per-customer", 2),
        ("memory", 1),
        ("requests", 0),
        ("cells-per-side", 3),
    ],
    budgets: &[],
    measure: "orders",
};

const COVERAGE: Coverage = Coverage {
    size: &["orders"],
    budgets: &[BudgetName::work("new orders", "new order")],
    mistakes: &[
        Mistake::new(
            "mistake=forgotten-index",
            "none",
            "A new order is not written to the indexes.",
        ),
        Mistake::new(
            "mistake=skipped-memtable",
            "none",
            "A read of the LSM tree leaves out the memtable.",
        ),
        Mistake::new(
            "mistake=stale-filter",
            "none",
            "A merged run keeps the Bloom filter of its oldest part.",
        ),
    ],
    ..Coverage::NONE
};

const fn written(scene: &'static str, metric: &'static str, value: f64) -> Trial {
    Trial::mean(Mean { scene, metric, seeds: 1, value, tolerance: 0.001 })
}

const TRIALS: &[Trial] = &[
    Trial::Proved(
        "orders=23&per-customer=2&memory=1&requests=0&cells-per-side=3",
        "new orders=4",
        61,
    ),
    Trial::Broken(
        "orders=23&per-customer=2&memory=1&requests=0&mistake=forgotten-index",
        "new orders=1",
        SAME,
        2,
    ),
    Trial::Broken(
        "orders=23&per-customer=2&memory=1&requests=0&mistake=skipped-memtable",
        "new orders=1",
        SAME,
        1,
    ),
    Trial::Broken(
        "orders=23&per-customer=2&memory=1&requests=0&mistake=stale-filter",
        "new orders=1",
        SAME,
        3,
    ),
    Trial::Breaks("stale-filter", SAME),
    Trial::Shows("nine-stores", AGREE),
    Trial::Shows("nine-stores&probes=1", MISSES),
    Trial::Shows("few-customers", COSTLY),
    Trial::Shows("two-trees", MERGES),
    written("two-trees", "lsm_written", 300.0),
    written("two-trees&compaction=tiered", "lsm_written", 233.0),
    written("ascending-keys", "b_tree_written", 100.0),
];

impl Lab for Databases {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "databases",
            title: lesson::TITLE,
            question: "Which database finds your answer without reading everything?",
            chapter: crate::TITLE,
            check: Some("Can an exact store give another answer than a full scan of all orders?"),
            ..Card::NONE
        },
        params: Settings::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(SMALL),
            coverage: COVERAGE,
            prices: &[Price {
                situation: MISSES,
                text: "A vector index is not exact: it can miss a similar order.",
            }],
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::steps(1_000),
            families: &[
                &["rows_pages", "documents_pages", "wide_columns_pages", "columns_pages"],
                &["lsm_written", "b_tree_written"],
                &["b_tree_read", "lsm_read"],
            ],
            formulas: metrics::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(Databases::new(Settings::try_read(params)?))
    }

    fn speed(&self) -> Option<f64> {
        Some(1.0)
    }

    fn concerns(&self, law: &str) -> bool {
        properties::concerns(&self.settings, law)
    }

    fn summary(&self, state: &State) -> String {
        words::summary(self, state)
    }
}
