//! `bundler split|whole|quick|first TARGET SITE [LABS]` makes the site of what cargo has compiled into its target
//! folder. LABS is a file with what `lab_pages` prints. Trunk calls `bundler trunk` after each of its own builds.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use anyhow::{Context, Result, bail, ensure};
use bundler::{Build, TARGET};

fn main() -> ExitCode {
    match work() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn work() -> Result<()> {
    let root = &bundler::workspace_root().context("run this in Faultline's folder")?;
    let words: Vec<String> = env::args().skip(1).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    let build = match words[..] {
        ["trunk"] => return after_trunk(root),
        ["split", ..] => Build::Split,
        ["whole", ..] => Build::Whole,
        ["quick", ..] => Build::Quick,
        ["first", ..] => Build::First,
        _ => bail!("say how the page was compiled: split, whole, quick or first"),
    };
    let ([_, target, site] | [_, target, site, _]) = words[..] else {
        bail!("say where cargo's target folder is, and where the site is to be")
    };
    fs::create_dir_all(site)?;
    bundler::bundle(root, target.as_ref(), build, words.get(3).map(Path::new), site.as_ref())
}

/// Finishes the site that Trunk has just staged.
fn after_trunk(root: &Path) -> Result<()> {
    let staging = env::var_os("TRUNK_STAGING_DIR")
        .context("Trunk calls this after a build, and sets TRUNK_STAGING_DIR")?;
    let target = bundler::Output::of_this_program(root).target;
    let status = Command::new("cargo")
        .current_dir(root)
        .args(["build", "--quiet", "--release", "--target", TARGET, "--package", "edge-worker"])
        .envs([bundler::RUSTFLAGS])
        .status()
        .context("could not start cargo")?;
    ensure!(status.success(), "the edge worker could not be compiled");
    let is_release = env::var("TRUNK_PROFILE").as_deref() == Ok("release");
    bundler::finish_trunk(root, &target, is_release, &PathBuf::from(staging))
}
