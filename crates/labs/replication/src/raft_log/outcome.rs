//! What has become of the user's latest write or fault, in a sentence.

use super::log::{Command, Entry};
use super::messages::{Action, Fact};
use super::model::RaftLog;
use super::state::{Server, State};
use kernel::{Frame, Machine, Tone};
use lab_kit::play::{Outcome, facts, frame};

/// The label of the entry that the page marks as the user's.
pub(super) const YOURS: &str = "Your latest write in the leader’s log";

/// The facts since the latest write or fault, the newest first.
pub(super) fn effects<'a>(frame: &Frame<'a, RaftLog>) -> impl Iterator<Item = &'a Fact> + use<'a> {
    facts(frame).take_while(|fact| !fact.is_cause())
}

/// The user's election or heartbeat, unless a write or a fault has come since.
fn prompt<'a>(frame: &Frame<'a, RaftLog>) -> Option<&'a Action> {
    let (action, _) = frame.state.prompted.0.as_ref()?;
    (!since_prompt(frame).any(Fact::is_cause)).then_some(action)
}

/// The facts since that action, or else all, the newest first.
fn since_prompt<'a>(frame: &Frame<'a, RaftLog>) -> impl Iterator<Item = &'a Fact> + use<'a> {
    let first =
        frame.state.prompted.0.as_ref().map_or(0, |(_, steps)| frame.step - u64::from(*steps));
    frame.recent.iter().rev().take_while(move |told| told.step >= first).map(|told| &told.fact)
}

/// The facts since the latest press of any kind, the newest first.
fn news<'a>(frame: &Frame<'a, RaftLog>) -> impl Iterator<Item = &'a Fact> + use<'a> {
    since_prompt(frame).take_while(|fact| !fact.is_cause())
}

pub(super) fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<RaftLog>(machine)
        .filter(|frame| !frame.recent.is_empty() || prompt(frame).is_some())?;
    let (state, is_final) = (frame.state, frame.event_queue.is_empty());
    let cause = facts(&frame).find(|fact| fact.is_cause());
    let harm = news(&frame).filter(|fact| fact.is_harm()).last();
    let (tone, text) = match (harm, cause) {
        (Some(harm), _) => {
            let retained = news(&frame).find(|fact| matches!(fact, Fact::Retained { .. }));
            let why = retained.map(|fact| format!("Server {}. ", fact.words())).unwrap_or_default();
            (Tone::Lost, format!("{why}A property is violated: {}.", harm.words()))
        }
        _ if let Some(action) = prompt(&frame) => after_prompt(&frame, action, is_final),
        (_, Some(Fact::Refused { command })) => {
            let why = shortage(state).unwrap_or_else(|| match state.leader() {
                Some(leader) => format!(" Now s{leader} leads, so you can write again."),
                None if is_final => " Press a server to start an election.".to_owned(),
                None => String::new(),
            });
            (Tone::Lost, format!("Your write “{command}” failed, because it found no leader.{why}"))
        }
        (_, Some(Fact::Appended { server, command, .. })) if !is_final => {
            (Tone::Plain, format!("The leader s{server} replicates “{command}” to its followers."))
        }
        (_, Some(Fact::Appended { index, term, command, .. })) => {
            after_write(state, *index, &Entry { term: *term, command: command.clone() })
        }
        (_, cause) => {
            let change = cause.map(|cause| format!("Server {}. ", cause.words()));
            let (tone, rest) = if is_final { after_change(&frame) } else { under_way(state) };
            (tone, change.unwrap_or_default() + &rest)
        }
    };
    let outcome = Outcome { is_final, ..Outcome::new(tone, &text) };
    Some(if tone == Tone::Lost { outcome } else { outcome.marking(YOURS) })
}

fn after_write(state: &State, index: u32, entry: &Entry) -> (Tone, String) {
    let command = &entry.command;
    if state.committed.get(index) != Some(entry) {
        let (copies, why) = (copies(state, index, entry), shortage(state).unwrap_or_default());
        return (Tone::Wait, format!("The write “{command}” is not committed, and {copies}.{why}"));
    }
    let applied = state.which(|server| server.commit >= index);
    let who = match applied.count() {
        count if count == state.servers.len() => format!("All {count} servers have"),
        1 => format!("So far, only {applied} has"),
        _ => format!("Servers {applied} have"),
    };
    let text = format!(
        "The write “{command}” is committed as entry {index}, because a majority stored it."
    );
    (Tone::Ok, format!("{text} {who} applied it."))
}

fn after_prompt(frame: &Frame<'_, RaftLog>, action: &Action, is_final: bool) -> (Tone, String) {
    let has = |is_it: &dyn Fn(&Fact) -> bool| news(frame).any(is_it);
    let start = match *action {
        Action::Elect { server, voters } => {
            let has_lost =
                has(&|it| matches!(it, Fact::Defeated { server: loser, .. } if *loser == server));
            let result = if has_lost { ", and lost that election" } else { "" };
            format!("Server s{server} asked {voters} for votes{result}. ")
        }
        Action::Heartbeat { from, to } => {
            let (follower, sent) =
                (frame.state.server(to), format!("Server s{from} sent a heartbeat to s{to}."));
            let rest = match () {
                _ if !is_final => String::new(),
                _ if !frame.state.server(from).leads() => {
                    format!(" Then s{from} learned of a higher term, and stopped leading.")
                }
                _ => format!(
                    " The log of s{to} has {}, and its commit index is {}.",
                    entries(follower),
                    follower.commit
                ),
            };
            return (Tone::Plain, sent + &rest + &repair(frame).unwrap_or_default());
        }
        _ => String::new(),
    };
    let (tone, rest) = if is_final { after_change(frame) } else { under_way(frame.state) };
    (tone, start + &rest)
}

fn entries(server: &Server) -> String {
    match server.log.last_index() {
        1 => "1 entry".to_owned(),
        count => format!("{count} entries"),
    }
}

fn under_way(state: &State) -> (Tone, String) {
    let text = match state.leader() {
        Some(leader) if !state.server(leader).is_connected => {
            format!("The leader s{leader} reaches no other server.")
        }
        Some(leader) => format!("The leader s{leader} brings the other logs up to date."),
        None => "No server leads.".to_owned(),
    };
    (Tone::Plain, text)
}

fn after_change(frame: &Frame<'_, RaftLog>) -> (Tone, String) {
    let state = frame.state;
    if let Some(why) = shortage(state) {
        return (Tone::Lost, format!("No write can commit now.{why}"));
    }
    let Some(leader) = state.leader().filter(|leader| state.server(*leader).is_connected) else {
        let advice = "No leader reaches a majority. Press a server to start an election.";
        return (Tone::Wait, advice.to_owned());
    };
    let is_new = news(frame).any(|fact| matches!(fact, Fact::Elected { .. }));
    let text = match (is_new, kept(state, leader)) {
        (false, _) if repair(frame).is_some() => format!("The leader is now s{leader}."),
        (false, _) => format!("The leader is still s{leader}."),
        (true, None) => format!("Then s{leader} took over."),
        (true, Some(write)) => format!(
            "Then s{leader} took over. It has {write}, because a majority had stored it and would refuse an older log."
        ),
    };
    let more = repair(frame).or_else(|| stray(state, leader)).or_else(|| replay(frame));
    (Tone::Ok, text + &more.unwrap_or_default())
}

/// A committed write that a leader has: the user's, or else the last one.
fn kept(state: &State, leader: u8) -> Option<String> {
    let write = |index: u32| {
        let entry = state.committed.get(index).filter(|entry| entry.command != Command::NoOp)?;
        (state.server(leader).log.get(index) == Some(entry)).then_some(entry)
    };
    if let Some((index, entry)) = &state.yours.0
        && write(*index) == Some(entry)
    {
        return Some(format!("your “{}”", entry.command));
    }
    let last = (1..=state.committed.last_index()).rev().find_map(write)?;
    Some(format!("“{}”", last.command))
}

/// A further sentence, if a follower has replaced entries.
fn repair(frame: &Frame<'_, RaftLog>) -> Option<String> {
    news(frame).find_map(|fact| {
        let Fact::Replaced { server, entries } = fact else { return None };
        let (index, old) = entries.indexed().next()?;
        let new = frame.state.server(*server).log.get(index)?;
        Some(format!(
            " At entry {index}, s{server} replaced its uncommitted “{}” with the leader’s “{}”.",
            old.command, new.command
        ))
    })
}

/// A further sentence, if a server that is away has an entry that the leader lacks.
fn stray(state: &State, leader: u8) -> Option<String> {
    let (id, index, entry) = state.stray(leader)?;
    let (command, copies) = (&entry.command, copies(state, index, entry));
    let fix = if state.server(id).is_down() { "Restart" } else { "Reconnect" };
    Some(format!(
        " “{command}” was never committed: {copies}. {fix} s{id} to see its log repaired."
    ))
}

/// A further sentence, if the server that is back has caught up.
fn replay(frame: &Frame<'_, RaftLog>) -> Option<String> {
    let (Fact::Restarted { server } | Fact::Reconnected { server }) =
        since_prompt(frame).find(|fact| fact.is_cause())?
    else {
        return None;
    };
    let commit = frame.state.server(*server).commit;
    (commit > 0).then(|| format!(" Now s{server} has applied the log up to entry {commit}."))
}

/// “only s1 has it”.
fn copies(state: &State, index: u32, entry: &Entry) -> String {
    let holders = state.which(|server| server.log.get(index) == Some(entry));
    match holders.count() {
        0 => "no server has it any more".to_owned(),
        1 => format!("only {holders} has it"),
        _ => format!("{holders} have it"),
    }
}

/// A further sentence, while too few servers are left.
fn shortage(state: &State) -> Option<String> {
    let (left, needed) = (state.which(Server::is_reachable).count(), state.majority());
    let (all, verb) = (state.servers.len(), if left == 1 { "is" } else { "are" });
    if left >= needed {
        return None;
    }
    let down = state.which(Server::is_down).members().map(|server| Action::Restart { server });
    let apart =
        state.which(|it| !it.is_connected).members().map(|server| Action::Reconnect { server });
    let repair = down.chain(apart).next()?.words();
    Some(format!(
        " Raft needs a majority, {needed} of {all} servers, but {left} {verb} left. Press “{repair}”."
    ))
}
