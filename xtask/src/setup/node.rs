//! Node's packages: the engine and the editor of scripts, the optimiser of the release, what judges the JavaScript,
//! and the libraries of the end-to-end tests.

use std::collections::BTreeMap;
use std::process::Command;
use std::{env, fs};

use anyhow::{Context, Result};
use serde::Deserialize;

use super::Missing;
use super::conda::Client;
use crate::project::{NODE_VERSION, Project};
use crate::run;

/// Versions by the names of packages.
pub type Versions = BTreeMap<String, String>;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Manifest {
    dependencies: Versions,
    dev_dependencies: Versions,
}

#[derive(Deserialize)]
struct Installed {
    version: String,
}

/// A part of the packages of `package.json`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Packages {
    /// Those that become part of the product.
    Shipped,
    All,
}

impl Packages {
    /// Their pinned versions.
    pub fn versions(self, project: &Project) -> Result<Versions> {
        let text = fs::read_to_string(project.root.join("package.json"))
            .context("could not read package.json")?;
        let Manifest { mut dependencies, dev_dependencies } =
            serde_json::from_str(&text).context("package.json lacks its dependencies")?;
        if self == Packages::All {
            dependencies.extend(dev_dependencies);
        }
        Ok(dependencies)
    }

    /// Whether they are installed in these versions.
    pub fn are_here(self, project: &Project) -> Result<bool> {
        Ok(self.versions(project)?.iter().all(|(name, version)| {
            let path = project.root.join("node_modules").join(name).join("package.json");
            fs::read_to_string(path)
                .ok()
                .and_then(|text| serde_json::from_str::<Installed>(&text).ok())
                .is_some_and(|installed| installed.version == *version)
        }))
    }
}

/// The steps that install npm and the packages. Without them the site is larger and runs no scripts, and the tests
/// in browsers are skipped.
pub fn missing(project: &Project, packages: Packages) -> Result<Vec<Missing<'_>>> {
    if packages.are_here(project)? || npm_packages::is_declined() {
        return Ok(Vec::new());
    }
    let install = move || {
        let folders = env::var_os("PATH").unwrap_or_default();
        let path = env::join_paths(project.node().into_iter().chain(env::split_paths(&folders)))?;
        let npm = which::which_in("npm", Some(&path), &project.root).context(
            "there is no npm: install Node.js, or else the lab own-protocol runs no script",
        )?;
        let arguments: &[&str] = match packages {
            Packages::Shipped => &npm_packages::INSTALL,
            Packages::All => &["ci", "--prefer-offline"],
        };
        run::run(Command::new(npm).args(arguments).env("PATH", path).current_dir(&project.root))
    };
    let step = Missing {
        plan: "Node's packages, by `npm ci` into node_modules, in seconds.".to_owned(),
        as_root: Vec::new(),
        install: Box::new(install),
        optional: true,
    };
    Ok(missing_npm(project).into_iter().chain([step]).collect())
}

fn missing_npm(project: &Project) -> Option<Missing<'_>> {
    if which::which("npm").is_ok() || project.node().is_some() || !cfg!(unix) {
        return None;
    }
    let (client, root) = (Client::here()?, project.node_root());
    let install = move || {
        // What an interrupted installation has left.
        if root.exists() {
            fs::remove_dir_all(&root)?;
        }
        fs::create_dir_all(&project.cache)?;
        run::run(client.get(&["nodejs"], NODE_VERSION, &root).current_dir(&project.cache))
    };
    Some(Missing {
        plan: format!("Node {NODE_VERSION} with npm, prebuilt from conda-forge."),
        as_root: Vec::new(),
        install: Box::new(install),
        optional: true,
    })
}
