//! The tab *Practice*: challenges, the code exercise, the interview's questions, and the way to a task of one's own.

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
use lab_kit::guide::Challenge;
use lab_kit::view::lesson::interview;
use labs::exercises::{self, Exercise};
use labs::interview::Problem;
use labs::replaced::replacements;
use labs::roles::{self, Role};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The tab.
pub fn practice(lab: LabRef, shown: &Shown, laws: &[LawRow], on: &Callback<Msg>) -> Html {
    let list = match replacements(lab.card.slug) {
        Some(problems) => design_problems(problems),
        None => challenges(lab, &shown.progress, on),
    };
    let answer = |text| prose(tag!(p), text, &Explainer::silent());
    let interview = tag!(div, class: "interview-questions").children(interview(lab.0, &answer));
    tag!(div, class: "practice")
        .child(standing(lab, &shown.progress, on))
        .child(list)
        .maybe(exercise(lab))
        .child(section("In an interview").child(interview))
        .child(super::task_form::sheet(lab, shown, laws, on))
        .into()
}

/// Whether the lab is done, or else what it lacks.
fn standing(lab: LabRef, progress: &Progress, on: &Callback<Msg>) -> Tag {
    let lead = tag!(p, class: "practice-lead");
    if progress.is_complete() {
        lead.child(tag!(b, class: "tone-ok").text("✓ This lab is done."))
            .text(" Practise more, or go on.")
    } else if lab.steps().is_none() {
        lead.text("Solve one challenge, and this lab is done.")
    } else {
        let play =
            tag!(button, class: "place").clicked(on_click(on, Msg::Guide(Ask::Tab(Tab::Play))));
        lead.text("This lab is done when you have ")
            .child(play.text("found a fix in Play"))
            .text(".")
    }
}

fn challenges(lab: LabRef, progress: &Progress, on: &Callback<Msg>) -> Tag {
    let lines = lab.listed_challenges(0).enumerate().map(|(nth, it)| {
        let is_done = progress.has(&[progress::TASK, it.key].concat());
        let start = button(nth, it, is_done);
        // Terms are explained once the text stands on the stage.
        let ask = prose(tag!(p), it.ask, &Explainer::silent());
        tag!(li)
            .child(start.clicked(on_click(on, Msg::Guide(Ask::Task(it.key.to_owned())))))
            .child(tag!(div).child(tag!(b).text(it.title)).child(ask))
    });
    section("Challenges").child(tag!(ul, class: "to-do").children(lines))
}

/// The link to the lab's exercise in the lab that judges code.
fn exercise(lab: LabRef) -> Option<Tag> {
    let (slug, judge) = (lab.card.slug, roles::lab(Role::CodeJudge)?.card.slug);
    let Exercise { key, about, .. } = exercises::of(slug)?;
    let step = Step { title: "Write it in JavaScript", lab: judge, problem: Some(key) };
    let line = line(step.address(), step.title, about)
        .maybe(step.is_done().then(solved))
        .on_click(move |_| Progress::of(slug).note(progress::EXERCISE));
    Some(section("Write it yourself (optional)").child(tag!(ul, class: "to-do").child(line)))
}

/// A line that leads to another page.
fn line(href: String, title: &'static str, about: &'static str) -> Tag {
    let link = tag!(a, href: href).child(tag!(b).text(title));
    tag!(li).child(tag!(div).child(link).child(tag!(p).text(about)))
}

fn solved() -> Tag {
    tag!(span, class: "tone-ok").text("✓ Solved")
}

/// Links to problems of the whiteboard, and to the mock interview.
fn design_problems(problems: &[Problem]) -> Tag {
    let lines = problems.iter().map(|problem| {
        let step = Step::of(problem);
        line(step.address(), problem.title, problem.about).maybe(step.is_done().then(solved))
    });
    let interview = line(
        Route::Interview.write(),
        "Mock interview",
        "Take one problem from the requirements to the deep dive.",
    );
    section("On the whiteboard").child(tag!(ul, class: "to-do").children(lines.chain([interview])))
}

/// The button of a challenge. It covers the whole line.
fn button(nth: usize, Challenge { title, ask, .. }: &Challenge, is_done: bool) -> Tag {
    let name = format!("Challenge {}: {title}{}", nth + 1, if is_done { ", done" } else { "" });
    let sign = match is_done {
        true => tag!(b, class: "tone-ok").text("✓").into(),
        false => crate::ui::icons::play(),
    };
    tag!(button, class: "icon", "aria-label": name, "aria-description": *ask).child(sign)
}
