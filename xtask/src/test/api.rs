//! The public items of the library crates, compared with those of the release. `crates/released` has the rules
//! and the lists.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use anyhow::{Result, ensure};

use super::{Context, Outcome, one_case};
use crate::run;

/// The variable that has the list of additions written anew.
const UPDATE: &str = "UPDATE_API";

/// The variable that names a checkout of the release, and has the list of released items written from it.
const RELEASE: &str = "API_RELEASE";

/// The commit that is released.
const COMMIT: &str = "d0872f40";

/// Nothing that is released has changed, and what is public beyond it is listed.
pub fn api(context: &Context<'_>) -> Result<Outcome> {
    let project = context.project;
    let (task, root, target) = match env::var_os(RELEASE) {
        Some(checkout) => {
            let root = project.root.join(checkout);
            let head =
                run::read(Command::new("git").args(["rev-parse", "HEAD"]).current_dir(&root))?;
            ensure!(head.starts_with(COMMIT), "{RELEASE} must name a checkout of {COMMIT}");
            ("release", root.clone(), root.join("target"))
        }
        None => {
            let task = if env::var_os(UPDATE).is_some() { "update" } else { "check" };
            (task, project.root.clone(), project.target.clone())
        }
    };
    ensure!(
        task == "check" || env::var_os("CI").is_none(),
        "CI compares the lists, and writes none"
    );
    run::run(context.tools.command("cargo").args(["build", "--package", "released"]))?;

    let json = target.join("doc");
    remove_json(&json)?;
    run::run(describe(context).current_dir(root).env("CARGO_TARGET_DIR", target))?;

    let lists = project.root.join("crates/released");
    one_case(Command::new(program(context, "released")).arg(task).arg(json).arg(lists))
}

/// Has rustdoc describe the libraries in JSON. Packages and targets are those of the stage `doc`, so that cargo
/// has checked all that they depend on.
fn describe(context: &Context<'_>) -> Command {
    let mut cargo = context.tools.command("cargo");
    cargo
        .args(["doc", "--workspace", "--no-deps", "--lib", "--examples"])
        .env("RUSTDOC", program(context, "rustdoc_json"))
        // With the flags of the stage `doc`, cargo would take its pages for this work, and run no rustdoc.
        .env("RUSTDOCFLAGS", "--cap-lints allow");
    cargo
}

/// A program of the package `released`.
fn program(context: &Context<'_>, name: &str) -> PathBuf {
    context.project.target.join("debug").join(name).with_extension(env::consts::EXE_EXTENSION)
}

/// Removes the descriptions of an earlier run, or a crate that is gone would seem to be there.
fn remove_json(folder: &Path) -> Result<()> {
    for entry in fs::read_dir(folder).into_iter().flatten() {
        let path = entry?.path();
        if path.extension().is_some_and(|end| end == "json") {
            fs::remove_file(path)?;
        }
    }
    Ok(())
}
