//! The four steps of *Play*: use it, break it, fix it, prove it. Among them stands what became of the user's request.

use super::fixing::FixMsg;
use super::{LabPage, PageMsg};
use crate::guide::Mode;
use crate::panels::actions::repair;
use crate::panels::requests::{requests, start_again, tone_of};
use crate::session::{Msg, Session};
use crate::share::Wanted;
use crate::shell::browser;
use crate::shell::progress::{self, Progress};
use crate::ui::hear::on_click;
use crate::ui::still::Part;
use crate::ui::tab_row::Tab;
use lab_kit::fix::{Form, Judge};
use lab_kit::play::{Outcome, Play};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// One of the four.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Step {
    Use,
    Break,
    Fix,
    Prove,
}

/// Their names in the page.
const KEYS: [&str; 4] = ["use", "break", "fix", "prove"];

/// The word of the learner's progress that ticks each.
const WORDS: [&str; 4] = [progress::USED, progress::BROKEN, progress::FIXED, progress::FIXED];

/// What the user has done with each step on this visit.
#[derive(Default)]
pub(super) struct Steps {
    taken: [bool; 4],
    /// Those that the user has unfolded since the latest fault, choice or verdict.
    opened: [bool; 4],
    /// The step that gets the keyboard, when the button that has it is folded away.
    pub heir: Option<Step>,
}

impl Steps {
    /// A run that comes back with its link has taken the first step, if the learner ever has.
    pub(super) fn new(progress: &Progress, has_run: bool) -> Steps {
        Steps {
            taken: [has_run && progress.has(progress::USED), false, false, false],
            ..Steps::default()
        }
    }

    pub(super) fn open(&mut self, step: Step) {
        (self.opened[step as usize], self.heir) = (true, Some(step));
    }

    pub(super) fn has_opened(&self) -> bool {
        self.opened.contains(&true)
    }

    pub(super) fn fold(&mut self) {
        self.opened = Default::default();
    }
}

impl LabPage {
    /// Ticks a step, and counts it towards the learner's path.
    pub(super) fn tick(&mut self, step: Step) {
        if self.session.as_ref().is_ok_and(|session| session.entry().steps().is_some()) {
            self.steps.taken[step as usize] = true;
            self.guide.progress.note(WORDS[step as usize]);
        }
    }

    /// The step that has the accent colour. There is none after a right answer.
    pub(super) fn next_step(&self) -> Option<Step> {
        let (fixing, taken) = (&self.fixing, self.steps.taken);
        Some(match fixing.incident {
            _ if taken[Step::Prove as usize] => return None,
            None if !taken[Step::Use as usize] => Step::Use,
            None if !fixing.is_asked => Step::Break,
            _ if (fixing.chosen.is_none() || fixing.is_refuted()) && !fixing.is_asked => Step::Fix,
            _ => Step::Prove,
        })
    }

    /// The first two steps are open until the fault, and then the last two. A verdict stands alone.
    fn is_open(&self, step: Step) -> bool {
        let is_late = matches!(step, Step::Fix | Step::Prove);
        match self.fixing.report() {
            Some(_) => step == Step::Prove,
            None if step == Step::Prove && self.fixing.is_asked => true,
            None => self.steps.opened[step as usize] || is_late == self.fixing.incident.is_some(),
        }
    }

    /// Keeps the keyboard among the steps when they fold.
    pub(super) fn pass_focus(&mut self) {
        if let Some(step) = self
            .steps
            .heir
            .filter(|step| self.is_open(*step) && browser::find("#app :focus").is_none())
        {
            browser::focus(&["[data-step=", KEYS[step as usize], "] h2"].concat());
            self.steps.heir = None;
        }
    }

    /// Does what a reading of the session needs first, in a lab with the steps.
    pub(super) fn prepare(&mut self) {
        self.settle_task();
        self.put_stand_in();
        self.name_fault();
        self.read_fix();
    }

    /// Notes what *Break it* will do, while that is in sight.
    pub(super) fn name_fault(&mut self) {
        let is_shown =
            |session: &&Session| self.show.tab == Tab::Play && session.entry().steps().is_some();
        if let Some(session) = self.session.as_ref().ok().filter(is_shown) {
            self.show.fault = session.fault_label();
        }
    }

    /// Leads from *For real*, which was the first step, to the second.
    pub(super) fn break_after_real(&mut self, ctx: &Context<Self>) {
        self.tick(Step::Use);
        self.keep_address();
        self.stage_for(Tab::Play);
        self.session.iter_mut().filter(|it| !it.is_by_hand()).for_each(Session::open_play);
        (self.show.buttons, self.show.is_arranged) = Default::default();
        self.show_tab(ctx, Tab::Play);
    }

    /// The parts of the column from the first step to the last.
    pub(super) fn four_steps(
        &self,
        ctx: &Context<Self>,
        session: &Session,
        steps: &Play,
    ) -> [Html; 5] {
        let (lab, fixing) = (ctx.props().lab, &self.fixing);
        let restarts = tag!(div, class: "restarts")
            .child(start_again(session, &self.show.buttons, &self.on))
            .maybe(self.script_toggle(ctx, session, steps));
        let uses =
            || self.requests(ctx, session, steps).into_iter().chain([restarts.into()]).collect();
        let late = |step| {
            self.controls.map(|controls| (controls.fix_step)(self, ctx, step)).unwrap_or_default()
        };
        let (incident, spec) = (fixing.incident.as_ref(), lab.fix());
        let request = incident.and_then(|it| it.request.clone());
        let choice = spec.zip(fixing.chosen).map(|(spec, nth)| spec.choices[nth].text.to_owned());
        let sentence = match self.behind_counterexample() {
            Some(_) => Html::default(),
            None if session.is_by_hand() && self.guide.mode() == Mode::Free => {
                self.sentence(ctx).into()
            }
            None => self.guide_bar(ctx),
        };
        [
            self.step(ctx, Step::Use, request, uses),
            self.step(ctx, Step::Break, incident.map(|it| it.fault.clone()), || {
                self.fault(session, steps)
            }),
            self.step(ctx, Step::Fix, choice, || late(Step::Fix)),
            sentence,
            self.step(ctx, Step::Prove, None, || late(Step::Prove)),
        ]
    }

    /// A step with its parts, or folded to a button with its `summary`.
    fn step(
        &self,
        ctx: &Context<Self>,
        step: Step,
        summary: Option<String>,
        parts: impl FnOnce() -> Vec<Html>,
    ) -> Html {
        let (nth, is_open) = (step as usize, self.is_open(step));
        let is_measured =
            ctx.props().lab.fix().is_some_and(|it| matches!(it.judge, Judge::Measurement(_)));
        let title =
            ["Use it", "Break it", "Fix it", if is_measured { "Measure it" } else { "Prove it" }]
                [nth];
        let is_taken = self.guide.progress.has(WORDS[nth])
            || step == Step::Break && self.fixing.incident.is_some();
        let number = tag!(span, class: "step-number", "aria-hidden": "true").text(if is_taken {
            "✓"
        } else {
            ["1", "2", "3", "4"][nth]
        });
        let done = tag!(span, class: "unseen").text(is_taken.then_some(" (done)"));
        let heading =
            tag!(h2, tabindex: "-1").child(number).child(tag!(span).text(title)).child(done);
        let goes_on = |outcome: &Outcome| !outcome.is_final || outcome.tone == kernel::Tone::Wait;
        let is_begun = step == Step::Use
            && self.show.reading.outcome.as_ref().is_some_and(goes_on)
            && self.session.as_ref().is_ok_and(Session::needs_more_presses);
        let section = tag!(section, class: "play-step", "data-begun": is_begun, "data-step": KEYS[nth], "data-done": is_taken,
            "data-folded": !is_open, "aria-current": (self.next_step() == Some(step)).then_some("step"))
        .child(heading);
        if is_open {
            // As one child, the parts leave the heading and its focus alone when their number changes.
            return section.child(Html::from_iter(parts())).into();
        }
        let label = [
            "Open “",
            title,
            "”",
            if summary.is_some() { ": " } else { "" },
            summary.as_deref().unwrap_or_default(),
        ]
        .concat();
        let unfold = tag!(button, class: "unfold", "aria-label": label, "data-once": true)
            .key("unfold")
            .clicked(ctx.link().callback(move |_| PageMsg::Fix(FixMsg::Open(step))))
            .child(tag!(span).text(summary));
        section.child(unfold).into()
    }

    /// The button of the second step, and the version of the system that it breaks.
    fn fault(&self, session: &Session, steps: &Play) -> Vec<Html> {
        let class = (self.next_step() == Some(Step::Break)).then_some("go");
        let button = tag!(button, class: class, "data-once": true, "aria-label": ["Break it: ", &self.show.fault].concat())
            .clicked(on_click(&self.on, Msg::Break))
            .text(self.show.fault.clone());
        let is_naive = session.naive_params().is_some()
            || session.entry().is_naive(&session.run().recipe().params);
        let note =
            steps.naive.filter(|_| is_naive).map(|naive| tag!(p, class: "naive").text(naive.note));
        [button].into_iter().chain(note).map(Html::from).collect()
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
        let (lab, fixing) = (ctx.props().lab, &self.fixing);
        let incident =
            fixing.incident.as_ref().filter(|_| fixing.is_at_outcome && result.is_some());
        let has_survived =
            incident.is_some_and(|it| !it.is_harmful) && fixing.report_on(&fixing.params).is_none();
        // One run proves nothing, so it gets no green.
        let is_luck =
            has_survived || fixing.is_refuted() && incident.is_some_and(|it| !it.is_harmful);
        let tone = reading.outcome.as_ref().and_then(|it| tone_of(it.tone)).filter(|_| !is_luck);
        let version = lab.play.naive.filter(|_| {
            incident.is_some() && fixing.chosen.is_none() && lab.is_naive(&reading.params)
        });
        let is_rule_out =
            fixing.chosen.is_some() && lab.fix().is_some_and(|it| it.form == Form::Rule);
        let remark = match incident {
            _ if has_survived => Some("It survived this run. Does it always?"),
            Some(it) if it.is_harmful && is_rule_out => Some("So this is the rule that saved it."),
            _ => version.map(|naive| naive.note),
        };
        let broken = reading.violated.first().map(|law| ["✕\u{a0}Violated: “", law, "”"].concat());
        let share =
            tag!(button, class: "place", "aria-disabled": result.is_none().then_some("true"))
                .clicked(ctx.link().callback(|_| PageMsg::Share(Wanted::Link)))
                .text("Share this");
        let live = tag!(div, role: "status")
            .child(tag!(p, class: "result").text(result))
            .child(tag!(small, class: "tone-lost").text(broken))
            .child(tag!(p, class: "remark").text(remark));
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
