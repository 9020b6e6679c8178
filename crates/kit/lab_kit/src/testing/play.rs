//! What the tab *Play* promises in every lab with the steps, tried by a seeded user.

use crate::Entry;
use crate::play::{Outcome, Typed, history};
use kernel::{Recipe, Run, Tone, UserAction, Verdict, link, rng};
use std::collections::BTreeSet;

/// What users type. A field takes some of these, and refuses the others.
pub const VALUES: [&str; 12] =
    ["ä <b>&=%41", "my value", "zoe", "y=7", "7", "3", "17", "0", "-1", "250", "4294967296", ""];
/// Values that no model has of its own. Each field takes one of them.
const UNUSUAL: [&str; 7] = ["Zoë", "quokka", "zq=73", "473", "73", "23", "6"];
/// How the labels of actions begin that repair something.
const REPAIRS: [&str; 7] =
    ["restart", "heal", "reconnect", "resume", "revive", "rejoin", "restock"];

/// A check returns its failures.
pub type Check = fn(&'static Entry) -> Vec<String>;

/// A user of a lab's steps.
struct User {
    entry: &'static Entry,
    run: Run,
    /// The scene, then each press with its sentence.
    transcript: String,
    /// The action of the latest press.
    latest: String,
    draws: u64,
    failures: Vec<String>,
}

impl User {
    /// `None` where the scene makes no run that waits for the user.
    fn of(entry: &'static Entry, scene: &str) -> Option<User> {
        let run = entry.run(scene).ok().filter(|run| entry.waits_for_user(run.machine()))?;
        Some(User {
            entry,
            run,
            transcript: scene.to_owned(),
            latest: String::new(),
            draws: 0,
            failures: Vec::new(),
        })
    }

    fn at_start(entry: &'static Entry) -> User {
        User::of(entry, entry.play.preset).expect("Play opens on a run that waits for the user")
    }

    /// From the fourth seed on, one parameter has another value.
    fn seeded(entry: &'static Entry, seed: u64) -> Option<User> {
        let (nth, value) = change(entry, seed);
        let param = entry.params[nth];
        let turned =
            if seed < 4 { String::new() } else { format!("&{}={}", param.key, param.write(value)) };
        User::of(entry, &format!("{}&seed={seed:x}{turned}", entry.play.preset))
    }

    fn below(&mut self, bound: usize) -> usize {
        self.draws += 1;
        rng::below(rng::keyed(self.run.recipe().seed, 0, 0, self.draws), bound as u64) as usize
    }

    fn fail(&mut self, why: &str) {
        self.failures.push(format!("{why}\n    {}", self.transcript));
    }

    fn outcome(&self) -> Option<Outcome> {
        (self.entry.play.outcome)(self.run.machine())
    }

    /// The actions of the first step, with this value in each field that takes it.
    fn requests(&self, value: &str) -> Vec<String> {
        let buttons = self.entry.ordinary_actions(self.run.machine()).into_iter().flatten();
        let of_fields = self.entry.play.fields.iter().flat_map(|field| {
            field
                .buttons
                .iter()
                .filter_map(|(_, action)| action(value).or_else(|_| action(field.example)).ok())
        });
        buttons.map(|offer| offer.text).chain(of_fields).collect()
    }

    /// Does an action. One that is not possible must say why.
    fn press(&mut self, action: &str) -> Option<Outcome> {
        self.transcript += &format!("\n    > {action}");
        let (before, sentence) = (self.run.playhead().step, self.outcome());
        self.run.bookmark();
        if self.run.take(UserAction::Say(action.into())).is_ok() {
            // A request, or the same query again, may well have the same result.
            let is_repeated = std::mem::replace(&mut self.latest, action.to_owned()) == action;
            return self.finish(
                before,
                sentence.filter(|_| !is_repeated && !self.entry.is_request(action)),
            );
        }
        match (self.entry.play.refusal)(self.run.machine(), action) {
            Some(why) if why.ends_with('.') => self.transcript += &format!(": {why}"),
            _ => self.fail("a request is refused without its reason"),
        }
        None
    }

    fn break_it(&mut self) -> Option<Outcome> {
        let fault = self.entry.fault(self.run.machine())?;
        self.transcript += &format!("\n    > Break it ({})", fault.label);
        let before = self.run.playhead().step;
        self.run.bookmark();
        fault.take(&mut self.run).expect(&fault.label);
        self.finish(before, None)
    }

    /// A request, the fault, its repair, or one of *More faults*.
    fn press_any(&mut self) {
        let (value, machine) = (VALUES[self.below(VALUES.len())], self.run.machine().fork());
        let actions = match self.below(8) {
            0 => return drop(self.break_it()),
            1 => Vec::from_iter(self.entry.repair(&*machine).map(|offer| offer.text)),
            2 | 3 => self.entry.menu(&*machine).into_iter().map(|offer| offer.text).collect(),
            _ => self.requests(value),
        };
        if !actions.is_empty() {
            let nth = self.below(actions.len());
            self.press(&actions[nth]);
        }
    }

    /// Plays to the outcome of the press after step `before`, and judges its sentence. That must not be the `stale` one.
    fn finish(&mut self, before: u64, stale: Option<Outcome>) -> Option<Outcome> {
        self.entry.play.finish(self.entry, &mut self.run);
        let outcome = self.outcome();
        let Some(Outcome { text, tone, is_final, .. }) = outcome.clone() else {
            self.fail("a press has no sentence");
            return None;
        };
        self.transcript += &format!(": {text}");
        let is_broken = self.run.verdicts().iter().any(|it| matches!(it, Verdict::Broken(_)));
        let violated = if is_broken { self.run.broken_since(before) } else { Vec::new() };
        let has_news = self.run.log(1).iter().any(|line| line.step > before);
        for (is_wrong, why) in [
            (
                !is_final || !text.ends_with(['.', '?', '”']),
                "a press does not end in a final sentence",
            ),
            (
                tone == Tone::Ok && !violated.is_empty(),
                "a press that violates a property has a green sentence",
            ),
            (
                tone == Tone::Ok && has_news && stale == outcome,
                "the sentence is that of the press before",
            ),
            (has_part_above_whole(&text), "a part is greater than its whole"),
            (has_capitalised_name(&text), "a name has got a capital"),
            (self.has_hidden_repair(), "a repair is possible, but has no button"),
        ] {
            if is_wrong {
                self.fail(why);
            }
        }
        outcome
    }

    /// A repair is an action with such a label that was not on offer at the start.
    fn has_hidden_repair(&self) -> bool {
        let is_repair =
            |label: &str| REPAIRS.iter().any(|verb| label.to_lowercase().starts_with(verb));
        let (machine, start) = (self.run.machine(), self.entry.menu(&*self.run.machine_at(0)));
        self.entry.repair(machine).is_none()
            && self
                .entry
                .menu(machine)
                .iter()
                .any(|offer| is_repair(&offer.label) && !start.contains(offer))
    }
}

/// A parameter that the page lists beside the run of *Play*, by its index, and a value for it.
fn change(entry: &Entry, seed: u64) -> (usize, i64) {
    let below = |key, bound: u64| rng::below(rng::keyed(seed, 1, key, 0), bound);
    let keys = entry.play.by_hand_params;
    let is_listed = |nth: &usize| keys.is_empty() || keys.contains(&entry.params[*nth].key);
    let listed = Vec::from_iter((0..entry.listed_params.len()).filter(is_listed));
    let nth = listed[below(0, listed.len() as u64) as usize];
    let (low, high) = entry.params[nth].range.bounds();
    (nth, low + below(1, (high - low).min(2_000) as u64 + 1) as i64)
}

/// “40 of 5”.
fn has_part_above_whole(text: &str) -> bool {
    let number =
        |word: &str| word.trim_end_matches(['.', ',']).replace(',', "").parse::<u64>().ok();
    let words = Vec::from_iter(text.split(' '));
    words.array_windows().any(|[part, of, whole]| {
        *of == "of" && number(part).zip(number(whole)).is_some_and(|(part, whole)| part > whole)
    })
}

/// “S3”, of the server s3.
fn has_capitalised_name(text: &str) -> bool {
    matches!(text.as_bytes(), [b'S' | b'A' | b'T', b'0'..=b'9', ..])
}

/// Any presses under any parameters end in a sentence that is true of them. Also returns what was pressed and said.
pub fn sentences(entry: &'static Entry) -> (Vec<String>, Vec<String>) {
    let first_faults =
        entry.menu(User::at_start(entry).run.machine()).into_iter().take(24).map(|offer| {
            let mut user = User::at_start(entry);
            user.press(&offer.text);
            user
        });
    let seeded = (0..60).filter_map(|seed| User::seeded(entry, seed)).map(|mut user| {
        (0..10).for_each(|_| user.press_any());
        user
    });
    let (failures, transcripts): (Vec<_>, _) =
        seeded.chain(first_faults).map(|it| (it.failures, it.transcript)).unzip();
    (failures.concat(), transcripts)
}

/// The user's value stands in the sentence, the log and the picture.
pub fn values(entry: &'static Entry) -> Vec<String> {
    let of_field = |field: &crate::play::Field| {
        let mut user = User::at_start(entry);
        let (value, action) =
            UNUSUAL.iter().find_map(|value| Some((value, field.buttons[0].1(value).ok()?)))?;
        let sentence = user.press(&action)?.text;
        let log = String::from_iter(user.run.log(256).into_iter().map(|line| line.text + "\n"));
        for (place, text) in [
            ("sentence", Some(sentence)),
            ("log", Some(log)),
            ("picture", picture(entry, &user.run)),
        ] {
            if text.is_some_and(|text| !text.to_lowercase().contains(&value.to_lowercase())) {
                user.fail(&format!("the {place} lacks “{value}”"));
            }
        }
        Some(user.failures)
    };
    entry.play.fields.iter().filter_map(of_field).flatten().collect()
}

/// The texts of the picture.
#[cfg(feature = "view")]
fn picture(entry: &Entry, run: &Run) -> Option<String> {
    use crate::view::{Callbacks, Scene};
    use yew::virtual_dom::VNode;
    /// `None` where a component draws a part.
    fn texts(node: &VNode) -> Option<String> {
        match node {
            VNode::VText(text) => Some(text.text.to_string() + " "),
            VNode::VTag(tag) => tag.children().map_or(Some(String::new()), texts),
            VNode::VList(list) => list.iter().map(texts).collect(),
            _ => None,
        }
    }
    let scene =
        Scene { now: run.playhead().at, width: 920, is_still: true, callbacks: Callbacks::idle() };
    texts(&(entry.picture)(run.machine(), &scene, None))
}

#[cfg(not(feature = "view"))]
fn picture(_: &Entry, _: &Run) -> Option<String> {
    None
}

/// Each request can be made again and again, with the repairs on offer, until a limit names itself.
pub fn limits(entry: &'static Entry) -> Vec<String> {
    let mut failures = Vec::new();
    for nth in 0..entry.play.buttons.len() {
        let (mut user, mut latest) = (User::at_start(entry), None);
        for _ in 0..45 {
            latest = entry.ordinary_actions(user.run.machine()).swap_remove(nth).or(latest);
            if latest.as_ref().is_none_or(|offer| user.press(&offer.text).is_none()) {
                break;
            }
            user.transcript = "…".to_owned();
        }
        failures.append(&mut user.failures);
    }
    for field in entry.play.fields {
        let mut user = User::at_start(entry);
        let value =
            |nth: u32| if field.typed == Typed::Text { format!("k{nth}") } else { nth.to_string() };
        for action in (1..=70).filter_map(|nth| field.buttons[0].1(&value(nth)).ok()) {
            user.transcript = "…".to_owned();
            user.press(&action);
        }
        failures.append(&mut user.failures);
    }
    failures
}

/// A changed parameter replays or names each press, and changing it back restores the run.
pub fn changed_parameters(entry: &'static Entry) -> Vec<String> {
    let mut failures = Vec::new();
    for seed in 0..12 {
        let Some(mut user) = User::of(entry, &format!("{}&seed={seed:x}", entry.play.preset))
        else {
            continue;
        };
        (0..6).for_each(|_| user.press_any());
        user.failures.clear();
        let presses = history::presses(entry, &*user.run.machine_at(0), &user.run.recipe().inputs);
        let same = Recipe { inputs: Vec::new(), ..user.run.recipe().clone() };
        let (mut changed, (nth, value)) = (same.clone(), change(entry, seed));
        changed.params[nth] = value;
        let replayed = |recipe| {
            let mut run =
                entry.start(recipe).ok().filter(|run| entry.waits_for_user(run.machine()))?;
            let left_out = history::replay(entry, &mut run, &presses).left_out;
            entry.play.finish(entry, &mut run);
            Some((run, left_out))
        };
        let (again, _) = replayed(same).expect("the run has been played");
        if link::write(entry.params, &again) != link::write(entry.params, &user.run) {
            user.fail("the same presses make another run");
        }
        if let Some((run, left_out)) =
            replayed(changed).filter(|(run, _)| !run.recipe().inputs.is_empty())
        {
            let has_all = run.recipe().inputs.len() + left_out.len() >= presses.len();
            if !has_all
                || !(entry.play.outcome)(run.machine()).is_some_and(|outcome| outcome.is_final)
            {
                user.fail(&format!(
                    "with {}, a press or the sentence is missing",
                    entry.params[nth].setting(value)
                ));
            }
        }
        failures.append(&mut user.failures);
    }
    failures
}

/// A run by hand has the properties and figures of a whole run.
pub fn whole_run(entry: &'static Entry) -> Vec<String> {
    let mut user = User::at_start(entry);
    user.break_it();
    user.failures.clear();
    if !user.run.laws().iter().any(|law| entry.concerns(user.run.machine(), law.name)) {
        user.fail("the run has no property");
    }
    if entry.play.driver.is_some() && user.run.machine().figures().is_empty() {
        user.fail("the run has no figure");
    }
    let mut recipe = user.run.recipe().clone();
    entry.leave_by_hand(&mut recipe);
    if let Err(why) = entry.start(recipe) {
        user.fail(&format!("Check cannot take its parameters: {why}"));
    }
    user.failures
}

/// At most three failures of each kind.
pub fn examples(mut failures: Vec<String>) -> Vec<String> {
    let mut seen = BTreeSet::new();
    failures.sort_by_key(String::len);
    failures.retain(|failure| {
        (0..3).any(|nth| seen.insert((failure.lines().next().map(str::to_owned), nth)))
    });
    failures
}

/// All checks of one lab. Prints some presses with their sentences.
///
/// # Panics
/// When one fails.
pub fn assert_all(entry: &'static Entry) {
    let (mut failures, transcripts) = sentences(entry);
    println!("{}", Vec::from_iter(transcripts.into_iter().step_by(12)).join("\n"));
    let checks: [Check; 4] = [values, limits, changed_parameters, whole_run];
    failures.extend(checks.into_iter().flat_map(|check| check(entry)));
    assert!(failures.is_empty(), "{}: {}", entry.card.slug, examples(failures).join("\n"));
}
