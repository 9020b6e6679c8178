//! The tab *Play*: its preset, and its fault.

use super::params::OwnProtocol;
use super::state::Action;
use super::state::State;
use lab_kit::play::{Play, Script};

pub const PLAY: Play = Play {
    preset: "broadcast",
    param: "requests",
    fault,
    tested: super::story::TESTED,
    ..Play::NONE
};

fn fault(script: &mut Script) -> Option<String> {
    script.inject(plain_fault)
}

/// The server that got the latest request.
fn plain_fault(lab: &OwnProtocol, state: &State) -> Option<Action> {
    let asked = state.history.iter().rev().map(|it| it.server);
    let server = asked.chain(0..lab.servers).find(|server| state.is_up(*server))?;
    (!state.has_failed).then_some(if state.has_started {
        Action::Crash(server)
    } else {
        Action::Kill(server)
    })
}
