//! *For real*, in *Play*: what `faultline isolation` found on three databases.

use lab_kit::web::real::{PanelContext, commands, screen};
use lab_kit::web::recorded::{Recording, recorded, row, steps, table, verdict};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

const QUESTION: &str =
    "Does the same isolation level prevent the same anomalies in every database?";
const HOW: &str = "Run this. A URL looks like postgres://ann@localhost/shop. Without a server, leave its option out.";
const NOTE: &str = "Each order of the statements was played. A red cell counts the orders whose results no serial \
    order gives. Small words name the price: a wait, an abort (“refuses”), or a deadlock.";
const MORE: &str = "The command prints its table beside the model’s. It touches only tables that it made, and \
    removes them. More to try:";
const COMMANDS: [(&str, &str); 3] = [
    (
        "faultline isolation",
        "The bundled SQLite. It refuses a second writer, and goes wrong only with read_uncommitted.",
    ),
    (
        "faultline isolation --postgres postgres://ann@localhost/shop",
        "All programs on your PostgreSQL. It also counts the refusals of “swap”, “two ids” and “receipts”.",
    ),
    (
        "faultline isolation 'LINK'",
        "Only the program of a link to this lab, such as your own transactions.",
    ),
];

fn recording() -> Recording {
    Recording::read(include_str!("../recorded.txt"))
}

pub fn panel(_: &PanelContext) -> Html {
    let it = recording();
    let head =
        it.head[1..].iter().map(|name| name.replace('-', " ").replace("non ", "non-")).collect();
    let line = |cells: &Vec<&'static str>| {
        row(cells[0], cells[1]).children(cells[2..].iter().map(|it| cell(it)))
    };
    let picture = recorded(it.source, table(head, it.rows.iter().map(line).collect(), NOTE));
    let first = screen(QUESTION, tag!(p).text(answer(&it)), picture, steps(HOW, it.command));
    [first.into(), commands(MORE, &COMMANDS)].into_iter().collect()
}

/// Reads a cell such as `18/20 waits`: the wrong orders, all orders, and the price.
fn read(cell: &str) -> (&str, &str, &str) {
    let (counts, price) = cell.split_once(' ').unwrap_or((cell, ""));
    let (wrong, orders) = counts.split_once('/').unwrap_or_default();
    (wrong, orders, price)
}

fn cell(text: &'static str) -> Tag {
    let (wrong, orders, price) = read(text);
    verdict((wrong != "0").then(|| [wrong, " of ", orders].concat())).child(tag!(small).text(price))
}

fn answer(it: &Recording) -> String {
    let column = it.head.iter().position(|name| *name == "lost-update").unwrap_or_default();
    let lost = |database| {
        let row = it.rows.iter().find(|row| row[..2] == [database, "repeatable read"]);
        read(row.map_or("", |row| row[column]))
    };
    let ((mariadb, orders, _), (postgres, ..)) = (lost("MariaDB"), lost("PostgreSQL"));
    let word = if mariadb == postgres { "Yes" } else { "No" };
    format!(
        "{word}. At repeatable read, MariaDB lost an update in {mariadb} of {orders} orders of the statements. \
         PostgreSQL lost an update in {postgres} of them."
    )
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_answer_is_read_from_the_recording() {
        let answer = super::answer(&super::recording());
        assert!(answer.starts_with("No. ") && answer.contains("in 18 of 20 orders"), "{answer}");
        assert!(answer.ends_with("in 0 of them."), "{answer}");
    }
}
