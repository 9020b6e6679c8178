//! Card, presets, trials and the formula.

use super::examples::Example;
use super::lesson::sources::BERENSON;
use super::model::{Isolation, State};
use super::params::{Order, PARAMS, SETTINGS, Settings};
use super::program::{NAMES, Reading};
use super::properties::*;
use super::rules::{Engine, Level};
use super::sql::Sql;
use super::{grids, lesson, published, rules, story};
use lab_kit::check::{Coverage, Mean, Mistake, Price, Trial, Unsearched};
use lab_kit::measure::Formula;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};
use std::borrow::Cow;

lab_kit::presets! { PARAMS;
    ["Start here"]
    "cooks", "Two cooks", "seed=1",
        "One cook runs after the other. Press a column to change the order.";
    "by-hand", "Two payments, by hand", "program=lost-update&level=read-committed&by-hand=on",
        "The account x has 100. Ann pays in 30, and Bob 20. Run their statements in any order.";
    "random", "Random orders", "program=lost-update&level=read-committed&order=random&seed=1",
        "Chance picks each statement. On Check, under “How often? How slow?”, “Measure my run from Play” \
         shows how often an update is lost.";
    "own", "Your own transactions",
        "program=own&level=read-committed&order=worst&a1=read-x&a2=if-at-least&a2n=40&a3=add-x&a3n=-40\
         &b1=read-x&b2=if-at-least&b2n=30&b3=add-x&b3n=-30",
        "Write transactions below the player, and see which level keeps them right.";

    ["Anomalies"]
    "dirty-read", "Dirty read", "program=dirty-read&level=read-uncommitted&engine=locks&order=worst",
        "Bob reads a payment that Ann then rolls back.";
    "non-repeatable-read", "Non-repeatable read",
        "program=non-repeatable-read&level=read-committed&order=worst",
        "Bob commits between Ann’s two reads of one row.";
    "phantom", "Phantom", "program=phantom&level=repeatable-read&engine=locks&order=worst",
        "Ann locks the rows that she found. Bob inserts another one.";
    "lost-update", "Lost update", "program=lost-update&level=read-committed&order=worst",
        "Two payments of 30 and 20 turn 100 into 130.";
    "write-skew", "Write skew", "order=worst",
        "Each cook sees the other on duty, and both leave.";
    "read-only-anomaly", "Read-only anomaly", "program=read-only-anomaly&order=worst",
        "Bob’s report shows enough money, yet Cleo pays the fee for a debt.";

    ["Fixes"]
    "snapshot", "A snapshot", "program=read-skew&order=worst",
        "Ann reads the rows of one moment while Bob moves money.";
    "serializable", "Serializable by versions", "level=serializable&order=worst",
        "No statement waits. The database aborts the second transaction.";
    "serializable-by-locks", "Serializable by locks", "level=serializable&engine=locks&order=worst",
        "Each cook waits for the other’s read lock, and the database ends the deadlock.";
    "increments", "Let the database add", "program=increments&level=read-committed&order=worst",
        "The database adds to the balance itself. Bob waits, so both payments count.";

    ["Surprises"]
    "higher-level", "A higher level breaks it", "program=locked-booking&level=repeatable-read&order=worst",
        "Bob’s snapshot is older than his lock, so he misses Ann’s booking. Read committed is right.";
    "same-value", "A no-op update",
        "program=same-value&level=repeatable-read&engine=innodb&order=worst",
        "Ann sets x to 70, and then reads 50. InnoDB has added no version for her.";
    "needless-aborts", "Needless aborts", "program=two-ids&level=serializable&order=worst",
        "The table below the player shows that serializable aborts 16 of 90 orders. With “Declare read-only” it aborts 4.";
}

const COVERAGE: Coverage = Coverage {
    size: &["program"],
    mistakes: &[
        Mistake::new(
            "mistake=short-write-locks",
            "none",
            "A write releases its lock before the commit.",
        )
        .needs("program=dirty-write&engine=locks&level=serializable"),
        Mistake::new(
            "mistake=no-deadlock-detection",
            "none",
            "The database does not look for deadlocks.",
        )
        .needs("engine=locks&level=serializable"),
    ],
    ..Coverage::NONE
};

const TRIALS: &[Trial] = &[
    Trial::Broken("dirty-read", "", NO_DIRTY_READ, 2),
    Trial::Broken("non-repeatable-read", "", REPEATABLE, 4),
    Trial::Broken("phantom", "", NO_PHANTOM, 4),
    Trial::Broken("lost-update", "", NO_LOST_UPDATE, 6),
    Trial::Broken("cooks", "", SERIAL, 8),
    Trial::Broken("read-only-anomaly", "", SERIAL, 9),
    Trial::Broken("higher-level", "", SERIAL, 11),
    Trial::Broken("same-value", "", SERIAL, 6),
    Trial::Broken("serializable-by-locks&mistake=no-deadlock-detection", "", ENDS, 2),
    Trial::Proved("serializable", "", 35),
    Trial::Proved("serializable-by-locks", "", 34),
    Trial::Proved("read-only-anomaly&level=serializable", "", 205),
    Trial::Shows("cooks", ALL_COMMIT),
    Trial::Shows("snapshot", OLD_VERSION),
    Trial::Shows("serializable", REFUSED),
    Trial::Shows("serializable-by-locks", WAITS),
    Trial::Shows("serializable-by-locks", DEADLOCK),
    Trial::mean(Mean {
        scene: "random",
        metric: "wrong_rounds",
        seeds: 40,
        value: 75.0,
        tolerance: 0.03,
    }),
    Trial::mean(Mean {
        scene: "random&engine=locks",
        metric: "wrong_rounds",
        seeds: 40,
        value: 50.0,
        tolerance: 0.04,
    }),
    Trial::All(published::TRIALS),
];

const FORMULAS: &[Formula] = &[Formula {
    metric: "wrong_rounds",
    name: "Chance of a lost update",
    gives: "the share of rounds that lose an update, 1 − 2 / 2ᵏ",
    assumptions: &[
        "A fair coin picks each statement of the program “lost update”, at read committed.",
        "The formula is derived here, for history H4 of the source.",
        "The update is kept only if one transaction runs k statements before the other one reads.",
        "With versions k is 3, up to the commit. With locks k is 2, because the write blocks the reader.",
    ],
    source: BERENSON,
    value: lost_share,
}];

fn lost_share(params: &[i64]) -> Result<f64, Cow<'static, str>> {
    let Settings { program, level, engine, order, reads, mistake, .. } =
        Settings::read(&params[..SETTINGS]);
    let is_meant =
        (program, level, order) == (Example::LostUpdate, Level::ReadCommitted, Order::Random);
    if !is_meant || reads == Reading::ForUpdate || mistake != rules::Mistake::None {
        return Err("It holds for the preset “Random orders”, with any engine.".into());
    }
    let statements = if engine == Engine::Locks { 2 } else { 3 };
    Ok(100.0 * (1.0 - 2.0 / f64::from(1 << statements)))
}

impl Lab for Isolation {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "isolation",
            title: lesson::TITLE,
            question: "What can two transactions do to each other, and which level prevents it?",
            chapter: crate::TITLE,
            check: Some("Does every order of the statements give the results of a serial order?"),
            ..Card::NONE
        },
        params: PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            coverage: COVERAGE,
            unsearched: &[Unsearched { param: "order", under: "" }],
            prices: &[
                Price {
                    situation: REFUSED,
                    text: "The database can abort a transaction, which must then run again.",
                },
                Price {
                    situation: DEADLOCK,
                    text: "A deadlock can occur, and its victim must run again.",
                },
            ],
            grids: grids::GRIDS,
            trials: TRIALS,
            counts: published::COUNTS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec { formulas: FORMULAS, ..MeasureSpec::NONE },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Isolation::new(params)
    }

    fn speed(&self) -> Option<f64> {
        Some(1.0)
    }

    fn concerns(&self, law: &str) -> bool {
        concerns(self, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        let round = &state.round;
        let is_stuck = !round.is_over() && round.runnable().next().is_none();
        (law == ENDS && is_stuck)
            .then(|| "Deadlock: the transactions wait for each other".to_owned())
    }

    fn summary(&self, state: &State) -> String {
        let sql = Sql::of(&self.program);
        let last = state.steps.0.last().map(|step| sql.sentence(step) + ". ").unwrap_or_default();
        let names = NAMES[..state.round.clients.len()].join(", ");
        let rows = sql.rows(&state.round.database.committed());
        let verdict = match state.round.is_wrong(&self.program) {
            true => " No serial order gives these results.",
            false => "",
        };
        format!(
            "Transactions of {names}, at {}. {last}Committed: {rows}.{verdict}",
            self.settings.level.words()
        )
    }
}
