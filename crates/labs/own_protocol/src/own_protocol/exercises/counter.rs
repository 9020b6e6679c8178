//! Counter: every server takes adds without asking another, and all reach the same sum.

use super::plan::{plan, request};
use super::{Ask, Exercise, Kind, Ladder, Observed, Planned, Rule, Situation, Violation};
use crate::own_protocol::engine::server_name;
use crate::own_protocol::state::{Exchange, Moment};
use serde_json::Value;

pub const EXERCISE: Exercise = Exercise {
    key: "counter",
    title: "Counter",
    summary: "Build a CRDT that counts each add once, without waiting.",
    task: "A client adds to a counter at any server. That server must count the add and reply at once, without waiting for another. \
        In the end, every server must read the sum of all adds. No value may fall, or exceed that sum. \
        After each step, an observer sends “read” to each server. The network may lose and duplicate messages.",
    hints: &[
        "“Add 1” does harm when it arrives twice. Which message could arrive twice, or late, without harm?",
        "Send totals in place of increments. One total is not enough, because two servers may add at the same time.",
        "Keep one total for each server, and read their sum. A receiver keeps the greater of two totals. \
         This is a grow-only counter, a CRDT.",
        "Send your own total to each peer, and let the peer acknowledge it. \
         A timer resends until each peer has acknowledged the latest total.",
    ],
    lab: ("replicated-store", "Quorums, CAP and vector clocks"),
    opening: include_str!("../../../scripts/counter/opening.js"),
    solution: include_str!("../../../scripts/counter/solution.js"),
    kinds: &[
        Kind {
            name: "add",
            request: "{ type: \"add\", delta: 2 }",
            reply: "{}",
            meaning: "The delta is a whole number above 0. Reply at once.",
            fits: |_| true,
        },
        Kind {
            name: "read",
            request: "{ type: \"read\" }",
            reply: "{ value: 4 }",
            meaning: "The sum of all adds that this server knows. Reply at once.",
            fits: |reply| reply["value"].is_number(),
        },
    ],
    servers: None,
    budgets: "drops=1&copies=1",
    ladder: LADDER,
    next,
    safety: Rule { name: "Each add counts at once, and only once", test: counts_once },
    goal: Rule { name: "Every server reaches the sum", test: has_converged },
    success: Situation {
        name: "Every server has counted an add",
        is_seen: |seen| seen.all_read(|it| value(it) > 0.0),
    },
    readings: Some(|earlier, later| value(earlier) <= value(later)),
    keeps_order: false,
    watches_disturbance: false,
    reuses_msg_ids: false,
};

const ADD: Planned = request("add");

/// A proof needs only one request. With two, a flood with acknowledgements can have millions of states.
const LADDER: Ladder = Ladder {
    required: &[plan!([ADD.of(2)], copies: 1), plan!([ADD.of(2)], drops: 2, timers: 1)],
    duels: 0,
    fuzzing: None,
    further: &[
        plan!([ADD.of(2).to(1), ADD.of(2)]),
        plan!([ADD.of(2)], drops: 4, timers: 3),
        plan!([ADD.of(3).to(2), ADD.of(1)], drops: 1, copies: 1, timers: 2),
        plan!([ADD.of(2).to(3), ADD.of(1).to(3), ADD.of(2)]),
    ],
    caveat: None,
};

/// The search adds the same delta twice: at one server, or at two.
fn next(seen: &Observed<'_>) -> Option<Vec<Ask>> {
    let (choices, deltas) =
        if seen.wanted == 0 { (seen.history().len() + 1, 2..=2) } else { (usize::MAX, 1..=3) };
    let asks = |server| {
        let ask = move |delta| Ask::new(server, "add").with("delta", delta);
        deltas.clone().map(ask)
    };
    (!seen.has_sent_all(2)).then(|| seen.servers().take(choices).flat_map(asks).collect())
}

fn value(reading: &Value) -> f64 {
    reading["value"].as_f64().unwrap_or_default()
}

fn sum<'a>(adds: impl IntoIterator<Item = &'a Exchange>) -> f64 {
    adds.into_iter().fold(0.0, |sum, it| sum + it.request["delta"].as_f64().unwrap_or_default())
}

fn counts_once(seen: &Observed<'_>) -> Result<(), Violation> {
    if let Some(open) = seen.history().iter().find(|it| it.is_open()) {
        return seen
            .fail(|| format!("{} does not reply to an add at once", server_name(open.server)));
    }
    let all = sum(seen.history());
    for (server, reading) in seen.readings() {
        let reads = || format!("{} reads {}", server_name(server), value(reading));
        let own = sum(seen.history().iter().filter(|it| it.server == server));
        if value(reading) > all {
            return seen.fail(|| format!("{}, but the client has added only {all}", reads()));
        }
        if value(reading) < own {
            return seen.fail(|| format!("{}, though the client has added {own} there", reads()));
        }
        if let Some(earlier) = seen.retracted(server).map(value) {
            return seen.fail(|| {
                let why = format!("{}, but it read {earlier} before", reads());
                Violation::new("The counter falls", why)
                    .at(
                        Moment::Retracted(server),
                        format!("{} reads {earlier}", server_name(server)),
                    )
                    .at(Moment::Reading(server), reads())
            });
        }
    }
    Ok(())
}

fn has_converged(seen: &Observed<'_>) -> Result<(), Violation> {
    seen.all_answered()?;
    let all = sum(seen.history());
    match seen.readings().find(|(_, reading)| value(reading) != all) {
        Some((server, reading)) => seen.fail(|| {
            let (server, value) = (server_name(server), value(reading));
            format!("{server} reads {value}, but the client has added {all}")
        }),
        None => Ok(()),
    }
}
