//! The crates that know no browser, alone for wasm32: they depend on nothing of a
//! browser, and their golden traces are the same there. The stage `clippy-wasm32` compiles them alone.

use anyhow::{Result, bail};

use super::count::Counts;
use super::{Context, Outcome, cases, count};
use crate::run;
use crate::setup::WASM_TARGET;

/// The crates that must stand alone.
const PURE: [&str; 2] = ["kernel", "labs"];

/// Packages by which a browser or its randomness would come in.
const OF_A_BROWSER: [&str; 5] = ["getrandom", "wasm-bindgen", "web-sys", "js-sys", "yew"];

/// The test target of each crate whose cases also run in wasm.
const GOLDEN: &str = "golden";

/// Looks at their dependencies, and runs their golden traces in Node.
pub fn pure_wasm(context: &Context<'_>) -> Result<Outcome> {
    let mut counts = Counts::default();
    for package in PURE {
        let tree = run::read(
            context
                .tools
                .web_command("cargo")
                .args(["tree", "--package", package, "--target", WASM_TARGET])
                .args(["--edges", "normal", "--prefix", "none", "--format", "{p}"]),
        )?;
        if let Some(found) = browser_dependency(&tree) {
            bail!("{package} without its views depends on {found}, which needs a browser");
        }
        counts += Counts::PASSED;
    }
    if !context.tools.has_node_packages() {
        counts += Counts::skipped("golden traces in wasm: they need Node and its packages");
        return Ok(Outcome::Counted(counts));
    }
    // With the page they are the very build that its tests run.
    counts += cases(
        context
            .tools
            .web_command("cargo")
            .args(["test", "--target", WASM_TARGET])
            .args(PURE.iter().flat_map(|package| ["--package", package]))
            .args(["--package", "faultline-app", "--features", "labs/view", "--test", GOLDEN])
            .env("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUNNER", "wasm-bindgen-test-runner"),
        count::in_cargo_output,
    )?;
    Ok(Outcome::Counted(counts))
}

/// The first package of a browser in what `cargo tree` prints.
fn browser_dependency(tree: &str) -> Option<&str> {
    tree.lines()
        .filter_map(|line| line.split_whitespace().next())
        .find(|name| OF_A_BROWSER.contains(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_among_the_dependencies_is_found() {
        assert_eq!(browser_dependency("labs v0.1.0\nyew v0.23.0\n"), Some("yew"));
        assert_eq!(browser_dependency("labs v0.1.0\nkernel v0.1.0\n"), None);
    }
}
