//! A part of `build.rs`: turns a lab's `code.md` into a constant. CONTRIBUTING.md describes that file.
//!
//! Lines are named by their first words and not by numbers, so other edits of the source do not move them. The
//! source is formatted by rustfmt, so indentation tells where a statement ends.

use std::ops::Range;

/// What stands for omitted lines.
const GAP: &str = "// …";

const KEYWORDS: &str = "as break const continue else false fn for if impl in let loop match move mut pub return \
    self super true use while";

/// The expression of a `Code`. `read` gets a path from the root of the workspace.
pub fn code(
    slug: &str,
    markdown: &str,
    read: impl Fn(&str) -> Result<String, String>,
) -> Result<String, String> {
    let mut parts = markdown.split("\n## ");
    let text = paragraph(parts.next().unwrap_or_default());
    let (mut excerpts, mut number) = (String::new(), 0);
    for part in parts {
        let mut parts = part.split("\n### ");
        let head = parts.next().unwrap_or_default();
        let (title, path) = (heading(head), field(head, "File")?);
        let lines = cut(&read(path)?, head).map_err(|why| format!("{path}: {why}"))?;
        let mut html: Vec<_> = lines.iter().map(|line| highlight(line) + "\n").collect();
        let mut notes = String::new();
        for note in parts {
            number += 1;
            let at = statement(&lines, field(note, "Line")?)?.start;
            html[at] = format!("<mark data-note={number}>{}</mark>", html[at]);
            let (failure, text, scene) = (heading(note), paragraph(note), field(note, "Run")?);
            let step: u64 = field(note, "Step")?.parse().map_err(|_| "a step is a number")?;
            notes += &format!(
                "Note {{ number: {number}, text: {text:?}, failure: {failure:?}, scene: {scene:?}, step: {step} }},"
            );
        }
        let html = html.concat();
        excerpts += &format!(
            "Excerpt {{ title: {title:?}, path: {path:?}, html: {html:?}, notes: &[{notes}] }},"
        );
    }
    Ok(format!("Code {{ slug: {slug:?}, text: {text:?}, excerpts: &[{excerpts}] }}"))
}

fn heading(part: &str) -> &str {
    part.lines().next().unwrap_or_default()
}

fn paragraph(part: &str) -> String {
    let lines = part.lines().skip(1).filter(|line| !line.is_empty() && !line.starts_with("- "));
    lines.collect::<Vec<_>>().join(" ")
}

/// The values of the points `- Name: value`.
fn fields<'a>(part: &'a str, name: &str) -> impl Iterator<Item = &'a str> {
    let start = format!("- {name}: ");
    part.lines().filter_map(move |line| Some(line.strip_prefix(&start)?.trim_matches('`')))
}

fn field<'a>(part: &'a str, name: &str) -> Result<&'a str, String> {
    fields(part, name).next().ok_or_else(|| format!("“{}” needs `- {name}: …`", heading(part)))
}

/// The lines that an excerpt shows, without the source's comments.
fn cut(source: &str, excerpt: &str) -> Result<Vec<String>, String> {
    let source = source.lines().filter(|line| !line.trim_start().starts_with("//"));
    let source: Vec<_> = source.map(str::to_owned).collect();
    let (mut lines, mut end) = (Vec::new(), None);
    for start in fields(excerpt, "Show") {
        let range = statement(&source, start)?;
        if end.replace(range.end) != Some(range.start) {
            if !lines.is_empty() {
                lines.push(String::new());
            }
            if function(&source[range.start]).is_none() {
                let name = source[..range.start].iter().rev().find_map(|line| function(line));
                lines.extend(name.map(|name| format!("// In {name}():")));
            }
        }
        let depth = indent(&source[range.start]);
        let mut shown: Vec<_> =
            source[range].iter().map(|it| it.get(depth..).unwrap_or_default().to_owned()).collect();
        fold_parameters(&mut shown);
        lines.extend(shown);
    }
    for start in fields(excerpt, "Omit") {
        let range = statement(&lines, start)?;
        let gap = " ".repeat(indent(&lines[range.start])) + GAP;
        lines.splice(range, [gap]);
    }
    lines.dedup_by(|one, other| one == other && one.ends_with(GAP));
    Ok(lines)
}

/// The name of the function that begins in a line.
fn function(line: &str) -> Option<&str> {
    line.split_once("fn ")?.1.split(['(', '<']).next()
}

/// Writes `(…)` for a function's parameters, if each of them takes a line.
fn fold_parameters(lines: &mut Vec<String>) {
    if function(&lines[0]).is_some()
        && lines[0].ends_with('(')
        && let Some(last) = lines.iter().position(|line| line.starts_with(')'))
    {
        let folded = format!("{}…{}", lines[0], lines[last]);
        lines.splice(..=last, [folded]);
    }
}

/// The one function, statement or match arm that begins so.
fn statement(lines: &[String], start: &str) -> Result<Range<usize>, String> {
    let found: Vec<_> =
        (0..lines.len()).filter(|at| lines[*at].trim_start().starts_with(start)).collect();
    let [first] = found[..] else {
        return Err(format!("one line must begin with `{start}`, but {} do", found.len()));
    };
    let (depth, mut end) = (indent(&lines[first]), first + 1);
    for (at, line) in lines.iter().enumerate().skip(first + 1).filter(|it| !it.1.is_empty()) {
        let is_bracket = line.trim_start().starts_with(['{', '}', ')', ']']);
        if indent(line) < depth || (indent(line) == depth && !is_bracket) {
            break;
        }
        end = at + 1;
    }
    Ok(first..end)
}

fn indent(line: &str) -> usize {
    line.len() - line.trim_start().len()
}

/// A line of Rust as HTML.
fn highlight(mut rest: &str) -> String {
    let mut html = String::new();
    while !rest.is_empty() {
        let (length, class) = token(rest);
        let text = rest[..length].replace('&', "&amp;").replace('<', "&lt;");
        html += &match class {
            Some(class) => format!("<span class=rust-{class}>{text}</span>"),
            None => text,
        };
        rest = &rest[length..];
    }
    html
}

/// The length and the class of a text's first token.
fn token(text: &str) -> (usize, Option<&'static str>) {
    let word = text.split(|it: char| !it.is_alphanumeric() && it != '_').next().unwrap_or_default();
    match text.chars().next().unwrap_or_default() {
        '/' if text.starts_with("//") => (text.len(), Some("comment")),
        '"' => (text[1..].find('"').map_or(text.len(), |at| at + 2), Some("literal")),
        '0'..='9' => (word.len(), Some("literal")),
        'A'..='Z' => (word.len(), Some("type")),
        sign if word.is_empty() => (sign.len_utf8(), None),
        _ => (word.len(), KEYWORDS.split(' ').any(|it| it == word).then_some("keyword")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "impl A {
    fn put(
        item: u8,
    ) -> u8 {
        // Why.
        if a {
            b();
        } else {
            b();
        }
        log();

        item
    }

    fn get() {}
}";

    #[test]
    fn whole_statements_are_shown_and_each_gap_is_marked() {
        let excerpt = "- Show: `fn put`\n- Show: `fn get`\n- Omit: `if a`\n- Omit: `log`";
        let expected = "fn put(…) -> u8 {\n    // …\n\n    item\n}\n\nfn get() {}";
        assert_eq!(cut(SOURCE, excerpt).unwrap().join("\n"), expected);
        assert_eq!(cut(SOURCE, "- Show: `log`").unwrap(), ["// In put():", "log();"]);
    }

    #[test]
    fn a_note_needs_exactly_one_line_that_is_shown() {
        let with_line = |line: &str| {
            let excerpt =
                "# The code\n## Put\n- File: a\n- Show: fn put\n### Fails\n- Run: r\n- Step: 1";
            code("a", &format!("{excerpt}\n- Line: {line}"), |_| Ok(SOURCE.to_owned()))
        };
        assert!(with_line("log").unwrap().contains("<mark data-note=1>    log();"));
        assert!(with_line("b()").unwrap_err().ends_with("but 2 do"));
        assert!(with_line("fn get").unwrap_err().ends_with("but 0 do"));
    }

    #[test]
    fn a_line_is_escaped_and_only_whole_words_are_keywords() {
        assert_eq!(
            highlight("if if_a < &\"<if\""),
            "<span class=rust-keyword>if</span> if_a &lt; &amp;<span class=rust-literal>\"&lt;if\"</span>"
        );
    }
}
