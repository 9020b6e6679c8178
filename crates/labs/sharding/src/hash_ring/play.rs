//! The three steps of *Play*: look up a key, crash its shard, and ask whether a crash can make a lookup fail.

use super::action::{Action, TYPED_KEY_BYTES_MAX};
use super::members::NodeId;
use super::model::{Fact, HashRing, Key, State};
use super::movement::{Cause, Movement};
use super::{numbers, words};
use kernel::{Machine, Tone};
use lab_kit::play::{Field, Outcome, Play, Script, Typed, facts, frame};

const EXAMPLE: &str = "user:42";
/// So many further keys are tried, to find one whose shard is alive.
const SPARE_KEYS: u32 = 64;

pub const PLAY: Play = Play {
    preset: "by-hand",
    param: "strategy",
    buttons: &["remove:50|add:1", "add:50|remove:1"],
    fields: &[Field {
        label: "Your key",
        example: EXAMPLE,
        typed: Typed::Text,
        buttons: &[("Look up", look_up)],
    }],
    fields_first: false,
    outcome,
    fault,
    question: "crash",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn look_up(key: &str) -> Result<String, String> {
    if key.is_empty() || key.len() > TYPED_KEY_BYTES_MAX {
        return Err(format!("Type a key of 1 to {TYPED_KEY_BYTES_MAX} bytes."));
    }
    Ok(Action::LookUp(key.into()).to_string())
}

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let frame = script.frame::<HashRing>()?;
    let spare = (1..=SPARE_KEYS).map(|nth| format!("user:{nth}").into());
    let mut keys = frame.state.focus.clone().into_iter().chain([EXAMPLE.into()]).chain(spare);
    let (key, shard) = keys.find_map(|key| {
        let holders = frame.model.preference(frame.state, &Key::Typed(key.clone()));
        Some((key, holders.into_iter().find(|id| frame.state.cluster.is_alive(*id))?))
    })?;
    let label = format!("Crash the shard that holds “{key}”");
    script.act(&Action::Kill(shard).to_string())?;
    script.act(&Action::LookUp(key).to_string())?;
    Some(label)
}

fn plain_fault(lab: &HashRing, state: &State) -> Option<Action> {
    let counts = &lab.placed(state).load.counts;
    let shards = state.cluster.members().shards().iter().zip(&**counts);
    let alive = shards.filter(|(shard, _)| state.cluster.is_alive(shard.id));
    let fullest = alive.max_by_key(|(shard, count)| (**count, std::cmp::Reverse(shard.id)));
    fullest.map(|(shard, _)| Action::Kill(shard.id))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<HashRing>(machine)?;
    let (model, fact) = (frame.model, facts(&frame).next()?);
    Some(match fact {
        Fact::Changed(movement) => moved(movement),
        Fact::Typed { key, .. } | Fact::PassedOn { key: Key::Typed(key), .. } => {
            Outcome::pending(&format!("Your lookup of “{key}” is on its way.")).marking(&**key)
        }
        Fact::Answered { key: Key::Typed(key), by, rank, .. } => {
            let by = model.shard_name(*by);
            let text = match rank {
                0 => format!(
                    "Shard {by} answered your lookup of “{key}”. The key’s hash alone chose that shard."
                ),
                _ => format!(
                    "The owner of “{key}” is down, but your lookup succeeded: {by} has a replica."
                ),
            };
            Outcome::new(Tone::Ok, &text).marking(&**key)
        }
        Fact::Unanswered { key: Key::Typed(key), list } => failed(model, frame.state, key, list),
        _ => Outcome::of_change(&words::say(model, fact), "Look up a key."),
    })
}

fn moved(movement: &Movement) -> Outcome {
    let names = movement.names();
    let who = match &names[..] {
        [name] => format!("Shard {name}"),
        _ => numbers::counted(movement.shards(), "shard"),
    };
    let did = match movement.cause() {
        Cause::Joined => "joined",
        Cause::Left => "left",
        Cause::Reweighted => "got another weight",
    };
    let share = |keys| numbers::percentage(numbers::share(keys, movement.keys));
    let mut text = format!("{who} {did}, and {} of all keys moved.", share(movement.moved));
    if movement.modulo_moved != movement.moved {
        text += &format!(" With hash mod N, {} would have moved.", share(movement.modulo_moved));
    }
    let outcome = Outcome::new(if movement.stray.is_some() { Tone::Wait } else { Tone::Ok }, &text);
    match &names[..] {
        [name] if movement.cause() != Cause::Left => outcome.marking(name),
        _ => outcome,
    }
}

fn failed(model: &HashRing, state: &State, key: &str, holders: &[NodeId]) -> Outcome {
    let names = numbers::list(&Vec::from_iter(holders.iter().map(|id| model.shard_name(*id))));
    let have = if holders.len() == 1 { "has" } else { "have" };
    let mut text = format!(
        "Your lookup of “{key}” failed: {names} {have} crashed, and no other shard has a copy."
    );
    if model.replicas == 1 {
        let placed = model.placed(state);
        let counts = state.cluster.members().shards().iter().zip(&*placed.load.counts);
        let dead = counts.filter(|(shard, _)| !state.cluster.is_alive(shard.id));
        let share =
            numbers::share(dead.map(|(_, count)| count).sum::<u32>(), placed.load.spread.keys);
        text += &format!(" {} of all keys cannot be read.", numbers::percentage(share));
    }
    Outcome::new(Tone::Lost, &text).marking(key)
}
