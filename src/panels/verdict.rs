//! The verdict of *Prove it*: the answer, the reason, what was measured, and the bounds.

use crate::ui::words::sentence;
use lab_kit::fix::{Report, Row, Standing};
use widgets::tag;
use widgets::tag::Tag;

/// The class of a verdict's colour, and its sign.
pub fn face(standing: Standing) -> (&'static str, &'static str) {
    match standing {
        Standing::Proved | Standing::Meets => ("tone-ok", "✓"),
        Standing::Tolerated => ("tone-wait", "!"),
        Standing::Unfinished => ("tone-soft", "○"),
        Standing::Harmed | Standing::Violated | Standing::Misses => ("tone-lost", "✕"),
    }
}

/// The answer and its reason. Without a choice or its explanation, the reason is the end of the counterexample.
pub fn answer(report: &Report, has_choice: bool) -> [Tag; 3] {
    let (tone, sign) = face(report.standing);
    let headline = tag!(p, class: ["verdict-answer ", tone].concat())
        .child(tag!(span, "aria-hidden": "true").text([sign, " "].concat()))
        .text(report.headline.clone());
    let remark = match report.standing {
        Standing::Violated => Some(["Violated: “", &report.law, "”"].concat()),
        Standing::Unfinished => Some(
            "This system is too large for the search, so your choice is not judged.".to_owned(),
        ),
        Standing::Tolerated if has_choice => {
            Some("This is right: no choice here ends the harm safely.".to_owned())
        }
        _ => None,
    };
    let reason = match (if has_choice { &*report.explanation } else { "" }, &*report.ending) {
        ("", "") => None,
        ("", ending) => Some(sentence(ending)),
        (explanation, _) => Some(explanation.to_owned()),
    };
    [
        headline,
        tag!(p, class: ["verdict-remark ", tone].concat()).text(remark),
        tag!(p, class: "verdict-reason").text(reason),
    ]
}

/// A bar for each system that was measured, or only for the learner's.
pub fn measured(rows: &[Row], shows_all: bool) -> Tag {
    let row = |row: &Row| {
        let (tone, sign) = face(if row.meets_target { Standing::Meets } else { Standing::Misses });
        let share = ["--share:", &kernel::decimal::fixed(row.share, 3)].concat();
        tag!(li, class: tone, style: share, "aria-current": row.is_own.then_some("true"))
            .child(
                tag!(span)
                    .text(row.label.clone())
                    .child(tag!(i).text(row.is_own.then_some(" (yours)"))),
            )
            .child(tag!(b).text([sign, "\u{a0}", &row.value].concat()))
            .child(tag!(small).text(row.price.clone()))
    };
    tag!(ul, class: "measured-choices", hidden: rows.is_empty())
        .children(rows.iter().filter(|it| shows_all || it.is_own).map(row))
}

/// What the verdict covers.
pub fn bounds(report: &Report) -> Tag {
    let sentences =
        Vec::from_iter([&report.scope].into_iter().chain(&report.limits).map(String::as_str));
    tag!(p, class: "verdict-bounds").text(sentences.join(" "))
}
