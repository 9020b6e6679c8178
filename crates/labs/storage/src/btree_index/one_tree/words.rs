//! Requests, actions and facts, with their words.

use super::{GROWTH, KEY_MAX, Key, Phase, Split};
use crate::btree_index::params::POOL_PAGES_MAX;
use kernel::{Said, Tone};

/// A scan that names one key reaches so far beyond it.
const SCAN_WIDTH: Key = 30;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Request {
    Insert(Key),
    Find(Key),
    /// From the first key to the second, with both.
    Scan(Key, Key),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Action {
    Ask(Request),
    /// Inserts the key after the largest.
    Next,
    Random,
    Clear,
    Pool(u32),
    /// Gives a shrunk pool the pages of the parameter again.
    Restore,
    /// Inserts many rows with the ids of the parameter. Only the last is shown page by page.
    Grow,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Event {
    Next,
}

#[derive(Clone, Debug)]
pub(super) enum Fact {
    Began(Request),
    Read { keys: Vec<Key>, is_from_disk: bool },
    Split { split: Split, is_at_edge: bool },
    Reached(Request, Phase),
    Cleared,
    Resized(u32),
    Grew { is_random: bool },
}

fn key(text: &str) -> Option<Key> {
    text.trim().parse::<u16>().ok().map(Key::from).filter(|key| *key <= KEY_MAX)
}

/// A page as the lesson writes it.
pub(super) fn page(keys: &[Key]) -> String {
    format!("[{}]", Vec::from_iter(keys.iter().map(Key::to_string)).join(" "))
}

impl Request {
    /// The key that chooses its path.
    pub(super) fn key(self) -> Key {
        let (Request::Insert(key) | Request::Find(key) | Request::Scan(key, _)) = self;
        key
    }

    pub(super) fn words(self) -> String {
        match self {
            Request::Insert(key) => format!("Insert {key}"),
            Request::Find(key) => format!("Find {key}"),
            Request::Scan(from, to) => format!("Scan {from} to {to}"),
        }
    }

    fn scan(text: &str) -> Option<Request> {
        let Some((from, to)) = text.split_once('-') else {
            return key(text).map(|from| Request::Scan(from, KEY_MAX.min(from + SCAN_WIDTH)));
        };
        let (from, to) = (key(from)?, key(to)?);
        (from <= to).then_some(Request::Scan(from, to))
    }
}

impl Action {
    pub(super) fn words(self) -> String {
        match self {
            Action::Ask(request) => request.words(),
            Action::Next => "Insert next key".to_owned(),
            Action::Random => "Insert random key".to_owned(),
            Action::Clear => "Empty the tree".to_owned(),
            Action::Pool(pages) => format!("Give the buffer pool {pages} pages"),
            Action::Restore => "Restore the memory".to_owned(),
            Action::Grow => format!("Let the table grow by {GROWTH} rows"),
        }
    }

    /// As a link has it.
    pub(super) fn text(self) -> String {
        match self {
            Action::Ask(Request::Insert(key)) => format!("put:{key}"),
            Action::Ask(Request::Find(key)) => format!("find:{key}"),
            Action::Ask(Request::Scan(from, to)) => format!("scan:{from}-{to}"),
            Action::Next => "next".to_owned(),
            Action::Random => "random".to_owned(),
            Action::Clear => "clear".to_owned(),
            Action::Pool(pages) => format!("pool:{pages}"),
            Action::Restore => "restore".to_owned(),
            Action::Grow => "grow".to_owned(),
        }
    }

    pub(super) fn read(text: &str) -> Option<Action> {
        match text.split_once(':') {
            Some(("put", rest)) => key(rest).map(Request::Insert).map(Action::Ask),
            Some(("find", rest)) => key(rest).map(Request::Find).map(Action::Ask),
            Some(("scan", rest)) => Request::scan(rest).map(Action::Ask),
            Some(("pool", rest)) => {
                rest.parse().ok().filter(|it| (2..=POOL_PAGES_MAX).contains(it)).map(Action::Pool)
            }
            _ => [Action::Next, Action::Random, Action::Clear, Action::Restore, Action::Grow]
                .into_iter()
                .find(|it| it.text() == text),
        }
    }
}

impl Fact {
    pub(super) fn said(&self) -> Said {
        match *self {
            Fact::Began(request) => Said::plain(["a request comes: ", &request.words()].concat()),
            Fact::Read { ref keys, is_from_disk: true } => {
                Said::mark(Tone::Wait, format!("the page {} is read from disk", page(keys)))
            }
            Fact::Read { ref keys, .. } => {
                Said::plain(format!("the page {} is read in memory", page(keys)))
            }
            Fact::Split { split: Split { is_leaf, separator, .. }, .. } => {
                let page = if is_leaf { "a leaf" } else { "an inner page" };
                Said::mark(Tone::Plain, format!("{page} splits, and its parent gets {separator}"))
            }
            Fact::Reached(request, phase) => Said::plain(format!(
                "{}: {}",
                request.words(),
                match phase {
                    Phase::Overflowing => "the leaf is full",
                    Phase::Duplicate => "the key is there already",
                    Phase::NoRoom => "this tree takes no more keys",
                    _ => "done",
                }
            )),
            Fact::Cleared => {
                Said::mark(Tone::Plain, "the tree is empty: its root is its only leaf")
            }
            Fact::Grew { is_random } => {
                let order = if is_random { "random" } else { "ascending" };
                Said::mark(Tone::Plain, format!("{GROWTH} new rows come, with {order} ids"))
            }
            Fact::Resized(pages) => {
                Said::mark(Tone::Plain, format!("the buffer pool has room for {pages} pages"))
            }
        }
    }
}
