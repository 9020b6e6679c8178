//! The browsers of the tests. Debian's packages are installed where root allows it; elsewhere
//! what is on the PATH is used, and stages without their browser are skipped by name.

use std::path::PathBuf;

use super::{Missing, apt};

/// The names of the headless shell. The first is also Debian's package.
const SHELLS: [&str; 2] = ["chromium-headless-shell", "chrome-headless-shell"];

/// The step that installs Chromium, where that is possible and needed.
pub fn missing_chromium() -> Option<Missing<'static>> {
    let is_here = chromium().is_some() && chromedriver().is_some();
    if is_here { None } else { apt::missing("Chromium", &["chromium", "chromium-driver"]) }
}

/// The same for its headless shell, which a machine with Chromium mostly lacks.
pub fn missing_shell() -> Option<Missing<'static>> {
    if first(&SHELLS).is_some() { None } else { apt::missing("The headless shell", &SHELLS[..1]) }
}

/// The same for Firefox.
pub fn missing_firefox() -> Option<Missing<'static>> {
    if firefox().is_some() { None } else { apt::missing("Firefox", &["firefox-esr"]) }
}

/// Chromium or Chrome.
pub fn chromium() -> Option<PathBuf> {
    first(&["chromium", "chromium-browser", "google-chrome", "chrome"])
}

/// The same without a window, which takes a fifth less of the processor, or else Chromium itself.
pub fn headless() -> Option<PathBuf> {
    first(&SHELLS).or_else(chromium)
}

/// The driver that belongs to it.
pub fn chromedriver() -> Option<PathBuf> {
    first(&["chromedriver"])
}

/// Firefox.
pub fn firefox() -> Option<PathBuf> {
    first(&["firefox-esr", "firefox"])
}

/// Whether Firefox is here, or the set-up is about to install it.
pub fn firefox_will_be_here() -> bool {
    firefox().is_some() || (apt::is_here() && apt::is_root())
}

fn first(names: &[&str]) -> Option<PathBuf> {
    names.iter().find_map(|name| which::which(name).ok())
}
