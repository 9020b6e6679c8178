//! The three steps of *Play*: use it, break it, prove it. Between them stands what became of the user's request.

use super::{LabPage, PageMsg};
use crate::guide::Mode;
use crate::panels::actions::repair;
use crate::panels::requests::{requests, start_again, tone_of};
use crate::session::{Msg, Session};
use crate::share::Wanted;
use crate::shell::browser;
use crate::shell::progress::{self, Progress};
use crate::shell::route::Route;
use crate::ui::hear::on_click;
use crate::ui::still::Part;
use crate::ui::tab_row::Tab;
use lab_kit::play::{LabLink, Outcome, Play};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// One of the three.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Step {
    Use,
    Break,
    Prove,
}

/// Which steps the user has taken on this visit.
#[derive(Default)]
pub(super) struct Taken([bool; 3]);

impl Taken {
    /// The index of the step that has the accent colour.
    pub(super) fn next(&self) -> Option<usize> {
        self.0.iter().position(|is_taken| !is_taken)
    }
}

impl LabPage {
    /// Ticks a step, and counts it towards the learner's path.
    pub(super) fn tick(&mut self, ctx: &Context<Self>, step: Step) {
        let lab = ctx.props().lab;
        if lab.steps().is_some() && !std::mem::replace(&mut self.taken.0[step as usize], true) {
            Progress::of(lab.card.slug).note(lab.card.slug, progress::STEPS[step as usize]);
        }
    }

    /// Does what a reading of the session needs first, in a lab with the steps.
    pub(super) fn prepare(&mut self) {
        self.settle_task();
        self.put_stand_in();
        self.name_fault();
    }

    /// Notes what *Break it* will do, while that is in sight.
    pub(super) fn name_fault(&mut self) {
        let is_shown =
            |session: &&Session| self.show.tab == Tab::Play && session.entry().steps().is_some();
        if let Some(session) = self.session.as_ref().ok().filter(is_shown) {
            self.show.fault = session.fault_label();
        }
    }

    /// Opens *Check* on the lab's question. *Back* returns to the run.
    pub(super) fn prove(&mut self, ctx: &Context<Self>) {
        let lab = ctx.props().lab;
        self.session.iter_mut().for_each(Session::skip_to_outcome);
        self.tick(ctx, Step::Prove);
        self.keep_address();
        // A link leads to another lab's question.
        if let Some(steps) = lab.steps().filter(|it| it.checked_in.is_none()) {
            self.ask(steps.question_in(&lab).unwrap_or(0));
            self.show_tab(ctx, Tab::Check);
            browser::focus(&["#", Tab::Check.id()].concat());
        }
    }

    /// Leads from *For real*, which was the first step, to the second.
    pub(super) fn break_after_real(&mut self, ctx: &Context<Self>) {
        self.tick(ctx, Step::Use);
        self.keep_address();
        self.stage_for(Tab::Play);
        self.session.iter_mut().filter(|it| !it.is_by_hand()).for_each(Session::open_play);
        (self.show.buttons, self.show.is_arranged) = Default::default();
        self.show_tab(ctx, Tab::Play);
    }

    /// The parts of the column from the first step to the third.
    pub(super) fn three_steps(
        &self,
        ctx: &Context<Self>,
        session: &Session,
        steps: &Play,
    ) -> [Html; 4] {
        let lab = ctx.props().lab;
        let class = |step: Step| (self.taken.next() == Some(step as usize)).then_some("go");
        let fault = tag!(button, class: class(Step::Break), "data-once": true, "aria-label": ["Break it: ", &self.show.fault].concat())
            .clicked(on_click(&self.on, Msg::Break))
            .text(self.show.fault.clone());
        let (question, prove) = if let Some(LabLink { slug, text: question }) = steps.checked_in {
            let address =
                [&Route::lab(slug).write(), "?tab=check&question=", steps.question].concat();
            let link = tag!(a, class: if class(Step::Prove).is_some() { "button go" } else { "button" }, href: address);
            (Some(question), link.clicked(ctx.link().callback(|_| PageMsg::Prove)))
        } else {
            let button = tag!(button, class: class(Step::Prove));
            let question = steps.question_in(&lab).map(|nth| lab.questions.check[nth].text);
            (question, button.clicked(ctx.link().callback(|_| PageMsg::Prove)))
        };
        let other = steps.checked_in.and_then(|link| labs::listed(link.slug));
        let prove = prove.text(match other {
            Some(other) => ["Check it in “", other.card.title, "”"].concat(),
            None => "Check every execution".to_owned(),
        });
        let has_sentence = session.is_by_hand() && self.guide.mode() == Mode::Free;
        [
            self.step(Step::Use, "Use it")
                .children(self.requests(ctx, session, steps))
                .child(
                    tag!(div, class: "restarts")
                        .child(start_again(session, &self.show.buttons, &self.on))
                        .maybe(self.script_toggle(ctx, session, steps)),
                )
                .into(),
            self.step(Step::Break, "Break it").child(fault).into(),
            if has_sentence { self.sentence(ctx).into() } else { self.guide_bar(ctx) },
            self.step(Step::Prove, "Prove it").child(tag!(p).text(question)).child(prove).into(),
        ]
    }

    fn step(&self, step: Step, title: &'static str) -> Tag {
        let nth = step as usize;
        let is_taken = self.taken.0[nth];
        let number = tag!(span, class: "step-number", "aria-hidden": "true").text(if is_taken {
            "✓"
        } else {
            ["1", "2", "3"][nth]
        });
        let done = tag!(span, class: "unseen").text(is_taken.then_some(" (done)"));
        let goes_on = |outcome: &Outcome| !outcome.is_final || outcome.tone == kernel::Tone::Wait;
        let is_begun = step == Step::Use
            && self.show.reading.outcome.as_ref().is_some_and(goes_on)
            && self.session.as_ref().is_ok_and(Session::needs_more_presses);
        tag!(section, class: "play-step", "data-begun": is_begun, "data-step": ["use", "break", "prove"][nth], "data-done": is_taken,
            "aria-current": (self.taken.next() == Some(nth)).then_some("step"))
        .child(tag!(h2).child(number).child(tag!(span).text(title)).child(done))
    }

    /// The controls of the first step.
    fn requests(&self, ctx: &Context<Self>, session: &Session, steps: &Play) -> [Html; 3] {
        let lab = ctx.props().lab;
        let plain = self.still(Part::Ordinary(lab, self.show.buttons.clone()));
        requests(lab, session, steps, &"own".into(), plain, &self.on)
    }

    /// The way to the lab's script, and back from it.
    fn script_toggle(&self, ctx: &Context<Self>, session: &Session, steps: &Play) -> Option<Tag> {
        let lab = ctx.props().lab;
        let (preset, text) = match steps.script_in(&lab)? {
            script if session.is_by_hand() => (script, "Let it run"),
            _ if !steps.by_hand_params.is_empty() => return None,
            _ => (lab.play_preset(), "Try it by hand"),
        };
        let start = on_click(&self.on, Msg::Preset(preset));
        Some(tag!(button, class: "place script").clicked(start).text(text))
    }

    /// What became of the user's latest request, or else what to try. A screen reader hears each result.
    fn sentence(&self, ctx: &Context<Self>) -> Tag {
        let reading = &self.show.reading;
        let (result, pending) = match &reading.outcome {
            Some(Outcome { is_final: true, text, .. }) => (Some(text.clone()), None),
            Some(Outcome { text, .. }) => (None, Some(text.clone())),
            None => {
                let lab = ctx.props().lab;
                let note = lab.presets[if reading.preset.is_some() {
                    reading.caption.home
                } else {
                    lab.play_preset()
                }]
                .note;
                let is_plain = reading.preset.is_some() || reading.caption.done.is_none();
                (None, if is_plain { Some(note.to_owned()) } else { reading.caption.done.clone() })
            }
        };
        let tone = reading.outcome.as_ref().and_then(|it| tone_of(it.tone));
        let broken = reading.violated.first().map(|law| ["✕\u{a0}Violated: “", law, "”"].concat());
        let share =
            tag!(button, class: "place", "aria-disabled": result.is_none().then_some("true"))
                .clicked(ctx.link().callback(|_| PageMsg::Share(Wanted::Link)))
                .text("Share this");
        let live = tag!(div, role: "status")
            .child(tag!(p, class: "result").text(result))
            .child(tag!(small, class: "tone-lost").text(broken));
        tag!(div, class: "play-outcome", "data-tone": tone)
            .child(live)
            .child(tag!(p, class: "pending").text(pending))
            .child(
                tag!(div, class: "outcome-keys")
                    .maybe(repair(&self.show.buttons, &self.on))
                    .child(share),
            )
    }
}
