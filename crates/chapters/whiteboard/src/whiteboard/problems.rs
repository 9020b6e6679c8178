//! The design problems as mock interviews. `build.rs` writes both tables from the folder `problems`.

/// A problem in a list, which needs neither its file nor the engine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listed {
    pub key: &'static str,
    pub name: &'static str,
    pub prompt: &'static str,
}

pub static LIST: &[Listed] = include!(concat!(env!("OUT_DIR"), "/listed.rs"));

/// The file and the solution of each problem of the list.
static TEXTS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/texts.rs"));

/// The file of a problem, without its table `test`.
pub fn text(key: &str) -> Option<&'static str> {
    texts(key).map(|(file, _)| file)
}

/// The design of the solution that a problem's `why` describes first.
pub fn solution(key: &str) -> Option<&'static str> {
    texts(key).map(|(_, solution)| solution)
}

fn texts(key: &str) -> Option<(&'static str, &'static str)> {
    LIST.iter().position(|problem| problem.key == key).map(|at| TEXTS[at])
}
