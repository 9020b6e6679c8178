//! The problems of the mock interview, with their walkthroughs. `build.rs` writes these tables from the folder `interviews`.

use design_interview::attempt::Attempt;
use design_interview::problem::Problem;
use design_interview::walkthrough::Walkthrough;

/// A problem in a list, which needs neither its file nor the engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listed {
    pub key: &'static str,
    pub name: &'static str,
    pub prompt: &'static str,
    /// Its usual names, with commas between them.
    pub also: &'static str,
}

pub static LIST: &[Listed] = include!(concat!(env!("OUT_DIR"), "/listed.rs"));

/// The two parts of each listed problem's file.
static TEXTS: &[&str] = include!(concat!(env!("OUT_DIR"), "/texts.rs"));
static WALKTHROUGHS: &[&str] = include!(concat!(env!("OUT_DIR"), "/walkthroughs.rs"));
static FORMAT_1: &[(&str, [&str; 3])] = include!(concat!(env!("OUT_DIR"), "/format_1.rs"));

/// A problem with the rules under which an attempt has begun.
pub fn read(key: &str, attempt: &Attempt) -> Option<Problem> {
    let text = TEXTS[LIST.iter().position(|problem| problem.key == key)?];
    match FORMAT_1.iter().find(|old| old.0 == key && attempt.is_format_1()) {
        Some((_, texts)) => Problem::read_format_1(key, text, *texts).ok(),
        None => Problem::read_as(attempt.format(), key, text).ok(),
    }
}

pub fn walkthrough(problem: &Listed) -> Walkthrough {
    let position =
        LIST.iter().position(|listed| listed == problem).expect("the problem is from the list");
    Walkthrough::read(problem.key, WALKTHROUGHS[position]).expect("a test reads each walkthrough")
}
