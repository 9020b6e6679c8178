//! The groups: each consumer beside its partitions, what travels between them, and what each group has processed.

use super::layout::Layout;
use super::{Frame, colour, logs, name};
use crate::consumer_groups::assignment::in_words;
use crate::consumer_groups::messages::Event;
use crate::consumer_groups::names::GroupId;
use crate::consumer_groups::observer::Effect;
use crate::consumer_groups::state::{Activity, Batch, Consumer, State};
use kernel::NodeStatus;
use kernel::decimal::fixed;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Icon, Rect, Size, Tile, arrow, icon, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

pub(super) fn draw(frame: &Frame<'_>, layout: &Layout) -> Tag {
    let (state, consumers) = (frame.state, 1..=frame.state.consumers.len() as u8);
    tag!(g)
        .child(tag!(g).children(state.group_ids().map(|own| group(state, layout, own))))
        .child(tag!(g).children(consumers.clone().map(|number| consumer(frame, layout, number))))
        .child(tag!(g).children(consumers.filter_map(|number| in_transit(frame, layout, number))))
}

/// A consumer's place: beside its partitions, or below them all if it has none.
pub(super) fn place(state: &State, layout: &Layout, consumer: u8) -> Rect {
    let group = state.consumer(consumer).group;
    let range = |consumer| state.group(group).assignment.range(consumer);
    if !range(consumer).is_empty() {
        return layout.beside(group, &range(consumer));
    }
    let numbers = state.consumers_of(group).map(|(number, _)| number);
    let bench = Vec::from_iter(numbers.filter(|number| range(*number).is_empty()));
    layout.bench(group, bench.partition_point(|number| *number < consumer), bench.len())
}

fn group(state: &State, layout: &Layout, group: GroupId) -> Tag {
    let (heading, own) = (layout.group_heading(group), state.group(group));
    let name = format!("{}{group}", layout.canvas.pick("Group ", ""));
    let (status, tone, fill) = match own.is_rebalancing {
        true => ("rebalance".to_owned(), Colour::Wait, Fill::Dashed),
        false => (format!("lag {}", state.lag(group)), Colour::Ink, Fill::Outline),
    };
    // The arrows to a second group would cross the first.
    let is_read = |partition: &u8| {
        let owner = own.assignment.owner(*partition).map(|owner| state.consumer(owner));
        state.groups.len() == 1 && !own.is_rebalancing && owner.is_some_and(Consumer::is_running)
    };
    let arrows = (0..state.partitions()).filter(is_read).map(|partition| {
        let to = layout.beside(group, &(partition..partition + 1)).at(0.0, 0.5);
        arrow(Way::straight(layout.row(partition).at(1.0, 0.5), to)).colour(colour(group))
    });
    tag!(g)
        .child(layout.column(group).draw(fill.class(colour(group)), 8.0))
        .child(label(heading.at(0.5, 0.32), name).bold().colour(colour(group)))
        .child(label(heading.at(0.5, 0.76), status).size(layout.size()).colour(tone))
        .child(results(state, layout, group))
        .children(arrows)
}

/// The messages that a group has processed last, in that order.
fn results(state: &State, layout: &Layout, group: GroupId) -> Tag {
    let (area, all) = (layout.results(group), &state.totals.0.results[group as usize]);
    let slots = layout.slots as usize + 1;
    let title = match all.is_empty() {
        true => format!("{group} has processed nothing"),
        false => format!("Last processed by {group}"),
    };
    let top = if area.height > 55.0 { 22.0 } else { layout.canvas.pick(18.0, 14.0) };
    let row = Rect { y: area.y + top, height: area.height - top, ..area };
    let tiles = all[all.len().saturating_sub(slots)..].iter().enumerate().map(
        |(nth, (message, effect))| {
            let (note, colour) = match effect {
                Effect::First => ("✓", Colour::Ok),
                Effect::Again => ("again", Colour::Wait),
                Effect::Late(_) => (layout.canvas.pick("out of order", "✕ order"), Colour::Lost),
            };
            let slot = row.column(nth, slots, layout.canvas.pick(5.0, 2.0));
            Tile::new(name(state, message, slot.width))
                .note(note)
                .colour(colour)
                .size(Size::Small)
                .draw(slot)
        },
    );
    let title = label(area.at(0.0, 0.0).moved(0.0, top / 2.0 - 1.0), title).start().bold();
    tag!(g).child(title.size(layout.size()).colour(colour(group))).children(tiles)
}

/// The part of a consumer's box that has its message, or its status.
fn desk(area: Rect, layout: &Layout) -> Rect {
    let height = (area.height - 23.0).min(layout.canvas.pick(44.0, 34.0));
    Rect::around(area.centre().moved(0.0, 6.0), (area.width - 6.0).min(120.0), height)
}

fn consumer(frame: &Frame<'_>, layout: &Layout, number: u8) -> Tag {
    let (state, own) = (frame.state, frame.state.consumer(number));
    let (area, group) = (place(state, layout, number), state.group(own.group));
    let range = group.assignment.range(number);
    if range.is_empty() {
        let (status, ink) = match own.is_running() {
            false => ("crashed", Colour::Lost),
            true if group.assignment.members.contains(&number) => ("idle", Colour::Ink),
            true => ("joins", Colour::Ink),
        };
        let tile = match area.height > 32.0 {
            true => Tile::new(format!("C{number}")).note(status),
            false => Tile::new(format!("C{number} {status}")),
        };
        return tile.colour(ink).fill(Fill::Dashed).draw(area);
    }
    let (node_status, outline) = match own.is_running() {
        true => (NodeStatus::Up, Fill::Tint.class(colour(own.group))),
        false => (NodeStatus::Down, Fill::Dashed.class(Colour::Lost)),
    };
    let desk = desk(area, layout);
    let top = desk.at(0.5, 0.0).moved(0.0, if area.height > 70.0 { -11.0 } else { -8.0 });
    let side = if area.height > 70.0 { 17.0 } else { 12.0 };
    let reads = (area.height > 120.0 && area.width > 70.0).then(|| {
        let words = label(desk.at(0.5, 1.0).moved(0.0, 20.0), in_words(&range));
        words.size(Size::Small).within(area.width - 6.0, 2)
    });
    tag!(g)
        .child(area.draw(outline, 6.0))
        .child(icon(Icon::Server, top.moved(-13.0, 0.0), side).node_status(node_status))
        .child(label(top, format!("C{number}")).start().bold())
        .child(activity(frame, layout, number, desk))
        .maybe(reads)
}

/// What a consumer with partitions is doing.
fn activity(frame: &Frame<'_>, layout: &Layout, consumer: u8, desk: Rect) -> Tag {
    let own = frame.state.consumer(consumer);
    let says =
        |text: &str, colour| label(desk.centre(), text).size(layout.size()).colour(colour).draw();
    let with_gauge = |tile: Tile, part: f64, colour| {
        let gauge = Rect::new(desk.x, desk.bottom() + 1.5, desk.width * part.clamp(0.0, 1.0), 3.0);
        tag!(g)
            .child(tile.size(layout.size()).draw(desk))
            .child(gauge.draw(Fill::Solid.class(colour), 1.5))
    };
    match own.activity {
        Activity::Waiting if frame.state.group(own.group).is_rebalancing => {
            says("stopped", Colour::Ink)
        }
        Activity::Waiting => says("waits", Colour::Ink),
        Activity::Fetching(_) => says("fetches", Colour::Ink),
        Activity::Committing(_) => says("commits", Colour::Ink),
        Activity::Processing(batch) => {
            let part = progress(frame, &Event::Process { consumer });
            with_gauge(held(frame.state, batch, own.group, "working", desk.width), part, Colour::Ok)
        }
        Activity::Crashed => {
            let timeout = Event::Expire { consumer };
            let scheduled = frame.event_queue.iter().find(|scheduled| scheduled.event == timeout);
            let left = fixed(
                scheduled.map_or(0.0, |scheduled| scheduled.due.since(frame.now).as_secs_f64()),
                1,
            );
            let note = format!("{}{left} s", layout.canvas.pick("timeout in ", ""));
            let word = Size::Small.fitting(&["crashed"], desk.width - 4.0).unwrap_or("down");
            let tile = Tile::new(word).note(note).colour(Colour::Lost);
            with_gauge(tile, 1.0 - progress(frame, &timeout), Colour::Lost)
        }
        Activity::Removed => says("removed", Colour::Lost),
    }
}

/// A consumer's copy of the next message of its batch.
fn held(state: &State, batch: Batch, group: GroupId, note: &str, width: f64) -> Tile {
    let note = match batch.end - batch.next {
        1 => note.to_owned(),
        count => format!("+{} more", count - 1),
    };
    Tile::new(name(state, state.message(batch.partition, batch.next), width))
        .note(note)
        .colour(colour(group))
        .fill(Fill::Solid)
}

/// A copy on its way to a consumer, or a commit on its way to the group's offset.
fn in_transit(frame: &Frame<'_>, layout: &Layout, consumer: u8) -> Option<Tag> {
    let (state, Consumer { group, activity }) = (frame.state, frame.state.consumer(consumer));
    let desk = desk(place(state, layout, consumer), layout);
    match activity {
        Activity::Fetching(batch) => {
            let from = logs::place(state, layout, batch.partition, batch.next);
            let at =
                from.centre().towards(desk.centre(), progress(frame, &Event::Fetch { consumer }));
            let copy = held(state, batch, group, "copy", from.width).size(layout.size());
            Some(copy.draw(Rect::around(at, from.width, from.height)))
        }
        Activity::Committing(Batch { partition, end, .. }) => {
            let x = logs::place(state, layout, partition, end).x;
            let to = Place::new(x, layout.track(partition, group).centre().y);
            let at = desk.centre().towards(to, progress(frame, &Event::Commit { consumer }));
            let tile = Tile::new(format!("commit {end}")).colour(colour(group)).fill(Fill::Solid);
            let at = Place { x: at.x.min(layout.canvas.width - 37.0), ..at };
            Some(tile.size(Size::Small).draw(Rect::around(at, 72.0, 20.0)))
        }
        _ => None,
    }
}

/// The part of its time that a scheduled event has behind it.
fn progress(frame: &Frame<'_>, event: &Event) -> f64 {
    let scheduled = frame.event_queue.iter().find(|scheduled| scheduled.event == *event);
    scheduled.map_or(1.0, |scheduled| frame.progress(scheduled))
}
