//! What cargo is asked for: the page and the edge worker, compiled for browsers.

use std::path::{Path, PathBuf};

/// The target of everything that runs in a browser.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// The variable that keeps the user's flags for this machine from a build for browsers. It overrides all others. The
/// value is that of `.cargo/config.toml`, so that Trunk and wasm-pack share the build.
pub const RUSTFLAGS: (&str, &str) = ("CARGO_ENCODED_RUSTFLAGS", "-Ctarget-cpu=generic");

/// Names the address under which the site will be published, for previews on other sites.
pub const SITE_URL: &str = "FAULTLINE_SITE_URL";

/// The variable with the address of the repository's files, for the manual's links to them.
pub const SOURCE_URL: &str = "FAULTLINE_SOURCE_URL";

/// The compiled programs.
#[derive(Debug, Clone)]
pub struct Programs {
    /// The page.
    pub page: PathBuf,
    /// The rules of the edge in the browser.
    pub edge_worker: PathBuf,
}

impl Programs {
    /// Where cargo leaves them, below its target folder.
    pub fn in_target(folder: &Path, build: Build) -> Self {
        let folder = folder.join(TARGET).join(build.profile().1);
        Self {
            page: folder.join("faultline-app.wasm"),
            edge_worker: folder.join("edge_worker.wasm"),
        }
    }
}

/// How the programs are compiled, and so how they come to a visitor.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Build {
    /// For hosts: small, and each lab when it is wanted. Needs Node with the project's packages.
    Split,
    /// For hosts, in one piece.
    Whole,
    /// For this machine, in one piece: with what tests and development compile as well.
    Quick,
    /// The same with only the first labs.
    First,
}

impl Build {
    /// Cargo's profile, and the name of its folder.
    fn profile(self) -> (&'static str, &'static str) {
        match self {
            Self::Split | Self::Whole => ("release", "release"),
            Self::Quick | Self::First => ("dev", "debug"),
        }
    }

    /// The arguments with which cargo compiles both programs.
    pub fn arguments(self) -> Vec<&'static str> {
        let mut arguments = vec!["build", "--locked", "--target", TARGET];
        arguments.extend(["--profile", self.profile().0]);
        arguments.extend(["--package", "faultline-app", "--package", "edge-worker"]);
        let features = match self {
            Self::Split => "faultline-app/split",
            Self::Whole => "faultline-app/all-labs",
            Self::Quick => "faultline-app/default",
            Self::First => "faultline-app/as-tested",
        };
        arguments.extend(["--no-default-features", "--features", features]);
        arguments
    }
}
