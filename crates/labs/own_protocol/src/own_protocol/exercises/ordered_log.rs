//! Ordered log: all servers have the same entries in the same order.

use super::places::Places;
use super::plan::{plan, request};
use super::{Ask, Exercise, Kind, Ladder, Observed, Planned, Rule, Situation, Violation};
use crate::own_protocol::engine::server_name;
use crate::own_protocol::json::show;
use crate::own_protocol::state::Moment;
use serde_json::Value;

pub const EXERCISE: Exercise = Exercise {
    key: "ordered-log",
    title: "Ordered log",
    summary: "Keep all logs in one order, although messages overtake each other.",
    task: "The leader n1 gets values. Every server must append each value to its log once, all in the same order. \
        A log may lag behind, but it only grows at its end. A value that is confirmed stands before all later requests. \
        After each step, an observer sends “read” to each server. The network may reorder and lose messages.",
    hints: &[
        "Messages overtake each other. How could a follower know where a value belongs?",
        "Send each value with its index in the leader’s log. A follower appends only the next index.",
        "A follower that has ignored or missed a value needs it again. Let each follower answer with its log’s length.",
        "The leader keeps the greatest length of each follower. \
         A timer resends the entry at that index, until all followers have the whole log.",
    ],
    lab: ("chat", "Chat: lost and duplicate messages"),
    opening: include_str!("../../../scripts/ordered-log/opening.js"),
    solution: include_str!("../../../scripts/ordered-log/solution.js"),
    kinds: &[
        Kind {
            name: "append",
            request: "{ type: \"append\", value: 7 }",
            reply: "{}",
            meaning: "Only n1 gets it. The value may be 0. The reply confirms that the value will be in every log.",
            fits: |_| true,
        },
        Kind {
            name: "read",
            request: "{ type: \"read\" }",
            reply: "{ log: [7, 3] }",
            meaning: "This server’s log as an array, oldest value first. Reply at once.",
            fits: |reply| reply["log"].is_array(),
        },
    ],
    servers: None,
    budgets: "drops=1",
    ladder: LADDER,
    next,
    safety: Rule { name: "All logs have the same order", test: logs_agree },
    goal: Rule { name: "Every log gets every confirmed value", test: logs_are_whole },
    success: Situation {
        name: "Every log has two values",
        is_seen: |seen| seen.all_read(|it| log(it).len() > 1),
    },
    readings: Some(|earlier, later| log(later).starts_with(log(earlier))),
    keeps_order: true,
    watches_disturbance: false,
    reuses_msg_ids: false,
};

const APPEND: Planned = request("append").to(1);

const LADDER: Ladder = Ladder {
    required: &[
        plan!([APPEND.of(7), APPEND.of(3)]),
        plan!([APPEND.of(0)], drops: 4, timers: 3),
        plan!([APPEND.of(7), APPEND.of(3)], drops: 1, timers: 2),
    ],
    duels: 0,
    fuzzing: None,
    further: &[
        plan!([APPEND.of(7), APPEND.of(0), APPEND.of(12)]),
        plan!([APPEND.of(7), APPEND.of(3)], drops: 2, timers: 4),
    ],
    caveat: None,
};

fn next(seen: &Observed<'_>) -> Option<Vec<Ask>> {
    (!seen.has_sent_all(2))
        .then(|| vec![Ask::new(0, "append").with_value("value", seen.next_value())])
}

pub(super) fn log(reading: &Value) -> &[Value] {
    reading["log"].as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn reads(server: u8, reading: &Value) -> String {
    format!("{} reads {}", server_name(server), excerpt(reading))
}

/// A log in words. A long one has only its two ends.
fn excerpt(reading: &Value) -> String {
    const END: usize = 8;
    let mut values = Vec::from_iter(log(reading).iter().map(show));
    if values.len() > 3 * END {
        values.drain(END + 1..values.len() - END);
        values[END] = "…".to_owned();
    }
    format!("[{}]", values.join(", "))
}

/// The violation by two logs that differ at some index.
pub(super) fn disagreement(
    why: String,
    one: (Moment, &[Value]),
    other: (Moment, &[Value]),
) -> Violation {
    let index = one.1.iter().zip(other.1).take_while(|(one, other)| one == other).count();
    [one, other].into_iter().fold(
        Violation::new("Two reads disagree", why),
        |violation, (moment, log)| {
            let value = log.get(index).map_or("nothing".to_owned(), show);
            violation.read(moment, &format!("has {value} at index {index}"))
        },
    )
}

fn logs_agree(seen: &Observed<'_>) -> Result<(), Violation> {
    if let Some((server, earlier, later)) = seen.retraction() {
        return seen.fail(|| {
            let why = format!("{}, but it read {} before", reads(server, later), excerpt(earlier));
            Violation::new("A log is rewritten", why)
                .at(Moment::Retracted(server), reads(server, earlier))
                .at(Moment::Reading(server), reads(server, later))
        });
    }
    let Some(longest) = seen.readings().min_by_key(|(_, it)| usize::MAX - log(it).len()) else {
        return Ok(());
    };
    if let Some(other) = seen.readings().find(|(_, it)| !log(longest.1).starts_with(log(it))) {
        return seen.fail(|| {
            let why = format!("{}, but {}", reads(longest.0, longest.1), reads(other.0, other.1));
            let [one, other] =
                [longest, other].map(|(server, reading)| (Moment::Reading(server), log(reading)));
            disagreement(why, one, other)
        });
    }
    follows_requests(seen, longest.0, longest.1, Moment::Reading(longest.0))
}

/// Judges the longest log, of which all others are a beginning.
pub(super) fn follows_requests(
    seen: &Observed<'_>,
    server: u8,
    reading: &Value,
    moment: Moment,
) -> Result<(), Violation> {
    let history = seen.history();
    let sent = Places::new(history.iter().map(|sent| &sent.request["value"]));
    let mut is_left = Vec::from_iter(history.iter().map(|sent| sent.request["type"] == "append"));
    let mut oldest_left = 0;
    let violation = |headline, why: String| {
        Violation::new(headline, format!("{}, {why}", reads(server, reading)))
    };
    for value in log(reading) {
        let Some(nth) = sent.of(value) else {
            return seen.fail(|| {
                let value = show(value);
                violation("A value is invented", format!("but no client has sent {value}"))
                    .read(moment, &format!("has {value}, which no client has sent"))
            });
        };
        if !is_left[nth] {
            return seen.fail(|| {
                violation("A value is appended twice", format!("with {value} twice"))
                    .read(moment, &format!("has {value} twice"))
            });
        }
        oldest_left += is_left[oldest_left..].iter().take_while(|is_left| !**is_left).count();
        if let Some(skipped) =
            (oldest_left..nth).find(|earlier| is_left[*earlier] && history[*earlier].precedes(nth))
        {
            return seen.fail(|| {
                let first = &history[skipped].request["value"];
                let why = format!("but {first} was acknowledged before the client sent {value}");
                violation("The log has the wrong order", why)
                    .at(Moment::Reply(skipped), format!("{first} was acknowledged"))
                    .read(
                        moment,
                        &format!("has the later value {value}, without {first} before it"),
                    )
            });
        }
        is_left[nth] = false;
    }
    Ok(())
}

fn logs_are_whole(seen: &Observed<'_>) -> Result<(), Violation> {
    seen.all_answered()?;
    let logs = Vec::from_iter(seen.readings().map(|read| (read, Places::new(log(read.1)))));
    for confirmed in seen.history().iter().filter(|it| it.reply.is_some()) {
        let value = &confirmed.request["value"];
        if let Some(&((server, reading), _)) = logs.iter().find(|(_, log)| log.of(value).is_none())
        {
            return seen.fail(|| {
                format!("{}, without the acknowledged value {value}", reads(server, reading))
            });
        }
    }
    Ok(())
}
