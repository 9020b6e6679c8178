//! rustfmt and clippy. Each version of Rust has other rules, so they judge on the pinned one. Continuous integration
//! chooses its own version, and is judged on any.

use std::path::Path;
use std::process::Command;

use anyhow::Result;

use super::{Context, Outcome, is_ci, one_case};
use crate::project::PINNED_RUST;
use crate::setup::WASM_TARGET;
use crate::{package, run, setup};

/// What clippy is told behind `--`.
const DENY: [&str; 2] = ["--deny", "warnings"];

/// The end of a stage that needs the pinned Rust, if this is another one.
pub fn on_other_rust(context: &Context<'_>) -> Result<Option<Outcome>> {
    on_other(&mut context.tools.command("rustc"), PINNED_RUST)
}

fn on_other(rustc: &mut Command, pinned: &str) -> Result<Option<Outcome>> {
    let Some(why) = difference(&run::read(rustc.arg("--version"))?, pinned) else {
        return Ok(None);
    };
    if is_ci() {
        println!("   In CI it runs although {why}.");
        return Ok(None);
    }
    Ok(Some(Outcome::Skipped(format!("{why}; `cargo +{PINNED_RUST} xtask test …` runs it"))))
}

/// Says how what `rustc --version` prints differs from the pinned version.
fn difference(version: &str, pinned: &str) -> Option<String> {
    let version = version.split_whitespace().nth(1).unwrap_or(version);
    let is_pinned = version.starts_with(&format!("{pinned}.")) && !version.contains('-');
    (!is_pinned)
        .then(|| format!("this stage is strict on Rust {pinned}, and this is Rust {version}"))
}

/// Formatting of all crates.
pub fn format(context: &Context<'_>) -> Result<Outcome> {
    if let Some(skipped) = on_other_rust(context)? {
        return Ok(skipped);
    }
    if !setup::cargo_brings("fmt") {
        return Ok(Outcome::Skipped("this toolchain has no rustfmt".to_owned()));
    }
    let check = || {
        let mut cargo = context.tools.command("cargo");
        cargo.args(["fmt", "--check"]);
        cargo
    };
    run::run(check().arg("--all"))?;
    one_case(check().args(["--manifest-path", package::MANIFEST]))
}

/// Clippy for this machine; the page compiles here too, so nothing is left out.
pub fn clippy_native(context: &Context<'_>) -> Result<Outcome> {
    if let Some(skipped) = on_other_rust(context)? {
        return Ok(skipped);
    }
    if !setup::cargo_brings("clippy") {
        return Ok(Outcome::Skipped("this toolchain has no clippy".to_owned()));
    }
    let clippy = |what: &[&str]| {
        let mut cargo = context.tools.command("cargo");
        cargo.arg("clippy").args(what).arg("--").args(DENY);
        cargo
    };
    // Without their views the labs are models. What they depend on in the workspace is judged with them.
    let mut models = clippy(&["--package", "labs", "--lib", "--features", "serde"]);
    run::run(models.env("CLIPPY_CONF_DIR", context.project.root.join("xtask/models")))?;
    // This comes last, so that rustdoc finds its work.
    one_case(&mut clippy(&["--workspace", "--all-targets"]))
}

/// Has a cargo command take the crates as clippy has checked them, and not check them again. These are the
/// variables that `cargo clippy` sets. With others the command would only take longer.
pub fn reuse_clippy(context: &Context<'_>, cargo: &mut Command) -> Result<()> {
    let sysroot = run::read(context.tools.command("rustc").args(["--print", "sysroot"]))?;
    let driver = Path::new(&sysroot).join("bin").join("clippy-driver");
    if driver.is_file() {
        let arguments = DENY.map(|word| format!("{word}__CLIPPY_HACKERY__")).concat();
        cargo.env("RUSTC_WORKSPACE_WRAPPER", driver).env("CLIPPY_ARGS", arguments);
    }
    Ok(())
}

/// Clippy for the crates that run in a browser, as they are compiled for it.
pub fn clippy_wasm32(context: &Context<'_>) -> Result<Outcome> {
    let tools = context.tools;
    if let Some(skipped) = on_other(&mut tools.web_command("rustc"), tools.pinned_for_web())? {
        return Ok(skipped);
    }
    if !tools.has_web_clippy() {
        let reason = "the toolchain that compiles for wasm32 has no clippy";
        return Ok(Outcome::Skipped(reason.to_owned()));
    }
    one_case(
        tools
            .web_command("cargo")
            .args(["clippy", "--target", WASM_TARGET])
            .args(["--package", "faultline-app", "--package", "widgets"])
            .args(["--package", "labs", "--package", "kernel"])
            .args(["--lib", "--bins", "--"])
            .args(DENY),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_version_but_the_pinned_one_is_named() {
        assert_eq!(difference("rustc 1.95.1 (59807616e 2026-04-14)", "1.95"), None);
        for other in ["1.96.0", "1.950.0", "1.95.0-nightly"] {
            let why = difference(&format!("rustc {other} (e50aa6fba 2026-05-19)"), "1.95").unwrap();
            assert!(why.ends_with(&format!("on Rust 1.95, and this is Rust {other}")), "{why}");
        }
    }
}
