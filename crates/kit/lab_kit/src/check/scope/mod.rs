//! The scope of a verdict: size, faults allowed, faults not tried, and mistakes that are switched on. The page
//! and the command line print the same lines.
//!
//! A lab declares these in its [`Coverage`](super::Coverage). Its default budgets stay as released, because
//! scripts rely on their counts and exit codes. What a declaration can forget is computed after a proof. Separate
//! searches try one more fault of each kind, and each other value of each switch. A few runs at full size test each
//! tick.

pub mod beyond;
mod budgets;
pub mod rests_on;
pub mod ticks;

pub use budgets::{NamedBudget, budgets, default_limits, read_limits};

use crate::check::FaultParam;
use crate::check::coverage::{Mistake, pairs};
use crate::check::grid::Grid;
use crate::check::small::Small;
use crate::{Data, Entry};
use kernel::decimal::thousands;
use kernel::sweep::{Axis, Dial, Plan};
use kernel::{Budget, Budgets, Param, Range, Rank};

/// The scope of a verdict, in words.
#[derive(Clone, Debug, Default)]
pub struct Scope {
    /// The mistakes that are switched on.
    pub mistakes: Vec<&'static Mistake>,
    /// The small system, where one was searched.
    pub small: Option<Small>,
    /// The parameters for size.
    pub size: Vec<String>,
    /// The other parameters that choose a protocol, or differ from their defaults.
    pub settings: Vec<String>,
    /// The requests and other work that a search allowed.
    pub workload: Vec<String>,
    /// The faults that were allowed.
    pub faults: Vec<String>,
    /// The kinds of faults and work that were left out.
    pub not_tried: Vec<String>,
    /// The user actions that every run has.
    pub actions: Option<String>,
}

impl Scope {
    /// The scope of a search. `params` are the values that were searched, and `step` is where it began.
    pub fn of_search(
        entry: &Entry,
        params: &[i64],
        small: Option<Small>,
        limits: &Budgets,
        step: u64,
    ) -> Scope {
        let is_fixed = |key: &str| small.is_some_and(|small| small.value(entry, key).is_some());
        // No budget stands in for the fault of a switch.
        let is_fault = |param: &Param| {
            param.range == Range::Switch
                && entry
                    .check
                    .coverage
                    .fault_params
                    .contains(&FaultParam { param: param.key, budget: "" })
        };
        let values = Values { entry, params, axes: &[] };
        let mut scope =
            Scope::of_params(&values, &|key| is_fixed(key) || values.is_unsearched(key));
        scope.small = small;
        for (param, value) in entry.params.iter().zip(params).filter(|(param, _)| is_fault(param)) {
            let list = if *value == 0 { &mut scope.not_tried } else { &mut scope.faults };
            list.push(lower_initial(param.label));
        }
        scope.actions = (step > 0).then(|| format!("those of the run, up to its step {step}"));
        scope.with_limits(entry, limits)
    }

    /// The scope that all cells of a grid share.
    pub fn of_grid(entry: &Entry, grid: &Grid) -> Scope {
        let params = &grid.params(entry.params, 0);
        let is_axis = |key: &str| grid.settings(0).any(|(axis, _)| axis == key);
        let values = Values { entry, params, axes: &[] };
        let mut scope = Scope::of_params(&values, &|key| is_axis(key) || values.is_unsearched(key));
        scope.mistakes.retain(|mistake| !pairs(mistake.setting).any(|(key, _)| is_axis(key)));
        scope.with_limits(entry, &grid.limits)
    }

    /// The scope of many runs, over all points of their plan.
    pub fn of_runs(entry: &Entry, plan: &Plan, data: Option<&Data>) -> Scope {
        let mut recipe = plan.recipe(0, 0);
        take_size(entry, data, &mut recipe.params);
        let values = Values { entry, params: &recipe.params, axes: plan.axes() };
        let fault_params = entry.check.coverage.fault_params;
        let mut scope =
            Scope::of_params(&values, &|key| fault_params.iter().any(|it| it.param == key));
        let mut untried = budgets(entry);
        untried.retain(|budget| budget.is_fault);
        for FaultParam { param: key, budget: label } in fault_params {
            if let Some((param, values)) = values.of(key).filter(|(_, values)| *values != [0]) {
                scope.faults.push(setting(param, values));
                untried.retain(|budget| budget.label != *label);
            }
        }
        let fault_rates = recipe.fault_rates;
        let every = fault_rates.random_fault_every.as_micros() as i64;
        for (dial, rate) in Dial::RATES.into_iter().zip([
            fault_rates.loss_ppm.into(),
            fault_rates.copy_ppm.into(),
            every,
        ]) {
            let rates = values.along(dial, &rate);
            if rates != [0] && (entry.has_messages || dial == Dial::RandomFaults) {
                let rates = span(rates, &|rate| dial.write(&[], rate));
                scope.faults.push(labelled(dial.label(&[]), &rates, dial.unit(&[])));
                untried.retain(|budget| rate_of(budget.budget) != dial);
            }
        }
        scope.not_tried = untried.iter().map(|it| [it.label, " at random"].concat()).collect();
        let count = recipe.inputs.len();
        scope.actions = (count > 0)
            .then(|| format!("{count}, repeated in every run with any faults among them"));
        scope
    }

    /// Mistakes, size and settings. `is_named` tells the parameters that the verdict names in another place.
    fn of_params(values: &Values<'_>, is_named: &dyn Fn(&str) -> bool) -> Scope {
        let (entry, coverage) = (values.entry, &values.entry.check.coverage);
        let mut scope = Scope { mistakes: values.mistakes(), ..Scope::default() };
        // A text overrules the parameters that choose one, so they say nothing of the scope.
        let params =
            if entry.input.document.is_some() { entry.listed_params } else { entry.params };
        for (param, values) in values.all().take(params.len()).filter(|it| !is_named(it.0.key)) {
            let is_mistake = scope.mistakes.iter().any(|mistake| mistake.param().0 == param.key);
            // "mistake: none" would contradict a mistake that another parameter switches on.
            let is_protocol = param.rank == Rank::Major
                && matches!(param.range, Range::Choice(_))
                && (param.key != "mistake" || scope.mistakes.is_empty());
            if coverage.size.contains(&param.key) {
                scope.size.push(setting(param, values));
            } else if values.len() > 1 || !is_mistake && (is_protocol || values != [param.default])
            {
                scope.settings.push(setting(param, values));
            }
        }
        scope
    }

    fn with_limits(mut self, entry: &Entry, limits: &Budgets) -> Scope {
        for budget in budgets(entry) {
            match budget.limit(limits) {
                0 => self.not_tried.push(budget.label.to_owned()),
                limit if budget.is_fault => self.faults.push(budget.count(limit)),
                limit => self.workload.push(budget.count(limit)),
            }
        }
        self
    }

    /// Everything but mistakes and small system, as labelled lines.
    pub fn lines(&self) -> Vec<(&'static str, String)> {
        // Some labels contain commas.
        let list = |items: &[String]| items.join(" · ");
        let faults = match (self.faults.is_empty(), &self.actions) {
            (true, None) => "none".to_owned(),
            (true, Some(_)) => "none besides the user actions".to_owned(),
            (false, _) => list(&self.faults),
        };
        let mut lines = vec![
            ("Size", list(&self.size)),
            ("Settings", list(&self.settings)),
            ("User actions", self.actions.clone().unwrap_or_default()),
            ("Workload", list(&self.workload)),
            ("Faults allowed", faults),
            ("Not tried", list(&self.not_tried)),
        ];
        lines.retain(|(_, text)| !text.is_empty());
        lines
    }

    /// The law that the search must go on for, though another one breaks sooner.
    pub fn target_law(&self) -> Option<String> {
        self.mistakes.iter().find_map(|mistake| mistake.law).map(str::to_owned)
    }

    /// The sentence that qualifies a proof, where a mistake is switched on.
    pub fn unexposed(&self, entry: &Entry) -> Option<String> {
        let mistake = self.mistakes.first()?;
        let limits = read_limits(entry, Budgets::default(), mistake.budgets).ok()?;
        let Scope { workload, faults, .. } = Scope::default().with_limits(entry, &limits);
        let needs: Vec<_> = pairs(mistake.needs)
            .filter_map(|it| written_setting(entry, it))
            .chain(workload)
            .chain(faults)
            .collect();
        let mut text =
            "But a mistake is switched on, and this scope does not expose it.".to_owned();
        if !needs.is_empty() {
            text.extend([" It shows with ", &needs.join(" · "), "."]);
        }
        Some(text)
    }
}

impl Mistake {
    /// The wrong behaviour and the setting that causes it, in words.
    pub fn describe(&self, entry: &Entry) -> String {
        match written_setting(entry, self.param()) {
            Some(setting) => format!("{} ({setting})", self.text),
            None => self.text.to_owned(),
        }
    }

    /// The parameter, by its index, and the value that switch it off.
    pub fn repair(&self, entry: &Entry) -> Option<(usize, i64)> {
        let index = entry.params.iter().position(|param| param.key == self.param().0)?;
        Some((index, entry.params[index].read(self.fix).ok()?))
    }
}

/// Puts the numbers of loaded data in the place of the parameters that they replace.
pub fn take_size(entry: &Entry, data: Option<&Data>, params: &mut [i64]) {
    let fixed = data.zip(entry.input.intake).map(|(data, intake)| (intake.fixes)(data));
    for (key, number) in fixed.into_iter().flatten() {
        if let Some(index) = entry.params.iter().position(|param| param.key == key) {
            params[index] = number.map_or(entry.params[index].default, i64::from);
        }
    }
}

/// The mistakes that these parameter values switch on.
pub fn mistakes(entry: &Entry, params: &[i64]) -> Vec<&'static Mistake> {
    Values { entry, params, axes: &[] }.mistakes()
}

/// The values of a lab's parameters: one each, or several along an axis.
struct Values<'a> {
    entry: &'a Entry,
    params: &'a [i64],
    axes: &'a [Axis],
}

impl Values<'_> {
    fn along<'a>(&'a self, dial: Dial, otherwise: &'a i64) -> &'a [i64] {
        let axis = self.axes.iter().find(|axis| axis.dial == dial);
        axis.map_or(std::slice::from_ref(otherwise), |axis| &axis.values)
    }

    fn all(&self) -> impl Iterator<Item = (&Param, &[i64])> {
        let params = (0..).zip(self.entry.params.iter().zip(self.params));
        params.map(|(index, (param, value))| (param, self.along(Dial::Param(index), value)))
    }

    fn of(&self, key: &str) -> Option<(&Param, &[i64])> {
        self.all().find(|(param, _)| param.key == key)
    }

    /// Whether they have all values of a text such as `lock=key|redlock&load=0`.
    fn have(&self, setting: &str) -> bool {
        pairs(setting).all(|(key, text)| {
            let Some((param, values)) = self.of(key) else { return false };
            text.split('|').any(|text| values.iter().any(|value| param.write(*value) == text))
        })
    }

    fn is_unsearched(&self, key: &str) -> bool {
        self.entry
            .check
            .unsearched
            .iter()
            .any(|choice| choice.param == key && self.have(choice.under))
    }

    fn mistakes(&self) -> Vec<&'static Mistake> {
        self.entry
            .check
            .coverage
            .mistakes
            .iter()
            .filter(|mistake| self.have(mistake.setting))
            .collect()
    }
}

/// The rate at which a run has the faults of a budget.
fn rate_of(budget: Budget) -> Dial {
    match budget {
        Budget::DROP => Dial::Loss,
        Budget::COPY => Dial::Doubling,
        _ => Dial::RandomFaults,
    }
}

/// A parameter with its values: "keys: 10,000", "cores: 1 to 8".
fn setting(param: &Param, values: &[i64]) -> String {
    if let [value] = values {
        return param.setting(*value);
    }
    let text = match param.range {
        Range::Linear(..) | Range::Log(..) => span(values, &|it| thousands(&it.to_string())),
        Range::Choice(_) | Range::Switch => {
            // Some words contain commas.
            let words: Vec<_> = values.iter().map(|it| param.in_words(*it)).collect();
            words.join(if words.iter().any(|it| it.contains(',')) { "; " } else { ", " })
        }
    };
    labelled(param.label, &text, param.unit)
}

/// The words for a key and a value as a link has them.
fn written_setting(entry: &Entry, (key, value): (&str, &str)) -> Option<String> {
    let param = entry.params.iter().find(|param| param.key == key)?;
    Some(param.setting(param.read(value).ok()?))
}

/// One number, or the least and the greatest of several.
fn span(values: &[i64], write: &dyn Fn(i64) -> String) -> String {
    match (values.iter().min(), values.iter().max()) {
        (Some(least), Some(most)) if least < most => [write(*least), write(*most)].join(" to "),
        (only, _) => only.map(|it| write(*it)).unwrap_or_default(),
    }
}

/// A label as the middle of a sentence has it.
fn lower_initial(label: &str) -> String {
    let mut label = label.to_owned();
    if let Some(initial) = label.get_mut(..1) {
        initial.make_ascii_lowercase();
    }
    label
}

/// A label with a value and its unit.
fn labelled(label: &str, value: &str, unit: &str) -> String {
    [label, ": ", value, if unit.is_empty() { "" } else { " " }, unit].concat()
}
