//! Whose run is on the stage.
//!
//! *Play*, *Practice*, many runs and a user's own search share one run. A story and a question of *Check* borrow
//! the stage for runs of their own. That run of *Play* waits meanwhile, and is back with the next of those tabs.
//! So does a counterexample of *Prove it*, which plays on the tab *Play* itself.
//! A run by hand waits in the same way on every tab that searches or measures. Its parameters stay on the stage.

use super::LabPage;
use crate::guide::{Ask, Mode};
use crate::session::{Msg, Session, SetAside, Watch};
use crate::tabs::check::{Asked, Heading, Inquiry, PageCommand};
use crate::ui::tab_row::Tab;
use kernel::link;
use lab_kit::check::findings::{From, Order};
use std::rc::Rc;

/// The state of the tab *Check*, and the run of *Play* while it is not on the stage.
#[derive(Default)]
pub(super) struct Runs {
    /// What the tab *Check* asks.
    pub(super) inquiry: Inquiry,
    /// Counts the times that it was asked, so that a question plays again when it is asked again.
    pub(super) visit: u32,
    /// The search of a user's run that was asked for last.
    pub(super) asked: Option<Rc<Asked>>,
    /// The key of a question in the address that the lab does not have.
    pub(super) unknown_key: Option<String>,
    /// The words above the picture of a question.
    pub(super) heading: Option<Heading>,
    /// Whether a question has put its run on the stage.
    pub(super) is_borrowed: bool,
    /// Whether the system of a run by hand is on the stage, under its own workload.
    pub(super) is_stand_in: bool,
    /// What the address said of the run of *Play*, when a counterexample of *Prove it* took the stage.
    proved: Option<(String, String)>,
    /// The run that a user has chosen or changed in *Play*.
    waiting: Option<SetAside>,
}

impl LabPage {
    pub(super) fn is_play_on_stage(&self) -> bool {
        !self.runs.is_borrowed
            && !self.runs.is_stand_in
            && !matches!(self.guide.mode(), Mode::Story(_))
    }

    /// Whether the run of *Play* is another than the one that it opens on.
    pub(super) fn has_own_run(&self) -> bool {
        match &self.session {
            Ok(session) if self.is_play_on_stage() => !session.is_opening(),
            _ => self.runs.waiting.is_some(),
        }
    }

    /// Sets a run by hand aside, unless the tab can show it, or a task is about it.
    pub(super) fn put_stand_in(&mut self) {
        if matches!(self.show.tab, Tab::Check | Tab::Many | Tab::Practice)
            && self.is_play_on_stage()
            && !self.guide.is_in_task()
            && self.session.as_ref().is_ok_and(|it| it.needs_stand_in() && it.journey().is_none())
        {
            self.set_play_aside();
            match (&mut self.session, &self.runs.waiting) {
                (Ok(session), Some(_)) => session.start_stand_in(),
                (Ok(session), None) => {
                    session.apply(Msg::Preset(0));
                    session.pause();
                }
                (Err(_), _) => {}
            }
            self.runs.is_stand_in = true;
        }
    }

    /// The key of the question that is in sight.
    pub(super) fn question(&self) -> Option<&'static str> {
        let (Inquiry::Question(nth), Ok(session)) = (self.runs.inquiry, &self.session) else {
            return None;
        };
        let question = session.entry().questions.check.get(nth)?;
        (self.show.tab == Tab::Check).then_some(question.key)
    }

    /// Puts the run on the stage that a pressed tab opens on.
    pub(super) fn stage_for(&mut self, tab: Tab) {
        let is_fresh = matches!(self.guide.mode(), Mode::Story(_));
        let is_arriving = self.session.as_ref().is_ok_and(|it| it.journey().is_some());
        let has_text = self.session.as_ref().is_ok_and(|it| it.entry().input.document.is_some());
        match (tab, self.runs.inquiry) {
            _ if tab == self.show.tab => {}
            (Tab::Learn, _) => {
                self.set_play_aside();
                (self.runs.is_borrowed, self.runs.is_stand_in) = (false, false);
            }
            // A link that is still on its way keeps the stage.
            (Tab::Check, _) if is_arriving && self.is_play_on_stage() => self.open_form(),
            // The lab's questions are about other texts than the user's.
            (Tab::Check, _) if has_text && self.has_own_run() => self.check_own_run(),
            (Tab::Check, Inquiry::Question(nth)) => self.ask(nth),
            (Tab::Check, Inquiry::Form) if !is_fresh => self.bring_play_back(),
            (Tab::Check, _) => self.ask(0),
            (Tab::Play | Tab::Practice | Tab::Many, _) => self.bring_play_back(),
            (Tab::Real, _) if self.runs.is_borrowed => self.bring_play_back(),
            (Tab::Real, _) => {}
        }
    }

    /// Shows a question of *Check*, by its index. A lab without it has the form.
    pub(super) fn ask(&mut self, nth: usize) {
        if !self.session.as_ref().is_ok_and(|it| nth < it.entry().questions.check.len()) {
            self.runs.inquiry = Inquiry::Form;
            return self.bring_play_back();
        }
        self.borrow_stage(Inquiry::Question(nth));
    }

    /// Shows the form for the run on the stage, without the verdict of an earlier search.
    pub(super) fn open_form(&mut self) {
        self.take_over_stage();
        (self.runs.inquiry, self.runs.visit) = (Inquiry::Form, self.runs.visit + 1);
    }

    /// Model-checks the run of *Play*.
    pub(super) fn check_own_run(&mut self) {
        self.bring_play_back();
        self.put_stand_in();
        self.search(From::Start);
        self.borrow_stage(Inquiry::OwnRun);
    }

    /// Does what the tab *Check* asks.
    pub(super) fn grant(&mut self, command: PageCommand) {
        match command {
            PageCommand::Question(nth) => self.ask(nth),
            PageCommand::Search(from) => {
                self.take_over_stage();
                self.runs.inquiry = Inquiry::Form;
                self.search(from);
            }
            PageCommand::Show(watch, heading) => {
                let is_wanted = self.runs.is_borrowed && self.show.tab == Tab::Check;
                if let (Ok(session), true) = (&mut self.session, is_wanted) {
                    session.apply(Msg::Watch(watch));
                    self.runs.heading = Some(heading);
                }
            }
            PageCommand::PlayOn => {
                self.keep_address();
                self.take_over_stage();
                self.show.tab = Tab::Play;
                self.wanted = Some(super::guided::TOP);
            }
        }
    }

    /// What the address says of the run of *Play*, while a counterexample of *Prove it* has the stage.
    pub(super) fn behind_counterexample(&self) -> Option<&(String, String)> {
        self.runs.proved.as_ref().filter(|_| self.runs.is_borrowed && self.show.tab == Tab::Play)
    }

    /// Plays such a counterexample.
    pub(super) fn show_counterexample(&mut self, watch: Watch, heading: Heading) {
        self.session.iter_mut().for_each(Session::skip_to_outcome);
        self.runs.proved = self.session.as_ref().ok().map(|session| self.guide.address(session));
        self.set_play_aside();
        if let Ok(session) = &mut self.session {
            self.guide.apply(Msg::Watch(watch), session);
        }
        (self.runs.is_borrowed, self.runs.heading) = (true, Some(heading));
    }

    /// Brings the run of *Play* back from behind it.
    pub(super) fn leave_counterexample(&mut self) {
        if self.behind_counterexample().is_some() {
            self.bring_play_back();
        }
    }

    /// Repeats the search of *Prove it* for the tab *Check*.
    pub(super) fn search_as_ordered(&mut self, order: Order) {
        self.bring_play_back();
        self.borrow_stage(Inquiry::OwnRun);
        let (number, link) =
            (self.runs.asked.as_ref().map_or(0, |asked| asked.number) + 1, order.link.clone());
        if let Ok(session) = &mut self.session {
            session.apply(Msg::Watch(Watch {
                link: link.clone(),
                first: u64::MAX,
                note: String::new(),
            }));
        }
        self.runs.asked =
            Some(Rc::new(Asked { number, link, from: From::Start, step: 0, order: Some(order) }));
    }

    /// Makes the run on the stage that of *Play*.
    pub(super) fn take_over_stage(&mut self) {
        (self.runs.is_borrowed, self.runs.is_stand_in, self.runs.heading) = (false, false, None);
    }

    fn search(&mut self, from: From) {
        let Ok(session) = &self.session else { return };
        let number = self.runs.asked.as_ref().map_or(0, |asked| asked.number) + 1;
        let link = link::write(session.entry().params, session.run());
        let step = session.run().playhead().step;
        self.runs.asked = Some(Rc::new(Asked { number, link, from, step, order: None }));
    }

    fn borrow_stage(&mut self, inquiry: Inquiry) {
        if self.is_play_on_stage() && self.session.as_ref().is_ok_and(|it| !it.is_opening()) {
            self.keep_address();
        }
        self.set_play_aside();
        if let Ok(session) = &mut self.session {
            self.guide.apply(Msg::Guide(Ask::Leave), session);
            session.pause();
        }
        (self.runs.inquiry, self.runs.visit) = (inquiry, self.runs.visit + 1);
        (self.runs.is_borrowed, self.runs.heading, self.runs.unknown_key) = (true, None, None);
    }

    /// Keeps the run of a link for *Play*, where its address shows the story or the lesson.
    pub(super) fn set_arriving_run_aside(&mut self) {
        if let Some(session) = self.session.as_mut().ok().filter(|it| it.journey().is_some()) {
            session.frame(0.0, &|| true);
        }
        self.set_play_aside();
    }

    fn set_play_aside(&mut self) {
        let is_on_stage = self.is_play_on_stage();
        if let (Ok(session), true) = (&mut self.session, is_on_stage) {
            self.runs.waiting = if session.is_opening() { None } else { session.set_aside() };
        }
    }

    fn bring_play_back(&mut self) {
        let is_on_stage = self.is_play_on_stage();
        let (Ok(session), false) = (&mut self.session, is_on_stage) else { return };
        self.guide.apply(Msg::Guide(Ask::Leave), session);
        match self.runs.waiting.take() {
            Some(run) => session.bring_back(run),
            None => session.open_play(),
        }
        (self.show.buttons, self.show.is_arranged) = Default::default();
        self.take_over_stage();
    }
}
