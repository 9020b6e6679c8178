//! A stand-in for rustdoc, to name in the variable `RUSTDOC`. It describes the libraries below `crates` in JSON,
//! and skips everything else.
//!
//! A stable rustdoc writes JSON only under `RUSTC_BOOTSTRAP`. Build scripts watch that variable, so cargo would
//! compile everything again if it saw it too.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result, ensure};

fn main() -> Result<()> {
    let arguments: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let source = arguments.iter().find(|path| path.extension().is_some_and(|end| end == "rs"));
    if source.is_some_and(|path| !(path.starts_with("crates") && path.ends_with("lib.rs"))) {
        return Ok(());
    }
    let status = Command::new("rustdoc")
        .args(arguments)
        .args(["-Z", "unstable-options", "--output-format", "json", "--document-hidden-items"])
        .env("RUSTC_BOOTSTRAP", "1")
        .status()
        .context("could not start rustdoc")?;
    ensure!(status.success(), "rustdoc ended with {status}");
    Ok(())
}
