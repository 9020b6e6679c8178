//! The picture of the lab: a lane for each transport, in which requests and answers go between page
//! and server over time. Below it stand the costs, and the tools that take handshake and frames apart.

mod captions;
mod costs;
mod frames;
mod handshake;
mod lane;
pub(super) mod observed;
mod table;
#[cfg(test)]
mod tests;
mod texts;
mod tools;

use kernel::Frame;
use kernel::decimal::plain;
use widgets::diagram::{Canvas, Colour, Fill, Rect, TimeAxis, label};
use widgets::legend::Sign;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Html, html};

use self::lane::Lane;
use self::tools::Tools;
use super::WebSocket;
use super::real::REAL;
use super::story::{WITH_LONG_POLLING, WITH_SOCKET};
use super::transport::{Party, Transport};
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab, apart};

impl View for WebSocket {
    const STYLE: &'static str = include_str!("../style.css");
    const SIGNS: &'static [Sign] = &[
        Sign::usual("", 28, || stripe(Fill::Wash, Colour::Ok, 18.0), "the server may send at once"),
        Sign::usual("", 28, || stripe(Fill::Solid, Colour::Wait, 6.0), "a text waits to be sent"),
        Sign::usual("", 28, || stripe(Fill::Solid, Colour::Soft, 1.5), "headers without a text"),
    ];
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("news", colour(Party::Server)), ("input", colour(Party::Page))];

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        picture(frame, scene, &Transport::ALL)
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let ways: &[Transport] = match topic {
            WITH_LONG_POLLING => &[Transport::Polling, Transport::LongPolling],
            WITH_SOCKET => &[Transport::Polling, Transport::Socket],
            _ => &Transport::ALL,
        };
        picture(frame, scene, ways)
    }

    fn below(frame: &Frame<'_, Self>, scene: &Scene) -> Option<Html> {
        let heads = frame.model.heads;
        let tools = apart!(
            page_tools_websocket,
            heads,
            |heads: super::wire::HeaderOptions| html!(<Tools {heads} />)
        );
        Some(tag!(div).child(table::table(frame, scene.width >= 660)).child(tools).into())
    }
}

/// The colour of a party's texts.
const fn colour(party: Party) -> Colour {
    match party {
        Party::Server => Colour::Owner(0),
        Party::Page => Colour::Owner(2),
    }
}

/// A sample for the legend.
fn stripe(fill: Fill, colour: Colour, height: f64) -> Tag {
    Rect::new(-13.0, -height / 2.0, 26.0, height).draw(fill.class(colour), 0.0)
}

/// How many seconds the picture spans: a few polls, but not a crowd of texts.
fn seconds_shown(model: &WebSocket) -> f64 {
    let latency = model.latency.as_secs_f64();
    let polls = model.ways().any(|way| way == Transport::Polling).then_some(model.poll_every);
    let polls = polls.map_or(0.0, |every| (2.5 * every.as_secs_f64()).min(8.0));
    let texts = 8.0 * model.news_every.min(model.words_every).as_secs_f64();
    (14.0 * latency).max(polls).max(2.5).min(texts).max(5.0 * latency)
}

/// The lanes of those among these transports that run, on one time axis.
fn picture(frame: &Frame<'_, WebSocket>, scene: &Scene, wanted: &[Transport]) -> Html {
    let canvas = Canvas::of(scene.width);
    let ways: Vec<Transport> = frame.model.ways().filter(|way| wanted.contains(way)).collect();
    let all = canvas.rect().inset(canvas.pick(12.0, 6.0), canvas.pick(10.0, 4.0));
    // A lane that is alone has its costs below it, in large figures.
    let foot = if ways.len() == 1 { canvas.pick(100.0, 92.0) } else { 0.0 };
    let lanes = Rect { height: all.height - foot - 16.0, ..all };
    let (names, margin) = canvas.pick((56.0, 22.0), (40.0, 8.0));
    let plot = Rect { x: lanes.x + names, width: lanes.width - names - margin, ..lanes };
    let span = seconds_shown(frame.model);
    let start = (frame.now.as_secs_f64() - span).max(0.0);
    let axis = TimeAxis::new(plot, start..start + span);
    let ruler =
        TimeAxis::new(Rect { y: plot.bottom() - 5.0, height: 5.0, ..plot }, start..start + span);
    let lane = |(nth, way): (usize, &Transport)| {
        let rect = lanes.row(nth, ways.len(), if ways.len() > 2 { 4.0 } else { 14.0 });
        let lane = Lane::new(frame, *way, canvas, rect, &axis, start);
        lane.draw().maybe((ways.len() > 1).then(|| costs::bars(frame, *way, &ways, canvas, rect)))
    };
    let figures = Rect { y: all.bottom() - foot, height: foot, ..all };
    canvas
        .svg(frame.model.summary(frame.state))
        .child(ruler.ticks(1.0, |second| plain(second) + " s"))
        .child(label(lanes.at(0.0, 1.0).moved(0.0, 11.0), "time").note().start())
        .child(tag!(g, class: "ws-lanes").children(ways.iter().enumerate().map(lane)))
        .maybe((ways.len() == 1).then(|| costs::figures(frame, ways[0], figures)))
        .into()
}
