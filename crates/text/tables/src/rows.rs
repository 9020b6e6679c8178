//! The rows of a text, with the lines on which they start.

use super::cells::{Cells, Separator};
use super::number;
use super::quotes::{Context, Quoting};
use super::text::first_line;

/// A row that is not empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The line on which it starts, from 1.
    pub line: u64,
    /// Its cells, without quotes and padding.
    pub cells: Vec<String>,
    /// Where it starts in the text.
    pub(super) start: usize,
}

impl Row {
    /// How many cells it has, without empty ones at its end.
    pub fn width(&self) -> usize {
        self.cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1)
    }

    pub(super) fn cell(&self, place: usize) -> &str {
        self.cells.get(place).map_or("", String::as_str)
    }

    pub(super) fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells.iter().map(String::as_str).filter(|cell| !cell.is_empty())
    }
}

/// How the rows of a file are written.
#[derive(Clone, Copy, Debug)]
pub(super) struct Syntax {
    pub separator: Separator,
    /// Nothing is trimmed, and only empty lines are skipped.
    pub is_verbatim: bool,
    /// A space follows each separator.
    pub is_spaced: bool,
    /// A line that begins with `#` is a comment wherever it stands.
    pub has_comments: bool,
    /// Rules, counts of rows and totals may surround the data.
    pub is_report: bool,
    /// Whole lines may stand in quotes.
    pub has_quotes: bool,
}

impl Syntax {
    pub fn plain(separator: Separator) -> Syntax {
        Syntax {
            separator,
            is_verbatim: false,
            is_spaced: true,
            has_comments: false,
            is_report: false,
            has_quotes: false,
        }
    }
}

/// The rows of a text.
pub struct Rows<'a> {
    bytes: &'a [u8],
    syntax: Syntax,
    cells: Cells,
    at: usize,
    line: u64,
    has_begun: bool,
    empty_lines: u32,
    context: Context,
}

/// Where a row stands, and how it was split.
pub(super) struct Split {
    start: usize,
    pub line: u64,
    pub last_line: u64,
    pub quoting: Quoting,
}

impl<'a> Rows<'a> {
    /// From the beginning, or from a row that was read before.
    pub(super) fn new(bytes: &'a [u8], syntax: Syntax, from: Option<&Row>) -> Rows<'a> {
        let mut cells = Cells::new(syntax.separator);
        cells.trims = !syntax.is_verbatim;
        cells.is_spaced = syntax.is_spaced && !syntax.is_verbatim;
        let (at, line) = from.map_or((0, 1), |row| (row.start, row.line));
        Rows {
            bytes,
            syntax,
            cells,
            at,
            line,
            has_begun: false,
            empty_lines: 0,
            context: Context::default(),
        }
    }

    /// Every row as it stands: nothing is detected, and nothing trimmed.
    pub fn verbatim(text: &'a str, separator: Separator) -> Rows<'a> {
        Rows::new(text.as_bytes(), Syntax { is_verbatim: true, ..Syntax::plain(separator) }, None)
    }

    /// The same rows, with the spaces around their cells.
    pub fn untrimmed(mut self) -> Rows<'a> {
        self.cells.trims = self.syntax.is_spaced;
        self
    }

    /// How many empty rows were skipped so far.
    pub fn empty_lines(&self) -> u32 {
        self.empty_lines
    }

    /// Splits the next row, and copies none of its cells.
    pub(super) fn split_next(&mut self) -> Option<Split> {
        while self.at < self.bytes.len() {
            let (start, line, rest) = (self.at, self.line, &self.bytes[self.at..]);
            let (text, length) = first_line(rest);
            if text.is_empty() || !self.syntax.is_verbatim && self.is_decoration(text) {
                self.empty_lines += u32::from(text.is_empty());
                self.advance(length);
                continue;
            }
            let (length, quoting) = self.cells.split_among(rest, &mut self.context);
            self.advance(length);
            if self.cells.iter().all(|cell| cell.trim_ascii().is_empty()) {
                self.empty_lines += 1;
                continue;
            }
            self.context.add_row(self.cells.count());
            self.has_begun = true;
            return Some(Split { start, line, last_line: self.line - 1, quoting });
        }
        None
    }

    fn advance(&mut self, length: usize) {
        self.context.advance(length);
        let end = self.at + length;
        while self.at < end {
            self.at += first_line(&self.bytes[self.at..end]).1;
            self.line += 1;
        }
    }

    /// Whether a line only surrounds the data.
    fn is_decoration(&self, whole: &[u8]) -> bool {
        let line = whole.trim_ascii();
        let is_comment = match line {
            // `#1` is a name, and `#,name` a header.
            [b'#', b'0'..=b'9', ..] if !line.contains(&b'.') => false,
            [b'#', b',' | b';' | b'\t', ..] => false,
            [b'#'] | [b'#', b' ', ..] => self.syntax.has_comments || !self.has_begun,
            [b'#', ..] => self.syntax.has_comments,
            _ => false,
        };
        is_comment
            || line.starts_with(b"```")
            || self.at == 0 && Separator::declared(whole).is_some()
            || self.syntax.is_report && is_frame(line)
    }
}

impl Iterator for Rows<'_> {
    type Item = Row;

    fn next(&mut self) -> Option<Row> {
        let Split { start, line, .. } = self.split_next()?;
        let cell = |cell| {
            let cell = String::from_utf8_lossy(cell);
            let inner = self.syntax.has_quotes.then(|| unquoted(&cell)).flatten();
            inner.unwrap_or_else(|| cell.into_owned())
        };
        Some(Row { line, cells: self.cells.iter().map(cell).collect(), start })
    }
}

/// Whether a line is a rule or a count of rows, as Markdown and the clients of databases print them.
fn is_frame(line: &[u8]) -> bool {
    let is_rule = line.iter().all(|byte| b"-+|: ".contains(byte))
        && line.windows(3).any(|three| three == b"---");
    let count = line.strip_prefix(b"(").unwrap_or(line);
    let digits = count.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let words =
        [" rows)", " row)", " rows in set", " row in set", " rows selected", " rows affected"];
    is_rule || digits > 0 && words.iter().any(|words| count[digits..].starts_with(words.as_bytes()))
}

/// Whether a row that begins with this cell sums the others up.
pub fn is_total(cell: &[u8]) -> bool {
    let cell = cell.strip_suffix(b":").unwrap_or(cell);
    matches!(cell, b"Total" | b"TOTAL" | b"Totals" | b"Grand Total" | b"Sum")
}

/// What a line holds in quotes: `"a"`, `'a',` of a list in code, `="a"` of Excel, or `1) "a"` of redis-cli.
pub(super) fn unquoted(line: &str) -> Option<String> {
    let numbered =
        line.split_once(") ").filter(|(nth, _)| number::digits(nth.as_bytes()).is_some());
    let line = numbered.map_or(line, |(_, rest)| rest).trim_end_matches(',');
    let line = line.strip_prefix('=').unwrap_or(line);
    let mark = line.get(..1).filter(|mark| matches!(*mark, "\"" | "'"))?;
    let inner = line[1..].strip_suffix(mark)?;
    let escaped = [if numbered.is_some() { "\\" } else { mark }, mark].concat();
    (!inner.replace(&escaped, "").contains(mark)).then(|| inner.replace(&escaped, mark))
}
