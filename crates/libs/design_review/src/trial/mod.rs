//! One run or search, and what is observed in it. Both can be sent to a worker.

mod judgement;
mod observation;
mod runner;
mod usage;
mod violation;
mod witness;

pub use judgement::{JudgedSlo, Judgement};
pub use observation::{Counts, Observation, Second, Usage, Violation};
pub use runner::{EarlyStop, Method, Runner, Trial, WARM_UP};
