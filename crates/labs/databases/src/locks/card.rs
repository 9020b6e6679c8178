//! Card, presets, mistakes and trials.

use super::lesson::sources::ALLOCATOR;
use super::model::Locks;
use super::params::{Settings, Workload};
use super::properties::*;
use super::state::{Phase, State, deadlock};
use super::{lesson, metrics, story};
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::grid::Axis;
use lab_kit::check::tally::{Published, Tally};
use lab_kit::check::{BudgetName, Coverage, Mean, Mistake, Price, Small, Trial};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { Settings::PARAMS;
    ["Locks"]
    "any-two", "Any two operations", "workload=any-two&transactions=2&seed=1",
        "Chance picks the reads and writes of each round. Press a lane to take its next step.";
    "by-hand", "Two transactions, by hand", "workload=same-order&transactions=2&by-hand=on&seed=1",
        "Ann and Bob each want to write the row x, and then the row y. Take their steps in any order.";
    "readers", "Shared and exclusive", "workload=report&transactions=3",
        "Two readers share their locks, and the writer waits for both.";
    "shrinking", "Growing and shrinking", "workload=same-order&transactions=2&release=after-last-lock",
        "Ann releases her locks before her commit, so Bob reads her uncommitted write.";
    "not-two-phase", "Not two-phase", "workload=report&transactions=2&release=after-use",
        "Ann releases x before she locks y. Bob changes both rows in between.";
    "plain-locks", "Plain locks, by hand",
        "workload=same-order&transactions=2&mistake=ignore-deadlocks&by-hand=on&seed=1",
        "Ann and Bob each want to write the row x, and then the row y. A transaction waits for as long as its row is \
         locked. Take their steps in any order.";

    ["Waiting and starting over"]
    "deadlock", "Deadlock", "workload=crossed&transactions=2",
        "Each transaction holds the row that the other needs. Try each value of Deadlocks.";
    "upgrade", "Deadlock on one row", "workload=upgrade&transactions=2",
        "Both read x under a shared lock. Both then need the exclusive lock, and wait for each other.";
    "livelock", "Livelock", "workload=crossed&transactions=2&control=no-wait&back-off=off&seed=1",
        "No transaction waits. Both abort, start over at once, and meet again.";
    "three-managers", "Three lock managers",
        "workload=crossed&transactions=3&managers=primary-copy&mistake=local-graphs",
        "Each site sees one wait. No site sees the cycle.";
    "optimistic", "Read, compute, validate, write", "workload=crossed&transactions=2&control=optimistic",
        "No transaction takes a lock. The second one to validate must start over.";
    "backoff", "Backoff ends a livelock", "workload=crossed&transactions=2&control=no-wait&seed=1",
        "Random pauses separate the restarts, until both transactions commit.";

    ["Numbers"]
    "one-cpu", "One CPU", "cpus=1&seed=1",
        "200 users share one CPU and two disks. A restart wastes their time, so locks win.";
    "thrashing", "Unlimited CPUs", "transactions=200&seed=1",
        "200 transactions run at once, and most of them wait. Set Control to optimistic.";
    "gray", "Gray’s formulas", "workload=updates&transactions=12&size=5&rows=1000&seed=1",
        "Each transaction writes five random rows. On Check, under “How often? How slow?”, \
         press “Measure my run from Play”. Choose the waits or the deadlocks to see their \
         formulas.";
    "allocator", "The allocator of TLA+", "workload=allocator&transactions=3&seed=1",
        "Three clients may release a lock at any time. On Check, “Check my run from Play” counts the 400 published states.";
}

const SMALL: Small = Small {
    parts: "two transactions that each read or write two rows, in any order",
    preset: None,
    params: &[("workload", Workload::AnyTwo as i64), ("transactions", 2)],
    budgets: &[],
    measure: "workload",
};

const COVERAGE: Coverage = Coverage {
    size: &["workload", "transactions"],
    budgets: &[BudgetName::fault("aborts by clients", "abort by a client")],
    mistakes: &[
        Mistake::new(
            "release=after-use&control=locks|no-wait",
            "at-commit",
            "A transaction releases a lock before it has taken its last one.",
        )
        .breaks(SERIAL),
        Mistake::new(
            "release=after-last-lock&control=locks|no-wait",
            "at-commit",
            "A transaction releases its locks before its commit.",
        ),
        Mistake::new(
            "mistake=ignore-deadlocks",
            "none",
            "The database neither ends nor prevents deadlocks.",
        ),
        Mistake::new(
            "mistake=local-graphs",
            "none",
            "Each lock manager looks for cycles in its own graph only.",
        )
        .needs("managers=primary-copy"),
        Mistake::new(
            "mistake=own-copy-only",
            "none",
            "A writer locks only the replica at its own site.",
        )
        .needs("managers=each-site"),
        Mistake::new("mistake=late-write", "none", "Validation and write are two separate steps.")
            .needs("control=optimistic"),
        Mistake::new(
            "mistake=pairs-only",
            "none",
            "The lock manager looks only for two transactions that wait for each other.",
        )
        .needs("workload=crossed&transactions=3"),
    ],
    ..Coverage::NONE
};

const TALLIES: &[Tally] = &[Tally {
    key: "allocator",
    title: "SimpleAllocator with three clients and two rows",
    rows: Axis {
        param: "workload",
        values: &[Workload::Allocator as i64, Workload::StrictAllocator as i64],
    },
    published: &[Published {
        setting: Workload::Allocator as i64,
        distinct: 400,
        generated: Some(1_633),
        depth: Some(6),
        by: "TLC",
        source: ALLOCATOR,
    }],
}];

const TRIALS: &[Trial] = &[
    Trial::Counted("allocator", "", [400, 1_633, 6, 0]),
    Trial::Broken("allocator&workload=strict-allocator", "", FINISH, 4),
    Trial::Proved("any-two", "aborts=1", 2_672),
    Trial::Proved("any-two&deadlocks=time-out", "aborts=1", 4_334),
    Trial::Proved("any-two&deadlocks=wait-die", "aborts=1", 2_816),
    Trial::Proved("any-two&deadlocks=wound-wait", "aborts=1", 3_020),
    Trial::Proved("any-two&deadlocks=lock-order", "aborts=1", 806),
    Trial::Proved("any-two&control=no-wait", "aborts=1", 3_098),
    Trial::Proved("any-two&control=optimistic", "aborts=1", 18_520),
    Trial::Proved("any-two&managers=each-site", "aborts=1", 2_672),
    Trial::Proved("upgrade&transactions=3", "aborts=1", 1_445),
    Trial::Proved("upgrade&transactions=3&deadlocks=wait-die", "aborts=1", 776),
    Trial::Proved("upgrade&transactions=3&deadlocks=wound-wait", "aborts=1", 653),
    Trial::Proved("upgrade&transactions=3&deadlocks=lock-order", "aborts=1", 188),
    Trial::Shows("upgrade", DEADLOCK),
    Trial::mean(Mean {
        scene: "thrashing&transactions=10",
        metric: "throughput",
        seeds: 1,
        value: 19.0,
        tolerance: 0.03,
    }),
    Trial::Proved("three-managers&mistake=none", "aborts=1", 416),
    Trial::Broken("deadlock&managers=each-site&mistake=own-copy-only", "", ALONE, 3),
    Trial::Broken("not-two-phase", "", SERIAL, 10),
    Trial::Broken("shrinking", "aborts=1", CLEAN, 6),
    Trial::Broken("deadlock&mistake=ignore-deadlocks", "", FINISH, 2),
    Trial::Broken("three-managers", "", FINISH, 3),
    Trial::Broken("optimistic&mistake=late-write", "", VALID, 12),
    Trial::Shows("readers", SHARED),
    Trial::Shows("readers", WAITS),
    Trial::Shows("deadlock", DEADLOCK),
    Trial::Shows("livelock", RESTARTS),
    Trial::Shows("livelock&back-off=on", ALL_COMMIT),
    Trial::Differs(
        &Trial::mean(Mean {
            scene: "gray",
            metric: "waited",
            seeds: 2,
            value: 13.01,
            tolerance: 0.05,
        }),
        "Gray’s estimate counts a transaction twice if it waits twice. His model without that simplification agrees.",
    ),
    Trial::mean(Mean {
        scene: "gray&managers=primary-copy",
        metric: "messages",
        seeds: 1,
        value: 6.0,
        tolerance: 0.01,
    }),
    Trial::Differs(
        &Trial::Formulas("gray", "deadlocks", 10),
        "Gray’s estimate is meant to show the powers. It leaves out that the other transaction must still need a row \
         that the waiter holds. The refined estimate includes that.",
    ),
];

impl Lab for Locks {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "locks",
            title: lesson::TITLE,
            question: "When transactions want the same row, is it better to wait or to start over?",
            chapter: crate::TITLE,
            check: Some(
                "In every order of the steps, do the commits have a serial order, and can every transaction finish?",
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
            prices: &[
                Price {
                    situation: DEADLOCK,
                    text: "A deadlock can occur, and its victim must start over.",
                },
                Price {
                    situation: RESTARTS,
                    text: "A conflict can make a transaction start over, and no property limits how often.",
                },
            ],
            tallies: TALLIES,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::secs(5), Span::secs(300), 60_000),
            formulas: metrics::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        let settings = Settings::try_read(params)?;
        if settings.by_hand && !settings.workload.has_rounds() {
            return Err("This workload cannot be played step by step. Choose one of the presets under “Numbers”.".to_owned());
        }
        Ok(Locks { settings, seed: 0 })
    }

    fn speed(&self) -> Option<f64> {
        Some(if self.settings.workload.is_load() && self.settings.cpus == 0 { 0.5 } else { 1.0 })
    }

    fn concerns(&self, law: &str) -> bool {
        concerns(&self.settings, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        if law != FINISH || state.round.is_load() || state.round == Workload::Allocator {
            return None;
        }
        let livelock = || {
            state
                .livelock(&self.settings)
                .map(|aborts| format!("Livelock: {aborts} aborts, and no commit"))
        };
        deadlock(&state.waits())
            .map(|_| "Deadlock: the waits form a cycle".to_owned())
            .or_else(livelock)
    }

    fn summary(&self, state: &State) -> String {
        let (settings, totals) = (&self.settings, state.totals.0);
        let mut text = match state.round.is_allocator() {
            true => "Three clients ask for two locks, get them, and release them.".to_owned(),
            false => format!("Commits so far: {}. Aborts: {}.", totals.commits, totals.restarts),
        };
        if state.round.is_load() {
            let waiting = state.clients.iter().filter(|it| matches!(it.phase, Phase::Waiting(_)));
            return format!("{text} Transactions that wait for a lock: {}.", waiting.count());
        }
        for wait in state.waits() {
            text += &format!(" {} waits for {}.", settings.name(wait.who), settings.name(wait.on));
        }
        self.warning(state, FINISH)
            .iter()
            .fold(text, |text, warning| [&text, " ", warning, "."].concat())
    }
}
