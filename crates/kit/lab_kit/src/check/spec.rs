//! What a lab declares for model checking.

use super::grid::Grid;
use super::tally::Tally;
use super::{Counter, Coverage, Small, Trial};

/// What model checking covers in a lab, and what the lab claims of itself.
#[derive(Clone, Copy)]
pub struct CheckSpec {
    /// What is searched by default, where the opening run is too large for a search.
    pub small: Option<Small>,
    /// Size, faults and mistakes, which every verdict names.
    pub coverage: Coverage,
    /// The budgets with which a search starts, where they depend on a choice.
    pub choice_budgets: Option<ChoiceBudgets>,
    /// The choices that a search ignores, and that its verdict therefore leaves out.
    pub unsearched: &'static [Unsearched],
    /// Situations that break no law but are the system's price.
    pub prices: &'static [Price],
    /// Laws under every setting of a few parameters, beside what is published: for the Check tab and
    /// `faultline check --grid`.
    pub grids: &'static [Grid],
    /// Counts of states under every setting of a parameter, beside what is published: for the Check tab
    /// and `faultline check --counts`.
    pub tallies: &'static [Tally],
    /// What the lab claims of itself. One test tries the claims of all labs, and a page has none.
    pub trials: &'static [Trial],
    /// Numbers that are no metric of a run, for [`Trial::Published`].
    pub counts: &'static [Counter],
}

impl CheckSpec {
    /// The defaults.
    pub const NONE: CheckSpec = CheckSpec {
        small: None,
        coverage: Coverage::NONE,
        choice_budgets: None,
        unsearched: &[],
        prices: &[],
        grids: &[],
        tallies: &[],
        trials: &[],
        counts: &[],
    };
}

/// The budgets that belong to the values of one choice.
#[derive(Clone, Copy, Debug)]
pub struct ChoiceBudgets {
    /// The parameter's key.
    pub param: &'static str,
    /// For each of its values, a text such as `drops=1&crashes=1`.
    pub budgets: &'static [&'static str],
}

/// A choice that a search ignores.
#[derive(Clone, Copy, Debug)]
pub struct Unsearched {
    /// The parameter's key.
    pub param: &'static str,
    /// The values of other parameters under which that is so, as in `load=0`.
    pub under: &'static str,
}

/// A situation that breaks no law but is the system's price.
#[derive(Clone, Copy, Debug)]
pub struct Price {
    /// The name of a `Sometimes` law.
    pub situation: &'static str,
    /// What a search that has seen it adds to its verdict.
    pub text: &'static str,
}
