//! The questions of the tab *Check*.
//!
//! A lab declares wording and settings, and never a result: [`answer`](crate::answer) computes that.
//!
//! Settings are written as text. A *scene* is a preset's key, values as in `shards=8&loss=0.05`, or both with `&`
//! between them. A *change* is only values.

mod check;
mod many;

pub use check::{CheckQuestion, Fix};
pub use many::{Curve, Failures, ManyQuestion, Measure, Quantity};

/// The questions of a lab. The tab opens on the first one.
#[derive(Clone, Copy, Debug)]
pub struct Questions {
    /// Those that a search answers.
    pub check: &'static [CheckQuestion],
    /// Those that many runs answer.
    pub many: &'static [ManyQuestion],
}

impl Questions {
    /// The questions for model checking, and those for many runs.
    pub const fn new(check: &'static [CheckQuestion], many: &'static [ManyQuestion]) -> Questions {
        Questions { check, many }
    }
}
