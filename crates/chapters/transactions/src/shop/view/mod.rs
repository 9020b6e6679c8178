//! The picture of a cluster that runs the shop: the customer, the coordinator, and below them the services
//! with their things and their logs.
//!
//! [`Source`] reads a cluster into plain data ([`shown`]); everything else is drawn from that, once
//! for all protocols. The picture follows one order at a time, and the menu of a server lists the others.
//! Servers that are equals take the [shared stage](lab_kit::view::stage) instead.

pub(crate) mod board;
mod layout;
pub(crate) mod parts;
pub(crate) mod picture;
mod read;
pub mod shown;
pub mod signs;
mod stage;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod things;
mod words;

pub use read::{Booking, Source};
pub use shown::Shown;
pub use stage::draw;
#[cfg(any(feature = "all-labs", not(feature = "first-labs")))]
pub(crate) use stage::over;
pub use words::since;

use crate::cluster::Cluster;
use crate::cluster::protocol::Protocol;
use board::Board;
use kernel::{Frame, Row};
use lab_kit::Lab;
use lab_kit::view::Scene;
use lab_kit::view::stage::Chip;
use widgets::diagram::Canvas;
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

/// The style sheet of these pictures.
pub const STYLE: &str = include_str!("style.css");

/// The servers alone, as wide as it says, with the summary as their name.
pub fn small(shown: &Shown, width: u32) -> Tag {
    small_row(&[shown], width)
}

/// Small pictures beside each other, together as wide as it says.
pub fn small_row(shown: &[&Shown], width: u32) -> Tag {
    let Canvas { width: each, height, .. } = Canvas::WIDE;
    let picture = |(nth, shown): (usize, &&Shown)| {
        let layout = layout::Layout::of(shown, Canvas::WIDE);
        tag!(g, transform: lab_kit::view::stage::draw::moved(nth as f64 * each, 0.0))
            .child(picture::servers(&Board::of(shown), shown, &layout))
    };
    let summaries: Vec<&str> = shown.iter().map(|shown| &*shown.summary).collect();
    let all = each * shown.len().max(1) as f64;
    tag!(svg, class: "picture", role: "img", "aria-label": summaries.join(" "), width: width,
        height: f64::from(width) * height / all,
        viewBox: format!("0 0 {} {}", all as u32, height as u32))
    .children(shown.iter().enumerate().map(picture))
}

/// The stage of a lab that is a cluster.
pub fn stage<P: Protocol>(frame: &Frame<'_, Cluster<P>>, scene: &Scene) -> Html
where
    Cluster<P>: Lab,
{
    let summary = frame.model.summary(frame.state);
    draw(Source::alone(frame, summary).shown(), scene)
}

/// A cluster on the plain cards of the shared stage: memory as words, the log as chips, and no node that is
/// special. A lab lays it out as it likes.
#[deprecated = "use `Shown::of`, and change its nodes"]
pub fn plain<P: Protocol>(frame: &Frame<'_, Cluster<P>>) -> lab_kit::view::stage::Shown {
    let shown = Source::alone(frame, String::new()).shown();
    let mut staged = stage::staged(&shown, true);
    for (node, server) in staged.nodes.iter_mut().zip(shown.servers) {
        let known = server.memory.into_iter().flatten();
        node.words = known.map(|line| Row::new(server.name, line.key, line.text)).collect();
        node.chips =
            server.log.into_iter().map(|line| Chip { text: line.text, tone: line.tone }).collect();
        node.shows_last = true;
    }
    staged
}
