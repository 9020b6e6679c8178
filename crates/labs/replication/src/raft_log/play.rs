//! The three steps of *Play*: write, crash the leader during a write, and ask whether a committed write can be lost.

use super::log::{Command, WRITE_MAX};
use super::messages::Action;
use super::model::RaftLog;
use super::outcome;
use super::state::State;
use lab_kit::play::{Field, Play, Script, Typed};

const EXAMPLE: &str = "x = 7";

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("crashes"),
    param: "mistake",
    buttons: &["restart |reconnect "],
    fields: &[Field {
        label: "Your write",
        example: EXAMPLE,
        typed: Typed::Text,
        buttons: &[("Write", write)],
    }],
    outcome: outcome::outcome,
    fault,
    question: "lost",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn write(text: &str) -> Result<String, String> {
    let limit = || {
        format!("Type a key, = and a value in at most {WRITE_MAX} characters, such as {EXAMPLE}.")
    };
    Ok(Action::Set { command: Command::parse(text).ok_or_else(limit)? }.text())
}

/// The crash comes after one write and during another, so that the two can be compared.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let state = script.frame::<RaftLog>()?.state;
    if state.writes == 0 {
        let server = state.leader()?;
        script.act(&Action::Write { server }.text())?;
        script.settle()?;
    }
    let state = script.frame::<RaftLog>()?.state;
    let (server, command) = (state.leader()?, state.next_write());
    script.act(&Action::Write { server }.text())?;
    script.act(&Action::Crash { server }.text())?;
    Some(format!("Crash s{server} while it writes {command}"))
}

fn plain_fault(_: &RaftLog, state: &State) -> Option<Action> {
    let any = || state.which(|server| !server.is_down()).members().next();
    Some(Action::Crash { server: state.leader().or_else(any)? })
}
