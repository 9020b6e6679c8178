//! Finds the separator and the header, from the first rows.
//!
//! The strongest evidence decides: a row with known names of columns, then rows of equal width. A
//! file with neither has one value on each line.

use std::cmp::Reverse;

use super::cells::Cells;
use super::column::{called, is_number, ranks};
use super::rows::{Row, Rows, Syntax, is_total, unquoted};
use super::text::{first_line, lines};
use super::{Choice, Kind, Pick, Separator, Text, Wanted, commented_names};

/// So many rows are looked at, and a header is among the first half.
const SAMPLE: usize = 60;

/// How a table is written.
pub(super) struct Shape {
    pub syntax: Syntax,
    pub header: Option<Row>,
    /// The first rows below the header.
    pub body: Vec<Row>,
    /// How many rows stand above the table.
    titles: usize,
    /// Whether the header is a comment, and so is not among the rows.
    is_commented: bool,
}

/// The first rows under one separator.
struct Sample<'a> {
    syntax: Syntax,
    rows: Vec<Row>,
    text: &'a Text<'a>,
    wanted: &'a Wanted,
    choice: &'a Choice,
}

impl Shape {
    pub fn of(text: &Text, wanted: &Wanted, choice: &Choice) -> Shape {
        let bytes = text.as_str().as_bytes();
        let given = choice.separator.or(Separator::declared(first_line(bytes).0));
        let sample = |separator| Sample::new(text, wanted, choice, separator);
        let separators = Separator::ALL.iter().copied().filter(|one| *one != Separator::None);
        let samples: Vec<_> =
            separators.filter(|one| given.is_none_or(|given| given == *one)).map(sample).collect();
        let named = samples.iter().filter_map(|sample| Some((sample, sample.named_row()?)));
        let named = named.min_by_key(|(_, fit)| *fit);
        let lines = sample(Separator::None);
        // A header without a `#` comes before any comment.
        if named
            .is_none_or(|(sample, (_, start))| sample.line(&sample.rows[start]).starts_with(b"#"))
            && let Some(shape) = samples.iter().chain([&lines]).find_map(Sample::below_comment)
        {
            return shape;
        }
        if let Some((sample, (_, start))) = named {
            return sample.shape(start, true);
        }
        let title = lines.lone_header();
        if wanted.kind == Kind::Ordered {
            // Words above an empty line are a title, if every row below has a number.
            let gap = (1..4).find(|&nth| lines.follows_gap(nth) && !choice.is_verbatim);
            let titled =
                gap.and_then(|gap| Some((samples.iter().find(|one| one.is_titled(gap))?, gap)));
            if let Some((sample, gap)) = titled {
                return sample.shape(gap, false);
            }
            let start = title.map_or(0, |title| title + 1);
            let fitting = samples.iter().find(|one| given.is_some() || one.is_ordered(start));
            return fitting.unwrap_or(&lines).shape(title.unwrap_or(0), title.is_some());
        }
        for sample in &samples {
            // One column, with empty cells behind it.
            let is_padded = sample.rows.iter().all(|row| row.width() == 1)
                && sample.rows.iter().any(|row| row.cells.len() > 1);
            if let Some(title) = title.filter(|_| is_padded) {
                return sample.shape(title, true);
            }
            let Some(start) = sample.even_from().or(given.map(|_| 0)) else { continue };
            let is_titled = given.is_some() && title == Some(start);
            let has_header = is_titled || sample.looks_like_header(start);
            if given.is_some() || sample.is_table(has_header, title.is_some()) {
                return sample.shape(start, has_header);
            }
        }
        let is_guessed = given.is_none() && text.is_table && lines.looks_like_header(0);
        lines.shape(title.unwrap_or(0), title.is_some() || is_guessed)
    }

    /// The header, or else the first row.
    pub fn first(&self) -> Option<&Row> {
        self.header.as_ref().or(self.body.first())
    }

    pub fn width(&self) -> usize {
        self.header.iter().chain(&self.body).map(Row::width).max().unwrap_or(0)
    }

    /// Whether rows may follow that were not looked at.
    pub fn is_longer(&self) -> bool {
        self.titles + self.body.len() + 1 >= SAMPLE
    }

    pub fn rows<'a>(&self, text: &'a Text) -> Rows<'a> {
        let all = text.as_str().as_bytes();
        let bytes = &all[..self.totals(text).unwrap_or(all.len())];
        if self.is_commented {
            return Rows::new(bytes, self.syntax, self.body.first());
        }
        let is_whole = self.titles == 0 && self.header.is_none();
        let mut rows = Rows::new(bytes, self.syntax, self.first().filter(|_| !is_whole));
        if self.header.is_some() {
            rows.next();
        }
        rows
    }

    /// Where a last row of totals starts.
    pub fn totals(&self, text: &Text) -> Option<usize> {
        self.header.as_ref().filter(|header| header.width() > 1 && !self.syntax.is_verbatim)?;
        let text = text.as_str().trim_end_matches(['\r', '\n', '\t', ' ', ',', ';']);
        let start = text.rfind(['\r', '\n'])? + 1;
        let mut cells = Cells::new(self.syntax.separator);
        cells.split(&text.as_bytes()[start..]);
        let mut filled = cells.iter().filter(|cell| !cell.is_empty());
        let is_sum = |cell| str::from_utf8(cell).is_ok_and(is_number);
        (is_total(filled.next()?) && filled.all(is_sum)).then_some(start)
    }
}

impl<'a> Sample<'a> {
    fn new(text: &'a Text, wanted: &'a Wanted, choice: &'a Choice, separator: Separator) -> Self {
        let is_verbatim = choice.is_verbatim || choice.separator == Some(Separator::None);
        let has_comments = wanted.kind == Kind::Ordered;
        let syntax =
            Syntax { is_verbatim, has_comments, is_report: true, ..Syntax::plain(separator) };
        let bytes = text.as_str().as_bytes();
        let rows = Rows::new(&bytes[..bytes.len().min(1 << 20)], syntax, None);
        Sample { syntax, rows: rows.take(SAMPLE).collect(), text, wanted, choice }
    }

    /// The table that starts at a row.
    fn shape(&self, titles: usize, has_header: bool) -> Shape {
        let has_header = self.choice.has_header.unwrap_or(has_header);
        let mut rows = self.rows.get(titles..).unwrap_or_default().to_vec();
        let mut syntax = Syntax { is_report: has_header || titles > 0, ..self.syntax };
        if syntax.separator == Separator::None && !syntax.is_verbatim {
            let is_quoted = |row: &Row| unquoted(row.cell(0)).is_some();
            syntax.has_quotes = has_header
                || self.text.is_table
                || self.wanted.kind == Kind::Ordered
                || rows.iter().all(is_quoted);
        }
        let header = (has_header && !rows.is_empty()).then(|| bare(&rows.remove(0)));
        if let Some(header) = &header {
            let gap = [syntax.separator.byte(), b' '];
            syntax.is_spaced = self.line(header).windows(2).any(|two| two == gap);
        }
        Shape { syntax, header, body: rows, titles, is_commented: false }
    }

    /// The table whose header is one of the comments that begin the file.
    fn below_comment(&self) -> Option<Shape> {
        if self.syntax.is_verbatim || self.choice.has_header == Some(false) {
            return None;
        }
        let is_lead = |line: &&str| {
            matches!(line.trim().as_bytes(), [] | [b'#', ..] | [b'`', b'`', b'`', ..])
                || Separator::declared(line.as_bytes()).is_some()
        };
        let mut end = 0;
        let lead = lines(self.text.as_str()).take_while(is_lead).take(SAMPLE);
        let shapes = (1..).zip(lead).filter_map(|(line, text)| {
            let start = end;
            end += text.len();
            let titles = self.rows.iter().position(|row| row.line > line)?;
            let body = &self.rows[titles..];
            let width = body.iter().map(|row| row.cells.len()).max()?;
            let text = first_line(text.as_bytes()).0;
            let cells = commented_names(text, body[0].cells.len())
                .or_else(|| commented_names(text, width))?;
            let header = Row { line, cells, start };
            self.is_commented_header(&header, &body[0]).then(|| {
                let has_quotes = self.syntax.separator == Separator::None;
                let syntax = Syntax { has_quotes, ..self.syntax };
                Shape {
                    syntax,
                    header: Some(header),
                    body: body.to_vec(),
                    titles,
                    is_commented: true,
                }
            })
        });
        shapes.max_by_key(|shape| shape.header.as_ref().map(|header| self.names(header)))
    }

    /// Whether the words of a comment name the columns of the row below it.
    fn is_commented_header(&self, header: &Row, below: &Row) -> bool {
        let (known, is_sure) = self.names(header);
        let has_separator = |row| self.line(row).iter().any(|byte| b",;|\t".contains(byte));
        let has_number = below.filled().any(is_number);
        // In `#,name` the sign is the name of a column.
        if header.cell(0).is_empty() || self.names(below).1 && !has_number {
            return false;
        }
        if self.wanted.kind == Kind::Ordered {
            // Columns in the usual order need no header, whatever the comment calls them.
            let mut columns = self.wanted.columns.iter().enumerate();
            let is_usual = header.width() <= columns.len()
                && columns.all(|(nth, it)| ranks(header, it).iter().all(|(_, at)| *at == nth));
            return !is_usual && (known > 1 || known == 1 && has_separator(header));
        }
        if header.cells.len() == 1 {
            let is_list = self.syntax.separator == Separator::None && !has_separator(below);
            let is_named = is_sure || known > 0 && self.wanted.kind == Kind::Named;
            return is_list && is_named && !below.cell(0).starts_with('#');
        }
        match has_separator(header) {
            true => {
                known > 0 || has_number && (self.text.is_table || self.wanted.kind == Kind::Named)
            }
            false => known > 0 && has_number && (is_sure || self.wanted.kind == Kind::Named),
        }
    }

    fn line(&self, row: &Row) -> &[u8] {
        first_line(&self.text.as_str().as_bytes()[row.start..]).0
    }

    /// How many cells of a row name wanted columns, and whether one has the best or the chosen name.
    fn names(&self, row: &Row) -> (usize, bool) {
        let (mut count, mut is_sure) = (0, false);
        for (nth, column) in self.wanted.columns.iter().enumerate() {
            let ranks = ranks(row, column);
            let is_chosen = matches!(self.choice.pick(nth),
                Some(Pick::Name(name)) if !is_place(name, row) && called(row, name).is_some());
            count += ranks.len().max(is_chosen.into());
            is_sure |= is_chosen || column.is_needed && ranks.iter().any(|(rank, _)| *rank < 2);
        }
        (count, is_sure)
    }

    /// The row of several cells that names the wanted columns best, and how well.
    fn named_row(&self) -> Option<(Reverse<(bool, usize)>, usize)> {
        let fit = |(nth, row): (usize, &Row)| {
            let (count, is_sure) = self.names(row);
            let (filled, below) = (row.filled().count(), &self.rows[nth + 1..]);
            let is_narrower = |above: &Row| above.filled().count() < filled;
            let is_first = self.rows[..nth].iter().all(is_narrower)
                || self.follows_gap(nth)
                || is_sure && count > 1 && self.wanted.kind != Kind::List;
            let has_columns = match self.syntax.separator {
                // Any sentence has spaces, and may have the word “key”.
                Separator::Space if self.choice.separator.is_none() => {
                    let is_even = below.iter().all(|next| next.width() == row.width());
                    let is_split = below.iter().any(|next| next.width() > 1);
                    let whole = Row { cells: vec![row.cells.join(" ")], ..row.clone() };
                    is_split
                        && self.names(&whole).0 == 0
                        && (count == filled || is_even && self.looks_like_header(nth))
                }
                _ => nth == 0 && is_sure || below.first().is_some_and(|next| next.cells.len() > 1),
            };
            let is_names = !row.filled().any(is_number)
                || is_sure && (self.text.is_table || self.choice.pick(0).is_some());
            (count > 0 && row.cells.len() > 1 && is_first && has_columns && is_names)
                .then_some((Reverse((is_sure, count)), nth))
        };
        let is_top = self.rows.first().is_some_and(|row| row.width() > 1 && self.is_exact(row));
        self.rows.iter().enumerate().take(if is_top { 1 } else { SAMPLE / 2 }).filter_map(fit).min()
    }

    /// Whether a row has the best name of every needed column, letter for letter. That is no title.
    fn is_exact(&self, row: &Row) -> bool {
        let mut needed = self.wanted.columns.iter().filter(|column| column.is_needed);
        needed.all(|column| ranks(row, column).iter().any(|(rank, _)| *rank == 0))
    }

    fn is_titled(&self, gap: usize) -> bool {
        let Some((above, below)) = self.rows.split_at_checked(gap) else { return false };
        above.iter().all(|row| self.line(row).contains(&b' ') && !is_number(row.cell(1)))
            && below.iter().all(|row| row.cell(1).starts_with(|c: char| c.is_ascii_digit()))
            && self.is_ordered(gap)
    }

    /// Whether the first empty line of the table's surroundings stands right above a row.
    fn follows_gap(&self, nth: usize) -> bool {
        let is_gap = |two: &[Row]| two[1].line > two[0].line + 1;
        self.rows.windows(2).position(is_gap).is_some_and(|above| above + 1 == nth)
    }

    /// The line that is only the name of the wanted column.
    fn lone_header(&self) -> Option<usize> {
        let is_prose = |row: &Row| row.cell(0).contains(' ');
        let first = self.rows.first()?;
        let is_titled = (self.text.is_table || is_prose(first)) && !self.is_exact(&bare(first));
        let is_header = |&nth: &usize| {
            let (count, is_sure) = self.names(&bare(&self.rows[nth]));
            let (above, below) = self.rows.split_at(nth);
            let ends_prose = is_sure && above.iter().all(is_prose) && !below.iter().any(is_prose);
            count > 0 && (nth == 0 || is_titled && (self.follows_gap(nth) || ends_prose))
        };
        let is_sought = !self.syntax.is_verbatim || self.choice.pick(0).is_some();
        (0..self.rows.len().min(SAMPLE / 2)).rfind(is_header).filter(|_| is_sought)
    }

    /// Whether the rows are names with numbers behind them.
    fn is_ordered(&self, start: usize) -> bool {
        let rows = self.rows.get(start..).unwrap_or_default();
        let mut split = rows.iter().filter(|row| row.cells.len() > 1).peekable();
        let has_number = |row: &Row| is_number(row.cell(1));
        match self.syntax.separator {
            // “Shard 1” and “Shard 2” are two names, not two weights.
            Separator::Space => {
                let is_once = |row: &Row| {
                    rows.iter().filter(|other| other.cell(0) == row.cell(0)).count() == 1
                };
                let is_header = self.looks_like_header(start) && rows[0].cells.len() > 1;
                let mut split = split.skip(is_header.into()).peekable();
                split.peek().is_some() && split.all(has_number) && rows.iter().all(is_once)
            }
            Separator::Bar => split.any(has_number),
            // The first weight may stand far down.
            separator if split.peek().is_none() => {
                let last = self.rows.get(SAMPLE - 1).map(|row| &self.text.as_str()[row.start..]);
                last.is_some_and(|rest| rest.as_bytes().contains(&separator.byte()))
            }
            Separator::Comma => true,
            _ => split.any(|row| !row.cell(0).contains(',')),
        }
    }

    /// The row from which nearly all have the same number of cells, and more than one.
    fn even_from(&self) -> Option<usize> {
        let cells = self.rows.get(self.rows.len() * 2 / 3)?.cells.len();
        let is_even = |row: &Row| row.cells.len() == cells;
        let is_wide = |row: &Row| is_even(row) && row.width() > 1;
        let start = self.rows.iter().position(is_wide).unwrap_or(0);
        let even = self.rows[start..].iter().filter(|row| is_even(row)).count();
        let is_table = cells > 1 && even * 10 >= (self.rows.len() - start) * 9 && even > start;
        // Only a header shows that the rows above it are titles.
        is_table.then(|| if self.looks_like_header(start) { start } else { 0 })
    }

    /// Whether even rows are a table. “Lovelace, Ada” and “52.5,13.4” are also values of a list.
    fn is_table(&self, has_header: bool, has_lone_header: bool) -> bool {
        let is_asked = matches!(self.choice.pick(0), Some(Pick::Name(_))) && !has_lone_header;
        match self.syntax.separator {
            Separator::Space => is_asked,
            Separator::Bar => is_asked || has_header,
            Separator::Tab => true,
            _ => {
                let is_declared = self.text.is_table && !has_lone_header;
                is_asked || has_header || is_declared || self.wanted.kind == Kind::Named
            }
        }
    }

    /// Whether a row is words alone, above a column that has none.
    fn looks_like_header(&self, nth: usize) -> bool {
        let Some((row, below)) = self.rows.get(nth..).and_then(<[Row]>::split_first) else {
            return false;
        };
        let is_value =
            |cell: &str| cell.contains(|c: char| c.is_ascii_digit() || "@/:".contains(c));
        let has_values = |place| below.iter().all(|row| is_value(row.cell(place)));
        !below.is_empty() && !row.filled().any(is_value) && (0..row.width()).any(has_values)
    }
}

/// A header without quotes and padding.
fn bare(row: &Row) -> Row {
    let name = |cell: &String| unquoted(cell).unwrap_or_else(|| cell.trim().to_owned());
    Row { cells: row.cells.iter().map(name).collect(), ..row.clone() }
}

/// Whether a chosen name is the number of a column. But pandas names columns 0, 1, 2.
fn is_place(name: &str, row: &Row) -> bool {
    let is_counting = row.filled().zip(0_usize..).all(|(cell, nth)| cell.parse() == Ok(nth));
    !is_counting && name.parse().is_ok_and(|number| (1..=row.cells.len()).contains(&number))
}
