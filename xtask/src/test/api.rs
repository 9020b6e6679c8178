//! The documentation, and the public items of the library crates compared with those of the release. One run of
//! rustdoc serves both. `tools/released` has the rules and the lists.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use anyhow::{Result, ensure};
use cargo_metadata::MetadataCommand;

use super::count::Counts;
use super::{Context, Outcome, is_ci, lints, native, once, one_case, outside};
use crate::run;

/// The variable that names a checkout of the release, and has the list of released items written from it.
const RELEASE: &str = "API_RELEASE";

/// The commit that is released.
const COMMIT: &str = "bca53e20";

/// rustdoc has no warning about any crate.
pub fn documentation(context: &Context<'_>) -> Result<Outcome> {
    if let Some(skipped) = lints::on_other_rust(context)? {
        return Ok(skipped);
    }
    describe_workspace(context)?;
    Ok(Outcome::Counted(Counts::PASSED))
}

/// Nothing that is released has changed, and what is public beyond it is listed.
pub fn api(context: &Context<'_>) -> Result<Outcome> {
    outside::compile(context)?;
    compare(context, "check")
}

/// The same, but it writes that list.
pub fn update(context: &Context<'_>) -> Result<Outcome> {
    compare(context, "update")
}

fn compare(context: &Context<'_>, task: &str) -> Result<Outcome> {
    if let Some(skipped) = lints::on_other_rust(context)? {
        return Ok(skipped);
    }
    let project = context.project;
    let checkout = env::var_os(RELEASE);
    ensure!(!is_ci() || checkout.is_none(), "CI compares the lists, and writes none");
    let (task, target) = if let Some(checkout) = checkout {
        let root = project.root.join(checkout);
        let head = run::read(Command::new("git").args(["rev-parse", "HEAD"]).current_dir(&root))?;
        ensure!(head.starts_with(COMMIT), "{RELEASE} must name a checkout of {COMMIT}");
        let target = root.join("target");
        describe(context, &root, &target)?;
        ("release", target)
    } else {
        describe_workspace(context)?;
        (task, project.target.clone())
    };
    let (json, lists) = (target.join("doc"), project.root.join("tools/released"));
    one_case(Command::new(program(context, "released")).arg(task).arg(json).arg(lists))
}

fn describe_workspace(context: &Context<'_>) -> Result<()> {
    let describe = || describe(context, &context.project.root, &context.project.target);
    once(&context.shared.rustdoc, describe)
}

/// Has rustdoc describe all crates in JSON, with warnings as errors. With the examples, other people's packages have
/// the features under which clippy has checked them.
fn describe(context: &Context<'_>, root: &Path, target: &Path) -> Result<()> {
    let mut programs = native::program(native::with_views(context, "build"), "released");
    run::run(programs.args(["--bin", "rustdoc_json"]))?;
    let mut cargo = context.tools.command("cargo");
    cargo.args(["doc", "--workspace", "--no-deps", "--lib", "--examples"]);
    let metadata = MetadataCommand::new().current_dir(root).no_deps().exec()?;
    let targets = || metadata.packages.iter().flat_map(|package| &package.targets);
    remove_json(&target.join("doc"), |name| targets().all(|target| target.name != name))?;
    for program in targets().filter(|target| target.is_bin()) {
        // Cargo would give a program of the same name the library's place.
        if !targets().any(|target| target.is_lib() && target.name == program.name) {
            cargo.args(["--bin", &program.name]);
        }
    }
    // An earlier release has no prototypes.
    let has_prototypes = metadata.packages.iter().any(|package| *package.name == "prototypes");
    cargo.args(has_prototypes.then_some(start::testing::NETWORK));
    lints::reuse_clippy(context, &mut cargo)?;
    cargo
        .env("RUSTDOC", program(context, "rustdoc_json"))
        // With the usual flags, cargo would take the pages of a `cargo doc` for this work, and run no rustdoc.
        .env("RUSTDOCFLAGS", "--deny warnings --cap-lints deny");
    run::run(cargo.current_dir(root).env("CARGO_TARGET_DIR", target))
}

/// A program of the package `released`.
fn program(context: &Context<'_>, name: &str) -> PathBuf {
    context.project.program(name)
}

/// Removes the descriptions of crates that are gone, or they would seem to be there.
fn remove_json(folder: &Path, is_gone: impl Fn(&str) -> bool) -> Result<()> {
    for entry in fs::read_dir(folder).into_iter().flatten() {
        let path = entry?.path();
        if path
            .file_name()
            .and_then(|name| name.to_str()?.strip_suffix(".json"))
            .is_some_and(&is_gone)
        {
            fs::remove_file(path)?;
        }
    }
    Ok(())
}
