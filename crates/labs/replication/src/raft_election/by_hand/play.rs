//! The three steps of *Play*: write, crash the leader during a write, and ask whether a failover can lose one.

use super::{Client, Request, TEXT_MAX, fits, sentence};
use crate::raft_election::messages::Action;
use crate::raft_election::model::{Failover, Role, State};
use kernel::Machine;
use lab_kit::play::{AnyDriver, Extended, Extension, Field, Play, Script, Typed, extended};

const EXAMPLE: &str = "x=5";

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("takeover"),
    param: "timeout",
    by_hand_params: &["mistake", "servers", "timeout", "jitter", "latency", "heartbeat"],
    driver: Some(AnyDriver::of::<Extended<Client>>()),
    buttons: &["revive |write "],
    fields: &[Field {
        label: "Your write",
        example: EXAMPLE,
        typed: Typed::Text,
        buttons: &[("Write", write)],
    }],
    outcome: sentence::outcome,
    is_idle: Some(is_idle),
    fault,
    question: "lost",
    tested: crate::raft_election::story::TESTED,
    ..Play::NONE
};

fn write(text: &str) -> Result<String, String> {
    fits(text)
        .then(|| Client::write(&Request::Write(text.to_owned())))
        .ok_or_else(|| format!("Type 1 to {TEXT_MAX} characters, such as {EXAMPLE}."))
}

fn is_idle(machine: &dyn Machine) -> bool {
    extended::<Client>(machine).is_some_and(|(_, it)| it.news.as_ref().is_none_or(|it| it.is_over))
}

/// The crash comes after one write and during another, so that the two can be compared.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    if extended::<Client>(script.machine())?.1.texts.is_empty() {
        script.act(&write(EXAMPLE).ok()?)?;
        script.settle()?;
    }
    let (frame, client) = extended::<Client>(script.machine())?;
    let server = frame.state.leader()?;
    let text = (1..).map(|value| format!("y={value}")).find(|it| !client.texts.contains(it))?;
    script.act(&write(&text).ok()?)?;
    script.act(&Action::Crash { server }.text())?;
    Some(format!("Crash the leader while it writes {text}"))
}

fn plain_fault(_: &Failover, state: &State) -> Option<Action> {
    let server = state.leader().or_else(|| state.which(|it| it.role != Role::Down).next())?;
    Some(Action::Crash { server })
}
