//! What an experiment shows, and its cause. The symptoms of one cause make one finding.

mod causes;
mod detect;
mod kinds;

pub use detect::{of_baseline, of_data, of_run, of_saturation};
pub use kinds::{Cause, Harmed, Slo, Symptom};
