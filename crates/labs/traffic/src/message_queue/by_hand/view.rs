//! The picture of the user's messages. Each goes down from the queue to a worker, and on to the database.

use super::ByHand;
use crate::message_queue::messages::{Event, Fact, Short};
use crate::message_queue::params::{MessageQueue, Mistake};
use crate::message_queue::payment::{Message, Outcome};
use crate::message_queue::picture::COLOURS;
use crate::message_queue::state::Worker;
use kernel::{Frame, NodeStatus};
use lab_kit::Lab;
use lab_kit::view::Scene;
use widgets::circle::Place;
use widgets::diagram::text::abbreviate;
use widgets::diagram::{Canvas, Colour, Fill, Icon, Rect, Size, Tile, arrow, glide, icon, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;
use yew::Html;

/// A shortened name differs from those of so many messages on either side.
const NEAR: usize = 6;

struct Board<'a> {
    hand: &'a ByHand,
    frame: &'a Frame<'a, MessageQueue>,
    canvas: Canvas,
    /// The rows of queue, workers and database.
    rows: [Rect; 3],
    /// Each tile with its message's serial number and its delivery. The queue's own copy has the delivery 0.
    tiles: Vec<((u32, u32), Tag)>,
}

pub(super) fn picture(hand: &ByHand, frame: &Frame<'_, MessageQueue>, scene: &Scene) -> Html {
    let canvas = Canvas::of(scene.width);
    let area = canvas.rect().inset(canvas.pick(40.0, 4.0), canvas.pick(16.0, 4.0));
    let rows = [0, 1, 2].map(|nth| area.row(nth, 3, canvas.pick(52.0, 44.0)));
    let mut board = Board { hand, frame, canvas, rows, tiles: Vec::new() };
    let parts = [board.queue(), board.worker(1), board.worker(2), board.database()];
    // A tile glides only if it keeps its place among its siblings. The mark goes to a message's latest delivery.
    let rank = |((serial, receive), _): &((u32, u32), Tag)| ((*serial).into(), (!receive).into());
    let tiles = kernel::order::sorted(board.tiles, rank).into_iter().map(|(_, tile)| tile);
    canvas
        .svg(frame.model.summary(frame.state))
        .children(parts)
        .child(tag!(g).children(tiles))
        .into()
}

impl Board<'_> {
    /// A message's name within a width. Its number tells it from another with the same text.
    fn name(&self, message: Message, width: f64) -> String {
        let near = self.hand.texts.iter().skip((message.serial as usize).saturating_sub(NEAR + 1));
        let near = Vec::from_iter(near.take(2 * NEAR + 1).map(|text| &**text));
        let name = |text: &str| format!("#{} {text}", message.serial);
        let fits = |text: &str| Size::Small.fitting(&[&name(text)], width).is_some();
        name(&abbreviate(self.hand.text(message), &near, fits))
    }

    fn small(&self) -> Size {
        self.canvas.pick(Size::Normal, Size::Small)
    }

    /// A box with an icon and a name.
    fn part(&self, rect: Rect, shape: Icon, name: &str, node_status: NodeStatus) -> Tag {
        let (side, size) = self.canvas.pick((26.0, Size::Large), (20.0, Size::Normal));
        let at = rect.at(0.0, 0.0).moved(8.0 + side / 2.0, 6.0 + side / 2.0);
        let class = match node_status {
            NodeStatus::Down => Fill::Dashed.class(Colour::Lost),
            _ => Fill::Outline.class(Colour::Soft),
        };
        tag!(g)
            .child(rect.draw(class, 8.0))
            .child(icon(shape, at, side).node_status(node_status))
            .child(label(at.moved(side / 2.0 + 7.0, 0.0), name).start().bold().size(size))
    }

    /// Words in a box's upper right corner.
    fn remark(&self, rect: Rect, words: String, colour: Colour) -> Tag {
        let at = rect.at(1.0, 0.0).moved(-8.0, self.canvas.pick(19.0, 16.0));
        label(at, words).end().size(self.small()).colour(colour).draw()
    }

    /// One of so many places for tiles in a box.
    fn slot(&self, rect: Rect, nth: usize, count: usize) -> Rect {
        let height = self.canvas.pick(56.0, 46.0);
        let row = Rect { y: rect.bottom() - height - 14.0, height, ..rect.inset(8.0, 0.0) };
        row.column(nth, count, self.canvas.pick(10.0, 6.0))
    }

    fn add(
        &mut self,
        message: Message,
        receive: u32,
        (note, colour, fill): (&str, Colour, Fill),
        rect: Rect,
    ) {
        let tile =
            Tile::new(self.name(message, rect.width - 4.0)).note(note).colour(colour).fill(fill);
        let drawn = tile.size(self.canvas.pick(Size::Large, Size::Normal)).draw(Rect {
            x: 0.0,
            y: 0.0,
            ..rect
        });
        let key = format!("{}-{receive}", message.serial);
        self.tiles
            .push(((message.serial, receive), glide(rect.at(0.0, 0.0)).key(key).child(drawn)));
    }

    fn queue(&mut self) -> Tag {
        let (frame, rect, slots) = (self.frame, self.rows[0], 3);
        let gone = self.hand.told.iter().find_map(|fact| match *fact {
            Fact::Deleted { message, .. } | Fact::Taken { message, .. } => {
                Some((message, "deleted", Colour::Soft))
            }
            Fact::Dead { message, .. } => Some((message, "dead letter", Colour::Lost)),
            _ => None,
        });
        if let Some((message, note, colour)) = gone {
            self.add(message, 0, (note, colour, Fill::Dashed), self.slot(rect, 0, slots));
        }
        let (stored, first) = (&frame.state.queue.lanes()[0], usize::from(gone.is_some()));
        // The newest message is always in sight.
        let unseen = (first + stored.len()).saturating_sub(slots);
        let seen = stored
            .iter()
            .take(slots - first - 1)
            .chain(stored.iter().skip(slots - first - 1 + unseen));
        for (nth, it) in (first..).zip(seen) {
            let (message, slot) = (it.message, self.slot(rect, nth, slots));
            let timeout = frame
                .event_queue
                .iter()
                .find(|scheduled| scheduled.event == Event::Expire { message });
            let note = match timeout {
                Some(scheduled) => format!("hidden: {}", Short(scheduled.due.since(frame.now))),
                None => "hidden".to_owned(),
            };
            match it.is_hidden {
                true => self.add(message, 0, (&note, COLOURS[0], Fill::Dashed), slot),
                false => {
                    self.add(message, it.receives + 1, ("queued", COLOURS[0], Fill::Tint), slot)
                }
            }
        }
        let remark = match (unseen, frame.state.totals.0.ledger.dead) {
            (0, 0) => format!("visibility timeout: {}", Short(frame.model.timeout)),
            (0, dead) => format!("dead-letter queue: {dead}"),
            _ => format!("{} messages, {unseen} not shown", stored.len()),
        };
        let empty = label(self.slot(rect, 0, 1).centre(), "empty").colour(Colour::Soft);
        self.part(rect, Icon::Queue, "Queue", NodeStatus::Up)
            .child(self.remark(rect, remark, Colour::Soft))
            .maybe((first + stored.len() == 0).then_some(empty))
    }

    fn worker(&mut self, worker: u8) -> Tag {
        let rect = self.rows[1].column(usize::from(worker) - 1, 2, self.canvas.pick(40.0, 10.0));
        let (state, slot) =
            (self.frame.state.workers[usize::from(worker) - 1], self.slot(rect, 0, 1));
        let slot = Rect::around(slot.centre(), slot.width.min(194.0), slot.height);
        let says = |words: &str, colour| {
            label(slot.centre(), words).colour(colour).within(rect.width - 8.0, 2)
        };
        let doing = match (state, self.hand.dropped) {
            (Worker::Working { receipt, .. }, _) => {
                let note = format!("delivery {}", receipt.receive);
                self.add(receipt.message, receipt.receive, (&note, COLOURS[0], Fill::Solid), slot);
                None
            }
            (Worker::Down, Some(message)) => Some(
                says(
                    &[
                        "crashed with ",
                        &self.name(message, rect.width - 8.0).replace(' ', "\u{a0}"),
                    ]
                    .concat(),
                    Colour::Lost,
                )
                .bold(),
            ),
            (Worker::Deleting { .. }, _) => Some(says("acknowledges", Colour::Ink)),
            _ => Some(says("idle", Colour::Soft)),
        };
        let node_status = if state == Worker::Down { NodeStatus::Down } else { NodeStatus::Up };
        self.part(rect, Icon::Server, &format!("Worker {worker}"), node_status)
            .maybe(doing)
            .child(self.arrows(worker, state, rect))
    }

    /// What a worker has done since the latest press.
    fn arrows(&self, number: u8, state: Worker, rect: Rect) -> Tag {
        let did = |is_it: &dyn Fn(Fact) -> Option<u8>| {
            self.hand.told.iter().any(|it| is_it(it.clone()) == Some(number))
        };
        let has_written = did(&|fact| match fact {
            Fact::Charged { worker, .. } | Fact::Ignored { worker, .. } => Some(worker),
            _ => None,
        });
        let has_deleted =
            did(&|fact| if let Fact::Deleted { worker, .. } = fact { Some(worker) } else { None });
        let (x, [queue, _, database]) = (rect.at(0.3, 0.0).x, self.rows);
        let line = |from: f64, to: f64, words: &str, colour| {
            let (from, to) = (Place::new(x, from), Place::new(x, to));
            let line = arrow(Way::straight(from, to)).colour(colour);
            let words =
                label(from.towards(to, 0.5).moved(10.0, 0.0), words).start().size(self.small());
            let is_used = colour != Colour::Soft;
            tag!(g)
                .child(if is_used { line.thick() } else { line.dashed() })
                .child(words.colour(colour))
        };
        let (top, bottom) = (queue.bottom() + 3.0, rect.y - 3.0);
        let upper = match state {
            Worker::Working { receipt, .. } if receipt.receive > 1 => {
                line(top, bottom, "receive again", COLOURS[0])
            }
            Worker::Working { .. } => line(top, bottom, "receive", COLOURS[0]),
            Worker::Down if self.frame.model.mistake != Mistake::DeleteFirst => {
                line(bottom, top, "✕ no ack", Colour::Soft)
            }
            _ if has_deleted || matches!(state, Worker::Deleting { .. }) => {
                line(bottom, top, "acknowledge", Colour::Ok)
            }
            _ => line(top, bottom, "receive", Colour::Soft),
        };
        let colour = if has_written { Colour::Ok } else { Colour::Soft };
        tag!(g).child(upper).child(line(rect.bottom() + 3.0, database.y - 3.0, "charge", colour))
    }

    fn database(&mut self) -> Tag {
        let (totals, rect, slots) = (&self.frame.state.totals.0, self.rows[2], 3);
        let results = &totals.ledger.rows[0];
        for (nth, (receipt, outcome)) in
            results[results.len().saturating_sub(slots)..].iter().enumerate()
        {
            let paint = match outcome {
                Outcome::Twice => ("charged again", Colour::Lost, Fill::Solid),
                Outcome::Ignored => {
                    (self.canvas.pick("duplicate: ignored", "ignored"), Colour::Soft, Fill::Dashed)
                }
                Outcome::Lost => ("✕ lost", Colour::Lost, Fill::Dashed),
                _ => ("✓ charged", Colour::Ok, Fill::Tint),
            };
            self.add(receipt.message, receipt.receive, paint, self.slot(rect, nth, slots));
        }
        let empty = label(self.slot(rect, 0, 1).centre(), "no charge yet").colour(Colour::Soft);
        self.part(rect, Icon::Database, "Database", NodeStatus::Up)
            .maybe(results.is_empty().then_some(empty))
    }
}
