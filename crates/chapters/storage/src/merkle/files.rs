//! Compares two tables by Merkle trees. Rows are matched by a key, and columns by their names.
//!
//! The hash of its key puts a row into a leaf. So the order of rows does not matter, and a new row moves no other.

use super::tree::{Descent, Shape, Tree, chain};
use std::collections::BTreeMap;
use tables::{Choice, Column, Kind, Row, Separator, Table, Text, Wanted, number, plain, quoted};
use xxhash_rust::xxh3::{xxh3_64, xxh3_64_with_seed};

/// The most bytes of a file, also after unpacking.
pub const BYTES_MAX: u64 = 64 << 20;
const LINES_MAX: usize = 2_000_000;
const COLUMNS_MAX: usize = 1_000;
/// So many differences are listed. All are counted.
const LISTED: usize = 1_000;

/// The depth to which the trees are reported.
const TOP: u32 = 4;

const WANTED: Wanted = Wanted { kind: Kind::Named, columns: &[Column::optional("ids", "id key")] };

/// The user's settings for a comparison. Columns are places in [`Report::columns`].
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Options {
    pub lacks_header: bool,
    pub key: Option<usize>,
    /// Whether numbers are compared by value, so that 2.0 equals 2.
    pub is_numeric: bool,
    /// The columns that are not compared. The key always is.
    pub ignored: Vec<usize>,
}

/// How two files, A and B, differ.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[non_exhaustive]
pub struct Report {
    /// The columns that both have.
    pub columns: Vec<String>,
    /// Which of them is the key.
    pub key: usize,
    /// How many rows are changed, only in A, and only in B.
    pub counts: [u32; 3],
    /// The number of rows only in A, and only in B, that duplicate a key which both files have.
    pub duplicates: [u32; 2],
    /// How many hashes were compared, and how many a tree has.
    pub hashes: [u32; 2],
    /// How the files were read, and what was left out.
    pub notes: Vec<String>,
    /// The first differences: the key, what A has, and what B has.
    pub listed: Vec<[String; 3]>,
    /// The nodes that differ on the first levels of the trees, from the root down.
    pub(super) top: Vec<Vec<u32>>,
    /// How many rows differ below each node of the last of these levels.
    pub(super) below: Vec<u32>,
}

/// A row: the hash of its key, the hash of its cells, and its line.
type Hashed = kernel::order::Place;

struct File<'a> {
    name: &'a str,
    table: Table<'a>,
    /// The name of each column; and what it is matched by: a plain spelling, and how often that came before.
    columns: Vec<(String, (String, usize))>,
    /// The places of the columns that both files have.
    shared: Vec<usize>,
    /// The file's decimal mark, if numbers are compared by value.
    decimal_mark: Option<char>,
}

/// Compares two files, each a name and bytes. `key` is a place in [`Report::columns`]. Without it, the key is the
/// column `id` or `key`, or else the first.
///
/// # Errors
/// A sentence that names the file, what is wrong with it, and what would be right.
pub fn compare(
    files: [(&str, &[u8]); 2],
    has_header: bool,
    key: Option<usize>,
) -> Result<Report, String> {
    compare_with(files, &Options { lacks_header: !has_header, key, ..Options::default() })
}

/// The same comparison with all settings.
pub(super) fn compare_with(files: [(&str, &[u8]); 2], options: &Options) -> Result<Report, String> {
    let [a, b] = files.map(|(name, bytes)| {
        Text::read(name, bytes, BYTES_MAX).map_err(|why| format!("{name}: {why}."))
    });
    let texts = [a?, b?];
    let [a, b] = [0, 1].map(|side| File::open(files[side].0, &texts[side], options));
    let (mut a, mut b, mut report) = (a?, b?, Report::default());
    for (place, (name, id)) in a.columns.iter().enumerate() {
        if let Some(other) = b.columns.iter().position(|it| it.1 == *id) {
            a.shared.push(place);
            b.shared.push(other);
            report.columns.push(name.clone());
        }
    }
    if report.columns.is_empty() {
        let [a, b] =
            [a, b].map(|it| format!("{} begins with {}", it.name, quoted(&it.columns[0].0)));
        return Err(format!(
            "No column has the same name in both files: {a}, and {b}. Each needs one header row, without titles above it."
        ));
    }
    let named = a.shared.iter().position(|place| Some(*place) == a.table.place(0));
    report.key = options.key.filter(|key| *key < a.shared.len()).or(named).unwrap_or(0);
    let is_compared = |at: &usize| *at == report.key || !options.ignored.contains(at);
    let compared: Vec<_> = (0..report.columns.len()).filter(is_compared).collect();
    let rows = [a.hash(&compared, &mut report)?, b.hash(&compared, &mut report)?];
    let pairs = descend(&rows, &mut report);
    if 2 * (report.counts[0] + report.counts[1].min(report.counts[2])) as usize > rows[0].len() {
        let hint = "Most rows differ. Check the key, and how both files write numbers and dates.";
        report.notes.push(hint.into());
    }
    list([&a, &b], &rows, &pairs, &compared, &mut report);
    Ok(report)
}

/// Describes each pair of lines that differ.
fn list(
    files: [&File; 2],
    rows: &[Vec<Hashed>; 2],
    pairs: &[[u32; 2]],
    compared: &[usize],
    report: &mut Report,
) {
    let found = [0, 1].map(|side| files[side].find(pairs.iter().map(|it| it[side])));
    for lines in pairs {
        let cells = [0, 1].map(|side| found[side].get(&lines[side]).and_then(Option::as_ref));
        let value = |side: usize, at: usize| Some(files[side].value(cells[side]?[at].clone()));
        let key = value(0, report.key).or_else(|| value(1, report.key)).unwrap_or_default();
        let [a, b] = [0, 1].map(|side| {
            let same_key = with_key(&rows[side], xxh3_64(key.as_bytes()));
            let Some(own) = cells[side] else {
                return match same_key {
                    [] => "no such row".to_owned(),
                    [row] => format!("has this key once, on line {}", row.2),
                    rows => format!("has this key only {} times", rows.len()),
                };
            };
            let differing = compared.iter().filter(|at| value(0, **at) != value(1, **at));
            let parts = differing.map(|at| format!("{} “{}”", report.columns[*at], own[*at]));
            let is_duplicate = same_key.len() > 1 && cells[1 - side].is_none();
            let mark = if is_duplicate { ", duplicate key" } else { "" };
            format!("line {}{mark}: {}", lines[side], parts.collect::<Vec<_>>().join(", "))
        });
        let key = cells[0].or(cells[1]).map(|cells| cells[report.key].clone());
        report.listed.push([key.unwrap_or_default(), a, b].map(|text| {
            match text.char_indices().nth(500) {
                Some((end, _)) => [&text[..end], "…"].concat(),
                None => text,
            }
        }));
    }
}

/// The rows of a sorted list whose key has this hash.
fn with_key(rows: &[Hashed], key: u64) -> &[Hashed] {
    &rows[rows.partition_point(|row| row.0 < key)..rows.partition_point(|row| row.0 <= key)]
}

/// Counts the rows that differ. Returns the lines of the first, in A and in B. A missing row has `u32::MAX`.
fn descend(rows: &[Vec<Hashed>; 2], report: &mut Report) -> Vec<[u32; 2]> {
    let depth = rows[0].len().max(rows[1].len()).next_power_of_two().ilog2().clamp(1, 20);
    let leaf = |row: &Hashed| (row.0 >> (64 - depth)) as u32;
    let entries = rows.each_ref().map(|rows| rows.iter().map(|row| (leaf(row), row.1)).collect());
    let trees = entries.map(|entries| Tree::new(Shape { depth, stride: 1 }, chain, entries));
    let mut descent = Descent::default();
    while descent.step(&trees) {}
    report.hashes = [descent.compared, (2 << depth) - 1];
    let is_open = |row: &Hashed| descent.differing().binary_search(&leaf(row)).is_ok();
    let open = rows.each_ref().map(|rows| rows.iter().copied().filter(is_open).collect());
    // Equal rows go first, so that rows with the same key are paired only with what is left.
    let (_, rest) = pair(open, |row| (row.0, row.1));
    let top = depth.min(TOP);
    let mut below = vec![0; 1 << top];
    let mut count =
        |rows: &[Hashed]| rows.iter().for_each(|row| below[(row.0 >> (64 - top)) as usize] += 1);
    count(&rest[0]);
    let (mut pairs, [a, b]) = pair(rest, |row| (row.0, 0));
    count(&b);
    report.top = descent.levels.iter().take(top as usize + 1).cloned().collect();
    report.below = below;
    report.counts = [pairs.len(), a.len(), b.len()].map(|count| count as u32);
    report.duplicates = [(&a, &rows[1]), (&b, &rows[0])].map(|(unpaired, other)| {
        unpaired.iter().filter(|row| !with_key(other, row.0).is_empty()).count() as u32
    });
    pairs
        .extend(a.iter().map(|row| [row.2, u32::MAX]).chain(b.iter().map(|row| [u32::MAX, row.2])));
    let mut pairs = kernel::order::sorted(pairs, |[a, b]| ((*a).into(), (*b).into()));
    pairs.truncate(LISTED);
    pairs
}

/// Merges two sorted lists: the lines of rows that agree, and the rest of each list.
fn pair(
    [a, b]: [Vec<Hashed>; 2],
    by: fn(&Hashed) -> (u64, u64),
) -> (Vec<[u32; 2]>, [Vec<Hashed>; 2]) {
    let (mut pairs, mut rest, mut b) =
        (Vec::new(), [Vec::new(), Vec::new()], b.into_iter().peekable());
    for row in a {
        rest[1].extend(std::iter::from_fn(|| b.next_if(|other| by(other) < by(&row))));
        match b.next_if(|other| by(other) == by(&row)) {
            Some(other) => pairs.push([row.2, other.2]),
            None => rest[0].push(row),
        }
    }
    rest[1].extend(b);
    (pairs, rest)
}

impl<'a> File<'a> {
    fn open(name: &'a str, text: &'a Text<'a>, options: &Options) -> Result<File<'a>, String> {
        let has_header = !options.lacks_header;
        if ['\n', '\r'].iter().any(|end| text.as_str().matches(*end).nth(LINES_MAX).is_some()) {
            return Err(format!("{name} has more than 2,000,000 lines: load a part of it."));
        }
        let table =
            Table::of(text, &WANTED, &Choice { has_header: Some(has_header), ..Choice::default() });
        table.check().map_err(|why| format!("{name}: {why}."))?;
        if text.is_garbled(text.as_str()) {
            return Err(format!("{name} has an unknown encoding: save it as UTF-8."));
        }
        let first = table.header().cloned().or_else(|| table.rows().next());
        let first = first.ok_or_else(|| format!("{name} has no rows."))?;
        if first.cells.len() > COLUMNS_MAX {
            return Err(format!("{name} has more than 1,000 columns: load a part of it."));
        }
        let decimal_mark = options.is_numeric.then(|| decimal_mark(&table));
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

    /// The text by which a cell is compared.
    fn value(&self, cell: String) -> String {
        self.decimal_mark.and_then(|mark| number::canonical(&cell, mark == ',')).unwrap_or(cell)
    }

    /// Its rows, in the order of their hashes.
    fn hash(&self, compared: &[usize], report: &mut Report) -> Result<Vec<Hashed>, String> {
        let (name, width, mut rows) = (self.name, self.columns.len(), Vec::new());
        let seeds: Vec<_> = (0..width)
            .map(|place| compared.iter().position(|at| self.shared[*at] == place))
            .collect();
        for row in self.table.rows() {
            if row.width() > width {
                return Err(format!(
                    "{name}: line {} has {} cells, but the first row has {width}. Remove titles above the \
                     header, and quote cells that hold a separator.",
                    row.line,
                    row.width()
                ));
            }
            // Each cell is hashed with its column, so their sum does not depend on the order of columns.
            let filled = (0..row.width()).filter(|at| !row.cells[*at].is_empty());
            let hashes = filled.filter_map(|at| {
                let seed = chain(0, seeds[at]? as u64);
                Some(xxh3_64_with_seed(self.value(cell(&row, at)).as_bytes(), seed))
            });
            let key = xxh3_64(self.value(cell(&row, self.shared[report.key])).as_bytes());
            rows.push((key, hashes.fold(1, u64::wrapping_add), row.line as u32));
        }
        kernel::order::places(&mut rows);
        let mark = match self.decimal_mark {
            Some(',') => ", numbers with a decimal comma",
            Some(_) => ", numbers with a decimal point",
            None => "",
        };
        report.notes.push(format!("{name}: {}{mark}. Rows: {}.", self.table.said(), rows.len()));
        let own =
            (0..width).filter(|at| !self.shared.contains(at)).map(|at| quoted(&self.columns[at].0));
        if self.shared.len() < width {
            report.notes.push(format!(
                "Columns only in {name}, not compared: {}.",
                own.collect::<Vec<_>>().join(", ")
            ));
        }
        if let Some([a, b]) = rows.windows(2).find(|two| two[0].0 == two[1].0) {
            report.notes.push(format!(
                "{name} has duplicate keys, such as on lines {} and {}. Equal rows are matched first.",
                a.2.min(b.2), a.2.max(b.2)));
        }
        Ok(rows)
    }

    /// Reads the shared cells of a few lines again. Keeping all rows would take many times the file's size.
    fn find(&self, lines: impl Iterator<Item = u32>) -> BTreeMap<u32, Option<Vec<String>>> {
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
