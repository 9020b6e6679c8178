//! The first steps of *Play*: look up a key, and crash its shard. The choices that follow are in `fix.rs`.

use super::action::{Action, Refused, SHARDS_MAX, TYPED_KEY_BYTES_MAX};
use super::members::NodeId;
use super::model::{Fact, HashRing, Key, State};
use super::movement::{Cause, Movement};
use super::strategy::Kind;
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
    repair: "revive:",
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
    let own =
        script.typed().map(|key| key.trim().into()).into_iter().chain(frame.state.focus.clone());
    let mut keys = own.filter(|key| !key.is_empty()).chain([EXAMPLE.into()]).chain(spare);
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
        Fact::Changed(movement) => moved(model, movement),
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
        Fact::Killed(ids) => {
            let who = match ids[..] {
                [id] => format!("Shard {}", model.shard_name(id)),
                _ => numbers::counted(ids.len() as u64, "shard"),
            };
            Outcome::new(Tone::Lost, &(who + " crashed. Look up a key."))
        }
        Fact::Revived(id) => {
            let text = format!("Shard {} is alive again. Look up a key.", model.shard_name(*id));
            Outcome::new(Tone::Ok, &text)
        }
        Fact::Refused { why: Refused::TooFew { members, .. }, .. } => {
            let members = numbers::counted(*members, "shard");
            let text = format!(
                "No shard was removed: the cluster has only {members}, and one must stay. Add shards first."
            );
            Outcome::new(Tone::Wait, &text)
        }
        Fact::Refused { why: Refused::TooMany { .. }, .. } => {
            let most = numbers::count(SHARDS_MAX);
            let text = format!(
                "No shard was added: a cluster has at most {most} shards here. Remove shards first."
            );
            Outcome::new(Tone::Wait, &text)
        }
        _ => Outcome::of_change(&words::say(model, fact), "Nothing has changed."),
    })
}

/// A share, rounded as the picture rounds it.
fn percentage(model: &HashRing, share: f64) -> String {
    if model.is_large() { words::fine_percentage(share) } else { numbers::percentage(share) }
}

fn moved(model: &HashRing, movement: &Movement) -> Outcome {
    let names = movement.names();
    let who = match &names[..] {
        [name] => format!("Shard {name}"),
        _ => numbers::counted(movement.shards(), "shard"),
    };
    let share = |keys| percentage(model, numbers::share(keys, movement.keys));
    let (own, modulo) = (share(movement.moved), share(movement.modulo_moved));
    let mut text =
        format!("{who} {}, and {own} of all keys moved.", movement.verb(names.len() > 1));
    if own != modulo && movement.cause() != Cause::Reweighted {
        text += &format!(" With hash mod N, {modulo} would have moved.");
        if movement.modulo_moved < movement.moved {
            text += &why_modulo_moves_less(model, movement);
        }
    }
    let outcome = Outcome::new(if movement.stray.is_some() { Tone::Wait } else { Tone::Ok }, &text);
    match &names[..] {
        [name] if movement.cause() != Cause::Left => outcome.marking(name),
        _ => outcome,
    }
}

fn why_modulo_moves_less(model: &HashRing, movement: &Movement) -> String {
    let sides = [movement.before.members(), movement.after.members()];
    let has_weights = sides.iter().any(|it| it.shards().iter().any(|shard| shard.weight != 1));
    let modulo = numbers::share(movement.modulo_moved, movement.keys);
    if has_weights && movement.expected_share() > modulo {
        return " That is less, because hash mod N ignores weights.".to_owned();
    }
    if movement.had_to <= movement.modulo_moved {
        return " That is less, because this strategy also moved keys without need.".to_owned();
    }
    let who = match &movement.names()[..] {
        [name] => name.clone(),
        _ => "those shards".to_owned(),
    };
    let advice = match model.places().kind() {
        Kind::Ring => " More virtual nodes make the shares more even.",
        _ => "",
    };
    format!(" That is less, because chance gave {who} more than a fair share of the keys.{advice}")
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
        text += &format!(" {} of all keys cannot be read.", percentage(model, share));
    }
    Outcome::new(Tone::Lost, &text).marking(key)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::{pressed, sentence};
    use lab_kit::testing::entry;

    fn said(scene: &str, presses: &[&str]) -> String {
        sentence::<HashRing>(scene, presses)
    }

    #[test]
    fn a_large_cluster_counts_removed_shards_and_rounds_as_its_picture() {
        assert_eq!(
            said("thousand", &["remove:50"]),
            "50 shards were removed, and 5.1 % of all keys moved. With hash mod N, 99.9 % would have moved."
        );
    }

    #[test]
    fn a_win_of_modulo_has_its_reason() {
        let text = said("by-hand", &["remove:1", "remove:1"]);
        assert!(
            text.contains("51 % would have moved. That is less, because chance gave s"),
            "{text}"
        );
        assert!(!said("by-hand", &["add:1"]).contains("because"));
        assert!(!said("by-hand", &["weight:1:2"]).contains("mod N"));
    }

    #[test]
    fn a_name_keeps_its_small_letter() {
        assert!(said("by-hand", &["kill:3"]).starts_with("Shard s3 crashed."));
        assert!(said("by-hand", &["kill:3", "revive:3"]).starts_with("Shard s3 is alive again."));
    }

    #[test]
    fn a_crashed_shard_can_be_revived_in_a_cluster_of_any_size() {
        let entry = entry::<HashRing>();
        for scene in ["by-hand", "thousand"] {
            assert!(entry.repair(pressed(entry, scene, &["break"]).0.machine()).is_some());
        }
    }

    #[test]
    fn at_its_limit_a_button_keeps_its_meaning_and_names_the_limit() {
        let entry = entry::<HashRing>();
        let (run, text) = pressed(entry, "thousand&shards=150", &["remove:50"; 3]);
        assert!(text.contains("only 50 shards, and one must stay"), "{text}");
        let buttons = entry.ordinary_actions(run.machine()).into_iter().flatten();
        assert_eq!(Vec::from_iter(buttons.map(|offer| offer.text)), ["remove:50", "add:50"]);
    }

    #[test]
    fn the_fault_takes_the_key_that_is_typed() {
        let entry = entry::<HashRing>();
        let fault = entry.fault_with(entry.run("by-hand").unwrap().machine(), Some("Zoë"));
        assert_eq!(fault.unwrap().label, "Crash the shard that holds “Zoë”");
    }

    #[test]
    fn the_next_points_can_belong_to_one_shard() {
        let holders = |replicas_on: &str| {
            let scene = format!("by-hand&virtual-nodes=30&replicas=2&replicas-on={replicas_on}");
            let run = entry::<HashRing>().run(&scene).unwrap();
            let frame = frame::<HashRing>(run.machine()).unwrap();
            let count = |nth| frame.model.preference(frame.state, &Key::Nth(nth)).len();
            ((0..100).map(count).min(), (0..100).map(count).max())
        };
        assert_eq!(holders("next-shards"), (Some(2), Some(2)));
        assert_eq!(holders("next-points"), (Some(1), Some(2)));
    }
}
