//! Where a link of the Markdown leads on the site.

use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::Path;

use anyhow::{Context, Result};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use flate2::Compression;
use flate2::write::DeflateEncoder;

use super::FOLDER;
use super::contents::position;

/// How the Markdown names the site, for a reader of the repository.
const LOCAL_SITE: &str = "http://127.0.0.1:3000/";

pub enum Target {
    Address(String),
    /// A path in a repository whose address is unknown.
    Source(String),
}

pub struct Links<'a> {
    root: &'a Path,
    /// The address of the repository's files.
    source: Option<String>,
    /// The files that the manual brings along: the name of each, and its path in the repository.
    files: BTreeMap<String, String>,
}

impl<'a> Links<'a> {
    pub fn new(root: &'a Path, source: Option<String>) -> Self {
        Self { root, source, files: BTreeMap::new() }
    }

    pub fn target(&mut self, link: &str) -> Target {
        if let Some(route) = link.strip_prefix(LOCAL_SITE) {
            return Target::Address(format!("../{route}"));
        }
        let (file, anchor) = link.split_at(link.find('#').unwrap_or(link.len()));
        if file.is_empty() || file.contains(':') {
            return Target::Address(link.to_owned());
        }
        let path = in_repository(file);
        let page = path.strip_prefix(FOLDER).and_then(|it| it.strip_suffix(".md"));
        if let Some(name) = page.filter(|name| position(name).is_some()) {
            return Target::Address(format!("{name}.html{anchor}"));
        }
        // Users copy these. With this ending, every host has a browser show them.
        let is_for_users = path.starts_with("examples/") || path.starts_with("static/");
        if is_for_users && self.root.join(&path).is_file() {
            return Target::Address(self.bring(file, ".txt"));
        }
        match &self.source {
            Some(source) => Target::Address(format!("{source}{path}{anchor}")),
            None => Target::Source(path),
        }
    }

    /// Makes a linked file part of the manual, and returns its address there.
    pub fn bring(&mut self, link: &str, ending: &str) -> String {
        let path = in_repository(link);
        let name = path.trim_start_matches(FOLDER).replace('/', "-") + ending;
        self.files.insert(name.clone(), path);
        name
    }

    pub fn copy_files(&self, folder: &Path) -> Result<()> {
        for (name, path) in &self.files {
            fs::copy(self.root.join(path), folder.join(name))
                .with_context(|| format!("could not copy {path}, which the manual names"))?;
        }
        Ok(())
    }
}

fn in_repository(link: &str) -> String {
    let link = link.trim_start_matches("./");
    link.strip_prefix("../").map_or_else(|| [FOLDER, link].concat(), str::to_owned)
}

/// The address of a design on the board. `lab_kit::document` unpacks it.
pub fn board(design: &str) -> Result<String> {
    let mut packed = DeflateEncoder::new(Vec::new(), Compression::best());
    packed.write_all(design.as_bytes())?;
    Ok(format!("../#/board?design={}", URL_SAFE_NO_PAD.encode(packed.finish()?)))
}
