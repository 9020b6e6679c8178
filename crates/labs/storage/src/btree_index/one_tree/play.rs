//! The three steps of *Play*: insert a key, let the tree outgrow its memory, and ask whether an insert needs the disk.

use super::words::{Action, Request};
use super::{KEY_MAX, KEYS_MAX, Key, OneTree, PAGE_KEYS, Phase, State, Trip};
use crate::btree_index::action::Which;
use crate::btree_index::model::IndexPages;
use crate::words::all_of;
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::counted;
use lab_kit::play::{AnyDriver, Field, Outcome, Play, Script, Typed, facts, frame};

/// The pool that *Break it* leaves: hardly more than the way down to a row.
const BROKEN_POOL: u32 = 6;

pub const PLAY: Play = Play {
    preset: "one-tree",
    script: Some("four-keys"),
    param: "pool",
    by_hand_params: &["split", "pool", "fill"],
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
        Action::Pool(_) | Action::Restore => {
            format!("The memory has {} pages already.", state.pool.room())
        }
        _ => return None,
    })
}

fn state<'a>(script: &'a Script) -> Option<&'a State> {
    script.frame::<OneTree>().map(|frame| frame.state)
}

/// Memory keeps one path and two more pages. Then a key comes whose leaf is on disk.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    let play = |script: &mut Script, action: Action| {
        script.act(&action.text())?;
        script.settle()
    };
    script.settle()?;
    let room = |state: &State| u32::from(state.tree.height()) + 2;
    let mut added = Vec::new();
    while state(script).is_some_and(|it| it.tree.pages() <= room(it)) {
        play(script, Action::Next).or_else(|| play(script, Action::Random))?;
        added.push(state(script)?.trip.as_ref()?.request.key());
    }
    let room = room(state(script)?);
    let shrinks = state(script)?.pool.room() > room;
    if shrinks {
        play(script, Action::Pool(room))?;
    }
    let state = state(script)?;
    let is_on_disk = |key: &Key| state.is_on_disk(state.tree.leaf_of(*key));
    // A split would distract from the disk.
    let would_split = |key: &Key| state.keys_of(state.tree.leaf_of(*key)).len() == PAGE_KEYS;
    let free = state.free_keys().into_iter().rev().filter(is_on_disk).min_by_key(would_split);
    let request = match free.filter(|_| !state.is_full()) {
        Some(key) => Request::Insert(key),
        None => Request::Find(state.keys.iter().copied().find(is_on_disk)?),
    };
    script.act(&Action::Ask(request).text())?;
    let grow = match added[..] {
        [] => None,
        [key] => Some(format!("insert {key}")),
        _ => Some(format!("insert {} more keys", added.len())),
    };
    let mut moves = Vec::from_iter(grow);
    moves.extend(shrinks.then(|| format!("shrink the memory to {room} pages")));
    let then = if moves.is_empty() { "" } else { "then " };
    let why = if shrinks { "" } else { ", whose leaf is on disk" };
    moves.push([then, &request.words().to_lowercase(), why].concat());
    let mut label = moves.join(", ");
    label[..1].make_ascii_uppercase();
    Some(label)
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
    Some(of_trip(frame.state, trip).marking(trip.request.words()))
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
                "The largest key always goes to the last leaf, so ascending keys need few pages in memory."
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
