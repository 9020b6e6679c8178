//! The questions of *Check*.

use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "right-texts",
        "Can the index give other hits than reading every text would?",
        "A query finds what reading every text finds",
    )
    .of("four texts, one delete and the phrase “Thai soup”", "operator=phrase&writes=3&refresh=0")
    .with_budgets("new texts=1&deletes=1")
    .with_fixes(&[
        Fix::new("The query is put in lower case, as the texts are", "mistake=raw-query")
            .between("With an analyzed query", "With the query as typed"),
        Fix::new("The lists keep the positions of words", "mistake=no-positions")
            .between("With positions", "Without positions"),
    ])
    .with_caveat("Each write is refreshed at once here. With a buffer, a new text is found later."),
    CheckQuestion::new(
        "not-yet",
        "With a buffer, can a query miss a text that was just written?",
        "A text is written, but not found yet",
    )
    .of("three texts and the query “Thai AND soup”", "")
    .with_budgets("new texts=1")
    .with_caveat("The text waits in a buffer. The next refresh makes it searchable."),
    CheckQuestion::new(
        "deleted",
        "Can a merge bring a deleted text back?",
        "A deleted text is never found",
    )
    .of("three texts and one delete", "refresh=0")
    .with_budgets("new texts=1&deletes=1")
    .with_fixes(&[Fix::new(
        "A merge drops the texts that have a delete mark",
        "mistake=merge-forgets-marks",
    )
    .between("If merges obey delete marks", "If merges forget them")]),
    CheckQuestion::new(
        "stuffing",
        "Under BM25, can repeating a word 100 times raise a score tenfold?",
        "Stuffing does not raise a score tenfold",
    )
    .of("three ordinary texts", "")
    .with_budgets("new texts=1&stuffed texts=1")
    .with_fixes(&[Fix::new("Each repeat of a word adds less than the last", "ranking=count")
        .between("Under BM25", "With a plain count")])
    .with_caveat("BM25 is no spam filter. A stuffed text can still rank first."),
];

const REFRESH: &str = "refresh interval";

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "wait",
        "How long until a new text can be found?",
        "After {a at 1000} on average with a refresh every second, \
         and after {a at 10000} with one every 10 s.",
    )
    .of("12 texts that are written at random times", "changing&writes=12")
    .across(REFRESH, "refresh=1000,2000,4000,6000,8000,10000")
    .showing(
        Quantity::new("Time until a text is searchable", "s"),
        &[Curve::new("new text", "", Metric("wait"))],
    )
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "merges",
        "What do frequent refreshes cost in merges?",
        "Merges copy a text {a at 2000} times with a refresh every 2 s, \
         and {a at 10000} times with one every 10 s.",
    )
    .of("20 texts that come and go", "changing&writes=20")
    .across(REFRESH, "refresh=2000,4000,6000,8000,10000")
    .showing(
        Quantity::new("Copies that merges make of each text", ""),
        &[
            Curve::new("1 segment", "segments=1", Metric("copies")),
            Curve::new("3 segments", "segments=3", Metric("copies")),
        ],
    )
    .with_seeds(30)
    .with_caveat("More segments save copies, but a query must then walk more lists."),
];
