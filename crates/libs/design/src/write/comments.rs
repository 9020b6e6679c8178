//! Carries the comments of a file over to its next version. A comment belongs to the key or step on its line, or else
//! to the next one.
//!
//! The reader's parser knows all positions already. `toml_edit` would add 53 KB of gzip to the page.

use crate::read::normalized;
use crate::read::syntax::{self, Entry};
use crate::schema::{BYTES_MAX, Design};

/// A key or an item of the old file.
struct Anchor {
    offset: usize,
    /// Its offset in the new file, or else the name that it had.
    target: Result<usize, String>,
}

/// The new version of each old entry. If as many are gone as have come, they were renamed or edited.
fn partners<'a>(
    old: &[Entry<'_>],
    mut new: Vec<Entry<'a>>,
    has_free_names: bool,
) -> Vec<Option<Entry<'a>>> {
    let mut namesake = |old: &Entry<'_>| {
        let at = new.iter().position(|new| new.key.eq_ignore_ascii_case(old.key))?;
        Some(new.remove(at))
    };
    let mut partners: Vec<_> = old.iter().map(&mut namesake).collect();
    let lone: Vec<_> = partners.iter_mut().filter(|partner| partner.is_none()).collect();
    if has_free_names && lone.len() == new.len() {
        lone.into_iter().zip(new).for_each(|(partner, new)| *partner = Some(new));
    }
    partners
}

/// Adds the anchors below an entry, which has the `path` and goes to `target`.
fn collect(
    old: Entry<'_>,
    new: Option<Entry<'_>>,
    path: &[&str],
    target: &Result<usize, String>,
    anchors: &mut Vec<Anchor>,
) {
    let children = old.children();
    let has_free_names = !matches!(path, [] | ["run" | "prevent" | "case"]);
    let partners =
        partners(&children, new.map(Entry::children).unwrap_or_default(), has_free_names);
    for (child, partner) in children.into_iter().zip(partners) {
        // A setting or a step that is gone leaves its comment to its owner.
        let has_owner = path.len() > 1 && !matches!(path, ["endpoints" | "places", _]);
        let path = [path, &[child.key]].concat();
        let target = match partner {
            Some(partner) => Ok(partner.offset),
            None if has_owner => target.clone(),
            None => Err(path.join(".").replace(char::is_control, " ")),
        };
        anchors.push(Anchor { offset: child.offset, target: target.clone() });
        collect(child, partner, &path, &target, anchors);
    }
}

fn line_start(text: &str, offset: usize) -> usize {
    text[..offset].rfind('\n').map_or(0, |end| end + 1)
}

/// The anchor of the line at an offset, or of the next line that has one. Of a dotted key, the last part counts.
fn anchor_from<'a>(anchors: &'a [Anchor], text: &str, offset: usize) -> Option<&'a Anchor> {
    let rest = &anchors[anchors.partition_point(|anchor| anchor.offset < offset)..];
    let first = rest.first()?.offset;
    rest.iter().take_while(|next| !text[first..next.offset].contains(['=', ',', '\n'])).last()
}

fn with_comments(old: &str, new: &str) -> Option<String> {
    let comments = Some(syntax::comments(old)).filter(|comments| !comments.is_empty())?;
    let (before, after) = (syntax::parse(old).ok()?, syntax::parse(new).ok()?);
    let mut anchors = Vec::new();
    collect(Entry::root(old, &before), Some(Entry::root(new, &after)), &[], &Ok(0), &mut anchors);
    let anchors = kernel::order::sorted(anchors, |anchor| (anchor.offset as u64, 0));
    let mut insertions = Vec::new();
    for (offset, comment) in comments {
        let is_trailing = !old[line_start(old, offset)..offset].trim().is_empty();
        let previous = anchors[..anchors.partition_point(|anchor| anchor.offset < offset)].last();
        let from =
            previous.filter(|_| is_trailing).map_or(offset, |key| line_start(old, key.offset));
        insertions.push(match anchor_from(&anchors, old, from).map(|anchor| &anchor.target) {
            None => (new.len(), format!("{comment}\n")),
            Some(Err(name)) => (new.len(), format!("# {name}:{}\n", &comment[1..])),
            Some(Ok(target)) => {
                let start = line_start(new, *target);
                let line = new[start..].lines().next()?;
                if is_trailing && !line.ends_with(r#"""""#) {
                    (start + line.len(), format!(" {comment}"))
                } else {
                    (start, format!("{}{comment}\n", &line[..line.len() - line.trim_start().len()]))
                }
            }
        });
    }
    let (mut text, mut copied) = (String::new(), 0);
    for (offset, comment) in kernel::order::sorted(insertions, |(offset, _)| (*offset as u64, 0)) {
        text.extend([&new[copied..offset], &comment]);
        copied = offset;
    }
    Some(text + &new[copied..])
}

impl Design {
    /// The text of its file, with the comments of an earlier text, unless they make it too long to be read.
    pub fn rewrite(&self, earlier: &str) -> String {
        let text = self.write();
        with_comments(&normalized(earlier), &text)
            .filter(|text| text.len() <= BYTES_MAX)
            .unwrap_or(text)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = r#"# Shop #1
format = 1
title = "No # comment"

# Sizes of May.
[parts]
api = { kind = "service" } # Rails
# Ask ops.
db = { kind = "store" }

[endpoints]
api.pay = ["work 2ms"] # Measured.
# The end.
"#;

    fn rewritten(old: &str, new: &str) -> String {
        let design = Design::read(new).unwrap();
        let text = design.rewrite(old);
        assert_eq!(Design::read(&text), Ok(design), "{text}");
        text
    }

    #[test]
    fn comments_stay_with_what_is_edited_or_renamed() {
        for (old, new) in
            [("2ms", "3ms"), ("api", "web"), ("# Ask", "hot = { kind = \"cache\" }\n# Ask")]
        {
            let edited = FILE.replace(old, new);
            assert_eq!(rewritten(&FILE.replace('\n', "\r\n"), &edited), edited);
        }
    }

    #[test]
    fn the_comment_of_a_deleted_part_goes_to_the_end_with_its_name() {
        let text = rewritten(FILE, &FILE.replace("db = { kind = \"store\" }", ""));
        assert!(text.ends_with("# parts.db: Ask ops.\n# The end.\n"), "{text}");
    }

    #[test]
    fn comments_follow_their_keys_out_of_other_layouts() {
        let file = "about = \"a\\nb\" # Two lines.\nformat = 1\n# Web.\n[Parts.api]\nkind = 'service'\nmachines = 1 # Default.";
        let text = rewritten(file, file);
        assert!(text.contains("# Two lines.\nabout"), "{text}");
        assert!(
            text.ends_with("[parts]\n# Web.\napi = { kind = \"service\" } # Default.\n"),
            "{text}"
        );
    }

    #[test]
    fn a_comment_above_any_line_stays_there() {
        let file = include_str!("../tests/everything.toml");
        for (end, _) in
            file.match_indices('\n').filter(|(end, _)| !file[end + 1..].starts_with(['\n', ']']))
        {
            let (above, below) = file.split_at(end + 1);
            let text = format!(
                "{above}{}# Note.\n{below}",
                if below.starts_with("  ") { "  " } else { "" }
            );
            assert_eq!(rewritten(&text, &text), text);
        }
    }
}
