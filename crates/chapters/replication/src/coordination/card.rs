//! Card, presets, lesson and trials.

use super::guide::{GUIDE, TRIES};
use super::laws::{AGREED, FENCED, FORMULAS, LED, LISTED, NEXT, NO_HERD, REJECTED};
use super::model::{Coordination, State};
use super::words::Action;
use kernel::Knob;
use lab_kit::check::Trial::{self, Breaks, Broken, Proved, Shows};
use lab_kit::check::{Mean, Small};
use lab_kit::guide::Guide;
use lab_kit::measure::Formula;
use lab_kit::{Card, Data, Lab, Lesson, PinnedTrace, Preset, Source};

lab_kit::presets! { Coordination::KNOBS;
    "line", "Next in line", "crash-after=10&back-after=4&durable=on&seed=1",
        "Each controller crashes after ten seconds. The next number takes over, and the crashed broker rejoins at the end.";
    "members", "Who is here", "partitions=0&durable=on&seed=1",
        "Broker 2 crashes. Its session expires, its nodes vanish, and broker 3 moves up in the line.",
        &[(13, 5_000_000, "crash 2")];
    "herd", "Every broker wakes", "brokers=6&watch=first&partitions=0&crash-after=6&durable=on&seed=1",
        "All brokers watch the first node. Each crash wakes them all, though only one can take over.";
    "leaders", "Leaders for a log", "brokers=3&durable=on&seed=1",
        "Broker 2 crashes. The controller sees it leave, and gives its log partition to broker 3.",
        &[(18, 5_000_000, "crash 2")];
    "paused", "Paused, not dead", "brokers=3&epochs=off&durable=on&seed=1",
        "The controller pauses and is replaced. It resumes, and without epochs the brokers obey it again.",
        &[(18, 5_000_000, "pause 1")];
    "lost", "The answer is lost", "named=off&durable=on&seed=1&cues=Slose%201",
        "Broker 1 never learns its number, and takes a second one. All brokers then wait behind its first node.";
    "forgetful", "The epoch is forgotten", "brokers=2&pause=20&seed=1",
        "The controller pauses, and broker 2 replaces it. Broker 2 crashes and forgets the new epoch. After its restart it obeys the old controller.",
        &[(11, 5_000_000, "pause 1"), (16, 15_000_000, "crash 2"), (18, 24_950_000, "restart 2")];
}

pub const RECIPES: Source = Source {
    title: "ZooKeeper Recipes and Solutions",
    url: "https://zookeeper.apache.org/doc/current/recipes.html",
};
pub const GUIDEBOOK: Source = Source {
    title: "ZooKeeper Programmer's Guide",
    url: "https://zookeeper.apache.org/doc/current/zookeeperProgrammers.html",
};

const LESSON: Lesson = Lesson {
    what: "ZooKeeper keeps a small tree of names, called nodes, for a group of servers, here called brokers. Each broker \
        keeps a session alive with heartbeats. An ephemeral node is deleted when its session ends. A sequential node gets \
        the next number. A watch asks for one notification when a node changes.",
    why: "These parts answer three questions. The ephemeral nodes say who is a member. The lowest number says who is the \
        controller. The controller says who leads each log partition. Each new controller raises a counter, the epoch, \
        so that brokers can reject its predecessors.",
    when: &[
        "Servers must agree on a few facts that seldom change: members, leaders, configuration.",
        "One server must run a job, and another must take over when it fails.",
    ],
    when_not: &[
        "Do not keep application data in the tree. Every write needs a majority of ZooKeeper's servers.",
        "Do not add a coordination service for one job, if a row in your database can hold the lease.",
    ],
    wrong: &[
        "Brokers do not check epochs. A paused controller resumes, and its old commands replace newer ones.",
        "A broker keeps the newest epoch only in memory. It crashes, restarts, and obeys a controller that was replaced.",
        "All brokers watch the first node. One crash wakes them all: the herd effect.",
        "A broker repeats its create after a lost answer. Its first node stays in the line and blocks everyone behind it.",
        "Brokers create persistent nodes. A crashed controller stays first in line.",
    ],
    trade_offs: &[
        "A short session time-out replaces a crashed controller sooner. It also replaces one that has only paused.",
        "An epoch protects a broker only after the new controller's first command has reached it.",
        "Brokers need no election protocol of their own, but ZooKeeper is one more system to run.",
    ],
    try_this: lab_kit::lines!(TRIES),
    modelled: &[
        "Sessions, ephemeral and sequential nodes, watches, epochs, and a leader for each log partition.",
        "A request and its answer are one step. Heartbeats are not drawn.",
        "A controller resends its last command after a pause. A fault in Check is a crash, a pause or a lost answer.",
    ],
    not_modelled: &[
        "ZooKeeper's own servers and their consensus protocol, Zab. Here the tree never fails.",
        "The gap between reading the line and setting a watch. In ZooKeeper these are two requests, and the node ahead \
        can vanish between them. A broker must then read the line again, or it waits for ever.",
        "Kafka's broker epochs. A Kafka broker gets a new number each time it registers, and rejects commands for an \
        earlier number. Here the epoch on disk protects a restarted broker.",
        "The log's records. Every broker counts as an up-to-date replica, and leadership returns to the preferred broker at once.",
        "Kafka's own election. Its brokers raced for one node, /controller. Since version 4.0 Kafka uses only Raft.",
    ],
    sources: &[
        Source {
            title: "Hunt, Konar, Junqueira and Reed, ZooKeeper: Wait-free coordination for Internet-scale systems, USENIX ATC 2010",
            url: "https://www.usenix.org/legacy/event/atc10/tech/full_papers/Hunt.pdf",
        },
        RECIPES,
        GUIDEBOOK,
    ],
};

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
    const CARD: Card = Card {
        slug: "coordination",
        title: "ZooKeeper: leaders and members",
        question: "How do servers agree on who is a member and who leads, through one small tree of names?",
        chapter: crate::TITLE,
        sabotage: "Pauses the controller",
        check: Some(
            "After any crash, pause or lost answer, do all brokers end up following one controller?",
        ),
    };
    const KNOBS: &'static [Knob] = Coordination::KNOBS;
    const PRESETS: &'static [Preset] = PRESETS;
    const ANSWERS: &'static [(&'static str, &'static str)] = &[(
        "old-controller",
        "A shorter time-out only replaces the controller sooner. The paused broker still resumes and sends its commands, and no broker checks their epoch.",
    )];
    const COUNTEREXAMPLES: &'static [PinnedTrace] = COUNTEREXAMPLES;
    const LESSON: Lesson = LESSON;
    const COVERAGE: lab_kit::check::Coverage = super::coverage::COVERAGE;
    const GUIDE: Guide = GUIDE;
    const SCENARIO: lab_kit::guide::Scenario = super::guide::SCENARIO;
    const TRIALS: &'static [Trial] = TRIALS;
    const FORMULAS: &'static [Formula] = FORMULAS;
    const PICTURE: &'static str =
        "Numbered nodes stand in a line, each kept by its broker’s session. The first leads.";
    const SMALL: Option<Small> = Some(Small {
        parts: "three brokers and one log partition",
        preset: None,
        knobs: &[("brokers", 3), ("partitions", 1), ("crash-after", 0), ("back-after", 0)],
        budgets: &[],
        measure: "brokers",
    });

    fn build(knobs: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(Coordination::read(knobs))
    }

    fn sabotage(&self, _: &State) -> Option<Action> {
        Some(Action::Stall)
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
