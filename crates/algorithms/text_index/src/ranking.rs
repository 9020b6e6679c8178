//! The formulas of a score.

/// How a word or phrase scores in a document. All but the first are BM25, and differ in their idf. N is the number
/// of documents, n the number of those with the word, and r is (N − n + 0.5) / (n + 0.5).
///
/// Under each formula N, n and the average length count live documents only, so a merge changes no score.
///
/// ```
/// # use text_index::{Simple, Buffer, Form, Formula, Query, Ranking, Search};
/// # let mut buffer = Buffer::default();
/// buffer.add(1, "the end", &Simple(Form::LowerCase));
/// let (segments, query) = ([buffer.flush()], Query::Phrase(vec!["the".into()]));
/// let score = |formula| Search::new(&segments, &query, Ranking::new(formula)).top(1).hits[0].score;
/// assert!(score(Formula::Okapi) < 0.0 && score(Formula::Bm25) > 0.0);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Formula {
    /// How often the word occurs.
    Count,
    /// ln(1 + r), and for a phrase the sum over its terms: Lucene's idf. Lucene itself counts deleted documents until
    /// a merge and empty ones never, rounds lengths above 40, and from version 8 on divides all scores by k₁ + 1.
    Bm25,
    /// ln r, or 10⁻⁶ where that is not positive. SQLite's `bm25()` returns the negative of this score.
    /// Where AND or NOT stands within OR, SQLite may score other words than those that match.
    Fts5,
    /// ln r. It is negative for a word in more than half of the documents.
    Okapi,
    /// ln r, or where that is negative, a quarter of its mean over all terms: `BM25Okapi` of Python's rank_bm25.
    RankBm25,
}

/// A formula with its parameters.
///
/// ```
/// # use text_index::{Formula, Ranking};
/// let without_lengths = Ranking { b: 0.0, ..Ranking::new(Formula::Bm25) };
/// assert_eq!(without_lengths.k1, 1.2);
/// ```
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ranking {
    /// The formula.
    pub formula: Formula,
    /// How much repeats of a word count, from 0 for not at all.
    pub k1: f64,
    /// How much a document's length counts against it, from 0 to 1.
    pub b: f64,
}

impl Ranking {
    /// The formula with k₁ = 1.2 and b = 0.75, as in Lucene and FTS5. For rank_bm25, k₁ is its 1.5.
    /// See [`Ranking`] for an example.
    pub const fn new(formula: Formula) -> Ranking {
        let k1 = if matches!(formula, Formula::RankBm25) { 1.5 } else { 1.2 };
        Ranking { formula, k1, b: 0.75 }
    }

    /// The factor for a word's frequency in a document.
    #[inline]
    pub(crate) fn tf(&self, frequency: u32, length: u32, average_length: f64) -> f64 {
        let (Ranking { formula, k1, b }, frequency) = (*self, f64::from(frequency));
        if formula == Formula::Count {
            return frequency;
        }
        frequency * (k1 + 1.0)
            / (frequency + k1 * (1.0 - b + b * f64::from(length) / average_length))
    }
}

/// ln(`offset` + r), for a word that `with` of `docs` documents have.
pub(crate) fn idf(offset: f64, docs: u32, with: u32) -> f64 {
    libm::log(offset + (f64::from(docs - with) + 0.5) / (f64::from(with) + 0.5))
}
