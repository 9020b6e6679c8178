//! The recipes and runs of a lab's defaults, presets and scenes.

use crate::check::coverage::pairs;
use crate::{Entry, Preset};
use kernel::{Recipe, Run, Time, link};

impl Entry {
    /// The value of every parameter unless it is turned.
    pub fn defaults(&self) -> Vec<i64> {
        self.params.iter().map(|param| param.default).collect()
    }

    /// The parameter values of a command without preset or link: the defaults, without mistakes that only old links
    /// need.
    pub fn corrected_defaults(&self) -> Vec<i64> {
        let correction = |key| self.check.coverage.corrections.iter().find(|it| it.0 == key);
        self.params
            .iter()
            .map(|param| correction(param.key).map_or(param.default, |it| it.1))
            .collect()
    }

    /// Sets the values of a lab's own text such as `lock=row&seats=2`.
    ///
    /// # Panics
    /// When the lab has no such parameter or value.
    pub(crate) fn set_params(&self, params: &mut [i64], change: &str) {
        for (key, text) in pairs(change) {
            let nth = self.params.iter().position(|param| param.key == key).expect(key);
            params[nth] = self.params[nth].read(text).expect(text);
        }
    }

    /// The recipe of a *scene*: the key of a preset, a link, or both, as in `one-order&style=choreographed`.
    ///
    /// # Errors
    /// When there is no such preset, or the rest is no link of this lab.
    pub fn begin(&self, scene: &str) -> Result<Recipe, String> {
        let read =
            |text| link::read(self.params, self.version, text).map_err(|why| why.to_string());
        let (key, rest) = scene.split_once('&').unwrap_or((scene, ""));
        if key.contains('=') {
            return Ok(read(scene)?.recipe);
        }
        let preset = self.presets.iter().find(|preset| preset.key == key);
        let mut recipe = self.recipe(preset.ok_or_else(|| format!("there is no preset “{key}”"))?);
        for part in rest.split('&').filter(|part| !part.is_empty()) {
            if part == "cues=" {
                recipe.inputs.clear();
                continue;
            }
            let (key, more) = (part.split('=').next().unwrap_or(part), read(part)?.recipe);
            match (self.params.iter().position(|param| param.key == key), key) {
                (Some(at), _) => recipe.params[at] = more.params[at],
                (None, "seed") => recipe.seed = more.seed,
                (None, _) if self.input.document == Some(key) => recipe.data = more.data,
                (None, "nature") => recipe.fault_rates = more.fault_rates,
                (None, "stop") => recipe.stop = more.stop,
                (None, "cues") => recipe.inputs = more.inputs,
                (None, _) => return Err(format!("“{key}” cannot follow a preset")),
            }
        }
        Ok(recipe)
    }

    /// The run of a recipe without data, at its start.
    ///
    /// # Errors
    /// When the recipe makes no machine.
    pub fn start(&self, recipe: Recipe) -> Result<Run, String> {
        Ok(Run::new(self.machine(&recipe, None).map_err(|why| why.to_string())?, recipe))
    }

    /// The run of a [scene](Entry::begin), at its start.
    ///
    /// # Errors
    /// When the text is no scene, or makes no machine.
    pub fn run(&self, scene: &str) -> Result<Run, String> {
        self.start(self.begin(scene)?)
    }

    /// The recipe of a preset.
    pub fn recipe(&self, preset: &Preset) -> Recipe {
        let mut params = self.defaults();
        for (key, value) in preset.params {
            let index = self.params.iter().position(|param| param.key == *key);
            params[index.expect("a preset names parameters of its lab")] = *value;
        }
        let input = |(step, us, action): &(u64, u64, &str)| kernel::RecordedInput {
            step: *step,
            at: Time::from_micros(*us),
            user_action: kernel::UserAction::Say((*action).into()),
            picks: Vec::new(),
        };
        let inputs = match preset.cues {
            "" => preset.inputs.iter().map(input).collect(),
            cues => link::inputs(cues).unwrap_or_else(|why| panic!("{}: {why}", preset.key)),
        };
        Recipe { params, seed: preset.seed, inputs, ..Recipe::default() }
    }
}
