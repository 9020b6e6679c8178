//! The list of a release's files, written into the service worker that keeps them. So another release is
//! another worker.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};
use serde_json::json;

use crate::lab_page::STILLS;
use crate::page;
use crate::site::short_digest;

/// The service worker, in the site.
const SCRIPT: &str = "coi.js";

/// Its line that stands for a site of which nothing is kept.
const NO_RELEASE: &str = "{ id: \"\", files: [], groups: {} }";

/// How the names of the files begin that the app does not need.
const NOT_KEPT: [&str; 5] = [".", SCRIPT, "preview", "sitemap.xml", STILLS];

/// How the names of the files begin that every lab needs, beside the front page.
const SHELL: [&str; 5] = ["app-", "style-", "worker.js", "favicon.svg", "manifest."];

/// Tells the worker the digest of each file, and which files the shell and each lab need.
pub fn list(site: &Path, labs: &BTreeMap<String, Vec<String>>) -> Result<()> {
    let mut digests = BTreeMap::new();
    gather(site, "", &mut digests)?;
    let files: Vec<(&String, &String)> = digests.iter().collect();
    let places = |is_in: &dyn Fn(&String) -> bool| -> Vec<usize> {
        (0..files.len()).filter(|&at| is_in(files[at].0)).collect()
    };
    let shell = places(&|file| file.is_empty() || SHELL.iter().any(|it| file.starts_with(it)));
    let mut groups = BTreeMap::from([("shell".to_owned(), shell)]);
    for (slug, needs) in labs {
        groups.insert(format!("lab/{slug}"), places(&|file| needs.contains(file)));
    }
    let id = short_digest(json!(files).to_string().as_bytes());
    let listed: Vec<_> = files.iter().map(|(file, digest)| entry(file, digest)).collect();
    let release = json!({ "id": id, "files": listed, "groups": groups });

    let script = site.join(SCRIPT);
    let text = fs::read_to_string(&script).with_context(|| format!("the site has no {SCRIPT}"))?;
    ensure!(text.contains(NO_RELEASE), "static/{SCRIPT} has no place for the release");
    Ok(fs::write(script, text.replacen(NO_RELEASE, &release.to_string(), 1))?)
}

/// A file as the worker lists it: with its digest, unless that stands before the ending of its name.
fn entry<'a>(file: &'a str, digest: &'a str) -> Vec<&'a str> {
    if file.rsplit(['-', '.']).nth(1) == Some(digest) { vec![file] } else { vec![file, digest] }
}

/// The digests of the files below a folder of the site, by their addresses. A page has that of its folder.
fn gather(site: &Path, folder: &str, digests: &mut BTreeMap<String, String>) -> Result<()> {
    for entry in fs::read_dir(site.join(folder))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let address = format!("{folder}{name}");
        if NOT_KEPT.iter().any(|it| address.starts_with(it)) {
            continue;
        }
        if entry.file_type()?.is_dir() {
            gather(site, &format!("{address}/"), digests)?;
        } else {
            let address = if name == page::FILE { folder.to_owned() } else { address };
            digests.insert(address, short_digest(&fs::read(entry.path())?));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn release(lesson: &str) -> serde_json::Value {
        let site = tempfile::tempdir().unwrap();
        fs::create_dir_all(site.path().join("lab/a")).unwrap();
        for file in [SCRIPT, "index.html", "app-1.js", "a-1.wasm", ".inputs", "preview.jpg"] {
            fs::write(site.path().join(file), NO_RELEASE).unwrap();
        }
        fs::write(site.path().join("lab/a/index.html"), lesson).unwrap();
        let labs = [("a".to_owned(), vec!["a-1.wasm".to_owned(), "lab/a/".to_owned()])];
        list(site.path(), &labs.into()).unwrap();
        serde_json::from_slice(&fs::read(site.path().join(SCRIPT)).unwrap()).unwrap()
    }

    #[test]
    fn the_worker_learns_which_files_each_lab_needs() {
        let release = release("one");
        let files = release["files"].as_array().unwrap();
        let names: Vec<_> = files.iter().map(|file| file[0].as_str().unwrap()).collect();
        assert_eq!(names, ["", "a-1.wasm", "app-1.js", "lab/a/"]);
        assert_eq!(release["groups"], json!({ "shell": [0, 2], "lab/a": [1, 3] }));
    }

    #[test]
    fn a_digest_is_listed_once() {
        assert_eq!(entry("page-lab-0a.wasm", "0a"), ["page-lab-0a.wasm"]);
        assert_eq!(entry("cards/saga-dark.webp", "0a"), ["cards/saga-dark.webp", "0a"]);
    }

    #[test]
    fn another_word_in_a_lesson_is_another_release() {
        assert_eq!(release("one")["id"], release("one")["id"]);
        assert_ne!(release("one")["id"], release("two")["id"]);
    }
}
