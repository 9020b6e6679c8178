//! Unique ids: no two replies have the same id, also after a crash.

use super::places::Places;
use super::plan::{plan, request};
use super::{Ask, Exercise, Kind, Ladder, Observed, Planned, Rule, Situation, Violation};
use crate::own_protocol::engine::server_name;
use crate::own_protocol::json::show;
use crate::own_protocol::state::Moment;
use serde_json::Value;

pub const EXERCISE: Exercise = Exercise {
    key: "unique-ids",
    title: "Unique ids",
    summary: "Give each request a new id, although servers crash.",
    task: "Answer each request with an id that no server has given before. \
        Servers may crash and restart. The network may lose messages.",
    hints: &[
        "Step to the crash. What does the server remember after its restart?",
        "A crash empties node.state. Only node.disk survives it.",
        "Keep the count in node.disk. The function start also runs after a crash, so it must not reset the count.",
        "In start, write node.disk.count ??= 0. In request, use node.disk.count in place of node.state.count.",
    ],
    lab: ("snowflake", "Snowflake ids"),
    opening: include_str!("../../../scripts/unique-ids/opening.js"),
    solution: include_str!("../../../scripts/unique-ids/solution.js"),
    kinds: &[Kind {
        name: "generate",
        request: "{ type: \"generate\" }",
        reply: "{ id: \"n1-1\" }",
        meaning: "The id may be a string, a number or any other value. The client uses a msg_id again, so that is no id.",
        fits: |reply| !reply["id"].is_null(),
    }],
    servers: None,
    budgets: "drops=1&crashes=1",
    ladder: LADDER,
    next,
    safety: Rule { name: "No id is given twice", test: is_unique },
    goal: Rule { name: "Every request gets an id", test: |seen| seen.all_answered() },
    success: Situation {
        name: "A server gives a second id",
        is_seen: |seen| {
            let given = |server| {
                seen.history().iter().filter(move |it| it.server == server && it.reply.is_some())
            };
            seen.servers().any(|server| given(server).count() > 1)
        },
    },
    readings: None,
    keeps_order: false,
    watches_disturbance: false,
    reuses_msg_ids: true,
};

const GENERATE: Planned = request("generate");

const LADDER: Ladder = Ladder {
    required: &[
        plan!([GENERATE; 2], drops: 1, crashes: 1, timers: 1),
        plan!([GENERATE; 3]),
        plan!([GENERATE], drops: 3, timers: 3),
        plan!([GENERATE.to(2); 3], crashes: 2),
    ],
    duels: 0,
    fuzzing: None,
    further: &[
        plan!([GENERATE; 3], crashes: 2),
        plan!([GENERATE; 3], drops: 1, crashes: 1, timers: 2),
        plan!([GENERATE; 5]),
    ],
    caveat: None,
};

fn next(seen: &Observed<'_>) -> Option<Vec<Ask>> {
    let ask = |server| Ask::new(server, "generate");
    (!seen.has_sent_all(3)).then(|| seen.servers().map(ask).collect())
}

fn is_unique(seen: &Observed<'_>) -> Result<(), Violation> {
    let history = seen.history();
    let ids =
        history.iter().map(|sent| sent.reply.as_ref().map_or(&Value::Null, |reply| &reply["id"]));
    let places = Places::new(ids.clone());
    for (nth, id) in ids.enumerate() {
        let Some(first) = places.of(id).filter(|first| *first < nth) else { continue };
        return seen.fail(|| {
            let ([one, other], id) =
                ([first, nth].map(|nth| server_name(history[nth].server)), show(id));
            let why = match one == other {
                true => format!("{one} gave the id {id} twice"),
                false => format!("{one} and {other} both gave the id {id}"),
            };
            Violation::new("An id is given twice", why)
                .at(Moment::Reply(first), format!("{one} gave {id}"))
                .at(Moment::Reply(nth), format!("{other} gave {id}"))
        });
    }
    Ok(())
}
