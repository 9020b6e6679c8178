//! What a lab declares, applied to its entry. The entry holds these declarations, so their own modules do not
//! know it.

use crate::check::findings::Order;
use crate::check::grid::{Grid, Judged};
use crate::check::small::Small;
use crate::check::tally::{Tally, WorkOrder};
use crate::{Entry, Unbuildable};
use kernel::{Recipe, Run, link};

impl Grid {
    /// A cell as [`Grid::say`] has it, with the lab's words for its values.
    pub fn describe(&self, entry: &Entry, cell: usize, judged: Option<&Judged>) -> String {
        self.say_with(entry.params, &|param, value| param.in_words(value), cell, judged)
    }

    /// The search of a cell, within so many states.
    ///
    /// # Errors
    /// When the cell's parameters make no machine.
    pub fn order(&self, entry: &Entry, cell: usize, states: u64) -> Result<Order, Unbuildable> {
        let recipe = Recipe { params: self.params(entry.params, cell), ..Recipe::default() };
        let run = Run::new(entry.machine(&recipe, None)?, recipe);
        let order = Order::new(entry.card.slug, link::write(entry.params, &run));
        Ok(Order { limits: self.limits, states, law: Some(self.law.to_owned()), ..order })
    }
}

impl Tally {
    /// The search of a work order, within so many states.
    ///
    /// # Errors
    /// When the row's parameters make no machine.
    ///
    /// # Panics
    /// When the tally names a parameter that the lab does not have.
    pub fn order(
        &self,
        entry: &Entry,
        work_order: WorkOrder,
        states: u64,
    ) -> Result<Order, Unbuildable> {
        let mut params = entry.defaults();
        let index = entry.params.iter().position(|param| param.key == self.rows.param);
        params[index.expect("a tally names a parameter of its lab")] =
            self.rows.values[work_order.row];
        let recipe = Recipe { params, ..Recipe::default() };
        let run = Run::new(entry.machine(&recipe, None)?, recipe);
        let order = Order::new(entry.card.slug, link::write(entry.params, &run));
        // What is counted is all states, whatever law is broken on the way.
        Ok(Order { states, go_on: true, symmetry: work_order.symmetry, ..order })
    }
}

impl Small {
    /// The value at which it fixes a parameter.
    pub fn value(&self, entry: &Entry, key: &str) -> Option<i64> {
        let preset = entry.presets.iter().find(|preset| Some(preset.key) == self.preset);
        let mut fixed = self.params.iter().chain(preset.map_or(&[][..], |preset| preset.params));
        fixed.find(|(fixed, _)| *fixed == key).map(|(_, value)| *value)
    }

    /// Whether a run with these parameter values is too large to be searched as it is.
    pub fn is_needed(&self, entry: &Entry, values: &[i64]) -> bool {
        let most = self.value(entry, self.measure);
        let mut params = entry.params.iter().zip(values);
        params.any(|(param, value)| param.key == self.measure && Some(*value) > most)
    }

    /// Whether the page proposes it: the run is too large, or is this system already, as after *Watch*.
    pub fn is_proposed(&self, entry: &Entry, values: &[i64]) -> bool {
        let mut turned = values.to_vec();
        self.turn(entry, &mut turned);
        self.is_needed(entry, values) || turned == values
    }

    /// Sets the parameters that it fixes.
    pub fn turn(&self, entry: &Entry, values: &mut [i64]) {
        for (param, value) in entry.params.iter().zip(values) {
            *value = self.value(entry, param.key).unwrap_or(*value);
        }
    }
}

impl Entry {
    /// A recipe's [`Recipe::data`] where they are a text, which goes wherever its link goes. A loaded file does not.
    pub fn only_document(&self, data: Option<u64>) -> Option<u64> {
        data.filter(|_| self.input.document.is_some())
    }

    /// The run that the text of a recipe describes, under a seed: without user actions, and with the listed parameters
    /// at their defaults. The other parameters stay, because they choose the text where the recipe has none.
    pub fn as_written(&self, recipe: &Recipe, seed: u64) -> Recipe {
        let mut params = recipe.params.clone();
        for (value, param) in params.iter_mut().zip(self.listed_params) {
            *value = param.default;
        }
        Recipe { params, seed, data: recipe.data, ..Recipe::default() }
    }

    /// Makes a recipe use the data with this digest, or the lab's own.
    pub fn set_data(&self, recipe: &mut Recipe, digest: Option<u64>) {
        if std::mem::replace(&mut recipe.data, digest).is_some() == digest.is_some() {
            return;
        }
        for (key, value) in self.input.intake.map_or(&[][..], |intake| intake.turns) {
            if let Some(nth) = self.params.iter().position(|param| param.key == *key) {
                recipe.params[nth] =
                    if digest.is_some() { *value } else { self.params[nth].default };
            }
        }
    }
}
