//! The parts of a lab's picture: a canvas of a fixed size, and the shapes that stand on it.
//!
//! A picture is laid out once for a laptop and once for a phone, and the page scales it to its place.
//! It is one SVG, so the same drawing serves story, card, preview and export. Charts and tools stand below the
//! player, unless a stop names them as its topic.
//!
//! | a picture wants | it draws |
//! | --- | --- |
//! | words at a thing | [`label`], [`callout`], [`figure`] |
//! | a client, a server, a database, a cache | [`icon`] |
//! | a key, a message, an entry | [`Tile`] |
//! | a direction | [`arrow`] |
//! | things that wait | [`queue`] |
//! | logs in aligned rows | [`Log`] |
//! | a lease that runs out | [`TimeAxis`] |
//! | latencies side by side | [`bar_chart`] |
//! | a page in a browser | [`window`] |
//! | a message on its way | `message_dot` or a [`Tile`], as far along as `Frame::progress` says |
//! | a thing that is seen on its way | [`glide`] |
//!
//! ```
//! use widgets::diagram::{Canvas, Colour, Icon, icon, label};
//!
//! let canvas = Canvas::of(920);
//! let middle = canvas.rect().centre();
//! let picture = canvas
//!     .svg("One server, which leads".to_owned())
//!     .child(icon(Icon::Server, middle, 56.0).colour(Colour::Owner(0)))
//!     .child(label(middle.moved(0.0, 44.0), "s1").bold());
//! # drop(picture);
//! ```

mod canvas;
mod colour;
mod icon;
mod label;
mod marks;
mod rect;
mod rows;
pub mod text;
mod tile;
mod time;

pub use canvas::{Canvas, glide};
pub use colour::{Colour, Fill};
pub use icon::{Icon, Symbol, icon};
pub use label::{Label, Size, figure, label};
pub use marks::message_dot;
pub use marks::{Arrow, arrow, callout, cross, spotlight};
pub use rect::Rect;
pub use rows::{Bar, Log, bar_chart, queue};
pub use tile::{Tile, window};
pub use time::TimeAxis;

/// Lets a builder with a method `draw` stand wherever Yew wants `Html`.
macro_rules! drawable {
    ($builder:ty) => {
        impl yew::html::IntoPropValue<yew::Html> for $builder {
            fn into_prop_value(self) -> yew::Html {
                self.draw().into()
            }
        }
    };
}
use drawable;
