//! Events, actions and facts, with their words.

use super::model::LIVE_MAX;
use super::walk::Verdict;
use kernel::decimal::fixed;
use kernel::{Allowance, Budget, Said, Span, Tone};
use lab_kit::measure::numbers::counted;
use std::ops::Range;
use std::rc::Rc;
use text_index::DocId;

const WRITES: Budget = Budget(Budget::FIRST);
const DELETES: Budget = Budget(Budget::FIRST + 1);
const QUERIES: Budget = Budget(Budget::FIRST + 2);
const STUFFINGS: Budget = Budget(Budget::FIRST + 3);

pub const BUDGETS: &[Allowance] = &[
    Allowance { budget: WRITES, label: "new texts", limit: 1 },
    Allowance { budget: DELETES, label: "deletes", limit: 1 },
    Allowance { budget: QUERIES, label: "further queries", limit: 0 },
    Allowance { budget: STUFFINGS, label: "stuffed texts", limit: 1 },
];

kernel::worded! {
    /// What happens by itself.
    pub enum Event {
        Script = "next word or change";
        Refresh = "refresh";
        Merge = "merge";
        Search = "query";
        Walk = "move the cursors";
    }
}

/// What a user does.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// Walks the lists of the query, step by step.
    Search,
    /// Writes a further text of the collection.
    Write,
    Merge,
    Refresh,
    Delete(DocId),
    Stuff,
    /// Changes the query, and ranks its hits at once.
    Ask(Rc<str>),
    /// Writes the reader's own text.
    Add(Rc<str>),
    /// Turns from the query's lists to the whole index.
    Browse,
    /// Deletes the stuffed text.
    Unstuff,
}

impl Action {
    pub fn price(&self) -> Option<Budget> {
        match self {
            Action::Write | Action::Add(_) => Some(WRITES),
            Action::Delete(_) | Action::Unstuff => Some(DELETES),
            Action::Search | Action::Ask(_) => Some(QUERIES),
            Action::Stuff => Some(STUFFINGS),
            Action::Merge | Action::Refresh | Action::Browse => None,
        }
    }

    pub fn words(&self) -> String {
        match self {
            Action::Search => "Walk the lists".to_owned(),
            Action::Write => "Write a text".to_owned(),
            Action::Merge => "Merge all segments".to_owned(),
            Action::Refresh => "Refresh now".to_owned(),
            Action::Delete(id) => format!("Delete text {id}"),
            Action::Stuff => "Write a stuffed text".to_owned(),
            Action::Ask(query) => format!("Search for {query}"),
            Action::Add(text) => format!("Write “{text}”"),
            Action::Browse => "Show the index".to_owned(),
            Action::Unstuff => "Delete the stuffed text".to_owned(),
        }
    }

    /// As a link has it.
    pub fn text(&self) -> String {
        match self {
            Action::Search => "search".to_owned(),
            Action::Write => "write".to_owned(),
            Action::Merge => "merge".to_owned(),
            Action::Refresh => "refresh".to_owned(),
            Action::Delete(id) => format!("delete {id}"),
            Action::Stuff => "stuff".to_owned(),
            Action::Ask(query) => format!("ask {query}"),
            Action::Add(text) => format!("write {text}"),
            Action::Browse => "browse".to_owned(),
            Action::Unstuff => "unstuff".to_owned(),
        }
    }

    /// Reads what [`Action::text`] wrote.
    pub fn read(text: &str) -> Option<Action> {
        use Action::{Browse, Merge, Refresh, Search, Stuff, Unstuff, Write};
        match text.split_once(' ') {
            Some(("ask", query)) => Some(Action::Ask(query.into())),
            Some(("write", text)) => Some(Action::Add(text.into())),
            Some(("delete", id)) => id.parse().ok().map(Action::Delete),
            _ => [Search, Write, Merge, Refresh, Stuff, Browse, Unstuff]
                .into_iter()
                .find(|it| it.text() == text),
        }
    }
}

/// What a merge did.
#[derive(Clone, Debug)]
pub struct Merge {
    /// The places of the segments that it replaced.
    pub of: Range<usize>,
    /// The texts of each of them.
    pub sources: Vec<Vec<DocId>>,
    pub dropped: Vec<DocId>,
    /// Whether the query had the same hits and scores before and after.
    pub is_neutral: bool,
}

impl Merge {
    /// The number of texts that it copied.
    pub fn copied(&self) -> u32 {
        (self.sources.iter().map(Vec::len).sum::<usize>() - self.dropped.len()) as u32
    }
}

/// What the log says.
#[derive(Clone, Debug)]
pub enum Fact {
    Read {
        id: DocId,
        term: String,
    },
    /// A text, with its words if the user has typed them.
    Written(DocId, Option<Rc<str>>),
    /// A new text needs the place of this one, the oldest.
    Full(DocId),
    Deleted {
        id: DocId,
        is_marked: bool,
    },
    /// A text has become searchable, so long after it was written.
    Refreshed {
        id: DocId,
        wait: Span,
    },
    Merged(Merge),
    /// The user asks a query, or walks the lists of the latest one again.
    Asked {
        query: Rc<str>,
        is_again: bool,
    },
    /// The user has asked for a merge, or for a refresh. It may have nothing to do.
    Forced {
        is_merge: bool,
        is_idle: bool,
    },
    Looked {
        id: DocId,
        verdict: Verdict,
    },
    Ranked {
        hits: u32,
        best: Option<DocId>,
    },
}

impl Fact {
    pub fn said(&self) -> Said {
        match self {
            Fact::Read { id, term } => Said::plain(format!("the list of “{term}” gets text {id}")),
            Fact::Written(id, Some(words)) => {
                Said::mark(Tone::Plain, format!("text {id} is written: “{words}”"))
            }
            Fact::Written(id, None) => Said::mark(Tone::Plain, format!("text {id} is written")),
            Fact::Full(id) => {
                Said::mark(Tone::Wait, format!("at most {LIVE_MAX} texts: text {id} is deleted"))
            }
            Fact::Asked { query, .. } => Said::plain(format!("the query “{query}” begins")),
            Fact::Forced { is_merge, is_idle } => Said::plain(match (is_merge, is_idle) {
                (true, true) => "the index has no segment to merge",
                (true, false) => "a merge of all segments begins",
                (false, true) => "the buffer is empty, so a refresh has nothing to do",
                (false, false) => "a refresh begins before its time",
            }),
            Fact::Deleted { id, is_marked: true } => {
                Said::mark(Tone::Wait, format!("text {id} gets a delete mark"))
            }
            Fact::Deleted { id, .. } => {
                Said::mark(Tone::Wait, format!("text {id} is deleted from the buffer"))
            }
            Fact::Refreshed { id, wait } if *wait == Span::ZERO => {
                Said::plain(format!("text {id} is searchable"))
            }
            Fact::Refreshed { id, wait } => Said::plain(format!(
                "text {id} is searchable after {} s",
                fixed(wait.as_secs_f64(), 1)
            )),
            Fact::Merged(merge @ Merge { of, dropped, .. }) => {
                let from =
                    if of.len() > 1 { format!(" of {} segments", of.len()) } else { String::new() };
                match &dropped[..] {
                    [] => Said::plain(format!(
                        "a merge{from} copies {}",
                        counted(merge.copied(), "text")
                    )),
                    _ => Said::mark(Tone::Ok, format!("a merge{from} drops {}", named(dropped))),
                }
            }
            Fact::Looked { id, verdict } => Said::plain(verdict.words(*id)),
            Fact::Ranked { best: None, .. } => Said::mark(Tone::Wait, "the query finds no text"),
            Fact::Ranked { hits, best: Some(best) } => Said::mark(
                Tone::Ok,
                format!("the query finds {}, and text {best} ranks first", counted(*hits, "text")),
            ),
        }
    }
}

/// “no text”, “text 3”, “texts 3, 6”, and for many “12 texts”.
pub fn named(ids: &[DocId]) -> String {
    if ids.len() > 8 {
        return counted(ids.len() as u32, "text");
    }
    let list = ids.iter().map(DocId::to_string).collect::<Vec<_>>().join(", ");
    [["no text", "text ", "texts "][ids.len().min(2)], &list].concat()
}
