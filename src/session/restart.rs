//! A run starts again: with a preset, without the user's actions, with another text, or with loaded data.

use super::{Autoplay, Notice, Session};
use kernel::{Recipe, Run};
use lab_kit::Data;

impl Session {
    pub(super) fn preset(&mut self, index: usize) {
        let Some(preset) = self.entry.presets.get(index) else { return };
        let mut recipe = self.entry.recipe(preset);
        if index == self.entry.play_preset() {
            self.date(&mut recipe);
        }
        // A loaded file stays on the stage until the user unloads it. A text gives way to the preset's.
        if self.has_loaded_data() {
            self.entry.set_data(&mut recipe, self.run.recipe().data);
        }
        if self.restart(recipe) {
            self.home = index;
            self.is_home = true;
            self.is_playing = self.autoplay != Autoplay::Never;
            self.choose_pace();
        }
    }

    /// Starts a run with the same parameters, and without the user's actions.
    pub(super) fn start_again(&mut self) {
        let mut recipe = Recipe { inputs: Vec::new(), ..self.run.recipe().clone() };
        let undated = self.undated(recipe.clone());
        if recipe != undated {
            self.date(&mut recipe);
        }
        if self.restart(recipe) {
            self.is_home = undated == self.entry.recipe(&self.entry.presets[self.home]);
            self.pause();
        }
    }

    /// Plays another text from its start. User actions named parts of the old one, so they are left out.
    /// The run goes on if the text changes only its picture.
    pub(super) fn write(&mut self, digest: u64) {
        let recipe = Recipe { data: Some(digest), inputs: Vec::new(), ..self.run.recipe().clone() };
        if let Some(workspace) = self.workspace().filter(|_| self.journey.is_none())
            && let Ok(fresh) = self.entry.machine(&recipe, None)
            && self.run.relabel(digest, |machine| (workspace.relabel)(machine, &*fresh))
        {
            self.is_home = false;
        } else if self.restart(recipe) {
            self.resume();
        }
    }

    pub(super) fn load(&mut self, data: Data) {
        let digest = data.digest;
        let former = self.data.replace(data);
        self.notices.clear();
        if let Some(parked) = self.parked.take_if(|parked| parked.digest == digest) {
            return self.follow(&parked.link);
        }
        self.set_data(Some(digest));
        if self.run.recipe().data != Some(digest) {
            self.data = former;
        }
    }

    pub(super) fn set_data(&mut self, digest: Option<u64>) {
        let entry = self.entry;
        self.rewrite(|recipe| entry.set_data(recipe, digest));
    }

    /// Starts a recipe; where it makes no machine the present run stays, and false is the answer.
    pub(super) fn restart(&mut self, recipe: Recipe) -> bool {
        match self.entry.machine(&recipe, self.data.as_ref()) {
            Ok(machine) => {
                self.starts_idle = self.entry.waits_for_user(&*machine);
                self.run = Run::new(machine, recipe);
                self.settle();
                self.notices.clear();
                self.done = None;
                (self.is_home, self.original) = (false, None);
                self.branch += 1;
                true
            }
            Err(why) => {
                self.notices.push(Notice::error(why));
                false
            }
        }
    }
}
