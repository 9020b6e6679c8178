//! The sheet on which a teacher makes a task of the run on the stage.

use super::{Ask, Shown};
use crate::session::{LawRow, Msg};
use crate::share;
use crate::shell::browser;
use crate::shell::route::{Route, TASK};
use crate::ui::hear::on_click;
use crate::ui::lab_ref::LabRef;
use crate::ui::words::{capital, sentence};
use kernel::{Kind, Recipe, Time, Verdict};
use lab_kit::Entry;
use lab_kit::guide::Assignment;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const SHEET: &str = "task-sheet";

/// What a teacher has filled in. A task on a text has only a title and words.
#[derive(Clone, Debug, PartialEq)]
pub struct Form {
    title: String,
    words: String,
    /// Whether the task is to make one of the choices of *Fix it*.
    is_choice: bool,
    law: usize,
    moves: usize,
    /// The keys of the allowed parameters.
    params: Vec<&'static str>,
}

impl Form {
    fn read(lab: LabRef) -> Form {
        let number = |field| browser::value_of(field).parse().unwrap_or_default();
        let is_ticked = |key: &&str| {
            browser::find(&["#task-params [name=", key, "]:checked"].concat()).is_some()
        };
        Form {
            title: browser::value_of("#task-title"),
            words: browser::value_of("#task-words"),
            is_choice: browser::find("#task-choose:checked").is_some(),
            law: number("#task-law"),
            moves: number("#task-moves"),
            params: lab.0.params.iter().map(|param| param.key).filter(is_ticked).collect(),
        }
    }

    /// The task that starts with a recipe.
    pub fn task(&self, entry: &Entry, recipe: &Recipe) -> Result<Assignment, String> {
        let task = match entry.input.document {
            Some(_) => Assignment::set_on_text(entry, recipe)?,
            None if self.is_choice => Assignment::set_choices(entry)?,
            None => Assignment::set(entry, recipe, self.law, self.moves)?
                .allowing(entry, &self.params)?,
        };
        task.with_preface(entry, &self.title, &self.words)
    }
}

/// The property that a run violates first, as far as a task would judge it. The picture may not have come so far.
pub(super) fn first_violated(entry: &Entry, recipe: &Recipe) -> Option<usize> {
    let recipe = entry.input.document.is_none().then_some(recipe)?;
    let steps = Assignment::set(entry, recipe, 0, 1).ok()?.with(|task| task.steps);
    let mut run = entry.start(recipe.clone()).ok()?;
    run.advance(Time::END, steps);
    let violated = run.verdicts().into_iter().enumerate().filter_map(|(nth, verdict)| {
        if let Verdict::Broken(breach) = verdict { Some((breach.step, nth)) } else { None }
    });
    violated.min().map(|(_, nth)| nth)
}

/// The sheet, and the button that opens it.
pub(super) fn sheet(lab: LabRef, shown: &Shown, laws: &[LawRow], on: &Callback<Msg>) -> Tag {
    let about = match lab.input.document {
        Some(key) => format!(
            "A task starts with the {key} in the picture. Its load, faults and SLOs stay as they are. Learners \
             change the rest until it meets every SLO. Write your own {key} in the tab Play."
        ),
        None => "A task starts with the run in the picture. If the property holds there, learners must violate it \
                 by actions. If it is violated, learners must fix that with parameters. A fix must keep the system \
                 working, under the same workload and faults."
            .to_owned(),
    };
    let [title_max, words_max] = Assignment::PREFACE_MAX;
    let title = tag!(input, "type": "text", id: "task-title", maxlength: title_max);
    let words = tag!(textarea, id: "task-words", rows: "2", maxlength: words_max);
    let make = on.reform(move |_| Msg::Guide(Ask::Set(Box::new(Form::read(lab)))));
    let buttons = tag!(div, class: "row")
        .child(tag!(button, class: "go").clicked(make).text("Make the task"))
        .child(tag!(button, popovertarget: SHEET).text("Close"));
    let sheet =
        tag!(div, id: SHEET, popover: "auto", role: "dialog", "aria-label": "A task for others")
            .typed(on.reform(|_| Msg::Guide(Ask::EditForm)))
            .child(tag!(h3, class: "practice-lead").text("A task for others"))
            .child(tag!(p, class: "empty").text(about))
            .child(tag!(label).text("Title").child(title))
            .child(tag!(label).text("Your words to the learners").child(words))
            .maybe(lab.input.document.is_none().then(|| rules(lab, laws, shown.proposed)))
            .child(tag!(footer).child(buttons).child(made(lab, shown)));
    let open = tag!(button, popovertarget: SHEET).clicked(on_click(on, Msg::Guide(Ask::OpenForm)));
    tag!(section).child(open.text("Set a task for others")).child(sheet)
}

/// The law, the number of moves, and the allowed parameters.
fn rules(lab: LabRef, laws: &[LawRow], proposed: Option<usize>) -> Tag {
    // No single run shows that there is no way back.
    let fit = || {
        (0..laws.len()).filter(|&nth| laws[nth].is_listed && laws[nth].kind != Kind::Recoverable)
    };
    let chosen = fit().min_by_key(|&nth| Some(nth) != proposed);
    // A browser reads `selected` only of a new option, so an option's key changes with the proposal.
    let names = fit().map(|nth| {
        tag!(option, value: nth, selected: Some(nth) == chosen)
            .key(format!("{}:{nth}", chosen.unwrap_or_default()))
            .text(laws[nth].name)
    });
    let law = tag!(label).text("Property ").child(tag!(select, id: "task-law").children(names));
    let moves =
        (1..=Assignment::MOVES_MAX).map(|moves| tag!(option, selected: moves == 3).text(moves));
    let moves = tag!(label).text("Moves ").child(tag!(select, id: "task-moves").children(moves));
    let mut params = tag!(fieldset, id: "task-params")
        .child(tag!(legend).text("Parameters that a fix may change"));
    for param in lab.0.params.iter().filter(|param| !lab.0.practice.scenario.has(param.key)) {
        let tick = tag!(input, "type": "checkbox", name: param.key, checked: true);
        params = params.child(tag!(label).child(tick).text(capital(param.label)));
    }
    let choose = tag!(label)
        .child(tag!(input, "type": "checkbox", id: "task-choose"))
        .text("Set the fault and the choices of “Fix it” instead. “Prove it” judges the learner’s choice.");
    let of_run = tag!(div, class: "task-rules")
        .child(tag!(div, class: "row").child(law).child(moves))
        .child(params);
    tag!(div).child(choose).child(of_run)
}

/// The link to the task that was made last, or why none was.
fn made(lab: LabRef, shown: &Shown) -> Tag {
    let made = shown.set.as_ref().map(|set| match set {
        Err(why) => tag!(p, class: "error").text(sentence(why)),
        Ok((code, ask)) => {
            let address = share::address(&Route::lab(lab.card.slug).guided([TASK, code].concat()));
            let link =
                tag!(input, "type": "text", readonly: true, "aria-label": "Link to the task");
            let judge = tag!(p, class: "empty")
                .text(
                    "Solve it once yourself: not every task has a solution. Learners send \
                    the link of their solution back. ",
                )
                .child(
                    tag!(a, href: Route::Teach.write(),
                    target: "_blank")
                    .text("Judge a whole class"),
                );
            tag!(div)
                .child(tag!(a, href: address.clone()).text(ask.clone()))
                .child(link.value(address.clone().into()))
                .child(share::copy_button("Copy the task", address))
                .child(judge)
        }
    });
    tag!(div, class: "task-made", role: "status").maybe(made)
}
