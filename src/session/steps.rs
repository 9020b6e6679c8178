//! The steps of *Play* in a run that waits for the user. Each press is played to its outcome at once, and the way there is
//! then shown.

use super::{Autoplay, Msg, Session};
use kernel::{Machine, Playhead, Time, UserAction, Verdict, link};
use lab_kit::play::{Outcome, Play, history};

impl Session {
    /// The lab's steps, where only the user causes anything in this run.
    pub fn steps(&self) -> Option<&'static Play> {
        self.entry.steps().filter(|_| self.is_by_hand())
    }

    /// What has become of the user's latest request.
    pub fn outcome(&self) -> Option<Outcome> {
        let refusal = self.refusal.as_deref().map(|why| Outcome::new(kernel::Tone::Wait, why));
        refusal.or((self.steps()?.outcome)(self.run.machine()))
    }

    /// The properties that the latest press has violated. A changed parameter has made the whole run again.
    pub(super) fn violated(&self) -> Vec<&'static str> {
        let is_broken = |verdict: &Verdict| matches!(verdict, Verdict::Broken(_));
        if self.refusal.is_some() || !self.run.verdicts().iter().any(is_broken) {
            return Vec::new();
        }
        let known = self
            .pressed
            .filter(|(branch, step)| *branch == self.branch && *step < self.run.playhead().step);
        let step =
            known.map(|(_, step)| step).or_else(|| history::latest_press(self.entry, &self.run));
        let mut laws = self.run.broken_since(step.filter(|_| self.original.is_none()).unwrap_or(0));
        laws.retain(|law| self.entry.concerns(self.run.machine(), law));
        laws
    }

    /// Whether the first step's request takes several presses, and still lacks one.
    pub fn needs_more_presses(&self) -> bool {
        self.steps().and_then(|it| it.is_used).is_some_and(|is_used| !is_used(self.present()))
    }

    /// Whether only heartbeats are due, and the user has not asked to see them.
    pub(super) fn only_idles(&self) -> bool {
        self.walk.is_none()
            && self.played_branch != Some(self.branch)
            && self.steps().is_some()
            && !self.is_at_rest()
            && self
                .run
                .recipe()
                .inputs
                .last()
                .is_none_or(|input| input.step <= self.run.playhead().step)
            && self.entry.waits_for_user(self.run.machine())
    }

    /// The machine that a press acts on: that at the end of what is being shown.
    pub(super) fn present(&self) -> &dyn Machine {
        self.coming.as_deref().filter(|_| self.is_walking()).unwrap_or(self.run.machine())
    }

    /// Goes to the end of what is being shown.
    pub fn skip_to_outcome(&mut self) {
        if self.coming.is_some() && self.is_walking() {
            self.seek_step(self.last_step());
        }
    }

    /// Whether an action from the picture is a request that the first step could send now.
    pub fn is_request(&self, action: &str) -> bool {
        self.steps().is_some()
            && self.entry.waits_for_user(self.present())
            && self.entry.is_request(action)
    }

    /// Does an ordinary action. A run that waits for the user then shows its outcome.
    pub fn request(&mut self, action: String) {
        self.typed = None;
        match self.steps() {
            Some(_) => self.press(action),
            None if self.run.machine().resolve(&action).is_ok() => {
                self.take(UserAction::Say(action.into()))
            }
            None => self.complain(self.why_not(&action)),
        }
    }

    /// Does an action once the one before it has its outcome, or says why it is not possible.
    pub(super) fn press(&mut self, action: String) {
        self.skip_to_outcome();
        let user_action = UserAction::Say(action.as_str().into());
        let portable = history::Portable::of(&user_action, self.run.machine());
        let Some((steps, _)) = portable.and_then(|it| it.soonest(self.run.machine())) else {
            self.refusal = Some(self.why_not(&action));
            return;
        };
        self.run.advance(Time::END, steps);
        let first = self.begin_press();
        self.take(user_action);
        self.show_outcome(first);
    }

    fn why_not(&self, action: &str) -> String {
        let own = (self.entry.play.refusal)(self.run.machine(), action);
        own.unwrap_or_else(|| "That is not possible at this moment.".to_owned())
    }

    /// Brings the run to where a press acts, and returns that place.
    pub(super) fn begin_press(&mut self) -> Playhead {
        self.skip_to_outcome();
        self.settle();
        self.catch_up();
        self.run.bookmark();
        self.refusal = None;
        self.run.playhead()
    }

    /// Does what a user asks in a free run. A press keeps the rest of a preset. Other actions and parameters also lead
    /// to an outcome, unless the user is stepping through a request.
    pub fn apply_freely(&mut self, msg: Msg) {
        let is_stepping = !self.is_playing
            && !self.entry.waits_for_user(self.run.machine())
            && !self.outcome().is_some_and(|it| it.is_final);
        let (is_action, restarts) =
            (matches!(msg, Msg::Act(_)), matches!(msg, Msg::Turn(..) | Msg::Reseed(_)));
        let is_press =
            is_action || matches!(msg, Msg::Use(_) | Msg::UserAction(_) | Msg::Event(..));
        let pressed = is_press.then(|| (self.scripted(), self.run.recipe().inputs.clone()));
        let (mut first, branch) = (self.run.playhead(), self.branch);
        self.apply(msg);
        if let Some((left, _)) = pressed.filter(|(_, inputs)| *inputs != self.run.recipe().inputs) {
            self.reschedule(&left);
        }
        if self.steps().is_none() {
            return;
        }
        if let Some(last) =
            self.run.recipe().inputs.last().filter(|_| restarts && self.branch != branch)
        {
            let (last, press) = (last.step, self.pressed.map_or(last.step - 1, |(_, step)| step));
            self.seek_step(press);
            self.run.bookmark();
            first = self.run.playhead();
            self.seek_step(last);
        } else if !is_action || is_stepping {
            return;
        }
        self.show_outcome(first);
    }

    /// Does what a reader asks where there is no player. So each action leads to an outcome.
    pub fn apply_to_outcome(&mut self, msg: Msg) {
        self.notices.clear();
        match msg {
            Msg::Act(action) if self.is_request(&action) => self.request(action),
            Msg::Act(_) | Msg::UserAction(_) => {
                let first = self.run.playhead();
                self.apply(msg);
                self.show_outcome(first);
            }
            msg => self.apply_freely(msg),
        }
    }

    /// Whether the latest press was not possible.
    pub fn is_refused(&self) -> bool {
        self.refusal.is_some()
    }

    /// Why the latest action was not done.
    pub fn refusal(&self) -> Option<String> {
        self.refusal
            .clone()
            .or_else(|| self.notices.shown().last().map(|notice| notice.text.clone()))
    }

    /// Plays on to the outcome, and shows the way there. Where nothing may move by itself, it stands there at once.
    pub(super) fn show_outcome(&mut self, first: Playhead) {
        let Some(steps) = self.steps().filter(|_| self.run.playhead().step > first.step) else {
            return;
        };
        steps.finish(self.entry, &mut self.run);
        self.pressed = Some((self.branch, first.step));
        self.pause();
        if self.autoplay != Autoplay::Never {
            // The press itself is seen at once.
            let (last, coming) = (self.run.playhead(), self.run.machine().fork());
            let link = link::write(self.entry.params, &self.run);
            self.sought(|run| run.seek(first.step + 1));
            let first = self.run.playhead();
            self.sought(|run| run.seek_playhead(last));
            self.replay(&steps.directions(first, &self.run));
            (self.coming, self.coming_link) = (Some(coming), Some(link));
            self.is_by_events = !self.has_own_speed;
        }
    }
}
