//! What the guide says of a task: its guess, its goals, its verdict, and the ways out of it.

use super::Ask;
use super::attempt::Stand;
use super::bar::{Button, Parts, ask, said, small};
use super::goals::checklist;
use super::shown::CurrentTask;
use crate::place::{Place, Step};
use crate::session::Msg;
use crate::shell::browser;
use crate::shell::progress::{self, Progress};
use crate::shell::route::Route;
use crate::tabs::lesson::prose;
use crate::terms::Explainer;
use crate::ui::hear::on_click;
use crate::ui::lab_ref::LabRef;
use crate::ui::words::{sentence, short_title};
use lab_kit::guide::Ruling;
use labs::exercises;
use labs::replaced::replacements;
use labs::roles::{self, Role};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The title of a task.
fn heading(title: impl tag::Value) -> Tag {
    tag!(h3, class: "guide-title").text(title)
}

pub(super) fn of_task(lab: LabRef, task: &CurrentTask, is_embed: bool) -> Parts {
    let leave = |name| (!is_embed).then(|| ask(name, Ask::EndTask)).into_iter().collect::<Vec<_>>();
    let word = |is_yes| if is_yes { "yes" } else { "no" };
    let (title, said, answers) = match &task.stand {
        Stand::Guessing(question) => (
            "Guess first",
            vec![said(lab, question)],
            vec![ask("Yes", Ask::Guess(true)), ask("No", Ask::Guess(false))],
        ),
        Stand::Guessed(question, mine, truth, how) => {
            let answers = format!("You guessed {}. The run says {}. ", word(*mine), word(*truth));
            (
                if mine == truth { "✓ Right" } else { "✕ Wrong" },
                vec![said(lab, question), small(answers, &sentence(how))],
                vec![("Start the challenge", Some(Msg::Reset))],
            )
        }
        _ => return of_attempt(lab, task, leave("Leave"), is_embed),
    };
    // Beside “Yes” and “No”, a verb would read as a third answer.
    let buttons = [leave("Cancel"), answers].concat();
    Parts { title: title.to_owned(), buttons, said, ..Parts::default() }
}

/// A task after its guess: what is to be done, how the attempt stands, and the goals.
fn of_attempt(lab: LabRef, task: &CurrentTask, mut buttons: Vec<Button>, is_embed: bool) -> Parts {
    let challenges = lab.0.guide.challenges;
    let challenge = task.nth.and_then(|nth| challenges.get(nth));
    let mut text = Vec::from_iter(challenge.map(|challenge| heading(challenge.title)));
    text.extend(preface(task));
    text.push(said(lab, &task.ask));
    text.push(verdict_kind(task));
    let mut unannounced = vec![checklist(task)];
    let replacement = task.nth.filter(|_| !is_embed).and_then(|nth| replacement(lab, nth));
    let reset = ("Reset", Some(Msg::Reset));
    let ruling = if let Stand::Judged(ruling) = &task.stand { Some(ruling) } else { None };
    let is_solved = ruling.is_some_and(|it| it.outcome.is_solved());
    let copy = (!is_embed).then(|| ask("Copy your solution", Ask::CopyLink));
    let mut exits = Vec::from_iter(copy);
    if is_solved {
        unannounced.extend(task.nth.map(|nth| small("Why: ", challenges[nth].why)));
        unannounced.push(solution_link(is_embed));
        buttons.push(reset);
        match task.nth.filter(|_| !is_embed).map(|nth| lab.listed_challenges(nth + 1).next()) {
            Some(_) if replacement.is_some() => {}
            Some(Some(next)) => buttons.push(ask("Next", Ask::Task(next.key.to_owned()))),
            Some(None) => buttons.push(ask("Finish", Ask::EndTask)),
            None => buttons.append(&mut exits),
        }
    } else {
        unannounced.extend(ruling.and_then(|it| it.missed.clone()).map(|link| {
            // In another tab, so that the attempt stays.
            let href = Route::run(lab.card.slug, link).write();
            tag!(p).child(tag!(a, href: href, target: "_blank").text("Open the run that missed"))
        }));
        buttons.extend(task.nth.map(|_| ask("Hint", Ask::Hint)));
        buttons.extend([reset, ask("Judge", Ask::Judge)]);
    }
    unannounced.extend(replacement);
    // The right moment for a move is found by what has just happened.
    let has_note = (task.has_user_actions || task.has_events)
        && matches!(task.stand, Stand::Moving | Stand::Told(_));
    let title = format!("Moves {}/{}", task.moves.0, task.moves.1);
    Parts { title, buttons, exits, said: text, unannounced, has_note }
}

/// The link from a challenge to the design problem that is listed in its place.
fn replacement(lab: LabRef, nth: usize) -> Option<Tag> {
    let problem = replacements(lab.card.slug)?.get(nth)?;
    let link = tag!(a, href: Step::of(problem).address()).text(problem.title);
    Some(tag!(p).text("Draw a similar system on the whiteboard: ").child(link))
}

/// The title and the words that a teacher has given to a task.
fn preface(CurrentTask { preface: [title, words], .. }: &CurrentTask) -> impl Iterator<Item = Tag> {
    let words = (!words.is_empty()).then(|| tag!(p, class: "task-words").text(words.clone()));
    (!title.is_empty()).then(|| heading(title.clone())).into_iter().chain(words)
}

fn solution_link(is_embed: bool) -> Tag {
    let link = if is_embed { "“Open in Faultline”" } else { "The address of this page" };
    small("", &[link, " is the link to your solution."].concat())
}

fn copy_solution(button: Tag, on: &Callback<Msg>) -> Tag {
    button.clicked(on_click(on, Msg::Guide(Ask::CopyLink))).text("Copy your solution")
}

/// The way back to the list of tasks, the solution's link and the words of a teacher, above a lab's own column.
pub fn way_out(lab: LabRef, task: &CurrentTask, on: &Callback<Msg>) -> Html {
    let leave = on_click(on, Msg::Guide(Ask::EndTask));
    let leave = match crate::on_call::origin(task.digest) {
        Some(outage) => tag!(a, class: "way-out", href: outage).text("← Back to the outage"),
        None => tag!(div, class: "way-out row")
            .maybe(way_to_lab(lab, task))
            .child(tag!(button, class: "plain").clicked(leave).text("← All challenges"))
            .child(copy_solution(tag!(button, class: "plain"), on)),
    };
    [leave].into_iter().chain(preface(task)).map(Html::from).collect()
}

/// The way back from a code exercise to the lab that has led to it.
fn way_to_lab(lab: LabRef, task: &CurrentTask) -> Option<Tag> {
    let key = lab.0.guide.challenges
        [task.nth.filter(|_| roles::has(lab.card.slug, Role::CodeJudge))?]
    .key;
    let origin = labs::listed(
        exercises::lab_of(key).filter(|slug| Progress::of(slug).has(progress::EXERCISE))?,
    )?
    .card;
    let link = tag!(a, class: "way-back", href: Route::lab(origin.slug).write() + "?tab=practice");
    Some(link.text(["← Back to “", short_title(origin.title), "”"].concat()))
}

/// The ways on from a solved task, for a lab's own column.
pub fn onwards(lab: LabRef, task: &CurrentTask, is_embed: bool, on: &Callback<Msg>) -> Html {
    let next = task.nth.filter(|_| !is_embed).and_then(|nth| {
        if let Some(planned) = Place::of(lab.card.slug, Some(lab.0.guide.challenges[nth].key)) {
            return Some(planned.onwards());
        }
        if let Some(back) = way_to_lab(lab, task) {
            return Some(back);
        }
        let next = lab.listed_challenges(nth + 1).next()?;
        let start = on_click(on, Msg::Guide(Ask::Task(next.key.to_owned())));
        Some(tag!(button).clicked(start).text("Next challenge"))
    });
    if let Some(outage) = crate::on_call::origin(task.digest).filter(|_| !is_embed) {
        let back = tag!(button, class: "go").on_click(move |_| browser::go_to(&outage));
        return tag!(div, class: "board-ways")
            .child(back.text("Back to the outage"))
            .child(copy_solution(tag!(button), on))
            .into();
    }
    [solution_link(is_embed)].into_iter().chain(next).map(Html::from).collect()
}

/// The line above the goals: what to do next, or the verdict.
fn verdict_kind(task: &CurrentTask) -> Tag {
    let how = match (task.has_user_actions, task.has_events, task.params.is_empty()) {
        _ if task.is_choice => "Then press “Judge”.",
        (false, false, _) => "Use the parameters, and keep the system working. Then press “Judge”.",
        (_, _, false) => {
            "Set the parameters first. Step to the right moment and act. Then press “Judge”."
        }
        (false, true, _) => {
            "Step on, and press a message or timer in the picture. Then press “Judge”."
        }
        (true, ..) => "Step to the right moment and make your move. Then press “Judge”.",
    };
    let (tone, bold, rest) = match &task.stand {
        Stand::Told(what) => (None, *what, String::new()),
        Stand::Judging if task.is_choice => (None, "Judging… ", String::new()),
        Stand::Judging => {
            (None, "Judging… ", "The same setting is played under other seeds.".into())
        }
        Stand::Judged(ruling) if ruling.outcome.is_solved() => {
            let scope =
                if ruling.seeds > 1 || task.is_choice { ruling.scope() } else { String::new() };
            (Some("tone-ok"), "✓ Solved. ", scope)
        }
        Stand::Judged(ruling) => (Some("tone-lost"), "✕ Not yet. ", objection(ruling)),
        _ => (None, "", how.to_owned()),
    };
    let line = tag!(p, class: "standing").child(tag!(b, class: tone).text(bold));
    prose(line, &rest, &Explainer::of_lab())
}

/// The rule that a solution does not keep, or else the number of goals that it misses.
fn objection(Ruling { outcome, .. }: &Ruling) -> String {
    let missed = outcome.goals.iter().filter(|(is_met, _)| !is_met).count();
    match (&outcome.violated_rule, missed, outcome.goals.len()) {
        (Some(violated_rule), ..) => sentence(violated_rule),
        (None, _, 1) => "The goal is missed.".to_owned(),
        (None, 1, all) => format!("1 of {all} goals is missed."),
        (None, _, all) => format!("{missed} of {all} goals are missed."),
    }
}
