//! The topic: each partition's latest messages, and below them each group's committed offset and lag.

use super::layout::Layout;
use super::{Frame, colour, name};
use crate::consumer_groups::names::GroupId;
use crate::consumer_groups::params::Mistake;
use crate::consumer_groups::state::State;
use widgets::circle::Place;
use widgets::diagram::text::abbreviate;
use widgets::diagram::{Colour, Fill, Icon, Rect, Size, Tile, glide, icon, label};
use widgets::path::path;
use widgets::tag;
use widgets::tag::Tag;

pub(super) fn draw(frame: &Frame<'_>, layout: &Layout) -> Tag {
    let rows = (0..frame.state.partitions()).map(|partition| row(frame.state, layout, partition));
    tag!(g).child(heading(frame, layout)).children(rows)
}

/// The offset of the first message that a partition shows.
fn first_shown(state: &State, layout: &Layout, partition: u8) -> u32 {
    state.end(partition).saturating_sub(layout.slots)
}

/// The place of an offset. One that is too old to be shown has the first place.
pub(super) fn place(state: &State, layout: &Layout, partition: u8, offset: u32) -> Rect {
    layout.slot(partition, offset.saturating_sub(first_shown(state, layout, partition)))
}

/// The topic's name, where the hash puts the latest key, and the mistake of this run.
fn heading(frame: &Frame<'_>, layout: &Layout) -> Tag {
    let (area, partitions) = (layout.heading, frame.state.partitions());
    let side = layout.canvas.pick(30.0, 22.0);
    let line = |down, text: String| {
        label(area.at(0.0, down).moved(side + 10.0, 0.0), text).start().size(layout.size())
    };
    let room = area.width - side - 12.0;
    let hash = frame.state.totals.0.newest.map(|(partition, offset)| {
        let key = &frame.state.message(partition, offset).key;
        let (partition, word) = (key.partition(partitions), layout.canvas.pick("partition ", ""));
        let hash = |key: &str| format!("hash({key}) mod {partitions} = {word}{partition}");
        hash(&abbreviate(&key.0, &[], |key| line(0.0, hash(key)).width() <= room))
    });
    let hash = match partitions {
        1 => "all messages go to one log".to_owned(),
        _ => hash.unwrap_or_else(|| "a key’s hash picks its partition".to_owned()),
    };
    let title = line(0.28, "Topic: orders".to_owned()).bold();
    let names: &[&str] = match frame.model.mistake {
        Mistake::None => &[],
        Mistake::CommitFirst => &["Commits at the fetch", "commit at fetch"],
        Mistake::TimedCommit => &["Commits on a timer", "timed commit"],
        Mistake::NoDrain => {
            &["Mistake: new partition despite lag", "Mistake: ignores lag", "ignores lag"]
        }
    };
    // The learner judges the ways to commit, so their names give no verdict.
    let colour = if frame.model.mistake == Mistake::NoDrain { Colour::Lost } else { Colour::Soft };
    let mistake = Size::Small
        .fitting(names, area.width - side - title.width() - 18.0)
        .map(|name| label(area.at(1.0, 0.28), name).end().size(Size::Small).bold().colour(colour));
    tag!(g)
        .child(icon(Icon::Queue, area.at(0.0, 0.5).moved(side / 2.0 + 2.0, 0.0), side))
        .child(title)
        .maybe(mistake)
        .child(line(0.72, hash).within(room, 1))
}

fn row(state: &State, layout: &Layout, partition: u8) -> Tag {
    let (area, first) = (layout.row(partition), first_shown(state, layout, partition));
    let slot = layout.slot(partition, 0);
    let has_note = first > 0 && slot.height > 28.0;
    let at = Place::new(
        area.x + layout.canvas.pick(6.0, 3.0),
        slot.centre().y - if has_note { 7.0 } else { 0.0 },
    );
    let name =
        label(at, format!("{}{partition}", layout.canvas.pick("partition ", "P"))).start().bold();
    let older = label(
        at.moved(0.0, 15.0),
        format!("{first}{}", layout.canvas.pick(" older kept", " more")),
    );
    let messages =
        (first..state.end(partition)).map(|offset| message(state, layout, partition, offset));
    tag!(g)
        .child(area.draw(Fill::Wash.class(Colour::Soft), 6.0))
        .child(name)
        .maybe(has_note.then(|| older.start().note().within(slot.x - at.x, 1)))
        .child(tag!(g).children(messages))
        .children(state.group_ids().map(|group| track(state, layout, partition, group)))
}

fn message(state: &State, layout: &Layout, partition: u8, offset: u32) -> Tag {
    let (message, slot) =
        (state.message(partition, offset), place(state, layout, partition, offset));
    let is_lost =
        state.group_ids().any(|group| state.lost(group, partition).any(|lost| lost == offset));
    let (whole, short) = (message.to_string(), name(state, message, slot.width));
    // The whole name is a tooltip, and the mark on the user's message finds the tile by it.
    let cover = (short != whole).then(|| {
        tag!(rect, width: slot.width, height: slot.height, fill: "transparent")
            .child(tag!(title).text(whole))
    });
    let tile = match is_lost {
        true => Tile::new(short).note("skipped").colour(Colour::Lost),
        false => Tile::new(short).note(format!("offset {offset}")).fill(Fill::Outline),
    };
    let named = tag!(g, role: "img", "aria-label": format!("{message}, offset {offset} of partition {partition}"));
    let drawn = tile.size(layout.size()).draw(Rect { x: 0.0, y: 0.0, ..slot });
    glide(slot.at(0.0, 0.0)).key(offset.to_string()).child(named.child(drawn).maybe(cover))
}

/// A pointer at a group's committed offset, and a bar from there to the end of the log.
fn track(state: &State, layout: &Layout, partition: u8, group: GroupId) -> Tag {
    let (area, own) = (layout.track(partition, group), colour(group));
    let (committed, lag) = (state.committed(group, partition), state.lag_in(group, partition));
    let [x, end] =
        [committed, state.end(partition)].map(|offset| place(state, layout, partition, offset).x);
    let (x, y) = (x.min(area.right()), area.centre().y);
    let bar = Rect { x, width: end.min(area.right()) - x, ..area };
    let bar = tag!(g).child(bar.draw(Fill::Wash.class(Colour::Wait), 0.0)).child(
        Rect { y: bar.bottom() - 1.0, height: 2.0, ..bar }
            .draw(Fill::Solid.class(Colour::Wait), 0.0),
    );
    let words = |at: f64, text: String| label(Place::new(at, 0.0), text).size(Size::Small).bold();
    // A bare “committed 0” would read as if message 0 were done.
    let position = format!("{} {committed}", layout.canvas.pick("committed: next is", "next"));
    let with_lag = if lag == 0 { position.clone() } else { format!("{position}, lag {lag}") };
    let (left, right) = (words(-8.0, position).end().colour(own), words(9.0, with_lag));
    // The words stand below the message that they name, unless the row ends there.
    let (left, right) = match x + 9.0 + right.width() > area.right() && left.width() < x - area.x {
        true => (Some(left), (lag > 0).then(|| words(9.0, format!("lag {lag}")))),
        false => (None, Some(right)),
    };
    let right = right.map(|right| right.start().colour(if lag == 0 { own } else { Colour::Ink }));
    let half = (area.height / 2.0).min(6.0);
    let pointer = match committed < first_shown(state, layout, partition) {
        true => [-half, 0.0, half, -half, half, half],
        false => [0.0, -half, half, half, -half, half],
    };
    let pointer = path(&[('M', &pointer), ('Z', &[])]);
    let pointer = tag!(path, class: Fill::Solid.class(own), d: pointer);
    let at = Place::new(layout.row(partition).x + layout.canvas.pick(6.0, 3.0), y);
    let name = label(at, group.to_string()).size(Size::Small).bold();
    tag!(g)
        .child(name.start().colour(own))
        .child(tag!(g).maybe((lag > 0).then_some(bar)))
        .child(glide(Place::new(x, y)).child(pointer).maybe(left).maybe(right))
}
