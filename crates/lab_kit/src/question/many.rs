//! A question that many runs answer with a chart and a number.

use super::{Questions, apply, dial, split_scene, value};
use crate::Entry;
use crate::measure::numbers::{amount, duration, percentage};
use crate::measure::sheet::{Sheet, cell};
use kernel::sweep::{Axis, Length, Plan};

/// A question such as “How often?” or “How many are enough?”.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct ManyQuestion {
    /// Its name in addresses and on the command line, in kebab-case.
    pub key: &'static str,
    /// The wording.
    pub text: &'static str,
    /// The form of the answer. Each result in it is a placeholder: see [`Sentence`](super::Sentence).
    pub answer: &'static str,
    /// What every run has in common, in words that follow “For”.
    pub system: &'static str,
    /// The same as a scene. A preset's user actions are repeated in every run.
    pub scene: &'static str,
    /// The horizontal axis, as in `shards=2,4,8`. Without one, each curve is a single dot.
    pub across: &'static str,
    /// The title of that axis.
    pub across_title: &'static str,
    /// The vertical axis.
    pub quantity: Quantity,
    /// One to four curves, or up to eight single dots.
    pub curves: &'static [Curve],
    /// The number of runs for each dot.
    pub seeds: u32,
    /// How much of each run is measured, unless it is the lab's usual length.
    pub length: Option<Length>,
    /// What becomes of failed requests. Every question about a time says it.
    pub failures: Option<Failures>,
    /// What the model gives away, or what a reader might wrongly conclude. It may be empty.
    pub caveat: &'static str,
}

/// What a chart shows on its vertical axis.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Quantity {
    /// The chart's title.
    pub title: &'static str,
    /// The unit. With `%` a value is a share from 0 to 1. With `s` it is written in the unit of time that suits it.
    pub unit: &'static str,
    /// The factor from the unit of the measure to this one.
    pub factor: f64,
    /// Whether the axis is logarithmic.
    pub is_log: bool,
}

/// One curve of a chart.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Curve {
    /// The words at the curve.
    pub label: &'static str,
    /// The values in which it differs from the scene.
    pub change: &'static str,
    /// What is measured.
    pub measure: Measure,
}

/// The value of one run.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Measure {
    /// A metric, by its key.
    Metric(&'static str),
    /// A metric divided by the sum of others.
    Ratio(&'static str, &'static [&'static str]),
    /// 1 if the run breaks this law, and else 0.
    Broken(&'static str),
}

/// The part that failed requests have in a time.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Failures {
    /// No request can fail or stay unanswered in these runs, or the time is not that of requests.
    Impossible,
    /// A failed request counts with the time that its client waited.
    Counted,
    /// The time leaves them out. This is their share from 0 to 1, which stands beside the figure.
    LeftOut(Measure),
}

impl Questions {
    /// The place of a question among those of many runs.
    ///
    /// # Errors
    /// When none has this key. The sentence lists the keys.
    #[doc(hidden)]
    pub fn find_many(&self, key: &str) -> Result<usize, String> {
        self.many.iter().position(|question| question.key == key).ok_or_else(|| {
            let keys: Vec<_> = self.many.iter().map(|question| question.key).collect();
            let key: String = key.chars().take(40).collect();
            ["this lab has no question “", &key, "” for many runs: name one of ", &keys.join(", ")]
                .concat()
        })
    }
}

impl ManyQuestion {
    /// A question and the form of its answer. It needs [`ManyQuestion::showing`].
    pub const fn new(key: &'static str, text: &'static str, answer: &'static str) -> Self {
        ManyQuestion {
            key,
            text,
            answer,
            system: "",
            scene: "",
            across: "",
            across_title: "",
            quantity: Quantity::new("", ""),
            curves: &[],
            seeds: 100,
            length: None,
            failures: None,
            caveat: "",
        }
    }

    /// The same for a system: in words, and as a scene.
    pub const fn of(self, system: &'static str, scene: &'static str) -> Self {
        ManyQuestion { system, scene, ..self }
    }

    /// The same with a horizontal axis: its title, and the knob or rate with its values.
    pub const fn across(self, across_title: &'static str, across: &'static str) -> Self {
        ManyQuestion { across_title, across, ..self }
    }

    /// The same with its curves.
    pub const fn showing(self, quantity: Quantity, curves: &'static [Curve]) -> Self {
        ManyQuestion { quantity, curves, ..self }
    }

    /// The same with so many runs for each dot.
    pub const fn with_seeds(self, seeds: u32) -> Self {
        ManyQuestion { seeds, ..self }
    }

    /// The same with runs of this length.
    pub const fn with_length(self, length: Length) -> Self {
        ManyQuestion { length: Some(length), ..self }
    }

    /// The same with the part that failed requests have.
    pub const fn with_failures(self, failures: Failures) -> Self {
        ManyQuestion { failures: Some(failures), ..self }
    }

    /// The same with a caveat.
    pub const fn with_caveat(self, caveat: &'static str) -> Self {
        ManyQuestion { caveat, ..self }
    }

    /// The plans that answer it. Curves with the same change share one.
    ///
    /// # Errors
    /// When the question names a preset, knob or value that the lab does not have.
    pub fn plans(&self, entry: &Entry) -> Result<Vec<Plan>, String> {
        let axes = Vec::from_iter(self.axis(entry)?);
        let judges = self.curves.iter().any(|curve| matches!(curve.measure, Measure::Broken(_)));
        let plan = |own: &str| {
            let (mut recipe, change) = split_scene(entry, self.scene)?;
            apply(entry, &mut recipe, change)?;
            apply(entry, &mut recipe, own)?;
            let length = self.length.unwrap_or(entry.measure);
            Plan::new(recipe, length, axes.clone(), self.seeds, judges)
                .map_err(|why| why.to_string())
        };
        self.changes().into_iter().map(plan).collect()
    }

    /// The rows of [`Sheet::per_seed`] for each of its plans. A first column has the change of the plan.
    #[doc(hidden)]
    pub fn per_seed(&self, sheets: &[Sheet<'_>]) -> String {
        let mut csv = String::new();
        for (change, sheet) in self.changes().into_iter().zip(sheets) {
            for row in sheet.per_seed().lines().skip(usize::from(!csv.is_empty())) {
                let first = if csv.is_empty() { "change" } else { change };
                cell(&mut csv, "", first);
                csv.extend([",", row, "\n"]);
            }
        }
        csv
    }

    /// The horizontal axis, where it has one.
    pub(super) fn axis(&self, entry: &Entry) -> Result<Option<Axis>, String> {
        let Some((key, values)) = self.across.split_once('=') else { return Ok(None) };
        let dial = dial(entry, key)?;
        let values = values.split(',').map(|text| value(entry, dial, text));
        Ok(Some(Axis { dial, values: values.collect::<Result<_, _>>()? }))
    }

    /// The different changes of its curves, in the order of the plans.
    pub(super) fn changes(&self) -> Vec<&'static str> {
        let mut changes = Vec::new();
        for curve in self.curves {
            if !changes.contains(&curve.change) {
                changes.push(curve.change);
            }
        }
        changes
    }
}

impl Quantity {
    /// A quantity in the unit of its measure, on a linear axis.
    pub const fn new(title: &'static str, unit: &'static str) -> Self {
        Quantity { title, unit, factor: 1.0, is_log: false }
    }

    /// The same, where the measure is multiplied by a factor to get this unit.
    pub const fn times(self, factor: f64) -> Self {
        Quantity { factor, ..self }
    }

    /// The same on a logarithmic axis.
    pub const fn logarithmic(self) -> Self {
        Quantity { is_log: true, ..self }
    }

    /// A value with its unit.
    pub fn write(&self, value: f64) -> String {
        match self.unit {
            "%" => percentage(value),
            "s" => duration(value),
            "" => number(value),
            unit => [&number(value), " ", unit].concat(),
        }
    }
}

impl Curve {
    /// A curve of a measure, under a change that may be empty.
    pub const fn new(label: &'static str, change: &'static str, measure: Measure) -> Self {
        Curve { label, change, measure }
    }
}

/// A mean in two or three digits, which is as far as a few hundred runs know it.
pub(super) fn number(value: f64) -> String {
    match value {
        1.0..10.0 => kernel::decimal::plain((value * 100.0).round() / 100.0),
        100.0.. => amount(value.round()),
        _ => amount(value),
    }
}
