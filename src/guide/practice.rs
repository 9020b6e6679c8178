//! The tab *Practice*: things to try, challenges, and the way to a task of one's own.

use super::{Ask, Shown};
use crate::place::Step;
use crate::session::{LawRow, Msg};
use crate::shell::progress::{self, Progress};
use crate::shell::route::Route;
use crate::tabs::lesson::{prose, section};
use crate::terms::Explainer;
use crate::ui::hear::on_click;
use crate::ui::lab_ref::LabRef;
use crate::ui::tab_row::Tab;
use lab_kit::measure::numbers::counted;
use labs::interview::Problem;
use labs::replaced::replacements;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// A line of *Try this*, as the progress names it.
pub(super) fn tried(nth: usize) -> String {
    format!("try-{}", nth + 1)
}

/// The tab.
pub fn practice(lab: LabRef, shown: &Shown, laws: &[LawRow], on: &Callback<Msg>) -> Html {
    let guide = &lab.0.guide;
    let (kind, list) = match replacements(lab.card.slug) {
        Some(problems) => ("design problem", design_problems(problems)),
        None => ("challenge", challenges(lab, &shown.progress, on)),
    };
    let lead = format!(
        "Solve {}, or watch {}.",
        counted(
            replacements(lab.card.slug).map_or(lab.listed_challenges(0).count(), <[_]>::len) as u64,
            kind
        ),
        counted(guide.tries.len() as u64, "short experiment")
    );
    tag!(div, class: "practice")
        .child(tag!(p, class: "practice-lead").text(lead))
        .child(super::task_form::sheet(lab, shown, laws, on))
        .child(list)
        .child(try_this(lab, &shown.progress, on))
        .into()
}

fn challenges(lab: LabRef, progress: &Progress, on: &Callback<Msg>) -> Tag {
    let lines = lab.listed_challenges(0).enumerate().map(|(nth, it)| {
        let is_done = progress.has(&[progress::TASK, it.key].concat());
        let start = button(("Challenge", nth), (it.title, it.ask), is_done);
        // Terms are explained once the text stands on the stage.
        let ask = prose(tag!(p), it.ask, &Explainer::silent());
        tag!(li)
            .child(start.clicked(on_click(on, Msg::Guide(Ask::Task(it.key.to_owned())))))
            .child(tag!(div).child(tag!(b).text(it.title)).child(ask))
    });
    section("Challenges").child(tag!(ul, class: "to-do").children(lines))
}

/// Links to problems of the whiteboard, and to the mock interview.
fn design_problems(problems: &[Problem]) -> Tag {
    let line = |href: String, title: &'static str, about: &'static str| {
        let link = tag!(a, href: href).child(tag!(b).text(title));
        tag!(li).child(tag!(div).child(link).child(tag!(p).text(about)))
    };
    let lines = problems.iter().map(|problem| {
        let step = Step::of(problem);
        line(step.address(), problem.title, problem.about)
            .maybe(step.is_done().then(|| tag!(span, class: "tone-ok").text("✓ Solved")))
    });
    let interview = line(
        Route::Interview.write(),
        "Mock interview",
        "Take one problem from the requirements to the deep dive.",
    );
    section("On the whiteboard").child(tag!(ul, class: "to-do").children(lines.chain([interview])))
}

fn try_this(lab: LabRef, progress: &Progress, on: &Callback<Msg>) -> Tag {
    let titled = lab.0.guide.tries.iter().zip(lab.0.practice.tries).enumerate();
    let lines = titled.map(|(nth, (it, title))| {
        let start = button(("Try", nth), (title, it.say), progress.has(&tried(nth)));
        let tab = it.tab().and_then(|tab| Tab::of(tab.split('=').next()?));
        tag!(li)
            .child(start.clicked(on_click(on, Msg::Guide(Ask::Try(nth)))))
            .child(tag!(div).text(*title))
            .maybe(tab.map(|tab| tag!(small).text(tab.label())))
    });
    section("Try this").child(tag!(ul, class: "to-do").children(lines))
}

/// The button of a line. It covers the whole line.
fn button((kind, nth): (&str, usize), (title, text): (&str, &'static str), is_done: bool) -> Tag {
    let name = format!("{kind} {}: {title}{}", nth + 1, if is_done { ", done" } else { "" });
    let sign = match is_done {
        true => tag!(b, class: "tone-ok").text("✓").into(),
        false => crate::ui::icons::play(),
    };
    tag!(button, class: "icon", "aria-label": name, "aria-description": text).child(sign)
}
