//! A query over all segments: the best hits, and the reasons for a score.

use std::borrow::Cow;

use kernel::order::{self, Place};

use crate::matcher::{Matcher, each_phrase};
use crate::phrase;
use crate::postings::END;
use crate::query::Query;
use crate::ranking::{Formula, Ranking, idf};
use crate::segment::{DocId, Segment, each_term};

/// A query, with the statistics that its scores need.
///
/// ```
/// # use text_index::{Simple, Buffer, Form, Formula, Query, Ranking, Search};
/// # let (mut buffer, analyzer) = (Buffer::default(), Simple(Form::LowerCase));
/// buffer.add(1, "tea", &analyzer);
/// buffer.add(2, "tea for two, and two for tea", &analyzer);
/// let (segments, query) = ([buffer.flush()], Query::parse("tea", &analyzer)?);
/// let search = Search::new(&segments, &query, Ranking::new(Formula::Bm25));
///
/// let results = search.top(1);
/// assert_eq!((results.total, results.hits[0].doc), (2, 1));
///
/// let explanation = search.explain(2).unwrap();
/// let part = &explanation.parts[0];
/// assert_eq!((explanation.length, part.frequency, part.docs), (7, 2, 2));
/// assert_eq!(explanation.score, part.idf * part.tf);
/// # Ok::<(), text_index::QueryError>(())
/// ```
#[derive(Clone, Debug)]
pub struct Search<'a> {
    segments: &'a [Segment],
    query: &'a Query,
    ranking: Ranking,
    docs: u32,
    average_length: f64,
    weights: Vec<Weight<'a>>,
}

/// A phrase of the query, with the number of live documents that have it.
#[derive(Clone, Debug)]
struct Weight<'a> {
    terms: &'a [String],
    docs: u32,
    idf: f64,
    /// Its posting list in each segment.
    lists: Vec<Cow<'a, [u8]>>,
}

/// The best hits of a search. See [`Search`] for an example.
#[derive(Clone, Debug, PartialEq)]
pub struct Results {
    /// How many documents match.
    pub total: u32,
    /// The highest score first, and equal scores by id.
    pub hits: Vec<Hit>,
}

/// A document that matches. See [`Search`] for an example.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Hit {
    /// The document.
    pub doc: DocId,
    /// Its score. More is better.
    pub score: f64,
}

/// A score, taken apart. See [`Search`] for an example.
#[derive(Clone, Debug, PartialEq)]
pub struct Explanation {
    /// The sum of the parts.
    pub score: f64,
    /// N, the number of live documents.
    pub docs: u32,
    /// The document's length in terms.
    pub length: u32,
    /// The average length of the live documents.
    pub average_length: f64,
    /// The words and phrases that score, in the order of the query. A clause that does not match has none.
    pub parts: Vec<Part>,
}

/// What one word or phrase adds to a score. See [`Search`] for an example.
#[derive(Clone, Debug, PartialEq)]
pub struct Part {
    /// The word's term, or the phrase's terms.
    pub terms: Vec<String>,
    /// n, the number of live documents that have it.
    pub docs: u32,
    /// f, how often this document has it.
    pub frequency: u32,
    /// The factor for its rarity; 1 in a plain count.
    pub idf: f64,
    /// f · (k₁ + 1) / (f + k₁ · (1 − b + b · length / average length)); f in a plain count.
    pub tf: f64,
    /// idf · tf.
    pub score: f64,
}

impl<'a> Search<'a> {
    /// Gathers the statistics of a query over all segments. See [`Search`] for an example.
    ///
    /// # Panics
    /// If k₁ is negative or not finite, or b is not between 0 and 1.
    pub fn new(segments: &'a [Segment], query: &'a Query, ranking: Ranking) -> Search<'a> {
        assert!((0.0..f64::INFINITY).contains(&ranking.k1), "k1 must be finite and at least 0");
        assert!((0.0..=1.0).contains(&ranking.b), "b must be between 0 and 1");
        let docs: u32 = segments.iter().map(|segment| segment.live_docs).sum();
        let length: u64 = segments.iter().map(|segment| segment.live_length).sum();
        let average_length = length as f64 / f64::from(docs.max(1));
        let mut search =
            Search { segments, query, ranking, docs, average_length, weights: Vec::new() };
        let mut mean_idf = None;
        each_phrase(query, &mut |terms| {
            let weight = search.weight(terms, &mut mean_idf);
            search.weights.push(weight);
        });
        search
    }

    /// Scores every match, and returns the `k` best. See [`Search`] for an example.
    pub fn top(&self, k: usize) -> Results {
        // Candidates accumulate up to twice `k`. Then the better half stays, and sets the threshold for later ones.
        let (mut places, mut hits): (Vec<Place>, Vec<Hit>) = (Vec::new(), Vec::new());
        let (mut total, mut threshold) = (0, (u64::MAX, u64::MAX));
        self.each_hit(|hit| {
            total += 1;
            let rank = (!order::rank(hit.score), u64::from(hit.doc));
            if rank < threshold {
                places.push((rank.0, rank.1, hits.len() as u32));
                hits.push(hit);
                if places.len() / 2 > k {
                    keep_best(&mut places, &mut hits, k);
                    threshold = places.last().map_or((0, 0), |worst| (worst.0, worst.1));
                }
            }
        });
        keep_best(&mut places, &mut hits, k);
        Results { total, hits }
    }

    /// The score of a document by its parts, if it matches. See [`Search`] for an example.
    pub fn explain(&self, id: DocId) -> Option<Explanation> {
        let (nth, doc) =
            self.segments.iter().enumerate().find_map(|(nth, it)| Some((nth, it.live_doc(id)?)))?;
        let mut matcher = self.matcher(nth);
        if matcher.seek(doc) != doc {
            return None;
        }
        let (length, mut score, mut parts) =
            (self.segments[nth].content.lengths[doc as usize], 0.0, Vec::new());
        matcher.each_matching_phrase(&mut |nth, frequency| {
            let Weight { terms, docs, idf, .. } = self.weights[nth];
            let tf = self.tf(frequency, length);
            score += idf * tf;
            parts.push(Part { terms: terms.to_vec(), docs, frequency, idf, tf, score: idf * tf });
        });
        Some(Explanation {
            score,
            docs: self.docs,
            length,
            average_length: self.average_length,
            parts,
        })
    }

    fn matcher(&self, segment: usize) -> Matcher<'_> {
        let mut lists = self.weights.iter().map(|weight| &*weight.lists[segment]).enumerate();
        Matcher::new(self.query, self.segments[segment].content.ids.len() as u32, &mut lists)
    }

    fn each_hit(&self, mut visit: impl FnMut(Hit)) {
        for (nth, segment) in self.segments.iter().enumerate() {
            let mut matcher = self.matcher(nth);
            while matcher.doc != END {
                if !segment.is_deleted(matcher.doc) {
                    let (doc, mut score) = (matcher.doc as usize, 0.0);
                    let length = segment.content.lengths[doc];
                    matcher.each_matching_phrase(&mut |nth, frequency| {
                        score += self.weights[nth].idf * self.tf(frequency, length)
                    });
                    visit(Hit { doc: segment.content.ids[doc], score });
                }
                matcher.seek(matcher.doc + 1);
            }
        }
    }

    fn tf(&self, frequency: u32, length: u32) -> f64 {
        self.ranking.tf(frequency, length, self.average_length)
    }

    /// `mean_idf` keeps that mean once it is known, because it takes a walk over all terms.
    fn weight(&self, terms: &'a [String], mean_idf: &mut Option<f64>) -> Weight<'a> {
        let (mut docs, mut lists) = (0, Vec::new());
        for segment in self.segments {
            if let [term] = terms {
                let entry = segment.entry(term);
                docs += segment.live_docs_of(entry);
                lists.push(Cow::Borrowed(entry.list));
            } else {
                let list = phrase::list(segment, terms);
                docs += segment.live_docs_in(&list);
                lists.push(Cow::Owned(list));
            }
        }
        let okapi = idf(0.0, self.docs, docs);
        let idf = match self.ranking.formula {
            Formula::Count => 1.0,
            Formula::Bm25 => terms.iter().map(|it| idf(1.0, self.docs, self.docs_with(it))).sum(),
            Formula::Fts5 if okapi <= 0.0 => 1e-6,
            Formula::RankBm25 if okapi < 0.0 => {
                0.25 * *mean_idf.get_or_insert_with(|| self.mean_idf())
            }
            Formula::Fts5 | Formula::Okapi | Formula::RankBm25 => okapi,
        };
        Weight { terms, docs, idf, lists }
    }

    fn docs_with(&self, term: &str) -> u32 {
        self.segments.iter().map(|segment| segment.live_docs_of(segment.entry(term))).sum()
    }

    /// The mean of Okapi's idf over the terms of the live documents.
    fn mean_idf(&self) -> f64 {
        let (mut sum, mut terms) = (0.0, 0.0);
        each_term(self.segments, &mut |_, holders| {
            let docs =
                holders.iter().map(|(nth, entry)| self.segments[*nth].live_docs_of(*entry)).sum();
            if docs > 0 {
                (sum, terms) = (sum + idf(0.0, self.docs, docs), terms + 1.0);
            }
        });
        sum / terms
    }
}

/// Keeps the `k` best hits, in order. Each sort key ends with the index of its hit.
fn keep_best(places: &mut Vec<Place>, hits: &mut Vec<Hit>, k: usize) {
    order::places(places);
    places.truncate(k);
    *hits = places.iter().map(|place| hits[place.2 as usize]).collect();
    (0..).zip(places).for_each(|(nth, place)| place.2 = nth);
}
