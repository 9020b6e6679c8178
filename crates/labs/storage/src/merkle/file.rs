//! One of two tables that are compared: its columns, and the hashes of its rows.

use super::key::Sample;
use super::tree::chain;
use std::collections::BTreeMap;
use tables::{
    Choice, Column, Kind, Pick, Row, Separator, Table, Text, Unreadable, Wanted, number, plain,
    quoted,
};
use xxhash_rust::xxh3::{xxh3_64, xxh3_64_with_seed};

/// The most bytes of a file, also after unpacking.
pub const BYTES_MAX: u64 = 64 << 20;
const LINES_MAX: usize = 2_000_000;
const COLUMNS_MAX: usize = 1_000;
/// A sample has the first rows, and about so many from anywhere. Among these, common duplicates show.
const SAMPLE: (u64, u64) = (1_000, 8_000);

/// So many rows show whether a column holds numbers.
const ROWS_BELOW: usize = 20;

/// Its names show which row is the header, and which column is the key.
const ID: Column = Column::optional("ids", "id key");
const WANTED: Wanted = Wanted { kind: Kind::Named, columns: &[ID] };

/// A row: the hash of its key, the hash of its cells, and its line.
pub type Hashed = kernel::order::Place;

pub struct File<'a> {
    pub name: &'a str,
    table: Table<'a>,
    /// The name of each column; and what it is matched by: a plain spelling, and how often that came before.
    pub columns: Vec<(String, (String, usize))>,
    /// The places of the columns that both files have. Lists of columns below are places in this list.
    pub shared: Vec<usize>,
    /// The file's decimal mark, if numbers are compared by value.
    decimal_mark: Option<char>,
}

/// The text of a file that is within the limits.
pub fn text<'a>(name: &str, read: Result<Text<'a>, Unreadable>) -> Result<Text<'a>, String> {
    let text = read.map_err(|why| format!("{name}: {why}."))?;
    if ['\n', '\r'].iter().any(|end| text.as_str().matches(*end).nth(LINES_MAX).is_some()) {
        return Err(format!("{name} has more than 2,000,000 lines: load a part of it."));
    }
    if text.is_garbled(text.as_str()) {
        return Err(format!("{name} has damaged bytes: save it as UTF-8."));
    }
    Ok(text)
}

/// The table in a text. Its first row is a header, unless the user has chosen otherwise.
pub fn table<'a>(text: &'a Text<'a>, choice: &Choice) -> Table<'a> {
    let (has_header, columns) = (choice.has_header.or(Some(true)), vec![Some(Pick::Nothing)]);
    Table::of(text, &WANTED, &Choice { has_header, columns, ..*choice })
}

/// The tables in two texts. Where the user has chosen no header, first rows that look like data are data.
pub fn both<'a>(texts: &'a [Text<'a>; 2], choices: &[Choice; 2]) -> [Table<'a>; 2] {
    let tables = [0, 1].map(|side| table(&texts[side], &choices[side]));
    if choices.iter().any(|it| it.has_header == Some(true)) || !begin_with_data(&tables) {
        return tables;
    }
    [0, 1].map(|side| {
        table(&texts[side], &Choice { has_header: Some(false), ..choices[side].clone() })
    })
}

/// Whether both first rows have numbers, and no word above a column of numbers. A header such as `country,2020,2021`
/// has that form too, but it begins with a word, and is the same in both files or has another width.
fn begin_with_data(tables: &[Table; 2]) -> bool {
    let is_number = |cell: &str| number::canonical(cell, false).is_some();
    let first = |table: &Table| {
        let first = table.header().cloned().or_else(|| table.rows().next())?;
        let below = Vec::from_iter(table.rows().take(ROWS_BELOW));
        let is_name = |(at, name): (usize, &String)| {
            let is_above_numbers = below.iter().all(|row| is_number(&cell(row, at)));
            name.contains(char::is_alphabetic)
                && !is_number(name)
                && !below.is_empty()
                && is_above_numbers
        };
        let has_name = first.cells.iter().enumerate().any(is_name);
        (first.cells.iter().any(|it| is_number(it)) && !has_name).then_some(first.cells)
    };
    let [Some(a), Some(b)] = tables.each_ref().map(first) else { return false };
    a.len() == b.len() && (a != b || is_number(&a[0]))
}

impl<'a> File<'a> {
    pub fn open(name: &'a str, table: Table<'a>, is_numeric: bool) -> Result<File<'a>, String> {
        table.check().map_err(|why| format!("{name}: {why}."))?;
        let has_header = table.header().is_some();
        let first = table.header().cloned().or_else(|| table.rows().next());
        let first = first.ok_or_else(|| format!("{name} has no rows."))?;
        if first.cells.len() > COLUMNS_MAX {
            return Err(format!("{name} has more than 1,000 columns: load a part of it."));
        }
        let decimal_mark = is_numeric.then(|| decimal_mark(&table));
        let mut file = File { name, table, decimal_mark, columns: Vec::new(), shared: Vec::new() };
        for (nth, cell) in (1..).zip(first.cells) {
            let name = if has_header && !cell.is_empty() { cell } else { format!("column {nth}") };
            // A unit in brackets stays a part of the name.
            let id = plain(&name.replace(' ', ""));
            let before = file.columns.iter().filter(|it| it.1.0 == id).count();
            file.columns.push((name.chars().take(60).collect(), (id, before)));
        }
        Ok(file)
    }

    pub fn has_header(&self) -> bool {
        self.table.header().is_some()
    }

    /// The shared column `id` or `key`.
    pub fn named_key(&self) -> Option<usize> {
        let rank = |(nth, place): (usize, &usize)| Some((ID.rank(&self.columns[*place].0)?, nth));
        self.shared.iter().enumerate().filter_map(rank).min().map(|(_, nth)| nth)
    }

    /// The text by which a cell is compared.
    pub fn value(&self, cell: String) -> String {
        self.decimal_mark.and_then(|mark| number::canonical(&cell, mark == ',')).unwrap_or(cell)
    }

    /// The hash of a key's cells.
    pub fn key_hash(&self, cells: impl Iterator<Item = String>) -> u64 {
        cells.fold(0, |hash, cell| xxh3_64_with_seed(self.value(cell).as_bytes(), hash))
    }

    /// Its rows, in the order of their hashes.
    pub fn hash(&self, key: &[usize], compared: &[usize]) -> Result<Vec<Hashed>, String> {
        let (name, width, mut rows) = (self.name, self.columns.len(), Vec::new());
        let seeds = self.seeds(compared);
        for row in self.table.rows() {
            if row.width() > width {
                return Err(format!(
                    "{name}: line {} has {} cells, but the first row has {width}. Remove titles above the \
                     header, and quote cells that hold a separator.",
                    row.line,
                    row.width()
                ));
            }
            let key = self.key_hash(key.iter().map(|at| cell(&row, self.shared[*at])));
            rows.push((key, self.row_hash(&row, &seeds), row.line as u32));
        }
        rows.shrink_to_fit();
        kernel::order::places(&mut rows);
        Ok(rows)
    }

    /// The seed of each column's hashes, if it is compared.
    fn seeds(&self, compared: &[usize]) -> Vec<Option<u64>> {
        let nth = |place| compared.iter().position(|at| self.shared[*at] == place);
        (0..self.columns.len()).map(|place| Some(chain(0, nth(place)? as u64))).collect()
    }

    /// Each cell is hashed with its column's seed, so their sum does not depend on the order of columns.
    fn row_hash(&self, row: &Row, seeds: &[Option<u64>]) -> u64 {
        let filled = (0..row.width()).filter(|at| !row.cells[*at].is_empty());
        let hash =
            |at: usize| Some(xxh3_64_with_seed(self.value(cell(row, at)).as_bytes(), seeds[at]?));
        filled.filter_map(hash).fold(1, u64::wrapping_add)
    }

    /// Some of its `count` rows, with the hashes of these columns.
    pub fn sample(&self, count: usize, columns: &[usize], compared: &[usize]) -> Sample {
        let seeds = self.seeds(compared);
        let is_taken =
            |row: &Row| row.line <= SAMPLE.0 || chain(0, row.line) % count as u64 <= SAMPLE.1;
        let hashes = |row: Row| {
            let hash = |at: &usize| xxh3_64(self.value(cell(&row, self.shared[*at])).as_bytes());
            (self.row_hash(&row, &seeds), columns.iter().map(hash).collect())
        };
        self.table.rows().filter(is_taken).map(hashes).collect()
    }

    /// The quoted names of the columns that the other file lacks.
    pub fn own_columns(&self) -> Vec<String> {
        let own = (0..self.columns.len()).filter(|at| !self.shared.contains(at));
        own.map(|at| quoted(&self.columns[at].0)).collect()
    }

    /// How it was read, what was left out, and whether its `rows` have duplicate keys.
    pub fn notes(&self, rows: &[Hashed]) -> Vec<String> {
        let (name, width) = (self.name, self.columns.len());
        let mark = match self.decimal_mark {
            Some(',') => ", numbers with a decimal comma",
            Some(_) => ", numbers with a decimal point",
            None => "",
        };
        let said = Some(self.table.said()).filter(|said| !said.is_empty());
        let said = said.unwrap_or_else(|| "one column".to_owned());
        let mut notes = vec![format!("{name}: {said}{mark}. {}", self.table.tally())];
        if self.shared.len() < width {
            let own = self.own_columns().join(", ");
            notes.push(format!("Columns only in {name}, not compared: {own}."));
        }
        if let Some([a, b]) = rows.windows(2).find(|two| two[0].0 == two[1].0) {
            let (a, b) = (a.2.min(b.2), a.2.max(b.2));
            notes.push(format!(
                "{name} has duplicate keys, such as on lines {a} and {b}. Equal rows are matched first. \
                 If several columns name a row together, tick them all under “Match rows by”."
            ));
        }
        notes
    }

    /// Reads the shared cells of a few lines again. Keeping all rows would take many times the file's size.
    pub fn find(&self, lines: impl Iterator<Item = u32>) -> BTreeMap<u32, Option<Vec<String>>> {
        let mut found = BTreeMap::new();
        found.extend(lines.filter(|line| *line < u32::MAX).map(|line| (line, None)));
        let last = found.last_key_value().map_or(0, |(line, _)| u64::from(*line));
        for row in self.table.rows().take_while(|row| row.line <= last) {
            if let Some(cells) = found.get_mut(&(row.line as u32)) {
                *cells = Some(self.shared.iter().map(|at| cell(&row, *at)).collect());
            }
        }
        found
    }
}

/// The decimal mark of the first number that shows it: `1.5` does, `1.500` does not. Without such a number
/// among the first rows, the separator decides.
fn decimal_mark(table: &Table) -> char {
    let mark = |cell: String| {
        let at = cell.rfind(['.', ','])?;
        let mark = char::from(cell.as_bytes()[at]);
        let has_one_meaning = number::canonical(&cell, true)? == number::canonical(&cell, false)?;
        (has_one_meaning && !cell[..at].contains(mark)).then_some(mark)
    };
    let usual = if table.separator() == Separator::Semicolon { ',' } else { '.' };
    table.rows().take(1_000).flat_map(|row| row.cells).find_map(mark).unwrap_or(usual)
}

/// Line ends within a cell change with the system that saves the file.
fn cell(row: &Row, place: usize) -> String {
    let cell = row.cells.get(place).cloned().unwrap_or_default();
    if cell.contains('\r') { cell.replace("\r\n", "\n").replace('\r', "\n") } else { cell }
}
