//! Many runs of a lab: closed forms, tables of results, and numbers in words.

pub mod formula;
pub mod sheet;

pub use formula::Formula;

/// Numbers in plain words.
pub mod numbers {
    #[doc(inline)]
    pub use number_words::*;
}

use kernel::sweep::Length;

/// How a lab's runs are measured.
#[derive(Clone, Copy)]
pub struct MeasureSpec {
    /// How much of a run is measured under each seed, unless a person says otherwise.
    pub length: Length,
    /// Metrics of one quantity, by their keys, whose curves are drawn together: at most four.
    pub families: &'static [&'static [&'static str]],
    /// Closed forms that metrics are laid beside, where some are known.
    pub formulas: &'static [Formula],
    /// The key of the metric that many runs show of the user's own run. With one, they open on that run, and not on
    /// a question.
    pub own_metric: Option<&'static str>,
}

impl MeasureSpec {
    /// The defaults.
    pub const NONE: MeasureSpec = MeasureSpec {
        length: Length::steps(1_000),
        families: &[],
        formulas: &[],
        own_metric: None,
    };
}
