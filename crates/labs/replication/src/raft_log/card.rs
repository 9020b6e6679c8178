//! Card, presets and trials.

use super::model::RaftLog;
use super::properties::{FINAL, FORMULAS, INHERITED, KEPT, MATCHING, REJECTED, REPLACED};
use super::state::State;
use super::{lesson, questions, story};
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::{BudgetName, Coverage, FaultParam, Mistake, Small, Trial};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { RaftLog::PARAMS;
    ["Repairs"]
    "crashes", "Leaders crash during writes", "every=250&crash-after=3&seed=1",
        "Each leader crashes with a write that only it has. After its restart, the next leader repairs its log.";

    ["Raft at work"]
    "by-hand", "Three servers, by hand", "seed=1",
        "Three servers keep one log, and s1 leads. Press “Write”, and watch your entry until all have applied it.";
    "slow-follower", "A slow follower", "slow=100&every=150&seed=1",
        "Server s3 is slow. The leader commits with s2 alone, and sends s3 several entries at once.";

    ["Repairs"]
    "repair", "A log is repaired",
        "seed=1&cues=Sset%20x%20%3D%207_a.290oSset%20y%20%3D%201_A1_A4_6.290oSset%20z%20%3D%204_5.290oA3_A_A7",
        "Server s1 returns with an entry that no other server has. It rejects two appends, and then replaces that entry.";
    "figure-7", "Figure 7: six different logs", "servers=7&batch=8&logs=figure-7&seed=1",
        "The logs of the Raft paper’s Figure 7. Server s1 wins term 8, and steps back until each follower accepts.";

    ["Mistakes"]
    "no-check", "No consistency check",
        "mistake=no-check&seed=1&cues=Sset%20x%20%3D%207_a.290oSset%20y%20%3D%201_A1_A4_6.290oSset%20z%20%3D%204_5.290oA3_A_A7",
        "Server s1 accepts entries without comparing the preceding one. It applies a write that was never committed.";
    "late-duplicate", "A late duplicate",
        "mistake=truncate&seed=1&cues=A6_Sset%20x%20%3D%207_C_L2.1i0g_3.n5cSset%20y%20%3D%201_3.16fsA1_A4_A4",
        "An old append reaches s2 again, and s2 deletes the committed entry after it. Then s2 becomes the leader.";
    "figure-8", "Figure 8: a majority is not enough",
        "servers=5&mistake=old-term&batch=1&logs=figure-8&seed=1&cues=A1_Select%205%20by%203%204_Ac_A_Select%201%20by%202%203_D_D1_Ae_7.1aaoA1_Ab_Ad",
        "The leader of term 4 commits y = 2 of term 2, because three of five servers have it. Still s5 wins, and replaces it.";
}

const TRIALS: &[Trial] = &[
    Trial::Proved("timers=off&batch=1", "writes=2&elections=1&crashes=1&copies=1", 101_205),
    Trial::Proved("timers=off&batch=2", "writes=2&elections=2", 29_370),
    Trial::Proved("timers=off&batch=1", "writes=1&elections=3", 67_329),
    Trial::Counted(
        "timers=off&batch=2",
        "writes=1&elections=2&heartbeats=1",
        [58_278, 178_245, 21, 3],
    ),
    Trial::AllSeen,
    Trial::Proved("timers=off&batch=2", "writes=2&elections=2&crashes=1&copies=1", 1_759_356),
    Trial::Broken("timers=off&mistake=no-check", "writes=1&elections=2", MATCHING, 4),
    Trial::Broken("timers=off&mistake=truncate", "writes=2&elections=1&copies=1", KEPT, 9),
    Trial::Broken("timers=off&mistake=old-term&batch=1", "writes=1&elections=3", KEPT, 8),
    Trial::Broken("timers=off&mistake=old-term&batch=1", "writes=1&elections=3", FINAL, 12),
    Trial::Breaks("no-check", MATCHING),
    Trial::Breaks("late-duplicate", KEPT),
    Trial::Breaks("figure-8", FINAL),
    Trial::Shows("repair", REJECTED),
    Trial::Shows("figure-7", REPLACED),
    Trial::Shows("figure-8&mistake=none", REPLACED),
    Trial::Shows("crashes&servers=5&batch=2&nature=100000.100000.200000", INHERITED),
    Trial::Formulas("every=5&batch=2", "throughput", 10),
];

const COVERAGE: Coverage = Coverage {
    size: &["servers"],
    budgets: &[
        BudgetName::work("writes", "write"),
        BudgetName::work("elections", "election"),
        BudgetName::work("heartbeats", "heartbeat"),
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("partitions", "partition"),
    ],
    fault_params: &[FaultParam { param: "crash-after", budget: "crashes" }],
    mistakes: &[
        Mistake::new(
            "mistake=no-check",
            "none",
            "A follower does not compare the preceding entry.",
        ),
        Mistake::new(
            "mistake=truncate",
            "none",
            "A follower deletes all entries after each append.",
        )
        .with_budgets("elections=1&copies=1"),
        Mistake::new(
            "mistake=old-term",
            "none",
            "The leader commits an earlier term’s entry by counting copies.",
        )
        .with_budgets("writes=1&elections=3"),
        Mistake::new(
            "mistake=keep-conflict",
            "none",
            "A follower keeps an entry that conflicts with the leader’s log.",
        ),
        Mistake::new("mistake=blind-vote", "none", "Servers vote without comparing logs."),
    ],
    ..Coverage::NONE
};

impl Lab for RaftLog {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "raft-log",
            title: lesson::TITLE,
            question: "How do all servers get the same log, although leaders crash in the middle of a write?",
            chapter: crate::TITLE,
            check: Some(
                "In any order of messages and elections, do the logs match, and do committed entries stay?",
            ),
            ..Card::NONE
        },
        params: RaftLog::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "three servers that start with empty logs, and one entry per append",
                preset: None,
                params: &[
                    ("servers", 3),
                    ("batch", 1),
                    ("slow", 0),
                    ("every", 0),
                    ("crash-after", 0),
                    ("timers", 0),
                    ("logs", 0),
                ],
                budgets: &[],
                measure: "timers",
            }),
            coverage: COVERAGE,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::secs(1), Span::secs(11), 20_000),
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        let model = RaftLog::read(params);
        match model.logs.terms().map(<[_]>::len) {
            Some(count) if count != usize::from(model.servers) => Err(format!(
                "This figure has the logs of {count} servers. Set “servers” to {count}, or start with empty logs."
            )),
            _ => Ok(model),
        }
    }

    fn summary(&self, state: &State) -> String {
        let lead = match state.leader() {
            Some(leader) => format!("Server s{leader} leads term {}.", state.server(leader).term),
            None => "No server leads.".to_owned(),
        };
        let logs = (1..).zip(&state.servers).map(|(id, server)| {
            let (last, commit) = (server.log.last_index(), server.commit);
            format!(" The log of s{id} ends at index {last}, and its commit index is {commit}.")
        });
        lead + &logs.collect::<String>()
    }
}
