//! The budgets of a lab by name, and the limits that a search starts with.

use super::mistakes;
use crate::Entry;
use crate::check::coverage::pairs;
use crate::check::small::Small;
use crate::check::{BudgetName, ChoiceBudgets};
use kernel::{Budget, Budgets};

/// One budget of a lab, with its names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NamedBudget {
    /// The budget.
    pub budget: Budget,
    /// Its key on the command line and in JSON. Unless the lab declares one, that is the label's first word, or the
    /// whole label in kebab-case if an earlier budget has that word.
    pub name: String,
    /// The things that it counts, in the plural.
    pub label: &'static str,
    /// Whether these are faults, and not work.
    pub is_fault: bool,
    singular: &'static str,
}

impl NamedBudget {
    /// Its limit among these.
    pub fn limit(&self, limits: &Budgets) -> u8 {
        limits[usize::from(self.budget.0)]
    }

    /// A count in words: "1 crash", "2 crashes".
    pub fn count(&self, count: u8) -> String {
        format!("{count} {}", if count == 1 { self.singular } else { self.label })
    }
}

/// The budgets of a lab: its own, then those for messages.
pub fn budgets(entry: &Entry) -> Vec<NamedBudget> {
    let mut all: Vec<NamedBudget> = Vec::new();
    for own in entry.allowances {
        let (budget, label) = (own.budget, own.label);
        let declared = entry.check.coverage.budgets.iter().find(|name| name.label == label);
        let BudgetName { singular, key, is_fault, .. } =
            declared.copied().unwrap_or(BudgetName::fault(label, label));
        let word = key.unwrap_or(label.split(' ').next().unwrap_or(label));
        let is_taken = all.iter().any(|earlier| earlier.name == word);
        let name = if is_taken { label.replace(' ', "-") } else { word.to_owned() };
        all.push(NamedBudget { budget, name, label, is_fault, singular });
    }
    if entry.has_messages {
        for (budget, name, label, singular) in [
            (Budget::DROP, "drops", "lost messages", "lost message"),
            (Budget::COPY, "copies", "duplicated messages", "duplicated message"),
        ] {
            all.push(NamedBudget { budget, name: name.into(), label, is_fault: true, singular });
        }
    }
    all
}

/// These limits with those of a text such as `crashes=1&drops=2`. A budget goes by its name or its label.
///
/// # Errors
/// When the lab has no such budget, or a limit is no number.
pub fn read_limits(entry: &Entry, mut limits: Budgets, text: &str) -> Result<Budgets, String> {
    let all = budgets(entry);
    for (name, value) in pairs(text) {
        let Some(named) = all.iter().find(|it| it.name == name || it.label == name) else {
            let numbered = |number| all.iter().find(|it| usize::from(it.budget.0) == number);
            let names: Vec<_> =
                (0..Budget::KINDS).filter_map(numbered).map(|it| &*it.name).collect();
            return Err(match names.is_empty() {
                true => format!("no budget “{name}”: this lab has none"),
                false => format!("no budget “{name}”: name one of {}", names.join(", ")),
            });
        };
        limits[usize::from(named.budget.0)] =
            value.parse().map_err(|_| format!("{name} cannot be “{value}”: it is 0 to 255"))?;
    }
    Ok(limits)
}

/// The limits of a search unless a user sets others. They expose the failure of the preset, and each mistake
/// that these parameter values switch on. A mistake that is on by default needs a preset for that, so that the
/// search at the default parameters keeps its released limits.
///
/// # Panics
/// When the lab's coverage names a budget that the lab does not have.
pub fn default_limits(
    entry: &Entry,
    params: &[i64],
    small: Option<Small>,
    preset: Option<&str>,
) -> Budgets {
    let read = |limits, text| read_limits(entry, limits, text).expect("the lab has these budgets");
    let mut limits = Budgets::default();
    for own in entry.allowances {
        limits[usize::from(own.budget.0)] = own.limit;
    }
    limits = small.map_or(limits, |small| small.limits(limits));
    if let Some(ChoiceBudgets { param: key, budgets }) = entry.check.choice_budgets
        && let Some(nth) = entry.params.iter().position(|param| param.key == key)
    {
        limits = read(limits, budgets[params[nth] as usize]);
    }
    let presets = entry.check.coverage.preset_budgets;
    if let Some(own) = presets.iter().find(|own| Some(own.preset) == preset) {
        limits = read(limits, own.budgets);
    }
    // One mistake may lower a limit to keep its search small, but not below what another needs.
    let mut needed = Budgets::default();
    let by_default =
        if preset.is_none() { mistakes(entry, &entry.corrected_defaults()) } else { Vec::new() };
    for mistake in mistakes(entry, params).iter().filter(|it| !by_default.contains(it)) {
        limits = read(limits, mistake.budgets);
        needed = greater(needed, read(needed, mistake.budgets));
    }
    greater(limits, needed)
}

fn greater(left: Budgets, right: Budgets) -> Budgets {
    std::array::from_fn(|budget| left[budget].max(right[budget]))
}
