//! A task stays with its learner on every tab, until the learner leaves it.
//!
//! It waits while the stage is used for something else. *Play* shows its solution, and a change that the task allows
//! counts there too. Any other run leaves the solution as it was.

use super::attempt::Attempt;
use super::{Ask, Guide};
use crate::session::{Msg, Session};
use crate::ui::hear::on_click;
use crate::ui::tab_row::Tab;
use kernel::link;
use widgets::tag;
use widgets::tag::Tag;
use yew::Callback;

impl Guide {
    /// Whether the run on the stage is the solution of the task.
    fn shows_solution(&self, session: &Session) -> bool {
        let is_solution = |attempt: &Attempt| attempt.is_solution(session.run().recipe());
        session.journey().is_none()
            && (self.attempt.is_some() || self.waiting.as_ref().is_some_and(is_solution))
    }

    /// Notes the solution, before the stage may get another run.
    pub fn keep_solution(&mut self, session: &Session) {
        if self.shows_solution(session) {
            self.attempt.iter_mut().chain(&mut self.waiting).for_each(|it| it.keep(session));
        }
    }

    /// The code of the task and the link of its solution. `session` is absent while its run is not that of *Play*.
    pub fn solution(&self, session: Option<&Session>) -> Option<(&str, String)> {
        let attempt = self.attempt.as_ref().or(self.waiting.as_ref())?;
        let link = match session.filter(|session| self.shows_solution(session)) {
            Some(session) => link::write(self.entry.params, session.run()),
            None => attempt.link.clone(),
        };
        Some((&attempt.task.code, link))
    }

    /// Lets the task of an address wait, and leaves the stage to what else that address shows.
    pub fn open_waiting(&mut self, code: &str, link: &str, session: &mut Session) {
        (self.attempt, self.waiting) = (None, Attempt::open(code, link, session));
        session.follow("");
    }

    /// Goes on with the task that waits, if there is one.
    pub fn resume_task(&mut self, session: &mut Session) -> bool {
        let Some(attempt) = self.waiting.take() else { return false };
        if session.journey().is_some() || !attempt.is_solution(session.run().recipe()) {
            session.follow(&attempt.link);
        }
        self.leave();
        self.attempt = Some(attempt);
        true
    }

    /// Ends the task. The run stays.
    pub fn end_task(&mut self) {
        self.leave();
        self.waiting = None;
    }

    /// The line that leads back to the task that waits.
    pub fn way_to_task(&self, session: &Session, on: &Callback<Msg>) -> Option<Tag> {
        self.waiting.as_ref()?;
        let what = match self.shows_solution(session) {
            true => "This run is your solution. ",
            false => "Your solution is kept. ",
        };
        let ask = |ask| on_click(on, Msg::Guide(ask));
        let back = tag!(button, class: "place").clicked(ask(Ask::Tab(Tab::Practice)));
        let end =
            tag!(button, class: "plain", "aria-label": "Leave the task", title: "Leave the task");
        Some(
            tag!(nav, class: "plan-place", "aria-label": "Your task")
                .child(tag!(span).text(what).child(back.text("Back to the task")))
                .child(end.clicked(ask(Ask::EndTask)).text("✕")),
        )
    }
}
