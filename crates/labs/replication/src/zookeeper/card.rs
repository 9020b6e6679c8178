//! Card, presets and trials.

use super::lesson;
use super::model::{Coordination, State};
use super::properties::{AGREED, FENCED, FORMULAS, LED, LISTED, NEXT, NO_HERD, REJECTED};
use super::story::GUIDE;
use lab_kit::check::Trial::{self, Breaks, Broken, Proved, Shows};
use lab_kit::check::{Mean, Small};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { Coordination::PARAMS;
    "line", "Next in line", "crash-after=10&back-after=4&durable=on&seed=1",
        "Each controller crashes after ten seconds. The next number takes over, and the crashed broker rejoins at the end.";
    "members", "Group membership", "partitions=0&durable=on&seed=1",
        "Broker 2 crashes. Its session expires, its znodes vanish, and broker 3 moves up in the line.",
        &[(13, 5_000_000, "crash 2")];
    "herd", "The herd effect", "brokers=6&watch=first&partitions=0&crash-after=6&durable=on&seed=1",
        "All brokers watch the first znode. Each crash wakes them all, though only one can take over.";
    "leaders", "Partition leaders", "brokers=3&durable=on&seed=1",
        "Broker 2 crashes. The controller sees it leave, and gives its log partition to broker 3.",
        &[(18, 5_000_000, "crash 2")];
    "paused", "Paused, not dead", "brokers=3&epochs=off&durable=on&seed=1",
        "The controller pauses and is replaced. It resumes, and without epochs the brokers obey it again.",
        &[(18, 5_000_000, "pause 1")];
    "lost", "The response is lost", "named=off&durable=on&seed=1&cues=Slose%201",
        "Broker 1 never learns its number, and takes a second one. All brokers then wait behind its first znode.";
    "forgetful", "The epoch is forgotten", "brokers=2&pause=20&seed=1",
        "The controller pauses, and broker 2 replaces it. Broker 2 crashes and forgets the new epoch. After its restart it obeys the old controller.",
        &[(11, 5_000_000, "pause 1"), (16, 15_000_000, "crash 2"), (18, 24_950_000, "restart 2")];
    "join", "Add brokers by hand", "partitions=0&durable=on&by-hand=on&seed=1",
        "Add a few brokers. Each is a server that creates a numbered entry in ZooKeeper, a znode. The lowest number leads, as the controller.";
}

const TRIALS: &[Trial] = &[
    Proved("brokers=3&partitions=1&durable=on", "faults=1", 50_519),
    Proved("brokers=2&partitions=2&durable=on", "faults=2", 22_604),
    // One fault replaces the controller, and a second one erases the epoch.
    Broken("forgetful", "faults=2", FENCED, 14),
    Broken("brokers=2&epochs=off", "faults=1", FENCED, 11),
    Broken("brokers=3&partitions=0&watch=first", "faults=1", NO_HERD, 10),
    Broken("brokers=2&named=off", "faults=1", LED, 9),
    Broken("brokers=2&ephemeral=off", "faults=1", LISTED, 7),
    Broken("brokers=2&ephemeral=off", "faults=1", AGREED, 7),
    Shows("line", NEXT),
    Shows("paused&epochs=on", REJECTED),
    Breaks("paused", FENCED),
    Breaks("forgetful", FENCED),
    Shows("forgetful&durable=on", REJECTED),
    Breaks("lost", LED),
    Trial::mean(Mean { scene: "herd", metric: "wakeups", seeds: 2, value: 15.0, tolerance: 0.0 }),
    Trial::mean(Mean {
        scene: "herd&watch=previous",
        metric: "wakeups",
        seeds: 2,
        value: 5.0,
        tolerance: 0.0,
    }),
    Trial::mean(Mean { scene: "line", metric: "takeover", seeds: 10, value: 5.5, tolerance: 0.02 }),
];

impl Lab for Coordination {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "coordination",
            title: lesson::TITLE,
            question: "How do servers agree on who is a member and who leads, through one small tree of names?",
            chapter: crate::TITLE,
            check: Some(
                "After any crash, pause or lost response, do all brokers end up following one controller?",
            ),
            ..Card::NONE
        },
        params: Coordination::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::joining::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "three brokers and one log partition",
                preset: None,
                params: &[("brokers", 3), ("partitions", 1), ("crash-after", 0), ("back-after", 0)],
                budgets: &[],
                measure: "brokers",
            }),
            coverage: super::coverage::COVERAGE,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec { formulas: FORMULAS, ..MeasureSpec::NONE },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        let model = Coordination::read(params);
        Ok(if model.by_hand { super::joining::cluster(model) } else { model })
    }

    fn concerns(&self, law: &str) -> bool {
        match law {
            FENCED | AGREED => self.partitions > 0,
            REJECTED => self.partitions > 0 && self.epochs,
            _ => true,
        }
    }

    fn summary(&self, state: &State) -> String {
        let who =
            state.controller().map_or("No running broker".to_owned(), |it| format!("Broker {it}"));
        format!(
            "Members: {} of {}. {who} is the controller.",
            state.tree.members.len(),
            self.brokers
        )
    }

    fn speed(&self) -> Option<f64> {
        Some(1.0)
    }
}
