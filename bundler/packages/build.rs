//! With the feature `required`, stops a build that cannot get the npm packages. `cargo install` would else work for
//! minutes, and install a lab that runs no script.

#![allow(clippy::disallowed_methods, reason = "a build is no model")]

#[path = "src/lib.rs"]
mod packages;

use std::env;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// The variable that allows a build without them.
const WITHOUT: &str = "FAULTLINE_WITHOUT_SCRIPTS";

fn main() -> ExitCode {
    println!("cargo::rerun-if-env-changed={WITHOUT}");
    if !cfg!(feature = "required") || env::var_os(WITHOUT).is_some() {
        return ExitCode::SUCCESS;
    }
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let scratch = PathBuf::from(env::var_os("OUT_DIR").expect("cargo names a folder for output"));
    let lack = |name| packages::folder(&root, &scratch, name).err();
    let Some(why) = [packages::ENGINE, packages::EDITOR].into_iter().find_map(lack) else {
        return ExitCode::SUCCESS;
    };
    eprintln!(
        "The lab “Your own protocol” needs two packages from npm, and {why}.
Do one of these, and run the same command again:
  - Install Node.js with npm. On Debian: sudo apt-get install npm
  - Without root: get the package nodejs from conda-forge, and put its programs on the PATH.
  - Set {WITHOUT}=1 to go without. That lab then runs no script, and all others work."
    );
    ExitCode::FAILURE
}
