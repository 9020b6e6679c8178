//! Card, presets, trials and the formula.

use super::collection::Collection;
use super::lesson::sources::{EXPLAIN, EXPLAIN_6, NEAR_REAL_TIME, RANK_BM25};
use super::messages::named;
use super::model::{Focus, FullTextSearch, State};
use super::params::Settings;
use super::properties::*;
use super::{lesson, story};
use kernel::sweep::Length;
use lab_kit::check::{BudgetName, Coverage, Mean, Mistake, Price, Printed, Small, Trial};
use lab_kit::measure::Formula;
use lab_kit::measure::numbers::counted;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Source, Spec};
use std::borrow::Cow;

lab_kit::presets! { Settings::PARAMS;
    ["Finding and ranking"]
    "menu", "Six dishes", "seed=1",
        "Words move into lists, and a query walks two of them. Press a part of the query to change it.";
    "by-hand", "Your own search", "by-hand=on&seed=1",
        "Six texts are in the index: each word lists the texts that have it. Search for Thai soup, or add a text of your own.";
    "phrase", "A phrase", "operator=phrase", "The lists keep positions, so a query can ask for words side by side.";
    "noodles", "Noodle or noodles", "seed=1", "The query “noodle” misses “noodles”, unless Analyzer is set to “stemmed”.",
        &[(1, 0, "ask noodle AND soup")];
    "ranking", "Ranking by BM25", "operator=or", "Five texts match. Rare words and short texts score higher.";
    "stuffed", "Keyword stuffing", "texts=stuffed",
        "One text says “soup” 100 times. It wins a plain count, and loses under BM25.";
    "counted-by-hand", "Your search, ranked by count", "ranking=count&by-hand=on&seed=1",
        "Six texts are in the index, and the hit with the most matches ranks first. Search for Thai soup, or add a text of your own.";

    ["An index that changes"]
    "segments", "Buffer and segments", "refresh=3500&segments=2",
        "A new text is found only after the next refresh. Press × to delete a text.";
    "changing", "Texts come and go", "texts=changing&refresh=5000&segments=3&seed=1",
        "Refreshes add segments. Merges join them, and drop deleted texts.";

    ["Mistakes"]
    "raw-query", "The query is not analyzed", "mistake=raw-query",
        "The index has “thai”, and the query looks up “Thai”.";
    "forgetful", "Deleted texts come back", "texts=changing&refresh=5000&segments=2&writes=14&mistake=merge-forgets-marks&seed=1",
        "A merge copies the texts without their delete marks.";
    "common-word", "A word in most texts", "operator=or&mistake=negative-idf",
        "The original idf is negative for “soup”, which is in four of six texts.";

    ["Published examples"]
    "plays", "Brutus and Caesar", "texts=plays", "The textbook’s query: Brutus and Caesar, but not Calpurnia.";
    "london", "Windy London", "texts=london&operator=or&ranking=rank-bm25&k1=150",
        "The example of the Python library rank_bm25.";
    "explain", "Elasticsearch’s example", "texts=explain&operator=or",
        "These texts have the word counts of the examples in Elasticsearch’s manual.";
}

const COVERAGE: Coverage = Coverage {
    size: &["writes"],
    budgets: &[
        BudgetName::work("new texts", "new text"),
        BudgetName::work("deletes", "delete"),
        BudgetName::work("further queries", "further query"),
        BudgetName::fault("stuffed texts", "stuffed text"),
    ],
    mistakes: &[
        Mistake::new(
            "mistake=raw-query",
            "none",
            "The query does not go through the analyzer of the texts.",
        ),
        Mistake::new(
            "mistake=no-positions",
            "none",
            "A phrase is searched as if it were an AND of its words.",
        )
        .needs("operator=phrase"),
        Mistake::new(
            "mistake=merge-forgets-marks",
            "none",
            "A merge copies deleted texts, without their marks.",
        ),
        Mistake::new("mistake=negative-idf", "none", "A word in most texts has a negative weight."),
        Mistake::new(
            "ranking=count",
            "bm25",
            "Each repeat of a word adds as much as the first match.",
        ),
    ],
    ..Coverage::NONE
};

/// The claim that a scene's best hit has this score.
const fn best_score(scene: &'static str, value: f64, tolerance: f64) -> Trial {
    Trial::mean(Mean { scene, metric: "best_score", seeds: 1, value, tolerance })
}

const LAST_DIGIT: &str = "Elasticsearch computes with 32 bits, and the model with 64. Two versions of its manual \
                          differ in the last digit, and ours lies between them.";

const fn printed_score(scene: &'static str, value: f64, source: Source) -> Trial {
    Trial::Published(Printed {
        what: "BM25 score of the best hit",
        scene,
        metric: "best_score",
        seeds: 1,
        value,
        assumptions: &[
            "The counts of words and texts, the parameters and the variant of BM25 are those of the source’s example.",
        ],
        source,
    })
}

const TRIALS: &[Trial] = &[
    Trial::Broken("raw-query&writes=3", "", SAME_AS_READING, 7),
    Trial::Broken("phrase&writes=3&mistake=no-positions", "new=1", SAME_AS_READING, 1),
    Trial::Broken("menu&writes=3&mistake=merge-forgets-marks", "new=1&deletes=1", STAYS_DELETED, 3),
    Trial::Broken(
        "menu&writes=3&mistake=merge-forgets-marks",
        "new=1&deletes=1",
        MERGE_IS_NEUTRAL,
        3,
    ),
    Trial::Broken("common-word&writes=3", "", MATCH_HELPS, 2),
    Trial::Broken("london", "new=1", MATCH_HELPS, 1),
    Trial::Broken("menu&writes=3&ranking=count", "new=1&stuffed=1", SATURATES, 2),
    Trial::Proved("menu&writes=2&refresh=2000", "new=1&deletes=1&stuffed=1", 7_518),
    Trial::Shows("menu", FOUND),
    Trial::Shows("segments", NOT_YET),
    Trial::Shows("changing", DROPPED),
    Trial::Shows("stuffed", DISAGREE),
    Trial::Shows("stuffed&b=0", STUFFED_WINS),
    Trial::Shows("stuffed&b=0", REPEATS_WIN),
    best_score("london&ranking=fts5&k1=120", 0.944_383_506_122, 1e-11),
    printed_score("london", 0.937_294_72, RANK_BM25),
    Trial::Differs(&printed_score("explain", 1.694_359_7, EXPLAIN), LAST_DIGIT),
    Trial::Differs(&printed_score("explain", 1.694_359_9, EXPLAIN_6), LAST_DIGIT),
    Trial::mean(Mean { scene: "changing", metric: "wait", seeds: 40, value: 2.5, tolerance: 0.03 }),
];

const FORMULAS: &[Formula] = &[Formula {
    metric: "wait",
    name: "Half a refresh interval",
    gives: "the mean time until a written text is searchable",
    assumptions: &[
        "A write comes at any point between two refreshes with the same chance, and a refresh takes no time.",
        "The formula is derived here, for the periodic refresh that the source describes.",
    ],
    source: NEAR_REAL_TIME,
    value: mean_wait,
}];

fn mean_wait(params: &[i64]) -> Result<f64, Cow<'static, str>> {
    let settings = Settings::try_read(params)?;
    match (settings.texts, settings.refresh.as_secs_f64()) {
        (Collection::Changing, interval) => Ok(interval / 2.0),
        _ => Err("It holds for writes at random times: set Texts to “a changing menu”.".into()),
    }
}

/// Where the cursors stand, during a walk.
fn cursors(model: &FullTextSearch, state: &State) -> Option<String> {
    let Focus::Walk(nth) = state.focus else { return None };
    let walk = model.walk(state);
    let places = walk.lists.iter().zip(&walk.looks.get(usize::from(nth))?.cursors);
    let sentences = places.filter_map(|(list, at)| {
        Some(format!(" The cursor of “{}” is on text {}.", list.term, list.postings.get(*at)?.doc))
    });
    Some(sentences.collect())
}

impl Lab for FullTextSearch {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "search",
            title: lesson::TITLE,
            question: "How does a search find texts without reading them, and why does one rank first?",
            chapter: crate::TITLE,
            check: Some(
                "Does a query find the right texts, in every order of writes, deletes and merges?",
            ),
            ..Card::NONE
        },
        params: Settings::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "the first two texts, with a buffer and its refreshes",
                preset: None,
                params: &[("writes", 2), ("refresh", 2_000)],
                budgets: &[],
                measure: "writes",
            }),
            coverage: COVERAGE,
            prices: &[Price {
                situation: NOT_YET,
                text: "A query misses a new text until the next refresh.",
            }],
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::steps(2_000),
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Settings::try_read(params).map(|settings| FullTextSearch { settings })
    }

    fn speed(&self) -> Option<f64> {
        Some(1.0)
    }

    fn concerns(&self, law: &str) -> bool {
        law != NOT_YET || self.settings.is_buffered()
    }

    fn summary(&self, state: &State) -> String {
        let reply = &state.reply.0;
        let hits: Vec<_> = reply.hits.iter().map(|hit| hit.id).collect();
        let differences =
            reply.differences.iter().take(3).map(|(id, it)| ["; ", &it.words(*id)].concat());
        format!(
            "An inverted index of {}. The query {} finds {}{}{}.{}",
            counted(state.live().count() as u32, "text"),
            state.query,
            named(&hits),
            if (2..=8).contains(&hits.len()) { ", in this order" } else { "" },
            differences.collect::<String>(),
            cursors(self, state).unwrap_or_default()
        )
    }
}
