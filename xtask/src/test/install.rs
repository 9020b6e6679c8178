//! The program that people install: built by `cargo install` from a git address, and run in an empty folder with no
//! checkout around. That compiles everything again, so it is tried for a release and not in each run of the tests.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;

use super::count::Counts;
use super::{Context, Outcome, cases, count};
use crate::parts::part;
use crate::project::Project;
use crate::setup::Toolbox;
use crate::{package, run};

/// What a newcomer does with it, by Node and Chromium.
const TRIALS: &str = "tests/installed/installed.test.mjs";

pub fn install(context: &Context<'_>) -> Result<Outcome> {
    Ok(Outcome::Counted(try_installing(context.project, context.tools)?))
}

/// Installs what is committed, and tries it.
pub fn try_installing(project: &Project, tools: &Toolbox) -> Result<Counts> {
    let program = part("install the program", || from_git(project, tools, None))?;
    try_program(project, tools, &program)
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

/// Has cargo install it from this repository, as it would from any address. Without a `site` it compiles its own page.
pub fn from_git(project: &Project, tools: &Toolbox, site: Option<&Path>) -> Result<PathBuf> {
    let target = package::target(project);
    let (address, root) = (format!("file://{}", project.root.display()), target.join("installed"));
    let mut cargo = tools.web_command("cargo");
    cargo
        .args(["install", "--locked", "--force", "--git", &address, "faultline", "--root"])
        .arg(&root);
    cargo.env_remove(package::PACK).envs(site.map(|site| (package::PACK, site)));
    run::run(cargo.env("CARGO_TARGET_DIR", target))?;
    Ok(root.join("bin").join("faultline").with_extension(std::env::consts::EXE_EXTENSION))
}
