//! How the tab answers a question: one search after the other, and the first trace in the picture.

use super::answer::{Answering, without};
use super::{CheckProps, CheckTab, Heading, Inquiry, Task, Wish};
use crate::session::Watch;
use crate::shell::browser;
use crate::ui::words::capital;
use lab_kit::check::findings::Findings;
use yew::prelude::*;

impl CheckTab {
    /// The question that is shown, where one is.
    pub(super) fn shown_answer(&self, props: &CheckProps) -> Option<&Answering> {
        let Inquiry::Question(nth) = props.inquiry else { return None };
        self.answers.get(nth)?.as_ref()
    }

    /// Shows the picture of the question that is asked, and searches what is left of it.
    pub(super) fn open_question(&mut self, ctx: &Context<Self>) {
        let props = ctx.props();
        let Inquiry::Question(nth) = props.inquiry else { return };
        let Some(question) = props.lab.questions.check.get(nth) else { return };
        let kept = self.answers[nth].take().filter(|answering| answering.failure.is_none());
        let answering =
            self.answers[nth].insert(kept.unwrap_or_else(|| Answering::new(props.lab.0, question)));
        answering.played = None;
        let is_answered = answering.next_order().is_none();
        match (answering.first_trace(), answering.start()) {
            (Some(trace), _) => self.play(props, trace),
            (None, Some(start)) => props.on_wish.emit(start),
            (None, None) => {}
        }
        if !is_answered && self.task != Some(Task::Question(nth)) {
            if self.task.is_some() {
                self.cancel(ctx);
            }
            self.search_on(ctx, nth);
        }
    }

    /// Goes on with the question that is shown, once a grid or tally has given the worker back.
    pub(super) fn resume_question(&mut self, ctx: &Context<Self>) {
        let is_open = self.shown_answer(ctx.props()).is_some_and(|it| it.failure.is_none());
        if let (Inquiry::Question(nth), None, true) = (ctx.props().inquiry, self.task, is_open) {
            self.search_on(ctx, nth);
        }
    }

    /// Records a search of a question, and begins its next one.
    pub(super) fn record(&mut self, ctx: &Context<Self>, nth: usize, findings: Findings) {
        let props = ctx.props();
        let Some(answering) = &mut self.answers[nth] else { return };
        answering.record(&props.laws, findings);
        let is_idle = props.inquiry == Inquiry::Question(nth) && answering.played.is_none();
        if let Some(trace) = answering.first_trace().filter(|_| is_idle) {
            self.play(props, trace);
        }
        self.search_on(ctx, nth);
    }

    /// Plays the trace of one search of the question that is shown.
    pub(super) fn play(&mut self, props: &CheckProps, search: usize) {
        let Inquiry::Question(nth) = props.inquiry else { return };
        if let Some(answering) = &mut self.answers[nth]
            && let Some(wish) = answering.trace(search)
        {
            answering.played = Some(search);
            props.on_wish.emit(wish);
        }
    }

    /// Plays the trace of another law of the question that is shown.
    pub(super) fn play_other(&mut self, props: &CheckProps, mut watch: Watch) {
        self.answers.iter_mut().flatten().for_each(|answering| answering.played = None);
        let title = capital(&std::mem::take(&mut watch.note));
        props.on_wish.emit(Wish::Show(watch, Heading { title, ending: None }));
    }

    /// Plays the first change that breaks the proof of the run of *Play*, as soon as one is known.
    pub(super) fn play_first_breach(&self, props: &CheckProps) {
        let first = self.follow_up.rests_on.as_ref().and_then(|it| it.broken().next());
        let Some((change, breach)) = first.filter(|_| props.inquiry == Inquiry::OwnRun) else {
            return;
        };
        let (trace, title) = (&breach.trace, without(&change.proved()));
        let first = if browser::is_motion_reduced() { u64::MAX } else { trace.first };
        if let Some(link) = trace.link.clone() {
            let ending = Some((trace.first + trace.steps, change.effect(breach)));
            let watch = Watch { link, first, note: String::new() };
            props.on_wish.emit(Wish::Show(watch, Heading { title, ending }));
        }
    }

    fn search_on(&mut self, ctx: &Context<Self>, nth: usize) {
        self.task = None;
        if let Some(order) = self.answers[nth].as_ref().and_then(Answering::next_order) {
            self.send(ctx, Task::Question(nth), order);
        }
    }
}
