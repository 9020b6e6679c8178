//! Broadcast: every server learns every value that a client was told is saved.

use super::places::Places;
use super::plan::{plan, request};
use super::{Ask, Exercise, Kind, Ladder, Observed, Planned, Rule, Situation, Violation};
use crate::own_protocol::engine::server_name;
use crate::own_protocol::json::{elements, show};
use serde_json::Value;

pub const EXERCISE: Exercise = Exercise {
    key: "broadcast",
    title: "Broadcast",
    summary: "Bring each value to every server, although messages get lost.",
    task: "A client sends a value to any server. Reply, and make sure that every server learns the value. \
        After each step, an observer sends “read” to each server. It must see only values that a client has sent. \
        The network may lose messages.",
    hints: &[
        "One message is lost. How could its sender find that out?",
        "Let the receiver acknowledge each value. The sender resends until the acknowledgement arrives.",
        "Keep a list of { to, value } in node.state. An acknowledgement removes its entry from the list.",
        "Call node.setTimer(\"resend\", 500). In function timer(node), send all entries again. \
         Set the timer again while the list has entries.",
    ],
    lab: ("failure-detector", "Gossip and failure detection"),
    opening: include_str!("../../../scripts/broadcast/opening.js"),
    solution: include_str!("../../../scripts/broadcast/solution.js"),
    kinds: &[
        Kind {
            name: "broadcast",
            request: "{ type: \"broadcast\", message: 7 }",
            reply: "{}",
            meaning: "The value is a whole number, and may be 0. The reply tells the client that it is saved.",
            fits: |_| true,
        },
        Kind {
            name: "read",
            request: "{ type: \"read\" }",
            reply: "{ messages: [7, 8] }",
            meaning: "All values that this server knows, in any order. Reply at once.",
            fits: |reply| elements(&reply["messages"]).is_some(),
        },
    ],
    servers: None,
    budgets: "drops=1",
    ladder: LADDER,
    next,
    safety: Rule { name: "No server invents a value", test: invents_nothing },
    goal: Rule { name: "Every server learns every saved value", test: has_spread },
    success: Situation {
        name: "Every server knows a value",
        is_seen: |seen| seen.all_read(|it| !values(it).is_empty()),
    },
    readings: Some(|_, _| true),
    keeps_order: false,
    watches_disturbance: false,
    reuses_msg_ids: false,
};

const BROADCAST: Planned = request("broadcast");

/// A proof needs only one request. With two, a flood with acknowledgements can have millions of states.
const LADDER: Ladder = Ladder {
    required: &[plan!([BROADCAST.of(7)], drops: 2, timers: 1), plan!([BROADCAST.of(0)])],
    duels: 0,
    fuzzing: None,
    further: &[
        plan!([BROADCAST.of(7).to(2), BROADCAST.of(0)]),
        plan!([BROADCAST.of(7)], drops: 4, timers: 3),
        plan!([BROADCAST.of(7).to(1), BROADCAST.of(3)], drops: 1, timers: 3),
        plan!([BROADCAST.of(7).to(3), BROADCAST.of(3).to(3), BROADCAST.of(12)]),
    ],
    caveat: None,
};

fn next(seen: &Observed<'_>) -> Option<Vec<Ask>> {
    let sent = seen.history().len();
    let choices = if seen.wanted == 0 { sent + 1 } else { usize::MAX };
    let ask = |server| Ask::new(server, "broadcast").with_value("message", 7 + sent as u16);
    (!seen.has_sent_all(2)).then(|| seen.servers().take(choices).map(ask).collect())
}

fn values(reading: &Value) -> &[Value] {
    elements(&reading["messages"]).unwrap_or_default()
}

fn invents_nothing(seen: &Observed<'_>) -> Result<(), Violation> {
    let sent = Places::new(seen.history().iter().map(|sent| &sent.request["message"]));
    for (server, reading) in seen.readings() {
        if let Some(value) = values(reading).iter().find(|value| sent.of(value).is_none()) {
            return seen.fail(|| {
                format!("{} reads {}, which no client has sent", server_name(server), show(value))
            });
        }
    }
    Ok(())
}

fn has_spread(seen: &Observed<'_>) -> Result<(), Violation> {
    seen.all_answered()?;
    let known = Vec::from_iter(
        seen.readings().map(|(server, reading)| (server, Places::new(values(reading)))),
    );
    for value in
        seen.history().iter().filter(|it| it.reply.is_some()).map(|it| &it.request["message"])
    {
        if let Some((server, _)) = known.iter().find(|(_, known)| known.of(value).is_none()) {
            return seen.fail(|| {
                format!(
                    "{} lacks {value}, though the client was told that it is saved",
                    server_name(*server)
                )
            });
        }
    }
    Ok(())
}
