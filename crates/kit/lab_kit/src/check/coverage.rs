//! A lab's declaration of its size, faults and mistakes. A verdict's scope is written from it.

/// The size, faults and mistakes of a lab.
#[derive(Clone, Copy, Debug)]
pub struct Coverage {
    /// The keys of the parameters that make the system larger.
    pub size: &'static [&'static str],
    /// The model's own budgets.
    pub budgets: &'static [BudgetName],
    /// The parameters that put faults into a run unless they are zero.
    pub fault_params: &'static [FaultParam],
    /// The settings that break a rule on purpose.
    pub mistakes: &'static [Mistake],
    /// The parameters whose default is a mistake that only old links need, each with its right value.
    pub corrections: &'static [(&'static str, i64)],
    /// The presets whose failure needs other budgets than the default ones.
    pub preset_budgets: &'static [PresetBudgets],
}

impl Coverage {
    /// A lab that declares nothing. All its budgets count as faults.
    pub const NONE: Coverage = Coverage {
        size: &[],
        budgets: &[],
        fault_params: &[],
        mistakes: &[],
        corrections: &[],
        preset_budgets: &[],
    };
}

/// What a verdict calls one of a model's budgets.
#[derive(Clone, Copy, Debug)]
pub struct BudgetName {
    /// Its label in the model, which is a plural.
    pub label: &'static str,
    /// That label's singular.
    pub singular: &'static str,
    /// Its key on the command line and in JSON, where that is not the first word of its label.
    pub key: Option<&'static str>,
    /// Whether it counts faults, and not work.
    pub is_fault: bool,
}

impl BudgetName {
    /// A budget that counts requests or other work.
    pub const fn work(label: &'static str, singular: &'static str) -> BudgetName {
        BudgetName { label, singular, key: None, is_fault: false }
    }

    /// A budget that counts faults.
    pub const fn fault(label: &'static str, singular: &'static str) -> BudgetName {
        BudgetName { label, singular, key: None, is_fault: true }
    }

    /// The same with a key of its own.
    #[must_use]
    pub const fn with_key(self, key: &'static str) -> BudgetName {
        BudgetName { key: Some(key), ..self }
    }
}

/// A parameter that puts faults into a run unless it is zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FaultParam {
    /// Its key.
    pub param: &'static str,
    /// The label of that fault's budget; empty where it has none of its own.
    pub budget: &'static str,
}

/// The budgets that expose the failure of a preset.
#[derive(Clone, Copy, Debug)]
pub struct PresetBudgets {
    /// The preset's key.
    pub preset: &'static str,
    /// A text such as `drops=1&crashes=1`.
    pub budgets: &'static str,
}

/// A setting that breaks a rule on purpose. Parameters and budgets are written as in a
/// [trial](crate::check::trial::Trial).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The parameter that switches it on, then any others without which that value is no mistake. These may
    /// list several values, as in `lock=key|redlock`.
    pub setting: &'static str,
    /// The value of the first parameter that switches it off.
    pub fix: &'static str,
    /// The wrong behaviour, as a sentence.
    pub text: &'static str,
    /// The budgets that expose it, where the default ones do not.
    pub budgets: &'static str,
    /// The parameter values that expose it, where the lab's small system does not.
    pub needs: &'static str,
    /// The law that it breaks, where its budgets break another law sooner.
    pub law: Option<&'static str>,
}

impl Mistake {
    /// A mistake that the default search exposes.
    pub const fn new(setting: &'static str, fix: &'static str, text: &'static str) -> Self {
        Mistake { setting, fix, text, budgets: "", needs: "", law: None }
    }

    /// The same with the budgets that expose it.
    pub const fn with_budgets(self, budgets: &'static str) -> Self {
        Mistake { budgets, ..self }
    }

    /// The same with the parameter values that expose it.
    pub const fn needs(self, needs: &'static str) -> Self {
        Mistake { needs, ..self }
    }

    /// The same with the law that it breaks.
    pub const fn breaks(self, law: &'static str) -> Self {
        Mistake { law: Some(law), ..self }
    }

    /// The key of the parameter that switches it on, and that parameter's value.
    pub fn param(&self) -> (&'static str, &'static str) {
        pairs(self.setting).next().unwrap_or_default()
    }
}

/// The keys and values of a text such as `crashes=1&drops=2`.
pub(crate) fn pairs(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let parts = text.split('&').filter(|part| !part.is_empty());
    parts.map(|part| part.split_once('=').unwrap_or((part, "")))
}
