//! The choices of *Fix it*, in *Play* and in a task.

use crate::session::Msg;
use crate::ui::hear::on_click;
use crate::ui::words::truth;
use lab_kit::fix::FixSpec;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// What a learner has found out about a choice: the class of a colour, and a few words.
pub type Mark = (&'static str, String);

/// A button for each choice. `mark` gives what stands below the words of one, by its index.
pub fn choices(
    spec: &FixSpec,
    chosen: Option<usize>,
    mark: &dyn Fn(usize) -> Option<Mark>,
    on: &Callback<Msg>,
) -> Tag {
    let buttons = spec.choices.iter().enumerate().map(|(nth, choice)| {
        let (tone, words) = mark(nth).unzip();
        tag!(button, "aria-pressed": truth(chosen == Some(nth)))
            .clicked(on_click(on, Msg::Choose(nth)))
            .child(
                tag!(span)
                    .child(tag!(span).text(choice.text))
                    .text(" ")
                    .child(tag!(small, class: tone).text(words)),
            )
    });
    tag!(div, class: "choices", role: "group", "aria-label": spec.form.question()).children(buttons)
}
