//! The editor of a design. It has three views of the same steps: a board to draw on, an outline, and the file.
//!
//! `board` changes a design. `gestures` and `menu` say which changes a drop and each place offer. These know no
//! browser, so a test can try every one. `workspace` draws the board and the charts, `page` draws whatever a menu
//! holds, and `column` puts brief, goals and verdict around it. `library` keeps designs in the browser.
//! `review` is the column’s second tab.

mod agreement;
mod amount;
pub mod board;
#[cfg(feature = "view")]
pub mod column;
#[cfg(feature = "view")]
mod files;
mod gestures;
mod history;
#[cfg(feature = "view")]
mod hub;
#[cfg(feature = "view")]
mod library;
mod menu;
mod options;
#[cfg(feature = "view")]
mod page;
pub mod review;
mod templates;
#[cfg(test)]
mod tests;
#[cfg(feature = "view")]
mod text_editor;
mod viewpoint;
pub mod wording;
#[cfg(feature = "view")]
pub mod workspace;

#[cfg(feature = "view")]
pub use {gestures::hints::hint, page::Editor, page::focus};

/// The style sheet of the editor.
#[cfg(feature = "view")]
pub const STYLE: &str = concat!(include_str!("style.css"), include_str!("text_editor.css"));
