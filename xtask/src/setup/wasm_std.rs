//! A standard library for wasm32: the one that is there, rustup's, or one built from Debian's
//! compiler and its sources.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail};
use start::wasm_std::{DEBIAN_PACKAGES, LINKED, crate_name, from_rustup, has_std, rlibs};
pub use start::wasm_std::{StdFrom, TARGET, Toolchain, present, select};

use super::{Missing, apt};
use crate::project::Project;
use crate::run;

/// Where Debian installs its compiler.
const DEBIAN_PREFIX: &str = "/usr";

/// The version of that compiler under which the lints are known to pass.
pub const DEBIAN_VERSION: &str = "1.96";

/// The step that gets the library, unless it is there.
pub fn missing(project: &Project, std_from: StdFrom) -> Option<Missing<'_>> {
    if present(std_from).is_some() {
        return None;
    }
    let rustup = "by `rustup target add`";
    let debian = format!(
        "from Debian's packages {}. The library is then built from source and copied to {}, and \
         the compiler is linked into rustup as `{LINKED}`",
        DEBIAN_PACKAGES.join(", "),
        debian_library().display()
    );
    let way = match std_from {
        StdFrom::Rustup => rustup.to_owned(),
        StdFrom::Debian => debian,
        StdFrom::Any if apt::is_here() => format!("{rustup} or, if that fails, {debian}"),
        StdFrom::Any => rustup.to_owned(),
    };
    let may_use_debian = std_from != StdFrom::Rustup && apt::is_here();
    Some(Missing {
        as_root: if may_use_debian { apt::absent(&DEBIAN_PACKAGES) } else { Vec::new() },
        plan: format!("Rust's standard library for {TARGET}, {way}."),
        install: Box::new(move || install(project, std_from)),
        optional: false,
    })
}

fn install(project: &Project, std_from: StdFrom) -> Result<()> {
    if std_from != StdFrom::Debian {
        match from_rustup() {
            Ok(()) => return Ok(()),
            Err(error) if std_from == StdFrom::Any && apt::is_here() => {
                println!("      rustup could not install it: {error:#}");
            }
            Err(error) => return Err(error),
        }
    }
    from_debian(project)
}

fn from_debian(project: &Project) -> Result<()> {
    if !apt::is_here() {
        bail!("installing it from Debian needs apt-get, which this machine does not have");
    }
    if which::which("rustup").is_err() {
        bail!("Debian's compiler is linked into rustup; please install rustup first");
    }
    apt::install(&apt::absent(&DEBIAN_PACKAGES))?;
    run::run(Command::new("rustup").args(["toolchain", "link", LINKED, DEBIAN_PREFIX]))?;
    // Another user of this machine may have built it.
    if has_std(Some(LINKED)) {
        return Ok(());
    }
    let built = build_std(project)?;
    put_into_sysroot(&built)?;
    if !has_std(Some(LINKED)) {
        bail!("the library was built, but `rustc +{LINKED}` does not find it");
    }
    Ok(())
}

/// Builds the library in an empty crate and returns the folder of the rlibs.
fn build_std(project: &Project) -> Result<PathBuf> {
    let folder = project.cache.join("wasm-std");
    fs::create_dir_all(folder.join("src"))?;
    fs::write(folder.join("src").join("lib.rs"), "")?;
    fs::write(
        folder.join("Cargo.toml"),
        "[package]\nname = \"empty\"\nedition = \"2024\"\n\n[workspace]\n",
    )?;
    let mut cargo = Command::new("cargo");
    cargo
        .current_dir(&folder)
        .args(["build", "--release", "-Zbuild-std=std,panic_abort,test"])
        .args(["--target", TARGET])
        .env("CARGO_TARGET_DIR", folder.join("target"))
        // Building the library is an unstable option of a stable compiler, used just here.
        .env("RUSTC_BOOTSTRAP", "1");
    select(&mut cargo, Some(LINKED));
    // Without bitcode, link-time optimisation cannot look into the library.
    run::run(cargo.env("RUSTFLAGS", "-Cembed-bitcode=yes"))?;
    Ok(folder.join("target").join(TARGET).join("release").join("deps"))
}

fn put_into_sysroot(built: &Path) -> Result<()> {
    let library = debian_library();
    let files: Vec<PathBuf> = rlibs(built)?
        .into_iter()
        .filter(|file| crate_name(file).is_some_and(|name| name != "empty"))
        .collect();
    let copied = replace_folder(&library, &files);
    copied.with_context(|| {
        format!(
            "could not write the library; please run\n    sudo mkdir -p {0} && sudo cp {1}/*.rlib {0}\n\
             and start again",
            library.display(),
            built.display()
        )
    })
}

/// Makes a folder hold these files and no others. A library of an older compiler beside the new
/// one would make every crate ambiguous, so the old folder goes, but only once the new one stands.
fn replace_folder(folder: &Path, files: &[PathBuf]) -> std::io::Result<()> {
    let fresh = folder.with_extension("new");
    if fresh.exists() {
        fs::remove_dir_all(&fresh)?;
    }
    fs::create_dir_all(&fresh)?;
    for file in files {
        fs::copy(file, fresh.join(file.file_name().unwrap_or_default()))?;
    }
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    fs::rename(&fresh, folder)
}

fn debian_library() -> PathBuf {
    [DEBIAN_PREFIX, "lib", "rustlib", TARGET, "lib"].iter().collect()
}

/// Whether the toolchain can run clippy: not every one that compiles brings it.
pub fn has_clippy(toolchain: Toolchain) -> bool {
    let mut cargo = Command::new("cargo");
    cargo.args(["clippy", "--version"]);
    select(&mut cargo, toolchain);
    run::succeeds(&mut cargo)
}
