//! Full-text search: an inverted index in immutable segments, Boolean and phrase queries, and BM25.
//!
//! An [`Analyzer`] turns text into terms. A [`Buffer`] collects documents and becomes a [`Segment`]. A
//! [`Search`] runs a [`Query`] over segments, and scores its hits by a [`Ranking`]. All of it is
//! deterministic, and the same on every platform.
//!
//! ```
//! use text_index::{Buffer, Form, Formula, Query, Ranking, Search, Unicode};
//!
//! let analyzer = Unicode(Form::Stemmed);
//! let mut buffer = Buffer::default();
//! buffer.add(1, "The café opens at nine.", &analyzer);
//! buffer.add(2, "Two cafés have closed.", &analyzer);
//! let segments = [buffer.flush()];
//!
//! let query = Query::parse("cafe NOT close", &analyzer)?;
//! let results = Search::new(&segments, &query, Ranking::new(Formula::Bm25)).top(10);
//! assert_eq!((results.total, results.hits[0].doc), (1, 1));
//! # Ok::<(), text_index::QueryError>(())
//! ```

mod analysis;
mod buffer;
mod dictionary;
mod letters;
mod marks;
mod matcher;
mod phrase;
mod postings;
mod prose;
mod query;
mod ranking;
mod search;
mod segment;
mod simple;
mod unicode;
mod varint;
mod vocabulary;

pub use analysis::{Analyzer, Form};
pub use buffer::Buffer;
pub use marks::{is_mark, phrase_end};
pub use prose::Prose;
pub use query::{Query, QueryError};
pub use ranking::{Formula, Ranking};
pub use search::{Explanation, Hit, Part, Results, Search};
pub use segment::{Doc, DocId, Posting, Segment};
pub use simple::Simple;
pub use unicode::Unicode;
