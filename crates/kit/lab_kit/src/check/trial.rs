//! What a lab claims of itself, as a list that the test `trials_hold` goes through.
//!
//! The page “Check our numbers” has a row for each [`Trial::Published`], and for each formula that holds in the
//! scene of a mean.

use crate::lab::source::Source;

/// A claim. It begins at a [scene](crate::Entry::begin). What a search may spend is text too, by the labels
/// of its budgets: `crashes=1&drops=2`.
#[derive(Clone, Copy, Debug)]
pub enum Trial {
    /// Scene, budgets, states: every law holds in all states, of which there are so many.
    Proved(&'static str, &'static str, u64),
    /// Scene, budgets, law, steps: the shortest counterexample has so many steps.
    Broken(&'static str, &'static str, &'static str, u64),
    /// Scene, budgets, counts: as `Proved`, with distinct states, generated states, depth and situations seen.
    Counted(&'static str, &'static str, [u64; 4]),
    /// Scene, budgets, law or situation, steps, and whether the declared delays allow them: the shortest trace
    /// replays as a run. Where the scene is a preset with [`cues`](crate::Preset::cues), it
    /// begins with this trace.
    Shortest(&'static str, &'static str, &'static str, u64, bool),
    /// Scene, law: a run breaks nothing, and this situation is seen.
    Shows(&'static str, &'static str),
    /// Scene, law: a run breaks this law.
    Breaks(&'static str, &'static str),
    /// The fields of a [`Mean`], in their order. [`Trial::mean`] takes them by name.
    Measures(&'static str, &'static str, u64, f64, f64),
    /// Every situation was seen in one of the `Counted` trials before this one, so no proof is empty.
    AllSeen,
    /// Every cell of the lab's grids is as claimed. The cells in which the law holds have so many states.
    Grids(&'static [u64]),
    /// The model gives a number that a source prints.
    Published(Printed),
    /// Scene, metric, seeds: the mean agrees with each of the lab's formulas that holds in the scene.
    Formulas(&'static str, &'static str, u64),
    /// Trial, reason: the mean differs from what is published or from a formula, and this is known of the reason.
    Differs(&'static Trial, &'static str),
    /// Further trials, such as the cells of a published table.
    All(&'static [Trial]),
}

/// A number as a source prints it. Neither our own arithmetic nor a value from memory is one.
#[derive(Clone, Copy, Debug)]
pub struct Printed {
    /// What it measures, in a few words. It begins with a capital.
    pub what: &'static str,
    /// The scene in which the model gives it.
    pub scene: &'static str,
    /// The key of a metric, or of one of [`CheckSpec::counts`](super::CheckSpec::counts).
    pub metric: &'static str,
    /// The number of seeds. Each must give a value.
    pub seeds: u64,
    /// The number, in the metric's unit.
    pub value: f64,
    /// What source and model assume; each is a sentence.
    pub assumptions: &'static [&'static str],
    /// Where it is printed.
    pub source: Source,
}

/// A number that follows from the parameter values without a run: its key, and the function that counts it.
pub type Counter = (&'static str, fn(&[i64]) -> Result<f64, String>);

/// The claim that a metric's mean is near an expected value.
#[derive(Clone, Copy, Debug)]
pub struct Mean {
    /// The scene that is measured.
    pub scene: &'static str,
    /// The metric's key.
    pub metric: &'static str,
    /// The number of seeds. Each must give a value.
    pub seeds: u64,
    /// The expected value.
    pub value: f64,
    /// The greatest difference, as a share of the expected value.
    pub tolerance: f64,
}

impl Trial {
    /// The trial of a mean.
    pub const fn mean(Mean { scene, metric, seeds, value, tolerance }: Mean) -> Trial {
        Trial::Measures(scene, metric, seeds, value, tolerance)
    }
}
