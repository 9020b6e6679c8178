//! The side of the tab: a question, its answer, the other questions, and the form below them.

use super::form::{Form, form, start};
use super::progress::progress;
use super::report::{Report, report};
use super::{CheckMsg, CheckTab, Inquiry, PageCommand, Phase, Task, beyond, rests_on};
use crate::session::Msg;
use crate::tabs::question::{Question, folded, other_questions, question};
use crate::terms::Explainer;
use crate::ui::hear::on_click;
use lab_kit::check::findings::{Count, Findings, From};
use lab_kit::check::words;
use labs::roles::{self, Role};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

impl CheckTab {
    /// The side. `is_bare` says that the lab has no tables below its picture.
    pub(super) fn side(&self, ctx: &Context<Self>, is_bare: bool) -> Tag {
        let (props, shown) = (ctx.props(), self.form(ctx));
        let is_form = props.inquiry == Inquiry::Form;
        let is_stale = self.searched.as_ref().is_some_and(|searched| {
            searched.params != props.searched_params(searched.small.is_some())
                || searched.document != props.document
        });
        let text = match props.inquiry {
            Inquiry::Question(nth) => props.lab.questions.check.get(nth).map_or("", |it| it.text),
            Inquiry::OwnRun => "Can the system that you set up in Play violate a property?",
            Inquiry::Form if is_stale => "Can the system of the last check violate a property?",
            Inquiry::Form => "Can the system in the picture violate a property?",
        };
        let judges_code = roles::has(props.lab.card.slug, Role::CodeJudge);
        let text = match (props.inquiry, props.lab.input.document) {
            (Inquiry::OwnRun, Some(key)) if judges_code => {
                ["Does this one check find a bug in your ", key, "?"].concat()
            }
            (Inquiry::OwnRun, Some(key)) => ["Can your ", key, " violate a property?"].concat(),
            _ => text.to_owned(),
        };
        let unknown = props.unknown_key.as_ref().map(|key| {
            let text = ["This lab has no question “", key, "”. Here is its first one."].concat();
            tag!(p, class: "error", role: "alert").text(text)
        });
        let answering = self.shown_answer(props);
        let outcome = match (props.inquiry, answering) {
            (Inquiry::Question(nth), Some(answering)) => {
                let again =
                    tag!(button).clicked(on_click(&props.on_command, PageCommand::Question(nth)));
                let failure = answering
                    .failure
                    .as_ref()
                    .map(|why| tag!(div).child(failure(why)).child(again.text("Check again")));
                tag!(div, class: "check-outcome")
                    .child(answering.answer(
                        props.lab.0,
                        self.variants.as_ref(),
                        &ctx.link().callback(CheckMsg::Switch),
                    ))
                    .maybe(failure)
                    .child(answering.fixes(props.lab.0, &ctx.link().callback(CheckMsg::Play)))
            }
            _ => self.outcome(ctx),
        };
        let is_start_folded = !is_form && !shown.is_searching;
        let settings = folded("Model-check your own settings", is_form)
            .maybe(is_start_folded.then(|| start(&shown)))
            .child(props.system.clone())
            .child(form(&shown));
        let tables =
            tag!(a, href: "#check-tables", hidden: is_bare).text("Many settings in one table ↓");
        let link = ctx.link().clone();
        let on_watch = Callback::from(move |msg| {
            if let Msg::Watch(watch) = msg {
                link.send_message(CheckMsg::Watch(watch));
            }
        });
        let folds = tag!(div, class: "folds")
            .maybe(answering.and_then(|it| it.details(props.lab.0, &props.laws, &on_watch)))
            .child(settings)
            .child(tables);
        let edit = props.lab.input.document.map(|key| {
            let edit = tag!(button).clicked(on_click(&props.on_command, PageCommand::PlayOn));
            tag!(div).child(edit.text(["Edit this ", key].concat()))
        });
        let asked = if let Inquiry::Question(nth) = props.inquiry { Some(nth) } else { None };
        tag!(section, class: "side check", "aria-label": "Check")
            .maybe(unknown)
            .child(question(text))
            .maybe((judges_code && answering.is_none()).then(|| {
                tag!(p, class: "soft").text("For a verdict, press “Check” below the editor.")
            }))
            .child(
                tag!(p, class: "soft", hidden: !(is_form && is_stale))
                    .text("The picture shows other settings."),
            )
            .maybe((!is_start_folded).then(|| start(&shown)))
            .child(outcome)
            .maybe(edit)
            .child(other_questions(
                props.lab,
                Question::Check(asked),
                props.has_own_run,
                &props.on_question,
            ))
            .child(folds)
    }

    fn form(&self, ctx: &Context<Self>) -> Form {
        let (props, link) = (ctx.props(), ctx.link());
        Form {
            plan: self.plan,
            small: props.lab.check.small.map(|small| small.parts),
            on_resize: link.callback(CheckMsg::Resize),
            allowances: props.allowances,
            has_messages: props.has_messages,
            interchangeable: props.interchangeable,
            is_searching: self.task == Some(Task::Search),
            is_busy: self.is_busy(),
            is_own_data: props.is_own_data,
            on_ask: props.on_command.reform(PageCommand::Search),
            on_turn: link.callback(CheckMsg::Turn),
            on_cancel: link.callback(|()| CheckMsg::Cancel),
        }
    }

    fn outcome(&self, ctx: &Context<Self>) -> Tag {
        let shown = match &self.phase {
            Phase::Idle => Explainer::of_page().text(
                tag!(p, class: "soft"),
                "The model checker tries every possible order of events, the shortest runs first. So the first \
                 counterexample that it finds is the shortest. You can use the page meanwhile.",
            ),
            Phase::Starting => progress(&Count::default(), 0, "Starting", String::new()),
            Phase::Searching(count, limit) => {
                progress(count, *limit, "Model checking", words::prospect(count, *limit))
            }
            Phase::Cancelled(count, limit) => {
                progress(count, *limit, "Cancelled: this is no proof", String::new())
            }
            Phase::Done(findings) => self.report(ctx, findings),
            Phase::Failed(why) => failure(why),
        };
        tag!(div, class: "check-outcome").child(shown)
    }

    fn report(&self, ctx: &Context<Self>, findings: &Findings) -> Tag {
        let (props, link) = (ctx.props(), ctx.link());
        let Some(searched) = &self.searched else { return tag!(span, hidden: true) };
        let is_searching = self.task == Some(Task::FollowUp);
        let beyond = self.follow_up.beyond.as_ref().map(|beyond| beyond::Shown {
            beyond,
            is_searching,
            is_busy: self.is_busy(),
            most_states: self.plan.most_states(),
            on_allow: link.callback(|(budget, limit)| CheckMsg::Allow(budget, limit)),
            on: &props.on,
        });
        report(Report {
            entry: props.lab.0,
            findings,
            searched,
            laws: &props.laws,
            beyond,
            rests_on: (self.follow_up.rests_on.as_ref())
                .map(|it| rests_on::rests_on(it, is_searching, &props.params, &props.on)),
            broken_in_runs: &self.follow_up.broken_in_runs,
            on_again: (!self.is_busy())
                .then(|| props.on_command.reform(|()| PageCommand::Search(From::Start))),
            on: &props.on,
        })
    }
}

/// Why nothing came of it.
fn failure(why: &str) -> Tag {
    tag!(p, class: "error", role: "alert")
        .text(format!("Model checking failed: {why}. Start it again to retry."))
}
