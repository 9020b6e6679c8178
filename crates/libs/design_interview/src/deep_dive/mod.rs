//! The deep dive: questions that are computed from the candidate's design. For each: predict, watch, fix.
//!
//! Like a review, a [`Session`] simulates nothing under load. It hands out trials, and takes in their observations.
//!
//! | module | its job |
//! | --- | --- |
//! | `progress` | what is stored and reported |
//! | `subject` | the design that a question is about, and its experiments |
//! | `question` | the words and choices of a scenario. They never see its outcome. |
//! | `agenda` | which scenario comes next |
//! | `replay` | the run to watch, with its chart |
//! | `answer` | what happens, and which choices are true |
//! | `check` | whether a repair passes |
//! | `advice` | what a failed check points to |
//! | `sizing` | services sized for their load |
//! | `solution` | a fix that passes that check, and the budget that follows from it |
//! | `session` | all of it in order |
//! | `trade_offs` | what to say about the patterns of a design |

mod advice;
mod agenda;
mod answer;
mod check;
mod progress;
mod question;
mod replay;
mod session;
mod sizing;
mod solution;
mod subject;
#[cfg(test)]
mod tests;
mod trade_offs;

pub use answer::Answer;
pub use check::Comparison;
pub use progress::{Phase, Progress, QUESTIONS_MAX, Repair, Round, Slo};
pub use question::{Choice, Question, Scenario};
pub use session::{Command, Session};
pub use solution::Solution;
pub use trade_offs::{TradeOff, trade_offs};
