//! One run or search, and what is observed in it. Both can be sent to a worker.

mod early_stop;
mod judgement;
mod observation;
mod runner;
mod slack;
mod usage;
mod violation;
mod witness;

pub use early_stop::{EarlyStop, WARM_UP};
pub use judgement::{Explanation, JudgedSlo, Judgement, over_time};
pub use observation::{Counts, Observation, Second, Usage, Violation};
pub use runner::{Method, Runner, Trial};
pub(crate) use slack::{Safeguards, strip_safeguards};

/// The most seconds of a heavy design that a trial runs. They are too few for a fault.
pub const HEAVY_SECONDS: u32 = 2;
