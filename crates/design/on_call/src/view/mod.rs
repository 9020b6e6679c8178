//! The page: the list of cases, or one of them.

mod board;
mod charts;
mod cursor;
mod desk;
mod host;
mod inspector;
mod list;
mod own_moves;
mod score;
mod session;
mod settings;
mod side;
mod stage;
mod still;
mod trace;

#[cfg(test)]
pub(super) use board::reading;
pub use host::Host;
pub use still::{Still, stills};

use super::address::Address;
use desk::Desk;
use list::List;
use std::rc::Rc;
use whiteboard_picture::draw::stage::Shared;
use whiteboard_picture::draw::{STYLE, readout, strips};
use whiteboard_player::controls;
use widgets::tag;
use yew::{Html, html};

pub const STYLES: [&str; 5] = [
    STYLE,
    strips::STYLE,
    readout::STYLE,
    controls::STYLE,
    concat!(include_str!("style.css"), include_str!("side/style.css"), include_str!("stage.css")),
];

/// The page of an address. Another `visit` begins again.
pub fn draw(address: &str, visit: u32, host: Host) -> Html {
    let host = Shared(Rc::new(host));
    tag!(div)
        .child(match Address::read(address) {
            Ok(Some(address)) => {
                html!(<Desk key={visit} address={Shared(Rc::new(address))} {host} />)
            }
            other => html!(<List key={visit} mistake={other.err()} {host} />),
        })
        .into()
}
