//! Story and challenges.

use super::lesson;
use super::properties::{
    DISAGREE, DROPPED, FOUND, MATCH_HELPS, MERGE_IS_NEUTRAL, SAME_AS_READING, SATURATES,
    STAYS_DELETED, STUFFED_WINS,
};
use lab_kit::guide::Go::{self, Do, From, InjectFault, Judged, Main, Rest, Said, Skip, Touch};
use lab_kit::guide::Goal::{AtLeast, Break, Keep, See};
use lab_kit::guide::Look::{Law, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Marked, Seen};
use lab_kit::play::Tested;

const ALL_WRITTEN: Go = Said("text 6 is written");
const RANKED: Go = Said("ranks first");

const GESTURE: Gesture = Gesture::press(
    Look::Named("3"),
    "An index is stored in segments, whose lists never change. So how can a text leave them?",
    "Press text 3 to delete it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("menu"), Said("text 4 is written"), Skip, ALL_WRITTEN],
        Topic("index"),
        "Reading every text, or document, for each query is slow. So each word, or term, gets a posting list: the \
         texts that have it. These lists are an inverted index.",
    ),
    Stop::new(
        &[Said("text 1 is not in the list"), Skip, Said("text 3 is a hit")],
        Topic("query"),
        "The query Thai AND soup reads two sorted lists, and no text. The cursor on the smaller number moves on. \
         Both cursors meet at 3: a hit.",
    ),
    Stop::new(
        &[From("phrase"), Said("text 3 is a hit"), Skip, Said("not as a phrase")],
        Topic("query"),
        "The lists also keep positions. For a phrase, soup must come right after Thai. Text 3 has them at 2 and 3. \
         Text 6 has them at 3 and 1: no hit.",
    ),
    Stop::new(
        &[From("ranking"), Said("text 6 is a hit"), Skip, RANKED],
        Topic("scores"),
        "Thai OR soup has five hits. The formula BM25 ranks them. Thai is rarer than soup, so its weight, the idf, \
         is higher. Text 3 beats text 6 because it is shorter.",
    ),
    Stop::new(
        &[From("stuffed"), Said("text 7 is a hit"), Skip, RANKED],
        Topic("scores"),
        "Text 7 says soup 100 times. That count, the term frequency, would put it first. BM25 dampens repeats, \
         and counts length against a text. For this query, text 7 is last.",
    ),
    Stop::new(
        &[
            From("segments"),
            Said("gets text 6"),
            Skip,
            ALL_WRITTEN,
            Touch(&GESTURE),
            Do("delete 3"),
        ],
        Topic("query"),
        "An index is stored in segments whose lists never change. So new text 6 waits in a buffer, and is not \
         found yet. Deleting text 3 only sets a mark.",
    ),
    Stop::new(
        &[Said("text 6 is searchable"), Main, Said("drops text 3")],
        Topic("query"),
        "A refresh makes the buffer a segment: text 6 is found. Then a merge copies two segments into one. Only \
         now does text 3 leave the lists.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "noodles",
        title: "Find both soups",
        ask: "A guest searches for noodle AND soup. Change one parameter so that the query finds both noodle soups.",
        task: Task {
            from: "noodles",
            goals: &[AtLeast("hits", 2.0), Keep(SAME_AS_READING)],
            may: &["words=", "ranking=", "refresh="],
            moves: 1,
            steps: 40,
        },
        goal_texts: &["The query finds at least 2 texts"],
        guess: Some(Guess {
            ask: "The index has lower-case words. Does “noodle” also find “Soup with Thai noodles”?",
            scene: "noodles",
            yes: AtLeast("hits", 2.0),
            why: "A query looks up whole words. “noodle” and “noodles” have two different lists.",
        }),
        hint: "Press “Index” in the picture, and look for two lists that should be one.",
        why: "Stemming cuts both words to “noodl”, in the texts and in the query. They share one list.",
    },
    Challenge {
        key: "spam",
        title: "Let the spam win",
        ask: "Text 7 says “soup” 100 times. Change one parameter of BM25 so that it ranks first.",
        task: Task {
            from: "stuffed",
            goals: &[See(STUFFED_WINS)],
            may: &["k1=", "b="],
            moves: 1,
            steps: 40,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Repeats count more with a higher k₁. Does text 7 win when k₁ is 3 instead of 1.2?",
            scene: "stuffed&k1=300",
            yes: See(STUFFED_WINS),
            why: "A higher k₁ also gives more weight to length. The short texts gain too, and stay ahead.",
        }),
        hint: "Text 7 is 101 words long, so its one “Thai” adds almost nothing.",
        why: "With a small b, length hardly counts. Text 7 gets almost full credit for “Thai”, and double for “soup”.",
    },
    Challenge {
        key: "comeback",
        title: "A deleted text returns",
        ask: "This engine has a mistake in its merge. Delete a text, and make the query find it again.",
        task: Task {
            from: "menu&mistake=merge-forgets-marks&writes=3",
            goals: &[Break(STAYS_DELETED)],
            may: &["delete", "merge", "write"],
            moves: 3,
            steps: 40,
        },
        goal_texts: &[],
        guess: None,
        hint: "Wait until text 3 is a hit. Press its ×, and then merge.",
        why: "A delete leaves the entries in the lists, and only sets a mark. The merge copied the entries without it.",
    },
];

const COUNTED: Stop = Stop::new(
    &[From("menu&ranking=count"), Rest, Skip, InjectFault, Judged(SATURATES)],
    Law(SATURATES),
    "A plain count gives the stuffed text 101 points, and each honest text 2.",
);

pub(super) const TESTED: &[Tested] = &[
    Tested { law: SAME_AS_READING, by: &[Seen(FOUND)] },
    Tested { law: STAYS_DELETED, by: &[Seen(DROPPED), Marked("gets a delete mark")] },
    Tested { law: MERGE_IS_NEUTRAL, by: &[Marked("a merge of")] },
    Tested { law: MATCH_HELPS, by: &[Seen(FOUND)] },
    Tested { law: SATURATES, by: &[Seen(DISAGREE), Seen(STUFFED_WINS)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "texts operator writes by-hand",
        &[Work::Count("written"), Work::Seen(FOUND)],
    ),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "inverted index, posting list, BM25, term frequency, idf",
    ending: "The index did the reading when the texts were written. A query only walked two lists, and BM25 \
             ordered the hits.",
    challenges: CHALLENGES,
    safeguards: &[
        Safeguard {
            under: "ranking=count",
            say: "No other hit has the same words yet, so the stuffed text has no rival to compare with.",
            offer: "Try it with all six dishes",
            without: COUNTED,
        },
        Safeguard {
            under: "",
            say: "BM25 limits what a word can add. At k₁ = 1.2, its factor tf stays below 2.2 even for 100 repeats.",
            offer: "Try it with a plain count",
            without: COUNTED,
        },
    ],
    paced: &["by-hand", "counted-by-hand"],
    ..lesson::GUIDE
};
