//! Exhaustive search of a lab: what a lab declares for it, and its results in words.

pub(crate) mod coverage;
pub mod findings;
pub mod grid;
pub mod job;
mod law;
pub mod scope;
pub(crate) mod small;
mod spec;
pub mod tally;
pub(crate) mod trial;
pub mod words;

pub use coverage::{BudgetName, Coverage, FaultParam, Mistake, PresetBudgets};
pub use law::{never, seen};
pub use small::Small;
pub use spec::{CheckSpec, ChoiceBudgets, Price, Unsearched};
pub use trial::{Counter, Mean, Printed, Trial};
