//! The log: the latest stored messages of each room, at their positions.

use super::layout::Layout;
use super::{colour, text};
use crate::chat::Chat;
use crate::chat::state::{self, RoomNo, VIEW, name};
use crate::chat::telling::{self, word};
use kernel::Frame;
use widgets::diagram::{Colour, Rect, Size, Tile, glide, label, spotlight};
use widgets::tag;
use widgets::tag::Tag;

/// Between two entries.
const GAP: f64 = 6.0;

/// Draws a row for each room.
pub fn draw(frame: &Frame<'_, Chat>, layout: &Layout) -> Tag {
    let canvas = layout.canvas;
    let title = label(layout.log.at(0.0, 0.0).moved(0.0, -12.0), title(frame.model));
    let rows = frame.state.room_numbers().zip(&frame.state.logs);
    let row = |(number, log): (RoomNo, &state::Log)| {
        let Some(room) = telling::room(frame.state, number) else {
            return row(log, layout.log, canvas.pick(6, 4), true);
        };
        let both = Rect { height: layout.log.height + 16.0, ..layout.log };
        let rect = both.row(usize::from(number), 2, GAP);
        let cells = Rect { x: rect.x + 48.0, width: rect.width - 48.0, ..rect };
        row(log, cells, canvas.pick(8, 4), false)
            .child(label(rect.at(0.0, 0.5), room).note().start())
    };
    tag!(g, class: "room-log")
        .child(title.size(canvas.pick(Size::Normal, Size::Small)).bold().start())
        .children(rows.map(row))
}

/// The name of the log.
pub fn title(chat: &Chat) -> &'static str {
    if chat.servers > 1 { "Shared log" } else { "Log on disk" }
}

/// The end of a log in so many slots. A tall row has the texts, and the positions below it.
fn row(log: &state::Log, rect: Rect, slots: usize, is_tall: bool) -> Tag {
    let first = log.tail().seq.saturating_sub(slots as u64) + 1;
    let slot = |seq: u64| rect.column((seq - first) as usize, slots, GAP);
    let cell = Rect { x: 0.0, y: 0.0, ..slot(first) };
    let below = |cell: Rect, words: String| label(cell.at(0.5, 1.0).moved(0.0, 12.0), words).note();
    let position = |seq: u64| format!("{}{seq}", if seq < 1_000 { "position " } else { "" });
    let entry = |seq: u64| {
        let mut back = log.entries.iter().rev().skip_while(|entry| entry.at.seq > seq).map(name);
        let placed = glide(slot(seq).at(0.0, 0.0)).key(seq);
        let Some(name) = back.next().filter(|_| seq <= log.tail().seq) else {
            return placed
                .child(cell.draw("vacant", 6.0))
                .maybe(is_tall.then(|| below(cell, position(seq))));
        };
        let is_duplicate = back.take(VIEW).any(|other| other == name);
        let tile = match is_tall {
            true => Tile::new(word(name)).note(text(name)),
            false => Tile::new(format!("{seq}: {}", word(name))),
        };
        let words = match is_duplicate {
            true => below(cell, "stored twice".to_owned()).colour(Colour::Lost).bold(),
            false => below(cell, position(seq)),
        };
        placed
            .child(tile.colour(colour(name.0)).draw(cell))
            .maybe(is_tall.then_some(words))
            .maybe(is_duplicate.then(|| spotlight(cell.inset(2.0, 2.0), Colour::Lost)))
    };
    tag!(g).child(tag!(g).children((first..first + slots as u64).map(entry)))
}
