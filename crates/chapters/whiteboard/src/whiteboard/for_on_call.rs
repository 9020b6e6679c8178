//! All that the crate of *On call* uses of the whiteboard.

pub use super::briefs::judge::{begin, link_to};
pub use super::player::{Playback, Track};
#[cfg(feature = "view")]
pub use super::{
    editor::wording::{notes, sentence},
    model::Whiteboard,
    picture::draw::stage::{Board, Shared},
    picture::draw::{
        STYLE, controls,
        reading::{Reading, Topic},
        rect,
        size::Measured,
        strips, waterfall,
    },
    picture::{graph::Thing, headline::Headline, layout::Node, places::pins, rows::open_trace},
    player::controls as player,
};

#[cfg(feature = "view")]
pub const STRIPS_STYLE: &str = include_str!("picture/draw/strips.css");
