//! The messages between the parties, and Mallory's spying.

use super::board::{Spying, colour};
use super::layout::Layout;
use crate::login::fact::Origin;
use crate::login::knobs::Login;
use crate::login::message::{Audience, Event, Message, Node, Person};
use kernel::Frame;
use widgets::circle::Place;
use widgets::diagram::{Colour, Fill, Label, Size, arrow, label, message_dot};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

/// The places of the captions below Photos and below Accounts.
const LOWER_LEFT: u8 = 6;
const LOWER_RIGHT: u8 = 5;

/// A message, and the part of its way that it has behind it. Some messages stay after their arrival.
struct Flight {
    cause: Person,
    message: Message,
    part: Option<f64>,
    /// Its number on the way of a code, once it has arrived.
    step: Option<usize>,
}

impl Flight {
    /// Its two ends, and whether it takes the second of the two tracks between them.
    fn track(&self) -> ((Node, Node), bool) {
        let is_second = match self.message {
            Message::Exchange { .. } => false,
            Message::Grant { .. } => true,
            _ => self.cause == Person::Mallory,
        };
        (pair(self.message), is_second)
    }
}

fn flights(frame: &Frame<'_, Login>) -> Vec<Flight> {
    let mut flights = Vec::new();
    for booked in frame.agenda.iter() {
        if let Event::Arrive { cause, message } = booked.event {
            flights.push(Flight { cause, message, part: Some(frame.progress(booked)), step: None });
        }
    }
    let record = &frame.state.record.0;
    let attack = record.attack.map(|message| (Person::Mallory, message));
    let read = frame.state.bearer.logged.map(|_| (Person::Alice, Message::Read(Person::Alice)));
    let visit = frame.state.bearer.loot[Audience::Forum as usize]
        .map(|_| (Person::Alice, Message::VisitForum));
    let trail = record.trail.iter().copied().filter(|it| Some(*it) != attack);
    for (nth, (cause, message)) in
        attack.into_iter().chain(trail).chain(read).chain(visit).enumerate()
    {
        let step = (!record.trail.is_empty()).then_some(nth + 1);
        let past = Flight { cause, message, part: None, step };
        if !flights.iter().any(|it| it.track() == past.track()) {
            flights.push(past);
        }
    }
    flights
}

pub fn wires(layout: &Layout, frame: &Frame<'_, Login>, spying: Option<Spying>) -> Tag {
    let (mut arrows, mut captions, mut taken) = (tag!(g), tag!(g), Vec::new());
    let flights = flights(frame);
    let of = |person| flights.iter().filter(move |it| it.cause == person);
    for flight in of(Person::Mallory).chain(of(Person::Alice)) {
        // A message of Alice steps back while one of Mallory has the same two ends.
        let is_aside = flight.cause == Person::Alice
            && of(Person::Mallory).any(|it| pair(it.message) == pair(flight.message));
        let (way, colour) =
            (way(layout, flight), if is_aside { Colour::Soft } else { colour(flight.cause) });
        // Where two captions would have the same place, the first has it.
        let (place, caption) = caption(layout, flight, &way, words(layout, frame, flight));
        if !is_aside && !taken.contains(&place) {
            taken.push(place);
            captions = captions.child(caption.colour(colour).halo());
        }
        let dot = flight
            .part
            .map(|part| message_dot(way.at(0.1 + 0.7 * part).0, 11.0, Fill::Solid, colour));
        let line = arrow(way).colour(colour);
        let line = tag!(g).child(if dot.is_some() && !is_aside { line.thick() } else { line });
        arrows = arrows.child(line.maybe(dot));
    }
    tag!(g).maybe(spying.map(|spying| spy(layout, spying, &taken))).child(arrows).child(captions)
}

/// The way of a secret that Mallory has read, with a caption if there is room.
fn spy(layout: &Layout, spying: Spying, taken: &[u8]) -> Tag {
    let (photos, mallory, canvas) = (layout.photos, layout.mallory, layout.canvas);
    let down =
        |x: f64, from: f64| (Way::straight(Place::new(x, from), Place::new(x, mallory.y)), x);
    let (way, x) = match spying {
        Spying::Log => down(canvas.pick(photos.x + 8.0, photos.right() - 8.0), photos.bottom()),
        Spying::Address if canvas.is_wide => {
            let (from, to) = (layout.address().at(0.0, 0.5), mallory.at(0.0, 0.0).moved(0.0, 13.0));
            let corners = [Place::new(7.0, from.y), Place::new(7.0, to.y)];
            let way = Way::straight(from, corners[0]).then(Way::straight(corners[0], corners[1]));
            (way.then(Way::straight(corners[1], to)), 7.0)
        }
        Spying::Address => down(photos.right() + 3.0, layout.alice.bottom()),
    };
    let words = match spying {
        Spying::Log => "reads the log",
        Spying::Address => "reads the address",
    };
    let is_left = !canvas.is_wide && taken.contains(&LOWER_RIGHT);
    let at = Place::new(x + if is_left { -8.0 } else { 8.0 }, photos.bottom().midpoint(mallory.y));
    let caption = label(at, words).size(Size::Small).bold().colour(Colour::Wait);
    let has_room = !(is_left && taken.contains(&LOWER_LEFT));
    tag!(g)
        .child(arrow(way).colour(Colour::Wait).dashed())
        .maybe(has_room.then(|| if is_left { caption.end() } else { caption.start() }))
}

fn words(layout: &Layout, frame: &Frame<'_, Login>, flight: &Flight) -> String {
    let is_narrow = !layout.canvas.is_wide;
    let words = match flight.message {
        Message::Read(Person::Mallory) => {
            frame.state.record.0.presented.map_or("", Origin::words).into()
        }
        Message::Read(_) if frame.model.has_tokens() => "request + token".into(),
        Message::Read(_) => "request + password".into(),
        Message::VisitForum => "Alice visits the forum with its token".into(),
        Message::Exchange { .. } if is_narrow => "code".into(),
        Message::Grant { outcome, .. } if is_narrow => outcome.map_or("error", |_| "token").into(),
        message => message.caption(),
    };
    flight.step.map_or_else(String::new, |step| format!("{step}. ")) + &words
}

/// The two ends of a message, from top to bottom and from left to right.
fn pair(message: Message) -> (Node, Node) {
    let (from, to) = message.wire();
    (from.min(to), from.max(to))
}

fn way(layout: &Layout, flight: &Flight) -> Way {
    let Layout { alice, photos, accounts, mallory, canvas, .. } = layout;
    let is_second = flight.track().1;
    let down = |x: f64, from: f64, to: f64| Way::straight(Place::new(x, from), Place::new(x, to));
    let left = photos.x + canvas.pick(132.0, 10.0);
    let right = accounts.right() - canvas.pick(24.0, 10.0);
    let way = match pair(flight.message) {
        (Node::Alice, Node::Photos) => down(
            left + if is_second { canvas.pick(-16.0, 12.0) } else { 0.0 },
            alice.bottom(),
            photos.y,
        ),
        (Node::Alice, Node::Accounts) => down(right, alice.bottom(), accounts.y),
        (Node::Alice, _) => {
            down(canvas.pick(accounts.right() + 8.0, accounts.x - 6.0), alice.bottom(), mallory.y)
        }
        (Node::Photos, Node::Accounts) => {
            let y = photos.at(0.0, if is_second { 0.62 } else { 0.36 }).y;
            Way::straight(Place::new(photos.right(), y), Place::new(accounts.x, y))
        }
        (Node::Photos, _) => down(left, photos.bottom(), mallory.y),
        _ => down(right, accounts.bottom(), mallory.y),
    };
    let (from, to) = flight.message.wire();
    if from < to { way } else { way.reversed() }
}

/// A message's caption, and the number of its place. On a phone some arrows share a place.
fn caption(layout: &Layout, flight: &Flight, way: &Way, words: String) -> (u8, Label) {
    let is_second = flight.track().1;
    let lower = layout.photos.bottom().midpoint(layout.mallory.y);
    let (ends, middle) = (pair(flight.message), way.at(0.5).0);
    let text = |at| label(at, words.clone()).size(layout.size).bold();
    // The caption's lines have their middle at a place.
    let lines = layout.canvas.pick(3, 2);
    let around = |at: Place, width: f64| {
        let more = text(at).within(width, lines).lines().len() - 1;
        text(at.moved(0.0, -(more as f64) * layout.size.line() / 2.0)).within(width, lines)
    };
    if !layout.canvas.is_wide {
        return match ends {
            (Node::Alice, Node::Photos) => (0, around(Place::new(32.0, middle.y), 138.0).start()),
            (Node::Alice, Node::Accounts) => (1, around(middle.moved(-9.0, 0.0), 138.0).end()),
            (Node::Alice, _) => {
                (LOWER_RIGHT, around(Place::new(middle.x + 8.0, lower), 150.0).start())
            }
            (Node::Photos, Node::Accounts) if is_second => {
                (2, around(middle.moved(0.0, 19.0), 38.0))
            }
            (Node::Photos, Node::Accounts) => (3, around(middle.moved(0.0, -19.0), 38.0)),
            (Node::Photos, _) => (LOWER_LEFT, around(middle.moved(9.0, 0.0), 124.0).start()),
            _ => (LOWER_RIGHT, around(middle.moved(-9.0, 0.0), 138.0).end()),
        };
    }
    match ends {
        (Node::Alice, Node::Photos) if is_second => {
            (0, around(middle.moved(-8.0, 0.0), 126.0).end())
        }
        (Node::Alice, Node::Photos) => (1, around(middle.moved(12.0, 0.0), 186.0).start()),
        (Node::Alice, Node::Accounts) => (2, around(middle.moved(-12.0, 0.0), 290.0).end()),
        (Node::Alice, _) => (LOWER_RIGHT, around(Place::new(middle.x - 12.0, lower), 290.0).end()),
        (Node::Photos, Node::Accounts) if is_second => (4, around(middle.moved(0.0, 28.0), 134.0)),
        (Node::Photos, Node::Accounts) => (3, around(middle.moved(0.0, -28.0), 134.0)),
        (Node::Photos, _) => (LOWER_LEFT, around(middle.moved(12.0, 0.0), 180.0).start()),
        _ => (LOWER_RIGHT, around(middle.moved(-12.0, 0.0), 290.0).end()),
    }
}
