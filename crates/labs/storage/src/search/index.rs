//! The index: a buffer, segments, and the rule that chooses a merge.

use super::params::{Scoring, Settings};
use kernel::order;
use std::ops::Range;
use text_index::{Buffer, DocId, Explanation, Formula, Query, Ranking, Search, Segment, Simple};

/// An inverted index that changes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Index {
    /// The texts that no query sees yet.
    pub buffer: Buffer,
    /// The oldest first. Only neighbours are merged, so ids ascend from segment to segment.
    pub segments: Vec<Segment>,
}

/// A text that a query has found.
#[derive(Clone, Debug, PartialEq)]
pub struct Hit {
    pub id: DocId,
    /// The score under the chosen ranking.
    pub score: f64,
    /// How often the query's words and phrases occur.
    pub count: u32,
    pub bm25: Explanation,
}

impl Index {
    pub fn delete(&mut self, id: DocId) {
        if !self.buffer.delete(id) {
            self.segments.iter_mut().for_each(|segment| _ = segment.delete(id));
        }
    }

    /// Makes a segment of the buffer, and returns the ids of its texts.
    pub fn refresh(&mut self) -> Vec<DocId> {
        let ids: Vec<_> = self.buffer.docs().collect();
        let segment = self.buffer.flush();
        if !ids.is_empty() {
            self.segments.push(segment);
        }
        ids
    }

    /// The two neighbours with the fewest live texts, if there are too many segments.
    pub fn due_merge(&self, most: u8) -> Option<Range<usize>> {
        let live = |segment: &Segment| segment.docs().filter(|doc| !doc.is_deleted).count();
        let size = |first: &usize| live(&self.segments[*first]) + live(&self.segments[first + 1]);
        let pairs = self.segments.len().checked_sub(1).filter(|pairs| *pairs >= most.into())?;
        (0..pairs).min_by_key(size).map(|first| first..first + 2)
    }

    /// The mistake of a merge: these segments lose their delete marks. `text` gives the words of an id.
    pub fn forget_marks<'a>(
        &mut self,
        range: Range<usize>,
        text: impl Fn(DocId) -> &'a str,
        analyzer: Simple,
    ) {
        for segment in &mut self.segments[range] {
            let mut buffer = Buffer::default();
            segment.docs().for_each(|doc| buffer.add(doc.id, text(doc.id), &analyzer));
            *segment = buffer.flush();
        }
    }

    /// Replaces some segments by one. Returns the ids of the texts that it drops.
    pub fn merge(&mut self, range: Range<usize>) -> Vec<DocId> {
        let old: Vec<_> = self.segments.drain(range.clone()).collect();
        let new = Segment::merge(&old);
        if new.docs().next().is_some() {
            self.segments.insert(range.start, new);
        }
        marked(&old)
    }

    /// The hits of a query, the best first.
    pub fn search(&self, query: &Query, settings: &Settings) -> Vec<Hit> {
        let ranking = settings.bm25();
        let bm25 = Search::new(&self.segments, query, ranking);
        let counts = Search::new(&self.segments, query, Ranking::new(Formula::Count));
        let hit = |found: text_index::Hit| {
            let mut bm25 = bm25.explain(found.doc)?;
            if settings.ranking == Scoring::Lucene {
                scale(&mut bm25, 1.0 / (ranking.k1 + 1.0));
            }
            let score = if settings.ranking == Scoring::Count { found.score } else { bm25.score };
            Some(Hit { id: found.doc, score, count: found.score as u32, bm25 })
        };
        let hits = counts.top(usize::MAX).hits.into_iter().filter_map(hit).collect();
        order::sorted(hits, |hit| (!order::rank(hit.score), hit.id.into()))
    }
}

/// The ids of the texts with a delete mark.
pub fn marked(segments: &[Segment]) -> Vec<DocId> {
    segments.iter().flat_map(Segment::docs).filter(|doc| doc.is_deleted).map(|doc| doc.id).collect()
}

fn scale(explanation: &mut Explanation, factor: f64) {
    explanation.score *= factor;
    for part in &mut explanation.parts {
        part.tf *= factor;
        part.score *= factor;
    }
}
