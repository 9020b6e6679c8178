//! Card, presets and trials.

use super::formulas::{FORMULAS, RUMOURS};
use super::model::{ACCURATE, CLEARED, COMPLETE, KNOWN, REJOINS, SPREAD};
use super::story::GUIDE;
use super::{FailureDetector, lesson, rules::State};
use kernel::{NodeStatus, sweep::Length};
use lab_kit::check::Trial::{self, Breaks, Broken, Proved, Shows};
use lab_kit::check::{Mean, Small};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { FailureDetector::PARAMS;
    ["SWIM"]
    "slow", "Slow is not dead", "detector=swim&servers=100&timeout=5000&fault=pauses&fault-after=0&stops=log-n&persistence=4&seed=1",
        "Server s1 pauses and is suspected. It wakes up, and refutes the rumour in time.";

    ["Gossip"]
    "by-hand", "A thousand servers, by hand", "detector=gossip&servers=1000&seed=1",
        "Each dot is a server, and only s2 gets the heartbeats of s1. Press “Crash s1”, and watch the news spread.";
    "rumour", "Gossip to a thousand", "detector=gossip&servers=1000&timeout=1000&fault=crash&seed=1",
        "Only s2 notices the crash. At first, the number of servers that know doubles each round.";
    "dies-out", "A rumour dies out", "detector=gossip&servers=1000&timeout=1000&fault=crash&stops=counter&seed=1",
        "Each sender stops at the first receiver that already knows. About a sixth never learn.";

    ["Heartbeats"]
    "heartbeats", "Heartbeats to all", "seed=1",
        "Each heartbeat resets the timeouts. Crash or freeze s1, and watch them run out.";
    "bad-link", "One bad link", "fault=cut-link&seed=1",
        "Only s2 misses the heartbeats, and it declares a healthy server dead.";
    "majority", "A majority must agree", "detector=majority&fault=cut-link&seed=1",
        "The same link is partitioned. One suspicion among five servers is not enough.";
    "phi", "Phi accrual", "detector=phi&jitter=1000&seed=1",
        "Heartbeats arrive unevenly, so each server lengthens its own timeout.";

    ["SWIM"]
    "helpers", "SWIM: indirect probes", "detector=swim&servers=4&fault=cut-link&helpers=1&round-robin=on&seed=1",
        "The ping from s2 is lost. A helper repeats it, and passes the ack back.";
    "swim", "SWIM finds a crash", "detector=swim&servers=1000&fault=crash&stops=log-n&persistence=4&seed=1",
        "One unanswered ping starts a suspicion. Three seconds later it becomes a verdict.";
    "any-time", "SWIM: a crash at any time", "detector=swim&servers=100&fault=crash-any-time&stops=log-n&persistence=4&seed=1",
        "The crash comes in a random round, so the next pings come later. On average it is noticed after two periods.";
    "no-incarnations", "No incarnation numbers", "detector=swim&servers=100&timeout=5000&fault=pauses&fault-after=0&stops=log-n&persistence=4&incarnations=off&seed=1",
        "Server s1 pauses and is suspected. It runs again, but cannot refute the rumour, so all declare it dead.";
}

const TRIALS: &[Trial] = &[
    Proved("servers=3", "crashes=1&pauses=1", 339),
    Proved("servers=3&timeout=1250&jitter=250", "crashes=1", 867),
    Proved("servers=3&detector=majority", "crashes=1&network partitions=1", 409),
    Proved("servers=3&detector=phi", "crashes=1", 730),
    Proved("servers=3&detector=gossip", "crashes=1", 303),
    Proved("servers=3&detector=swim&timeout=500", "crashes=1&network partitions=1", 1_332),
    Broken("servers=3&timeout=1000", "freezes=1", ACCURATE, 10),
    Broken("servers=3&timeout=1000", "network partitions=1", ACCURATE, 11),
    Broken("servers=3&timeout=1125&jitter=250", "", ACCURATE, 13),
    Broken("dies-out&servers=3&fault=none", "crashes=1", SPREAD, 10),
    Broken("dies-out&servers=3&fault=none", "crashes=1", COMPLETE, 10),
    Broken("rumour&servers=3&fault=none&incarnations=off", "pauses=1", REJOINS, 1),
    Shows("slow", CLEARED),
    Shows("swim", KNOWN),
    Shows("phi&fault=crash&fault-after=30", KNOWN),
    Breaks("phi&jitter=0&fault=pauses&fault-after=17", ACCURATE),
    Breaks("rumour&stops=log-n", SPREAD),
    Breaks("phi&detector=heartbeats&timeout=1500", ACCURATE),
    Trial::mean(Mean {
        scene: "swim&servers=100&timeout=200",
        metric: "notice",
        seeds: 2_000,
        value: 1.577,
        tolerance: 0.03,
    }),
    Trial::mean(Mean {
        scene: "any-time&timeout=200",
        metric: "notice",
        seeds: 1_000,
        value: 2.015,
        tolerance: 0.04,
    }),
    Trial::mean(Mean {
        scene: "fault=crash",
        metric: "notice",
        seeds: 100,
        value: 2.5625,
        tolerance: 0.03,
    }),
    Trial::mean(Mean {
        scene: "helpers&fault=none",
        metric: "gap",
        seeds: 10,
        value: 5.0,
        tolerance: 0.0,
    }),
    Trial::mean(Mean {
        scene: "detector=swim&servers=7&loss=5&helpers=0",
        metric: "alarms",
        seeds: 40,
        value: 9.75,
        tolerance: 0.15,
    }),
    Trial::mean(Mean {
        scene: "detector=swim&servers=7&loss=5&helpers=1",
        metric: "alarms",
        seeds: 60,
        value: 1.81,
        tolerance: 0.25,
    }),
    Trial::mean(Mean {
        scene: "rumour",
        metric: "rounds",
        seeds: 200,
        value: 18.05,
        tolerance: 0.02,
    }),
    Trial::Formulas("swim&servers=100", "notice", 400),
    Trial::All(RUMOURS),
];

impl Lab for FailureDetector {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "failure-detector",
            title: lesson::TITLE,
            question: "How do a thousand servers learn that one is dead, when silence may be slowness?",
            chapter: crate::TITLE,
            check: Some("Can a live server be declared dead, or a crash stay unknown?"),
            ..Card::NONE
        },
        params: FailureDetector::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "three servers with a period and a timeout of 1 s, without loss or jitter",
                preset: None,
                params: &[
                    ("servers", 3),
                    ("period", 1_000),
                    ("timeout", 1_000),
                    ("loss", 0),
                    ("jitter", 0),
                    ("fault", 0),
                ],
                budgets: &[],
                measure: "servers",
            }),
            coverage: super::coverage::COVERAGE,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::steps(800),
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(FailureDetector::read(params))
    }

    fn concerns(&self, law: &str) -> bool {
        law != SPREAD || self.gossips()
    }

    fn speed(&self) -> Option<f64> {
        Some(self.period.as_secs_f64() / 2.0)
    }

    fn summary(&self, state: &State) -> String {
        let (truth, super::rules::Counts { alive, suspect, dead }) = (truth(state), state.counts);
        format!("Server {truth}. Beliefs about it: {alive} alive, {suspect} suspect, {dead} dead.")
    }
}

pub fn truth(state: &State) -> &'static str {
    match state.truth {
        NodeStatus::Up => "s1 runs",
        NodeStatus::Paused => "s1 is paused",
        NodeStatus::Down => "s1 has crashed",
    }
}
