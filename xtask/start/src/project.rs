//! Where things are: the workspace, its build output, and the cache of tools.

use std::env;
use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};
use bundler::Output;

/// The version of Rust that the lints are written for. Each later one has new warnings.
pub const PINNED_RUST: &str = env!("CARGO_PKG_RUST_VERSION");

/// The Node that is installed where a machine has no npm.
pub const NODE_VERSION: &str = "26";

/// The folders that the commands work in.
#[derive(Debug, Clone)]
pub struct Project {
    /// The workspace root.
    pub root: PathBuf,
    /// Cargo's target folder.
    pub target: PathBuf,
    /// This machine's platform, if the user has named it to cargo.
    pub platform: Option<String>,
    /// The cache of tools, kept outside the target folder so that `cargo clean` spares it.
    pub cache: PathBuf,
}

impl Project {
    /// Finds the folders. `FAULTLINE_CACHE` overrides the place of the cache.
    pub fn locate() -> Result<Self> {
        let root = bundler::workspace_root().context("run this in Faultline's folder")?;
        let Output { target, platform } = Output::of_this_program(&root);
        let cache = match env::var_os("FAULTLINE_CACHE") {
            Some(dir) => root.join(dir),
            None => platform_cache()?.join("faultline"),
        };
        Ok(Self { root, target, platform, cache })
    }

    /// Cargo in this workspace, building into its target folder.
    pub fn cargo(&self) -> Command {
        self.command("cargo")
    }

    /// Any program that may start cargo.
    pub fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = without_package(Command::new(program));
        command.current_dir(&self.root).env("CARGO_TARGET_DIR", &self.target);
        command.envs(self.platform.iter().map(|platform| ("CARGO_BUILD_TARGET", platform)));
        command
    }

    /// Where cargo puts the development builds of programs.
    pub fn programs(&self) -> PathBuf {
        self.target.join(self.platform.as_deref().unwrap_or_default()).join("debug")
    }

    /// One of them.
    pub fn program(&self, name: &str) -> PathBuf {
        self.programs().join(name).with_extension(env::consts::EXE_EXTENSION)
    }

    /// Where the set-up installs Node, on a machine without npm.
    pub fn node_root(&self) -> PathBuf {
        self.cache.join(format!("node-{NODE_VERSION}"))
    }

    /// The folder of that Node's programs, if it is installed.
    pub fn node(&self) -> Option<PathBuf> {
        Some(self.node_root().join("bin")).filter(|bin| bin.join("npm").is_file())
    }

    /// The built site.
    pub fn site(&self) -> PathBuf {
        self.root.join("dist")
    }

    /// The executables of the npm packages in `package.json`.
    pub fn node_bin(&self) -> PathBuf {
        self.root.join("node_modules").join(".bin")
    }
}

/// `cargo run` and `cargo test` describe their package in variables. Build scripts watch them, so a build from here and
/// one from the terminal would each compile those crates again.
pub fn without_package(mut command: Command) -> Command {
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_")
            || text.starts_with("CARGO_MANIFEST_")
            || text == "OUT_DIR"
        {
            command.env_remove(&name);
        }
    }
    command
}

/// A program with the lowest priority, where the system has `nice`.
pub fn behind_others(program: impl AsRef<OsStr>) -> Command {
    let folders = env::var_os("PATH").unwrap_or_default();
    // That of Git for Windows is `nice.exe`, and would rewrite arguments that look like paths.
    let Some(nice) =
        env::split_paths(&folders).map(|folder| folder.join("nice")).find(|file| file.is_file())
    else {
        return Command::new(program);
    };
    let mut command = Command::new(nice);
    command.args(["-n", "19"]).arg(program);
    command
}

/// The platform for which this machine's compiler compiles.
pub fn host() -> Result<String> {
    let told = crate::run::read(Command::new("rustc").arg("-vV"))?;
    let host = told.lines().find_map(|line| line.strip_prefix("host: "));
    Ok(host.context("rustc does not name its host")?.to_owned())
}

/// The folder in which this platform keeps caches.
fn platform_cache() -> Result<PathBuf> {
    let from = |name: &str| env::var_os(name).filter(|value| !value.is_empty()).map(PathBuf::from);
    if cfg!(windows) {
        return from("LOCALAPPDATA")
            .context("LOCALAPPDATA is not set; set FAULTLINE_CACHE to a folder for tools");
    }
    if let Some(dir) = from("XDG_CACHE_HOME") {
        return Ok(dir);
    }
    let home =
        from("HOME").context("HOME is not set; set FAULTLINE_CACHE to a folder for tools")?;
    Ok(if cfg!(target_os = "macos") {
        home.join("Library").join("Caches")
    } else {
        home.join(".cache")
    })
}
