//! The benchmarks that cargo runs.

use std::process::Command;

use anyhow::Result;
use cargo_metadata::MetadataCommand;

use crate::project::Project;

/// The package whose benchmarks each compare ours with its peers.
pub const COMPARISONS: &str = "benches";

/// A `[[bench]]` of the workspace.
pub struct Target {
    pub package: String,
    pub name: String,
}

/// All of them, as the manifests list them.
pub struct Targets(pub Vec<Target>);

impl Targets {
    pub fn of(project: &Project) -> Result<Self> {
        let packages = MetadataCommand::new().current_dir(&project.root).no_deps().exec()?.packages;
        let targets = packages.iter().flat_map(|package| {
            let benchmarks = package.targets.iter().filter(|target| target.is_bench());
            benchmarks.map(|it| Target { package: package.name.to_string(), name: it.name.clone() })
        });
        Ok(Self(targets.collect()))
    }

    /// `cargo bench` for the chosen targets. What is added to the command goes to them.
    ///
    /// It names every package with a benchmark. Their dependencies then have the same features in each command, and
    /// are compiled once.
    pub fn command(&self, project: &Project, is_chosen: impl Fn(&Target) -> bool) -> Command {
        let mut cargo = project.cargo();
        cargo.args(["bench", "--no-fail-fast"]);
        for targets in self.0.chunk_by(|one, other| one.package == other.package) {
            cargo.args(["--package", &targets[0].package]);
        }
        for target in self.0.iter().filter(|target| is_chosen(target)) {
            cargo.args(["--bench", &target.name]);
        }
        cargo.arg("--");
        cargo
    }
}

/// `cargo bench` for the target of this name.
pub fn named(project: &Project, name: &str) -> Result<Command> {
    Ok(Targets::of(project)?.command(project, |target| target.name == name))
}
