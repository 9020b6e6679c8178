//! The picture of a real queue, as the page has just observed it. That queue has a lock at each end.

use lab_kit::measure::numbers::counted;
use queues::words::State;
use widgets::diagram::{Canvas, Colour, Fill, Rect, glide, label};
use widgets::tag;
use widgets::tag::Tag;

use super::layout::{Layout, Seat};
use super::{CONSUMER, PRODUCER, buffer, items, threads};
use crate::blocking_queue::setup::Conditions;
use crate::blocking_queue::state::Activity;

/// One look at the queue.
pub struct Observed {
    /// Its slots. Messages have none, and no locks either.
    pub capacity: Option<u32>,
    /// How many items have left it.
    pub head: u32,
    /// How many items it holds.
    pub depth: u32,
    pub is_closed: bool,
    /// The producers, and the consumers.
    pub sides: [Vec<Thread>; 2],
}

/// One look at a thread.
pub struct Thread {
    pub name: String,
    /// `None` before it is started.
    pub state: Option<State>,
    /// Whether it holds the lock of its side.
    pub holds_lock: bool,
}

pub fn draw(observed: &Observed, canvas: Canvas) -> Tag {
    let Observed { capacity, head, depth, is_closed, .. } = *observed;
    // The arrows stand at the slots, so even messages need the place of one.
    let layout = Layout::single(canvas, capacity.unwrap_or(1) as usize);
    let row = &layout.rows[0];
    let taken = capacity.map_or(0, |_| (depth as usize).min(row.slots));
    // An item is named by its place in the order of all puts.
    let item = |behind: usize| {
        let number = head.wrapping_add(behind as u32 + 1);
        items::tile(number.to_string(), row.slot(behind), PRODUCER).key(number)
    };
    let level = (depth as i32, capacity.map(|capacity| capacity as i32));
    let locks = capacity.map(|_| {
        tag!(g)
            .children([0, 1].map(|side| lock(observed, &layout, side)))
            .child(buffer::free_slots(row, taken))
            .child(buffer::rooms(Conditions::Two, true, &layout, row))
    });
    let picture = tag!(g, class: "blocking-queue")
        .child(row.monitor.draw(Fill::Outline.class(Colour::Soft), 12.0))
        .child(tag!(g).maybe(locks))
        .child(buffer::filled(&layout, level, is_closed, Colour::Ink))
        .children([0, 1].map(|side| buffer::column(1, &layout, 0, side)))
        .children([0, 1].map(|side| crew(&observed.sides[side], &layout, side)))
        .child(tag!(g, class: "items").children((0..taken).map(item)));
    canvas.svg(format!("The real queue holds {}.", counted(depth, "item"))).child(picture)
}

/// What the lock of the producers (0) or consumers (1) guards: their end of the queue.
fn guarded(layout: &Layout, side: usize) -> Rect {
    let row = &layout.rows[0];
    Rect { height: row.queue.y - row.monitor.y - 6.0, ..row.monitor }.column(side, 2, 0.0)
}

/// The one seat under the lock of a side.
fn holder(layout: &Layout, side: usize) -> Seat {
    let (end, seat) = (guarded(layout, side), layout.rows[0].holder);
    Seat {
        at: seat.at.moved(end.centre().x - seat.at.x, -6.0),
        caption: Some(end.width - 8.0),
        ..seat
    }
}

fn lock(observed: &Observed, layout: &Layout, side: usize) -> Tag {
    let (end, is_held) =
        (guarded(layout, side), observed.sides[side].iter().any(|it| it.holds_lock));
    let name = layout.canvas.pick(["put lock", "get lock"], ["put", "get"])[side];
    let rule = ["one producer at a time", "one consumer at a time"][side];
    let rule = label(holder(layout, side).at, rule).note().within(end.width - 8.0, 2);
    tag!(g)
        .maybe(is_held.then(|| end.draw(Fill::Tint.class(Colour::Lock), 12.0)))
        .maybe((!is_held).then_some(rule))
        .child(buffer::lock(layout, end.at(0.5, 0.0), is_held, [name; 2]))
}

/// The threads of a side, each at home, under its lock or in its waiting room.
fn crew(all: &[Thread], layout: &Layout, side: usize) -> Tag {
    let row = &layout.rows[0];
    let room = Rect { height: row.rooms[side].height - layout.room_title(), ..row.rooms[side] };
    let among = |area, nth: usize| {
        Seat::among(area, nth as u8, all.len() as u8, layout.canvas.pick(30.0, 20.0))
    };
    let one = |(nth, thread): (usize, &Thread)| {
        let (home, (doing, words, colour)) = (among(row.sides[side], nth), activity(thread));
        let seat = match doing {
            _ if thread.holds_lock => holder(layout, side),
            Activity::Sleep => among(room, nth),
            _ => home,
        };
        let (name, own) = (&thread.name, [PRODUCER, CONSUMER][side]);
        let drawn =
            tag!(g, class: "thread", role: "img", "aria-label": [name, ": ", words].concat())
                .child(threads::body(name.clone(), own, (doing, doing == Activity::Killed), seat))
                .maybe(threads::below(seat, words.to_owned(), colour, layout));
        tag!(g).child(threads::outline(name.clone(), home, seat)).child(glide(seat.at).child(drawn))
    };
    tag!(g).children(all.iter().enumerate().map(one))
}

/// What a thread does in the model's terms, and in words with their colour.
fn activity(thread: &Thread) -> (Activity, &'static str, Colour) {
    match thread.state {
        None => (Activity::Gone, "not started", Colour::Soft),
        Some(State::Killed) if thread.holds_lock => {
            (Activity::Killed, "killed with the lock", Colour::Lost)
        }
        Some(State::Killed) => (Activity::Killed, "killed", Colour::Lost),
        _ if thread.holds_lock => (Activity::Move, "has the lock", Colour::Lock),
        Some(State::Starting) => (Activity::Gone, "starts", Colour::Soft),
        Some(State::Running) => (Activity::Away, "runs", Colour::Soft),
        Some(State::Rests) => (Activity::Away, "pauses", Colour::Soft),
        Some(State::WaitsForLock) => (Activity::Queue, "waits for the lock", Colour::Lock),
        Some(State::WaitsForRoom | State::WaitsForItem) => {
            (Activity::Sleep, "sleeps", Colour::Soft)
        }
        Some(State::Stopped | State::StoppedInside) => (Activity::Away, "stopped", Colour::Lost),
        Some(State::Done) => (Activity::Gone, "has ended", Colour::Soft),
    }
}
