//! The two ends of a message: the dead-letter queue, and the database with its charges.

use super::{Database, Layout, Tiles, colour, tile};
use crate::message_queue::payment::{Key, Ledger, Outcome, Receipt};
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Icon, Rect, Size, Tile, arrow, icon, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

pub fn draw(it: &Database<'_>, layout: &Layout, workers: usize, tiles: &mut Tiles) -> Tag {
    let line = |from, to| arrow(Way::straight(from, to)).colour(Colour::Soft);
    let down = |x, from: Rect, to: Rect| {
        line(Place::new(x, from.bottom() + 2.0), Place::new(x, to.y - 1.0))
    };
    let dead = it.has_dead_letters.then(|| {
        let rect = layout.dead_letters;
        let letters = dead_letters(it.ledger, layout, rect, tiles);
        letters.child(down(rect.centre().x, layout.queue, rect))
    });
    let base = if layout.is_small || it.has_dead_letters { layout.database } else { layout.bottom };
    let across = |nth| {
        let from = layout.worker(nth, workers).at(1.0, 0.5);
        line(from.moved(2.0, 0.0), Place::new(base.x - 1.0, from.y))
    };
    let writes = match base.x > layout.workers.right() {
        true => tag!(g).children((0..workers).map(across)),
        false => tag!(g).child(down(layout.workers.centre().x, layout.workers, base)),
    };
    tag!(g).child(writes).child(database(it, layout, base, tiles)).maybe(dead)
}

fn dead_letters(ledger: &Ledger, layout: &Layout, rect: Rect, tiles: &mut Tiles) -> Tag {
    let (columns, heading) = layout.canvas.pick((2, 30.0), (1, 36.0));
    let rows = if rect.height > 100.0 { 2 } else { 1 };
    let room =
        Rect { y: rect.y + heading, height: rect.height - heading - 5.0, ..rect }.inset(6.0, 0.0);
    let hidden = ledger.dead_letters.len().saturating_sub(columns * rows);
    for (nth, message) in ledger.dead_letters[hidden..].iter().enumerate() {
        let slot = room.row(nth / columns, rows, 4.0).column(nth % columns, columns, 6.0);
        let slot = Rect { height: slot.height.min(46.0), ..slot };
        tiles.add(*message, 0, tile(*message, slot.width), slot);
    }
    let colour = if ledger.dead > 0 { Colour::Lost } else { Colour::Soft };
    let words = format!("Dead-letter queue: {}", ledger.dead);
    let name = label(rect.at(0.5, 0.0).moved(0.0, layout.canvas.pick(15.0, 11.0)), words);
    let name = name.bold().colour(colour).size(layout.canvas.pick(Size::Normal, Size::Small));
    tag!(g).child(rect.draw(Fill::Outline.class(colour), 6.0)).child(name.within(rect.width, 2))
}

fn database(it: &Database<'_>, layout: &Layout, rect: Rect, tiles: &mut Tiles) -> Tag {
    let (heading, indent) = layout.canvas.pick((30.0, 68.0), (24.0, 52.0));
    let size = layout.canvas.pick(Size::Normal, Size::Small);
    let rows = Rect { y: rect.y + heading, height: rect.height - heading - 5.0, ..rect };
    let top = rect.at(0.0, 0.0).moved(16.0, heading / 2.0);
    let name = match layout.is_small {
        true => "Database",
        false => layout.canvas.pick("Database: charges in their order", "Database: charges"),
    };
    let ids = it.shows_ids.then(|| {
        let down = if rect.height > rect.width { 18.0 } else { 0.0 };
        let at = Place::new(rect.right() - 7.0, top.y + down);
        label(at, "stores each id").end().size(size).colour(Colour::Ok)
    });
    let frame = tag!(g)
        .child(rect.draw(Fill::Outline.class(Colour::Soft), 6.0))
        .child(icon(Icon::Database, top, heading * 0.66))
        .child(label(top.moved(14.0, 0.0), name).start().bold().size(size))
        .maybe(ids);
    if layout.is_small {
        named_charges(&it.ledger.rows[0], layout, rows.inset(6.0, 0.0), tiles);
        return frame;
    }
    frame.children((0..it.keys).map(Key).map(|key| {
        let line = rows.row(key.at(), it.keys.into(), 4.0);
        let line = Rect::around(line.centre(), line.width, line.height.min(34.0));
        let room = Rect { x: line.x + indent, width: line.width - indent - 4.0, ..line };
        charges(&it.ledger.rows[key.at()], room, size, tiles);
        let name = label(line.at(0.0, 0.5).moved(7.0, 0.0), key.name());
        name.start().bold().size(size).colour(colour(key))
    }))
}

/// The word for what is special about a result, and its paint.
fn result(receipt: &Receipt, outcome: Outcome) -> (&'static str, Colour, Fill) {
    match outcome {
        Outcome::Charged => ("", colour(receipt.message.key), Fill::Tint),
        Outcome::Early => (" too early", Colour::Wait, Fill::Solid),
        Outcome::Late => (" too late", Colour::Lost, Fill::Solid),
        Outcome::Twice => (" again", Colour::Lost, Fill::Solid),
        Outcome::Ignored => (" ignored", Colour::Ok, Fill::Dashed),
        Outcome::Lost => (" lost", Colour::Lost, Fill::Dashed),
    }
}

/// The latest results of the only key, as large as its messages: in a column on a laptop, and else in a row.
fn named_charges(results: &[(Receipt, Outcome)], layout: &Layout, room: Rect, tiles: &mut Tiles) {
    let most = layout.canvas.pick(3, 2);
    let column = Rect { y: room.y + 14.0, height: room.height - 14.0, ..room };
    let latest = &results[results.len().saturating_sub(most)..];
    for (nth, (receipt, outcome)) in latest.iter().enumerate() {
        let (word, colour, fill) = result(receipt, *outcome);
        let note = match outcome {
            Outcome::Ignored => "duplicate: ignored".to_owned(),
            Outcome::Lost => "lost".to_owned(),
            _ => ["charged", word].concat(),
        };
        let slot = layout.canvas.pick(column.row(nth, most, 4.0), room.column(nth, most, 4.0));
        let tile = Tile::new(receipt.message.to_string()).note(note).colour(colour).fill(fill);
        tiles.add(receipt.message, receipt.receive, tile, slot);
    }
}

/// As many of a key's latest results as have room, from left to right.
fn charges(results: &[(Receipt, Outcome)], room: Rect, size: Size, tiles: &mut Tiles) {
    let (mut fitting, mut used) = (Vec::new(), 0.0);
    for (receipt, outcome) in results.iter().rev() {
        let (word, colour, fill) = result(receipt, *outcome);
        let text = format!("{}{word}", receipt.message.number);
        let width = label(room.centre(), &text).size(size).bold().width() + size.units() * 1.6;
        if used + width > room.width {
            break;
        }
        used += width + 4.0;
        fitting.push((receipt, Tile::new(text).size(size).colour(colour).fill(fill), width));
    }
    for (receipt, tile, width) in fitting {
        used -= width + 4.0;
        tiles.add(receipt.message, receipt.receive, tile, Rect { x: room.x + used, width, ..room });
    }
}
