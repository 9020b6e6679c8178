//! A shared stage for nodes, messages and timers. A lab may draw them itself instead.
//!
//! [`Shown::of`] reads plain data off what a model says for the space-time diagram. A lab changes that data in
//! [`View::shown`](crate::view::View::shown), and the stage lays it out on a canvas and draws it.
//!
//! | a lab wants | it sets |
//! | --- | --- |
//! | columns, a ring, a star | [`Shown::in_columns`], [`Shown::laid`] |
//! | words and things on a card | [`Node::status`], [`Node::chips`], [`Node::words`] |
//! | a leader, or the holder of a lock | [`Node::is_marked`] |
//! | the end of a log, not the head of a queue | [`Node::shows_last`] |
//! | higher or lower cards | [`Shown::with_lines`] |
//! | a wire that is cut | [`Wire::trouble`]; in one direction, [`Wire::carries`] |
//! | a message with a colour, or only a dot | [`Message::tone`], [`Message::is_quiet`] |
//! | its own SVG | [`Node::body`] in a card; [`View::layer`](crate::view::View::layer) over all, by [`layout::Places`] |
//! | free room for that layer | [`Shown::with_foot`] |
//! | its own CSS | [`View::STYLE`](crate::view::View::STYLE) with its own rules only: the page has the stage's |
//! | a legend | [`View::SIGNS`](crate::view::View::SIGNS), from [`signs`] |
//! | its own places | [`layout::Places::new`] and [`draw::placed`] |
//! | its own picture, with wires, messages and menus over it | [`draw::over`] |
//!
//! The height of the stage and the sizes of cards never depend on what a card says. A card shows its name, its
//! status, its chips and its words, as far as it has room. Its menu has them all.
//!
//! The `aria-label` of a card begins with the node's name, that of a message with its caption, and that of a wire
//! with "Link". The classes are `card`, `marked`, `down`, `paused`, `chip`, `timer`, `wire`, `badge` and `message`.

mod card;
pub mod draw;
pub mod layout;
mod menu;
mod moving;
mod plans;
pub mod signs;
#[cfg(test)]
mod tests;
mod wires;

use kernel::{Frame, Model, NodeStatus, Place, Row, Sign, Span, Tone};
use yew::Html;

/// For so many steps a lost message is shown.
const FADES: u64 = 2;

/// How nodes are laid out. Each way has a wide, a narrow and a small form.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Plan {
    /// In columns by [`Node::rank`], from left to right; on a phone in rows, from top to bottom.
    #[default]
    Columns,
    /// On a circle, in their order.
    Ring,
    /// Those of rank 0 in the middle, the others around them.
    Star,
    /// One behind the other.
    Chain,
    /// Where [`Node::at`] says.
    Map,
}

/// Everything that a stage shows of one instant.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shown {
    /// How nodes are laid out.
    pub plan: Plan,
    /// By number.
    pub nodes: Vec<Node>,
    /// Who talks to whom.
    pub wires: Vec<Wire>,
    /// On their way.
    pub messages: Vec<Message>,
    /// Set at nodes.
    pub timers: Vec<Timer>,
    /// For how many lines of words below its chips a card asks; two unless it is said.
    pub lines: Option<u8>,
    /// Pixels that stay free below the nodes, for a lab's layer.
    pub foot: f64,
}

/// A node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Node {
    /// Its name.
    pub name: String,
    /// Its column, or its distance from the middle.
    pub rank: u8,
    /// Its place on a map, in parts of the stage.
    pub at: (f32, f32),
    /// Whether it runs.
    pub node_status: NodeStatus,
    /// How it is, in a few words, with their role.
    pub status: (Tone, String),
    /// What it knows, line by line.
    pub words: Vec<Row>,
    /// What it holds, one beside the other: requests, keys, locks.
    pub chips: Vec<Chip>,
    /// What a person may do with it, in the lab's text form and as a button says it. A choice without
    /// a text form is a heading.
    pub menu: Vec<(String, String)>,
    /// It stands out, with a star and a strong edge: a leader, the holder of a lock.
    pub is_marked: bool,
    /// Where its chips have no room, the last are shown instead of the first.
    pub shows_last: bool,
    /// Further classes of its card, for a lab's style sheet.
    pub class: &'static str,
    /// A lab's own SVG in its card, from the upper left corner.
    pub body: Html,
    /// Its body is all that its card shows, with a name of its own making.
    pub is_bare: bool,
}

/// Something that a node holds.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    /// In a word.
    pub text: String,
    /// Its role.
    pub tone: Tone,
}

/// What a wire does with what is sent over it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Carries {
    /// It carries it.
    #[default]
    Yes,
    /// It loses it.
    Cut,
    /// It makes it wait.
    Clogged,
}

/// A wire between two nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Wire {
    /// The node with the lower number.
    pub a: u8,
    /// The other.
    pub b: u8,
    /// What is wrong with it; empty where it carries.
    pub trouble: String,
    /// What a person may do with it.
    pub menu: Vec<(String, String)>,
    /// From `a` to `b`, and back. A wire with a trouble that says nothing here is cut both ways.
    pub carries: [Carries; 2],
    /// Further classes, for a lab's style sheet.
    pub class: &'static str,
}

/// What becomes of a message.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Fate {
    /// It is on its way.
    #[default]
    Travels,
    /// It has come as far as it can, and waits.
    Held,
    /// It was lost, and has faded so far, from 0 to 1.
    Lost(f32),
}

/// A message on its way.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Message {
    /// Its scheduled event number.
    pub number: u64,
    /// Who sent it.
    pub from: u8,
    /// To whom.
    pub to: u8,
    /// What it says.
    pub text: String,
    /// How much of its way it has behind it, from 0 to 1.
    pub part: f32,
    /// How long it still takes.
    pub left: Span,
    /// Its index among the offers, where it is on offer.
    pub offer: Option<u32>,
    /// It is one of a connection, and neither dropped nor doubled alone.
    pub is_laned: bool,
    /// Its role.
    pub tone: Tone,
    /// It is a dot without words, even where there is room: a heartbeat.
    pub is_quiet: bool,
    /// What becomes of it.
    pub fate: Fate,
    /// Further classes, for a lab's style sheet.
    pub class: &'static str,
}

/// A timer at a node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Timer {
    /// At which.
    pub node: u8,
    /// What it is for.
    pub text: String,
    /// How much of it has run, from 0 to 1.
    pub part: f32,
    /// Its index among the offers, where a person may fire it.
    pub offer: Option<u32>,
}

impl Shown {
    /// What any model with nodes shows: names, standing, rows, messages, timers, and the menu.
    pub fn of<M: Model>(frame: &Frame<'_, M>) -> Shown {
        let Frame { model, state, .. } = *frame;
        let names = (0..).zip(model.nodes(state));
        let mut shown = Shown::scheduled(frame, |event| model.place(event));
        let rows = model.outline(state);
        shown.nodes =
            names.map(|(at, name)| node(name, model.node_status(state, at), &rows)).collect();
        let mut menu = Vec::new();
        model.actions(state, &mut menu);
        model.by_hand(state, &mut menu);
        for action in menu {
            let choice = (model.write_action(&action), model.name_action(&action));
            shown.offer(model.aim(&action), choice);
        }
        shown
    }

    /// Only messages and timers, at their places: for a lab that makes its nodes itself.
    pub fn scheduled<M: Model>(
        frame: &Frame<'_, M>,
        place: impl Fn(&M::Event) -> Option<Place>,
    ) -> Shown {
        let Frame { model, state, event_queue, now, .. } = *frame;
        let mut shown = Shown::default();
        let offers: Vec<u64> =
            event_queue.offers().iter().map(|scheduled| scheduled.number()).collect();
        for scheduled in event_queue.in_order() {
            let (number, text) = (scheduled.number(), model.caption(&scheduled.event));
            let part = frame.progress(scheduled) as f32;
            let offer = offers.iter().position(|on| *on == number).map(|at| at as u32);
            match place(&scheduled.event) {
                Some(Place::Wire { from, to }) => shown.messages.push(Message {
                    number,
                    from,
                    to,
                    text,
                    part,
                    left: scheduled.due.since(now),
                    offer,
                    is_laned: model.lane(&scheduled.event).is_some(),
                    ..Message::default()
                }),
                Some(Place::At(node)) => shown.timers.push(Timer { node, text, part, offer }),
                None => {}
            }
        }
        for told in frame.recent.iter().rev().take_while(|told| told.step + FADES > frame.step) {
            if let Some(Sign::Lost { from, to, caption: text }) = model.sign(&told.fact) {
                let number = u64::MAX - shown.messages.len() as u64;
                let part =
                    if model.node_status(state, to) == NodeStatus::Down { 1.0 } else { 0.36 };
                let fate = Fate::Lost(frame.step.saturating_sub(told.step) as f32 / 4.0);
                shown.messages.push(Message {
                    number,
                    from,
                    to,
                    text,
                    part,
                    fate,
                    ..Message::default()
                });
            }
        }
        shown
    }

    /// The same in columns: each node's, by its number.
    #[must_use]
    pub fn in_columns(mut self, column: impl Fn(u8) -> u8) -> Shown {
        (0..).zip(&mut self.nodes).for_each(|(at, node)| node.rank = column(at));
        self
    }

    /// The same, laid out in another way.
    #[must_use]
    pub fn laid(self, plan: Plan) -> Shown {
        Shown { plan, ..self }
    }

    /// The same with cards that have room for so many lines of words below their chips, where the stage has.
    #[must_use]
    pub fn with_lines(self, lines: u8) -> Shown {
        Shown { lines: Some(lines), ..self }
    }

    /// The same with so many pixels free at the foot of the stage.
    #[must_use]
    pub fn with_foot(self, foot: f64) -> Shown {
        Shown { foot, ..self }
    }

    /// The same with wires.
    #[must_use]
    pub fn wired(mut self, wires: impl IntoIterator<Item = (u8, u8)>) -> Shown {
        wires.into_iter().for_each(|(a, b)| _ = self.wire(a, b));
        self
    }

    /// The wire between two nodes, drawn from now on.
    pub fn wire(&mut self, a: u8, b: u8) -> &mut Wire {
        let (a, b) = (a.min(b), a.max(b));
        let at = self.wires.iter().position(|wire| (wire.a, wire.b) == (a, b));
        let at = at.unwrap_or_else(|| {
            self.wires.push(Wire { a, b, ..Wire::default() });
            self.wires.len() - 1
        });
        &mut self.wires[at]
    }

    /// A node's name.
    fn name(&self, node: u8) -> &str {
        self.nodes.get(usize::from(node)).map_or("", |node| &node.name)
    }

    /// Puts a choice where it belongs; one of no place stands beside the stage.
    fn offer(&mut self, place: Option<Place>, choice: (String, String)) {
        let menu = match place {
            Some(Place::At(node)) => self.nodes.get_mut(usize::from(node)).map(|on| &mut on.menu),
            Some(Place::Wire { from, to }) => Some(&mut self.wire(from, to).menu),
            None => None,
        };
        if let Some(menu) = menu.filter(|menu| !menu.contains(&choice)) {
            menu.push(choice);
        }
    }
}

/// A node with the rows that are its own: those of its name, and of its name and a comma.
fn node(name: String, node_status: NodeStatus, rows: &[Row]) -> Node {
    let is_own = |row: &&Row| {
        let rest = row.group.strip_prefix(&*name);
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(','))
    };
    let words = rows.iter().filter(is_own).cloned().collect();
    let status = match node_status {
        NodeStatus::Up => (Tone::Plain, "up".to_owned()),
        NodeStatus::Paused => (Tone::Wait, "paused".to_owned()),
        NodeStatus::Down => (Tone::Lost, "crashed".to_owned()),
    };
    Node { name, node_status, status, words, ..Node::default() }
}
