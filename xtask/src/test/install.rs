//! The program that people install: built from a git address as `cargo install` does it, packed as a release
//! offers it, and run in an empty folder with no checkout around.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result};
use bundler::Build;
use flate2::read::GzDecoder;

use super::count::Counts;
use super::{Context, Outcome, cases, count};
use crate::parts::timed;
use crate::project::Project;
use crate::setup::Toolbox;
use crate::{package, run};

/// What a newcomer does with it, by Node and Chromium.
const TRIALS: &str = "tests/installed/installed.test.mjs";

/// Installs what is committed, and tries it.
pub fn install(context: &Context<'_>) -> Result<Outcome> {
    let folder = context.project.target.join("xtask").join("installed");
    if folder.exists() {
        fs::remove_dir_all(&folder)?;
    }
    let program = from_git(context, &folder.join("cargo"))?;
    let mut counts = Counts::PASSED;
    let program = from_package(context, &program, &folder.join("package"))?;
    counts += Counts::PASSED;
    counts += try_program(context.project, context.tools, &program)?;
    Ok(Outcome::Counted(counts))
}

/// Uses an installed program as a newcomer does, in an empty folder.
pub fn try_program(project: &Project, tools: &Toolbox, program: &Path) -> Result<Counts> {
    let (Some(chromium), true) = (tools.headless_chromium(), tools.has_node_packages()) else {
        println!("The installed program is not tried: that needs Node and Chromium.");
        return Ok(Counts::SKIPPED);
    };
    let elsewhere = project.target.join("xtask").join("elsewhere");
    if elsewhere.exists() {
        fs::remove_dir_all(&elsewhere)?;
    }
    fs::create_dir_all(&elsewhere)?;
    let mut node = tools.command("node");
    node.args(["--test", "--test-reporter=spec"])
        .arg(project.root.join(TRIALS))
        .current_dir(&elsewhere)
        .env("HOME", &elsewhere)
        .env("FAULTLINE_PROGRAM", program)
        .env("CHROMIUM", chromium);
    cases(&mut node, count::in_node_output)
}

/// Has cargo install it from this repository, as it would from any address, but unoptimised and around the
/// quick page. `cargo xtask package` tries the optimised one.
fn from_git(context: &Context<'_>, root: &Path) -> Result<PathBuf> {
    let Context { project, tools } = context;
    run::run(tools.web_command("cargo").args(Build::Quick.arguments()))?;
    let address = format!("file://{}", project.root.display());
    let mut cargo = project.cargo();
    cargo
        .args(["install", "--debug", "--locked", "--git", &address, "--root"])
        .args([root.as_os_str(), OsStr::new("faultline")])
        .env("FAULTLINE_COMPILED_PAGE", &project.target)
        // It shares other people's packages with the tests, but must not replace their `faultline`.
        .env("CARGO_BUILD_BUILD_DIR", &project.target)
        .env("CARGO_TARGET_DIR", root.join("target"));
    timed("compile the program that is installed", || run::run(&mut cargo))?;
    Ok(root.join("bin").join("faultline").with_extension(std::env::consts::EXE_EXTENSION))
}

/// Packs the program, unpacks the archive, and returns the program from there.
fn from_package(context: &Context<'_>, program: &Path, folder: &Path) -> Result<PathBuf> {
    fs::create_dir_all(folder)?;
    let (archive, _) = package::with_program(context.project, program, folder)?;
    tar::Archive::new(GzDecoder::new(fs::File::open(&archive)?)).unpack(folder)?;
    let name = archive.file_name().and_then(OsStr::to_str).unwrap_or_default();
    let unpacked = folder.join(name.trim_end_matches(".tar.gz"));
    let file = program.file_name().context("a program has a name")?;
    Ok(unpacked.join(file))
}
