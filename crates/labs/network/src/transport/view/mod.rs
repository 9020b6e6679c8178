//! The picture of each example.

mod bit;
mod call;
mod columns;
mod handshake;
mod news;
mod own;
mod panel;
mod rounds;
mod wire;

pub(super) use own::Own;

use super::packet::Protocol;
use super::params::{Example, Transport};
use super::properties::State;
use super::real::REAL;
use super::story::HANDSHAKE;
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use widgets::diagram::{Canvas, Colour};
use yew::Html;

const TCP: Colour = Colour::Owner(0);
const UDP: Colour = Colour::Owner(2);

impl View for Transport {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] = &[("TCP", TCP), ("UDP", UDP)];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
        let canvas = Canvas::of(scene.width);
        let picture = match frame.state {
            State::Transfer(transfer) if frame.model.example == Example::File => {
                rounds::draw(frame.model, transfer, canvas)
            }
            State::Transfer(transfer) => {
                let shows_handshake = topic == HANDSHAKE || handshake::is_under_way(transfer);
                columns::draw(frame, transfer, canvas, shows_handshake, None)
            }
            State::AlternatingBit(protocol) => bit::draw(frame, protocol, canvas),
            State::Call(call) => call::draw(frame, call, canvas, scene),
        };
        canvas.svg(frame.model.summary(frame.state)).child(picture).into()
    }

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }
}

fn colour(protocol: Protocol) -> Colour {
    [TCP, UDP][protocol as usize]
}
