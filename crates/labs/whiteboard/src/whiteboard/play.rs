//! The tab *Play*: its preset, and its fault.

use super::model::Whiteboard;
use design::Kind;
use design_sim::engine::State;
use design_sim::system::events::Action;
use kernel::Model;
use lab_kit::play::{Play, Script};

pub const PLAY: Play =
    Play { preset: "example", param: "load", fault, tested: super::story::TESTED, ..Play::NONE };

fn fault(script: &mut Script) -> Option<String> {
    script.inject(plain_fault)
}

/// The primary of a store that has all its machines, or else any machine.
fn plain_fault(lab: &Whiteboard, state: &State) -> Option<Action> {
    let mut actions = Vec::new();
    lab.actions(state, &mut actions);
    let system = &state.system;
    let stores = lab.plan.sites.iter().filter(|site| site.kind == Kind::Store);
    let whole = stores.filter(|site| site.machines.clone().all(|id| !system.machine(id).is_dead));
    let mut primaries =
        whole.map(|site| Action::Kill(system.shards[usize::from(site.slices.start)].primary));
    (primaries.find(|kill| actions.contains(kill)))
        .or_else(|| actions.into_iter().find(|action| matches!(action, Action::Kill(_))))
}
