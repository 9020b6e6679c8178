//! Segments: what they hold, their delete marks, and their merge.

use std::sync::Arc;

use kernel::order;

use crate::dictionary::{Dictionary, Entry};
use crate::postings::{Cursor, END, Writer};

/// The caller's name for a document. Of all documents with one id, at most one may be live.
///
/// ```
/// # use text_index::{Simple, Buffer, DocId, Form};
/// let id: DocId = 4711;
/// Buffer::default().add(id, "ramen", &Simple(Form::LowerCase));
/// ```
pub type DocId = u32;

/// An inverted index of some documents. Only its delete marks ever change, so clones share all the rest.
///
/// ```
/// # use text_index::{Simple, Buffer, Form};
/// let mut buffer = Buffer::default();
/// buffer.add(7, "to be or not to be", &Simple(Form::LowerCase));
/// let segment = buffer.flush();
/// assert!(segment.terms().eq(["be", "not", "or", "to"]));
/// ```
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Segment {
    pub(crate) content: Arc<Content>,
    /// A bit for each document.
    marks: Vec<u64>,
    pub(crate) live_docs: u32,
    /// The sum of the lengths of the live documents.
    pub(crate) live_length: u64,
}

/// What never changes in a segment. Documents are numbered in the order of their ids.
#[derive(Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Content {
    pub ids: Vec<DocId>,
    pub lengths: Vec<u32>,
    dictionary: Dictionary,
}

/// A document of a segment.
///
/// ```
/// # use text_index::{Simple, Buffer, Doc, Form};
/// # let mut buffer = Buffer::default();
/// buffer.add(7, "to be", &Simple(Form::LowerCase));
/// assert!(buffer.flush().docs().eq([Doc { id: 7, length: 2, is_deleted: false }]));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Doc {
    /// Its id.
    pub id: DocId,
    /// Its length in terms.
    pub length: u32,
    /// Whether it has a delete mark.
    pub is_deleted: bool,
}

/// The occurrences of a term in one document.
///
/// ```
/// # use text_index::{Simple, Buffer, Form, Posting};
/// # let mut buffer = Buffer::default();
/// buffer.add(7, "to be or not to be", &Simple(Form::LowerCase));
/// assert!(buffer.flush().postings("be").eq([Posting { doc: 7, positions: vec![1, 5], is_deleted: false }]));
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Posting {
    /// The document.
    pub doc: DocId,
    /// Where the term stands among the document's terms, from 0.
    pub positions: Vec<u32>,
    /// Whether the document has a delete mark.
    pub is_deleted: bool,
}

impl Segment {
    /// Its documents, by id. See [`Doc`] for an example.
    pub fn docs(&self) -> impl Iterator<Item = Doc> {
        let Content { ids, lengths, .. } = &*self.content;
        let doc = |(doc, (&id, &length))| Doc { id, length, is_deleted: self.is_deleted(doc) };
        (0..).zip(ids.iter().zip(lengths)).map(doc)
    }

    /// Its terms, in the order of their bytes. See [`Segment`] for an example.
    pub fn terms(&self) -> impl Iterator<Item = &str> {
        self.content.dictionary.entries().map(|entry| entry.term)
    }

    /// A term's postings, by id. See [`Posting`] for an example.
    pub fn postings<'a>(&'a self, term: &str) -> impl Iterator<Item = Posting> + use<'a> {
        let mut cursor = Cursor::new(self.entry(term).list);
        std::iter::from_fn(move || {
            let doc = Some(cursor.doc).filter(|doc| *doc != END)?;
            let (positions, is_deleted) = (cursor.positions().collect(), self.is_deleted(doc));
            cursor.seek(doc + 1);
            Some(Posting { doc: self.content.ids[doc as usize], positions, is_deleted })
        })
    }

    /// Marks a document as deleted, and says whether it was live here. Its postings stay until a merge.
    ///
    /// ```
    /// # use text_index::{Simple, Buffer, Form};
    /// # let mut buffer = Buffer::default();
    /// buffer.add(7, "ramen", &Simple(Form::LowerCase));
    /// let mut segment = buffer.flush();
    /// assert!(segment.delete(7) && !segment.delete(7));
    /// assert!(segment.postings("ramen").all(|posting| posting.is_deleted));
    /// ```
    pub fn delete(&mut self, id: DocId) -> bool {
        let Some(doc) = self.live_doc(id) else { return false };
        self.marks[doc as usize / 64] |= 1 << (doc % 64);
        self.live_docs -= 1;
        self.live_length -= u64::from(self.content.lengths[doc as usize]);
        true
    }

    /// One segment with the live documents of all. It equals the segment that a buffer makes of them.
    ///
    /// ```
    /// # use text_index::{Simple, Buffer, Form, Segment};
    /// # let (mut buffer, analyzer) = (Buffer::default(), Simple(Form::LowerCase));
    /// let mut segments = [(1, "hot soup"), (2, "cold soup")].map(|(id, text)| {
    ///     buffer.add(id, text, &analyzer);
    ///     buffer.flush()
    /// });
    /// segments[0].delete(1);
    /// assert!(Segment::merge(&segments).terms().eq(["cold", "soup"]));
    /// ```
    pub fn merge(segments: &[Segment]) -> Segment {
        let mut builder = Builder::default();
        let numbers = renumber(segments, &mut builder);
        // The lists of a term, each on its next live document, with that document's new number.
        let mut cursors: Vec<(u32, usize, Cursor<'_>)> = Vec::new();
        let next_live = |cursor: &mut Cursor<'_>, segment: usize| {
            while cursor.doc != END && numbers[segment][cursor.doc as usize] == END {
                cursor.seek(cursor.doc + 1);
            }
            numbers[segment].get(cursor.doc as usize).copied().unwrap_or(END)
        };
        each_term(segments, &mut |term, holders| {
            cursors.clear();
            for &(segment, entry) in holders {
                let mut cursor = Cursor::new(entry.list);
                cursors.push((next_live(&mut cursor, segment), segment, cursor));
            }
            while let Some((number, segment, cursor)) =
                cursors.iter_mut().filter(|it| it.0 != END).min_by_key(|it| it.0)
            {
                builder.writer.add(*number, cursor.positions());
                cursor.seek(cursor.doc + 1);
                *number = next_live(cursor, *segment);
            }
            builder.end_term(term);
        });
        builder.finish()
    }

    /// The size of its terms, postings, ids, lengths and marks.
    ///
    /// ```
    /// # use text_index::{Simple, Buffer, Form};
    /// # let mut buffer = Buffer::default();
    /// let text = "ramen ".repeat(1000);
    /// buffer.add(7, &text, &Simple(Form::LowerCase));
    /// assert!(buffer.flush().bytes() < text.len() / 5);
    /// ```
    pub fn bytes(&self) -> usize {
        let Content { ids, lengths, dictionary } = &*self.content;
        let docs = size_of_val(&**ids) + size_of_val(&**lengths) + size_of_val(&*self.marks);
        docs + dictionary.bytes()
    }

    fn unmarked(content: Arc<Content>) -> Segment {
        Segment {
            marks: vec![0; content.ids.len().div_ceil(64)],
            live_docs: content.ids.len() as u32,
            live_length: content.lengths.iter().copied().map(u64::from).sum(),
            content,
        }
    }

    pub(crate) fn is_deleted(&self, doc: u32) -> bool {
        self.marks[doc as usize / 64] >> (doc % 64) & 1 == 1
    }

    /// The number of the live document with this id.
    pub(crate) fn live_doc(&self, id: DocId) -> Option<u32> {
        let ids = &self.content.ids;
        let same =
            (ids.partition_point(|it| *it < id)..ids.len()).take_while(|doc| ids[*doc] == id);
        same.map(|doc| doc as u32).find(|doc| !self.is_deleted(*doc))
    }

    pub(crate) fn entry(&self, term: &str) -> Entry<'_> {
        self.content.dictionary.get(term)
    }

    /// How many of a term's documents are live.
    pub(crate) fn live_docs_of(&self, entry: Entry<'_>) -> u32 {
        let has_marks = (self.live_docs as usize) < self.content.ids.len();
        if has_marks { self.live_docs_in(entry.list) } else { entry.docs }
    }

    /// How many documents of a list are live.
    pub(crate) fn live_docs_in(&self, list: &[u8]) -> u32 {
        let (mut cursor, mut docs) = (Cursor::new(list), 0);
        while cursor.doc != END {
            docs += u32::from(!self.is_deleted(cursor.doc));
            cursor.seek(cursor.doc + 1);
        }
        docs
    }
}

/// Adds the live documents to a builder. Returns the new number of each segment's documents, [`END`] if deleted.
fn renumber(segments: &[Segment], builder: &mut Builder) -> Vec<Vec<u32>> {
    let (mut numbers, mut live) = (Vec::new(), Vec::new());
    for (nth, segment) in (0..).zip(segments) {
        numbers.push(vec![END; segment.content.ids.len()]);
        let docs = (0..).zip(segment.docs()).filter(|(_, doc)| !doc.is_deleted);
        live.extend(docs.map(|(number, doc)| (u64::from(doc.id), nth, number)));
    }
    order::places(&mut live);
    for (id, nth, doc) in live {
        let (nth, doc) = (nth as usize, doc as usize);
        numbers[nth][doc] = builder.add_doc(id as DocId, segments[nth].content.lengths[doc]);
    }
    numbers
}

/// The number of a segment that has a term, and its entry there.
type Holder<'a> = (usize, Entry<'a>);

/// Visits each term of any segment once, in order.
pub(crate) fn each_term<'a>(segments: &'a [Segment], visit: &mut dyn FnMut(&str, &[Holder<'a>])) {
    let mut entries: Vec<_> =
        segments.iter().map(|it| it.content.dictionary.entries().peekable()).collect();
    let mut holders = Vec::new();
    while let Some(least) = entries.iter_mut().filter_map(|it| Some(it.peek()?.term)).min() {
        holders.clear();
        for (segment, entries) in entries.iter_mut().enumerate() {
            holders
                .extend(entries.next_if(|entry| entry.term == least).map(|entry| (segment, entry)));
        }
        visit(least, &holders);
    }
}

/// Builds a segment. It takes documents in the order of their ids, and terms in order.
#[derive(Default)]
pub(crate) struct Builder {
    content: Content,
    /// It takes the postings of the next term.
    pub writer: Writer,
}

impl Builder {
    /// Adds a document, and returns its number.
    pub fn add_doc(&mut self, id: DocId, length: u32) -> u32 {
        self.content.ids.push(id);
        self.content.lengths.push(length);
        self.content.ids.len() as u32 - 1
    }

    /// Stores the writer's postings under a term. A term without postings is dropped.
    pub fn end_term(&mut self, term: &str) {
        self.writer.end_list(|list, docs| {
            if docs > 0 {
                self.content.dictionary.push(Entry { term, list, docs });
            }
        });
    }

    pub fn finish(mut self) -> Segment {
        self.content.dictionary.shrink_to_fit();
        Segment::unmarked(Arc::new(self.content))
    }
}
