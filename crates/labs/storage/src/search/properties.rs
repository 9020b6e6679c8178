//! The laws. They read the observer's record and the replies, never the index.

use super::index::Hit;
use super::messages::{Fact, Merge};
use super::model::{FullTextSearch, State};
use super::observer::Difference;
use kernel::decimal::fixed;
use kernel::{Holds, Law};
use lab_kit::check::seen;
use text_index::Part;

pub const SAME_AS_READING: &str = "A query finds what reading every text finds";
pub const STAYS_DELETED: &str = "A deleted text is never found";
pub const MERGE_IS_NEUTRAL: &str = "A merge changes no hit and no score";
pub const MATCH_HELPS: &str = "A matching word never lowers a score";
pub const SATURATES: &str = "Stuffing does not raise a score tenfold";
pub const FOUND: &str = "A query finds a text";
pub const NOT_YET: &str = "A text is written, but not found yet";
pub const DROPPED: &str = "A merge drops a deleted text";
pub const DISAGREE: &str = "BM25 and the plain count disagree";
pub const STUFFED_WINS: &str = "The stuffed text beats all other hits";
pub const REPEATS_WIN: &str = "Repeats alone put the stuffed text first";

pub const LAWS: &[Law<FullTextSearch>] = &[
    Law::always(SAME_AS_READING, |_, state: &State, _| {
        without(state, Difference::Missed).and_then(|()| without(state, Difference::NoMatch))
    }),
    Law::always(STAYS_DELETED, |_, state: &State, _| without(state, Difference::Deleted)),
    Law::always_told(MERGE_IS_NEUTRAL, |_, _, facts| {
        match merges(facts).all(|merge| merge.is_neutral) {
            true => Ok(()),
            false => Err("the query has another answer after the merge".into()),
        }
    }),
    Law::always(MATCH_HELPS, |_, state: &State, _| match_helps(&state.reply.0.hits)),
    Law::always(SATURATES, |_, state: &State, _| saturates(state)),
    Law::sometimes(FOUND, |_, state: &State, _| seen(!state.reply.0.hits.is_empty())),
    Law::sometimes(NOT_YET, |_, state: &State, _| {
        seen(state.reply.0.first(Difference::NotYet).is_some())
    }),
    Law::sometimes_told(DROPPED, |_, _, facts| {
        seen(merges(facts).any(|merge| !merge.dropped.is_empty()))
    }),
    Law::sometimes(DISAGREE, |_, state: &State, _| seen(disagreement(state).is_some())),
    Law::sometimes(STUFFED_WINS, |_, state: &State, _| {
        seen(matches!(&state.reply.0.hits[..], [first, _, ..] if Some(first.id) == state.stuffed()))
    }),
    Law::sometimes(REPEATS_WIN, |_, state: &State, _| seen(do_repeats_win(state))),
];

/// Whether the stuffed text has the highest score of all, although another hit has the same words of the query.
pub fn do_repeats_win(state: &State) -> bool {
    let [first, others @ ..] = &state.reply.0.hits[..] else { return false };
    Some(first.id) == state.stuffed()
        && others.iter().all(|hit| hit.score < first.score)
        && others.iter().any(|hit| have_same_words(hit, first))
}

fn have_same_words(hit: &Hit, other: &Hit) -> bool {
    let [ours, theirs] = [hit, other].map(|it| it.bm25.parts.iter().map(|part| &part.terms));
    ours.eq(theirs)
}

/// Whether the hits and scores of the latest query are right.
pub fn is_reply_right(state: &State) -> Holds {
    let wrongs = [Difference::Missed, Difference::NoMatch, Difference::Deleted];
    wrongs.into_iter().try_for_each(|it| without(state, it))?;
    match_helps(&state.reply.0.hits).and_then(|()| saturates(state))
}

fn merges(facts: &[Fact]) -> impl Iterator<Item = &Merge> {
    facts.iter().filter_map(|fact| if let Fact::Merged(merge) = fact { Some(merge) } else { None })
}

fn without(state: &State, difference: Difference) -> Holds {
    state.reply.0.first(difference).map_or(Ok(()), |id| Err(difference.words(id).into()))
}

/// The favourite of the count and that of BM25, if each ranking puts the other's favourite lower.
pub fn disagreement(state: &State) -> Option<(&Hit, &Hit)> {
    let differ = |(count, bm25): &(&Hit, &Hit)| {
        count.count > bm25.count && count.bm25.score < bm25.bm25.score
    };
    state.reply.0.favourites().filter(differ)
}

/// No word subtracts from a score, and of two texts of one length, that with more matches does not score less.
pub fn match_helps(hits: &[Hit]) -> Holds {
    // Under a plain count, BM25 is shown but is not the score.
    for hit in hits.iter().filter(|hit| hit.score == hit.bm25.score) {
        if let Some(part) = hit.bm25.parts.iter().find(|part| part.score < 0.0) {
            let (words, loss) = (part.terms.join(" "), fixed(-part.score, 2));
            return Err(format!("text {} loses {loss} for having “{words}”", hit.id).into());
        }
    }
    for hit in hits {
        if let Some(other) = hits.iter().find(|it| it.score > hit.score && covers(hit, it)) {
            let (id, other) = (hit.id, other.id);
            return Err(
                format!("text {id} has all matches of text {other}, but scores less").into()
            );
        }
    }
    Ok(())
}

/// Whether a hit is as long as another, and has each of its matches at least as often.
fn covers(hit: &Hit, other: &Hit) -> bool {
    let mut parts = hit.bm25.parts.iter();
    let has = |wanted: &Part| {
        parts.any(|it| it.terms == wanted.terms && it.frequency >= wanted.frequency)
    };
    hit.bm25.length == other.bm25.length && other.bm25.parts.iter().all(has)
}

/// Compares the stuffed text with each hit that has the same words of the query.
fn saturates(state: &State) -> Holds {
    let Some(stuffed) = state.stuffed().and_then(|id| state.reply.0.hit(id)) else { return Ok(()) };
    let is_dwarfed = |hit: &&Hit| {
        hit.score > 0.0 && stuffed.score >= 10.0 * hit.score && have_same_words(hit, stuffed)
    };
    state.reply.0.hits.iter().find(is_dwarfed).map_or(Ok(()), |hit| {
        let times = fixed(stuffed.score / hit.score, 1);
        Err(format!("text {} scores {times} times as much as text {}", stuffed.id, hit.id).into())
    })
}
