//! With the feature `required`, stops a build that lacks what the page needs: the npm packages, or the standard
//! library for browsers. `cargo install` runs this first. It would else work for minutes, and then fail or install a
//! lab that runs no script.

#![allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "a build is no model")]

#[path = "src/lib.rs"]
mod packages;

use std::env;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

/// The variable that allows a build without them.
const WITHOUT: &str = "FAULTLINE_WITHOUT_SCRIPTS";

/// The variable that names a built site. No page is compiled then.
const PACK: &str = "FAULTLINE_PACK";

const TARGET: &str = "wasm32-unknown-unknown";

/// Whether the compiler has the standard library for browsers, or rustup has just added it.
fn has_browser_library() -> bool {
    let rustc = env::var_os("RUSTC").expect("cargo names the compiler");
    let is_here = || {
        let folder =
            Command::new(&rustc).args(["--print", "target-libdir", "--target", TARGET]).output();
        folder.is_ok_and(|it| Path::new(String::from_utf8_lossy(&it.stdout).trim()).is_dir())
    };
    is_here()
        || (Command::new("rustup").args(["target", "add", TARGET]).status().is_ok() && is_here())
}

fn main() -> ExitCode {
    println!("cargo::rerun-if-env-changed={WITHOUT}");
    if !cfg!(feature = "required") {
        return ExitCode::SUCCESS;
    }
    if env::var_os(PACK).is_none() && !has_browser_library() {
        eprintln!(
            "The playground needs Rust's standard library for {TARGET}, and this compiler lacks it.
Do one of these, and run the same command again:
  - With rustup: rustup target add {TARGET}
  - Without rustup: install that target from where you got Rust, such as conda-forge's rust-std-{TARGET}."
        );
        return ExitCode::FAILURE;
    }
    if env::var_os(WITHOUT).is_some() {
        return ExitCode::SUCCESS;
    }
    let root = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").expect("cargo names the package"))
        .join("../../..");
    let scratch = PathBuf::from(env::var_os("OUT_DIR").expect("cargo names a folder for output"));
    let lack = |name| packages::folder(&root, &scratch, name).err();
    let Some(why) = [packages::ENGINE, packages::EDITOR].into_iter().find_map(lack) else {
        return ExitCode::SUCCESS;
    };
    eprintln!(
        "The lab “Your own protocol” needs two packages from npm, and {why}.
Do one of these, and run the same command again:
  - Install Node.js 26 with npm.
  - Without root: get the package nodejs from conda-forge, and put its programs on the PATH.
  - Set {WITHOUT}=1 to go without. That lab then runs no script, and all others work."
    );
    ExitCode::FAILURE
}
