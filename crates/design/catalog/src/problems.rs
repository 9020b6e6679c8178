//! The design problems: designs that are tasks. Each starts from a naive design that fails.
//!
//! Links and progress name a problem by its key, so its runs never change. Its solutions are in `designs/solutions`.
//! `build.rs` writes the tables from the folder `problems`.

use crate::estimates::{Figure, Measure};
use crate::examples::Example;
use design::Design;
use lab_kit::guide::Goal::AtLeast;
use lab_kit::guide::{Challenge, Guess, Task};

#[derive(Clone, Copy, Debug)]
pub struct Problem {
    pub key: &'static str,
    /// The file of its naive design, with its title and its few lines.
    pub text: &'static str,
    pub hint: &'static str,
    /// Why its solutions work. It is shown afterwards.
    pub why: &'static str,
    /// The estimate on paper, a sentence for each step.
    pub estimate: &'static [&'static str],
    /// The numbers of that estimate which a run of the naive design measures.
    pub figures: &'static [Figure],
    /// The labs that explain its components: each slug, and what it explains.
    pub labs: &'static [(&'static str, &'static str)],
}

pub const ALL: &[Problem] = include!(concat!(env!("OUT_DIR"), "/problems.rs"));

/// The same as the lab's challenges.
pub const CHALLENGES: &[Challenge] = include!(concat!(env!("OUT_DIR"), "/challenges.rs"));

// The macro `for_each_problem`, with which each problem gets tests of its own.
include!(concat!(env!("OUT_DIR"), "/tests.rs"));

/// The naive design of a design problem.
pub fn design(key: &str) -> Result<Design, String> {
    match ALL.iter().find(|problem| problem.key.eq_ignore_ascii_case(key)) {
        Some(problem) => Design::read(problem.text).map_err(|mistake| mistake.to_string()),
        None => {
            let keys: Vec<&str> = ALL.iter().map(|problem| problem.key).collect();
            Err(format!("there is no brief “{key}”: the design problems are {}", keys.join(", ")))
        }
    }
}

/// The design problem that a design names, for its review.
pub fn rules(of: &Design) -> Option<Design> {
    design(of.problem.as_ref()?).ok()
}
