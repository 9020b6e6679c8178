//! Cells of CSV, for programs and for spreadsheets.

/// What the file is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reader {
    /// A program: keys and names byte for byte.
    Program,
    /// A spreadsheet: a cell that it would run as a formula (it starts with `=`, `+`, `-`, `@`, a
    /// tab or a carriage return) gets an apostrophe before it, as OWASP's "CSV Injection" advises.
    Spreadsheet,
}

/// Writes a cell, marked where a spreadsheet would run it.
pub fn cell(csv: &mut String, text: &str, reader: Reader) {
    let mark = if is_formula(text) && reader == Reader::Spreadsheet { "'" } else { "" };
    marked(csv, mark, text);
}

/// The text of a cell that [`cell`] wrote for a spreadsheet.
pub fn unmarked(text: &str) -> &str {
    text.strip_prefix('\'').filter(|text| is_formula(text)).unwrap_or(text)
}

/// A text that looks marked already is marked again, so that one mark can always be taken off.
fn is_formula(text: &str) -> bool {
    text.trim_start_matches('\'').starts_with(['=', '+', '-', '@', '\t', '\r'])
}

/// Writes a cell with a mark before its text, in quotes where it holds what else would end it (RFC
/// 4180, section 2, rules 5 to 7). The writer of the library that reads such files can also tell
/// which cells are numbers, and brings the parser of floating-point numbers with its tables into
/// the page for that: 14 KB.
pub fn marked(csv: &mut String, mark: &str, text: &str) {
    if text.contains([',', '"', '\r', '\n']) {
        csv.extend(["\"", mark, &text.replace('"', "\"\""), "\""]);
    } else {
        csv.extend([mark, text]);
    }
}
