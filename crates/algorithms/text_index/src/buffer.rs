//! The write buffer.

use std::ops::Range;

use kernel::order;

use crate::analysis::Analyzer;
use crate::marks;
use crate::segment::{Builder, DocId, Segment};
use crate::vocabulary::Vocabulary;

/// Documents that are written, and cannot be found until a flush. It needs four bytes for each word, and
/// twelve during the flush.
///
/// ```
/// # use text_index::{Simple, Buffer, Form};
/// let mut buffer = Buffer::default();
/// buffer.add(2, "cold soup", &Simple(Form::LowerCase));
/// buffer.add(1, "hot soup", &Simple(Form::LowerCase));
/// assert!(buffer.docs().eq([2, 1]));
///
/// assert!(buffer.delete(2));
/// assert!(buffer.flush().terms().eq(["hot", "soup"]));
/// assert_eq!(buffer, Buffer::default());
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Buffer {
    vocabulary: Vocabulary,
    /// The words of all documents, as numbers of terms.
    words: Vec<u32>,
    /// Each document with its part of `words`.
    docs: Vec<(DocId, Range<usize>)>,
}

impl Buffer {
    /// Adds a document. Of several with one id, the flush keeps the last. A version that was flushed before stays
    /// live until [`Segment::delete`] marks it.
    ///
    /// ```
    /// # use text_index::{Simple, Buffer, Form};
    /// let mut buffer = Buffer::default();
    /// buffer.add(7, "old", &Simple(Form::LowerCase));
    /// buffer.add(7, "new", &Simple(Form::LowerCase));
    /// assert!(buffer.flush().terms().eq(["new"]));
    /// ```
    pub fn add(&mut self, id: DocId, text: &str, analyzer: &dyn Analyzer) {
        let start = self.words.len();
        analyzer.analyze(text, &mut |term, _| self.words.push(self.vocabulary.number(term)));
        self.docs.push((id, start..self.words.len()));
    }

    /// Drops a document, and says whether it was here. It reads all ids of the buffer.
    /// See [`Buffer`] for an example.
    pub fn delete(&mut self, id: DocId) -> bool {
        let before = self.docs.len();
        self.docs.retain(|doc| doc.0 != id);
        self.docs.len() < before
    }

    /// The id of each added document, in the order of arrival. See [`Buffer`] for an example.
    pub fn docs(&self) -> impl Iterator<Item = DocId> {
        self.docs.iter().map(|doc| doc.0)
    }

    /// Moves all documents into a new segment. See [`Buffer`] for an example.
    pub fn flush(&mut self) -> Segment {
        let Buffer { vocabulary: Vocabulary { terms, .. }, words, docs } = std::mem::take(self);
        let mut docs = order::sorted(docs, |doc| (doc.0.into(), 0));
        // The sort is stable, so the last version of an id comes last.
        docs.reverse();
        docs.dedup_by_key(|doc| doc.0);
        docs.reverse();

        // A counting sort by term. It is stable, so documents and positions ascend within each term.
        let mut ranges = vec![0..0; terms.len()];
        for &term in docs.iter().flat_map(|doc| &words[doc.1.clone()]) {
            ranges[term as usize].end += 1;
        }
        let mut total = 0;
        for range in &mut ranges {
            (*range, total) = (total..total, total + range.end);
        }
        let surpluses: Vec<_> =
            (0..terms.len()).map(|nth| marks::surplus(terms.get(nth))).collect();
        let (mut builder, mut occurrences) = (Builder::default(), vec![(0, 0); total]);
        for (id, part) in docs {
            let surplus = words[part.clone()].iter().map(|&term| surpluses[term as usize]).sum();
            let doc = builder.add_doc(id, (part.len() as u32).saturating_sub(surplus));
            for (position, &term) in (0..).zip(&words[part]) {
                let range = &mut ranges[term as usize];
                occurrences[range.end] = (doc, position);
                range.end += 1;
            }
        }

        for term in terms.order() {
            for posting in occurrences[ranges[term].clone()].chunk_by(|a, b| a.0 == b.0) {
                builder.writer.add(posting[0].0, posting.iter().map(|occurrence| occurrence.1));
            }
            builder.end_term(terms.get(term));
        }
        builder.finish()
    }
}
