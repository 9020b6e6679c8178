//! The parts that can be dragged onto the board.

use super::{Grip, Msg, input};
use crate::whiteboard::editor::gestures::Held;
use crate::whiteboard::picture::draw::colour_of;
use crate::whiteboard::picture::draw::shapes::{BUCKET, CLOUD};
use design::Kind;
use widgets::circle::Place;
use widgets::diagram::{Fill, Icon, icon};
use widgets::tag;
use widgets::tag::Tag;
use yew::Callback;

/// Each with its name. Those that need a word on what they are for stand under “More”.
pub const TOOLS: [(Held, &str, Option<&str>); 8] = [
    (Held::NewClients, "Clients", None),
    (Held::New(Kind::Service), "Service", None),
    (Held::New(Kind::Store), "Database", None),
    (Held::New(Kind::Cache), "Cache", None),
    (Held::New(Kind::Queue), "Queue", None),
    (Held::New(Kind::Gateway), "WebSocket gateway", Some("pushes to online users")),
    (Held::New(Kind::Blobs), "Object storage", Some("holds large files")),
    (Held::New(Kind::Outside), "Third-party API", Some("a bank, or the web")),
];

/// A plug, in the square of the shared icons.
const PLUG: &str = "M-10-13h18c17 0 17 26 0 26h-18ZM-21-6h11M-21 6h11";

/// The shape of a tool, in a square of 48 around the origin.
pub fn shape(held: Held) -> Tag {
    let shared = |shape| icon(shape, Place::new(0.0, 0.0), 48.0);
    let Held::New(kind) = held else { return shared(Icon::Client).fill(Fill::Outline).draw() };
    let colour = colour_of(kind, 0);
    let own = |outline: &'static str| tag!(path, class: Fill::Tint.class(colour), d: outline);
    match kind {
        Kind::Service => shared(Icon::Server).colour(colour).draw(),
        Kind::Store => shared(Icon::Database).colour(colour).draw(),
        Kind::Cache => shared(Icon::Cache).colour(colour).draw(),
        Kind::Queue => shared(Icon::Queue).colour(colour).draw(),
        Kind::LoadBalancer | Kind::Gateway => own(PLUG),
        Kind::Blobs => own(BUCKET),
        Kind::Outside => own(CLOUD),
    }
}

pub fn draw(in_hand: Option<Held>, shows_more: bool, send: &Callback<Msg>) -> Tag {
    let tools = |is_rare: bool| {
        TOOLS.into_iter().filter(move |it| it.2.is_some() == is_rare).map(|(held, name, about)| {
            let button = tag!(button, "data-tool": name,
            "aria-pressed": (in_hand == Some(held)).to_string())
            .child(tag!(svg, viewBox: "-25 -25 50 50", "aria-hidden": "true").child(shape(held)))
            .child(tag!(span).text(name).maybe(about.map(|it| tag!(small).text(it))));
            input::keyed(button, Grip::Tool(held), send)
        })
    };
    tag!(div, class: "wb-palette", role: "toolbar", "aria-label": "Palette")
        .children(tools(false))
        .child(
            tag!(button, "aria-expanded": shows_more.to_string())
                .text("More")
                .clicked(send.reform(|_| Msg::More)),
        )
        .child(tag!(div, class: "wb-more", hidden: !shows_more).children(tools(true)))
}
