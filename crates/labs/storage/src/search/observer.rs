//! The observer: what was written, deleted and refreshed, and what is wrong with a reply. It never sees the index.

use super::index::Hit;
use super::query;
use std::rc::Rc;
use text_index::{DocId, Simple};

/// A text that the engine has acknowledged.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Text {
    pub id: DocId,
    pub words: Rc<str>,
    pub is_stuffed: bool,
    /// Whether a refresh has come after it.
    pub is_refreshed: bool,
    pub is_deleted: bool,
}

/// A difference between a reply and what reading the texts finds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Difference {
    /// It matches, and waits for a refresh. That is allowed.
    NotYet,
    /// It matches, and was not found.
    Missed,
    /// It was found, and does not match.
    NoMatch,
    /// It was found after its deletion.
    Deleted,
}

/// The engine's answer to the query, with the observer's findings.
#[derive(Clone, Debug, Default)]
pub struct Reply {
    /// The best first.
    pub hits: Vec<Hit>,
    pub differences: Vec<(DocId, Difference)>,
}

impl Reply {
    /// Compares hits with what reading every text finds.
    pub fn judged(hits: Vec<Hit>, texts: &[Text], query: &str, analyzer: Simple) -> Reply {
        let query = query::parse(query, analyzer);
        let difference = |text: &Text| {
            let is_found = hits.iter().any(|hit| hit.id == text.id);
            if text.is_deleted {
                return is_found.then_some((text.id, Difference::Deleted));
            }
            let difference =
                match (query::matches(&query, &query::terms(&text.words, analyzer)), is_found) {
                    (true, false) if text.is_refreshed => Difference::Missed,
                    (true, false) => Difference::NotYet,
                    (false, true) => Difference::NoMatch,
                    _ => return None,
                };
            Some((text.id, difference))
        };
        let differences = texts.iter().filter_map(difference).collect();
        Reply { hits, differences }
    }

    pub fn hit(&self, id: DocId) -> Option<&Hit> {
        self.hits.iter().find(|hit| hit.id == id)
    }

    /// The first text with such a difference.
    pub fn first(&self, wanted: Difference) -> Option<DocId> {
        self.differences.iter().find(|(_, is)| *is == wanted).map(|(id, _)| *id)
    }

    /// The first hit with the highest count, and that with the highest BM25.
    pub fn favourites(&self) -> Option<(&Hit, &Hit)> {
        let best = |score: fn(&Hit) -> f64| {
            self.hits.iter().reduce(|best, hit| if score(hit) > score(best) { hit } else { best })
        };
        best(|hit| hit.count.into()).zip(best(|hit| hit.bm25.score))
    }
}

impl Difference {
    /// In words, for a text.
    pub fn words(self, id: DocId) -> String {
        let what = match self {
            Difference::NotYet => "matches, but waits in the buffer",
            Difference::Missed => "matches, but is not found",
            Difference::NoMatch => "is found, but does not match",
            Difference::Deleted => "was deleted, but is found",
        };
        format!("text {id} {what}")
    }
}
