//! The deep dive: questions that are computed from the candidate's design. For each: predict, watch, fix.
//!
//! Like a review, a [`Session`] simulates nothing under load. It hands out trials, and takes in their observations.
//!
//! | module | its job |
//! | --- | --- |
//! | `progress` | what is stored and reported |
//! | `subject` | the design that a question is about, and its experiments |
//! | `question` | the words and choices of a scenario. They never see its outcome. |
//! | `grade` | the points of a structure |
//! | `charges` | which line of the grade a cause costs |
//! | `agenda` | which scenario comes next |
//! | `replay` | the run to watch, with its chart |
//! | `answer` | what happens, and which choices are true |
//! | `check` | whether a repair passes |
//! | `advice` | what a failed check points to |
//! | `solution` | a fix that passes that check |
//! | `session` | all of it in order |
//! | `trade_offs` | what to say about the patterns of a design |

mod advice;
mod agenda;
mod answer;
mod charges;
mod check;
mod grade;
mod progress;
mod question;
mod replay;
mod session;
mod solution;
mod subject;
#[cfg(test)]
mod tests;
mod trade_offs;

pub use answer::{Answer, Exhibit};
pub use check::Comparison;
pub use progress::{Mark, Phase, Progress, QUESTIONS_MAX, Repair, Round, Slo, Stake, total};
pub(crate) use question::fault_words;
pub use question::{Choice, Question, Scenario};
pub use session::{Command, Session, grade_now};
pub use solution::Solution;
pub use trade_offs::{TradeOff, trade_offs};
