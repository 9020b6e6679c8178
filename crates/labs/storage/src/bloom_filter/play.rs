//! The first two steps of *Play*: sign a name up, then let other names cause a false positive.

use super::filter::AnyFilter;
use super::messages::{Action, Fact};
use super::names::{CHANGES_MAX, LETTERS_MAX, Name};
use super::params::{BloomFilter, Kind, Mistake, Settings};
use super::state::{State, Step};
use kernel::{Frame, Machine, Model, Tone};
use lab_kit::measure::numbers::{count, counted, list};
use lab_kit::play::{Field, Outcome, Play, Script, Typed, facts, frame};

/// These actions are a lookup where the name is taken already, or is not taken.
const JOIN: &str = "join ";
const LEAVE: &str = "leave ";
const ASKED: &str = "bob";
/// So many names are tried for one that sets a certain slot.
const TRIED: u32 = 600;
/// The bits per name and the hashes of the filter that *Play* opens on.
const OPENING: (u32, u32) = (4, 3);

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("eight-names"),
    param: "hashes",
    fields: &[
        Field {
            label: "A name that signs up",
            example: "alice",
            typed: Typed::Text,
            buttons: &[
                ("Sign up", |name| action(JOIN, name)),
                ("Remove", |name| action(LEAVE, name)),
            ],
        },
        Field {
            label: "A name to ask for",
            example: ASKED,
            typed: Typed::Text,
            buttons: &[("Ask if it is free", |name| action("ask ", name))],
        },
    ],
    outcome,
    refusal,
    fault,
    repair: "rebuild",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn action(verb: &str, name: &str) -> Result<String, String> {
    let action = Name::read(name).map(|name| [verb, name.as_str()].concat());
    action.ok_or_else(|| format!("Type a name of 1 to {LETTERS_MAX} characters, without tabs."))
}

/// The action of a field's button, which depends on whether its name is taken.
pub fn read_action(state: &State, text: &str) -> Option<Action> {
    let joins = text.starts_with(JOIN);
    let name = Name::read(text.strip_prefix(if joins { JOIN } else { LEAVE })?)?;
    Some(match (joins, state.database.has(&name)) {
        (true, false) => Action::SignUp(name),
        (false, true) => Action::Remove(name),
        (true, true) => Action::Ask(name),
        (false, false) => Action::RemoveFree(name),
    })
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let Frame { model, state, .. } = frame::<BloomFilter>(machine)?;
    let action = model.read_action(state, action).filter(|it| !model.accepts(state, it))?;
    let (Action::SignUp(name) | Action::Remove(name)) = &action else { return None };
    Some(match (&action, state.database.has(name)) {
        (Action::SignUp(_), true) => format!("“{name}” is signed up already."),
        (Action::Remove(_), false) => format!("“{name}” is not signed up."),
        _ if !state.database.has_room_for(name) => format!(
            "A run keeps at most {CHANGES_MAX} of your sign-ups and removals, so “{name}” has no room. Remove a name that you signed up, or press “Start again”."
        ),
        _ => format!("A writer must finish its sign-up first. Then try “{name}” again."),
    })
}

/// Other names sign up, and then a visitor asks for a free name. The names are those that set all its bits in the
/// opening's filter, so each choice of *Fix it* meets the same names. A large filter has no such names at hand.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<BloomFilter>(|_, _| Some(Action::RemoveSharer));
    }
    script.settle()?;
    let frame = script.frame::<BloomFilter>()?;
    let (model, state) = (*frame.model, frame.state);
    let latest = state.recent.0.step.clone().map(|(name, _)| name);
    let typed = script.typed().and_then(Name::read);
    let names =
        typed.into_iter().chain(latest).chain(Name::read(ASKED)).chain((0..64).map(Name::stranger));
    let (bits, hashes) = OPENING;
    let mut filter =
        AnyFilter::new(&Settings { kind: Kind::Plain, bits, hashes, ..model.settings });
    for name in state.database.iter().take(TRIED as usize) {
        filter.insert(model.key(&name), Mistake::None);
    }
    let is_free = |name: &Name| !state.database.has(name) && !filter.contains(model.key(name));
    let name = names.into_iter().find(is_free);
    let plan = name.and_then(|name| Some((cover(&model, state, filter, &name)?, name)));
    let forced = plan.and_then(|(others, name)| {
        script.attempt(|script| {
            for other in &others {
                script.act(&Action::SignUp(other.clone()).text())?;
                script.settle()?;
            }
            script.act(&Action::Ask(name.clone()).text())
        })?;
        Some(format!("Sign up {}, then ask for “{name}”", counted(others.len() as u32, "name")))
    });
    forced
        .or_else(|| script.act(&Action::RemoveSharer.text()).map(|()| Action::RemoveSharer.words()))
}

/// Free names that set all slots of a name in this filter.
fn cover(
    model: &BloomFilter,
    state: &State,
    mut filter: AnyFilter,
    name: &Name,
) -> Option<Vec<Name>> {
    let (slots, mut others) = (filter.slots_of(model.key(name)), Vec::new());
    while let Some(slot) = slots.iter().find(|slot| filter.get(**slot) == 0) {
        let other = (0..TRIED)
            .flat_map(|nth| [Name::member(nth), Name::stranger(nth.into())])
            .filter(|other| other != name && !state.database.has(other))
            .find(|other| filter.slots_of(model.key(other)).contains(slot))?;
        filter.insert(model.key(&other), Mistake::None);
        others.push(other);
    }
    Some(others)
}

/// A name in the filter as it stands.
struct Seen<'a> {
    model: &'a BloomFilter,
    state: &'a State,
    name: &'a Name,
    /// Ascending, and each once.
    slots: Vec<u32>,
    /// “bit” or “counter”.
    unit: &'static str,
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<BloomFilter>(machine)?;
    // In a large filter, a count over other names follows each visitor's reply.
    let fact = facts(&frame).find(|fact| !matches!(fact, Fact::Tested { .. }))?;
    let (model, state) = (frame.model, frame.state);
    let Some((name, _)) =
        state.recent.0.step.as_ref().filter(|_| !matches!(fact, Fact::NoneShared))
    else {
        let advice = match fact {
            Fact::Rebuilt => "No taken name is called free any more.",
            _ => "Sign up a name.",
        };
        return Some(Outcome::of_change(&model.say(fact), advice));
    };
    let mut slots = Vec::new();
    for slot in model.slots_of(state, name) {
        if let Err(at) = slots.binary_search(&slot) {
            slots.insert(at, slot);
        }
    }
    let unit = if model.settings.kind == Kind::Counting { "counter" } else { "bit" };
    let mut outcome = Seen { model, state, name, slots, unit }.outcome(fact);
    let same_step = frame.recent.iter().rev().take_while(|it| it.step == frame.step);
    if same_step.clone().any(|it| matches!(it.fact, Fact::NotRemoved { .. })) {
        outcome.text.insert_str(0, "Nothing was removed. ");
    }
    let removed =
        same_step.clone().find(|it| matches!(it.fact, Fact::Removed { .. })).map(|it| &it.fact);
    if let (Some(Fact::Removed { name: other }), Fact::Taken { .. } | Fact::Trusted { .. }) =
        (removed, fact)
    {
        outcome.text = format!(
            "“{other}” is removed, and shared a {unit} with “{name}”. That did no harm: the filter still says “perhaps” to “{name}”."
        );
    }
    Some(outcome.marking(name.as_str()))
}

impl Seen<'_> {
    fn outcome(&self, fact: &Fact) -> Outcome {
        let Seen { state, name, unit, .. } = *self;
        let (tone, text) = match fact {
            Fact::Began { .. } | Fact::Copied { .. } => {
                return Outcome::pending(&format!("A writer signs up “{name}”."));
            }
            Fact::SignedUp { .. } => (
                Tone::Ok,
                format!(
                    "“{name}” is signed up. The filter does not store the name: its hashes only set {}.",
                    self.slots()
                ),
            ),
            Fact::Overwritten { .. } | Fact::Wrapped { .. } => (
                Tone::Lost,
                format!(
                    "“{name}” is signed up, but {}. Taken names can now be called free.",
                    fact.words()
                ),
            ),
            Fact::Removed { .. } if unit == "bit" => (
                Tone::Wait,
                format!(
                    "“{name}” is removed from the database. Its bits stay 1, because other names may need them."
                ),
            ),
            Fact::Removed { .. } => (
                Tone::Ok,
                format!(
                    "“{name}” is removed. A counting filter can take a name out, because it counts the names at each place."
                ),
            ),
            Fact::Cleared { .. } => (
                Tone::Wait,
                format!(
                    "“{name}” is removed, and the server cleared {}. Other names may have needed them.",
                    self.slots()
                ),
            ),
            Fact::Free { .. } if state.database.has(name) => (
                Tone::Lost,
                format!("False negative: “{name}” is taken, but is called free. {}", self.loss()),
            ),
            Fact::Free { .. } => (
                Tone::Ok,
                format!(
                    "“{name}” is free for sure, because its {unit} {} is 0. The database was not asked.",
                    self.zero()
                ),
            ),
            Fact::FalsePositive { .. } => (
                Tone::Lost,
                format!(
                    "False positive: {}, so the filter said “perhaps taken”. A database lookup found the name free.",
                    self.cause()
                ),
            ),
            Fact::Trusted { .. } if !state.database.has(name) => (
                Tone::Lost,
                format!(
                    "A free name is refused: {}, and the server did not ask the database.",
                    self.cause()
                ),
            ),
            Fact::Trusted { .. } => (
                Tone::Ok,
                format!(
                    "“{name}” is taken. All its {unit}s are set, and the server did not ask the database."
                ),
            ),
            Fact::Taken { .. }
            | Fact::Tested { .. }
            | Fact::NoneShared
            | Fact::Rebuilt
            | Fact::NotRemoved { .. } => (
                Tone::Ok,
                format!(
                    "“{name}” is taken. All its {unit}s are set, so the filter said “perhaps”, and the database confirmed it."
                ),
            ),
        };
        Outcome::new(tone, &text)
    }

    /// “bits 3, 10 and 17”.
    fn slots(&self) -> String {
        let numbers = list(&Vec::from_iter(self.slots.iter().map(|slot| count(*slot))));
        [self.unit, if self.slots.len() == 1 { " " } else { "s " }, &numbers].concat()
    }

    fn zero(&self) -> String {
        count(self.slots.iter().copied().find(|it| self.state.filter.get(*it) == 0).unwrap_or(0))
    }

    /// Which names have set the slots of a free name.
    fn cause(&self) -> String {
        let Seen { model, state, name, unit, .. } = *self;
        let taken = Vec::from_iter(state.database.iter().take(TRIED as usize));
        let mut others = Vec::new();
        for slot in &self.slots {
            let Some(other) = taken.iter().find(|it| model.slots_of(state, it).contains(slot))
            else {
                return format!("all {unit}s of “{name}” are set");
            };
            if !others.contains(&other.to_string()) {
                others.push(other.to_string());
            }
        }
        format!("{} set all {unit}s of “{name}”", list(&others))
    }

    /// Why a taken name has a 0.
    fn loss(&self) -> String {
        let mut changes = self.state.recent.0.changes.iter().rev();
        let fall = changes.find(|it| it.to == 0 && it.from > 0 && self.slots.contains(&it.slot));
        match fall {
            Some(it) => {
                let did = if it.step == Step::Removed { "was removed" } else { "signed up" };
                format!("Its {} {} fell to 0 when “{}” {did}.", self.unit, count(it.slot), it.name)
            }
            None => format!("Its {} {} has fallen to 0.", self.unit, self.zero()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(scene: &str, presses: &[&str]) -> String {
        lab_kit::presses::sentence::<BloomFilter>(scene, presses)
    }

    #[test]
    fn a_second_sign_up_keeps_the_name() {
        assert!(after("by-hand", &["join alice"]).starts_with("“alice” is signed up."));
        assert!(after("by-hand", &["join alice", "join alice"]).starts_with("“alice” is taken."));
    }

    #[test]
    fn the_fault_turns_the_name_that_was_asked_for_into_a_false_positive() {
        assert!(after("by-hand", &["ask grace"]).starts_with("“grace” is free for sure"));
        let harm = after("by-hand", &["ask grace", "break"]);
        assert!(harm.starts_with("False positive:") && harm.contains("bits of “grace”"), "{harm}");
        assert!(
            after("by-hand&mistake=trust-filter", &["break"]).starts_with("A free name is refused")
        );
    }

    #[test]
    fn the_same_names_sign_up_in_a_filter_of_any_shape() {
        let taken = |scene| {
            let entry = lab_kit::testing::entry::<BloomFilter>();
            let (run, _) = lab_kit::presses::pressed(entry, scene, &["join alice", "break"]);
            Vec::from_iter(frame::<BloomFilter>(run.machine()).unwrap().state.database.iter())
        };
        for scene in ["by-hand&bits=10", "by-hand&hashes=8", "by-hand&kind=blocked"] {
            assert_eq!(taken(scene), taken("by-hand"), "{scene}");
        }
    }

    #[test]
    fn in_a_large_filter_a_visitor_with_a_free_name_is_not_told_that_it_is_taken() {
        let mut run = lab_kit::testing::entry::<BloomFilter>().run("names=1000&seed=1").unwrap();
        // The first visitor asks for a taken name, and the second for a free one.
        for is_taken in [true, false] {
            run.advance(kernel::Time::END, 1);
            let text = outcome(run.machine()).unwrap().text;
            assert_eq!(text.contains("” is taken."), is_taken, "{text}");
        }
    }

    #[test]
    fn a_false_negative_names_the_removal_that_caused_it() {
        let entry = lab_kit::testing::entry::<BloomFilter>();
        let mut run = entry.run("by-hand&filled=on").unwrap();
        run.take(kernel::UserAction::Say(Action::RemoveSharer.text().into())).unwrap();
        PLAY.finish(entry, &mut run);
        let text = outcome(run.machine()).unwrap().text;
        assert!(text.ends_with("10 fell to 0 when “ann” was removed."), "{text}");
    }

    #[test]
    fn capitals_of_any_script_make_no_other_name() {
        for (signed, asked) in [
            ("Émile", "émile"),
            ("josé", "JOSÉ"),
            ("Иван", "иван"),
            ("ΝΙΚΟΣ", "νικοσ"),
            ("Strauß", "STRAUSS"),
            ("İpek", "ipek"),
            ("ışık", "IŞIK"),
        ] {
            let text = after("by-hand", &[&format!("join {signed}"), &format!("ask {asked}")]);
            assert!(text.starts_with(&format!("“{}” is taken.", asked.to_lowercase())), "{text}");
        }
        assert!(after("by-hand", &["join Strauß"]).starts_with("“strauß” is signed up."));
    }

    #[test]
    fn the_name_after_the_last_is_told_the_limit() {
        let entry = lab_kit::testing::entry::<BloomFilter>();
        let mut run = entry.run("by-hand").unwrap();
        (0..64).for_each(|nth| lab_kit::presses::press(entry, &mut run, &format!("join n{nth}")));
        assert!(refusal(run.machine(), "join n64").unwrap().contains("at most 64"));
        lab_kit::presses::press(entry, &mut run, "leave n0");
        assert_eq!(refusal(run.machine(), "join n64"), None);
    }

    #[test]
    fn a_rebuild_repairs_cleared_bits() {
        let entry = lab_kit::testing::entry::<BloomFilter>();
        let scene = "by-hand&filled=on&mistake=clear-bits";
        let (mut run, _) = lab_kit::presses::pressed(entry, scene, &["leave ann"]);
        let repair = entry.repair(run.machine()).unwrap();
        lab_kit::presses::press(entry, &mut run, &repair.text);
        let Frame { model, state, .. } = frame::<BloomFilter>(run.machine()).unwrap();
        assert!(state.database.iter().all(|name| state.filter.contains(model.key(&name))));
        assert_eq!(entry.repair(run.machine()), None);
    }

    #[test]
    fn the_removal_of_a_free_name_says_that_nothing_was_removed() {
        assert!(after("by-hand", &["leave zoe"]).starts_with("Nothing was removed. “zoe” is free"));
    }
}
