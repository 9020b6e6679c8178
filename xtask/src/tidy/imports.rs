//! Who imports whom among the modules of the kit, of each chapter and of the whiteboard. Between crates, cargo
//! allows no circle.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::walls::{behind, code, folders, is_code_below, is_of_word, line_of};
use super::{Breach, Source, numbered};
use crate::chapters::{CHAPTERS, module_of};

/// The source of the kit.
const KIT: &str = "crates/kit/lab_kit/src/";

/// The whiteboard's top folders, each with the path by which its files name it.
const WHITEBOARD: [(&str, &str); 9] = [
    ("crates/design/file/src/", "crate::"),
    ("crates/design/interview/src/", "crate::"),
    ("crates/design/size/src/", "crate::"),
    ("crates/design/review/src/", "crate::"),
    ("crates/design/design_sim/src/", "crate::"),
    ("crates/design/import/src/", "crate::"),
    ("crates/labs/whiteboard/src/whiteboard/", "crate::whiteboard::"),
    ("crates/design_ui/board/src/", "crate::"),
    ("crates/design/on_call/src/", "crate::"),
];

/// The kit's folders by job. Each part of one counts as a module.
const JOBS: [&str; 5] = ["check", "lab", "measure", "view", "web"];

/// The lab whose subject is other labs: it runs their models side by side.
const RACE: &str = "commit_protocols";

/// These count as the module `entry`. An entry holds the others, and they are used through the entry.
const OF_ENTRY: [&str; 5] = ["declaration", "fix", "guide", "lab_view", "play"];

/// A crate's root.
const ROOT: &str = "lib";

/// For each module those that it imports, with the first file and line that does.
type Imports = BTreeMap<String, BTreeMap<String, (String, usize)>>;

/// Looks for what uses a lab as a library, by an import or by the path of a file.
pub fn into_labs(sources: &[Source]) -> Vec<Breach> {
    let labs = folders(sources);
    let breach = |path, line, lab: &str| {
        let what = format!("this reaches into the lab `{lab}`; share it in crates/algorithms");
        Breach { path, line, what }
    };
    let others = all_imports(sources).flatten().filter(|(from, _)| from != RACE && from != ROOT);
    let used = others.flat_map(|(_, used)| used).filter(|(to, _)| labs.contains(&to.as_str()));
    let mut breaches: Vec<_> = used.map(|(lab, (path, line))| breach(path, line, &lab)).collect();
    for source in sources {
        for (line, text) in
            numbered(&source.text).filter(|(_, text)| text.trim().starts_with("#[path"))
        {
            let lab = text.split(['/', '"']).find(|part| labs.contains(part));
            breaches.extend(lab.map(|lab| breach(source.path.clone(), line, lab)));
        }
    }
    breaches
}

/// Looks for modules that import themselves by way of others.
pub fn circles(sources: &[Source]) -> Vec<Breach> {
    let within = |imports: Imports| {
        let breach = |way: Vec<&str>| {
            let (path, line) = imports[way[0]][way[1]].clone();
            Breach { path, line, what: format!("imports go in a circle: {}", way.join(" → ")) }
        };
        imports.keys().filter_map(|start| circle(start, &imports)).map(breach).collect::<Vec<_>>()
    };
    let whiteboard =
        WHITEBOARD.map(|(folder, path)| imports(&as_crate(sources, folder, path), folder));
    all_imports(sources).chain(whiteboard).flat_map(within).collect()
}

/// The files of a folder, with `crate::` for each path to that folder.
fn as_crate(sources: &[Source], folder: &str, path: &str) -> Vec<Source> {
    let rewrite = |source: &Source| {
        let module = source.path.strip_prefix(folder)?.trim_end_matches("/mod.rs");
        let upwards = "super::".repeat(module.split('/').count());
        let text = source.text.replace(path, "crate::").replace(&upwards, "crate::");
        // The code goes on after the name of a file of tests.
        Some(Source {
            path: source.path.clone(),
            text: text.replace("#[cfg(test)]\nmod tests;", "\n"),
        })
    };
    sources.iter().filter_map(rewrite).collect()
}

/// The shortest way from a module back to it.
fn circle<'a>(start: &'a str, imports: &'a Imports) -> Option<Vec<&'a str>> {
    let (mut ways, mut seen) = (VecDeque::from([vec![start]]), Vec::new());
    while let Some(way) = ways.pop_front() {
        for next in imports.get(*way.last()?).into_iter().flat_map(BTreeMap::keys) {
            let longer = [&way[..], &[next]].concat();
            if next == start {
                return Some(longer);
            }
            if !seen.contains(&next) {
                seen.push(next);
                ways.push_back(longer);
            }
        }
    }
    None
}

/// The imports within the kit, and within each chapter.
fn all_imports(sources: &[Source]) -> impl Iterator<Item = Imports> {
    let chapters = sources.iter().filter_map(|source| module_of(&source.path));
    let crates: BTreeSet<_> = chapters.map(|(name, _)| format!("{CHAPTERS}{name}/src/")).collect();
    crates.into_iter().chain([KIT.to_owned()]).map(|folder| imports(sources, &folder))
}

fn imports(sources: &[Source], folder: &str) -> Imports {
    let flat = |text: &str, before: &str, after: &str| {
        let jobs = JOBS.iter().filter(|_| folder == KIT);
        jobs.fold(text.to_owned(), |text, job| text.replace(&[before, job, after].concat(), before))
    };
    let files = sources.iter().filter(|source| is_code_below(folder, &source.path));
    let files: Vec<_> = files
        .map(|file| {
            let module = behind(&flat(&file.path, folder, "/")[folder.len()..]).to_owned();
            (module, &file.path, flat(&flat(&code(&file.text), "crate::", "::"), "use ", "::"))
        })
        .collect();
    // The module of each name in the crate's root.
    let mut homes: BTreeMap<&str, &str> = files.iter().map(|(it, ..)| (&**it, &**it)).collect();
    for (_, _, code) in files.iter().filter(|(module, ..)| module == ROOT) {
        let uses = code.split("pub use ").skip(1);
        for (home, rest) in uses.filter_map(|rest| rest.split(';').next()?.split_once("::")) {
            homes.extend(names(rest).map(|name| (name, home)));
        }
    }
    let unit = |name: &str| if OF_ENTRY.contains(&name) { "entry" } else { name }.to_owned();
    let mut imports = Imports::new();
    for (module, path, code) in &files {
        let from = unit(module);
        // What a macro names is imported where the macro is used.
        for (at, root) in
            code.match_indices("crate::").filter(|(at, _)| !code[..*at].ends_with('$'))
        {
            let used = names(&code[at + root.len()..]).filter_map(|name| homes.get(name));
            for to in used.map(|home| unit(home)).filter(|to| *to != from) {
                let place = ((*path).clone(), line_of(code, at));
                imports.entry(from.clone()).or_default().entry(to).or_insert(place);
            }
        }
    }
    imports
}

/// The names with which a path goes on: `a` of `a::b`, and `a` and `d` of `{a::{b, c}, d}`.
fn names(rest: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    let paths = behind(rest).split(move |c| {
        depth += i32::from(c == '{') - i32::from(c == '}');
        c == ',' && depth == 1
    });
    paths.filter_map(|path| path.split(|c| !is_of_word(c)).find(|word| !word.is_empty()))
}

#[cfg(test)]
mod tests {
    use super::super::source;
    use super::*;

    fn with(path: &str, text: &str) -> Vec<Source> {
        let files = [
            ("cdn/card.rs", "use crate::{cdn::view, socket};"),
            ("chat/card.rs", ""),
            (path, text),
        ];
        files.map(|(path, text)| source(&format!("{CHAPTERS}a/src/{path}"), text)).into()
    }

    #[test]
    fn a_lab_that_is_used_as_a_library_is_found() {
        for (path, text, found) in [
            ("chat/model.rs", "use crate::cdn::policy;", 1),
            ("socket/mod.rs", "use crate::{\n    lab::{Card, Entry},\n    cdn::policy,\n};", 1),
            ("chat/tests.rs", "#[path = \"../cdn/policy.rs\"]", 1),
            ("chat/tests.rs", "use crate::cdn::Cdn;", 0),
            ("chat/model.rs", "use crate::{lab::{a, cdn}}; // crate::cdn", 0),
        ] {
            assert_eq!(into_labs(&with(path, text)).len(), found, "{text}");
        }
    }

    #[test]
    fn a_circle_in_the_whiteboard_is_found_by_either_path() {
        for (folder, path) in WHITEBOARD {
            let found = |file: &str, text: &str| {
                let first = source(&format!("{folder}a/deep.rs"), &format!("use {path}b::B;"));
                circles(&[first, source(&format!("{folder}{file}"), text)]).len()
            };
            assert_eq!(found("b/mod.rs", "#[cfg(test)]\nmod tests;\nuse super::a;"), 2);
            assert_eq!(found("b/deep.rs", "use super::super::a;"), 2);
            assert_eq!(found("b/deep.rs", "use super::a;"), 0);
        }
    }

    #[test]
    fn a_circle_is_found_through_names_in_the_root() {
        let kit = |grid| {
            let files = [
                ("lib.rs", "pub use lab::entry::{Entry, Listed};"),
                ("lab/entry.rs", "use crate::check::grid::Grid;"),
                ("check/scope.rs", "use crate::Entry;"),
                ("check/grid.rs", grid),
            ];
            circles(&files.map(|(path, text)| source(&format!("{KIT}{path}"), text)))
        };
        assert!(kit("use crate::check::scope;")[0].what.ends_with("entry → grid → scope → entry"));
        assert_eq!(kit(""), []);
        let found = circles(&with("socket/mod.rs", "use crate::cdn::Cdn;"));
        assert!(found[0].what.ends_with("cdn → socket → cdn"));
    }
}
