//! How the view is laid out: question and answer at the side, the chart beside them, and all figures below it.

use super::chart::{Drawing, Room};
use super::form::{Form, form};
use super::results::scrolling;
use super::{ManyMsg, ManyTab, PageCommand, export};
use crate::tabs::question::{Question, folded, other_questions, question};
use crate::ui::words::{sentence, words_with_units};
use std::rc::Rc;
use web_sys::Element;
use widgets::tag;
use widgets::tag::Tag;
use yew::html::{Scope, ontoggle};
use yew::prelude::*;

/// What a question and the own experiment are drawn for.
pub struct Viewer<'a> {
    /// Hears what is pressed.
    pub link: &'a Scope<ManyTab>,
    /// The size of the picture.
    pub room: Room,
    /// Whether all figures are unfolded.
    pub wants_figures: bool,
}

/// What the view shows of either.
pub struct Parts {
    question: String,
    /// The answer, or how things stand until there is one.
    pub answer: String,
    /// Whether the answer is final.
    pub is_done: bool,
    /// What stands below the answer.
    pub notes: Vec<Tag>,
    /// The picture.
    pub figure: Tag,
    /// The picture as a table.
    pub table: Option<Tag>,
    /// All other figures, where they are wanted.
    pub figures: Option<Tag>,
}

impl Parts {
    /// A question without results.
    pub fn new(question: String, answer: String) -> Parts {
        let (notes, figure) = (Vec::new(), tag!(div, class: "many-blank"));
        Parts { question, answer, is_done: false, notes, figure, table: None, figures: None }
    }

    /// Makes a chart the picture. `control` stands beside its title.
    pub fn draw(&mut self, drawing: &Drawing, control: Option<Tag>, viewer: &Viewer) {
        let Viewer { link, room, .. } = viewer;
        let (on_resize, on_open) = (link.callback(ManyMsg::Resize), link.callback(ManyMsg::Open));
        self.figure = drawing.figure(*room, control, &on_resize, &on_open);
        self.table = Some(drawing.table());
    }
}

impl ManyTab {
    pub(super) fn layout(&self, ctx: &Context<Self>) -> Tag {
        let props = ctx.props();
        let viewer =
            Viewer { link: ctx.link(), room: self.room, wants_figures: self.are_figures_open };
        let parts = match self.question {
            Some(nth) => self.answers.parts(nth, &viewer),
            None => self.own.parts(props, &viewer),
        };
        let has_results = parts.table.is_some();
        let complaint =
            tag!(p, class: "error complaint", role: "alert", hidden: self.complaint.is_none());
        let answer = tag!(p, class: "answer", role: "status", "data-done": parts.is_done);
        let side = tag!(div, class: "side")
            .child(complaint.text(self.complaint.as_deref().map(sentence)))
            .child(question(parts.question))
            .child(unbroken(answer, &parts.answer))
            .child(tag!(div, class: "many-notes").children(parts.notes))
            .child(other_questions(
                props.lab,
                Question::Many(self.question),
                props.has_own_run,
                &props.on_question,
            ))
            .child(self.folds(ctx, has_results));
        // While the figures are folded, a screen reader still has the picture as a table.
        let is_unfolded = self.are_figures_open && has_results;
        let table = parts.table.map(|table| match is_unfolded {
            true => scrolling("The picture as a table", table),
            false => table,
        });
        let figures = tag!(div, class: if is_unfolded { "many-figures" } else { "unseen" });
        let figures = match self.question {
            Some(_) => figures.maybe(table).maybe(parts.figures),
            None => figures.maybe(parts.figures).maybe(table),
        };
        tag!(div, class: "many", "data-question": self.question.is_some())
            .child(side)
            .child(tag!(div, class: "many-main").child(parts.figure).child(figures))
    }

    /// The own experiment, and all figures. What is folded is not drawn.
    fn folds(&self, ctx: &Context<Self>, has_results: bool) -> Tag {
        let (props, link) = (ctx.props(), ctx.link());
        let fold = |title, is_open, message: fn(bool) -> ManyMsg| {
            let hear = link.callback(move |event: Event| {
                message(event.target_unchecked_into::<Element>().has_attribute("open"))
            });
            folded(title, is_open).on(Rc::new(ontoggle::Wrapper::new(hear)))
        };
        let own = self.is_form_open.then(|| {
            let form = form(&Form {
                lab: props.lab,
                experiment: &self.own.experiment,
                user_actions: props.user_actions,
                is_single: true,
                is_busy: self.own.engine.is_busy(),
                is_own_data: props.is_own_data,
                on_choose: link.callback(ManyMsg::Choose),
                on_ask: props.on_command.reform(|()| PageCommand::Run),
                on_cancel: link.callback(|()| ManyMsg::Cancel),
            });
            tag!(div, class: "many-own").child(form).child(props.system.clone())
        });
        let files = self.are_figures_open.then(|| export::buttons(&link.callback(ManyMsg::Save)));
        let figures = || fold("All metrics, CSV", self.are_figures_open, ManyMsg::UnfoldFigures);
        tag!(div, class: "many-folds")
            .child(fold("Your own experiment", self.is_form_open, ManyMsg::UnfoldForm).maybe(own))
            .maybe(has_results.then(|| figures().maybe(files)))
    }
}

/// Adds a text in which no line ends between a number and its unit.
fn unbroken(mut into: Tag, text: &str) -> Tag {
    let mut plain = String::new();
    for (nth, word) in words_with_units(text).into_iter().enumerate() {
        plain += if nth > 0 { " " } else { "" };
        if word.contains(' ') {
            into = into.text(std::mem::take(&mut plain)).child(tag!(span).text(word.to_owned()));
        } else {
            plain += word;
        }
    }
    into.text(plain)
}
