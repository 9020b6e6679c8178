//! The first two steps of *Play*: insert a key, then let the tree outgrow its memory.

use super::words::{Action, Fact, Request};
use super::{GROWTH, KEY_MAX, KEYS_MAX, Key, OneTree, Phase, State, Trip};
use crate::btree_index::action::Which;
use crate::btree_index::model::IndexPages;
use crate::words::all_of;
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::counted;
use lab_kit::play::{AnyDriver, Field, Outcome, Play, Script, Typed, facts, frame};

/// The pool that *Break it* leaves to the four tables: hardly more than the way down to a row.
const BROKEN_POOL: u32 = 6;

pub const PLAY: Play = Play {
    preset: "small-pool",
    script: Some("four-keys"),
    param: "pool",
    by_hand_params: &["split", "pool", "fill", "key"],
    driver: Some(AnyDriver::of::<OneTree>()),
    buttons: &["next|insert:100", "random|look-up:recent"],
    fields: &[Field {
        label: "Your key",
        example: "42",
        typed: Typed::Numbers,
        buttons: &[
            ("Insert", |key| action("put:", key)),
            ("Find", |key| action("find:", key)),
            ("Scan", |keys| action("scan:", range(keys).as_deref().unwrap_or(keys))),
        ],
    }],
    outcome,
    refusal,
    fault,
    repair: "restore",
    tested: crate::btree_index::story::TESTED,
    ..Play::NONE
};

fn action(verb: &str, value: &str) -> Result<String, String> {
    let action = Action::read(&[verb, value].concat()).map(Action::text);
    let range = "Scan also takes a range, such as 20-60.";
    action.ok_or_else(|| {
        format!("Type a whole number from 0 to {KEY_MAX}, or several with commas. {range}")
    })
}

/// A range as an action has it, however it was typed.
fn range(text: &str) -> Option<String> {
    ["...", "..", "-", "~", "to", ",", " "].into_iter().find_map(|between| {
        let (from, to) = text.split_once(between)?;
        let (a, b): (u16, u16) = (from.trim().parse().ok()?, to.trim().parse().ok()?);
        // “1,000” is one number.
        let is_grouped = matches!(between, "," | " ") && to.len() == 3 && to.starts_with('0');
        (!is_grouped).then(|| format!("{}-{}", a.min(b), a.max(b)))
    })
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let state = frame::<OneTree>(machine)?.state;
    Some(match Action::read(action)? {
        _ if state.trip.as_ref().is_some_and(|trip| !trip.is_over()) => {
            "The tree takes one request at a time. Wait for the result of this one.".to_owned()
        }
        Action::Next if state.next_key() > KEY_MAX => format!(
            "The tree has {KEY_MAX}, the largest key here. Insert a smaller key, or press “Start again”."
        ),
        Action::Grow => format!(
            "This picture has no room for {GROWTH} more rows. Press “Empty the tree” first."
        ),
        Action::Pool(_) | Action::Restore => {
            format!("The memory has {} pages already.", state.pool.room())
        }
        _ => return None,
    })
}

/// The table grows. A tree whose picture has no room for that is emptied first.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    if script.act(&Action::Grow.text()).is_some() {
        return Some(Action::Grow.words());
    }
    script.act(&Action::Clear.text())?;
    script.act(&Action::Grow.text())?;
    Some(format!("Empty the table, and let it grow by {GROWTH} rows"))
}

fn plain_fault(
    _: &IndexPages,
    state: &crate::btree_index::model::State,
) -> Option<crate::btree_index::action::Action> {
    if state.tables[0].pool.room() > BROKEN_POOL {
        return Some(crate::btree_index::action::Action::Pool(BROKEN_POOL));
    }
    (state.rows() > 0).then_some(crate::btree_index::action::Action::LookUp(Which::Any))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<OneTree>(machine)?;
    let Some(trip) = &frame.state.trip else {
        return Some(Outcome::of_change(&facts(&frame).next()?.said(), "Insert a key."));
    };
    let before = facts(&frame).skip_while(|fact| !matches!(fact, Fact::Began(_))).nth(1);
    let outcome = match before {
        Some(fact @ Fact::Grew { .. }) if trip.is_over() => grown(frame.state, trip, fact),
        _ => of_trip(frame.state, trip),
    };
    Some(outcome.marking(trip.request.words()))
}

/// What the last of many new rows has cost.
fn grown(state: &State, trip: &Trip, growth: &Fact) -> Outcome {
    let (room, pages, key) = (state.pool.room(), state.tree.pages(), trip.request.key());
    let (tone, text) = match (trip.from_disk.is_empty(), room < pages) {
        (false, _) => slowed(state, trip),
        (true, true) => (
            Tone::Ok,
            format!(
                "Only {room} of {pages} pages fit in memory, but the path of key {key} was among them: no read from disk."
            ),
        ),
        (true, false) => (
            Tone::Ok,
            format!(
                "All {pages} pages still fit in memory, so key {key} needed no read from disk."
            ),
        ),
    };
    Outcome::new(tone, &format!("{}. {text}", growth.said().text))
}

fn of_trip(state: &State, trip: &Trip) -> Outcome {
    let key = trip.request.key();
    let (tone, text) = match trip.phase {
        Phase::Reading | Phase::Overflowing => {
            return Outcome::pending(&format!("The keys in each page lead {key} to its leaf."));
        }
        Phase::Duplicate => (
            Tone::Wait,
            format!(
                "Key {key} was not inserted, because its leaf has it already. A primary key is unique."
            ),
        ),
        Phase::NoRoom => (
            Tone::Wait,
            format!(
                "Key {key} was not inserted, because this picture ends at {KEYS_MAX} keys. Press “Start again” to insert more."
            ),
        ),
        _ if !trip.from_disk.is_empty() => slowed(state, trip),
        Phase::Answered => (Tone::Ok, answered(state, trip)),
        Phase::Inserted | Phase::Shared => (Tone::Ok, inserted(state, trip)),
    };
    Outcome::new(tone, &text)
}

fn inserted(state: &State, trip: &Trip) -> String {
    let key = trip.request.key();
    let Some((leaf, top)) = trip.splits.first().zip(trip.splits.last()) else {
        let how = match trip.phase {
            Phase::Shared => {
                "Its leaf was full, and passed keys to a neighbour instead of splitting."
            }
            _ if state.keys.last() == Some(&key) && state.tree.height() > 1 => {
                "It is the largest key, so it went to the last leaf, which had room."
            }
            _ => "Its leaf had room, so no other page changed.",
        };
        return format!("Key {key} is inserted. {how}");
    };
    let (copied, moved) = (leaf.separator, top.separator);
    let then = match (top.is_leaf, top.is_root) {
        (true, false) => format!("The parent got a copy of {copied}, which leads to the new leaf."),
        (true, true) => {
            format!("A new root got a copy of {copied}, so the tree is one level higher.")
        }
        (false, true) => {
            format!(
                "The root split too: {moved} moved up into a new root, and the tree is one level higher."
            )
        }
        (false, false) => {
            format!("Its parent was full and split too, so {moved} moved further up.")
        }
    };
    format!("Key {key} is inserted. Its leaf was full, and split. {then}")
}

/// What a request has found or done.
fn result(state: &State, request: Request) -> String {
    match request {
        Request::Insert(key) => format!("Key {key} is inserted"),
        Request::Find(key) if state.has(key) => format!("Key {key} is found"),
        Request::Find(key) => format!("Key {key} is not in the tree"),
        Request::Scan(from, to) => {
            let keys = Vec::from_iter(state.range(from, to).iter().map(Key::to_string));
            let keys = if keys.is_empty() { "no key".to_owned() } else { all_of(&keys) };
            format!("The scan from {from} to {to} found {keys}")
        }
    }
}

fn answered(state: &State, trip: &Trip) -> String {
    let (result, height) = (result(state, trip.request), usize::from(state.tree.height()));
    match (trip.request, trip.read - height) {
        (Request::Scan(..), 0) => {
            format!("{result}. The scan went down once, and needed only one leaf.")
        }
        (Request::Scan(..), links) => {
            let links = counted(links as u32, "link");
            format!(
                "{result}. The scan went down once, and then followed {links} from leaf to leaf."
            )
        }
        _ => {
            let pages = counted(state.tree.pages(), "page");
            format!("{result}. The lookup read {height} of {pages}: one on each level.")
        }
    }
}

fn slowed(state: &State, trip: &Trip) -> (Tone, String) {
    let (room, pages) = (state.pool.room(), state.tree.pages());
    let (tone, why) = match room < pages {
        true => (Tone::Lost, format!("only {room} of {pages} pages fit in memory")),
        false => (
            Tone::Wait,
            format!(
                "the memory was smaller before. All {pages} pages fit now, so each page is read only once"
            ),
        ),
    };
    let written = match trip.to_disk.len() {
        0 => String::new(),
        pages => [" and ", &counted(pages as u32, "write")].concat(),
    };
    let (result, reads) =
        (result(state, trip.request), counted(trip.from_disk.len() as u32, "slow read"));
    (tone, format!("{result}. That took {reads} from disk{written}, because {why}."))
}
