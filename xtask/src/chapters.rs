//! The chapters' crates, and the labs in them.

use std::fs;

use anyhow::Result;

use crate::project::Project;

/// The folder of all chapters, below the workspace root.
pub const CHAPTERS: &str = "crates/chapters/";

/// The names of the chapters' folders, sorted.
pub fn names(project: &Project) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(project.root.join(CHAPTERS))? {
        let entry = entry?;
        if entry.path().is_dir() {
            names.push(entry.file_name().to_string_lossy().into_owned());
        }
    }
    names.sort();
    Ok(names)
}

/// The chapter and the top module that a file belongs to, by its path below the workspace root.
pub fn module_of(path: &str) -> Option<(&str, &str)> {
    let (chapter, rest) = path.strip_prefix(CHAPTERS)?.split_once("/src/")?;
    Some((chapter, rest.split(['/', '.']).next()?))
}

/// The chapter of the lab in this folder. A lab's folder has a card.
pub fn of_lab(project: &Project, folder: &str) -> Result<Option<String>> {
    let has_lab = |chapter: &String| {
        project.root.join(format!("{CHAPTERS}{chapter}/src/{folder}/card.rs")).exists()
    };
    Ok(names(project)?.into_iter().find(has_lab))
}

/// The slugs of a chapter's labs.
pub fn slugs(project: &Project, chapter: &str) -> Result<Vec<String>> {
    let mut slugs = Vec::new();
    for entry in fs::read_dir(project.root.join(format!("{CHAPTERS}{chapter}/src")))? {
        let entry = entry?;
        if entry.path().join("card.rs").exists() {
            slugs.push(entry.file_name().to_string_lossy().replace('_', "-"));
        }
    }
    Ok(slugs)
}
