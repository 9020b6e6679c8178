//! The briefs: designs that are tasks. Each starts from a naive design that fails.
//!
//! Links and progress name a brief by its key, so its runs never change. Its solutions are in `designs/solutions`.

pub mod estimates;
pub mod judge;
#[cfg(test)]
mod mutants;
#[cfg(test)]
mod tests;

use super::model::examples::Example;
use design::Design;
use estimates::{Figure, Measure};

#[derive(Clone, Copy, Debug)]

pub struct Brief {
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
    /// The labs that explain its parts: each slug, and what it explains.
    pub labs: &'static [(&'static str, &'static str)],
}

/// `build.rs` writes them from the folder `problems`.
pub const ALL: &[Brief] = include!(concat!(env!("OUT_DIR"), "/problems.rs"));

/// The naive design of a brief.
pub fn design(key: &str) -> Result<Design, String> {
    match ALL.iter().find(|brief| brief.key.eq_ignore_ascii_case(key)) {
        Some(brief) => Design::read(brief.text).map_err(|mistake| mistake.to_string()),
        None => {
            let keys: Vec<&str> = ALL.iter().map(|brief| brief.key).collect();
            Err(format!("there is no brief “{key}”: the design problems are {}", keys.join(", ")))
        }
    }
}
