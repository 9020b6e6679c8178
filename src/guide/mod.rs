//! The guide beside a session: it leads through the story, judges tasks, and
//! says what came of *Break it*. All that it knows of a lab is in [`lab_kit::guide`].
//!
//! It computes the run to a stop, and then replays it. It comes in the chunk of the lab's page, because a lab's first
//! picture is a stop.

mod ask;
mod attempt;
mod bar;
mod goals;
mod overlay;
pub mod pointer;
mod practice;
mod shown;
mod story;
mod task_bar;
mod task_form;
pub mod touch;
mod waiting;

pub use ask::Ask;
pub use bar::{bar, story_bar};
pub use overlay::Overlay;
pub use practice::practice;
pub use shown::{CurrentTask, Shown};
pub use task_bar::{onwards, way_out};

use crate::quiz;
use crate::session::{BY_EVENTS, Msg, Session};
use crate::shell::progress::{self, Progress};
use crate::shell::route::{Route, STORY, TASK};
use attempt::{Attempt, Stand};
use kernel::{Machine, Time, Verdict, Watch};
use lab_kit::Entry;
use lab_kit::guide::{Assignment, Directions, Stop};
use story::StoryQuestion;

/// The style of all that the guide shows.
pub const STYLE: &str = include_str!("../../style/guide.css");

/// What *Break it* breaks, it breaks within so many steps.
const BREAK_STEPS: u64 = 300;

/// What the guide shows.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Mode {
    /// The caption of a run that the user plays.
    #[default]
    Free,
    /// A stop of the story, or after the last one its end.
    Story(usize),
    /// A run without a protection.
    Unguarded(usize),
}

/// What comes of *Break it*.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Damage {
    /// This law breaks.
    Breaks(&'static str),
    /// No law breaks, because of the safeguard with this number, if one applies.
    Safeguarded(Option<usize>),
}

/// The guide of one lab.
pub struct Guide {
    entry: &'static Entry,
    mode: Mode,
    /// The step of the stop that is shown.
    last: u64,
    /// How the way to that stop is shown.
    directions: Directions,
    /// The stop of the story that was shown last.
    reached: usize,
    /// Whether the story goes from stop to stop by itself.
    plays_on: bool,
    /// How the story's question stands.
    question: StoryQuestion,
    /// Whether the run still is that of a stop.
    was_led: bool,
    damage: Option<Damage>,
    attempt: Option<Attempt>,
    /// The attempt while the user is on another tab, or the stage shows another run.
    waiting: Option<Attempt>,
    /// The property that the form for a task proposes, by its number.
    proposed: Option<usize>,
    /// The task that was made last, until its form or its run changes.
    set: Option<Result<Assignment, String>>,
    /// What the learner has done in this lab.
    pub progress: Progress,
}

impl Guide {
    /// A guide that shows nothing yet. A frame has no *Fix it* to give away, so its story asks nothing.
    pub fn new(entry: &'static Entry, is_embed: bool) -> Guide {
        let progress = Progress::of(entry.card.slug);
        Guide {
            entry,
            mode: Mode::Free,
            last: 0,
            directions: Directions::even_from(0),
            reached: 0,
            plays_on: false,
            question: if is_embed { StoryQuestion::Over(None) } else { StoryQuestion::Ahead },
            was_led: false,
            damage: None,
            attempt: None,
            waiting: None,
            proposed: None,
            set: None,
            progress,
        }
    }

    /// Follows an address: its part on the guide, and its link.
    pub fn open(&mut self, part: &str, link: &str, session: &mut Session) {
        self.leave();
        self.was_led = false;
        let stops = self.entry.guide.story.len();
        match (part.strip_prefix(STORY), part.strip_prefix(TASK)) {
            (Some("end"), _) => self.show(Mode::Story(stops), session),
            (Some(stop), _) if stop != "off" => self.open_stop(stop, session),
            (_, Some(code)) => {
                (self.attempt, self.waiting) = (Attempt::open(code, link, session), None)
            }
            _ => session.follow(link),
        }
    }

    /// The part on the guide and the link that an address has for what is seen.
    pub fn address(&self, session: &Session) -> (String, String) {
        match self.mode {
            Mode::Story(nth) if self.is_in_story() => {
                (format!("{STORY}{}", nth + 1), String::new())
            }
            Mode::Story(_) => ([STORY, "end"].concat(), String::new()),
            _ => {
                let task = self.attempt.as_ref().map(|it| [TASK, &it.task.code].concat());
                (task.unwrap_or_default(), session.link())
            }
        }
    }

    /// Whether a story is shown that has not ended.
    pub fn is_in_story(&self) -> bool {
        matches!(self.mode, Mode::Story(nth) if nth < self.entry.guide.story.len())
    }

    /// What it shows.
    pub fn mode(&self) -> Mode {
        self.mode
    }

    /// Whether the user is at a task.
    pub fn is_in_task(&self) -> bool {
        self.attempt.is_some()
    }

    /// The code of that task.
    pub fn task_code(&self) -> Option<&str> {
        Some(&self.attempt.as_ref()?.task.code)
    }

    /// The machine at the start of the task, where that is to change its text.
    pub fn text_at_start(&self) -> Option<&dyn Machine> {
        self.attempt.as_ref()?.text_at_start.as_deref()
    }

    /// The topic of the task or the stop that is shown, if it has one.
    pub fn topic(&self) -> Option<&'static str> {
        match &self.attempt {
            Some(attempt) => attempt.topic(&self.entry.practice),
            None => self.stops().last()?.topic(),
        }
    }

    /// The page of the task that was made of a run last.
    pub fn made_task(&self) -> Option<Route> {
        let task = self.set.as_ref()?.as_ref().ok()?;
        Some(Route::lab(self.entry.card.slug).guided([TASK, &task.code].concat()))
    }

    /// Forgets that task, because its link would not be what the form shows.
    pub fn drop_made_task(&mut self) {
        self.set = None;
    }

    /// Stops the run while the user reads something else. The way to a stop is skipped.
    pub fn hold(&mut self, session: &mut Session) {
        self.plays_on = false;
        session.skip_to_outcome();
        if self.mode != Mode::Free && session.is_walking() {
            session.apply(Msg::SeekStep(self.last));
        }
        session.pause();
    }

    /// Whether the user would want *Back* to return here after this.
    pub fn is_left_by(&self, msg: &Msg, session: &Session) -> bool {
        match msg {
            Msg::Follow(_) | Msg::Watch(_) => true,
            _ if self.mode != Mode::Free || self.was_led => false,
            Msg::Guide(Ask::Stop(_) | Ask::Unshield(_) | Ask::Task(_)) => {
                session.is_left_by(&Msg::Reset)
            }
            _ => session.is_left_by(msg),
        }
    }

    /// Does what a user asks, or lets the session do it.
    pub fn apply(&mut self, msg: Msg, session: &mut Session) {
        let is_there = session.run().playhead().step >= self.last;
        match (msg, self.mode, &mut self.attempt) {
            (Msg::Guide(ask), ..) => return self.answer(ask, session),
            (
                msg @ (Msg::Speed(_) | Msg::Slower | Msg::Faster | Msg::Hush(_) | Msg::Archived(_)),
                ..,
            ) => session.apply(msg),
            (Msg::Choose(choice), Mode::Story(nth), _) => {
                self.question = StoryQuestion::Over(Some(choice));
                self.go_to(nth + 1, session);
            }
            (Msg::Toggle | Msg::Again, Mode::Story(nth), _) if !session.is_playing() => {
                self.plays_on = true;
                let next = if self.is_in_story() { nth + usize::from(is_there) } else { 0 };
                if next == nth && session.is_walking() {
                    session.stay(self.directions.reading_ms);
                } else {
                    self.play_to(next, session);
                }
            }
            (msg @ (Msg::Preset(_) | Msg::Follow(_) | Msg::Watch(_)), ..)
            | (msg @ Msg::Show(_), _, None) => {
                self.leave();
                self.was_led = false;
                session.apply(msg);
            }
            (msg, _, Some(attempt)) => attempt.apply(msg, session),
            (msg, ..) => self.play(msg, session),
        }
        self.follow(session);
    }

    /// Looks at the session after it has moved.
    pub fn follow(&mut self, session: &mut Session) {
        let step = session.run().playhead().step;
        match self.mode {
            Mode::Story(_) if step > self.last => self.leave(),
            Mode::Story(nth) if self.plays_on && !session.is_playing() => {
                self.play_to(nth + 1, session)
            }
            _ => {}
        }
    }

    /// Whether a solution is being judged.
    pub fn is_judging(&self) -> bool {
        self.attempt.as_ref().is_some_and(|it| matches!(it.stand, Stand::Judging))
    }

    /// Judges on while `has_time` allows. The answer is whether the verdict has come.
    pub fn judge_on(&mut self, session: &mut Session, has_time: &dyn Fn() -> bool) -> bool {
        let was_judging = self.is_judging();
        while self.is_judging() && session.journey().is_none() {
            self.attempt.iter_mut().for_each(|attempt| attempt.judge_on(session));
            self.note_solved();
            if !has_time() {
                break;
            }
        }
        was_judging && !self.is_judging()
    }

    fn note_solved(&mut self) {
        if let Some(key) = self.attempt.as_ref().and_then(Attempt::solved) {
            self.note_challenge(key);
        }
    }

    fn note_challenge(&mut self, key: &str) {
        self.progress.note(&[progress::TASK, key].concat());
    }

    /// Lets the session do something. A user who changes the run leaves the story.
    fn play(&mut self, msg: Msg, session: &mut Session) {
        let (recipe, is_break) = (session.run().recipe().clone(), matches!(msg, Msg::Break));
        let was_guided = self.mode != Mode::Free;
        self.plays_on = false;
        if was_guided {
            session.apply(msg);
        } else {
            session.apply_freely(msg);
        }
        if *session.run().recipe() != recipe {
            self.leave();
            if let Some(waiting) = self.waiting.as_mut().filter(|it| it.is_solution(&recipe)) {
                waiting.adopt(session);
            }
            self.was_led = false;
            self.damage = (is_break && session.steps().is_none()).then(|| damage(session));
            if was_guided && !session.is_walking() {
                session.resume();
            }
        }
    }

    fn answer(&mut self, ask: Ask, session: &mut Session) {
        match (ask, &mut self.attempt) {
            (Ask::Stop(nth), _) => self.go_to(nth, session),
            (Ask::Touch, _) => self.touch(session),
            (Ask::Pause, _) => self.toggle(session),
            (Ask::Again, _) => self.again(session),
            (Ask::Leave, _) => {
                self.leave();
                session.resume();
            }
            (Ask::EndTask, _) => {
                self.end_task();
                session.resume();
            }
            (Ask::Unshield(nth), _) => {
                self.leave();
                self.show(Mode::Unguarded(nth), session);
            }
            (Ask::Task(code), _) => self.open(&[TASK, &code].concat(), "", session),

            (Ask::Solved(key), _) => self.note_challenge(key),
            (Ask::Tab(_) | Ask::CopyLink, _) => {}
            (Ask::OpenForm, _) => {
                self.proposed = task_form::first_violated(self.entry, session.run().recipe())
            }
            (Ask::EditForm, _) => self.drop_made_task(),
            (Ask::Set(form), _) => self.set = Some(form.task(self.entry, session.run().recipe())),
            (ask, Some(attempt)) => {
                attempt.answer(&ask, session);
                if let (Ask::Guess(_), Stand::Guessed(_, mine, truth, _)) = (ask, &attempt.stand) {
                    quiz::note(
                        self.entry.card.slug,
                        &[TASK, &attempt.task.code].concat(),
                        mine == truth,
                    );
                }
                self.note_solved();
            }
            (_, None) => {}
        }
    }

    /// The stops up to the one that is shown.
    fn stops(&self) -> &'static [Stop] {
        let guide = &self.entry.guide;
        match self.mode {
            Mode::Free => &[],
            Mode::Story(nth) => &guide.story[..guide.story.len().min(nth + 1)],
            Mode::Unguarded(nth) => std::slice::from_ref(&guide.safeguards[nth].without),
        }
    }

    /// Plays the way to a stop.
    fn show(&mut self, mode: Mode, session: &mut Session) {
        (self.mode, self.was_led) = (mode, true);
        if let Mode::Story(nth) = mode {
            self.reached = nth;
        }
        let Ok((run, mut directions)) = Stop::reach(self.entry, self.stops()) else {
            // Only a lab without a story has no way to a stop.
            self.leave();
            return session.follow("");
        };
        if !self.is_in_story() {
            // Only a story has the bar that explains a wait.
            (directions.reading_ms, directions.settle_ms) = (0.0, 0.0);
        }
        directions.touch.take_if(|_| self.plays_on);
        self.last = run.playhead().step;
        let is_end = matches!(mode, Mode::Story(_)) && !self.is_in_story();
        session.show(run, (!is_end).then_some(&directions));
        self.directions = directions;
        session.apply(Msg::Speed(BY_EVENTS));
        if is_end {
            self.plays_on = false;
            self.progress.note(progress::WATCHED);
        } else if self.plays_on {
            session.stay(self.directions.reading_ms);
        }
    }

    /// Ends the story, and lets the task wait. The run stays.
    pub fn leave(&mut self) {
        (self.mode, self.plays_on, self.damage, self.set) = (Mode::Free, false, None, None);
        if matches!(self.question, StoryQuestion::Open(_)) {
            self.question = StoryQuestion::Ahead;
        }
        self.waiting = self.attempt.take().or(self.waiting.take());
    }
}

/// Looks ahead on a copy of the run.
fn damage(session: &Session) -> Damage {
    let (entry, run) = (session.entry(), session.run());
    let (laws, mut scout) = (run.laws(), run.machine().fork());
    let mut watch = Watch::new(&laws);
    scout.advance(Time::END, BREAK_STEPS, Some(&mut watch));
    let mut verdicts = scout.verdicts(&watch).into_iter().chain(run.verdicts());
    match verdicts.position(|verdict| matches!(verdict, Verdict::Broken(_))) {
        Some(at) => Damage::Breaks(laws[at % laws.len()].name),
        None => {
            let mut safeguards = entry.guide.safeguards.iter();
            Damage::Safeguarded(
                safeguards.position(|it| it.applies(entry.params, &run.recipe().params)),
            )
        }
    }
}
