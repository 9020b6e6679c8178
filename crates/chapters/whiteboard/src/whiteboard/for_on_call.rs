//! All that the crate of *On call* uses of the whiteboard.

pub use super::briefs::judge::begin;
#[cfg(feature = "view")]
pub use super::{
    editor::wording::sentence,
    model::Whiteboard,
    picture::draw::stage::{Board, Shared},
    picture::draw::{STYLE, controls, reading::Reading, rect, size::Measured, strips, waterfall},
    picture::{graph::Thing, headline::Headline, layout::Node, places::pins},
};

#[cfg(feature = "view")]
pub const STRIPS_STYLE: &str = include_str!("picture/draw/strips.css");
