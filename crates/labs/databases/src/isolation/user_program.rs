//! The reader's own transactions. Each statement is two parameters, a kind and a number. So links, searches,
//! sweeps and the command line take them as they are. They are hidden from the page's lists, and the
//! lab's editor turns them.

use super::program::Filter::{AtLeast, Id};
use super::program::Statement::{Commit, Delete, If, Insert, Rollback, Select, Update};
use super::program::Value::{Constant, Plus, ReadPlus};
use super::program::{Condition, NAMES, Program, Reading, Row, Statement, Transaction};
use kernel::declare::Setting;
use kernel::{Param, Range};

/// The greatest number of statements in a transaction, before its commit.
pub const LENGTH: usize = 5;
/// The values of every number.
pub const NUMBERS: Range = Range::Linear(-999, 999);

kernel::choices! {
    /// The kind of a statement.
    pub enum Kind {
        None = "none",
        ReadX = "read-x",
        ReadY = "read-y",
        Search = "search",
        LockX = "lock-x",
        LockY = "lock-y",
        IfAtLeast = "if-at-least",
        IfBelow = "if-below",
        IfNoRows = "if-no-rows",
        SetX = "set-x",
        SetY = "set-y",
        AddX = "add-x",
        AddY = "add-y",
        XFromX = "x-from-x",
        XFromY = "x-from-y",
        YFromX = "y-from-x",
        YFromY = "y-from-y",
        Insert = "insert",
        DeleteX = "delete-x",
        DeleteY = "delete-y",
        Rollback = "rollback",
    }
}

/// The words for a statement of the reader's own program.
const STATEMENTS: &[&str] = &[
    "none",
    "read x",
    "read y",
    "search",
    "lock x",
    "lock y",
    "if at least N",
    "if below N",
    "if no rows",
    "set x to N",
    "set y to N",
    "add N to x",
    "add N to y",
    "set x from x",
    "set x from y",
    "set y from x",
    "set y from y",
    "insert",
    "delete x",
    "delete y",
    "rollback",
];

const fn param(key: &'static str, label: &'static str, range: Range, default: i64) -> Param {
    let help = "A part of your own program, which the editor below the player sets.";
    Param { key, label, help, range, default, rank: kernel::Rank::Hidden, ..Param::NONE }
}

macro_rules! statement_params {
    ($($initial:literal $name:literal [$($place:literal)+])+) => {
        /// The first values of x and y, then kind and number of each statement.
        pub const PARAMS: &[Param] = &[
            param("x", "First value of x", NUMBERS, 50),
            param("y", "First value of y", NUMBERS, 50),
            $($(
                Param {
                    labels: STATEMENTS,
                    ..param(concat!($initial, $place), concat!($name, "’s statement ", $place), Kind::RANGE, 0)
                },
                param(concat!($initial, $place, "n"), concat!("N of ", $name, "’s statement ", $place), NUMBERS, 0),
            )+)+
        ];

        /// The keys of all parameters that choose the statements and their order.
        pub const WORKLOAD: &str =
            concat!("program order x y", $($(" ", $initial, $place, " ", $initial, $place, "n"),+),+);
    };
}

statement_params!("a" "Ann" [1 2 3 4 5] "b" "Bob" [1 2 3 4 5] "c" "Cleo" [1 2 3 4 5]);

/// The index among [`PARAMS`] of a statement's kind. Its number follows.
pub const fn index(transaction: usize, place: usize) -> usize {
    2 + 2 * (transaction * LENGTH + place)
}

/// The program of the values of [`PARAMS`]. The third transaction is left out while it is empty.
///
/// # Errors
/// When a transaction inserts twice, or uses a read that it has not made.
pub fn program(values: &[i64]) -> Result<Program, String> {
    let row = |id, start: Option<i64>| Row { table: "items", id, start: start.map(|it| it as i32) };
    let mut rows = vec![row("x", Some(values[0])), row("y", Some(values[1]))];
    let mut transactions = Vec::new();
    for (who, id) in ["a", "b", "c"].into_iter().enumerate() {
        let statement = |place| {
            let at = index(who, place);
            Kind::of(values[at]).statement(values[at + 1] as i32, rows.len())
        };
        let mut statements: Vec<_> = (0..LENGTH).filter_map(statement).collect();
        if who == 2 && statements.is_empty() {
            break;
        }
        match statements.iter().position(|it| *it == Rollback) {
            Some(last) => statements.truncate(last + 1),
            None => statements.push(Commit),
        }
        check(&statements, &rows).map_err(|why| [NAMES[who], &why].concat())?;
        if statements.iter().any(|it| matches!(it, Insert(..))) {
            rows.push(row(id, None));
        }
        transactions.push(Transaction { goal: "", statements, is_read_only: false });
    }
    let order = (0..=LENGTH).flat_map(|_| 0..transactions.len()).collect();
    Ok(Program { column: "value", rows, transactions, order })
}

/// The error is the rest of a sentence about the transaction.
fn check(statements: &[Statement], rows: &[Row]) -> Result<(), String> {
    for (at, statement) in statements.iter().enumerate() {
        let mut before = statements[..at].iter();
        match *statement {
            Insert(..) if before.any(|it| matches!(it, Insert(..))) => {
                return Err(" inserts twice. A transaction can insert one row.".to_owned());
            }
            If(_) if !before.any(|it| matches!(it, Select(..))) => {
                return Err(" has an “if” with nothing to test. Read a row earlier.".to_owned());
            }
            Update(_, ReadPlus(row, _)) => {
                let reads = |it: &Statement| matches!(it, Select(of, _) if of.is_search() || *of == Id(row));
                if !before.any(reads) {
                    let id = rows[row].id;
                    return Err(format!(" uses :{id} without reading it. Read {id} earlier."));
                }
            }
            _ => {}
        }
    }
    Ok(())
}

impl Kind {
    /// The statement with a number. An insert makes the row of this index.
    pub fn statement(self, number: i32, new_row: usize) -> Option<Statement> {
        Some(match self {
            Kind::None => return None,
            Kind::ReadX => Select(Id(0), Reading::Plain),
            Kind::ReadY => Select(Id(1), Reading::Plain),
            Kind::Search => Select(AtLeast(number), Reading::Plain),
            Kind::LockX => Select(Id(0), Reading::ForUpdate),
            Kind::LockY => Select(Id(1), Reading::ForUpdate),
            Kind::IfAtLeast => If(Condition::SumAtLeast(number)),
            Kind::IfBelow => If(Condition::SumBelow(number)),
            Kind::IfNoRows => If(Condition::NoRows),
            Kind::SetX => Update(Id(0), Constant(number)),
            Kind::SetY => Update(Id(1), Constant(number)),
            Kind::AddX => Update(Id(0), Plus(number)),
            Kind::AddY => Update(Id(1), Plus(number)),
            Kind::XFromX => Update(Id(0), ReadPlus(0, number)),
            Kind::XFromY => Update(Id(0), ReadPlus(1, number)),
            Kind::YFromX => Update(Id(1), ReadPlus(0, number)),
            Kind::YFromY => Update(Id(1), ReadPlus(1, number)),
            Kind::Insert => Insert(new_row, Constant(number)),
            Kind::DeleteX => Delete(Id(0)),
            Kind::DeleteY => Delete(Id(1)),
            Kind::Rollback => Rollback,
        })
    }
}
