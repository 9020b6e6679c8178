//! The first two steps of *Play*: write, and crash the leader during a write.

use super::{TEXT_MAX, WRITE, fits, sentence};
use crate::raft_election::messages::Action;
use crate::raft_election::model::{Failover, Role, State};
use kernel::Machine;
use lab_kit::play::{Field, Play, Script, Typed, frame};

const EXAMPLE: &str = "x=5";

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("takeover"),
    param: "timeout",
    by_hand_params: &["mistake", "servers", "timeout", "jitter", "latency", "heartbeat"],
    buttons: &["write "],
    fields: &[Field {
        label: "Your write",
        example: EXAMPLE,
        typed: Typed::Text,
        buttons: &[("Write", write)],
    }],
    outcome: sentence::outcome,
    is_idle: Some(is_idle),
    refusal,
    fault,
    repair: "restart |reconnect ",
    tested: crate::raft_election::story::TESTED,
    ..Play::NONE
};

fn write(text: &str) -> Result<String, String> {
    fits(text)
        .then(|| [WRITE, text].concat())
        .ok_or_else(|| format!("Type 1 to {TEXT_MAX} characters, such as {EXAMPLE}."))
}

fn is_idle(machine: &dyn Machine) -> bool {
    let client = frame::<Failover>(machine).and_then(|it| it.state.client.get());
    client.is_some_and(|it| it.news.as_ref().is_none_or(|it| it.is_over))
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let why = match action.strip_prefix(WRITE) {
        Some(text) if frame::<Failover>(machine)?.model.by_hand => return write(text).err(),
        Some(_) => {
            "This run makes its own writes. To write your text, choose the preset “Three servers, by hand”."
        }
        None if action.starts_with("write ") => {
            "Only a leader takes a write. Wait for the election, or restart a crashed server."
        }
        None => return None,
    };
    Some(why.to_owned())
}

/// The crash comes after one write and during another, so that the two can be compared.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    if script.frame::<Failover>()?.state.client.get()?.texts.is_empty() {
        script.act(&write(EXAMPLE).ok()?)?;
        script.settle()?;
    }
    let state = script.frame::<Failover>()?.state;
    let (server, client) = (state.leader()?, state.client.get()?);
    let typed = script.typed().map(|text| text.trim().to_owned());
    let mut texts = typed.into_iter().chain((1..).map(|value| format!("y={value}")));
    let text = texts.find(|it| !client.texts.contains(it))?;
    script.act(&write(&text).ok()?)?;
    script.act(&Action::Crash { server }.text())?;
    Some(format!("Crash the leader while it writes {text}"))
}

fn plain_fault(_: &Failover, state: &State) -> Option<Action> {
    let server = state.leader().or_else(|| state.which(|it| it.role != Role::Down).next())?;
    Some(Action::Crash { server })
}
