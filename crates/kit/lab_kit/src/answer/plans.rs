//! The plans of the runs that answer a question.

use super::scene::{apply, dial, split_scene, value};
use crate::Entry;
use crate::measure::sheet::{Sheet, cell};
use crate::question::{ManyQuestion, Measure};
use kernel::sweep::{Axis, Plan};

impl ManyQuestion {
    /// The plans that answer it. Curves with the same change share one.
    ///
    /// # Errors
    /// When the question names a preset, parameter or value that the lab does not have.
    pub fn plans(&self, entry: &Entry) -> Result<Vec<Plan>, String> {
        let axes = Vec::from_iter(self.axis(entry)?);
        let judges = self.curves.iter().any(|curve| matches!(curve.measure, Measure::Broken(_)));
        let plan = |own: &str| {
            let (mut recipe, change) = split_scene(entry, self.scene)?;
            apply(entry, &mut recipe, change)?;
            apply(entry, &mut recipe, own)?;
            let length = self.length.unwrap_or(entry.measure.length);
            Plan::new(recipe, length, axes.clone(), self.seeds, judges)
                .map_err(|why| why.to_string())
        };
        self.changes().into_iter().map(plan).collect()
    }

    /// The rows of [`Sheet::per_seed`] for each of its plans. A first column has the change of the plan.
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
