//! *For real*, in *Play*: the seats that `faultline one-seat --real` sold under real Redis locks.

use super::{colour_of, seats};
use crate::distributed_locks::messages::Who;
use lab_kit::web::real::{PanelContext, commands, noted, screen};
use lab_kit::web::recorded::{Recording, recorded, steps};
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, Tile, label};
use widgets::{tag, tag::Tag};
use yew::Html;

const QUESTION: &str = "Does a real Redis lock keep a seat from being sold twice?";
const HOW: &str =
    "Run this, and add the option of a row. It needs redis-server, on Linux or macOS.";
const NOTE: &str = "A row is one run, with the buyers A and B as processes. A column is the fault that comes while \
    A pays for that seat. Both pauses outlast A’s lock.";
const COMMANDS: [(&str, &str); 1] = [(
    "faultline one-seat --real --lock redlock --seats 2 --faults kill-redis,delayed-restart",
    "A server that restarts at once lets a second buyer in. One that stays down for a TTL does not.",
)];

fn recording() -> Recording {
    Recording::read(include_str!("../recorded.txt"))
}

pub fn panel(context: &PanelContext) -> Html {
    let it = recording();
    let picture = noted(sales(&it, Canvas::of(context.width)).into(), NOTE);
    let first = screen(
        QUESTION,
        tag!(p).text(answer(&it)),
        recorded(it.source, picture),
        steps(HOW, it.command),
    );
    [first.into(), commands("More to try:", &COMMANDS)].into_iter().collect()
}

/// An option or a fault of the command, in words.
fn words(key: &'static str) -> &'static str {
    match key {
        "--guard=nothing" => "The lock alone",
        "--lock=redlock" => "Five lock servers",
        "--guard=token-on-write" => "Token on writes",
        "--guard=token-on-read-too" => "Token on reads too",
        "--guard=only-if-free" => "Conditional write",
        "long-pause" => "A pauses for long",
        "short-pause" => "A pauses briefly",
        "kill-buyer" => "A is killed",
        "kill-redis" => "Redis restarts",
        other => other,
    }
}

fn is_sold_twice(owners: &str) -> bool {
    owners.contains('+')
}

fn answer(it: &Recording) -> String {
    let twice = |option| {
        let rows = it.rows.iter().filter(|row| row[0] == option);
        rows.flatten().filter(|owners| is_sold_twice(owners)).count()
    };
    let (alone, checked, seats) =
        (twice("--guard=nothing"), twice("--guard=only-if-free"), it.head.len() - 1);
    let word = if alone == 0 { "Yes" } else { "No" };
    format!(
        "{word}. With the lock alone, {alone} of {seats} seats were sold twice. When the database sold only free \
         seats, {checked} were."
    )
}

/// A row of seats for each run.
fn sales(it: &Recording, canvas: Canvas) -> Tag {
    let all = canvas.pick(Rect::new(196.0, 44.0, 496.0, 468.0), Rect::new(6.0, 40.0, 328.0, 376.0));
    let seats = it.head.len() - 1;
    let fault = |(nth, key): (usize, &&'static str)| {
        let column = all.column(nth, seats, 6.0);
        let words =
            label(column.at(0.5, 0.0).moved(0.0, canvas.pick(-22.0, -28.0)), words(key)).bold();
        words.size(Size::Small).within(column.width, 2)
    };
    let run = |(nth, cells): (usize, &Vec<&'static str>)| {
        let row = all.row(nth, it.rows.len(), canvas.pick(12.0, 6.0));
        let (name, option) = (words(cells[0]), cells[0]);
        let title = match canvas.is_wide {
            true => {
                let left = row.at(0.0, 0.4).moved(-184.0, 0.0);
                tag!(g)
                    .child(label(left, name).start().bold())
                    .child(label(left.moved(0.0, 18.0), option).start().note())
            }
            false => tag!(g)
                .child(label(row.at(0.0, 0.1), name).size(Size::Small).start().bold())
                .child(label(row.at(1.0, 0.1), option).end().note()),
        };
        let below = canvas.pick(row, Rect { y: row.y + 18.0, height: row.height - 22.0, ..row });
        let sold = |nth: usize| {
            let said = [name, ", ", words(it.head[nth + 1]), ": sold to ", cells[nth + 1]].concat();
            let seat = seat(cells[nth + 1], nth as u8 + 1, below.column(nth, seats, 6.0), canvas);
            tag!(g, role: "img", "aria-label": said).child(seat)
        };
        title.children((0..seats).map(sold))
    };
    canvas
        .svg("The seats of each run, with their owners".to_owned())
        .children(it.head[1..].iter().enumerate().map(fault))
        .children(it.rows.iter().enumerate().map(run))
}

fn seat(owners: &'static str, number: u8, rect: Rect, canvas: Canvas) -> Tag {
    let (colour, note) = match is_sold_twice(owners) {
        true => (Colour::Lost, "twice!"),
        false => (colour_of(Who(u8::from(owners == "B"))), "sold"),
    };
    let words = Tile::new(owners).note(note);
    match canvas.is_wide {
        true => seats::chair(rect, number, words, colour, Fill::Solid),
        false => words.colour(colour).fill(Fill::Solid).draw(rect),
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_answer_is_read_from_the_recording() {
        let answer = super::answer(&super::recording());
        assert!(answer.starts_with("No. With the lock alone, 3 of 4 seats"), "{answer}");
        assert!(answer.ends_with("0 were."), "{answer}");
    }
}
