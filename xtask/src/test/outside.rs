//! Programs outside the workspace, as a user writes them. The lists of public items do not show features.

use std::fs;

use anyhow::Result;

use super::Context;
use crate::run;

/// Each file of `tools/released/outside`, with the names and folders of its dependencies.
const PROGRAMS: [(&str, &[(&str, &str)]); 2] = [
    ("with_list", &[("labs", "labs")]),
    (
        "with_chapters",
        &[
            ("labs_network", "chapters/network"),
            ("labs_sharding", "chapters/sharding"),
            ("labs_traffic", "chapters/traffic"),
            ("labs_transactions", "chapters/transactions"),
        ],
    ),
];

/// Compiles each in a workspace of its own, without default features. The feature `all-labs` must be accepted too.
pub fn compile(context: &Context<'_>) -> Result<()> {
    let project = context.project;
    for (name, dependencies) in PROGRAMS {
        let source = project.root.join(format!("tools/released/outside/{name}.rs"));
        let mut manifest = format!(
            "[workspace]\n[package]\nname = {name:?}\nedition = \"2024\"\n[lib]\npath = {source:?}\n[dependencies]\n"
        );
        for (package, folder) in dependencies {
            let path = project.root.join("crates").join(folder);
            manifest += &format!("{package} = {{ path = {path:?}, default-features = false }}\n");
        }
        // Cargo checks that a dependency has the features which an unused feature names.
        let features =
            Vec::from_iter(dependencies.iter().map(|(package, _)| format!("{package}/all-labs")));
        manifest += &format!("[features]\nall-labs = {features:?}\n");
        let folder = project.target.join("xtask/outside").join(name);
        fs::create_dir_all(&folder)?;
        fs::write(folder.join("Cargo.toml"), manifest)?;
        fs::copy(project.root.join("Cargo.lock"), folder.join("Cargo.lock"))?;
        run::run(
            project.cargo().arg("check").arg("--manifest-path").arg(folder.join("Cargo.toml")),
        )?;
    }
    Ok(())
}
