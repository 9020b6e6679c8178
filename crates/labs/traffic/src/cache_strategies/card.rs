//! Card, presets, mistakes and trials.

use super::messages::Key;
use super::params::{CacheStrategies, Settings, Workload};
use super::properties::*;
use super::state::State;
use super::{grids, lesson, metrics, story};
use kernel::sweep::Length;
use kernel::{Span, Time};
use lab_kit::check::{BudgetName, Coverage, Mean, Mistake, Small, Trial};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { Settings::PARAMS;
    ["Strategies"]
    "cache-aside", "Cache-aside", "seed=1",
        "The application fills the cache on a miss, and deletes the key after a write.";
    "price", "Read and write a price", "workload=prices&seed=1",
        "The database has the price of tea, and the cache is empty. Read tea twice: which read needs the database?";
    "aside-with-leases", "Cache-aside with leases", "protection=lease&seed=1",
        "The application fills the cache on a miss, and deletes the key after a write. A lease keeps late values out.";
    "read-through", "Read-through", "strategy=read-through", "The reader asks only the cache, which fetches on a miss.";
    "write-through", "Write-through", "strategy=write-through",
        "The cache writes the database before it acknowledges.";
    "write-back", "Write-back", "strategy=write-back&workload=writes",
        "The cache acknowledges first, and flushes later. Press Break it while the value is dirty.";
    "write-around", "Write-around", "strategy=write-around&ttl=10",
        "Writes bypass the cache. Readers get the stale value until it expires.";
    "refresh-ahead", "Refresh-ahead",
        "strategy=refresh-ahead&protection=single-flight&workload=traffic&ttl=10&fetch=3000&seed=4",
        "A hit in the second half of the TTL fetches the key again, so only the first reads miss.";

    ["Requests that overlap"]
    "race", "Stale for ever", "workload=race", "A write overtakes a slow fetch. The stale value stays in the cache.";
    "lease", "A lease", "workload=race&protection=lease",
        "The delete cancels the lease, so the cache refuses the stale value.";
    "stampede", "Stampede", "workload=traffic&ttl=10&fetch=3000&seed=4",
        "A popular key expires. Every read fetches it until the first fetch is back.";
    "single-flight", "Single flight", "protection=single-flight&workload=traffic&ttl=10&fetch=3000&seed=4",
        "One read fetches, and the others wait for its value.";

    ["Capacity and crashes"]
    "eviction", "Eviction", "workload=four-keys&keys=4",
        "A fourth key needs one of three slots. LRU, FIFO and LFU each evict another key.";
    "hit-ratio", "Hit ratio", "protection=single-flight&workload=traffic&keys=100&slots=12&fetch=200&seed=1",
        "Twelve slots serve 100 keys. On Check, “Measure my run from Play” compares the hit ratio with Che’s approximation.";
    "ring", "Four caches on a ring",
        "protection=lease&workload=traffic&keys=24&slots=24&caches=4&rate=20&fetch=1000&seed=1",
        "Press Break it once the caches are full. Only the keys of the dead cache miss.";
    "write-back-load", "Write-back under load",
        "strategy=write-back&protection=lease&workload=traffic&writes=50&seed=1",
        "Five writes a second wait up to 4 s for their flush. A crash loses ten on average.";

    ["From the literature"]
    "lamport", "Lamport’s cache", "workload=manual&fetch=4000&processors=2&seed=1",
        "Two processors keep their caches equal. On Check, “Check my run from Play” counts the published 5,196 states.";
}

const SMALL: Small = Small {
    parts: "one cache, one key and a few requests, in every order, or with a TTL at their usual times",
    preset: None,
    params: &[("workload", Workload::Manual as i64), ("keys", 1), ("caches", 1), ("fetch", 2_000)],
    budgets: &[],
    measure: "workload",
};

const LEASED: &str = "protection=lease";

const COVERAGE: Coverage = Coverage {
size: &["keys", "caches"],
budgets: &[BudgetName::work("reads", "read"), BudgetName::work("writes", "write"), BudgetName::fault("crashes", "crash")],
mistakes: &[
        Mistake::new(
            "mistake=delete-first&strategy=cache-aside|read-through|refresh-ahead&ttl=0&processors=0",
            "none",
            "The writer deletes the key before it writes the database.",
        )
        .needs(LEASED)
        .breaks(AGREES),
        Mistake::new(
            "mistake=set-after-write&strategy=cache-aside|read-through|refresh-ahead&ttl=0&processors=0",
            "none",
            "The writer sets its value in the cache instead of deleting the key.",
        )
        .needs(LEASED)
        .breaks(AGREES),
        Mistake::new(
            "mistake=no-delete&strategy=cache-aside|read-through|refresh-ahead&ttl=0",
            "none",
            "The writer leaves the cached copies alone.",
        )
        .needs(LEASED),
        Mistake::new(
            "mistake=ttl-from-arrival&processors=0",
            "none",
            "The TTL counts from when the value is stored.",
        )
        .needs("protection=lease&ttl=3")
        .breaks(FRESH),
        Mistake::new(
            "strategy=write-back&processors=0",
            "write-through",
            "The cache acknowledges before the database has the write.",
        )
        .needs(LEASED)
        .breaks(KEPT),
        Mistake::new(
            "strategy=write-around&ttl=0&processors=0",
            "read-through",
            "Writes bypass a cache whose entries never expire.",
        )
        .needs(LEASED)
        .breaks(AGREES),
        Mistake::new(
            "protection=none&ttl=0&processors=0",
            "lease",
            "The cache stores every fetched value, however old.",
        )
        .breaks(AGREES),
        Mistake::new("protection=none&processors=0", "lease", "Every miss fetches.")
            .needs("ttl=3")
            .breaks(ONE_FETCH),
    ],
..Coverage::NONE
};

const ONE_EACH: &str = "reads=1&writes=1";
const TWO_EACH: &str = "reads=2&writes=2&crashes=1";

const fn mean(scene: &'static str, metric: &'static str, value: f64) -> Trial {
    Trial::mean(Mean { scene, metric, seeds: 8, value, tolerance: 0.03 })
}

const TRIALS: &[Trial] = &[
    Trial::Broken("workload=manual", ONE_EACH, AGREES, 5),
    Trial::Broken("workload=manual&protection=single-flight", ONE_EACH, AGREES, 5),
    Trial::Broken("workload=manual&mistake=delete-first", ONE_EACH, AGREES, 5),
    Trial::Broken("workload=manual&mistake=delete-first&protection=lease", ONE_EACH, AGREES, 5),
    Trial::Broken("workload=manual&mistake=set-after-write", ONE_EACH, AGREES, 5),
    Trial::Broken("workload=manual&mistake=set-after-write&protection=lease", TWO_EACH, AGREES, 4),
    Trial::Broken("workload=manual&mistake=no-delete", ONE_EACH, AGREES, 4),
    Trial::Broken("workload=manual&strategy=write-through", ONE_EACH, AGREES, 6),
    Trial::Broken("workload=manual&strategy=write-back", TWO_EACH, KEPT, 2),
    Trial::Broken("workload=manual", TWO_EACH, ONE_FETCH, 2),
    Trial::Broken("workload=manual&ttl=3&mistake=ttl-from-arrival", "reads=2", FRESH, 4),
    Trial::Broken("lamport&mistake=no-delete", "", COHERENT, 5),
    Trial::Proved("workload=manual&protection=lease", ONE_EACH, 24),
    Trial::Proved("workload=manual&protection=lease", TWO_EACH, 1_533),
    Trial::Proved("workload=manual&protection=lease&strategy=write-through", TWO_EACH, 1_138),
    Trial::Proved("workload=manual&protection=lease&caches=2", TWO_EACH, 1_893),
    Trial::Proved(
        "workload=manual&protection=lease&strategy=refresh-ahead&ttl=10",
        TWO_EACH,
        3_987,
    ),
    Trial::Counted("lamport", "", [5_196, 28_170, 19, 1]),
    Trial::Breaks("race", AGREES),
    Trial::Shows("cache-aside", HIT),
    Trial::Shows("lease", REFUSED),
    Trial::Shows("single-flight", WAITS),
    Trial::Shows("eviction", EVICTED),
    Trial::Shows("refresh-ahead", REFRESHED),
    mean("stampede", "stampede", 31.0),
    mean("write-back-load", "unsaved", 10.0),
    Trial::Formulas("hit-ratio", "hit_ratio", 10),
];

impl Lab for CacheStrategies {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "cache-strategies",
            title: lesson::TITLE,
            question: "Does a write go to the cache or the database first, and what can go wrong?",
            chapter: crate::TITLE,
            check: Some(
                "Can a few reads, writes and a crash leave the cache wrong, or lose a write?",
            ),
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
            grids: grids::GRIDS,
            tallies: grids::TALLIES,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::secs(20), Span::secs(280), 100_000),
            formulas: metrics::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Settings::try_read(params).map(CacheStrategies::new)
    }

    fn speed(&self) -> Option<f64> {
        // A script takes as long to watch under any fetch time.
        let is_traffic = self.settings.workload == Workload::Traffic;
        Some(if is_traffic { 1.0 } else { self.settings.fetch.as_secs_f64() / 3.0 })
    }

    fn concerns(&self, law: &str) -> bool {
        concerns(&self.settings, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        let is_stale = |key: &Key| {
            self.differing(state, *key, Time::END).is_some_and(|it| it < state.database[key.at()])
        };
        let key =
            self.keys().filter(|_| law == AGREES && state.requests.is_empty()).find(is_stale)?;
        Some(format!("Stale: the cache serves an old {key}"))
    }

    fn summary(&self, state: &State) -> String {
        if let Some(memory) = &state.lamport {
            return format!("Lamport’s write-through cache. The memory has v{}.", memory.value);
        }
        let (key, strategy) = (Key(0), self.settings.strategy.name());
        let cached = match self.cache(state, key).line(0).entry {
            Some(entry) => state.log.0.value(key, entry.value.version),
            None => "no entry".to_owned(),
        };
        format!(
            "A reader, a writer, a cache and a database, under {strategy}. For the key {key}, the cache has {cached} \
             and the database {}. Keys in that cache: {}. Fetches under way: {}. Lost writes: {}.",
            state.log.0.value(key, state.database[0]),
            self.cache(state, key).keys().len(),
            state.observer.fetches.len(),
            state.observer.lost
        )
    }
}
