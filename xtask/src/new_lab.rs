//! `cargo xtask new-lab <slug> <chapter>`: a folder that is a working lab, and its two lines in its chapter.

use std::fs;

use anyhow::{Context, Result, bail};

use crate::chapters::{self, CHAPTERS};
use crate::project::Project;
use crate::run;

/// The lab that is copied, below the workspace root. Its slug is `my-lab`.
const TEMPLATE: &str = "crates/kit/template/src/my_lab";

/// The sketch of its card, and the folder of all sketches.
const SKETCH: &str = "crates/kit/template/card.svg";
const SKETCHES: &str = "static/cards";

/// The search words of the template.
const WORDS: &str = "acknowledgement timeout idempotent at least once exactly once";
/// What keeps a lab out of the first page of `cargo run`, in a chapter that has a part in that page.
const LATER: &str = "#[cfg(feature = \"all-labs\")]\n";

/// Makes the lab, with its opening run as its first golden trace, and adds it to the generated lists.
pub fn new_lab(project: &Project, slug: &str, chapter: Option<&str>) -> Result<()> {
    let names = Names::of(slug)?;
    let chapters = chapters::names(project)?;
    let Some(chapter) = chapter.filter(|chapter| chapters.iter().any(|it| it == chapter)) else {
        bail!("name the lab's chapter after its slug: one of {}", chapters.join(", "));
    };
    if let Some(other) = chapters::find(project, slug)? {
        bail!("the chapter {} has a lab `{slug}` already", other.chapter);
    }
    let source = project.root.join(CHAPTERS).join(chapter).join("src");
    let (folder, list) = (source.join(&names.folder), source.join("lib.rs"));
    let listed = listed(&fs::read_to_string(&list)?, &names)?;
    fs::create_dir(&folder).with_context(|| format!("could not create {}", folder.display()))?;
    for file in fs::read_dir(project.root.join(TEMPLATE))? {
        let file = file?;
        fs::write(folder.join(file.file_name()), names.fill(&fs::read_to_string(file.path())?))?;
    }
    fs::write(&list, listed)?;
    fs::copy(project.root.join(SKETCH), project.root.join(SKETCHES).join(format!("{slug}.svg")))?;
    run::run(project.cargo().args(["fmt", "--package", &format!("labs_{chapter}")]))?;
    for tests in [["golden", ""], ["labs", "golden_"], ["labs", "minutes_match"]] {
        let mut cargo = crate::test::lab_tests(project, chapter);
        cargo.arg("--test").args(tests).env("LAB", slug).env(crate::test::update::VARIABLE, "1");
        run::run(&mut cargo)?;
    }
    println!("Created {}, and the card's sketch {SKETCHES}/{slug}.svg.", folder.display());
    println!("Add its row to docs/labs.md, then try `cargo xtask test lab {slug}`.");
    Ok(())
}

/// The names of a lab, all made from its slug.
#[derive(Debug, PartialEq, Eq)]
struct Names {
    /// In kebab-case, for links and the command line.
    slug: String,
    /// In snake_case, for the folder.
    folder: String,
    /// In UpperCamelCase, for the model's type.
    name: String,
    /// As a heading.
    title: String,
}

impl Names {
    fn of(slug: &str) -> Result<Self> {
        let words: Vec<&str> = slug.split('-').collect();
        let is_word = |word: &&str| {
            word.starts_with(|first: char| first.is_ascii_lowercase())
                && word.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit())
        };
        if !words.iter().all(is_word) {
            bail!(
                "`{slug}` cannot name a lab: use words of lower-case letters and digits, each \
                 beginning with a letter, joined by hyphens, such as `hash-ring`"
            );
        }
        let folder = words.join("_");
        if RESERVED.contains(&folder.as_str()) {
            bail!("`{slug}` has a meaning in Rust or in a chapter; choose another name");
        }
        Ok(Self {
            slug: slug.to_owned(),
            folder,
            name: words.iter().map(|word| capitalised(word)).collect(),
            title: capitalised(&words.join(" ")),
        })
    }

    fn fill(&self, template: &str) -> String {
        template
            .replace("my-lab", &self.slug)
            .replace("MyLab", &self.name)
            .replace("my_lab", &self.folder)
            .replace("My lab", &self.title)
            // The lesson links to other labs, and the copy stands among the chapters.
            .replace("(../../../../labs/", "(../../../")
    }
}

/// One-word slugs that could not be the name of a module in a chapter.
const RESERVED: [&str; 38] = [
    "abstract", "as", "async", "await", "become", "box", "break", "const", "continue", "crate",
    "do", "dyn", "else", "enum", "extern", "false", "final", "fn", "for", "gen", "if", "impl",
    "in", "kernel", "let", "loop", "macro", "match", "mod", "move", "pub", "ref", "self", "static",
    "super", "trait", "type", "use",
];

fn capitalised(word: &str) -> String {
    let mut letters = word.chars();
    letters.next().map(|first| first.to_ascii_uppercase()).into_iter().chain(letters).collect()
}

/// A chapter's root with the lab's two lines: its private module, and its entry as the last.
fn listed(root: &str, names: &Names) -> Result<String> {
    let root = root.replace("\r\n", "\n");
    let (modules, list) =
        root.split_once("\nlab_kit::chapter!").context("the chapter has no `lab_kit::chapter!`")?;
    let (entries, end) = list.rsplit_once("    ],\n").context("the chapter's list has no end")?;
    let Names { folder, name, .. } = names;
    let later = if entries.contains(LATER) { LATER } else { "" };
    let entry = format!("{later}{folder}::{name} => \"{WORDS}\",");
    let entry = String::from_iter(entry.lines().map(|line| {
        format!(
            "        {line}
"
        )
    }));
    Ok(format!(
        "{modules}{later}mod {folder};

lab_kit::chapter!{entries}{entry}    ],
{end}"
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_names_come_from_the_slug() {
        let names = Names::of("two-phase-commit").unwrap();
        assert_eq!(names.folder, "two_phase_commit");
        assert_eq!(names.name, "TwoPhaseCommit");
        assert_eq!(names.title, "Two phase commit");
    }

    #[test]
    fn what_is_no_slug_is_refused() {
        let error = |slug| Names::of(slug).unwrap_err().to_string();
        for slug in ["", "Hash-ring", "hash_ring", "-ring", "ring-", "a--b", "2pc", "é"] {
            assert!(error(slug).starts_with(&format!("`{slug}` cannot name a lab")), "{slug}");
        }
        assert!(error("loop").starts_with("`loop` has a meaning in Rust"));
    }

    #[test]
    fn the_chapter_gets_a_module_and_an_entry() {
        let root = include_str!("../../crates/kit/template/src/lib.rs");
        let listed = listed(root, &Names::of("bloom-filter").unwrap()).unwrap();
        assert!(listed.contains("mod my_lab;\nmod bloom_filter;\n\nlab_kit::chapter! {"));
        let entry = format!(
            "\"{WORDS}\",
        bloom_filter::BloomFilter => \"{WORDS}\",
"
        );
        assert!(
            listed.ends_with(
                &(entry
                    + "    ],
}
")
            ),
            "{listed}"
        );
    }

    #[test]
    fn the_first_page_does_not_wait_for_a_new_lab() {
        let root = include_str!("../../crates/labs/network/src/lib.rs");
        let listed = listed(root, &Names::of("dns").unwrap()).unwrap();
        assert!(listed.contains(&format!(
            "{LATER}mod dns;
"
        )));
        assert!(listed.contains(&format!("        {LATER}        dns::Dns => ")));
    }

    #[test]
    fn a_list_of_another_shape_is_an_error() {
        let error = |root| listed(root, &Names::of("cdn").unwrap()).unwrap_err().to_string();
        assert_eq!(error("pub mod lab;\n"), "the chapter has no `lab_kit::chapter!`");
        assert_eq!(error("mod lab;\nlab_kit::chapter! {}\n"), "the chapter's list has no end");
    }

    #[test]
    fn the_copy_reads_its_own_lesson_and_its_link_leads_to_a_lab() {
        let (root, names) = (Project::locate().unwrap().root, Names::of("my-queue").unwrap());
        let copy = |file| names.fill(&fs::read_to_string(root.join(TEMPLATE).join(file)).unwrap());
        assert!(copy("mod.rs").contains("include_lesson!(\"src/my_queue/lesson.md\")"));
        let lesson = copy("lesson.md");
        assert!(lesson.starts_with("# My queue"));
        let link = lesson.split(['(', ')']).find(|part| part.ends_with("/lesson.md")).unwrap();
        assert!(root.join(CHAPTERS).join("storage/src/merkle").join(link).is_file(), "{link}");
    }

    #[test]
    fn no_name_of_the_template_is_left() {
        let names = Names::of("cdn").unwrap();
        for file in fs::read_dir(Project::locate().unwrap().root.join(TEMPLATE)).unwrap() {
            let filled = names.fill(&fs::read_to_string(file.unwrap().path()).unwrap());
            assert!(!filled.to_lowercase().replace([' ', '-', '_'], "").contains("mylab"));
        }
    }
}
