//! The browsers of the tests. Debian's packages are installed where root allows it; elsewhere
//! what is on the PATH or in its usual place is used, and stages without their browser are skipped by name.

use std::env;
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

/// The same for WebKit, with the display that its window needs.
pub fn missing_webkit() -> Option<Missing<'static>> {
    if webkit().is_some() {
        None
    } else {
        apt::missing("WebKit", &["webkit2gtk-driver", "xvfb", "xauth"])
    }
}

/// The driver of WebKitGTK, and the program that gives it a display.
pub fn webkit() -> Option<(PathBuf, PathBuf)> {
    Some((first(&["WebKitWebDriver"])?, first(&["xvfb-run"])?))
}

/// Chromium or Chrome.
pub fn chromium() -> Option<PathBuf> {
    first(&["chromium", "chromium-browser", "google-chrome", "chrome"]).or_else(|| {
        application(
            &application_folders(),
            &[
                "Google Chrome.app/Contents/MacOS/Google Chrome",
                "Chromium.app/Contents/MacOS/Chromium",
                "Google/Chrome/Application/chrome.exe",
                "Chromium/Application/chrome.exe",
            ],
        )
    })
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
    let programs = ["Firefox.app/Contents/MacOS/firefox", "Mozilla Firefox/firefox.exe"];
    first(&["firefox-esr", "firefox"]).or_else(|| application(&application_folders(), &programs))
}

/// Whether Firefox is here, or the set-up is about to install it.
pub fn firefox_will_be_here() -> bool {
    firefox().is_some() || (apt::is_here() && apt::is_root())
}

fn first(names: &[&str]) -> Option<PathBuf> {
    names.iter().find_map(|name| which::which(name).ok())
}

/// Where macOS and Windows install programs. Neither puts a browser on the PATH.
fn application_folders() -> Vec<PathBuf> {
    let windows =
        ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"].into_iter().filter_map(env::var_os);
    let macos =
        [PathBuf::from("/")].into_iter().chain(env::home_dir()).map(|it| it.join("Applications"));
    windows.map(PathBuf::from).chain(macos).collect()
}

fn application(folders: &[PathBuf], programs: &[&str]) -> Option<PathBuf> {
    let places = programs.iter().flat_map(|program| folders.iter().map(move |it| it.join(program)));
    places.into_iter().find(|place| place.is_file())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_is_found_in_any_folder_of_applications() {
        let folder = tempfile::tempdir().unwrap();
        let program = folder.path().join("user/B.app/b");
        std::fs::create_dir_all(program.parent().unwrap()).unwrap();
        std::fs::write(&program, "").unwrap();
        let folders = ["system", "user"].map(|name| folder.path().join(name));
        assert_eq!(application(&folders, &["A.app/a", "B.app/b"]), Some(program));
        assert_eq!(application(&folders, &["B.app"]), None);
    }
}
