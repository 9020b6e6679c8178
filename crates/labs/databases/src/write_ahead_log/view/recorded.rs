//! *For real*, in *Play*: what `faultline power-cut` found on a real SQLite.

use kernel::decimal::thousands;
use lab_kit::web::real::{PanelContext, commands, screen};
use lab_kit::web::recorded::{Recording, recorded, row, steps, table, verdict};
use widgets::tag;
use yew::Html;

const QUESTION: &str = "Can a power cut lose a confirmed commit of a real SQLite?";
const HOW: &str =
    "Run this. It records every write and fsync, and opens the disks that a power cut could leave.";
const NOTE: &str = "A row is one setting of SQLite. The journal “wal” is a write-ahead log, and “delete” is a \
    rollback journal. “Synchronous” says how often SQLite calls fsync. A red cell counts damaged disks: cases, not \
    probabilities.";
const COMMANDS: [(&str, &str); 2] = [
    (
        "faultline power-cut --journal wal --synchronous normal",
        "One setting, with the operations that lead to a lost commit.",
    ),
    (
        "faultline power-cut --journal wal --synchronous full --ignore-fsync",
        "A disk that only pretends to sync breaks SQLite’s promise.",
    ),
];

fn recording() -> Recording {
    Recording::read(include_str!("../recorded.txt"))
}

pub fn panel(_: &PanelContext) -> Html {
    let it = recording();
    let head = ["setting"].iter().chain(&it.head[2..]).map(|name| (*name).to_owned()).collect();
    let line = |cells: &Vec<&'static str>| {
        let damage = |count: &&str| verdict((*count != "0").then(|| thousands(count)));
        row(["journal ", cells[0]].concat(), ["synchronous ", cells[1]].concat())
            .child(tag!(td).text(promise(cells[2])))
            .child(tag!(td).text(thousands(cells[3])))
            .children(cells[4..].iter().map(damage))
    };
    let picture = recorded(it.source, table(head, it.rows.iter().map(line).collect(), NOTE));
    let first = screen(QUESTION, tag!(p).text(answer(&it)), picture, steps(HOW, it.command));
    [first.into(), commands("More to try:", &COMMANDS)].into_iter().collect()
}

fn promise(key: &'static str) -> &'static str {
    if key == "durable" { "consistent and durable" } else { key }
}

fn answer(it: &Recording) -> String {
    let lost = |level| {
        let row = it.rows.iter().find(|row| row[..2] == ["wal", level]);
        row.map_or(("", ""), |row| (row[6], row[3]))
    };
    let ((normal, of_normal), (full, of_full)) = (lost("normal"), lost("full"));
    let word = if normal == "0" { "No" } else { "Yes, if a commit does not wait for fsync" };
    format!(
        "{word}. With a write-ahead log and “synchronous normal”, {normal} of {of_normal} disks lost a commit. \
         With “full”, {full} of {of_full} did."
    )
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_answer_is_read_from_the_recording() {
        let answer = super::answer(&super::recording());
        assert!(answer.starts_with("Yes") && answer.contains("144 of 313 disks"), "{answer}");
        assert!(answer.ends_with("0 of 177 did."), "{answer}");
    }
}
