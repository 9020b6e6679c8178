//! Card, presets and trials.

use super::formulas::FORMULAS;
use super::lesson;
use super::lesson::sources::ONGARO;
use super::model::{Failover, State};
use super::properties::{DISCARDED, KEPT, ONE, SPLIT, SURVIVED, TWO};
use super::story::GUIDE;
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::{Mean, Printed, Small, Trial};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { Failover::PARAMS;
    ["Raft at work"]
    "takeover", "Repeated failovers", "seed=1",
        "Each leader crashes after a few writes. The followers elect another, and no acknowledged write is lost.";
    "by-hand", "Three servers, by hand", "lifetime=0&every=0&by-hand=on&seed=1",
        "Three servers keep one log, and s1 leads. Press “Write”, and watch your entry reach the followers.";
    "steady", "A stable leader", "lifetime=0&seed=1",
        "Nothing fails by itself. Press a server to crash or disconnect it.";
    "five", "Five servers", "servers=5&every=0&lifetime=180&seed=1",
        "Elections only, to be measured. Ongaro’s formulas give 5.2 % split votes and 183 ms without a leader.";

    ["Faults"]
    "two-leaders", "Two leaders", "lifetime=0&seed=1&cues=4.yq0Sdisconnect%201_j.9n80Sreconnect%201",
        "The leader is disconnected and still takes writes. It can acknowledge none, and later discards them.";
    "split-votes", "Split votes", "jitter=0&seed=1",
        "Without jitter, both followers time out together. Each votes for itself, term after term.";
    "no-majority", "No majority is left", "lifetime=0&seed=1&cues=4.yq0Scrash%201_Scrash%202",
        "Two of three servers crash. The last one gets no second vote, so every write fails.";

    ["Mistakes"]
    "early-ack", "Acknowledged too early", "mistake=early-ack&lifetime=0&seed=1&cues=9.3opsScrash%201",
        "The leader acknowledges write B before it is replicated, and crashes. The next leader lacks B.";
    "blind-vote", "A lagging server wins", "mistake=blind-vote&lifetime=0&seed=1&cues=1.gz4D1_2.hqwScrash%201",
        "Write A reaches s2 but not s3. The leader crashes, and s2 votes for s3 without comparing logs.";
    "old-copies", "A majority is not enough",
        "mistake=old-copies&lifetime=0&heartbeat=0&every=0&elections=3&cues=Swrite%201_.668D_D_4.4raoSwrite%202_.668D1_D1_F1_3.n5cD_2.n5cF",
        "Write A of term 1 reaches a majority in term 3. A server with a write of term 2 still wins, and replaces A.";
}

const TRIALS: &[Trial] = &[
    Trial::Proved("old-copies&mistake=none", "writes=2", 51_962),
    Trial::Proved("old-copies&mistake=none&elections=2", "writes=1&crashes=1", 18_902),
    Trial::Broken("old-copies&mistake=early-ack", "writes=2", KEPT, 4),
    Trial::Broken("old-copies&mistake=blind-vote", "writes=2", KEPT, 6),
    Trial::Broken("old-copies", "writes=2", KEPT, 15),
    Trial::Broken("old-copies&mistake=no-vote", "", ONE, 2),
    Trial::Breaks("early-ack", KEPT),
    Trial::Breaks("blind-vote", KEPT),
    Trial::Breaks("old-copies", KEPT),
    Trial::Shows("takeover", SURVIVED),
    Trial::Shows("steady&servers=5&nature=100000.100000.200000", SURVIVED),
    Trial::Shows("two-leaders", TWO),
    Trial::Shows("two-leaders", DISCARDED),
    Trial::Shows("split-votes", SPLIT),
    Trial::mean(Mean {
        scene: "takeover",
        metric: "gap",
        seeds: 50,
        value: 0.243,
        tolerance: 0.04,
    }),
    Trial::mean(Mean { scene: "five", metric: "gap", seeds: 20, value: 0.183, tolerance: 0.03 }),
    split_votes("five", 60, 5.2),
    split_votes("five&jitter=75", 30, 18.1),
];

const fn split_votes(scene: &'static str, seeds: u64, value: f64) -> Trial {
    Trial::Published(Printed {
        what: "Elections with a split vote",
        scene,
        metric: "split",
        seeds,
        value,
        assumptions: &[
            "Four of five servers are up. All logs are equal, and all messages take equally long.",
            "Only the ratio of the latency to the range of timeouts counts. It is 0.1 for 5.2 %, and 0.2 for 18.1 %.",
        ],
        source: ONGARO,
    })
}

impl Lab for Failover {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "failover",
            title: lesson::TITLE,
            question: "Who takes over when the leader is gone, and is everything still there?",
            chapter: crate::TITLE,
            check: Some(
                "In any order of messages and timeouts, does each new leader have every acknowledged write?",
            ),
            ..Card::NONE
        },
        params: Failover::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::by_hand::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "three servers and three elections, so at most four terms",
                preset: None,
                params: &[
                    ("servers", 3),
                    ("lifetime", 0),
                    ("heartbeat", 0),
                    ("every", 0),
                    ("elections", 3),
                ],
                budgets: &[],
                measure: "heartbeat",
            }),
            coverage: super::coverage::COVERAGE,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::secs(1), Span::secs(30), 20_000),
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        let model = Failover::read(params);
        Ok(match model.by_hand {
            true => Failover { lifetime: Span::ZERO, every: Span::ZERO, elections: 0, ..model },
            false => model,
        })
    }

    fn summary(&self, state: &State) -> String {
        let lead = match state.leader() {
            _ if state.present() < self.majority() => "No majority is up and connected".to_owned(),
            Some(server) => format!("Server s{server} leads in term {}", state.server(server).term),
            None => "No server leads".to_owned(),
        };
        format!(
            "{lead}. Writes acknowledged: {}, of them lost: {}.",
            state.acknowledged.0, state.lost.0
        )
    }
}
