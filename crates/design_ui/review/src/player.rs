//! The runs of a design without and with its fix, under one playhead.

use design_review::{Playback, Replay};
use design_sim::simulation::Simulation;
use kernel::{Frame, Recipe, Run, World};
use whiteboard_player::{self as player, Track};

/// The seconds that are played before a fault.
const LEAD_IN: u32 = 2;
/// The seconds of a run, and the steps of a counterexample, that play in a second.
const SPEEDS: (f64, f64) = (2.0, 1.0);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant {
    Designed,
    Fixed,
}

/// A counterexample. Its steps are few, so it is never behind.
pub struct Steps {
    run: Run,
    position: f64,
    end: f64,
}

impl Steps {
    pub fn frame(&self) -> Frame<'_, Simulation> {
        World::frame(self.run.machine(), self.run.playhead().at)
            .expect("the clip has made this world")
    }
}

impl Track for Steps {
    fn position(&self) -> f64 {
        self.position
    }

    fn end(&self) -> f64 {
        self.end
    }

    fn move_to(&mut self, position: f64) {
        self.position = position.clamp(0.0, self.end);
        self.run.seek(self.position as u64).expect("a design's run is deterministic");
        while self.run.playhead().step < self.position as u64 && self.run.step() {}
    }

    fn behind_at(&self) -> Option<f64> {
        None
    }

    fn approach(&mut self, _: &dyn Fn() -> bool) {}

    fn is_by_steps(&self) -> bool {
        true
    }
}

pub enum Source {
    Load(Box<player::Playback>),
    Steps(Box<Steps>),
}

/// The run of one file.
pub struct Clip {
    pub playback: Playback,
    pub source: Source,
}

impl Clip {
    fn new(Replay { text, playback, .. }: &Replay) -> Result<Clip, String> {
        let model = Simulation::of_text(text)?;
        let source = match playback {
            Playback::Run { seed, series, .. } => {
                Source::Load(player::Playback::excerpt(&model, *seed, series.len() as u64).into())
            }
            Playback::Counterexample { inputs, steps, .. } => {
                let recipe = Recipe { inputs: inputs.clone(), ..Recipe::default() };
                let world = World::new(model.manual(), recipe.seed, recipe.fault_rates);
                let run = Run::new(Box::new(world), recipe);
                Source::Steps(Steps { run, position: 0.0, end: *steps as f64 }.into())
            }
        };
        Ok(Clip { playback: playback.clone(), source })
    }

    pub fn track(&self) -> &dyn Track {
        match &self.source {
            Source::Load(run) => &**run,
            Source::Steps(steps) => &**steps,
        }
    }

    fn track_mut(&mut self) -> &mut dyn Track {
        match &mut self.source {
            Source::Load(run) => &mut **run,
            Source::Steps(steps) => &mut **steps,
        }
    }

    fn start(&self) -> f64 {
        match &self.playback {
            Playback::Run { fault: Some((from, ..)), .. } => from.saturating_sub(LEAD_IN).into(),
            _ => 0.0,
        }
    }
}

pub struct Player {
    pub designed: Clip,
    pub fixed: Option<Clip>,
    pub variant: Variant,
    pub is_playing: bool,
    /// The seconds of a run that play in a second.
    pub speed: f64,
    /// The furthest position that has been shown.
    pub furthest: f64,
    /// Where the harm shows, if that is not the end, until the playhead has returned there.
    pub in_fault: Option<f64>,
    pub is_still: bool,
}

impl Player {
    /// Plays from just before the fault. With reduced motion, it stands where the harm shows.
    pub fn new(replay: &Replay, is_still: bool) -> Result<Player, String> {
        let mut designed = Clip::new(replay)?;
        let in_fault = match &replay.playback {
            Playback::Run { fault: Some((_, to, _)), .. } if !replay.is_lasting => {
                Some(to.saturating_sub(1).into())
            }
            _ => None,
        };
        let position =
            if is_still { in_fault.unwrap_or(designed.track().end()) } else { designed.start() };
        designed.track_mut().move_to(position);
        Ok(Player {
            designed,
            fixed: None,
            variant: Variant::Designed,
            is_playing: !is_still,
            speed: SPEEDS.0,
            furthest: if is_still { f64::MAX } else { 0.0 },
            in_fault: in_fault.filter(|_| !is_still),
            is_still,
        })
    }

    /// Takes the fix, which may come while the finding plays.
    pub fn take_fix(&mut self, fixed: Option<&Replay>) {
        if self.fixed.is_none() {
            self.fixed = fixed.and_then(|replay| Clip::new(replay).ok());
        }
    }

    pub fn track(&self) -> &dyn Track {
        self.clip().track()
    }

    fn track_mut(&mut self) -> &mut dyn Track {
        let fixed = self.fixed.as_mut().filter(|_| self.variant == Variant::Fixed);
        fixed.unwrap_or(&mut self.designed).track_mut()
    }

    pub fn clip(&self) -> &Clip {
        self.fixed.as_ref().filter(|_| self.variant == Variant::Fixed).unwrap_or(&self.designed)
    }

    /// Shows the same moment of a variant. A counterexample shares no moment with a run, so there it begins anew.
    pub fn show(&mut self, variant: Variant) {
        let (was_by_steps, mut position) = (self.track().is_by_steps(), self.track().position());
        if self.fixed.is_some() {
            self.variant = variant;
        }
        if self.track().is_by_steps() != was_by_steps {
            position = if self.is_still { self.track().end() } else { self.clip().start() };
            self.is_playing = !self.is_still;
        }
        self.track_mut().move_to(position);
    }

    pub fn seek(&mut self, position: f64) {
        self.track_mut().move_to(position);
        self.is_playing = false;
    }

    /// Goes back to where the harm shows, since all looks well after a recovery. It does so only once.
    pub fn return_to_fault(&mut self) {
        if let Some(position) = self.in_fault.take() {
            self.seek(position);
        }
    }

    pub fn is_behind(&self) -> bool {
        self.track().behind_at().is_some()
    }

    pub fn is_at_end(&self) -> bool {
        self.track().position() >= self.track().end()
    }

    /// Plays or pauses. From the end it plays again.
    pub fn toggle(&mut self) {
        if self.is_at_end() {
            self.seek(self.clip().start());
        }
        self.is_playing = !self.is_playing;
    }

    /// Lets real seconds pass.
    pub fn advance(&mut self, seconds: f64, has_time: &dyn Fn() -> bool) {
        if self.is_playing {
            let speed = if self.track().is_by_steps() { SPEEDS.1 } else { self.speed };
            self.is_playing = self.track_mut().play(seconds * speed, f64::MAX);
        }
        self.track_mut().approach(has_time);
        self.furthest = self.furthest.max(self.track().reached());
    }
}
