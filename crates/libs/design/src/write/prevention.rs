//! The table `prevent`. Its changes to the design are incomplete entries, so they are kept as TOML.

use super::{key, run_lines, string};
use crate::mistake::{Mistake, is_control};
use crate::read::syntax::Entry;
use crate::schema::Prevention;
use toml::de::DeValue;

/// The deepest value is a step: in a stage, of an endpoint, of a service.
const DEPTH_MAX: usize = 3;

fn value(entry: Entry<'_>, depth: usize) -> Result<String, Mistake> {
    if depth > DEPTH_MAX {
        return Err(entry.mistake("This value is nested too deeply.".to_owned()));
    }
    if entry.key.contains(is_control) || entry.text().is_ok_and(|text| text.contains(is_control)) {
        return Err(entry.mistake("This line has a control character.".to_owned()));
    }
    Ok(match entry.value() {
        DeValue::Table(_) => format!("{{ {} }}", children(entry, depth + 1)?.join(", ")),
        DeValue::Array(_) => format!("[{}]", children(entry, depth + 1)?.join(", ")),
        DeValue::String(text) => string(text),
        _ => entry.text()?.to_owned(),
    })
}

/// The items of a list, or `key = value` for the entries of a table.
fn children(parent: Entry<'_>, depth: usize) -> Result<Vec<String>, Mistake> {
    let mut texts = Vec::new();
    for child in parent.children() {
        let value = value(child, depth)?;
        texts.push(if parent.is_table() { format!("{} = {value}", key(child.key)) } else { value });
    }
    Ok(texts)
}

/// A line for each entry of a table.
pub(crate) fn entry_lines(table: Entry<'_>) -> Result<Vec<String>, Mistake> {
    table.entries().and_then(|_| children(table, 0))
}

pub(super) fn lines(prevention: &Prevention) -> Vec<String> {
    let mut lines = run_lines(&prevention.run);
    for (name, entries) in &prevention.tables {
        lines.push(format!("\n[prevent.{name}]"));
        lines.extend_from_slice(entries);
    }
    lines
}
