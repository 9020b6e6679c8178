//! The picture of a queue: lanes, workers, dead letters and database. The model and the real tabs both draw it.

mod lanes;
mod layout;
mod ledger;
mod workers;

pub use layout::Layout;

use super::payment::{Key, Ledger, Message, Receipt};
use crate::delivery::Queue;
use kernel::Span;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Icon, Rect, Size, Tile, arrow, glide, icon, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

/// The colour of each key. Green, amber and red are left for how things stand.
pub const COLOURS: [Colour; 3] = [Colour::Owner(0), Colour::Owner(2), Colour::Owner(6)];

/// Words in a colour.
pub type Note = (String, Colour);

/// All that the picture shows.
pub struct Board<'a> {
    /// The latest event.
    pub headline: Note,
    pub queue: &'a Queue<Message>,
    /// Each lane's name and a remark.
    pub lanes: Vec<(String, Note)>,
    /// The keys that an added partition has moved, each with its old lane and its new one.
    pub moves: Vec<(Key, [usize; 2])>,
    /// The words above the queue, and those above the workers.
    pub headings: [Note; 2],
    pub timers: Vec<Timer>,
    /// The message with which the producer waits.
    pub unsent: Option<Message>,
    /// The message that the producer sends next, where the picture follows each one from the start.
    pub next: Option<Message>,
    pub workers: Vec<WorkerCard>,
    /// Dead letters and database, unless their place is used otherwise.
    pub database: Option<Database<'a>>,
}

/// The database, with the dead letters.
pub struct Database<'a> {
    pub ledger: &'a Ledger,
    /// The number of keys in use.
    pub keys: u8,
    /// Whether a label says that it stores a message's id with the charge.
    pub shows_ids: bool,
    /// Whether the dead-letter queue is needed.
    pub has_dead_letters: bool,
}

/// The time-out of a hidden message.
pub struct Timer {
    pub message: Message,
    pub left: Span,
    /// The part of it that is left, from 0 to 1.
    pub part: f64,
    /// Whether a failure has set it.
    pub is_backoff: bool,
}

/// A worker.
pub struct WorkerCard {
    pub name: String,
    pub activity: Activity,
}

pub enum Activity {
    Idle,
    /// With the part of the work that is done.
    Working(Receipt, f64),
    Deleting,
    /// With the word for its end, and the message that it had then.
    Down(&'static str, Option<Message>),
}

/// The tiles of messages. They share one parent, so that a tile glides from lane to worker to database.
#[derive(Default)]
struct Tiles(Vec<(Receipt, Tag)>);

impl Tiles {
    /// Adds the tile of a delivery. The copy that the queue keeps has the receive number 0.
    fn add(&mut self, message: Message, receive: u32, tile: Tile, rect: Rect) {
        let drawn = tile.draw(Rect { x: 0.0, y: 0.0, ..rect });
        let key = format!("{}-{receive}", message.serial);
        self.0.push((Receipt { message, receive }, glide(rect.at(0.0, 0.0)).key(key).child(drawn)));
    }

    /// An element that changes its place among its siblings would jump, so their order is fixed.
    fn draw(self) -> Tag {
        let rank = |(it, _): &(Receipt, Tag)| (it.message.serial.into(), it.receive.into());
        tag!(g).children(kernel::order::sorted(self.0, rank).into_iter().map(|(_, tile)| tile))
    }
}

pub fn draw(board: &Board<'_>, layout: &Layout) -> Tag {
    let mut tiles = Tiles::default();
    let (text, colour) = &board.headline;
    let workers = board.workers.len();
    let headline = label(layout.headline(), text).caption().bold().colour(*colour);
    let headline = headline.size(layout.canvas.pick(Size::Large, Size::Normal));
    tag!(g)
        .child(headline.within(layout.canvas.width - 8.0, 2))
        .child(producer(board, layout, &mut tiles))
        .child(lanes::draw(board, layout, &mut tiles))
        .child(workers::draw(board, layout, &mut tiles))
        .maybe(board.database.as_ref().map(|it| ledger::draw(it, layout, workers, &mut tiles)))
        .child(tiles.draw())
}

fn producer(board: &Board<'_>, layout: &Layout, tiles: &mut Tiles) -> Tag {
    let colour = if board.unsent.is_some() { Colour::Wait } else { Colour::Ink };
    if !layout.canvas.is_wide {
        let words = match board.unsent {
            Some(message) => format!("Producer waits with {message}"),
            None => "Producer".to_owned(),
        };
        let top = layout.queue.at(0.0, 0.0).moved(0.0, -27.0);
        return tag!(g).child(icon(Icon::Client, top.moved(8.0, 0.0), 14.0).colour(colour)).child(
            label(top.moved(20.0, 0.0), words).start().size(Size::Small).bold().colour(colour),
        );
    }
    let at = Place::new(44.0, layout.workers.centre().y);
    let way = Way::straight(at.moved(22.0, 0.0), Place::new(layout.queue.x - 2.0, at.y));
    if let Some(message) = board.unsent.or(board.next) {
        tiles.add(message, 1, tile(message, 68.0), Rect::around(at.moved(0.0, -46.0), 68.0, 32.0));
    }
    let waits = label(at.moved(0.0, 52.0), "waits").bold().colour(colour);
    tag!(g)
        .child(icon(Icon::Client, at, 38.0).colour(colour))
        .child(label(at.moved(0.0, 34.0), "Producer").bold().colour(colour))
        .maybe(board.unsent.is_none().then(|| arrow(way)))
        .maybe(board.unsent.map(|_| waits))
}

fn colour(key: Key) -> Colour {
    COLOURS[key.at()]
}

/// A message's tile for a width. A long name shrinks to the key's first letter.
fn tile(message: Message, width: f64) -> Tile {
    let long = message.to_string();
    let short = format!("{} {}", &message.key.name()[..1], message.number);
    let text = Size::Small.fitting(&[&long], width - 4.0).unwrap_or(&short);
    match message.is_poison {
        true => Tile::new(["✕ ", text].concat()).note("poison").colour(Colour::Lost),
        false => Tile::new(text).colour(colour(message.key)),
    }
}

/// A bar below a tile, filled to a part.
fn gauge(below: Rect, part: f64, colour: Colour) -> Tag {
    let all = Rect { y: below.bottom() + 2.0, height: (below.height / 6.0).min(7.0), ..below };
    tag!(g).child(all.draw(Fill::Wash.class(Colour::Soft), 2.0)).child(
        Rect { width: all.width * part.min(1.0), ..all }.draw(Fill::Solid.class(colour), 2.0),
    )
}
