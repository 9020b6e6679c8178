//! The system that is judged: a lab's scene, with all that the learner has chosen or changed.

use crate::Entry;
use crate::check::coverage::pairs;
use crate::fix::FixSpec;
use kernel::{Range, Recipe};

/// The learner's system at the size and under the workload of a scene.
pub(super) struct System {
    pub recipe: Recipe,
    /// What it is made of, in words that follow “For”.
    pub words: String,
    /// The settings that are lower than the learner's.
    pub smaller: Vec<String>,
}

impl System {
    /// A `scene` without a preset changes the opening of *Play*. `words` describe it.
    pub fn new(
        entry: &Entry,
        spec: &FixSpec,
        (scene, words): (&str, &str),
        params: &[i64],
    ) -> Result<System, String> {
        let has_preset =
            scene.split('&').next().is_some_and(|it| !it.is_empty() && !it.contains('='));
        let start = if has_preset { "" } else { entry.play.preset };
        let mut recipe = entry.begin([start, "&", scene].concat().trim_start_matches('&'))?;
        if entry.is_by_hand(&recipe.params) {
            recipe.params.pop();
            recipe.params.push(0);
        }
        let own = Recipe { params: params.to_vec(), ..Recipe::default() };
        let is_by_hand = entry.machine(&own, None).is_ok_and(|it| entry.waits_for_user(&*it));
        let is_preset = entry.presets.iter().any(|preset| {
            let mut values = entry.params.iter().zip(entry.recipe(preset).params).zip(params);
            values.all(|((param, value), own)| {
                value == *own || spec.sets(entry, param.key) || param.key == entry.play.today
            })
        });
        let (opening, mut kept, mut smaller) = (entry.opening_params(), Vec::new(), Vec::new());
        let count = params.len() - usize::from(!entry.play.by_hand_params.is_empty());
        for (nth, param) in entry.params.iter().enumerate().take(count) {
            let is_of_scene = pairs(scene).any(|(key, _)| key == param.key)
                || entry.check.coverage.size.contains(&param.key);
            // The size and workload of a preset, or of a run that plays by itself, are not the learner's choice.
            let is_changed = params[nth] != opening[nth]
                && param.key != entry.play.today
                && (is_by_hand && !is_preset || !is_of_scene);
            let is_number = matches!(param.range, Range::Linear(..) | Range::Log(..));
            if spec.sets(entry, param.key) || is_changed {
                if !spec.sets(entry, param.key) && recipe.params[nth] != params[nth] {
                    kept.push(param.setting(params[nth]));
                }
                recipe.params[nth] = params[nth];
            } else if is_number && is_of_scene && recipe.params[nth] < params[nth] {
                smaller.push(param.setting(recipe.params[nth]));
            }
        }
        let words = match kept.is_empty() {
            true => words.to_owned(),
            false => format!("{words}, but with your settings ({})", kept.join(" · ")),
        };
        Ok(System { recipe, words, smaller })
    }
}
