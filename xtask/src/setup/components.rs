//! The compiler's companions: a toolchain installed in rustup's minimal profile has neither.

use std::process::Command;
use std::time::Duration;

use super::Missing;
use crate::run;

/// A machine that cannot reach rustup's server must not wait long to learn it.
const LIMIT: Duration = Duration::from_secs(180);

/// The step that gets a component, where cargo lacks its subcommand and rustup is here to ask.
pub fn missing(component: &'static str, subcommand: &str) -> Option<Missing<'static>> {
    if cargo_brings(subcommand) || which::which("rustup").is_err() {
        return None;
    }
    Some(Missing {
        plan: format!("{component}, by `rustup component add`."),
        as_root: Vec::new(),
        install: Box::new(move || {
            run::run_within(Command::new("rustup").args(["component", "add", component]), LIMIT)
        }),
        optional: true,
    })
}

/// Whether the active toolchain has a subcommand of cargo.
pub fn cargo_brings(subcommand: &str) -> bool {
    run::succeeds(Command::new("cargo").args([subcommand, "--version"]))
}
