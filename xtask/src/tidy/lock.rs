//! The program that is installed is a workspace of its own, with a lock file of its own. Both name the same
//! versions, so that what people install is what is tested.

use std::collections::BTreeSet;

use anyhow::Result;
use serde::Deserialize;

use super::{Breach, Source};

/// The lock file of the program that is installed.
pub const INSTALLED: &str = "crates/faultline/Cargo.lock";

const WORKSPACE: &str = "Cargo.lock";

#[derive(Deserialize)]
struct Lock {
    package: BTreeSet<Package>,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
struct Package {
    name: String,
    version: String,
    /// None for a folder of the workspace.
    source: Option<String>,
}

/// Looks for versions that the workspace does not have.
pub fn check(sources: &[Source]) -> Result<Vec<Breach>> {
    let read = |path: &str| -> Result<BTreeSet<Package>> {
        let text = sources.iter().find(|source| source.path == path).map(|source| &*source.text);
        Ok(toml::from_str::<Lock>(text.unwrap_or("package = []"))?.package)
    };
    let (installed, workspace) = (read(INSTALLED)?, read(WORKSPACE)?);
    let others = installed.difference(&workspace).filter(|package| package.source.is_some());
    Ok(others
        .map(|Package { name, version, .. }| Breach {
            path: INSTALLED.to_owned(),
            line: 1,
            what: format!("{name} {version} is not in {WORKSPACE}; `cargo xtask update` writes it"),
        })
        .collect())
}

#[cfg(test)]
mod tests {
    use super::super::source;
    use super::*;

    #[test]
    fn a_version_that_is_not_tested_is_found() {
        let lock = |version: &str| {
            format!(
                "[[package]]\nname = \"serde\"\nversion = \"{version}\"\nsource = \"registry\"\n\
                 [[package]]\nname = \"faultline\"\nversion = \"0.1.0\"\n"
            )
        };
        let found = |version: &str| {
            let sources = [source(WORKSPACE, &lock("1.0.0")), source(INSTALLED, &lock(version))];
            check(&sources).unwrap().len()
        };
        assert_eq!((found("1.0.0"), found("1.0.1")), (0, 1));
    }
}
