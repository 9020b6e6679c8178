//! The first two steps of *Play*: search and write, then stuff a text with one word.

use super::collection::REPEATS;
use super::index;
use super::messages::{Action, Fact};
use super::model::{FullTextSearch, IDS_MAX, LIVE_MAX, State};
use super::observer::Difference;
use super::params::Scoring;
use super::properties::{do_repeats_win, is_reply_right};
use super::query::{self, check_query, check_text};
use crate::words::all_of;
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::counted;
use lab_kit::play::{Field, Outcome, Play, Script, Typed, facts, frame};
use text_index::{DocId, Form, Simple};

pub const PLAY: Play = Play {
    preset: "counted-by-hand",
    script: Some("menu"),
    param: "words",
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
    refusal,
    fault,
    repair: "unstuff",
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

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let state = frame::<FullTextSearch>(machine)?.state;
    match Action::read(action)? {
        Action::Write | Action::Add(_) | Action::Stuff if !state.has_room() => Some(format!(
            "A run writes at most {IDS_MAX} texts. Press “Start again” to write more."
        )),
        Action::Delete(_) | Action::Unstuff => Some("That text is deleted already.".to_owned()),
        _ => None,
    }
}

fn fault(script: &mut Script) -> Option<String> {
    script.settle()?;
    if let Some(query) = script.typed().map(|it| Action::Ask(it.trim().into()).text()) {
        script.act(&query)?;
        script.settle()?;
    }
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
    query::terms(text(state, state.stuffed()?), Simple(Form::AsWritten)).pop()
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
    let told = frame.recent.iter().rev();
    let Some(request) = told.clone().find(|it| is_request(&it.fact)) else {
        return Some(Outcome::of_change(&latest.fact.said(), "Search for a word."));
    };
    let mut since = told.clone().take_while(|it| it.step >= request.step);
    let same_step = told.filter(|it| it.step == request.step).map(|it| &it.fact);
    let room = same_step.clone().find_map(|fact| match *fact {
        Fact::Full(id) => Some(format!(
            " This index holds at most {LIVE_MAX} texts, so it deleted the oldest, {}.",
            quoted(state, id)
        )),
        _ => None,
    });
    let is_stuffing = same_step
        .clone()
        .any(|it| matches!(it, Fact::Written(id, _) if Some(*id) == state.stuffed()));
    let mut outcome = match request.fact {
        Fact::Ranked { .. } if is_stuffing => stuffed(model, state)?,
        Fact::Written(id, _) => written(model, state, id),
        Fact::Deleted { id, .. } => deleted(state, id),
        Fact::Forced { .. } => Outcome::of_change(&latest.fact.said(), "Search for a word."),
        _ => {
            let asked = facts(&frame).find(|it| matches!(it, Fact::Asked { .. }));
            let is_again = matches!(asked, Some(Fact::Asked { is_again: true, .. }));
            searched(model, state, is_again).marking(&*state.query)
        }
    };
    outcome.text.extend(room);
    let is_changed = since.any(|it| matches!(&it.fact, Fact::Merged(merge) if !merge.is_neutral));
    let wrong = is_reply_right(state).err().map(|why| why.to_string());
    let wrong = wrong.or_else(|| is_changed.then(|| "a merge changed its scores".to_owned()));
    if let Some(why) = wrong.filter(|_| outcome.tone != Tone::Lost) {
        outcome.tone = Tone::Lost;
        outcome.text += &format!(" But the answer to “{}” is wrong: {why}.", state.query);
    }
    Some(outcome)
}

/// Whether a fact is the last of a request. Refreshes and merges may follow it.
fn is_request(fact: &Fact) -> bool {
    use Fact::{Deleted, Forced, Looked, Ranked, Written};
    matches!(fact, Ranked { .. } | Looked { .. } | Written(..) | Deleted { .. } | Forced { .. })
}

fn quoted(state: &State, id: DocId) -> String {
    match state.texts[id as usize - 1].is_stuffed {
        true => "the stuffed text".to_owned(),
        false => format!("“{}”", text(state, id)),
    }
}

fn deleted(state: &State, id: DocId) -> Outcome {
    let how = match index::marked(&state.index.segments).contains(&id) {
        true => " It has only a delete mark, and stays in its lists until a merge.",
        false => "",
    };
    Outcome::new(Tone::Wait, &format!("Text {id}, {}, is deleted.{how}", quoted(state, id)))
}

/// Why a query may find less than the user expects.
fn hint(model: &FullTextSearch, state: &State) -> Option<String> {
    if let Some(why) = query::missed_operator(&state.query) {
        return Some(format!("Note that {why}."));
    }
    let analyzer = model.settings.analyzer();
    let [term] = &query::terms(&state.query, analyzer)[..] else { return None };
    let mut words = state.live().flat_map(|text| query::terms(&text.words, analyzer));
    let longer = words.find(|word| word != term && word.contains(term))?;
    state
        .reply
        .0
        .hits
        .is_empty()
        .then(|| format!("The index has only whole words, such as “{longer}”."))
}

fn searched(model: &FullTextSearch, state: &State, is_again: bool) -> Outcome {
    let (query, reply) = (&state.query, &state.reply.0);
    if let Some((id, wrong)) = reply.differences.iter().find(|(_, it)| *it != Difference::NotYet) {
        return Outcome::new(
            Tone::Lost,
            &format!("The answer to “{query}” is wrong: {}.", wrong.words(*id)),
        );
    }
    let how = hint(model, state).unwrap_or_else(|| {
        "The search read only the lists of these words, and no text.".to_owned()
    });
    let Some(best) = reply.hits.first() else {
        return Outcome::new(Tone::Wait, &format!("“{query}” finds nothing. {how}"));
    };
    let name = quoted(state, best.id);
    let found = match &reply.hits[..] {
        [_] => format!("only {name}"),
        hits => format!("{}, and {name} ranks first", counted(hits.len() as u32, "text")),
    };
    Outcome::new(
        if is_again { Tone::Plain } else { Tone::Ok },
        &format!("“{query}” finds {found}. {how}"),
    )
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
        all_of(&terms)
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
        Some(0) if !do_repeats_win(state) => (
            Tone::Wait,
            format!("and ranks first for “{query}”. No other hit has all of its words."),
        ),
        Some(0) => (
            Tone::Lost,
            format!(
                "and ranks first for “{query}”. Each repeat adds less than the last, but together they win."
            ),
        ),
        Some(rank) if is_counted => {
            (Tone::Plain, format!("and is hit {} of {all} for “{query}”.", rank + 1))
        }
        Some(rank) => {
            let why = match (model.settings.k1, model.settings.b) {
                (0, _) => "Its repeats added nothing to its score.",
                (_, 0) => "Each repeat added less than the last.",
                _ => "Each repeat added less than the last, and its length counted against it.",
            };
            (Tone::Ok, format!("but is only hit {} of {all} for “{query}”. {why}", rank + 1))
        }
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

    #[test]
    fn a_win_is_blamed_on_the_repeats_only_beside_a_hit_with_the_same_words() {
        assert!(after("by-hand", &["ask soup", "stuff"]).ends_with("together they win."));
        assert!(after("by-hand&k1=0", &["ask soup", "stuff"]).contains("added nothing"));
        let alone = after("by-hand&k1=0", &["ask fish OR noodle", "stuff"]);
        assert!(alone.ends_with("No other hit has all of its words."), "{alone}");
    }

    #[test]
    fn a_tie_is_no_win_of_the_repeats() {
        let presses = ["delete 3", "stuff", "write Thai soup", "ask \"Thai soup\""];
        let entry = lab_kit::testing::entry::<FullTextSearch>();
        let (run, _) = lab_kit::presses::pressed(entry, "by-hand&k1=0", &presses);
        let state = frame::<FullTextSearch>(run.machine()).unwrap().state;
        assert_eq!(Some(state.reply.0.hits[0].id), state.stuffed());
        assert!(!do_repeats_win(state));
    }

    #[test]
    fn a_text_that_needs_the_place_of_the_oldest_names_it_and_the_limit() {
        let texts = ["write red apple", "write plum cake", "write bean stew"];
        for scene in ["by-hand", "by-hand&refresh=3000"] {
            assert!(!after(scene, &texts[..2]).contains("deleted"));
            for last in [texts[2], "break"] {
                let text = after(scene, &[texts[0], texts[1], last]);
                assert!(
                    text.ends_with("at most 8 texts, so it deleted the oldest, “Fish soup”."),
                    "{text}"
                );
            }
        }
    }

    #[test]
    fn capitals_accents_and_punctuation_of_any_script_hide_no_word() {
        for (text, query) in [
            ("Éclair au café", "éclair CAFE"),
            ("Mom’s apple pie", "mom"),
            ("Grandma’s plum cake", "grandma's"),
            ("Udon—served cold…", "udon cold"),
            ("«Борщ»\u{a0}дня", "борщ"),
            ("ΚΑΦΈΣ", "καφες"),
            ("拉面，饺子。", "饺子"),
        ] {
            let found = after("by-hand", &[&format!("write {text}"), &format!("ask {query}")]);
            assert!(found.contains(&format!("finds only “{text}”")), "{found}");
        }
        assert!(after("by-hand", &["write 東京の店", "ask 東京"]).ends_with("such as “東京の店”."));
    }

    #[test]
    fn an_operator_in_small_letters_gets_a_hint() {
        assert!(after("by-hand", &["ask rice or noodle"]).ends_with("write OR in capitals."));
        assert!(after("by-hand", &["ask Thai Not soup"]).ends_with("write NOT in capitals."));
        assert!(!after("by-hand", &["ask “rice or noodle”"]).contains("capitals"));
        assert!(search("hot rice or fish soup").unwrap_err().ends_with("write OR in capitals."));
        assert!(search("Thai –soup").unwrap_err().contains("write NOT"));
    }

    #[test]
    fn a_merge_a_refresh_and_the_repair_have_their_own_sentences() {
        assert!(after("by-hand", &["ask soup", "merge"]).starts_with("A merge copies 6 texts."));
        assert!(after("by-hand&refresh=3000", &["refresh"]).starts_with("The buffer is empty"));
        assert!(after("by-hand&refresh=3000", &["break"]).starts_with("Text 7 says “soup”"));
        assert!(after("by-hand", &["break", "unstuff"]).contains("the stuffed text, is deleted."));
    }

    #[test]
    fn a_merge_before_the_first_query_violates_nothing() {
        let entry = lab_kit::testing::entry::<FullTextSearch>();
        let (run, text) = lab_kit::presses::pressed(entry, "by-hand", &["merge"]);
        assert!(lab_kit::testing::broken(&run).is_empty() && !text.contains("wrong"), "{text}");
    }

    #[test]
    fn the_last_text_of_a_run_names_the_limit() {
        let entry = lab_kit::testing::entry::<FullTextSearch>();
        let (run, _) = lab_kit::presses::pressed(entry, "by-hand", &["write"; IDS_MAX - 6]);
        assert!(refusal(run.machine(), "write tea").unwrap().contains("at most 99 texts"));
    }

    #[test]
    fn a_write_whose_merge_brings_a_deleted_text_back_says_so() {
        let text = after("by-hand&mistake=merge-forgets-marks", &["delete 3", "write tea"]);
        assert!(text.ends_with("is wrong: text 3 was deleted, but is found."), "{text}");
    }
}
