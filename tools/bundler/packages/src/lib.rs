//! The npm packages that become part of the product: the `dependencies` of `package.json`.

#![allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "a build is no model")]

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::process::Command;

/// The package with the engine of scripts.
pub const ENGINE: &str = "quickjs-wasi";

/// The package with the editor of scripts.
pub const EDITOR: &str = "prism-code-editor";

/// The variable that keeps every build from running npm.
pub const NO_NPM: &str = "FAULTLINE_NO_NPM";

/// Whether that variable is set, and is neither empty nor 0.
pub fn is_declined() -> bool {
    std::env::var_os(NO_NPM).is_some_and(|value| !value.is_empty() && value != "0")
}

/// The arguments with which npm installs these packages alone. Without a network it gives up soon.
pub const INSTALL: [&str; 8] = [
    "ci",
    "--prefer-offline",
    "--omit=dev",
    "--ignore-scripts",
    "--no-audit",
    "--no-fund",
    "--fetch-retries=0",
    "--fetch-timeout=30000",
];

/// The folder of a package: the one in the project's `node_modules`, or else one that npm installs below `scratch`,
/// as the lock pins it. `cargo install` has no set-up before it, and may not write into the project.
///
/// # Errors
/// When the package is not there in its pinned version, and npm cannot get it.
pub fn folder(root: &Path, scratch: &Path, name: &str) -> Result<PathBuf, String> {
    let pinned = field(root, name).ok_or_else(|| format!("package.json does not name {name}"))?;
    let installed = |place: &Path| {
        let folder = place.join("node_modules").join(name);
        (field(&folder, "version")? == pinned).then_some(folder)
    };
    if let Some(folder) = installed(root).or_else(|| installed(scratch)) {
        return Ok(folder);
    }
    if is_declined() {
        return Err(format!("{NO_NPM} is set"));
    }
    let failed = |why: std::io::Error| format!("npm could not install {name}: {why}");
    fs::create_dir_all(scratch).map_err(failed)?;
    for file in ["package.json", "package-lock.json"] {
        fs::copy(root.join(file), scratch.join(file)).map_err(failed)?;
    }
    let output = Command::new(if cfg!(windows) { "npm.cmd" } else { "npm" })
        .args(INSTALL)
        .current_dir(scratch)
        .output()
        .map_err(|why| match why.kind() {
            ErrorKind::NotFound => "npm is not installed".to_owned(),
            _ => failed(why),
        })?;
    installed(scratch).filter(|_| output.status.success()).ok_or_else(|| {
        let said = String::from_utf8_lossy(&output.stderr);
        format!("npm could not install {name}: {}", said.lines().next().unwrap_or_default())
    })
}

/// The first string under a key in a folder's `package.json`. A JSON parser would make each first build wait.
fn field(folder: &Path, key: &str) -> Option<String> {
    let text = fs::read_to_string(folder.join("package.json")).ok()?;
    let (_, rest) = text.split_once(&format!("\"{key}\":"))?;
    Some(rest.split('"').nth(1)?.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_pinned_version_is_taken_and_the_project_comes_first() {
        let root = std::env::temp_dir().join(format!("faultline-npm-{}", std::process::id()));
        let scratch = root.join("scratch");
        let install = |place: &Path, version: &str| {
            let folder = place.join("node_modules/engine");
            fs::create_dir_all(&folder).unwrap();
            fs::write(folder.join("package.json"), format!(r#"{{"version":"{version}"}}"#))
                .unwrap();
            folder
        };
        install(&root, "1.0.0");
        fs::write(root.join("package.json"), r#"{ "dependencies": { "engine": "2.0.0" } }"#)
            .unwrap();
        // Without a lock file, npm is never asked.
        let refusal = |name| folder(&root, &scratch, name).unwrap_err();
        assert!(refusal("engine").starts_with("npm could not install engine: "));
        assert_eq!(refusal("editor"), "package.json does not name editor");
        for place in [&scratch, &root] {
            let expected = install(place, "2.0.0");
            assert_eq!(folder(&root, &scratch, "engine"), Ok(expected));
        }
        fs::remove_dir_all(root).unwrap();
    }
}
