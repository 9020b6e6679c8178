//! The parameters.

use super::collection::{Collection, Operator};
use kernel::Range::{Linear, Switch};
use kernel::Span;
use text_index::{Form, Formula, Ranking, Simple};

kernel::choices! {
    /// The formula that orders the hits.
    pub enum Scoring {
        Bm25 = "bm25",
        Count = "count",
        Lucene = "lucene",
        Fts5 = "fts5",
        RankBm25 = "rank-bm25",
    }
}

kernel::choices! {
    /// The form in which a word enters the index.
    pub enum Words {
        AsWritten = "as-written",
        LowerCase = "lower-case",
        Stemmed = "stemmed",
    }
}

kernel::choices! {
    /// A rule that is left out.
    pub enum Mistake {
        None = "none",
        RawQuery = "raw-query",
        NoPositions = "no-positions",
        MergeForgetsMarks = "merge-forgets-marks",
        NegativeIdf = "negative-idf",
    }
}

kernel::params! {
    /// Texts, a query, and the settings of the index.
    #[derive(Clone, Debug, PartialEq)]
    pub struct Settings {
        /// The texts that the run writes. The changing menu also deletes texts. The last three are published examples.
        major texts: Collection = 0, Collection::RANGE, "Texts",
            labels: &["a menu", "a stuffed menu", "a changing menu", "Shakespeare’s plays", "windy London",
                "Elasticsearch’s example"];
        /// What the first query asks for: both words, either word, the first without the second, or both side by side.
        major operator: Operator = 0, Operator::RANGE, "Operator",
            labels: &["AND", "OR", "NOT", "phrase"];
        /// What orders the hits: BM25 as in Elasticsearch, a plain count of matches, or the BM25 of another product.
        major ranking: Scoring = 0, Scoring::RANGE, "Ranking",
            labels: &["BM25", "count of matches", "Lucene", "SQLite FTS5", "the library rank_bm25"];
        /// What the analyzer does to each word. Stemming also cuts off English endings.
        major words: Words = Words::LowerCase as i64, Words::RANGE, "Analyzer",
            labels: &["as written", "lower case", "stemmed"];
        /// How often the buffer of new texts becomes a segment that queries see. At 0, each write does that at once.
        major refresh: Span = 0, Linear(0, 10_000), "Refresh interval", "ms",
            zero: "a refresh at each write";
        /// How many segments may stay. With more, the two neighbours with the fewest live texts are merged.
        minor segments: u8 = 1, Linear(1, 4), "Segments at most";
        /// How much the repeats of a word count in BM25, in hundredths. At 0, one match is as good as many.
        minor k1: u16 = 120, Linear(0, 300), "Term saturation, k₁", "/ 100";
        /// How much its length counts against a text in BM25, in hundredths.
        minor b: u8 = 75, Linear(0, 100), "Length normalisation, b", "/ 100";
        /// How many of the texts the run writes by itself, at most.
        minor writes: u8 = 30, Linear(1, 80), "Writes at most";
        /// A rule that the search engine leaves out.
        minor mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "query is not analyzed", "positions are ignored", "merge forgets deletions",
                "negative idf"];
        /// The first texts are in the index from the start, and only you write and search.
        hidden by_hand: bool = 0, Switch, "By hand";
    }
}

impl Settings {
    /// The analyzer of the texts.
    pub fn analyzer(&self) -> Simple {
        Simple(match self.words {
            Words::AsWritten => Form::AsWritten,
            Words::LowerCase => Form::LowerCase,
            Words::Stemmed => Form::Stemmed,
        })
    }

    /// The form of BM25. Under a plain count it is only shown.
    pub fn bm25(&self) -> Ranking {
        let formula = match self.ranking {
            _ if self.mistake == Mistake::NegativeIdf => Formula::Okapi,
            Scoring::Bm25 | Scoring::Count | Scoring::Lucene => Formula::Bm25,
            Scoring::Fts5 => Formula::Fts5,
            Scoring::RankBm25 => Formula::RankBm25,
        };
        Ranking { formula, k1: f64::from(self.k1) / 100.0, b: f64::from(self.b) / 100.0 }
    }

    /// Whether a change waits for the next refresh.
    pub fn is_buffered(&self) -> bool {
        self.refresh > Span::ZERO
    }
}
