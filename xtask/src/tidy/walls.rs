//! The shell names no lab. That would tie the
//! page to what it happens to hold today; the list of labs is the only way from one to the other.

use super::{Breach, Source, judged, registry};

const SHELL: &str = "src/";

/// Code that picks a lab by its place in the list, or by the key of its text.
const BY_OTHER_MEANS: [&str; 5] =
    ["LABS[0", "LABS[LABS", "LABS.first(", "LABS.last(", "document == Some(\""];

/// Looks for a lab's slug in the shell, and for other means to pick one. The list has no path to a lab's code.
pub fn shell_names_no_lab(sources: &[Source]) -> Vec<Breach> {
    let slugs =
        Vec::from_iter(registry::folders(sources).filter_map(|it| registry::slug(sources, it)));
    let mut breaches = Vec::new();
    for source in sources.iter().filter(|source| is_code_below(SHELL, &source.path)) {
        let code = code(&source.text);
        for (at, _) in BY_OTHER_MEANS.iter().flat_map(|form| code.match_indices(form)) {
            breaches.push(Breach {
                path: source.path.clone(),
                line: line_of(&code, at),
                what: "the shell picks a lab; let that lab declare a role in `Card::roles`"
                    .to_owned(),
            });
        }
        for slug in &slugs {
            let mut lines = quoted(&code, slug);
            lines.extend(quoted(&code, &slug.replace('-', "_")));
            lines.sort_unstable();
            // A slug of one word has one spelling.
            lines.dedup();
            for line in lines {
                breaches.push(Breach {
                    path: source.path.clone(),
                    line,
                    what: format!("the shell names the lab `{slug}`; it takes labs from the list"),
                });
            }
        }
    }
    breaches
}

/// The names of the labs' folders.
pub fn folders(sources: &[Source]) -> Vec<&str> {
    registry::folders(sources).filter_map(|path| path.rsplit('/').next()).collect()
}

/// Whether a file is code that ships: a test may name the lab that it tries.
pub fn is_code_below(folder: &str, path: &str) -> bool {
    let is_test = path.ends_with("tests.rs") || path.contains("/tests/");
    path.starts_with(folder) && path.ends_with(".rs") && !is_test
}

/// The code that ships, its lines where they were.
pub fn code(text: &str) -> String {
    judged(text).map(|(_, line)| format!("{line}\n")).collect()
}

/// What a path goes on with: one name, or all that stands in the braces.
pub fn behind(rest: &str) -> &str {
    let mut depth = 0_u32;
    let end = rest.find(|c| {
        match c {
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        depth == 0 && !is_of_word(c)
    });
    &rest[..end.unwrap_or(rest.len())]
}

/// The lines at which a text consists of `name`, or holds it as a part of an address. The class and the type
/// of an element are words of HTML.
fn quoted(code: &str, name: &str) -> Vec<usize> {
    code.match_indices(name)
        .filter(|(at, _)| {
            let before = code[..*at].chars().next_back();
            let after = code[at + name.len()..].chars().next();
            matches!(before, Some('"' | '/')) && matches!(after, Some('"' | '/' | '?'))
        })
        .filter(|(at, _)| {
            !["class: \"", "\"type\": \""].iter().any(|key| code[..*at].ends_with(key))
        })
        .map(|(at, _)| line_of(code, at))
        .collect()
}

pub fn line_of(code: &str, at: usize) -> usize {
    code[..at].matches('\n').count() + 1
}

pub fn is_of_word(c: char) -> bool {
    c.is_alphanumeric() || c == '_'
}

#[cfg(test)]
mod tests {
    use super::super::source;
    use super::*;

    fn with_labs(path: &str, text: &str) -> Vec<Source> {
        let lab = |folder: &str| {
            let card = format!("slug: {:?}", folder.replace('_', "-"));
            source(&format!("crates/labs/a/src/{folder}/card.rs"), &card)
        };
        vec![lab("hash_ring"), lab("cdn"), lab("search"), source(path, text)]
    }

    #[test]
    fn a_lab_named_in_the_shell_is_found_by_place_and_by_slug() {
        for text in [
            "let own = &LABS[LABS.len() - 2..];",
            "let is_own = lab.document == Some(\"script\");",
            "let entry = labs::find(\"hash-ring\");",
            "let entry = labs::find(\"cdn\");",
            "let entry = labs::find(\"search\");",
            "let entry = labs::find(\"hash_ring\");",
            "let address = \"#/lab/cdn?seed=1\";",
        ] {
            let found = shell_names_no_lab(&with_labs("src/gallery.rs", &format!("\n{text}\n")));
            assert_eq!(found.len(), 1, "{text}");
            assert!(found[0].line > 1, "{text}");
        }
    }

    #[test]
    fn the_list_words_that_only_sound_alike_and_tests_are_allowed() {
        for text in [
            "use labs::{Entry, LABS};",
            "use labs::search::Job;",
            "tag!(input, class: \"cdn\", \"type\": \"search\")",
            "let cdn = labs::find(slug);",
            "let hash_ring_like = labs::cdns();",
            "// The slug is \"hash-ring\".",
            "#[cfg(test)]\nmod tests {\n    const LAB: &str = \"cdn\";\n}",
        ] {
            assert_eq!(shell_names_no_lab(&with_labs("src/gallery.rs", text)), [], "{text}");
        }
        let text = "let entry = labs::find(\"cdn\");";
        for path in
            ["src/worker/search/tests.rs", "tests/browser/page.rs", "crates/cli/src/main.rs"]
        {
            assert_eq!(shell_names_no_lab(&with_labs(path, text)), [], "{path}");
        }
    }
}
