//! Symptoms, fixes and experiments as a report has them. A name keeps its letter case, also at a sentence's start.

mod figures;
mod findings;
mod premises;
mod scope;

pub use crate::symptom::CASES;
pub use figures::{fix, no_fix, patterns, playback};
pub use findings::{harm, label, title, why};
pub use premises::{defaults, trigger};
pub use scope::{not_tried, survived, unfinished};
