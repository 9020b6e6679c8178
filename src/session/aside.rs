//! The run of *Play*: which one it opens on, and how it waits while the stage shows another.

use super::Session;
use kernel::Run;

/// A run that is off the stage, with its playhead and its ghosts.
pub struct SetAside {
    run: Run,
    home: usize,
    is_home: bool,
}

impl Session {
    /// Starts the run that *Play* opens on.
    pub fn open_play(&mut self) {
        self.preset(self.entry.play_preset());
    }

    /// Whether the run is the one that *Play* opens on.
    pub fn is_opening(&self) -> bool {
        self.is_home && self.home == self.entry.play_preset() && self.run.recipe().data.is_none()
    }

    /// Whether the run is one that only *Play* can show, because it has no workload of its own.
    pub fn needs_stand_in(&self) -> bool {
        self.entry.is_by_hand(&self.run.recipe().params)
    }

    /// Starts the same system under its own workload, paused.
    pub fn start_stand_in(&mut self) {
        let mut recipe = self.run.recipe().clone();
        self.entry.leave_by_hand(&mut recipe);
        self.restart(recipe);
        self.choose_pace();
        self.pause();
    }

    /// Takes the run off the stage, and leaves its start there.
    pub fn set_aside(&mut self) -> Option<SetAside> {
        self.skip_to_outcome();
        self.pause();
        let start = self.run_again().ok()?;
        self.branch += 1;
        let run = std::mem::replace(&mut self.run, start);
        Some(SetAside { run, home: self.home, is_home: self.is_home })
    }

    /// Puts that run on the stage again, paused where it was.
    pub fn bring_back(&mut self, SetAside { run, home, is_home }: SetAside) {
        self.pause();
        self.notices.clear();
        self.put(run);
        (self.home, self.is_home) = (home, is_home);
    }
}
