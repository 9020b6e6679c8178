//! Replicated log: several servers act as one log, whichever of them fails. That takes consensus.

use super::ordered_log::{disagreement, follows_requests, log, reads};
use super::places::Places;
use super::plan::{Fuzzing, plan, request};
use super::{Ask, Exercise, Kind, Ladder, Observed, Planned, Rule, Situation, Violation};
use crate::own_protocol::state::Moment;
use serde_json::Value;

pub const EXERCISE: Exercise = Exercise {
    key: "replicated-log",
    title: "Replicated log",
    summary: "Build a linearizable log, with Raft or Paxos.",
    task: "Clients append values and read the whole log, at any server. Make the log linearizable, with Raft or Paxos. \
        Once a reply has shown or confirmed a value, every later read has it, in the same place. Answer every request. \
        Servers may crash and restart. One may be dead from the start. The network may lose messages.",
    hints: &[
        "A server’s own replica may be stale, and n1 may be dead. Raft elects a leader, which copies each request \
         to a majority.",
        "First, the election. After a random time without a leader, a server raises its term and asks for votes. \
         Each server votes once in a term. Keep term, vote and log in node.disk.",
        "Put the term into every message. A higher term makes the receiver a follower. Ignore a message with a lower term.",
        "Second, the log. The leader sends an entry with its index, and with the term of the entry before it. \
         If that term differs, the follower refuses, and the leader goes one entry back.",
        "Vote only for a candidate whose log is at least as new as yours. Compare the last terms, and then the lengths.",
        "Third, the commit. An entry of the leader’s own term is committed when a majority has it. \
         Older entries are committed only with it. So a new leader appends an empty entry.",
        "Last, the requests. Resend each to the leader, which appends a msg_id once. Reply when that entry is committed. \
         Treat reads the same way, because a leader may not know that it is deposed.",
    ],
    lab: ("raft-log", "Raft: log replication"),
    opening: include_str!("../../../scripts/replicated-log/opening.js"),
    solution: include_str!("../../../scripts/replicated-log/solution.js"),
    kinds: &[
        Kind {
            name: "append",
            request: "{ type: \"append\", value: 7 }",
            reply: "{}",
            meaning: "The value may be 0, and none comes twice. The reply confirms that it is in the log. \
                A server gets its next request only after it has replied or crashed.",
            fits: |_| true,
        },
        Kind {
            name: "read",
            request: "{ type: \"read\" }",
            reply: "{ log: [7, 3] }",
            meaning: "All values as an array, oldest first. The server may ask others before it replies.",
            fits: |reply| reply["log"].is_array(),
        },
    ],
    servers: None,
    budgets: "drops=1&crashes=1&dead=1",
    ladder: LADDER,
    next,
    safety: Rule { name: "The log is linearizable", test: acts_as_one },
    goal: Rule { name: "Every read and append is answered", test: |seen| seen.all_answered() },
    success: Situation {
        name: "A read gives an appended value",
        is_seen: |seen| seen.of_type("read").flat_map(|it| &it.reply).any(|it| !log(it).is_empty()),
    },
    readings: None,
    keeps_order: true,
    watches_disturbance: false,
    reuses_msg_ids: false,
};

const APPEND: Planned = request("append");
const READ: Planned = request("read");

const LADDER: Ladder = Ladder {
    required: &[plan!([APPEND.of(7).to(1)], timers: 1)],
    duels: 1_500,
    fuzzing: Some(Fuzzing { write: "append", overwrites: false, work: 200_000_000 }),
    further: &[
        plan!([READ.to(2)], dead: 1, timers: 1),
        plan!([APPEND.of(0).to(3)], drops: 1, timers: 1),
        plan!([APPEND.of(7).to(1)], crashes: 1, timers: 1),
    ],
    caveat: Some(
        "This is no proof: a change of leader has too many orders of events to try them all.",
    ),
};

/// A user's own search appends one value, and then reads.
fn next(seen: &Observed<'_>) -> Option<Vec<Ask>> {
    let (value, sent) = (seen.next_value(), seen.history().len());
    let asks =
        |server| [Ask::new(server, "append").with_value("value", value), Ask::new(server, "read")];
    let idle = seen.servers().filter(|server| seen.is_idle(*server));
    let is_due = |ask: &Ask| seen.wanted > 0 || ask.is_value == (sent == 0);
    (!seen.has_sent_all(2)).then(|| idle.flat_map(asks).filter(is_due).collect())
}

/// A read that has its reply.
#[derive(Clone, Copy)]
struct Read<'a> {
    /// Its place in the client's history.
    nth: usize,
    server: u8,
    reply: &'a Value,
    log: &'a [Value],
}

/// A read shows the order of the appends, so no search for an order is needed.
fn acts_as_one(seen: &Observed<'_>) -> Result<(), Violation> {
    let history = seen.history();
    let all = Vec::from_iter(history.iter().enumerate().filter_map(|(nth, sent)| {
        let reply = sent.reply.as_deref().filter(|_| sent.request["type"] == "read")?;
        Some(Read { nth, server: sent.server, reply, log: log(reply) })
    }));
    let Some(&longest) = all.iter().rev().max_by_key(|read| read.log.len()) else { return Ok(()) };
    let needed = needed_lengths(seen, longest.log);
    match all
        .iter()
        .find(|read| read.log.len() < needed[read.nth] || !longest.log.starts_with(read.log))
    {
        Some(&read) => seen.fail(|| {
            let mut suspects = [read, longest].into_iter();
            suspects
                .find_map(|read| lost_value(seen, read))
                .unwrap_or_else(|| contradiction(seen, &all, read, longest))
        }),
        None => follows_requests(seen, longest.server, longest.reply, Moment::Reply(longest.nth)),
    }
}

/// For each request, how much of the longest log was acknowledged or read before it was sent.
fn needed_lengths(seen: &Observed<'_>, longest: &[Value]) -> Vec<usize> {
    let (places, mut needed) = (Places::new(longest), vec![0; seen.history().len() + 1]);
    for sent in seen.history() {
        let (Some(reply), Some(next)) = (&sent.reply, sent.answered_after.map(usize::from)) else {
            continue;
        };
        needed[next] = needed[next].max(match sent.request.get("value") {
            Some(value) => places.of(value).unwrap_or(longest.len()) + 1,
            None => log(reply).len(),
        });
    }
    for nth in 1..needed.len() {
        needed[nth] = needed[nth].max(needed[nth - 1]);
    }
    needed
}

fn lost_value(seen: &Observed<'_>, read: Read<'_>) -> Option<Violation> {
    seen.history().iter().enumerate().find_map(|(nth, sent)| {
        let value = sent
            .request
            .get("value")
            .filter(|value| sent.precedes(read.nth) && !read.log.contains(value))?;
        let why = format!(
            "{}, though {value} was acknowledged before that read",
            reads(read.server, read.reply)
        );
        let lost = Violation::new("An acknowledged value is lost", why)
            .at(Moment::Reply(nth), format!("{value} was acknowledged"));
        Some(lost.read(Moment::Reply(read.nth), "lacks it"))
    })
}

/// The violation by a read that contradicts an earlier read, or else the longest.
fn contradiction(
    seen: &Observed<'_>,
    all: &[Read<'_>],
    read: Read<'_>,
    longest: Read<'_>,
) -> Violation {
    let earlier = all.iter().find(|other| {
        seen.history()[other.nth].precedes(read.nth) && !read.log.starts_with(other.log)
    });
    let (link, other) = earlier.map_or(("but", longest), |earlier| ("after", *earlier));
    let why =
        format!("{}, {link} {}", reads(read.server, read.reply), reads(other.server, other.reply));
    disagreement(why, (Moment::Reply(other.nth), other.log), (Moment::Reply(read.nth), read.log))
}
