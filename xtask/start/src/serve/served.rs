//! The folder that is being served. Each finished site is laid over the one before.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::Result;

use crate::project::Project;
use crate::site;

/// What a page shows of the steps.
const SCRIPT: &str = include_str!("steps.js");

/// The page that names the other files of a site.
const PAGE: &str = "index.html";

#[derive(Clone)]
pub struct Served {
    pub folder: PathBuf,
}

impl Served {
    /// Each port has its own, so that a second server leaves the first alone.
    pub fn at(project: &Project, port: u16) -> Self {
        Self { folder: project.target.join("xtask").join(format!("served-{port}")) }
    }

    /// The same without any site, since the last one may be out of date.
    pub fn empty(project: &Project, port: u16) -> Result<Self> {
        let served = Self::at(project, port);
        site::remove(&served.folder)?;
        served.put("steps.js", SCRIPT)?;
        Ok(served)
    }

    /// Writes a file, which appears whole.
    pub fn put(&self, name: impl AsRef<Path>, contents: impl AsRef<[u8]>) -> Result<()> {
        let (draft, place) = (self.folder.join(".draft"), self.folder.join(name));
        fs::create_dir_all(place.parent().unwrap_or(&self.folder))?;
        fs::write(&draft, contents)?;
        Ok(fs::rename(draft, place)?)
    }

    /// Lays a site over the served one. The old programs stay, because open tabs start their workers from them. The
    /// pages come last. With the key of the step that has built it, the front page gets the script.
    pub fn overlay(&self, site: &Path, step: Option<&str>) -> Result<()> {
        let mut files = site::files(site)?;
        files.sort_by_key(|file| file.ends_with(PAGE));
        for file in &files {
            let name = file.strip_prefix(site)?;
            match step.filter(|_| name == Path::new(PAGE)) {
                Some(step) => {
                    let script = format!(
                        "<script src=\"steps.js\" data-step=\"{step}\" defer></script></head>"
                    );
                    self.put(name, fs::read_to_string(file)?.replacen("</head>", &script, 1))?;
                }
                None => self.put(name, fs::read(file)?)?,
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_overlay_replaces_the_page_and_keeps_the_programs_of_open_tabs() {
        let folder = tempfile::tempdir().unwrap();
        let served = Served { folder: folder.path().join("served") };
        let read = |file| fs::read_to_string(served.folder.join(file)).unwrap();
        for (name, step) in [("old", Some("first-labs")), ("new", None)] {
            let site = folder.path().join(name);
            fs::create_dir_all(site.join(name)).unwrap();
            for file in [PAGE, &format!("{name}/app.wasm")] {
                fs::write(site.join(file), format!("{name}</head>")).unwrap();
            }
            served.overlay(&site, step).unwrap();
            assert_eq!(read(PAGE).contains("data-step=\"first-labs\""), step.is_some());
        }
        assert_eq!(
            [PAGE, "new/app.wasm", "old/app.wasm"].map(read),
            ["new</head>", "new</head>", "old</head>"]
        );
    }
}
