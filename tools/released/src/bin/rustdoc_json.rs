//! A stand-in for rustdoc, to name in the variable `RUSTDOC`. It describes the libraries below `crates` in JSON.
//! Everything else is read for its warnings, and described in a folder of its own.
//!
//! A stable rustdoc writes JSON only under `RUSTC_BOOTSTRAP`. Build scripts watch that variable, so cargo would
//! compile everything again if it saw it too.

use std::path::PathBuf;
use std::process::Command;
use std::{env, fs};

use anyhow::{Context, Result, ensure};

fn main() -> Result<()> {
    let mut arguments: Vec<PathBuf> = env::args_os().skip(1).map(PathBuf::from).collect();
    let value = |flag: &str| arguments.iter().skip_while(|word| word.as_os_str() != flag).nth(1);
    let pages = value("-o").zip(value("--crate-name")).map(|(folder, name)| folder.join(name));
    let source = arguments.iter().find(|path| path.extension().is_some_and(|end| end == "rs"));
    if source.is_some_and(|path| path.starts_with("crates") && path.ends_with("lib.rs")) {
        arguments.push("--document-hidden-items".into());
    } else if let Some(flag) = arguments.iter().position(|word| word.as_os_str() == "-o") {
        arguments.get_mut(flag + 1).context("-o names a folder")?.push("others");
    }
    let status = Command::new("rustdoc")
        .args(arguments)
        .args(["-Z", "unstable-options", "--output-format", "json"])
        .env("RUSTC_BOOTSTRAP", "1")
        .status()
        .context("could not start rustdoc")?;
    ensure!(status.success(), "rustdoc ended with {status}");
    // Cargo takes this page for the result. Without it, each run would describe all crates again.
    if let Some(pages) = pages {
        fs::create_dir_all(&pages)?;
        fs::write(pages.join("index.html"), "`cargo doc` writes this page.")?;
    }
    Ok(())
}
