//! The first two steps of *Play*: change a key and compare, then flip a bit on a disk.

use super::by_hand::KEYS;
use super::model::{Action, Fact, Merkle, Mistake, State};
use kernel::{Frame, Machine, Model, Tone};
use lab_kit::measure::numbers::{counted, list, things};
use lab_kit::play::{Field, Outcome, Play, Script, Typed, facts, frame};

const COMPARE: &str = "compare";
/// The key whose write B misses in *Break it*, unless the user has changed another.
const WRITTEN: u32 = 5;

pub const PLAY: Play = Play {
    preset: "cached-by-hand",
    script: Some("small"),
    param: "missed",
    by_hand_params: &["depth", "children", "mistake"],
    buttons: &[COMPARE],
    fields: &[Field {
        label: "Your key",
        example: "5",
        typed: Typed::Numbers,
        buttons: &[("Change this key at A", change)],
    }],
    outcome,
    refusal,
    fault,
    tested: super::story::TESTED,
    ..Play::NONE
};

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let Frame { model, state, .. } = frame::<Merkle>(machine)?;
    Some(match model.read_action(state, action).filter(|it| !model.accepts(state, it))? {
        Action::Compare if model.params.by_hand => {
            "The replicas are being compared already. Wait for the result.".to_owned()
        }
        Action::Compare => {
            "In this run, the replicas compare by themselves after each change.".to_owned()
        }
        _ => format!("These replicas have only the keys 0 to {}.", model.params.keys - 1),
    })
}

fn change(key: &str) -> Result<String, String> {
    let action = key.parse().ok().filter(|key| *key < KEYS).map(|key| Action::Write { key }.text());
    action.ok_or_else(|| format!("Type a key from 0 to {}.", KEYS - 1))
}

/// The key of the latest write or flipped bit, and whether it was a flipped bit.
pub fn change_of(fact: &Fact) -> Option<(u32, bool)> {
    match *fact {
        Fact::Wrote { key } => Some((key, false)),
        Fact::Flipped { key } => Some((key, true)),
        _ => None,
    }
}

/// B misses a write, so a repair has work to do. A bit of another key flips before that repair begins.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let frame = script.frame::<Merkle>().filter(|it| it.model.params.by_hand)?;
    let write = facts(&frame).filter_map(change_of).find(|(_, is_flip)| !is_flip);
    let written = write.map_or(WRITTEN, |(key, _)| key);
    // A key in the other half has a path of its own.
    let keys = (0..KEYS).map(|nth| (written + KEYS / 2 + 1 + nth) % KEYS);
    let differs = |key: &u32| frame.state.differing().any(|it| it == *key);
    let key = keys.filter(|key| *key != written).min_by_key(differs)?;
    script.act(&Action::Write { key: written }.text())?;
    script.act(&Action::Flip { key }.text())?;
    script.act(COMPARE)?;
    Some("Miss a write, and flip a bit on B’s disk".to_owned())
}

fn plain_fault(lab: &Merkle, state: &State) -> Option<Action> {
    let bits = kernel::Fingerprint::of(&state.entries);
    Some(Action::Flip { key: kernel::rng::below(bits, lab.params.keys.into()) as u32 })
}

/// “key 5”, “keys 2 and 5”.
fn named(keys: &[u32]) -> String {
    let numbers = list(&Vec::from_iter(keys.iter().map(u32::to_string)));
    [if keys.len() == 1 { "key " } else { "keys " }, &numbers].concat()
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Merkle>(machine).filter(|it| it.model.params.by_hand)?;
    let (model, state) = (frame.model, frame.state);
    // The changes since the repair before the latest step.
    let mut since =
        facts(&frame).skip(usize::from(matches!(facts(&frame).next()?, Fact::Ended { .. })));
    let change = since
        .find(|it| matches!(it, Fact::Ended { .. }) || change_of(it).is_some())
        .and_then(change_of);
    let outcome = match change {
        _ if !state.can_compare() => {
            Outcome::pending("B compares its hashes with A’s, from the root down.")
        }
        Some(change) if state.is_dirty => changed(model, state, change),
        _ => repaired(model, state, change),
    };
    Some(change.into_iter().fold(outcome, |it, (key, _)| it.marking(named(&[key]))))
}

fn changed(model: &Merkle, state: &State, (key, is_flip): (u32, bool)) -> Outcome {
    let [a, b] = model.trees(state).map(|tree| tree.hash(0, 0));
    let what = match is_flip {
        true => format!("A bit of key {key} flipped on B’s disk."),
        false => format!("Key {key} changed at A, and B missed the write."),
    };
    let result = match (a == b, is_flip) {
        (false, false) => "Every hash of A above that key changed, up to the root.",
        (false, true) => "The two roots differ.",
        (true, _) if state.differing().next().is_none() => {
            "That undid the earlier change, so the roots are equal."
        }
        (true, _) => "The two roots are equal all the same.",
    };
    Outcome::new(Tone::Wait, &format!("{what} {result} Now compare the replicas."))
}

fn repaired(model: &Merkle, state: &State, change: Option<(u32, bool)>) -> Outcome {
    let left = Vec::from_iter(state.differing());
    if !left.is_empty() {
        let why = match model.params.mistake {
            Mistake::Cached | Mistake::OnDifference => {
                "a bit flipped on B’s disk, but B’s hashes stayed the same"
            }
            _ => "the hashes leave out the keys, so two changes cancel each other",
        };
        return Outcome::new(
            Tone::Lost,
            &format!("The repair overlooked {}, because {why}.", named(&left)),
        );
    }
    let (hashes, sent) =
        (things(state.descent.compared, "hash", "hashes"), counted(state.sent, "key"));
    let text = match change {
        _ if state.sent == 0 => {
            format!(
                "The roots are equal, so all {KEYS} keys are equal. One hash was enough, and A sent no key."
            )
        }
        Some((key, true)) if state.wanted.contains(&key) => format!(
            "A bit of key {key} flipped on B’s disk. B hashed its disk again, so the repair found the damage. A sent {sent}."
        ),
        _ => {
            let is_binary = model.shape.stride == 1 && state.sent == 1;
            let end = if is_binary {
                "A million keys would need only 41 hashes."
            } else {
                "The replicas are equal again."
            };
            let (keys, sent) = (named(&state.wanted), state.sent);
            format!(
                "B followed the hashes that differ down to {keys}. B compared {hashes}, and A sent {sent} of {KEYS} keys. {end}"
            )
        }
    };
    match state.sent.saturating_sub(state.wanted.len() as u32) {
        0 => Outcome::new(Tone::Ok, &text),
        spare => Outcome::new(
            Tone::Wait,
            &format!(
                "{text} B had {spare} of the sent keys already, but a leaf is sent with all its keys."
            ),
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::testing::{broken, entry};

    /// The sentence after some actions, and the violated properties.
    fn after(scene: &str, actions: &[&str]) -> (String, usize) {
        let (run, text) = lab_kit::presses::pressed(entry::<Merkle>(), scene, actions);
        (text, broken(&run).len())
    }

    #[test]
    fn a_write_waits_for_the_comparison() {
        for actions in [&["write 5"][..], &[COMPARE, "write 5"]] {
            let (text, violated) = after("by-hand", actions);
            assert!(text.contains("up to the root") && violated == 0, "{text}");
        }
        let (text, _) = after("by-hand", &["write 5", COMPARE]);
        assert!(text.contains("key 5. B compared 7 hashes, and A sent 1 of 8 keys."), "{text}");
        assert!(after("by-hand", &["write 5", COMPARE, COMPARE]).0.contains("One hash was enough"));
    }

    #[cfg(feature = "view")]
    #[test]
    fn the_picture_of_a_repair_has_the_old_value_and_its_cause() {
        let words = |actions: &[&str]| {
            let (run, _) = lab_kit::presses::pressed(entry::<Merkle>(), "by-hand", actions);
            let frame = frame::<Merkle>(run.machine()).unwrap();
            crate::merkle::view::Repair::of(frame.model, frame.state, frame.state.overwritten())
                .map(|repair| repair.damage())
        };
        assert_eq!(words(&["write 5"]), None);
        assert_eq!(words(&["write 5", COMPARE]).unwrap(), [(5, 76, "a missed write")]);
        assert_eq!(words(&["flip 2", COMPARE]).unwrap(), [(2, 33, "a flipped bit")]);
        assert_eq!(words(&["write 5", COMPARE, COMPARE]), None);
    }

    #[test]
    fn only_a_fresh_tree_finds_a_flipped_bit() {
        assert!(after("by-hand", &["break"]).0.contains("found the damage"));
        let (text, violated) = after("by-hand&mistake=cached", &["break"]);
        assert!(text.starts_with("The repair overlooked key 2") && violated > 0, "{text}");
    }

    #[test]
    fn the_fault_is_possible_when_every_key_differs() {
        let writes = Vec::from_iter((0..KEYS).map(|key| Action::Write { key }.text()));
        let presses = Vec::from_iter(writes.iter().map(String::as_str).chain(["break"]));
        assert!(after("by-hand", &presses).0.ends_with("A sent 8 keys."));
    }

    #[test]
    fn a_change_that_undoes_another_says_so() {
        assert!(after("by-hand", &["flip 5", "flip 5"]).0.contains("undid the earlier change"));
    }

    #[test]
    fn a_large_leaf_names_the_keys_that_were_sent_in_vain() {
        let (text, violated) = after("by-hand&depth=2", &["write 5", COMPARE]);
        assert!(text.contains("B had 1 of the sent keys already") && violated == 1, "{text}");
    }
}
