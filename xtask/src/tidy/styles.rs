//! Style sheets use nothing that Safari 16.4 would drop. The versions are from MDN's compatibility data.

use super::{Breach, Source, numbered};

pub fn check(sources: &[Source]) -> Vec<Breach> {
    let mut breaches = Vec::new();
    for Source { path, text } in
        sources.iter().filter(|it| it.path.rsplit('.').next() == Some("css"))
    {
        let mut before = "";
        for (line, text) in numbered(text) {
            let what = complaint(before, text.split("/*").next().unwrap_or_default());
            breaches.extend(what.map(|what| Breach {
                path: path.clone(),
                line,
                what: what.into(),
            }));
            before = text;
        }
    }
    breaches
}

fn complaint(before: &str, line: &str) -> Option<&'static str> {
    let decoration = line.split("text-decoration: ").nth(1).and_then(|rest| rest.split(';').next());
    let has_prefix = [before, line].iter().any(|line| line.contains("-webkit-user-select"));
    let has_plain_content = [before, line].concat().matches("content: ").count() > 1;
    [
        (
            line.contains("\" / \"") && !has_plain_content,
            "`content` with an alternative text needs Safari 17.4: write it once without, before it",
        ),
        (
            line.contains("light-dark("),
            "`light-dark()` needs Safari 17.5: write `var(--light, a) var(--dark, b)`",
        ),
        (
            line.trim_start().starts_with('&'),
            "nested rules need Safari 16.5: write the whole selector",
        ),
        (
            line.contains(" user-select:") && !has_prefix,
            "Safari needs `-webkit-user-select` before it",
        ),
        (
            decoration.is_some_and(|value| value.contains(' ')),
            "`text-decoration` with several values needs Safari 26.2: set style and colour apart",
        ),
        (
            line.contains(":popover-open") && !line.contains("[data-open]"),
            "popovers need Safari 17: write `:is(:popover-open, [data-open])`",
        ),
    ]
    .into_iter()
    .find_map(|(is_found, what)| is_found.then_some(what))
}

#[cfg(test)]
mod tests {
    use super::super::source;
    use super::*;

    #[test]
    fn each_newer_form_is_found_and_its_replacement_is_not() {
        for (newer, older) in [
            (
                "a { color: light-dark(red, tan); }",
                "a { color: var(--light, red) var(--dark, tan); }",
            ),
            ("  content: \"a\" / \"\";", "  content: \"a\";\n  content: \"a\" / \"\";"),
            ("  &:hover {", "a:hover {"),
            ("  user-select: none;", "  -webkit-user-select: none;\n  user-select: none;"),
            (
                "a { text-decoration: underline wavy; }",
                "a { text-decoration: underline; color: red; }",
            ),
            ("a:popover-open {", "a:is(:popover-open, [data-open]) {"),
        ] {
            assert_eq!(check(&[source("a.css", newer)]).len(), 1, "{newer}");
            assert_eq!(check(&[source("a.css", older)]), [], "{older}");
        }
    }
}
