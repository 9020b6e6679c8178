//! A session: the run that a person plays, with how fast it plays and what it has to say.
//!
//! All that a page can do to a run is a [`Msg`]. The session alone changes the run; everything
//! that is shown is read off it.

mod aside;
mod by_hand;
mod caption;
mod choice;
mod fault;
mod message;
mod notice;
mod opening;
mod pace;
#[cfg(test)]
mod press_tests;
mod reading;
mod restart;
mod rewrite;
mod scripted;
mod seek;
mod steps;
#[cfg(test)]
mod tests;
mod walk;

pub use aside::SetAside;
pub use caption::Caption;
pub use message::{Handling, Msg};
pub use notice::{Notice, Weight};
pub use opening::Outdated;
pub use pace::{BY_EVENTS, Pacing, SPEEDS, speed_label};
pub use reading::{LawRow, Reading};
pub use walk::Watch;

use kernel::machine::ActionOffer;
use kernel::{Halt, Machine, Run, Span, Time, UserAction};
use lab_kit::play::Incident;
use lab_kit::view::workspace::Workspace;
use lab_kit::{Data, Entry, Unbuildable};
use notice::Notices;
use opening::{Journey, Parked};
use std::cell::RefCell;
use walk::{Playing, Walk};

/// Steps between two looks at the clock while a run plays.
const STEPS_PER_LOOK: u64 = 256;
/// How many steps ahead the first action is looked for.
const STEPS_TO_ACTION: u64 = 64;
/// A frame is never taken for longer than this, in milliseconds: a hidden tab does not leap.
const FRAME_MS_MAX: f64 = 100.0;
/// How much later a delayed message comes, as a multiple of the time it still had.
const DELAY_FACTOR: u64 = 2;
/// A delayed message comes at least this much later.
const DELAY_LEAST: Span = Span::millis(10);

/// Which runs play without a press on *Play*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Autoplay {
    /// None.
    Never,
    /// Presets, and links to the start of a run. A link to a later moment shows that moment.
    Starts,
    /// Links to a later moment too.
    Always,
}

/// The run that a person plays.
pub struct Session {
    entry: &'static Entry,
    run: Run,
    data: Option<Data>,
    /// The preset that was chosen last.
    home: usize,
    /// Whether the recipe still is that preset's.
    is_home: bool,
    /// What the user did last, for the caption.
    done: Option<String>,
    /// Why the latest press was not possible.
    refusal: Option<String>,
    /// What the user has typed into the first field, and has not sent yet.
    typed: Option<String>,
    /// The branch of the latest press, and the step after which it was made.
    pressed: Option<(u64, u64)>,
    /// The user's actions as they were made, while the run has only been rewritten since.
    original: Option<rewrite::Original>,
    /// The branch in which the latest *Break it* was looked for, and what was found.
    incident: RefCell<Option<(u64, Option<Incident>)>>,
    /// Whether nothing happens at the start of the run until a user acts.
    starts_idle: bool,
    /// The milliseconds since 1970.
    clock: Option<fn() -> f64>,
    autoplay: Autoplay,
    is_playing: bool,
    speed: usize,
    /// How long the timeline is at least.
    stretch: Time,
    pacing: Pacing,
    is_by_events: bool,
    /// Whether the user has chosen a speed by the clock for this run.
    has_own_speed: bool,
    beat: Option<Playing>,
    skipped: Option<Span>,
    /// How long the run has played since the user did something, in milliseconds.
    alone_ms: f64,
    /// Virtual microseconds that were too few to count in the frames before.
    carry_us: f64,
    /// An instant to play to as fast as it goes.
    ahead: Option<Time>,
    journey: Option<Journey>,
    /// The step at which to begin to watch the link that is on its way.
    watched: Option<u64>,
    walk: Option<Walk>,
    /// The machine at the end of a walk to an outcome.
    coming: Option<Box<dyn Machine>>,
    /// The link to that outcome.
    coming_link: Option<String>,
    /// The branch and the last step of the link that a lab's own column has shown.
    shown: (u64, u64),
    /// The branch in which a preset's actions were scheduled again, and their steps.
    rescheduled: (u64, Vec<u64>),
    /// The branch in which the user has pressed *Play* last.
    played_branch: Option<u64>,
    outdated: Option<Outdated>,
    parked: Option<Parked>,
    notices: Notices,
    branch: u64,
}

impl Session {
    /// A session that plays the lab's opening preset.
    ///
    /// # Errors
    /// When the opening preset makes no machine.
    pub fn new(entry: &'static Entry) -> Result<Session, Unbuildable> {
        let recipe = entry.recipe(&entry.presets[0]);
        let run = Run::new(entry.machine(&recipe, None)?, recipe);
        let speed = pace::suited(entry, run.machine());
        let stretch = pace::first_stretch(run.machine(), speed);
        Ok(Session {
            entry,
            starts_idle: entry.waits_for_user(run.machine()),
            run,
            data: None,
            home: 0,
            is_home: true,
            done: None,
            refusal: None,
            typed: None,
            pressed: None,
            original: None,
            incident: RefCell::default(),
            clock: None,
            autoplay: Autoplay::Starts,
            is_playing: true,
            speed,
            stretch,
            pacing: Pacing::Clock,
            is_by_events: false,
            has_own_speed: false,
            beat: None,
            skipped: None,
            alone_ms: 0.0,
            carry_us: 0.0,
            ahead: None,
            journey: None,
            watched: None,
            walk: None,
            coming: None,
            coming_link: None,
            shown: (0, 0),
            rescheduled: (0, Vec::new()),
            played_branch: None,
            outdated: None,
            parked: None,
            notices: Notices::default(),
            branch: 0,
        })
    }

    /// The same session, in which these runs play by themselves.
    pub fn with_autoplay(self, autoplay: Autoplay) -> Session {
        Session { autoplay, is_playing: autoplay != Autoplay::Never, ..self }
    }

    /// The lab.
    pub fn entry(&self) -> &'static Entry {
        self.entry
    }

    /// The lab's board and charts, once their code is here.
    pub fn workspace(&self) -> Option<Workspace> {
        (self.entry.workspace)()?.here()
    }

    /// The run.
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// The same run once more, at its start.
    ///
    /// # Errors
    /// When the data that it was made with are not loaded any more.
    pub fn run_again(&self) -> Result<Run, Unbuildable> {
        let recipe = self.run.recipe().clone();
        Ok(Run::new(self.entry.machine(&recipe, self.data.as_ref())?, recipe))
    }

    /// Whether the run is made with a file that the user has loaded. No link and no worker has that file.
    pub fn has_loaded_data(&self) -> bool {
        self.run.recipe().data.is_some() && self.entry.input.document.is_none()
    }

    /// Whether time goes on by itself.
    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// Whether nothing will happen by itself any more.
    pub fn is_at_rest(&self) -> bool {
        self.run.next_instant().is_none() || self.entry.is_over(&self.run)
    }

    /// Whether something has happened, and nothing more will by itself.
    pub fn has_ended(&self) -> bool {
        self.run.playhead().step > 0 && self.is_at_rest()
    }

    /// Whether the user would want *Back* to return here after this. A preset is one press away, a parameter
    /// can be turned back, and an action leaves a ghost. But a run of the user's own would be gone.
    pub fn is_left_by(&self, msg: &Msg) -> bool {
        match msg {
            Msg::Preset(_) | Msg::Reset | Msg::StartAgain => !self.is_home,
            Msg::Break => self.fault().is_some_and(|(_, restarts)| restarts),
            Msg::Choose(_) => self.steps().is_none(),
            Msg::Follow(_) | Msg::Watch(_) => true,
            _ => false,
        }
    }

    /// Whether the next frame has something to do.
    pub fn is_active(&self) -> bool {
        self.is_playing || self.ahead.is_some() || self.journey.is_some()
    }

    /// Whether the picture changes by itself.
    pub fn is_moving(&self) -> bool {
        self.is_active() && (self.is_walking() || !self.is_waiting())
    }

    /// The link to what is seen. On the way to an outcome, it leads to that outcome.
    pub fn link(&self) -> String {
        let coming = self.coming_link.clone().filter(|_| self.is_playing && self.is_walking());
        coming.unwrap_or_else(|| kernel::link::write(self.entry.params, &self.run))
    }

    /// The speed, as an index among [`SPEEDS`], or [`BY_EVENTS`].
    pub fn speed(&self) -> usize {
        if self.is_by_events { BY_EVENTS } else { self.speed }
    }

    /// A number that is raised whenever the run becomes another one.
    pub fn branch(&self) -> u64 {
        self.branch
    }

    /// Does what a person asks.
    pub fn apply(&mut self, msg: Msg) {
        self.alone_ms = 0.0;
        self.refusal = None;
        match msg {
            Msg::Toggle if !self.is_active() && self.is_before_shown_end() => {
                let (first, last) = (self.run.playhead().step, self.shown_end());
                self.seek_step(last);
                self.set_out(first);
            }
            Msg::Toggle => self.toggle(),
            Msg::Again => {
                self.sought(|run| run.seek(0));
                self.is_playing = true;
            }
            Msg::Step => {
                self.pause();
                self.run.step();
            }
            Msg::Back => self.sought(|run| run.step_back().map(|_| ())),
            Msg::ToStart => self.sought(|run| run.seek(0)),
            Msg::Seek(at) => self.seek(at),
            Msg::SeekStep(step) => self.seek_step(step),
            Msg::MarkBefore => self.seek_mark(|mark, here| mark < here),
            Msg::MarkAfter => self.seek_mark(|mark, here| mark > here),
            Msg::Speed(index) => self.set_speed(index),
            Msg::Slower => self.set_speed(self.speed.saturating_sub(1)),
            Msg::Faster => self.set_speed((self.speed + 1).min(SPEEDS.len() - 1)),
            Msg::Turn(param, value) => self.turn(param, value),
            Msg::Reseed(seed) => self.rewrite(|recipe| recipe.seed = seed),
            Msg::Reset => self.preset(self.home),
            Msg::Preset(index) => self.preset(index),
            Msg::Act(text) => self.take(UserAction::Say(text.into())),
            Msg::StartAgain => self.start_again(),
            Msg::Typed(text) => self.note_typed(text),
            Msg::Use(text) => self.request(text),
            Msg::Repair => self.repair(),
            Msg::UserAction(user_action) => self.take(user_action),
            Msg::Event(number, handling) => self.handle(number, handling),
            Msg::Break => self.break_it(),
            Msg::Choose(nth) => self.choose(nth),
            Msg::Revive(ghost) => {
                self.branch += 1;
                self.sought(|run| run.revive(ghost).map(|_| ()));
            }
            Msg::Dismiss(ghost) => self.run.dismiss(ghost),
            Msg::Load(data) => self.load(data),
            Msg::Unload => self.set_data(None),
            Msg::Write(digest) => self.write(digest),
            Msg::ShowEnd(seed) => {
                if self.restart(self.entry.as_written(self.run.recipe(), seed)) {
                    self.seek(Time::END);
                }
            }
            Msg::Follow(link) => self.follow(&link),
            Msg::Show(link) => {
                self.follow(&link);
                // The link's arrival raises the branch.
                self.shown = (self.branch + 1, self.journey().map_or(0, |(_, last)| last));
            }
            Msg::Archived(address) => self.notices.push(Notice::archived(address)),
            Msg::Watch(watch) => self.watch(watch),
            Msg::Hush(number) => self.notices.remove(number),
            Msg::Guide(_) => {}
        }
        self.tell_dropped();
    }

    /// Plays on after `elapsed_ms` of the person's time, while `has_time` allows; whether there
    /// is anything new to see.
    pub fn frame(&mut self, elapsed_ms: f64, has_time: &dyn Fn() -> bool) -> bool {
        if self.journey.is_some() {
            return self.travel(has_time);
        }
        let (before, was_playing) = (self.run.playhead(), self.is_playing);
        let elapsed_ms = elapsed_ms.clamp(0.0, FRAME_MS_MAX);
        self.is_playing &= !self.only_idles();
        if let Some(to) = self.ahead {
            if self.advance(to, has_time) != Halt::Budget {
                self.ahead = None;
            }
        } else if self.is_playing && (self.walk.is_some() || !self.entry.is_over(&self.run)) {
            if self.is_by_events {
                self.beat_on(elapsed_ms, has_time);
            } else {
                let us = self.carry_us + elapsed_ms * 1e3 * SPEEDS[self.speed];
                self.carry_us = us.fract();
                self.advance(before.at + Span::micros(us as u64), has_time);
            }
            // The frame that reaches the last step has spent its time on the way there.
            self.end_walk(if before.step < self.last_step() { 0.0 } else { elapsed_ms });
            self.alone_ms += elapsed_ms;
            self.is_playing &= !self.is_cut_off();
        }
        self.tell_dropped();
        // The bar of a walk fills while its picture waits.
        self.run.playhead() != before || self.is_playing != was_playing || self.is_walking()
    }

    /// Says above the picture what went wrong.
    pub fn complain(&mut self, why: String) {
        self.notices.push(Notice::error(why));
    }

    /// What there is to read beside the picture.
    pub fn reading(&self) -> Reading {
        Reading::of(self)
    }

    /// The next menu of actions that is not empty, where one comes soon.
    pub fn coming_actions(&self) -> Vec<ActionOffer> {
        let mut scout = self.run.machine().fork();
        let mut menus = (0..STEPS_TO_ACTION).map(|_| {
            scout.advance(Time::END, 1, None);
            scout.offers().actions
        });
        menus.find(|menu| !menu.is_empty()).unwrap_or_default()
    }

    fn is_before_shown_end(&self) -> bool {
        self.branch == self.shown.0 && self.run.playhead().step < self.shown_end()
    }

    /// A link may show the beginning of a counterexample, which ends with its last recorded input.
    fn shown_end(&self) -> u64 {
        self.run.recipe().inputs.last().map_or(0, |input| input.step).max(self.shown.1)
    }

    fn advance(&mut self, until: Time, has_time: &dyn Fn() -> bool) -> Halt {
        loop {
            let left = self.last_step().saturating_sub(self.run.playhead().step);
            let halt = self.run.advance(until, self.steps_per_look().min(left));
            if halt != Halt::Budget || left == 0 || !has_time() {
                return halt;
            }
        }
    }

    fn steps_per_look(&self) -> u64 {
        STEPS_PER_LOOK.div_ceil(self.run.machine().step_cost())
    }

    /// Plays or pauses. A paused walk to a stop can go on.
    pub(crate) fn toggle(&mut self) {
        let was_moving = self.is_active();
        (self.ahead, self.journey) = (None, None);
        (self.is_playing, self.played_branch) = (!was_moving, Some(self.branch));
    }

    /// Ends whatever plays or replays by itself: a user who acts stops it.
    fn settle(&mut self) {
        (self.ahead, self.coming, self.coming_link) = (None, None, None);
        (self.walk, self.beat, self.skipped) = (None, None, None);
        self.journey = None;
    }

    /// Stops the run where it is.
    pub fn pause(&mut self) {
        self.settle();
        self.is_playing = false;
    }

    fn take(&mut self, user_action: UserAction) {
        self.settle();
        let ghosts = self.run.ghosts().len();
        let name = self.run.machine().describe(&user_action).ok();
        match self.run.take(user_action) {
            Ok(()) => {
                self.tell_user_action(name);
                (self.is_home, self.original) = (false, None);
                self.branch += u64::from(self.run.ghosts().len() > ghosts);
            }
            Err(invalid_action) => self.notices.push(Notice::error(invalid_action)),
        }
    }

    /// Finds a scheduled event again, which may have moved among the offers since it was shown.
    fn handle(&mut self, number: u64, handling: Handling) {
        let offers = self.run.offers().events;
        let Some(index) = offers.iter().position(|offer| offer.number == number) else {
            return self.notices.push(Notice::error("this event has already happened"));
        };
        let left = offers[index].due.since(self.run.playhead().at);
        let index = index as u32;
        self.take(match handling {
            Handling::Fire => UserAction::Fire(index),
            Handling::Drop => UserAction::Drop(index),
            Handling::Copy => UserAction::Copy(index),
            Handling::Delay => {
                UserAction::Delay(index, (left * (DELAY_FACTOR - 1)).max(DELAY_LEAST))
            }
        });
    }

    fn tell_dropped(&mut self) {
        for dropped in self.run.take_dropped() {
            let name = self.name_of(&dropped.input);
            self.notices.left_out(&name);
        }
    }
}
