//! The way through the story: from stop to stop, with its gesture and its question.

use super::{Ask, Guide, Mode};
use crate::player::keyboard::Intent;
use crate::session::{Msg, Session};
use lab_kit::guide::{Look, Touch};

/// The question of *Fix it*, which a story asks before it tells the answer.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum StoryQuestion {
    /// It comes before its stop.
    #[default]
    Ahead,
    /// It is shown, below this sentence on the harm.
    Open(&'static str),
    /// It is skipped, or answered with the choice of this index.
    Over(Option<usize>),
}

impl Guide {
    /// Goes to a stop of the story by its number in an address, or to the nearest one.
    pub fn open_stop(&mut self, stop: &str, session: &mut Session) {
        let stops = self.entry.guide.story.len();
        let nth = stop.parse::<usize>().ok().map(|nth| nth.min(stops).max(1));
        self.leave();
        self.show(Mode::Story(nth.unwrap_or(1) - 1), session);
        if nth.is_none() && stops > 0 {
            session.complain(format!("this story has the stops 1 to {stops}. It starts at stop 1"));
        }
    }

    /// Goes to a stop of the story; after the last one comes the end. Before a gesture, going on makes that gesture.
    pub fn go_to(&mut self, nth: usize, session: &mut Session) {
        if nth == self.reached + 1 && self.coming_touch(session).is_some() {
            return self.touch(session);
        }
        if self.ask_before(nth, session) {
            return;
        }
        self.leave();
        self.show(Mode::Story(nth.min(self.entry.guide.story.len())), session);
        if let Some(touch) =
            self.directions.touch.filter(|_| self.is_in_story() && !session.is_walking())
        {
            session.wait_for(touch);
        }
    }

    /// The gesture of the stop, until it is made.
    pub(super) fn coming_touch(&self, session: &Session) -> Option<Touch> {
        self.directions
            .touch
            .filter(|it| self.is_in_story() && session.run().playhead().step < it.result)
    }

    /// Makes that gesture.
    pub fn touch(&mut self, session: &mut Session) {
        if let Some(touch) = self.coming_touch(session) {
            session.touch(touch, self.last);
        }
    }

    /// The topic of that gesture, where the picture follows the hand by itself.
    pub fn gesture_topic(&self, session: &Session) -> Option<&'static str> {
        if let Look::Topic(topic) = self.coming_touch(session)?.gesture.on {
            Some(topic)
        } else {
            None
        }
    }

    /// Pauses the way to a stop, or goes on to that stop and no further.
    pub fn toggle(&mut self, session: &mut Session) {
        self.plays_on = false;
        if session.is_walking() {
            session.toggle();
        }
    }

    /// Shows the way to the stop again, without the time to read. A user with reduced motion has asked for it.
    pub fn again(&mut self, session: &mut Session) {
        self.plays_on = false;
        if self.is_in_story() {
            session.apply(Msg::SeekStep(self.last));
            let mut directions = self.directions.clone();
            directions.reading_ms = 0.0;
            session.replay(&directions);
        }
    }

    /// The way back to the story, at the stop that was shown last.
    pub fn resumed_story(&self) -> Ask {
        Ask::Stop(self.reached)
    }

    /// What a key asks during a story, where that differs.
    pub fn key(&self, intent: Intent) -> Option<Msg> {
        let Mode::Story(nth) = self.mode else { return None };
        let before = if matches!(self.question, StoryQuestion::Open(_)) {
            nth
        } else {
            nth.saturating_sub(1)
        };
        Some(match intent {
            Intent::Step | Intent::NextStop => Msg::Guide(Ask::Stop(nth + 1)),
            Intent::Back | Intent::PreviousStop => Msg::Guide(Ask::Stop(before)),
            Intent::Toggle => Msg::Toggle,
            _ => return None,
        })
    }

    /// Goes on to a stop while the story plays by itself.
    pub(super) fn play_to(&mut self, nth: usize, session: &mut Session) {
        if !self.ask_before(nth, session) {
            self.show(Mode::Story(nth), session);
        }
    }

    /// Shows the question in the place of a stop that tells its answer. Going on from there skips the question.
    fn ask_before(&mut self, nth: usize, session: &mut Session) -> bool {
        match (self.question, self.harm_before(nth)) {
            (StoryQuestion::Ahead, Some(harm)) => {
                self.hold(session);
                self.question = StoryQuestion::Open(harm);
                return true;
            }
            (StoryQuestion::Open(_), Some(_)) => self.skip_question(),
            _ => {}
        }
        false
    }

    /// Whether the question is to come between the stop that is shown and this one.
    pub fn asks_before(&self, nth: usize) -> bool {
        self.harm_before(nth).is_some() && !matches!(self.question, StoryQuestion::Over(_))
    }

    /// The sentence of that question. A learner who has done the lab knows the answer.
    fn harm_before(&self, nth: usize) -> Option<&'static str> {
        let is_next = self.is_in_story() && nth == self.reached + 1;
        self.entry.guide.story.get(nth)?.ask().filter(|_| is_next && !self.progress.is_complete())
    }

    /// Whether the question comes after this stop, or is shown.
    pub fn needs_choices(&self) -> bool {
        self.asks_before(self.reached + 1)
    }

    /// Lets the story go on without its question.
    pub fn skip_question(&mut self) {
        self.question = StoryQuestion::Over(None);
    }

    /// The index of the choice that the learner made in the story.
    pub fn picked(&self) -> Option<usize> {
        if let StoryQuestion::Over(choice) = self.question { choice } else { None }
    }
}
