//! Headers that are written as comments, as by `numpy.savetxt`: `# time, key, size`.

use super::cells::{Cells, Separator};
use super::column::is_number;

/// Words that may introduce the names without a colon, as in Zeek's logs.
const LABELS: [&str; 2] = ["fields", "columns"];
/// Words that mark a comment as a sentence.
const PROSE: [&str; 12] =
    ["and", "are", "by", "each", "for", "is", "of", "one", "per", "the", "then", "with"];

/// The column names in a comment, if it has one for each of `width` columns. The names may have another
/// separator than the rows.
///
/// ```
/// assert_eq!(tables::commented_names(b"# columns: key, size", 2).unwrap(), ["key", "size"]);
/// assert_eq!(tables::commented_names(b"# key and size", 3), None);
/// ```
pub fn commented_names(line: &[u8], width: usize) -> Option<Vec<String>> {
    let text = str::from_utf8(line).ok()?.trim_start().strip_prefix('#')?;
    let text = text.trim_start_matches(['#', ' ']);
    let text = match text.split_once([':', ' ', '\t']) {
        Some((word, rest)) if LABELS.contains(&word) || text[word.len()..].starts_with(':') => {
            rest.trim_start()
        }
        _ => text,
    };
    let is_used = |one: &&Separator| text.as_bytes().contains(&one.byte());
    let mut cells = Cells::new(*Separator::ALL.iter().find(is_used).unwrap_or(&Separator::None));
    cells.split(text.as_bytes());
    let names: Vec<_> = cells.iter().map(|it| String::from_utf8_lossy(it).into_owned()).collect();
    let is_name = |name: &String| {
        !is_number(name) && !PROSE.contains(&name.as_str()) && name.split(' ').count() <= 3
    };
    (names.len() == width && names.iter().all(is_name)).then_some(names)
}
