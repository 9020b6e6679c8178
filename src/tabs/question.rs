//! What model checking and many runs have in common on the tab *Check*: one list of questions, and folds.

use crate::ui::hear::on_click;
use crate::ui::lab_ref::LabRef;
use widgets::tag;
use widgets::tag::{Tag, Value};
use yew::prelude::*;

/// A question of the list: one of the lab's by its index, or else that about the run of *Play*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Question {
    /// Model checking answers it.
    Check(Option<usize>),
    /// Many runs answer it.
    Many(Option<usize>),
}

/// The questions that are not shown, each with the press that asks it.
pub fn other_questions(
    lab: LabRef,
    shown: Question,
    has_own_run: bool,
    on: &Callback<Question>,
) -> Tag {
    let group = |title: &'static str,
                 own: &'static str,
                 texts: Vec<&'static str>,
                 kind: fn(Option<usize>) -> Question| {
        let of_lab = texts.into_iter().enumerate().map(|(nth, text)| (kind(Some(nth)), text));
        let all = has_own_run.then_some((kind(None), own)).into_iter().chain(of_lab);
        let items = Vec::from_iter(all.filter(|(question, _)| *question != shown).map(
            |(question, text)| {
                tag!(li).key(text).child(tag!(button).clicked(on_click(on, question)).text(text))
            },
        ));
        tag!(div, hidden: items.is_empty())
            .child(tag!(h2).text(title))
            .child(tag!(ul).children(items))
    };
    let check = lab.card.check.map(|_| {
        let texts = lab.questions.check.iter().map(|it| it.text).collect();
        group("Can it happen? Model checking", "Check my run from Play", texts, Question::Check)
    });
    let texts = lab.questions.many.iter().map(|it| it.text).collect();
    tag!(section, class: "other-questions", "aria-label": "Other questions").maybe(check).child(
        group("How often? How slow? Many runs", "Measure my run from Play", texts, Question::Many),
    )
}

/// The question that is shown.
pub fn question(text: impl Value) -> Tag {
    tag!(h2, class: "question", tabindex: "-1")
        .text(text.value().map(|it| crate::ui::words::with_units_joined(&it)))
}

/// A part that is folded away under its title, unless it `is_open`.
pub fn folded(title: &'static str, is_open: bool) -> Tag {
    tag!(details, class: "folded", open: is_open).child(tag!(summary).text(title))
}
