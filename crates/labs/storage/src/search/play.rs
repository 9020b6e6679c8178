//! The three steps of *Play*: search and write, stuff a text with one word, and ask what stuffing can win.

use super::collection::REPEATS;
use super::messages::{Action, Fact};
use super::model::{FullTextSearch, State};
use super::observer::Difference;
use super::params::Scoring;
use super::query::{self, check_query, check_text};
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::{counted, list};
use lab_kit::play::{Field, Outcome, Play, Script, Typed, facts, frame};
use text_index::{Ascii, DocId, Form};

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("menu"),
    param: "ranking",
    fields: &[
        Field {
            label: "Your query",
            example: "Thai soup",
            typed: Typed::Text,
            buttons: &[("Search", search)],
        },
        Field {
            label: "Your text",
            example: "green curry",
            typed: Typed::Text,
            buttons: &[("Add text", add)],
        },
    ],
    outcome,
    fault,
    question: "stuffing",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn search(query: &str) -> Result<String, String> {
    check_query(query).map_err(|why| format!("Not searched: {why}."))?;
    Ok(Action::Ask(query.into()).text())
}

fn add(text: &str) -> Result<String, String> {
    check_text(text).map_err(|why| format!("Not added: {why}."))?;
    Ok(Action::Add(text.into()).text())
}

fn fault(script: &mut Script) -> Option<String> {
    script.settle()?;
    script.act(&Action::Stuff.text())?;
    let word = repeated(script.frame::<FullTextSearch>()?.state);
    Some(
        word.map_or_else(
            || Action::Stuff.words(),
            |word| format!("Repeat “{word}” {REPEATS} times"),
        ),
    )
}

fn text(state: &State, id: DocId) -> &str {
    &state.texts[id as usize - 1].words
}

/// The word that the stuffed text repeats.
fn repeated(state: &State) -> Option<String> {
    query::terms(text(state, state.stuffed()?), Ascii(Form::AsWritten)).pop()
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<FullTextSearch>(machine)?;
    let (model, state, latest) = (frame.model, frame.state, frame.recent.back()?);
    if !frame.event_queue.is_empty() {
        return Some(Outcome::pending(&match latest.fact {
            Fact::Looked { .. } => {
                format!("The query “{}” walks the lists of its words.", state.query)
            }
            _ => "The change waits for the next refresh or merge.".to_owned(),
        }));
    }
    let mut same_step = frame.recent.iter().rev().take_while(|it| it.step == latest.step);
    let is_stuffing =
        same_step.any(|it| matches!(it.fact, Fact::Written(id) if Some(id) == state.stuffed()));
    let request = facts(&frame).find_map(|fact| match *fact {
        Fact::Ranked { .. } if is_stuffing => stuffed(model, state),
        Fact::Ranked { .. } | Fact::Looked { .. } => Some(searched(state).marking(&*state.query)),
        Fact::Written(id) => Some(written(model, state, id)),
        Fact::Deleted { .. } => {
            Some(Outcome::of_change(&latest.fact.said(), "Search for one of its words."))
        }
        _ => None,
    });
    request.or_else(|| Some(Outcome::of_change(&latest.fact.said(), "Search for a word.")))
}

fn searched(state: &State) -> Outcome {
    let (query, reply) = (&state.query, &state.reply.0);
    if let Some((id, wrong)) = reply.differences.iter().find(|(_, it)| *it != Difference::NotYet) {
        return Outcome::new(
            Tone::Lost,
            &format!("The answer to “{query}” is wrong: {}.", wrong.words(*id)),
        );
    }
    let how = "The search read only the lists of these words, and no text.";
    let Some(best) = reply.hits.first() else {
        return Outcome::new(Tone::Wait, &format!("“{query}” finds nothing. {how}"));
    };
    let name = match state.texts[best.id as usize - 1].is_stuffed {
        true => "the stuffed text".to_owned(),
        false => format!("“{}”", text(state, best.id)),
    };
    let found = match &reply.hits[..] {
        [_] => format!("only {name}"),
        hits => format!("{}, and {name} ranks first", counted(hits.len() as u32, "text")),
    };
    Outcome::new(Tone::Ok, &format!("“{query}” finds {found}. {how}"))
}

fn written(model: &FullTextSearch, state: &State, id: DocId) -> Outcome {
    let (text, mut terms) = (text(state, id), Vec::new());
    for term in query::terms(text, model.settings.analyzer()).iter().map(|it| format!("“{it}”"))
    {
        if !terms.contains(&term) {
            terms.push(term);
        }
    }
    let lists = if terms.len() == 1 { "list" } else { "lists" };
    let sentence = format!(
        "“{text}” is text {id}. The index added the number {id} to the {lists} of {}.",
        list(&terms)
    );
    Outcome::new(Tone::Ok, &sentence)
}

fn stuffed(model: &FullTextSearch, state: &State) -> Option<Outcome> {
    let (id, word, hits) = (state.stuffed()?, repeated(state)?, &state.reply.0.hits);
    let (query, all) = (&state.query, hits.len());
    let is_counted = model.settings.ranking == Scoring::Count;
    let (tone, result) = match hits.iter().position(|hit| hit.id == id) {
        None => (Tone::Plain, format!("but “{query}” does not find it.")),
        Some(_) if all == 1 => {
            (Tone::Plain, format!("and is the only hit of “{query}”. It has no rival to beat."))
        }
        Some(0) if is_counted => (
            Tone::Lost,
            format!("and ranks first for “{query}”. A plain count rewards every repeat in full."),
        ),
        Some(0) => (
            Tone::Wait,
            format!(
                "and ranks first for “{query}”. BM25 limits its lead: each repeat adds less than the last."
            ),
        ),
        Some(rank) if is_counted => {
            (Tone::Plain, format!("and is hit {} of {all} for “{query}”.", rank + 1))
        }
        Some(rank) => (
            Tone::Ok,
            format!(
                "but is only hit {} of {all} for “{query}”. In BM25, each repeat adds less, and length counts against a text.",
                rank + 1
            ),
        ),
    };
    Some(Outcome::new(tone, &format!("Text {id} says “{word}” {REPEATS} times, {result}")))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(scene: &str, presses: &[&str]) -> String {
        lab_kit::presses::sentence::<FullTextSearch>(scene, presses)
    }

    #[test]
    fn a_query_finds_the_first_texts_and_those_of_the_user() {
        assert!(
            after("by-hand", &["ask Thai soup"])
                .contains("2 texts, and “Hot Thai soup” ranks first")
        );
        assert!(after("by-hand", &["ask curry"]).contains("finds nothing"));
        for scene in ["by-hand", "by-hand&refresh=3000"] {
            assert!(
                after(scene, &["write green curry"])
                    .ends_with("7 to the lists of “green” and “curry”.")
            );
            assert!(
                after(scene, &["write green curry", "ask curry"]).contains("only “green curry”")
            );
        }
    }

    #[test]
    fn stuffing_wins_a_plain_count_and_loses_under_bm25() {
        assert!(after("by-hand", &["ask Thai soup", "stuff"]).contains("only hit 3 of 3"));
        assert!(after("by-hand&ranking=count", &["stuff"]).contains("ranks first"));
    }
}
