//! Card, presets, mistakes and trials.

use super::lesson::sources::DBLOG;
use super::migration::Progress;
use super::names::{Side, capital};
use super::params::{Capture, LiveMigration, Mistake as Rule};
use super::properties::*;
use super::state::State;
use super::{formulas, lesson, story};
use kernel::Budget;
use kernel::sweep::Length;
use lab_kit::check::grid::{Axis, Claim, Grid};
use lab_kit::check::{BudgetName, Coverage, Mean, Mistake, Price, Small, Trial};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { LiveMigration::PARAMS;
    ["The migration"]
    "seven-steps", "Seven steps", "seed=0",
        "The table moves while two clients write. Press a row to change it.";
    "step-by-step", "Move it yourself", "plan=by-hand&change-rate=0&rows=4&seed=1",
        "A shop’s table must move to a new database in seven steps. Step 1, the capture, is running. Change a row, \
         and follow that change.";
    "by-hand", "The steps by hand", "plan=by-hand&writes=200&seed=1",
        "Press the steps in any order, and see which orders lose a write.";
    "trigger", "Capture by trigger", "capture=trigger&seed=1",
        "Each write also inserts its change into a table, and waits for that.";
    "catch-up", "A backlog", "backlog=60&change-rate=2&apply-rate=5&writes=200&seed=1000",
        "60 changes wait. Each second 5 are applied, and 2 more arrive. On Check, under “How often? How slow?”, \
         press “Measure my run from Play”. Choose the time to catch up.";
    "way-back", "Rollback", "plan=way-back&seed=1",
        "After the cutover the stream runs backwards, so the proxy can switch back.";
    "write-to-both", "Move it with dual writes", "plan=by-hand&capture=dual-writes&change-rate=0&rows=4&seed=1",
        "A shop’s table must move to a new database in seven steps. Step 1 is done: each client sends its writes to both \
         databases. Change a row, and follow that change.";
    "stream-restart", "The stream restarts", "backlog=60&change-rate=2&apply-rate=5&writes=200&rows=1&seed=1000",
        "The stream restarts, and repeats three changes. The row goes back to an older version before it catches up.",
        &[(1, 0, "restart-stream")];

    ["Mistakes"]
    "copy-first", "Backfill before capture", "mistake=copy-first&seed=6",
        "A row changes after its copy and before the capture starts.";
    "copy-overwrites", "The backfill comes late", "mistake=copy-overwrites&seed=5",
        "The copier writes an old row over the one that the stream brought.";
    "dual-writes", "Dual writes", "capture=dual-writes&rows=4&seed=a6",
        "Two writes reach the two databases in different orders.";
    "read-by-id", "A skipped change", "capture=trigger&mistake=read-by-id&seed=b9",
        "The trigger’s table is read by id, but the ids commit out of order.";
    "early-switch", "Cutover too early", "mistake=early-switch&seed=1",
        "The proxy switches while changes are still in the stream.";
    "early-removal", "Proxy removed too early", "mistake=early-removal&seed=4",
        "A client still points at the proxy when it is removed.";
    "no-way-back", "No rollback", "plan=way-back&mistake=no-reverse-capture&seed=1",
        "The old database misses every write since the cutover.";

    ["Two databases side by side"]
    "strangler", "Ten per cent of the users", "plan=strangler&rows=3&writes=200&seed=2",
        "One user in ten reads from the new database, and stays there.";
    "strangler-by-request", "Ten per cent of the requests",
        "plan=strangler&routing=request&rows=3&writes=200&seed=88",
        "A user’s reads jump between the databases. On Check, under “How often? How slow?”, \
         press “Measure my run from Play”. Choose the users who meet both.";
    "cqrs", "CQRS", "plan=cqrs&rows=3&writes=60&seed=1",
        "Commands go to the write store, and queries to a read store that follows it.";
    "services", "Shared or own databases", "plan=services&writes=400&seed=1",
        "The same faults hit both designs. On Check, under “How often? How slow?”, \
         press “Measure my run from Play”. Choose the availability of a chain.";
}

const SMALL: Small = Small {
    parts: "two rows and three writes; where users read, each reads twice; no row is deleted, and \
            neither copier nor proxy crashes",
    preset: None,
    params: &[("writes", 3), ("rows", 2), ("chunk", 1), ("backlog", 0), ("reads", 2)],
    budgets: &[],
    measure: "writes",
};

const COVERAGE: Coverage = Coverage {
    size: &["rows", "writes"],
    budgets: &[
        BudgetName::work("removals of the old database", "removal of the old database"),
        BudgetName::fault("crashes of a client", "crash of a client"),
        BudgetName::fault("restarts of the stream", "restart of the stream"),
    ],
    mistakes: &[
        Mistake::new("mistake=copy-first", "none", "The capture starts after the backfill."),
        Mistake::new(
            "mistake=copy-overwrites",
            "none",
            "The copier overwrites rows that are already there.",
        ),
        Mistake::new(
            "mistake=read-by-id",
            "none",
            "The trigger’s table is read only above the last id.",
        )
        .needs("capture=trigger")
        .breaks(CONVERGES),
        Mistake::new(
            "mistake=early-switch",
            "none",
            "The proxy switches before the stream is empty.",
        ),
        Mistake::new(
            "mistake=early-removal",
            "none",
            "The proxy is removed before the clients have left it.",
        ),
        Mistake::new(
            "mistake=no-reverse-capture",
            "none",
            "The new database’s writes are not captured.",
        )
        .breaks(WAY_BACK),
        Mistake::new(
            "mistake=position-first",
            "none",
            "The stream saves its position before it applies the changes.",
        )
        .with_budgets("restarts=1"),
        Mistake::new("capture=dual-writes", "log", "Each client writes to both databases itself."),
        Mistake::new(
            "routing=request&plan=strangler",
            "user",
            "The proxy chooses a database for each request.",
        ),
    ],
    ..Coverage::NONE
};

const GRIDS: &[Grid] = &[Grid {
    key: "capture",
    title: "Which mistake loses a write under which capture",
    law: COMPLETE,
    base: SMALL.params,
    limits: [0; Budget::KINDS],
    panels: None,
    rows: Axis {
        param: "mistake",
        values: &[
            Rule::None as i64,
            Rule::CopyFirst as i64,
            Rule::CopyOverwrites as i64,
            Rule::ReadById as i64,
            Rule::EarlySwitch as i64,
            Rule::NoReverseCapture as i64,
        ],
    },
    columns: Axis {
        param: "capture",
        values: &[Capture::Log as i64, Capture::Trigger as i64, Capture::DualWrites as i64],
    },
    claim: Claim {
        holds: |params| {
            let LiveMigration { capture, mistake, .. } = LiveMigration::read(params);
            matches!(
                (capture, mistake),
                (Capture::Log | Capture::Trigger, Rule::None) | (Capture::Log, Rule::ReadById)
            )
        },
        ..Claim::none(
            DBLOG,
            "Dual writes lose a write without any other mistake. Reading by id is safe for the log, whose ids \
             are in commit order.",
        )
    },
}];

const fn mean(scene: &'static str, metric: &'static str, value: f64) -> Trial {
    Trial::mean(Mean { scene, metric, seeds: 40, value, tolerance: 0.04 })
}

const TRIALS: &[Trial] = &[
    Trial::Proved("rows=2&chunk=1&writes=3", "crashes=1&removals=1", 3_276),
    Trial::Proved("rows=2&chunk=1&writes=3&capture=trigger", "crashes=1&removals=1", 23_517),
    Trial::Proved("rows=2&chunk=1&writes=3", "restarts=1", 7_392),
    Trial::Proved("rows=1&writes=2", "", 257),
    Trial::Proved("rows=1&writes=3", "", 595),
    Trial::Proved("rows=1&writes=1&capture=dual-writes", "", 64),
    Trial::Proved("rows=2&writes=2&reads=2&plan=strangler", "", 218),
    Trial::Proved("rows=2&writes=2&reads=2&plan=cqrs", "", 135),
    Trial::Broken("rows=1&writes=1&mistake=copy-overwrites", "", CONVERGES, 5),
    Trial::Broken("rows=1&writes=1&mistake=copy-first", "", CONVERGES, 2),
    Trial::Broken("rows=1&writes=2&capture=dual-writes", "", CONVERGES, 5),
    Trial::Broken("rows=1&writes=1&capture=dual-writes", "crashes=1", CONVERGES, 4),
    Trial::Broken("rows=2&writes=2&capture=trigger&mistake=read-by-id", "", CONVERGES, 7),
    Trial::Broken("rows=1&writes=1&mistake=copy-overwrites", "", COMPLETE, 9),
    Trial::Broken("rows=1&writes=1&mistake=copy-first", "", COMPLETE, 8),
    Trial::Broken("rows=1&writes=2&capture=dual-writes", "", COMPLETE, 11),
    Trial::Broken("rows=1&writes=1&mistake=early-switch", "", COMPLETE, 8),
    Trial::Broken("rows=1&writes=1&plan=by-hand", "", COMPLETE, 1),
    Trial::Broken("rows=1&writes=1&reads=2&plan=strangler&routing=request", "", MONOTONIC, 3),
    Trial::Broken("rows=1&writes=1&mistake=no-reverse-capture", "removals=1", WAY_BACK, 8),
    Trial::Broken("rows=1&writes=1&mistake=early-removal", "", ANSWERED, 9),
    Trial::Broken("rows=1&writes=1&mistake=position-first", "restarts=1", COMPLETE, 9),
    Trial::Broken("rows=1&writes=2&reads=2&plan=cqrs", "restarts=1", MONOTONIC, 6),
    Trial::Grids(&[2_871, 8_814, 2_871]),
    Trial::Shows("seven-steps", MOVED),
    Trial::Shows("seven-steps", KEPT),
    Trial::Shows("seven-steps", HELD),
    Trial::Shows("trigger", MOVED),
    Trial::Shows("strangler", STALE),
    Trial::Shows("cqrs", STALE),
    Trial::Shows("services", NEIGHBOUR),
    Trial::Shows("services", CHAIN),
    Trial::Breaks("copy-first", COMPLETE),
    Trial::Breaks("copy-overwrites", COMPLETE),
    Trial::Breaks("dual-writes", COMPLETE),
    Trial::Breaks("read-by-id", COMPLETE),
    Trial::Breaks("early-switch", COMPLETE),
    Trial::Breaks("no-way-back", COMPLETE),
    Trial::Breaks("early-removal", ANSWERED),
    Trial::Breaks("strangler-by-request", MONOTONIC),
    mean("catch-up", "catch_up", 20.0),
    mean("strangler-by-request", "met_both", 65.13),
    mean("strangler-by-request&reads=20", "met_both", 87.84),
    mean("services", "chain_up", 72.9),
    mean("services", "shared_up", 90.0),
];

impl Lab for LiveMigration {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "live-migration",
            title: lesson::TITLE,
            question: "How does a shop move to another database while its clients keep writing?",
            chapter: crate::TITLE,
            check: Some("Can a write at the wrong moment get lost?"),
            ..Card::NONE
        },
        params: LiveMigration::PARAMS,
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
                Price { situation: HELD, text: "Writes can wait during the cutover." },
                Price {
                    situation: STALE,
                    text: "A user can miss a write that is already acknowledged.",
                },
                Price {
                    situation: NEIGHBOUR,
                    text: "On a shared database, one service’s fault can stop the others.",
                },
                Price {
                    situation: CHAIN,
                    text: "With a database each, any one outage stops a call through all services.",
                },
            ],
            grids: GRIDS,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::steps(20_000),
            families: &[&["met_both", "went_back"], &["shared_up", "chain_up"]],
            formulas: formulas::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Self::try_read(params)
    }

    fn speed(&self) -> Option<f64> {
        Some(if self.backlog > 0 { 1.0 } else { 0.5 })
    }

    fn concerns(&self, law: &str) -> bool {
        concerns(self.plan, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        warning(state.migration()?, law)
    }

    fn summary(&self, state: &State) -> String {
        match state {
            State::Migration(state) => {
                let done = state.progress.iter().filter(|it| **it == Progress::Done).count();
                let steps = if self.plan.moves() {
                    format!("Steps done: {done} of 7. ")
                } else {
                    String::new()
                };
                let served = Side::BOTH.into_iter().filter(|side| state.serves(*side));
                let served: String = served
                    .map(|side| format!("The {} takes writes. ", side.name(self.plan)))
                    .collect();
                let lost = state
                    .lost()
                    .map(|(_, value)| format!(" {} is missing.", capital(&value.to_string())));
                format!(
                    "{steps}{served}Changes in the stream: {}. Diverged rows: {}.{}",
                    state.backlog(),
                    state.diverged().count(),
                    lost.unwrap_or_default()
                )
            }
            State::Services(state) => format!(
                "Of {} services, {} fail on a shared database, and {} with a database each.",
                self.services,
                (0..self.services).filter(|it| state.fails_on_shared(*it)).count(),
                (0..self.services).filter(|it| state.is_down(*it)).count()
            ),
        }
    }
}
