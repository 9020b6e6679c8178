//! The state of *Fix it* and *Prove it*: the choice, the verdicts of this visit, and the worker that finds them.

use super::steps::Step;
use super::{LabPage, PageMsg};
use crate::quiz;
use crate::session::Watch;
use crate::shell::browser;
use crate::tabs::check::Heading;
use crate::tabs::lesson;
use crate::ui::tab_row::Tab;
use crate::ui::words::sentence;
use crate::worker::protocol::{Reply, WorkOrder};
use crate::worker::{Helper, WorkerEvent};
use lab_kit::fix::{FixSpec, Form, Report, Standing};
use lab_kit::play::Incident;
use lab_kit::{Entry, Missing};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What the learner has chosen and found out.
#[derive(Default)]
pub(super) struct Fixing {
    /// The parameter values of the run of *Play*, also while a counterexample has the stage.
    pub params: Vec<i64>,
    /// The index of the choice that they have.
    pub chosen: Option<usize>,
    /// The choice that was pressed first on this visit.
    pub first_choice: Option<usize>,
    /// Whether the quiz has an answer of this visit.
    is_noted: bool,
    /// The latest fault, once the picture has shown the outcome of one.
    pub incident: Option<Incident>,
    /// Whether the picture is at that fault's outcome.
    pub is_at_outcome: bool,
    /// Whether the fault did harm, by parameter values.
    harms: Vec<(Vec<i64>, bool)>,
    /// The verdicts, by parameter values.
    reports: Vec<(Vec<i64>, Rc<Report>)>,
    /// Whether the verdict on `params` was asked for, and is not closed again.
    pub is_asked: bool,
    /// Why there are no choices, or no verdict.
    pub failure: Option<String>,
    is_loading: bool,
    worker: Option<Helper>,
}

/// What happens in the two steps.
pub enum FixMsg {
    /// A folded step is to open.
    Open(Step),
    /// The lab's choices are here, or cannot be loaded.
    Loaded(Option<Missing>),
    /// The verdict is wanted.
    Prove,
    /// The worker says something.
    Worker(WorkerEvent),
    /// The search of the verdict is wanted on the tab *Check*.
    Check,
    /// The line of this note in “The code” is wanted.
    Code(u8),
}

impl Fixing {
    /// Whether the fault did harm under these values, where that was seen.
    pub fn harm_under(&self, params: &[i64]) -> Option<bool> {
        self.harms.iter().rfind(|(other, _)| other == params).map(|(_, is_harmful)| *is_harmful)
    }

    /// The verdict on these values, where it was found.
    pub fn report_on(&self, params: &[i64]) -> Option<&Rc<Report>> {
        self.reports.iter().find(|(other, _)| other == params).map(|(_, report)| report)
    }

    /// Whether a verdict has spoken against the choice of the run.
    pub fn is_refuted(&self) -> bool {
        self.chosen.is_some()
            && self.report_on(&self.params).is_some_and(|it| !it.standing.is_sound())
    }

    /// The verdict that is shown.
    pub fn report(&self) -> Option<&Rc<Report>> {
        self.report_on(&self.params).filter(|_| self.is_asked)
    }

    /// Whether the learner has changed what the fault met first, by a choice or by hand.
    fn is_own(&self, entry: &Entry, spec: &FixSpec) -> bool {
        let mut first = spec.with_choice(entry, &entry.opening_params(), None);
        for (nth, _) in entry.params.iter().enumerate().filter(|it| it.1.key == entry.play.today) {
            first[nth] = self.params[nth];
        }
        self.incident.is_some() && first != self.params
    }

    /// Whether the verdict that is shown is on such a change, and that is a right answer.
    pub fn is_right(&self, entry: &Entry, spec: &FixSpec) -> bool {
        let is_harmful = self.harm_under(&self.params) == Some(true);
        self.is_own(entry, spec)
            && self.report().is_some_and(|it| spec.is_right(it.standing, is_harmful))
    }

    /// Closes the verdict, and ends its search.
    pub fn close(&mut self) {
        (self.is_asked, self.worker, self.failure) = (false, None, None);
    }
}

impl LabPage {
    /// Reads the choice and the fault off the run of *Play*.
    pub(super) fn read_fix(&mut self) {
        let is_shown = self.show.tab == Tab::Play && self.is_play_on_stage();
        let Some(session) =
            self.session.as_ref().ok().filter(|it| is_shown && it.journey().is_none())
        else {
            return;
        };
        let (entry, fixing, run) = (session.entry(), &mut self.fixing, session.run());
        if fixing.params != run.recipe().params {
            fixing.close();
            fixing.params.clone_from(&run.recipe().params);
        }
        let (incident, step) = (session.incident(), run.playhead().step);
        // A system that opens whole has the values of a right choice, which must not show.
        let may_show =
            incident.is_some() || session.steps().is_some() && session.naive_params().is_none();
        fixing.chosen =
            entry.fix().filter(|_| may_show).and_then(|it| it.chosen(entry, &fixing.params));
        fixing.is_at_outcome = incident.as_ref().is_some_and(|it| it.last == step);
        match incident {
            Some(it) if it.last <= step => {
                fixing.harms.retain(|(params, _)| *params != fixing.params);
                fixing.harms.push((fixing.params.clone(), it.is_harmful));
                fixing.incident = Some(it);
            }
            // The steps keep their places while a fault is shown.
            Some(_) => {}
            None => fixing.incident = None,
        }
        let is_harmful = fixing
            .harm_under(&fixing.params)
            .filter(|_| fixing.is_at_outcome && fixing.chosen.is_some());
        let is_refuted = entry.fix().zip(is_harmful).is_some_and(|(spec, is_harmful)| {
            !spec.is_harm_unavoidable() && is_harmful != (spec.form == Form::Rule)
        });
        if is_refuted {
            self.note_answer(entry.card.slug, false);
        }
    }

    /// Tells the quiz how the first answer of this visit did: the guess in the story, or else the first choice.
    fn note_answer(&mut self, slug: &str, is_right: bool) {
        if let Some(first) =
            self.fixing.first_choice.map(|first| self.guide.picked().unwrap_or(first))
            && !std::mem::replace(&mut self.fixing.is_noted, true)
        {
            quiz::note(slug, quiz::FIX, is_right && self.fixing.chosen == Some(first));
        }
    }

    /// Asks for the lab's choices once the learner has pressed something, or the story or a task needs them.
    pub(super) fn load_fix(&mut self, ctx: &Context<Self>) {
        let (lab, fixing) = (ctx.props().lab, &mut self.fixing);
        let has_press = self.session.as_ref().is_ok_and(|it| !it.run().recipe().inputs.is_empty());
        let is_wanted = self.show.tab == Tab::Play && (has_press || self.steps.has_opened())
            || self.guide.needs_choices()
            || self.show.guided.task.as_ref().is_some_and(|task| task.is_choice);
        if is_wanted
            && lab.steps().is_some()
            && lab.fix().is_none()
            && !fixing.is_loading
            && fixing.failure.is_none()
        {
            fixing.is_loading = true;
            let link = ctx.link().clone();
            spawn_local(async move {
                link.send_message(PageMsg::Fix(FixMsg::Loaded(lab.load_fix().await.err())))
            });
        }
    }

    /// Does what happens in the two steps.
    pub(super) fn fix(&mut self, ctx: &Context<Self>, msg: FixMsg) {
        match msg {
            FixMsg::Open(step) => {
                self.leave_counterexample();
                self.fixing.close();
                self.steps.open(step);
            }
            FixMsg::Loaded(missing) => {
                self.fixing.is_loading = false;
                self.fixing.failure =
                    missing.map(|why| format!("the choices could not be loaded: {why}"));
            }
            FixMsg::Prove => self.prove(ctx),
            FixMsg::Worker(event) => self.hear(ctx, event),
            FixMsg::Check => {
                if let Some(order) = self.fixing.report().and_then(|it| it.order.clone()) {
                    self.search_as_ordered(order);
                    self.show_tab(ctx, Tab::Check);
                    browser::focus(&["#", &Tab::Check.id()].concat());
                }
            }
            FixMsg::Code(note) => self.read_lesson(ctx, Some(lesson::Wanted::Line(note))),
        }
        self.renew(ctx);
    }

    fn prove(&mut self, ctx: &Context<Self>) {
        self.leave_counterexample();
        self.session.iter_mut().for_each(crate::session::Session::skip_to_outcome);
        self.read_fix();
        self.fixing.close();
        self.steps.fold();
        (self.fixing.is_asked, self.steps.heir) = (true, Some(Step::Prove));
        if self.fixing.report().is_some() {
            return self.show_report(ctx);
        }
        match Helper::start(ctx.link().callback(|event| PageMsg::Fix(FixMsg::Worker(event)))) {
            Ok(worker) => self.fixing.worker = Some(worker),
            Err(why) => self.hear(ctx, WorkerEvent::Broke(why)),
        }
    }

    fn hear(&mut self, ctx: &Context<Self>, event: WorkerEvent) {
        let fixing = &mut self.fixing;
        let failure = match event {
            WorkerEvent::Said(Reply::Ready) => {
                let order =
                    WorkOrder::Examine(ctx.props().lab.card.slug.to_owned(), fixing.params.clone());
                fixing.worker.as_ref().and_then(|worker| worker.send(&order).err())
            }
            WorkerEvent::Said(Reply::Examined(params, report)) => {
                // A worker's memory never shrinks, and would count against the limit of the next search.
                fixing.worker = None;
                fixing.reports.push((params, Rc::from(report)));
                return self.show_report(ctx);
            }
            WorkerEvent::Said(Reply::Failed(why)) | WorkerEvent::Broke(why) => Some(why),
            WorkerEvent::Said(_) => None,
        };
        if let Some(why) = failure {
            fixing.close();
            fixing.failure = Some(format!("there is no verdict: {why}"));
        }
    }

    /// Ticks the last step after a right answer, and plays a counterexample.
    fn show_report(&mut self, ctx: &Context<Self>) {
        let lab = ctx.props().lab;
        let Some((report, spec)) = self.fixing.report().cloned().zip(lab.fix()) else { return };
        let (is_own, is_right) =
            (self.fixing.is_own(lab.0, spec), self.fixing.is_right(lab.0, spec));
        if is_right {
            self.tick(Step::Fix);
            self.tick(Step::Prove);
        }
        if is_own {
            self.note_answer(lab.card.slug, is_right);
        }
        let is_shown = self.show.tab == Tab::Play && self.is_play_on_stage();
        let Some((trace, link)) = report
            .counterexample
            .as_ref()
            .and_then(|it| Some((it, it.link.clone()?)))
            .filter(|_| is_shown)
        else {
            return;
        };
        let title = match spec.form {
            _ if report.standing == Standing::Tolerated => "The harm that remains",
            _ if !is_own => "The shortest counterexample",
            Form::Rule => "Without that rule",
            Form::Repair | Form::Pick(_) => "How your change fails",
        };
        let ending = Some((trace.first + trace.steps, sentence(&report.ending)));
        let first = if self.show.is_still { u64::MAX } else { trace.first };
        let watch = Watch { link, first, note: String::new() };
        self.show_counterexample(watch, Heading { ending, ..Heading::titled(title.to_owned()) });
    }
}
