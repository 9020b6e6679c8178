//! The designs that ship: the examples of the whiteboard's lab, the board's templates, the design problems, and the
//! problems of the mock interview. They are files in this crate's folder, and `build.rs` makes tables of them.

#![doc(hidden)]

pub mod estimates;
pub mod examples;
pub mod interviews;
pub mod problems;
mod templates;

pub use templates::TEMPLATES;

/// The slug of the lab that runs a design.
pub const LAB: &str = "whiteboard";
