//! What reading all rows came to, for a person who checks it.

use super::quotes::Quoting;
use super::{Table, quoted};

/// So many values of each column are cited.
const CITED: usize = 3;

/// Rows of one kind: how many, and the first and last line of an example.
#[derive(Default)]
struct Noted {
    count: u64,
    lines: (u64, u64),
}

impl Noted {
    /// Counts a row. The example is the first of those with the most lines.
    fn add(&mut self, first: u64, last: u64) {
        if self.count == 0 || last - first > self.lines.1 - self.lines.0 {
            self.lines = (first, last);
        }
        self.count += 1;
    }

    /// Where these rows are: “on line 5”.
    fn place(&self) -> String {
        match self.count {
            1 => format!("on line {}", self.lines.0),
            count => format!("in {}, such as on line {}", rows(count), self.lines.0),
        }
    }
}

impl Table<'_> {
    /// Sentences on how many rows there are, their first values, and each guess at a quotation mark.
    /// It reads the whole text.
    pub fn tally(&self) -> String {
        let (mut all, mut count) = (self.rows(), 0);
        let [mut stray, mut escaped, mut tall]: [Noted; 3] = Default::default();
        while let Some(split) = all.split_next() {
            count += 1;
            match split.quoting {
                Quoting::Doubled => {}
                Quoting::Backslash => escaped.add(split.line, split.line),
                _ => stray.add(split.line, split.line),
            }
            if split.last_line > split.line {
                tall.add(split.line, split.last_line);
            }
        }
        let mut sentences = vec![["Read ", &rows(count), "."].concat()];
        let first: Vec<_> = self.rows().take(CITED).collect();
        for (column, place) in self.wanted.columns.iter().zip(&self.places) {
            let Some(place) = *place else { continue };
            let cells = first.iter().map(|row| row.cell(place));
            if cells.clone().any(|cell| !cell.is_empty()) {
                let values = cells.map(quoted).collect::<Vec<_>>().join(", ");
                sentences.push(["First ", column.what, ": ", &values, "."].concat());
            }
        }
        if stray.count > 0 {
            sentences.push(format!("A stray quotation mark is read as text {}.", stray.place()));
        }
        if escaped.count > 0 {
            sentences.push(format!("A backslash is read as an escape {}.", escaped.place()));
        }
        if tall.count > 0 {
            let (from, to) = tall.lines;
            sentences
                .push(format!("A cell with line breaks joins lines {from} to {to} into one row."));
        }
        if tall.count > 1 {
            sentences.push(format!("In all, {} have such cells.", rows(tall.count)));
        }
        sentences.join(" ")
    }
}

/// “1 row”, “1,204 rows”.
fn rows(count: u64) -> String {
    let mut digits = count.to_string();
    for at in (1..digits.len().saturating_sub(2)).rev().step_by(3) {
        digits.insert(at, ',');
    }
    digits + if count == 1 { " row" } else { " rows" }
}
