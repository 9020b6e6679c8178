//! The table of one more fault of each kind, as `faultline check` prints it.

use lab_kit::Entry;
use lab_kit::check::scope::beyond::{Beyond, Outcome, Row};
use serde_json::{Value, json};

use crate::recipe::fragment;

/// The table under its heading; empty for a lab without faults.
pub fn text(entry: &Entry, beyond: &Beyond) -> String {
    let Some(width) = beyond.rows.iter().map(|row| row.label().chars().count()).max() else {
        return String::new();
    };
    let mut text = "with one more fault:\n".to_owned();
    for row in &beyond.rows {
        let words = row.words();
        text += &format!("  {} {:width$}  {}\n", words.sign, row.label(), words.text);
        text.extend(link(entry, row).map(|link| format!("    {link}\n")));
    }
    text
}

/// One object for each row.
pub fn json(entry: &Entry, beyond: &Beyond) -> Value {
    let row = |row: &Row| {
        let (verdict, law, steps) = match &row.outcome {
            Some(Outcome::Proved | Outcome::Unreachable) => ("holds", None, None),
            Some(Outcome::Broken(law, trace)) => ("broken", Some(law), Some(trace.steps)),
            Some(Outcome::TooLarge(_)) | None => ("unfinished", None, None),
        };
        json!({
            "budget": row.fault.name,
            "limit": row.limit,
            "verdict": verdict,
            "unreachable": row.outcome == Some(Outcome::Unreachable),
            "said": row.words().text,
            "distinct": row.states,
            "law": law,
            "steps": steps,
            "link": link(entry, row),
        })
    };
    beyond.rows.iter().map(row).collect()
}

fn link(entry: &Entry, row: &Row) -> Option<String> {
    let Some(Outcome::Broken(_, trace)) = &row.outcome else { return None };
    Some(fragment(entry, trace.link.as_ref()?))
}
