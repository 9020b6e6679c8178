//! Compares two tables by Merkle trees. Rows are matched by a key, and columns by their names.
//!
//! The hash of its key puts a row into a leaf. So the order of rows does not matter, and a new row moves no other.

pub use super::file::BYTES_MAX;
use super::file::{File, Hashed};
use super::key;
use super::tree::{Descent, Shape, Tree, chain};
use lab_kit::measure::numbers;
use tables::{Table, quoted};

/// So many differences are listed. All are counted.
const LISTED: usize = 1_000;

/// The depth to which the trees are reported.
const TOP: u32 = 4;

/// The user's settings for a comparison. Columns are places in [`Report::columns`].
#[derive(Clone, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Options {
    /// The columns of the key. Without any, the key is detected.
    pub key: Vec<usize>,
    /// Whether numbers are compared by value, so that 2.0 equals 2.
    pub is_numeric: bool,
    /// The columns that are not compared. The key always is.
    pub ignored: Vec<usize>,
}

/// How two files, A and B, differ.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Report {
    /// The columns that both have.
    pub columns: Vec<String>,
    /// Which of them is the key, or the first column of the key.
    pub key: usize,
    /// All columns of the key.
    pub(super) keys: Vec<usize>,
    /// The names of the columns that were not compared: those only in A, those only in B, and the ignored ones.
    pub(super) left_out: [Vec<String>; 3],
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

#[cfg(any(feature = "view", test))]
impl Report {
    /// The result in a sentence or two. It calls the files equal only if every column was compared.
    pub(super) fn headline(&self) -> String {
        let kinds = ["only in A", "only in B", "ignored"];
        let left_out = self.left_out.iter().zip(kinds).filter(|(names, _)| !names.is_empty());
        let left_out = Vec::from_iter(left_out.map(|(names, kind)| match &names[..] {
            [first, _, _, _, ..] => format!("{first} and {} more ({kind})", names.len() - 1),
            _ => format!("{} ({kind})", numbers::list(names)),
        }))
        .join(", ");
        let [only_a, only_b, _] = self.left_out.each_ref().map(|names| !names.is_empty());
        let rows = match (self.counts == [0; 3], left_out.is_empty()) {
            (true, true) => return "The roots are equal: all rows agree in every column.".into(),
            (false, true) => return self.differences(),
            (true, false) => "The other columns show no difference.".to_owned(),
            (false, false) => self.differences(),
        };
        let lead = if only_a || only_b { "The files differ in their columns. " } else { "" };
        format!("{lead}Not compared: {left_out}. {rows}")
    }

    fn differences(&self) -> String {
        let ([changed, a, b], [twice_a, twice_b]) = (self.counts, self.duplicates);
        let [changed, a, b] = [changed, a - twice_a, b - twice_b].map(numbers::count);
        let [compared, all] = self.hashes.map(numbers::count);
        let duplicates = [(twice_a, "A"), (twice_b, "B")].map(|(count, file)| match count {
            0 => String::new(),
            _ => format!(", {} with a duplicate key in {file}", numbers::count(count)),
        });
        format!(
            "Rows: {changed} changed, {a} only in A, {b} only in B{}. Found with {compared} of {all} hashes.",
            duplicates.concat()
        )
    }
}

/// Compares two files, each a name and bytes. `key` is a place in [`Report::columns`]. Without it, the key is the
/// column `id` or `key`, or else the first. If that column has duplicates in both files, a key of up to three
/// columns is sought.
///
/// # Errors
/// A sentence that names the file, what is wrong with it, and what would be right.
#[cfg(test)]
pub fn compare(
    files: [(&str, &[u8]); 2],
    has_header: bool,
    key: Option<usize>,
) -> Result<Report, String> {
    use super::file;
    use tables::{Choice, Text};

    let [a, b] = files.map(|(name, bytes)| file::text(name, Text::read(name, bytes, BYTES_MAX)));
    let texts = [a?, b?];
    let choice = Choice { has_header: Some(has_header), ..Choice::default() };
    let tables = [0, 1].map(|side| (files[side].0, file::table(&texts[side], &choice)));
    compare_tables(tables, &Options { key: key.into_iter().collect(), ..Options::default() })
}

/// The same comparison with all settings.
pub(super) fn compare_tables(
    tables: [(&str, Table); 2],
    options: &Options,
) -> Result<Report, String> {
    let [a, b] = tables.map(|(name, table)| File::open(name, table, options.is_numeric));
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
    let Matching { key, compared, rows, note } = Matching::of([&a, &b], options, &report.columns)?;
    (report.key, report.keys) = (key[0], key);
    let ignored = (0..report.columns.len()).filter(|at| !compared.contains(at));
    report.left_out =
        [a.own_columns(), b.own_columns(), ignored.map(|at| quoted(&report.columns[at])).collect()];
    report.notes = [a.notes(&rows[0]), b.notes(&rows[1]), Vec::from_iter(note)].concat();
    if report.left_out[..2].iter().all(|names| !names.is_empty()) {
        let hint = "Columns are matched by the names in the first row. If that row is data, choose “First row: data” for both files.";
        report.notes.push(hint.into());
    }
    if !a.has_header() && !b.has_header() {
        let hint = "The first rows are compared as data, and columns are matched by their place. If these rows name the columns, choose “First row: header” for both files.";
        report.notes.push(hint.into());
    }
    let pairs = descend(&rows, &mut report);
    if 2 * (report.counts[0] + report.counts[1].min(report.counts[2])) as usize > rows[0].len() {
        let hint = "Most rows differ. Check the key, and how both files write numbers and dates.";
        report.notes.push(hint.into());
    }
    list([&a, &b], &rows, &pairs, &compared, &mut report);
    Ok(report)
}

/// The rows of both files, hashed under one key.
struct Matching {
    key: Vec<usize>,
    compared: Vec<usize>,
    rows: [Vec<Hashed>; 2],
    /// Why the key is not the usual one.
    note: Option<String>,
}

impl Matching {
    /// Under the key that the user chose, or else under the one that is detected.
    fn of(files: [&File; 2], options: &Options, names: &[String]) -> Result<Matching, String> {
        let under = |key: Vec<usize>| {
            let is_compared = |at: &usize| key.contains(at) || !options.ignored.contains(at);
            let compared: Vec<_> = (0..names.len()).filter(is_compared).collect();
            let rows = [files[0].hash(&key, &compared)?, files[1].hash(&key, &compared)?];
            Ok::<_, String>(Matching { key, compared, rows, note: None })
        };
        let chosen: Vec<_> = (0..names.len()).filter(|at| options.key.contains(at)).collect();
        if !chosen.is_empty() {
            return under(chosen);
        }
        let named = files[0].named_key();
        let first = named.unwrap_or(0);
        let usual = under(vec![first])?;
        let Some(key) = usual.better_key(files, named.is_some()) else { return Ok(usual) };
        let shared = usual.shared_keys();
        drop(usual);
        let mut better = under(key)?;
        // A column of values also makes a key unique. But its changed rows then find no partner.
        if better.shared_keys() <= shared {
            drop(better);
            return under(vec![first]);
        }
        let key: Vec<_> = better.key.iter().map(|at| quoted(&names[*at])).collect();
        let (first, key) = (quoted(&names[first]), numbers::list(&key));
        better.note = Some(format!(
            "Column {first} has duplicates in both files, so rows are matched by {key}."
        ));
        Ok(better)
    }

    /// A key without duplicates, if both files have different rows with the same key. Under a name such as `id`,
    /// a single duplicate is a fault of the data.
    fn better_key(&self, files: [&File; 2], is_named: bool) -> Option<Vec<usize>> {
        let is_duplicate = |two: &&[Hashed]| two[0].0 == two[1].0 && two[0].1 != two[1].1;
        for rows in &self.rows {
            rows.windows(2).filter(is_duplicate).nth(is_named.into())?;
        }
        let others = self.compared.iter().filter(|at| !self.key.contains(at));
        let columns: Vec<_> =
            self.key.iter().chain(others).copied().take(key::CANDIDATES_MAX).collect();
        let samples =
            [0, 1].map(|side| files[side].sample(self.rows[side].len(), &columns, &self.compared));
        let found =
            key::find(&samples, columns.len(), self.compared.len() - usize::from(is_named))?;
        let is_found = |at: &usize| found.iter().any(|nth| columns[*nth] == *at);
        Some(self.compared.iter().copied().filter(is_found).collect())
    }

    /// How many different keys both files have.
    fn shared_keys(&self) -> usize {
        let groups = self.rows[0].chunk_by(|a, b| a.0 == b.0);
        groups.filter(|group| !with_key(&self.rows[1], group[0].0).is_empty()).count()
    }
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
        let side = usize::from(cells[0].is_none());
        let key = report.keys.iter().filter_map(|at| Some(cells[side]?[*at].clone()));
        let (hash, key) = (files[side].key_hash(key.clone()), key.collect::<Vec<_>>().join(", "));
        let [a, b] = [0, 1].map(|side| {
            let same_key = with_key(&rows[side], hash);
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
        report.listed.push([key, a, b].map(|text| match text.char_indices().nth(500) {
            Some((end, _)) => [&text[..end], "…"].concat(),
            None => text,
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
