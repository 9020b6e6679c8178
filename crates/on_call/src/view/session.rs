//! What a player has done in a case, and what each press does.

use crate::address::{Act, Address};
use crate::playback::Playback;
use design_sim::case::review::Review;
use design_sim::case::{Case, MOVES_MAX, Move, SECOND, Stop};
use lab_kit::web::browser::now_ms;
use widgets::tag::Tag;
use yew::Callback;

/// The milliseconds that one frame may simulate.
const WORK_MS: f64 = 25.0;
pub const SPEEDS: [u32; 3] = [1, 3, 10];

/// What the app does for the page. An address is what follows `#/lab/on-call`.
pub struct Host {
    /// The head of the page, with these tools.
    pub masthead: fn(Vec<Tag>) -> Tag,
    pub show_address: fn(&str),
    /// The whole link of an address.
    pub link: fn(&str) -> String,
    pub lab_link: fn(&str) -> Option<Tag>,
    /// The line of the interview plan for a case.
    pub place: fn(&str, &Callback<()>) -> Option<Tag>,
    pub is_won: fn(&str) -> bool,
    pub note_won: fn(&str),
    /// Leaves an address for a task on the whiteboard, or for a solution of it. The callback hears of a failure.
    pub open_task: fn(&str, &str, Option<&str>, Callback<String>),
}

#[derive(Clone)]
pub enum Press {
    Act(Act),
    Do(u8),
    Play,
    Speed(u32),
    Seek(u32),
    Again,
    Choose(Stop),
    Request(bool),
    /// Plays these moves from the alert on.
    Watch(Vec<Move>),
    Notice(String),
}

pub struct Session {
    pub address: Address,
    /// The link that was opened, until its fingerprint is compared.
    unchecked: Option<Address>,
    pub playback: Playback,
    /// In a later act, the run with nobody on call.
    unattended: Option<Playback>,
    pub review: Option<Review>,
    pub is_playing: bool,
    pub speed: u32,
    pub chosen: Option<Stop>,
    pub shows_request: bool,
    pub notice: String,
    /// What is wrong with the opened link.
    pub warning: String,
    /// Whether the player has made a move, and does not watch those of others.
    is_own: bool,
}

impl Session {
    pub fn new(address: Address) -> Session {
        let (playback, act) = (
            Playback::new(&address.case.model, &address.moves, address.seed, address.at),
            address.act,
        );
        let mut session = Session {
            unchecked: Some(address.clone()),
            address,
            playback,
            unattended: None,
            review: None,
            is_playing: false,
            speed: 1,
            chosen: None,
            shows_request: false,
            notice: String::new(),
            warning: String::new(),
            is_own: false,
        };
        session.open(act);
        session
    }

    pub fn case(&self) -> &Case {
        &self.address.case
    }

    /// The address, once the shift has reached the playhead.
    pub fn link(&self) -> Option<String> {
        self.playback.fingerprint(self.address.at).map(|state| self.address.write(Some(state)))
    }

    /// The same, at once.
    pub fn link_now(&mut self) -> String {
        self.address.write(Some(self.playback.catch_up()))
    }

    /// Says so if the opened link was made of another run.
    fn check_link(&mut self) {
        self.unchecked.take_if(|opened| opened.moves != self.address.moves);
        let state = self.unchecked.as_ref().and_then(|opened| self.playback.fingerprint(opened.at));
        if let Some(notice) = state.and_then(|state| self.unchecked.take()?.notice(state)) {
            self.warning = format!("Warning: {notice}.");
        }
    }

    /// The run on the board.
    pub fn shown(&self) -> &Playback {
        self.unattended.as_ref().unwrap_or(&self.playback)
    }

    /// The move that occupies the operator, and the seconds that it still takes.
    pub fn under_way(&self) -> Option<(Move, u32)> {
        let next = self.playback.target.div_ceil(SECOND) as u32;
        // A playhead that stands at the beginning of a move can still take it back.
        let latest =
            self.address.moves.iter().rfind(|it| it.at < next + u32::from(self.is_playing))?;
        Some((
            *latest,
            (latest.at + self.case().duration(latest.action))
                .checked_sub(next)
                .filter(|it| *it > 0)?,
        ))
    }

    pub fn has_won(&self) -> bool {
        self.is_own && self.playback.ending.as_ref().is_some_and(|it| it.is_won)
    }

    pub fn can_act(&self) -> bool {
        let made = self.address.moves.iter().filter(|it| it.at < self.address.at).count();
        (self.case().alert..self.case().seconds() - 1).contains(&self.address.at)
            && !self.playback.is_at_end()
            && self.under_way().is_none()
            && made < MOVES_MAX
    }

    fn open(&mut self, act: Act) {
        let Address { case, moves, seed, .. } = &self.address;
        self.review = (act == Act::Review).then(|| Review::new(case, moves, *seed));
        self.unattended = match act {
            Act::Stop => None,
            Act::Review => {
                Some(Playback::new(&case.model, &[], *seed, case.deadline().unwrap_or(u32::MAX)))
            }
            Act::Prevent => {
                case.prevention.as_ref().map(|it| Playback::new(it, &[], *seed, u32::MAX))
            }
        };
        (self.address.act, self.is_playing, self.chosen, self.shows_request) =
            (act, false, None, false);
    }

    fn restart(&mut self, moves: Vec<Move>) {
        self.playback.seek(u64::from(self.case().alert) * SECOND);
        (self.address.moves, self.is_own, self.speed) = (moves, false, 1);
        self.warning.clear();
        self.open(Act::Stop);
    }

    pub fn press(&mut self, press: Press) {
        self.notice.clear();
        match press {
            Press::Act(act) => self.open(act),
            Press::Do(action) if self.can_act() => {
                let at = self.playback.target.div_ceil(SECOND) as u32;
                self.address.moves.retain(|it| it.at < at);
                self.address.moves.push(Move { action, at });
                (self.is_playing, self.is_own) = (true, true);
            }
            Press::Do(_) => {}
            Press::Play => {
                self.is_playing =
                    !self.is_playing && self.address.act == Act::Stop && !self.playback.is_at_end()
            }
            Press::Speed(speed) => self.speed = speed,
            Press::Seek(second) => {
                self.unattended
                    .as_mut()
                    .unwrap_or(&mut self.playback)
                    .seek(u64::from(second) * SECOND);
                self.is_playing = false;
            }
            Press::Again => self.restart(Vec::new()),
            Press::Watch(moves) => {
                self.restart(moves);
                (self.is_playing, self.speed) = (true, 10);
            }
            Press::Choose(stop) => self.chosen = Some(stop).filter(|it| self.chosen != Some(*it)),
            Press::Request(is_shown) => self.shows_request = is_shown,
            Press::Notice(text) => self.notice = text,
        }
        self.playback.shift.moves.clone_from(&self.address.moves);
        self.advance(0.0);
    }

    /// Lets so many milliseconds pass. On a slow device, the playhead waits for the simulation.
    pub fn advance(&mut self, elapsed: f64) {
        if self.is_playing && !self.playback.has_work() {
            self.playback
                .seek(self.playback.target + (elapsed * 1e6) as u64 * u64::from(self.speed));
        }
        let until = now_ms() + WORK_MS;
        while (0..8).all(|_| self.step()) && now_ms() < until {}
        self.is_playing &= !self.playback.is_at_end();
        self.address.at = self.playback.second();
        self.check_link();
    }

    /// Does a little of the work that is due, if there is any.
    fn step(&mut self) -> bool {
        match (&mut self.unattended, &mut self.review) {
            (Some(shown), _) if shown.has_work() => shown.step(),
            _ if self.playback.has_work() => self.playback.step(),
            (_, Some(review)) if !review.is_done() => review.step(),
            _ => return false,
        }
        true
    }

    pub fn has_work(&self) -> bool {
        self.shown().has_work()
            || self.playback.has_work()
            || self.review.as_ref().is_some_and(|it| !it.is_done())
    }
}
