//! The workspace means the same on every machine: it names no folder of one of them, and leaves
//! the choice of package registry to the tools' own settings. Both are known by their form.

use std::env;

use super::{Breach, Source, numbered};

/// Words of the settings with which a package manager is given an address.
const SETTINGS: [&str; 7] =
    ["registry", "resolved", "index", "index-url", "extra-index-url", "channel", "deb"];

/// How the files of packages end.
const PACKAGES: [&str; 5] = [".crate", ".tgz", ".whl", ".deb", ".conda"];

/// Looks through every text file but this one, whose tests are examples.
pub fn check(sources: &[Source]) -> Vec<Breach> {
    let folders = env::home_dir().into_iter().chain([env::temp_dir()]);
    let folders = folders.filter(|folder| folder.parent().is_some());
    let local: Vec<_> =
        folders.map(|folder| with_slashes(&folder.join("").display().to_string())).collect();
    let mut breaches = Vec::new();
    for source in sources.iter().filter(|source| !source.path.ends_with("tidy/machines.rs")) {
        for (line, text) in numbered(&source.text).filter(|(_, text)| text.contains(['/', '\\'])) {
            let what = complaint(text, &local);
            breaches.extend(what.map(|what| Breach { path: source.path.clone(), line, what }));
        }
    }
    breaches
}

fn with_slashes(path: &str) -> String {
    path.replace('\\', "/")
}

fn complaint(text: &str, local: &[String]) -> Option<String> {
    let words = text.split([' ', '\t', '"', '\'', '`', '(', '=', ',']);
    let mut before = "";
    for word in words.filter(|word| !matches!(*word, "" | ":")) {
        if is_registry(before, word) {
            return Some(format!("`{word}` is the address of a package registry"));
        }
        let path = word.trim_start_matches("file://");
        if is_personal_path(path) || local.iter().any(|it| with_slashes(path).starts_with(it)) {
            return Some(format!("`{word}` is a folder of one machine"));
        }
        before = word;
    }
    None
}

/// Whether a word is the address of a package or an index, or the value of a setting for one.
fn is_registry(before: &str, word: &str) -> bool {
    word.split_once("://").is_some_and(|(scheme, rest)| {
        scheme.starts_with("sparse+")
            || SETTINGS.contains(&before.trim_matches(['-', ':']))
            || rest.split_once('.').is_some_and(|(label, _)| SETTINGS.contains(&label))
            || PACKAGES.iter().any(|end| rest.ends_with(end))
    })
}

/// Whether a word is an absolute path into a checkout, or to a user's hidden folder.
fn is_personal_path(word: &str) -> bool {
    let is_name = |text: &str| text.starts_with(char::is_alphabetic);
    let Some((folders, _)) = word
        .strip_prefix('/')
        .filter(|path| is_name(path))
        .map(|path| path.rsplit_once('/').unwrap_or_default())
    else {
        return false;
    };
    let is_personal = |folder: &str| {
        matches!(folder, "crates" | "target" | "node_modules")
            || folder.strip_prefix('.').is_some_and(is_name)
    };
    folders.split('/').skip(2).any(is_personal)
}

#[cfg(test)]
mod tests {
    use super::super::source;
    use super::*;

    #[test]
    fn folders_and_registries_are_found_by_their_form() {
        for text in [
            &format!("see {}", env::temp_dir().join("notes").display()),
            "at /any/checkout/crates/kernel/src/lib.rs",
            "path = \"/any/user/.cache/tool\"",
            "\"resolved\": \"https://a.example/left-pad\",",
            "source = \"sparse+https://a.example/\"",
            "pip install --index-url=https://a.example/simple",
            "curl https://a.example/tool-1.0.tgz",
            "from https://registry.example/",
        ] {
            let breaches = check(&[source("a.toml", &format!("first\n{text}\n"))]);
            assert_eq!(Vec::from_iter(breaches.iter().map(|breach| breach.line)), [2], "{text}");
        }
    }

    #[test]
    fn routes_system_files_and_sources_are_allowed() {
        let text =
            "GET /users/17 /usr/bin/env ../crates/kernel/ ~/.cache/a https://a.example/target/b";
        assert_eq!(check(&[source("a.md", text)]), []);
    }
}
