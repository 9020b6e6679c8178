//! Rust's standard library for wasm32: which toolchain has it, and how rustup adds it. `xtask` has the way by Debian.

use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::str::FromStr;
use std::time::Duration;

use anyhow::{Result, bail};
pub use bundler::TARGET;

use crate::run;

/// The name under which Debian's compiler is linked into rustup.
pub const LINKED: &str = "faultline-web";

/// rustc with sources, `rust-lld` and clippy, of a version that reads our edition.
pub const DEBIAN_PACKAGES: [&str; 6] =
    ["rustc-web", "cargo-web", "rust-web-src", "rust-web-llvm", "rust-web-clippy", "lld-22"];

/// A machine that cannot reach rustup's server must not wait long to learn it.
const RUSTUP_LIMIT: Duration = Duration::from_secs(180);

/// Which way to get the standard library.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum StdFrom {
    /// What is there, else rustup, else Debian.
    #[default]
    Any,
    /// rustup only.
    Rustup,
    /// Debian's packages only, whatever the active toolchain has.
    Debian,
}

impl FromStr for StdFrom {
    type Err = anyhow::Error;

    fn from_str(text: &str) -> Result<Self> {
        match text {
            "rustup" => Ok(Self::Rustup),
            "debian" => Ok(Self::Debian),
            other => bail!("--std-from is `rustup` or `debian`, not `{other}`"),
        }
    }
}

/// A toolchain that compiles for wasm32: the active one (`None`) or a linked one, by its name.
pub type Toolchain = Option<&'static str>;

/// The toolchain that has the library already, if one does.
pub fn present(std_from: StdFrom) -> Option<Toolchain> {
    let candidates: &[Toolchain] = match std_from {
        StdFrom::Any => &[None, Some(LINKED)],
        StdFrom::Rustup => &[None],
        StdFrom::Debian => &[Some(LINKED)],
    };
    candidates.iter().copied().find(|toolchain| has_std(*toolchain))
}

/// Sets the toolchain for a command that compiles for wasm32. The user's flags are for this machine, and would
/// override those of `.cargo/config.toml`.
pub fn select(command: &mut Command, toolchain: Toolchain) {
    command.env_remove("RUSTFLAGS").env_remove("CARGO_ENCODED_RUSTFLAGS");
    if let Some(name) = toolchain {
        command.env("RUSTUP_TOOLCHAIN", name);
        // `cargo run` points this at the library folder of the toolchain it runs in.
        command.env_remove("LD_LIBRARY_PATH");
    }
}

pub fn has_std(toolchain: Toolchain) -> bool {
    let mut rustc = Command::new("rustc");
    rustc.args(["--print", "target-libdir", "--target", TARGET]);
    select(&mut rustc, toolchain);
    run::read(&mut rustc).is_ok_and(|folder| {
        rlibs(Path::new(&folder)).is_ok_and(|files| {
            files.iter().any(|file| crate_name(file).is_some_and(|name| name == "std"))
        })
    })
}

pub fn from_rustup() -> Result<()> {
    run::run_within(Command::new("rustup").args(["target", "add", TARGET]), RUSTUP_LIMIT)?;
    if !has_std(None) {
        bail!("rustup reports success, but the active toolchain has no library for {TARGET}");
    }
    Ok(())
}

pub fn rlibs(folder: &Path) -> std::io::Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if path.extension() == Some(OsStr::new("rlib")) {
            files.push(path);
        }
    }
    Ok(files)
}

/// The crate of a file like `libstd-723a93f9dad40af0.rlib`.
pub fn crate_name(rlib: &Path) -> Option<&str> {
    let stem = rlib.file_stem()?.to_str()?.strip_prefix("lib")?;
    Some(stem.rsplit_once('-').map_or(stem, |(name, _)| name))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_crate_of_a_library_file_is_read_from_its_name() {
        let name = |file: &str| crate_name(Path::new(file)).map(str::to_owned);
        assert_eq!(name("libstd-723a93f9dad40af0.rlib").as_deref(), Some("std"));
        assert_eq!(name("libstd_detect-abbd0c35.rlib").as_deref(), Some("std_detect"));
        assert_eq!(name("std.rlib"), None);
    }

    #[test]
    fn an_unknown_source_of_the_library_is_named_in_the_error() {
        let error = "brew".parse::<StdFrom>().unwrap_err().to_string();
        assert!(error.contains("`brew`") && error.contains("`debian`"));
    }
}
