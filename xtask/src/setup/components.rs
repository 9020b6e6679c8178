//! What rustup adds to a minimal toolchain: rustfmt, clippy and the standard library for wasm32.

use std::process::Command;
use std::time::Duration;

use start::wasm_std;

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

/// The step that gets the standard library for wasm32, unless it is there.
pub fn missing_wasm_std() -> Option<Missing<'static>> {
    (!wasm_std::is_installed()).then(|| Missing {
        plan: format!("Rust's standard library for {}, by `rustup target add`.", wasm_std::TARGET),
        as_root: Vec::new(),
        install: Box::new(wasm_std::install),
        optional: false,
    })
}

/// Whether the active toolchain has a subcommand of cargo.
pub fn cargo_brings(subcommand: &str) -> bool {
    run::succeeds(Command::new("cargo").args([subcommand, "--version"]))
}
