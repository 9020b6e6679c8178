//! What stays in its place in a stage: the slots under their lock, and the waiting rooms.

use kernel::Frame;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Rect, Size, arrow, label};
use widgets::lock::Lock;
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

use super::layout::{Layout, Row};
use super::{CONSUMER, PRODUCER};
use crate::blocking_queue::BlockingQueue;
use crate::blocking_queue::setup::{Conditions, WhenFull};
use crate::blocking_queue::state::{Activity, Buffer};

/// A stage without its threads and items.
pub fn stage(frame: &Frame<'_, BlockingQueue>, layout: &Layout, stage: u8) -> Tag {
    let (model, nth) = (frame.model, usize::from(stage));
    let (row, buffer) = (&layout.rows[nth], &frame.state.buffers[nth]);
    let paint = match buffer.holder {
        Some(_) => Fill::Tint.class(Colour::Lock),
        None => Fill::Outline.class(Colour::Soft),
    };
    let taken = (buffer.ring.count.max(0) as usize).min(row.slots);
    let is_vacant = layout.is_roomy && buffer.holder.is_none();
    let rule = label(row.holder.at, "one thread at a time").colour(Colour::Soft);
    let can_block = model.when_full == WhenFull::Block
        || frame.state.all(Activity::Sleep).any(|thread| frame.state.thread(thread).task.puts());
    tag!(g, class: "buffer")
        .child(row.monitor.draw(paint, 12.0))
        .maybe(is_vacant.then(|| tag!(g, class: "vacated").child(rule)))
        .child(lock(layout, row.lock, buffer.holder.is_some(), ["unlocked", "locked"]))
        .child(free_slots(row, taken))
        .maybe(layout.is_roomy.then(|| level(model, layout, buffer)))
        .children([0, 1].map(|side| column(model.stages, layout, stage, side)))
        .maybe(layout.rows.get(nth + 1).map(|next| onward(row, next)))
        .child(rooms(model.conditions, can_block, layout, row))
}

/// The slots behind those that are taken.
pub fn free_slots(row: &Row, taken: usize) -> Tag {
    let slot = |behind| match row.slot(behind) {
        slot if slot.height < 20.0 => slot.draw("hairline", 2.0),
        slot => slot.draw(Fill::Dashed.class(Colour::Soft), 5.0),
    };
    tag!(g).children((taken..row.slots).map(slot))
}

/// A lock, with the words for its being free or held.
pub fn lock(layout: &Layout, at: Place, is_held: bool, [free, held]: [&str; 2]) -> Tag {
    let scale = if layout.is_roomy { layout.canvas.pick(1.9, 1.4) } else { 1.0 };
    let [x, y, times] = [at.x, at.y, scale].map(length);
    let glyph = tag!(g, transform: ["translate(", &x, " ", &y, ")scale(", &times, ")"].concat())
        .child(Lock { at: Place::new(0.0, -2.0), is_held }.draw());
    let (words, colour) = if is_held { (held, Colour::Lock) } else { (free, Colour::Soft) };
    let words = label(at.moved(11.0 * scale, -11.0), words).start().bold().colour(colour);
    tag!(g).child(glyph).maybe(layout.is_roomy.then_some(words))
}

/// How full the queue is, under its slots.
fn level(model: &BlockingQueue, layout: &Layout, buffer: &Buffer) -> Tag {
    let count = buffer.ring.count;
    let capacity = (model.when_full != WhenFull::Unbounded).then_some(i32::from(model.capacity));
    let is_wrong = count < 0 || !model.has_room(count - 1);
    filled(
        layout,
        (count, capacity),
        buffer.is_closed,
        if is_wrong { Colour::Lost } else { Colour::Ink },
    )
}

/// The words for so many items in a queue of a capacity.
pub fn filled(
    layout: &Layout,
    (count, capacity): (i32, Option<i32>),
    is_closed: bool,
    colour: Colour,
) -> Tag {
    let words = match capacity {
        None => format!("{count} queued"),
        _ if is_closed => format!("Queue closed: {count} left"),
        _ if count < 0 => "Queue was empty".to_owned(),
        _ if count == 0 => "Queue is empty".to_owned(),
        Some(capacity) if count == capacity => "Queue is full".to_owned(),
        Some(capacity) => format!("Queue: {count} of {capacity}"),
    };
    let words = label(layout.rows[0].queue.at(0.5, 1.0).moved(0.0, 19.0), words).bold();
    words.size(layout.canvas.pick(Size::Large, Size::Normal)).colour(colour).draw()
}

/// The heading of the threads that put (0) or get (1), and the arrow of their items.
pub fn column(stages: u8, layout: &Layout, stage: u8, side: usize) -> Tag {
    let (row, canvas) = (&layout.rows[usize::from(stage)], layout.canvas);
    let (name, colour) = match stage + side as u8 {
        0 => ("Producers".to_owned(), PRODUCER),
        nth if nth == stages => ("Consumers".to_owned(), CONSUMER),
        nth => (format!("Workers {nth}"), CONSUMER),
    };
    let size = canvas.pick(if layout.is_roomy { Size::Large } else { Size::Normal }, Size::Small);
    let above = row.sides[side].at(0.5, 0.0).moved(0.0, if layout.is_roomy { -22.0 } else { -8.0 });
    let (head, y) = (row.slot(0).right(), row.queue.centre().y);
    let tail = 2.0 * row.queue.centre().x - head;
    let (long, gap) = canvas.pick((34.0, 5.0), (13.0, 2.0));
    let from = match layout.is_roomy {
        true => [tail - gap - long, head + gap][side],
        false => [row.monitor.x - long, row.monitor.right()][side],
    };
    let way = Way::straight(Place::new(from, y), Place::new(from + long, y));
    let verb = label(Place::new(from + long / 2.0, y - 16.0), ["put", "get"][side]).colour(colour);
    tag!(g)
        .child(label(above, name).size(size).bold().colour(colour))
        .child(arrow(way).colour(colour).thick())
        .maybe((canvas.is_wide && layout.is_roomy).then_some(verb))
}

/// The way of the workers of a stage to the next queue.
fn onward(row: &Row, next: &Row) -> Tag {
    let (from, to) = (row.sides[1].at(0.5, 1.0), next.sides[0].at(1.0, 0.0).moved(4.0, -10.0));
    let turn = Place::new(from.x - 30.0, from.y + 7.0);
    let end = Place::new(to.x + 30.0, turn.y);
    let way = Way::bent(from.moved(0.0, -6.0), (0.0, 10.0), turn, (16.0, 0.0))
        .then(Way::straight(turn, end))
        .then(Way::bent(end, (-14.0, 0.0), to, (12.0, -6.0)));
    arrow(way).colour(CONSUMER).dashed().draw()
}

/// The waiting rooms, one for each condition variable. Producers have their own only if a put can block.
pub fn rooms(conditions: Conditions, can_block: bool, layout: &Layout, row: &Row) -> Tag {
    let canvas = layout.canvas;
    let rooms: &[(&str, &str)] = match conditions {
        Conditions::One => &[("One waiting room for all", "all wait here")],
        Conditions::Two => &canvas.pick(
            [
                ("Waiting room: for a free slot", "wait for a slot"),
                ("Waiting room: for an item", "wait for an item"),
            ],
            [("Wait for a free slot", "for a slot"), ("Wait for an item", "for an item")],
        ),
    };
    let room = |(rect, (long, short)): (&Rect, &(&str, &str))| {
        let foot = rect.at(0.5, 1.0);
        let title = match layout.is_roomy {
            true => label(foot.moved(0.0, 9.0 - layout.room_title()), *long).bold(),
            false => label(foot.moved(0.0, -9.0), *short).note(),
        };
        let term = label(foot.moved(0.0, canvas.pick(-13.0, -9.0)), "a condition variable");
        tag!(g, class: "room")
            .child(rect.draw("vacant", 12.0))
            .child(title)
            .maybe(layout.is_roomy.then(|| term.note()))
    };
    let unused = usize::from(conditions == Conditions::Two && !can_block);
    tag!(g).children(row.rooms.iter().zip(rooms).skip(unused).map(room))
}
