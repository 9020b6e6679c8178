//! Card, presets, mistakes and trials.

use super::params::{DatabaseScaling, Settings};
use super::properties::{self, HELD, MONOTONIC, NO_LOSS, OWN_WRITES, PASSED_ON, REFUSED};
use super::state::State;
use super::{formulas, lesson, story};
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::check::{
    BudgetName, Coverage, Mean, Mistake, PresetBudgets, Small, Trial, Unsearched,
};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

type Inputs = &'static [(u64, u64, &'static str)];

const LIKE_AND_READ: Inputs = &[(1, 500_000, "like"), (2, 500_000, "read")];
const READ_TWICE: Inputs = &[(1, 500_000, "bob"), (7, 4_400_000, "read"), (8, 4_400_000, "read")];
const INSERT_DURING_COPY: Inputs =
    &[(1, 500_000, "split"), (2, 1_000_000, "insert"), (3, 1_000_000, "insert")];

const WRITE_AT_CUTOVER: Inputs =
    &[(1, 500_000, "split"), (3, 5_000_000, "insert"), (4, 5_000_000, "like")];

lab_kit::presets! { Settings::PARAMS;
    ["One machine"]
    "full", "One full database", "seed=1",
        "Twice as many requests arrive as the machine can serve. Add replicas or split it: this model does not \
         do both.";

    ["Start here"]
    "by-hand", "One replica, by hand",
        "layout=replicas&machines=2&load=0&lag=3000&mistake=any-replica",
        "Post 8 has 3 likes, on the primary and on its replica. Let Ann like it, and then read it.";

    ["One machine"]
    "larger", "A larger machine", "size=4&seed=1", "A machine of four times the size has spare capacity.";

    ["Replicas"]
    "replicas", "Read replicas", "layout=replicas&seed=1", "A primary and two replicas share the reads. Each applies every write.";
    "many-writes", "Replicas under many writes", "layout=replicas&writes=80&seed=1",
        "Every replica applies every write, so all three are overloaded.";
    "stale-read", "A user misses her own write", "layout=replicas&load=0&lag=3000&mistake=any-replica",
        "Ann reads from a replica before her like has reached it.", LIKE_AND_READ;
    "going-back", "Reads go back in time", "layout=replicas&load=0&lag=3000&mistake=forget-reads",
        "Ann sees Bob’s like on one replica, and then reads from a slower one.", READ_TWICE;
    "session", "A session with a log position", "layout=replicas&load=0&lag=3000",
        "The replica is behind Ann’s write, so the primary answers her read.", LIKE_AND_READ;

    ["Shards"]
    "shards", "Shards by range", "layout=range&writes=80&seed=1", "Each shard serves the reads and writes of \
     its own rows.";
    "hot-row", "A hot row", "layout=hash&writes=30&workload=hot-row&seed=1",
        "Most requests are for post 8. Its shard stays hot, however often it is split.";
    "rising-keys", "Rising keys by range", "layout=range&writes=90&workload=inserts&seed=1",
        "Every new id is the greatest so far, so the last shard gets every insert.";
    "hashed-keys", "Rising keys by hash", "layout=hash&writes=90&workload=inserts&seed=1",
        "The hash spreads new ids over all shards.";
    "scatter-gather", "Scatter-gather", "layout=hash&workload=searches&seed=1",
        "A search names no id, so it is work for every shard.";

    ["Splits"]
    "hot-shard", "A hot shard", "layout=range&machines=2&writes=30&workload=hot-range&seed=1",
        "Most requests are for the rows of shard 2. Split it.";
    "split", "A split during writes", "layout=range&machines=2&load=0",
        "Ann’s new post follows the copy. Her like waits until the new shard has caught up.", WRITE_AT_CUTOVER;
    "lost-row", "A split loses a row", "layout=range&machines=2&load=0&mistake=no-catch-up",
        "Ann inserts two posts while the rows are copied. They stay behind, and are deleted.", INSERT_DURING_COPY;
    "no-pause", "A cutover without a pause", "layout=range&machines=2&load=0&mistake=no-pause",
        "The stream is closed while Ann’s new post is still in it.", WRITE_AT_CUTOVER;
    "vertical-split", "A vertical split", "layout=columns&load=16&writes=50&seed=1",
        "Likes and views are on different machines. Each request needs only one of them.";
}

const COVERAGE: Coverage = Coverage {
    size: &["machines"],
    budgets: &[
        BudgetName::work("writes", "write"),
        BudgetName::work("reads", "read"),
        BudgetName::work("additions of a machine", "addition of a machine"),
    ],
    mistakes: &[
        Mistake::new("mistake=any-replica", "none", "A replica answers however far it is behind."),
        Mistake::new(
            "mistake=sticky-replica",
            "none",
            "A user keeps to one replica, which answers however far it is behind.",
        ),
        Mistake::new(
            "mistake=forget-reads",
            "none",
            "A session keeps the log position of its writes, but not of its reads.",
        )
        .needs("layout=replicas"),
        Mistake::new(
            "mistake=no-catch-up",
            "none",
            "A split copies the rows, but not the changes that follow.",
        ),
        Mistake::new(
            "mistake=no-pause",
            "none",
            "A split closes the stream of changes without pausing the writes.",
        ),
    ],
    preset_budgets: &[PresetBudgets { preset: "full", budgets: "additions=2" }],
    ..Coverage::NONE
};

const fn mean(scene: &'static str, metric: &'static str, value: f64, tolerance: f64) -> Trial {
    Trial::mean(Mean { scene, metric, seeds: 4, value, tolerance })
}

const TRIALS: &[Trial] = &[
    Trial::Proved("load=0", "writes=1&reads=2&additions=2", 47_046),
    Trial::Proved("layout=hash&load=0", "writes=1&reads=1&additions=1", 24_396),
    Trial::Broken("stale-read", "writes=1&reads=1", OWN_WRITES, 8),
    Trial::Broken("going-back", "writes=1&reads=2", MONOTONIC, 13),
    Trial::Broken("lost-row", "writes=1&additions=1", NO_LOSS, 9),
    Trial::Broken("no-pause", "writes=1&additions=1", NO_LOSS, 7),
    Trial::Shows("session", PASSED_ON),
    Trial::Shows("full", REFUSED),
    Trial::Shows("split", HELD),
    mean("full", "throughput", 10.0, 0.01),
    mean("replicas&load=60", "throughput", 25.0, 0.03),
    mean("replicas&load=60&machines=6", "throughput", 40.0, 0.03),
    mean("replicas&load=60&machines=6&writes=50", "throughput", 120.0 / 7.0, 0.03),
    mean("rising-keys", "last_shard", 100.0, 0.0),
    mean("hashed-keys", "last_shard", 100.0 / 3.0, 0.06),
    mean("scatter-gather&writes=0", "throughput", 10.0, 0.01),
    mean("layout=hash&load=5&workload=ranges", "machines_asked", 3.0, 0.0),
    mean("layout=range&load=5&workload=ranges", "machines_asked", 10.0 / 6.0, 0.04),
    mean("vertical-split&load=5&workload=whole-rows", "machines_asked", 2.0, 0.0),
];

impl Lab for DatabaseScaling {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "database-scaling",
            title: lesson::TITLE,
            question: "One database is full: what next?",
            chapter: crate::TITLE,
            check: Some("Can a late replica show a user the past, or can a split lose a write?"),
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
            small: Some(Small {
                parts: "at most two machines at the start, and only a few requests of Ann and Bob",
                preset: None,
                params: &[("load", 0), ("machines", 2)],
                budgets: &[],
                measure: "load",
            }),
            coverage: COVERAGE,
            unsearched: &[Unsearched { param: "workload", under: "load=0" }],
            grids: formulas::GRIDS,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length {
                warm_up: Span::secs(20),
                stop: Stop { at: Time::from_micros(80_000_000), steps: 100_000 },
            },
            formulas: formulas::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    // The queues and the slowest stream are full before the measurement begins.

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(DatabaseScaling { settings: Settings::try_read(params)?, salt: 0 })
    }

    fn concerns(&self, law: &str) -> bool {
        properties::concerns(&self.settings, law)
    }

    fn speed(&self) -> Option<f64> {
        Some(1.0)
    }

    fn summary(&self, state: &State) -> String {
        let machines =
            state.machines.iter().map(|machine| match self.demand(state, machine.name) {
                Some(demand) => format!("{} at {demand} % load", machine.name),
                None => machine.name.to_string(),
            });
        let answer = state.shown.0.answers[1].as_ref().map(|answer| format!(" {answer}."));
        let machines = machines.collect::<Vec<_>>().join(", ");
        format!("A table of posts on {machines}.{}", answer.unwrap_or_default())
    }
}
