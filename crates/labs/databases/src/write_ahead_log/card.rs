//! Card, presets, mistakes, trials and the grid.

use super::fact::Fact;
use super::lesson::sources::POSTGRESQL;
use super::model::WriteAheadLog;
use super::page::Page;
use super::params::{Drive, Fsync, Settings};
use super::properties::*;
use super::state::{Before, Phase, State};
use super::{lesson, metrics, story};
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::grid::{Axis, Claim, Grid};
use lab_kit::check::{BudgetName, Coverage, FaultParam, Mean, Mistake, Small, Trial};
use lab_kit::measure::numbers::counted;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { Settings::PARAMS;
    ["Start here"]
    "with-log", "With a log", "seed=1",
        "Pull the plug at any moment, and watch the recovery.";
    "by-hand", "Your own transfers", "checkpoint-every=1000&by-hand=on&seed=1",
        "Ann and Bob have 100 each. Transfer an amount from Ann to Bob, and watch what reaches the disk.";
    "no-log", "Without a log", "log=off&seed=1",
        "The power fails between the two pages of the second transfer.", &[(14, 25_500, "cut-lose")];
    "in-place", "Pages written in place", "log=off&checkpoint-every=1000&by-hand=on&seed=1",
        "Ann and Bob have 100 each. This database writes each changed page straight to the disk, and syncs it. \
         Transfer an amount from Ann to Bob.";

    ["ACID"]
    "atomicity", "Atomicity: undo", "seed=1",
        "Half a transfer is on the disk when the power fails. Recovery rolls it back.",
        &[(7, 10_500, "write-ann"), (11, 17_500, "cut-keep")];
    "consistency", "Consistency: a constraint", "seed=1",
        "A client tries to overdraw Ann’s account, and the database refuses.", &[(6, 9_500, "overdraw")];
    "isolation", "Isolation: a reader waits", "seed=1",
        "A reader arrives in the middle of a transfer, and must wait for its end.", &[(7, 10_500, "read")];
    "durability", "Durability: redo", "seed=1",
        "A confirmed transfer is only in the log when the power fails.", &[(6, 9_500, "cut-lose")];
    "no-read-lock", "Isolation: a reader without a lock", "mistake=no-read-lock&seed=1",
        "The reader takes no lock, so it does not wait. It sees 190 instead of 200.", &[(7, 10_500, "read")];

    ["Fsync"]
    "group-commit", "Group commit", "fsync=group&group-size=4&checkpoint-every=8&seed=1",
        "Four commits share one fsync.";
    "fsync-later", "Confirmed before fsync", "fsync=later&checkpoint-every=4&seed=1",
        "Two transfers are confirmed, and then lost with the log buffer.", &[(7, 6_500, "cut-lose")];
    "lying-disk", "A disk that lies", "disk=lies&seed=1",
        "The disk answers fsync while the records are still in its cache.", &[(11, 18_500, "cut-lose")];
    "fsync-error", "An ignored fsync error", "mistake=ignored-fsync-error&seed=1",
        "The checkpoint’s pages are never stored, yet recovery skips their records.",
        &[(11, 18_500, "fail-fsync"), (17, 27_500, "cut-lose")];

    ["Recovery"]
    "page-before-log", "Page before log", "mistake=page-before-log&seed=1",
        "Ann’s page is stored before its record, so recovery cannot undo the change.",
        &[(7, 10_500, "write-ann"), (9, 11_500, "cut-keep")];
    "torn-page", "A torn page", "seed=1",
        "The power fails while Bob’s page is written. Its image in the log repairs it.",
        &[(14, 21_500, "cut-tear")];
    "recovery-cut-off", "Crash during recovery", "seed=1",
        "The power fails again while recovery writes its pages. The second recovery skips what is done.",
        &[(6, 9_500, "cut-lose"), (12, 19_000, "cut-keep")];
    "wrong-end", "The log is cut at the wrong end", "mistake=wrong-end&seed=1",
        "The disk leaves a gap in the log. Recovery keeps the part after the gap.", &[(10, 13_500, "cut-gap")];
    "wal-reset", "SQLite’s WAL-reset bug, simplified", "mistake=stale-length&seed=1",
        "A checkpoint trusts a length that it read before the log was reset.",
        &[(16, 27_500, "checkpoint"), (33, 55_500, "cut-lose")];

    ["Measure"]
    "commits-at-risk", "Commits at risk", "fsync=later&checkpoint-every=1000&cut-every=500&seed=1",
        "The power fails at random. On Check, under “How often? How slow?”, \
         press “Measure my run from Play”. Choose the lost commits: those of about half a window and half an fsync.";
    "long-recovery", "Long recovery", "checkpoint-every=20&cut-every=2000&seed=1",
        "The power fails at random. On Check, under “How often? How slow?”, \
         press “Measure my run from Play”. Choose the redo time: it follows the checkpoint interval.";
}

const SMALL: Small = Small {
    parts: "4 transfers, with a checkpoint after every 2, and groups of 2",
    preset: None,
    params: &[("transfers", 4), ("checkpoint-every", 2), ("group-size", 2), ("cut-every", 0)],
    budgets: &[],
    measure: "transfers",
};

const fn mistake(setting: &'static str, text: &'static str, law: &'static str) -> Mistake {
    Mistake::new(setting, "none", text).breaks(law)
}

const COVERAGE: Coverage = Coverage {
    size: &["transfers", "checkpoint-every"],
    budgets: &[
        BudgetName::work("early page writes", "early page write"),
        BudgetName::work("reads", "read"),
        BudgetName::work("overdrafts", "overdraft"),
        BudgetName::work("extra checkpoints", "extra checkpoint"),
        BudgetName::fault("power cuts", "power cut"),
        BudgetName::fault("fsync errors", "fsync error"),
    ],
    fault_params: &[FaultParam { param: "cut-every", budget: "power cuts" }],
    mistakes: &[
        Mistake::new("log=off", "on", "The database overwrites its pages without a log.")
            .breaks(ATOMIC),
        Mistake::new(
            "fsync=later&log=on",
            "each-commit",
            "A commit is confirmed before its fsync.",
        ),
        Mistake::new("disk=lies", "reorders", "The disk answers fsync before it stores the data."),
        Mistake::new(
            "page-images=off&torn-pages=on&log=on",
            "on",
            "The log has no copy of a torn page.",
        ),
        mistake(
            "mistake=page-before-log",
            "A page is written before its record is synced.",
            ATOMIC,
        ),
        mistake("mistake=no-undo", "Recovery keeps changes that have no commit.", ATOMIC),
        mistake("mistake=no-page-lsn", "Redo does not look at the page’s LSN.", ONCE),
        mistake(
            "mistake=ignored-fsync-error",
            "The database goes on after a failed fsync.",
            COVERED,
        )
        .with_budgets("fsync errors=1"),
        mistake("mistake=wrong-end", "Recovery drops the records before a gap in the log.", OPENS),
        mistake(
            "mistake=stale-length",
            "A checkpoint trusts a length from before a reset.",
            COVERED,
        )
        .with_budgets("extra checkpoints=1"),
        mistake("mistake=no-constraint", "The database does not check balances.", CONSISTENT),
        mistake("mistake=no-read-lock", "A reader does not wait for a running transfer.", ISOLATED),
    ],
    ..Coverage::NONE
};

const CUT: &str = "power cuts=1";
const RACE: &str = "power cuts=1&extra checkpoints=1";

const fn mean(
    scene: &'static str,
    metric: &'static str,
    seeds: u64,
    value: f64,
    tolerance: f64,
) -> Trial {
    Trial::mean(Mean { scene, metric, seeds, value, tolerance })
}

const TRIALS: &[Trial] = &[
    Trial::Proved(
        "with-log&transfers=4",
        "power cuts=2&early page writes=1&reads=1&overdrafts=1",
        95_327,
    ),
    Trial::Proved("with-log&transfers=4", "power cuts=1&extra checkpoints=1&fsync errors=1", 7_783),
    Trial::Proved("with-log&transfers=4", RACE, 2_546),
    Trial::Broken("wal-reset&transfers=4", RACE, COVERED, 28),
    Trial::Broken("wal-reset&transfers=4", RACE, DURABLE, 35),
    Trial::Broken("no-log&transfers=4", CUT, ATOMIC, 5),
    Trial::Broken("fsync-later&transfers=4", CUT, DURABLE, 6),
    Trial::Broken("lying-disk&transfers=4", CUT, DURABLE, 8),
    Trial::Broken("fsync-error&transfers=4", "power cuts=1&fsync errors=1", DURABLE, 19),
    Trial::Broken("page-before-log&transfers=4", "power cuts=1&early page writes=1", ATOMIC, 6),
    Trial::Broken("with-log&transfers=4&page-images=off", CUT, INTACT, 19),
    Trial::Broken("with-log&transfers=4&mistake=no-page-lsn", "power cuts=2", ONCE, 21),
    Trial::Broken("wrong-end&transfers=4", CUT, OPENS, 5),
    Trial::Breaks("consistency&mistake=no-constraint", CONSISTENT),
    Trial::Breaks("isolation&mistake=no-read-lock", ISOLATED),
    Trial::Shows("with-log", CONFIRMS),
    Trial::Shows("atomicity", UNDOES),
    Trial::Shows("consistency", REFUSES),
    Trial::Shows("isolation", WAITS),
    Trial::Shows("durability", REDOES),
    Trial::Shows("torn-page", REPAIRS),
    Trial::Shows("recovery-cut-off", CUT_OFF),
    Trial::Grids(&[3_086, 3_362, 3_052, 3_356]),
    mean("with-log&checkpoint-every=8", "commit_rate", 1, 98.77, 0.002),
    mean("group-commit", "commit_rate", 1, 177.78, 0.002),
    mean("commits-at-risk", "lost_per_cut", 30, 4.26, 0.05),
    mean("long-recovery", "redo_time", 30, 0.030_3, 0.05),
];

const DURABILITY: Grid = Grid {
    key: "durability",
    title: "Which settings keep a confirmed commit",
    law: DURABLE,
    base: &[("transfers", 4)],
    // One power cut, and one early page write.
    limits: [0, 0, 1, 1, 0, 0, 0, 0],
    panels: None,
    rows: Axis { param: "fsync", values: &[0, 1, 2] },
    columns: Axis { param: "disk", values: &[0, 1, 2] },
    claim: Claim {
        text: "a commit is durable if it waits for fsync, and the disk honours fsync",
        source: POSTGRESQL,
        holds: |params| {
            let Settings { fsync, disk, .. } = Settings::read(params);
            fsync != Fsync::Later && disk != Drive::Lies
        },
        differs: None,
    },
};

impl Lab for WriteAheadLog {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "write-ahead-log",
            title: lesson::TITLE,
            question: "What does “committed” mean when the power fails?",
            chapter: crate::TITLE,
            check: Some("Can a power cut lose a confirmed commit, or leave a transfer half done?"),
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
            grids: &[DURABILITY],
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::steps(metrics::STEPS),
            families: &[&["redo_time", "recovery_time"]],
            formulas: metrics::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        let mut settings = Settings::try_read(params)?;
        if settings.by_hand {
            settings.transfers = 0;
        }
        Ok(WriteAheadLog { settings })
    }

    fn speed(&self) -> Option<f64> {
        Some(if self.settings.cut_every > Span::ZERO { 0.05 } else { 0.002 })
    }

    fn concerns(&self, law: &str) -> bool {
        concerns(&self.settings, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        let Phase::Failed(damage) = state.phase else { return None };
        (law == OPENS).then(|| format!("Stuck: {}", Fact::Failed(damage).say().text))
    }

    fn summary(&self, state: &State) -> String {
        let [ann, bob] = state.memory.pages.map(content);
        let memory = match state.phase {
            Phase::Off => {
                state.history.0.before.as_deref().map(before_the_crash).unwrap_or_default()
            }
            Phase::Failed(_) => "The database cannot open.".to_owned(),
            Phase::Recovering => {
                format!("The database recovers. In memory Ann has {ann}, and Bob {bob}.")
            }
            Phase::Open => format!("In memory Ann has {ann}, and Bob {bob}."),
        };
        let ([ann, bob], log) = (state.disk.pages.map(content), &state.disk.log);
        format!(
            "{memory} On the disk Ann has {ann}, and Bob {bob}. The log has {}, {} of them stored. \
             Confirmed transfers: {}.",
            counted(log.length(), "record"),
            log.stored - log.base,
            state.history.0.commits
        )
    }
}

fn content(page: Page) -> String {
    if page.is_torn { "a torn page".to_owned() } else { page.balance.to_string() }
}

fn before_the_crash(Before { pages: [ann, bob], cache, log }: &Before) -> String {
    format!(
        "The database is down. Its lost memory had {} for Ann, and {} for Bob. Not yet stored were {} and {}.",
        ann.balance,
        bob.balance,
        counted(cache.len() as u32, "written page"),
        counted(log.end() - log.stored, "record")
    )
}
