//! The runs of a design without and with its fix, under one playhead.

use crate::whiteboard::model::Whiteboard;
use design_review::{Playback, Replay};
use design_sim::simulation::Simulation;
use kernel::{Frame, Halt, Recipe, Run, Time, World};

/// The seconds that are played before a fault.
const LEAD_IN: u32 = 2;
/// The seconds of a run, and the steps of a counterexample, that play in a second.
const SPEEDS: (f64, f64) = (2.0, 1.0);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant {
    Designed,
    Fixed,
}

/// The run of one file. Its positions are seconds, or the steps of a counterexample.
pub struct Track {
    pub playback: Playback,
    run: Run,
}

impl Track {
    fn new(Replay { text, playback, .. }: &Replay) -> Result<Track, String> {
        let (model, plain) = (Simulation::of_text(text)?, Recipe::default());
        let (model, recipe) = match playback {
            Playback::Run { seed, .. } => (model, Recipe { seed: *seed, ..plain }),
            Playback::Counterexample { cues, .. } => {
                (model.manual(), Recipe { cues: cues.clone(), ..plain })
            }
        };
        let world = World::new(Whiteboard(model), recipe.seed, recipe.nature);
        Ok(Track { playback: playback.clone(), run: Run::new(Box::new(world), recipe) })
    }

    pub fn is_by_steps(&self) -> bool {
        matches!(self.playback, Playback::Counterexample { .. })
    }

    pub fn end(&self) -> f64 {
        match &self.playback {
            Playback::Run { series, .. } => series.len() as f64,
            Playback::Counterexample { steps, .. } => *steps as f64,
        }
    }

    fn start(&self) -> f64 {
        match &self.playback {
            Playback::Run { fault: Some((from, ..)), .. } => from.saturating_sub(LEAD_IN).into(),
            _ => 0.0,
        }
    }

    pub fn frame(&self) -> Frame<'_, Whiteboard> {
        World::frame(self.run.machine(), self.run.playhead().at)
            .expect("the track has made this world")
    }

    /// Simulates towards a position, and says whether it is there.
    fn approach(&mut self, position: f64, has_time: &dyn Fn() -> bool) -> bool {
        const REPEATS: &str = "a design's run is deterministic";
        if self.is_by_steps() {
            self.run.seek(position as u64).expect(REPEATS);
            while self.run.playhead().step < position as u64 && self.run.step() {}
            return true;
        }
        let at = Time::from_micros((position * 1e6) as u64);
        if at < self.run.playhead().at {
            self.run.seek_time(at).expect(REPEATS);
        }
        while self.run.advance(at, 1) == Halt::Budget {
            if !has_time() {
                return false;
            }
        }
        true
    }
}

pub struct Player {
    pub designed: Track,
    pub fixed: Option<Track>,
    pub variant: Variant,
    pub position: f64,
    pub is_playing: bool,
    /// Whether the shown run has yet to reach the position.
    pub is_behind: bool,
    /// The most real seconds that a run takes. A longer one plays faster.
    pub seconds_max: f64,
    /// The last second of a fault whose harm ends with it, until the playhead has returned there.
    in_fault: Option<f64>,
    is_still: bool,
}

impl Player {
    /// Plays from just before the fault. With reduced motion, it stands where the harm shows.
    pub fn new(replay: &Replay, is_still: bool) -> Result<Player, String> {
        let designed = Track::new(replay)?;
        let in_fault = match &replay.playback {
            Playback::Run { fault: Some((_, to, _)), .. } if !replay.is_lasting => {
                Some(to.saturating_sub(1).into())
            }
            _ => None,
        };
        let position = if is_still { in_fault.unwrap_or(designed.end()) } else { designed.start() };
        Ok(Player {
            designed,
            fixed: None,
            variant: Variant::Designed,
            position,
            is_playing: !is_still,
            is_behind: true,
            seconds_max: f64::MAX,
            in_fault: in_fault.filter(|_| !is_still),
            is_still,
        })
    }

    /// Takes the fix, which may come while the finding plays.
    pub fn take_fix(&mut self, fixed: Option<&Replay>) {
        if self.fixed.is_none() {
            self.fixed = fixed.and_then(|replay| Track::new(replay).ok());
        }
    }

    pub fn track(&self) -> &Track {
        self.fixed.as_ref().filter(|_| self.variant == Variant::Fixed).unwrap_or(&self.designed)
    }

    /// Shows the same moment of a variant. A counterexample shares no moment with a run, so there it begins anew.
    pub fn show(&mut self, variant: Variant) {
        let was_by_steps = self.track().is_by_steps();
        if self.fixed.is_some() {
            self.variant = variant;
        }
        if self.track().is_by_steps() != was_by_steps {
            self.position = if self.is_still { self.track().end() } else { self.track().start() };
            self.is_playing = !self.is_still;
        }
        (self.position, self.is_behind) = (self.position.min(self.track().end()), true);
    }

    pub fn seek(&mut self, position: f64) {
        self.position = position.clamp(0.0, self.track().end());
        (self.is_playing, self.is_behind) = (false, true);
    }

    /// Goes back to where the harm shows, since all looks well after a recovery. It does so only once.
    pub fn return_to_fault(&mut self) {
        if let Some(position) = self.in_fault.take() {
            self.seek(position);
        }
    }

    /// The position that the picture shows.
    pub fn reached(&self) -> f64 {
        let track = self.track();
        if self.is_behind && !track.is_by_steps() {
            track.run.playhead().at.as_secs_f64()
        } else {
            self.position
        }
    }

    pub fn is_at_end(&self) -> bool {
        self.position >= self.track().end()
    }

    /// Plays or pauses. From the end it plays again.
    pub fn toggle(&mut self) {
        if self.is_at_end() {
            self.seek(self.track().start());
        }
        self.is_playing = !self.is_playing;
    }

    /// Lets real seconds pass. The playhead waits for a run that is behind.
    pub fn advance(&mut self, seconds: f64, has_time: &dyn Fn() -> bool) {
        if self.is_playing && !self.is_behind {
            let speed = if self.track().is_by_steps() {
                SPEEDS.1
            } else {
                SPEEDS.0.max(self.track().end() / self.seconds_max)
            };
            self.position = (self.position + seconds * speed).min(self.track().end());
            self.is_playing = !self.is_at_end();
        }
        let fixed = self.fixed.as_mut().filter(|_| self.variant == Variant::Fixed);
        self.is_behind = !fixed.unwrap_or(&mut self.designed).approach(self.position, has_time);
    }
}
