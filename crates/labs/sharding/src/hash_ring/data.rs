//! Your data: a file of keys, of shards, or of both, that a person loads. It stays on the person's
//! machine; a link carries its digest alone.
//!
//! A list or a table holds keys, unless it has a column `weight` and none called `key`: then it holds
//! shards. To bring both, a file has two parts:
//!
//! ```text
//! [shards]
//! name,weight,zone
//! eu-1,3,1
//! eu-2
//! [keys]
//! user:1
//! user:2
//! ```
//!
//! Without `[keys]`, the keys are the generated ones.

use std::rc::Rc;

use kernel::Fingerprint;

use lab_kit::intake::{Fixed, Intake, Outcome, Read};
use lab_kit::{Chunk, Data, chunk};
use tables::{Choice, Table, Text, plain, text};

use super::key_file::{self, Format};
use super::keys::{Keys, LoadedKeys};
use super::members::Members;
use super::{numbers, shard_file};

pub(super) static INTAKE: Intake = Intake { reader: &READER, turns: &[], fixes };

static READER: Chunk<Read> =
    chunk!(page_read_keys: Read = |offer| offer.read(key_file::FILE_BYTES_MAX, read));

/// The contents of a loaded file.
#[derive(Clone, Debug)]
pub(super) struct Loaded {
    /// The keys, if there were any.
    pub(super) keys: Option<Keys>,
    /// The shards, if there were any.
    pub(super) members: Option<Members>,
}

fn fixes(data: &Data) -> Vec<Fixed> {
    let Ok(Loaded { keys, members }) = loaded(data) else { return Vec::new() };
    let mut fixed = Vec::from_iter(keys.as_ref().map(|keys| ("keys", Some(keys.count()))));
    if let Some(members) = members {
        fixed.extend([
            ("shards", Some(members.count())),
            ("zones", Some(members.zones())),
            ("weights", None),
        ]);
    }
    fixed
}

fn read(name: &str, text: &Text, choice: &Choice) -> Outcome {
    let Some((shards, keys)) = parts(text.as_str()) else {
        return read_if_shards(name, text, choice)
            .unwrap_or_else(|| read_keys(name, text, choice, None));
    };
    // The user's choice of columns applies only to the keys.
    let of_shards = if choice.is_verbatim { choice.clone() } else { Choice::default() };
    let shards = read_shards(&Table::of(&text.part(shards), &shard_file::WANTED, &of_shards));
    let (data, said) = match (shards, keys) {
        (Err(why), _) => (Err(format!("below [shards], {why}")), String::new()),
        (Ok((members, said)), None) => (Ok(data(name, None, Some(members))), said),
        (Ok((members, said)), Some(keys)) => {
            let keys = read_keys(name, &text.part(keys), choice, Some(members));
            let data = keys.data.map_err(|why| format!("below [keys], {why}"));
            return Outcome { data, said: [&said, " Keys: ", &keys.said].concat(), ..keys };
        }
    };
    Outcome { data, said, preview: None }
}

/// The shards, and how they were read.
fn read_shards(table: &Table) -> Result<(Members, String), String> {
    let (members, said) = shard_file::of_table(table)?;
    Ok((members, [&said, ". ", &table.tally()].concat()))
}

/// The text below `[shards]`, and the text below `[keys]`.
fn parts(all: &str) -> Option<(&str, Option<&str>)> {
    let is =
        |line: &str, title| line.trim().trim_matches([',', ';', '"']).eq_ignore_ascii_case(title);
    let all = all.trim_start();
    let below = &all[text::lines(all).next().filter(|line| is(line, "[shards]"))?.len()..];
    let mut at = 0;
    for line in text::lines(below) {
        if is(line, "[keys]") {
            return Some((&below[..at], Some(&below[at + line.len()..])));
        }
        at += line.len();
    }
    Some((below, None))
}

/// A table whose header shows that it holds shards.
fn read_if_shards(name: &str, text: &Text, choice: &Choice) -> Option<Outcome> {
    let table = Table::of(text, &shard_file::WANTED, choice);
    let header = table.header().filter(|_| choice.is_open())?;
    let has = |name| header.cells.iter().any(|cell| plain(cell) == name);
    let shards = (has("weight") && !has("key")).then(|| read_shards(&table))?;
    let said = shards.as_ref().map(|(_, said)| said.clone()).unwrap_or_default();
    // The preview offers to take keys from it instead.
    let mut preview = table.preview();
    preview.taken = vec![("keys", None)];
    let data = shards.map(|(members, _)| data(name, None, Some(members)));
    Some(Outcome { data, said, preview: Some(preview) })
}

fn read_keys(name: &str, text: &Text, choice: &Choice, members: Option<Members>) -> Outcome {
    let table = Table::of(text, &key_file::WANTED, choice);
    let (keys, said, preview) = if choice.is_verbatim {
        // Released links name keys that were read in this way.
        let is_csv = name.to_ascii_lowercase().ends_with(".csv");
        let format =
            if is_csv { Format::Csv { column: Some("key".to_owned()) } } else { Format::Lines };
        let said = "keys byte for byte, as the link has them".to_owned();
        (key_file::read(text.as_str().as_bytes(), &format), said, None)
    } else if let Some(keys) = key_file::of_log(&table) {
        let hint = ". For its hit ratios, open the CDN lab, and choose “For real” in Play";
        (keys, [key_file::LOG_SAID, hint].concat(), None)
    } else if let Err(error) = table.check() {
        return Outcome {
            data: Err(error.to_string()),
            said: table.said(),
            preview: Some(table.preview()),
        };
    } else {
        let keys = key_file::of_table(&table);
        let said = if keys.is_ok() {
            [&table.said(), ". ", &table.tally()].concat()
        } else {
            table.said()
        };
        (keys, said, Some(table.preview()))
    };
    let data = keys.map(|keys| data(name, Some(keys), members)).map_err(|bad| bad.to_string());
    Outcome { data, said, preview }
}

fn data(name: &str, keys: Option<LoadedKeys>, members: Option<Members>) -> Data {
    let empty = keys.as_ref().map(|keys| keys.empty_lines).filter(|empty| *empty > 0);
    let counts = [
        members.as_ref().map(|members| numbers::things(members.count(), "shard", "shards")),
        keys.as_ref().map(|keys| numbers::things(keys.count(), "key", "keys")),
        empty.map(|empty| numbers::things(empty, "empty line", "empty lines") + " skipped"),
    ];
    let summary = counts.into_iter().flatten().collect::<Vec<_>>().join(", ");
    let keys = keys.map(|keys| Keys::Loaded(keys.into()));
    let digest = Fingerprint::of(&(keys.as_ref().map(Keys::fingerprint), &members));
    Data { name: name.to_owned(), summary, digest, payload: Rc::new(Loaded { keys, members }) }
}

/// What was loaded.
///
/// # Errors
/// When these are the data of another lab.
pub(super) fn loaded(data: &Data) -> Result<&Loaded, String> {
    let loaded = data.payload.downcast_ref::<Loaded>();
    loaded.ok_or_else(|| format!("{} holds neither keys nor shards: load such a file", data.name))
}
