//! The tab *Play* and its four steps: use it, break it, fix it, prove it. The last two are in [`fix`](crate::fix).
//!
//! A lab declares one [`Play`]. The steps apply to runs that wait for the user. Both the fault and the sentence are
//! functions of the run alone, so a link shows its reader what its author saw.

mod buttons;
mod by_hand;
pub mod driver;
mod extension;
mod fault;
mod field;
pub mod history;
mod incident;
mod outcome;
mod tested;

pub(crate) use buttons::menu;
pub use by_hand::ByHand;
pub use driver::{AnyDriver, Driver};
pub use extension::{Extended, Extension, extended};
pub use fault::{Fault, Script};
pub use field::{Field, ToAction, Typed};
pub use incident::Incident;
pub use outcome::Outcome;
pub use tested::{Evidence, Tested};

use crate::check::coverage::pairs;
use crate::guide::Directions;
use crate::{Entry, Preset};
use kernel::{Frame, Machine, Model, Recipe, Run, Time, World};

/// An outcome comes within so many steps.
pub const STEPS_MAX: u64 = 400;
/// The way to an outcome is shown within so many milliseconds.
const SHOWN_MS: f64 = 3_600.0;

/// A lab's declaration for the tab *Play*.
#[derive(Clone, Copy, Debug)]
pub struct Play {
    /// The key of the preset that the tab opens on. It waits for the user, and its note says which version of the
    /// system it is.
    pub preset: &'static str,
    /// The key of the preset that plays by itself, which “Let it run” starts.
    pub script: Option<&'static str>,
    /// The key of the main parameter.
    pub param: &'static str,
    /// Where the lab's last parameter chooses a run by hand: the keys of the parameters that such a run follows, the
    /// main one first. It has no workload, so *Check* takes its parameters without that last one.
    pub by_hand_params: &'static [&'static str],
    /// The model of such a run, where it is not the lab's own.
    pub driver: Option<AnyDriver>,
    /// The key of the parameter that the page sets to today's time when *Play* opens, in seconds since 1970.
    pub today: &'static str,

    /// The buttons of the first step, each as the text of its action. A text that ends with a space or a colon is the
    /// beginning of one. Of `a|b`, the button does the first that is on offer. All other actions are folded away.
    pub buttons: &'static [&'static str],
    /// The fields of the first step, for the user's own values.
    pub fields: &'static [Field],
    /// Whether they stand before the buttons.
    pub fields_first: bool,
    /// The switch of the first step.
    pub switch: Option<Switch>,
    /// The lab in which this system is used.
    pub onward: Option<LabLink>,
    /// What has become of the user's latest request. `None` before the first.
    pub outcome: fn(&dyn Machine) -> Option<Outcome>,
    /// Why an action, given in text form, is not possible. The sentence names the limit, and how to go on.
    pub refusal: fn(&dyn Machine, &str) -> Option<String>,
    /// Whether a machine waits for the user although events are due, because those are only heartbeats and clocks.
    pub is_idle: Option<fn(&dyn Machine) -> bool>,
    /// Whether the first step is done, where its request takes several presses.
    pub is_used: Option<fn(&dyn Machine) -> bool>,

    /// Plays the fault of *Break it*, and returns the label of its button. `None` where it is not possible.
    pub fault: fn(&mut Script) -> Option<String>,
    /// The version that *Break it* switches to, where the tab opens on a system that survives the fault.
    pub naive: Option<Naive>,
    /// The actions that repair a fault or end a shortage, in the form of one of [`Play::buttons`]. The first that is on
    /// offer has a button beside the sentence.
    pub repair: &'static str,

    /// What puts each law to the test. Any other law counts as tested from the first step on.
    pub tested: &'static [Tested],
}

/// A choice between two values of a parameter.
#[derive(Clone, Copy, Debug)]
pub struct Switch {
    /// The parameter's key.
    pub param: &'static str,
    /// Each value with its label.
    pub values: [(i64, &'static str); 2],
}

/// A version of a system that engineers really build, and that the fault harms.
#[derive(Clone, Copy, Debug)]
pub struct Naive {
    /// Its parameter values, as in `cursor=off`.
    pub change: &'static str,
    /// A sentence that says what it does, and names no fix.
    pub note: &'static str,
}

/// A link to another lab.
#[derive(Clone, Copy, Debug)]
pub struct LabLink {
    /// That lab's slug.
    pub slug: &'static str,
    /// The words that lead there.
    pub text: &'static str,
}

impl Play {
    /// The defaults.
    pub const NONE: Play = Play {
        preset: "",
        script: None,
        param: "",
        by_hand_params: &[],
        driver: None,
        today: "",
        buttons: &[],
        fields: &[],
        fields_first: true,
        switch: None,
        onward: None,
        outcome: |_| None,
        refusal: |_, _| None,
        is_idle: None,
        is_used: None,
        fault: |_| None,
        naive: None,
        repair: "",
        tested: &[],
    };

    /// The index of the preset that plays by itself.
    pub fn script_in(&self, entry: &Entry) -> Option<usize> {
        entry.presets.iter().position(|preset| Some(preset.key) == self.script)
    }

    /// Plays on until the system waits for the user. One that never does is played to its first final outcome.
    pub fn finish(&self, entry: &Entry, run: &mut Run) {
        run.advance(Time::END, self.steps_to_outcome(entry, run.machine()));
    }

    fn steps_to_outcome(&self, entry: &Entry, machine: &dyn Machine) -> u64 {
        let (mut scout, mut first_final) = (machine.fork(), None);
        for steps in 0..STEPS_MAX {
            if entry.waits_for_user(&*scout) {
                return steps;
            }
            if first_final.is_none() && (self.outcome)(&*scout).is_some_and(|it| it.is_final) {
                first_final = Some(steps);
            }
            scout.advance(Time::END, 1, None);
        }
        first_final.unwrap_or(STEPS_MAX)
    }

    /// How the way from a step and its instant to the playhead is shown.
    pub fn directions(&self, first: kernel::Playhead, run: &Run) -> Directions {
        let mut directions = Directions::even_from(first.step);
        directions.beats_ms_max = SHOWN_MS;
        let virtual_ms = run.playhead().at.since(first.at).as_secs_f64() * 1e3;
        if self.driver.is_some_and(|it| (it.goes_by_clock)(run.machine())) && virtual_ms > 0.0 {
            directions.speeds.push((first.step, Some(virtual_ms / SHOWN_MS)));
        }
        directions
    }
}

impl Entry {
    /// The lab's [`Play`], if it has the steps. A lab with an editor has none.
    pub fn steps(&self) -> Option<&Play> {
        Some(&self.play).filter(|play| !play.preset.is_empty() && self.input.document.is_none())
    }

    /// The index of the preset that *Play* opens on.
    pub fn play_preset(&self) -> usize {
        self.presets.iter().position(|preset| preset.key == self.play.preset).unwrap_or(0)
    }

    /// The values of that preset's parameters.
    pub fn opening_params(&self) -> Vec<i64> {
        self.recipe(&self.presets[self.play_preset()]).params
    }

    /// The values of [`Play::naive`], or none.
    pub(crate) fn naive_change(&self) -> &'static str {
        self.play.naive.map_or("", |naive| naive.change)
    }

    /// Whether these values are those of the naive version.
    pub fn is_naive(&self, params: &[i64]) -> bool {
        let mut naive = params.to_vec();
        self.set_params(&mut naive, self.naive_change());
        self.play.naive.is_some() && naive == params
    }

    /// These values in the naive version, unless the user has changed one that it sets.
    pub fn naive_params(&self, params: &[i64]) -> Option<Vec<i64>> {
        let (change, opening) = (self.play.naive?.change, self.opening_params());
        let is_set = |nth: &usize| pairs(change).any(|(key, _)| key == self.params[*nth].key);
        (0..params.len()).filter(is_set).all(|nth| params[nth] == opening[nth]).then_some(())?;
        let mut naive = params.to_vec();
        self.set_params(&mut naive, change);
        Some(naive)
    }

    /// The index of the main parameter.
    pub fn main_param(&self) -> Option<usize> {
        self.listed_params.iter().position(|param| param.key == self.play.param)
    }

    /// Whether nothing happens to a machine until a user acts, in a lab with the steps.
    pub fn waits_for_user(&self, machine: &dyn Machine) -> bool {
        let is_idle = || self.play.is_idle.is_some_and(|is_idle| is_idle(machine));
        self.steps().is_some()
            && (machine.next_due().is_none() || (self.is_over)(machine) || is_idle())
    }

    /// Whether these values of the parameters choose a run by hand: see [`Play::by_hand_params`].
    pub fn is_by_hand(&self, params: &[i64]) -> bool {
        !self.play.by_hand_params.is_empty() && params.last().is_some_and(|value| *value != 0)
    }

    /// Turns the recipe of such a run into that of the same system under its own workload.
    pub fn leave_by_hand(&self, recipe: &mut Recipe) {
        if self.is_by_hand(&recipe.params) {
            recipe.params.pop();
            recipe.params.push(0);
            recipe.inputs.clear();
        }
    }

    /// The presets that are searched and measured as they are.
    pub fn searched_presets(&self) -> impl Iterator<Item = &'static Preset> + use<'_> {
        self.presets.iter().filter(|preset| !self.is_by_hand(&self.recipe(preset).params))
    }
}

/// A machine of a model, after its latest step.
pub fn frame<M: Model>(machine: &dyn Machine) -> Option<Frame<'_, M>> {
    World::frame(machine, machine.now())
}

/// The facts that a frame still has, the newest first.
pub fn facts<'a, M: Model>(
    frame: &Frame<'a, M>,
) -> impl Iterator<Item = &'a M::Fact> + Clone + use<'a, M> {
    frame.recent.iter().rev().map(|told| &told.fact)
}
