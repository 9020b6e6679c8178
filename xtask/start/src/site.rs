//! A site is made by the workspace's program `bundler`, when something that it is made of has changed.

use std::ffi::OsStr;
use std::fs::{File, TryLockError};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, thread};

use anyhow::{Context, Result};
use bundler::Build;

use crate::project::Project;
use crate::run;

/// What makes the site of [`bundler::INPUTS`].
const TOOLS: [&str; 5] = [
    "tools/bundler",
    "tools/lab_pages",
    "tools/splitter",
    "xtask/src/site.rs",
    "xtask/start/src/site.rs",
];

/// Says how a site was built, and of what. It stands in the site, so that another build into that folder removes it.
const RECORD: &str = ".inputs";

/// The sources of a site, as they were when its build began.
pub struct Inputs<'a> {
    project: &'a Project,
    digest: u64,
}

impl<'a> Inputs<'a> {
    /// Reads the names and contents of all inputs, the compiler's version, and the addresses of site and repository.
    pub fn read(project: &'a Project, mut rustc: Command) -> Result<Self> {
        let mut hasher = DefaultHasher::new();
        run::read(rustc.arg("-V"))?.hash(&mut hasher);
        [bundler::SITE_URL, bundler::SOURCE_URL].map(env::var_os).hash(&mut hasher);
        for input in bundler::INPUTS.iter().chain(&TOOLS) {
            for file in files(&project.root.join(input))? {
                (file.strip_prefix(&project.root)?, fs::read(&file)?).hash(&mut hasher);
            }
        }
        Ok(Self { project, digest: hasher.finish() })
    }

    /// A site that was built without the npm packages is out of date once they are here.
    fn record(&self, build: Build) -> String {
        let Project { root, target, .. } = self.project;
        let has_packages = [root, &target.join("npm")]
            .iter()
            .any(|folder| folder.join("node_modules").join(npm_packages::EDITOR).is_dir());
        format!("{build:?} {:016x} {has_packages}", self.digest)
    }

    /// How the site in a folder was built, if it was built of these inputs.
    pub fn made(&self, site: &Path) -> Option<Build> {
        let record = fs::read_to_string(site.join(RECORD)).ok()?;
        [Build::Split, Build::Whole, Build::Quick, Build::First]
            .into_iter()
            .find(|build| self.record(*build) == record)
    }

    /// Has the bundler make a site of the compiled page. `labs` is the file with the labs' static pages.
    pub fn bundle(
        &self,
        mut bundler: Command,
        build: Build,
        labs: Option<&Path>,
        site: &Path,
    ) -> Result<()> {
        let _lock = self.lock(site)?;
        if self.made(site) == Some(build) {
            return Ok(());
        }
        let fresh = site.with_extension("new");
        remove(&fresh)?;
        run::run(bundler.arg(name(build)).arg(&self.project.target).arg(&fresh).args(labs))?;
        fs::write(fresh.join(RECORD), self.record(build))?;
        remove(site)?;
        fs::rename(fresh, site).context("could not move the new site to its place")
    }

    /// Waits for another build into the same folder, such as the last step of a `cargo run` in another terminal.
    fn lock(&self, site: &Path) -> Result<File> {
        let locks = self.project.target.join("xtask");
        fs::create_dir_all(&locks)?;
        let name = site.file_name().context("a site's folder has a name")?;
        let file = File::create(locks.join(name).with_extension("lock"))?;
        // A file system without locks gives another error, and the build goes on.
        if matches!(file.try_lock(), Err(TryLockError::WouldBlock)) {
            println!("Waiting for another build of {}.", site.display());
            file.lock()?;
        }
        Ok(file)
    }

    /// Builds an unoptimised site unless it is current, and returns its folder. `tool` has the compiler for wasm32.
    pub fn quick(&self, build: Build, tool: impl Fn(&OsStr) -> Command) -> Result<PathBuf> {
        let site = folder(self.project, build);
        if self.made(&site) == Some(build) {
            return Ok(site);
        }
        // In the page's target folder, one of the two builds would wait for cargo's lock.
        let apart = Project { target: self.project.target.join("bundler"), ..self.project.clone() };
        let mut cargo = apart.cargo();
        cargo.args([
            "build",
            "--locked",
            "--package",
            "bundler",
            "--no-default-features",
            "--features",
            "bind",
        ]);
        cargo.env("CARGO_INCREMENTAL", "0");
        thread::scope(|scope| {
            let bundler = scope.spawn(|| run::read(&mut cargo));
            run::run(&mut compiling(tool("cargo".as_ref()), build))?;
            bundler.join().expect("a build does not panic")
        })?;
        self.bundle(tool(apart.program("bundler").as_ref()), build, None, &site)?;
        Ok(site)
    }
}

/// Cargo that compiles the page.
pub fn compiling(mut cargo: Command, build: Build) -> Command {
    cargo.args(build.arguments()).envs([bundler::RUSTFLAGS]);
    cargo
}

/// A build, as the bundler calls it.
fn name(build: Build) -> String {
    format!("{build:?}").to_lowercase()
}

/// The folder of an unoptimised site.
pub fn folder(project: &Project, build: Build) -> PathBuf {
    project.target.join("xtask").join(format!("{}-site", name(build)))
}

/// Removes a folder, if it exists.
pub fn remove(folder: &Path) -> Result<()> {
    if folder.exists() {
        fs::remove_dir_all(folder)
            .with_context(|| format!("could not remove {}", folder.display()))?;
    }
    Ok(())
}

/// The files below a folder (or the file itself), in a fixed order.
pub fn files(path: &Path) -> Result<Vec<PathBuf>> {
    let (mut files, mut left) = (Vec::new(), vec![path.to_owned()]);
    while let Some(path) = left.pop() {
        if path.is_dir() {
            for entry in fs::read_dir(path)? {
                left.push(entry?.path());
            }
        } else if path.is_file() {
            files.push(path);
        }
    }
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_site_is_current_until_an_input_changes() {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().to_owned();
        let project =
            Project { target: root.join("target"), platform: None, cache: root.clone(), root };
        let inputs = || Inputs::read(&project, Command::new("rustc")).unwrap();
        let site = project.site();
        fs::create_dir_all(project.root.join("src/shell")).unwrap();
        fs::create_dir(&site).unwrap();
        for (file, is_input) in [("src/shell/app.rs", true), ("README.md", false)] {
            fs::write(site.join(RECORD), inputs().record(Build::Whole)).unwrap();
            fs::write(project.root.join(file), "changed").unwrap();
            assert_eq!(inputs().made(&site), (!is_input).then_some(Build::Whole), "{file}");
        }
    }

    #[test]
    #[cfg(unix)]
    fn two_builds_at_once_make_the_site_once() {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path().to_owned();
        let project =
            Project { target: root.join("target"), platform: None, cache: root.clone(), root };
        let inputs = Inputs::read(&project, Command::new("rustc")).unwrap();
        let build = || {
            let mut bundler = Command::new("sh");
            bundler.args(["-c", r#"mkdir "$2" && sleep 0.2 && echo "$0" >> "$1/runs""#]);
            inputs.bundle(bundler, Build::Whole, None, &project.site()).unwrap();
        };
        thread::scope(|scope| {
            scope.spawn(build);
            build();
        });
        assert_eq!(fs::read_to_string(project.target.join("runs")).unwrap(), "whole\n");
        assert_eq!(inputs.made(&project.site()), Some(Build::Whole));
    }
}
