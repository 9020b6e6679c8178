//! The page's program, taken apart: a main part, and a chunk for each lab and each part of the page
//! that not every visit comes to.
//!
//! Splitting comes after the linker, whose relocations say what reaches what, and before wasm-bindgen,
//! which writes the program again without them: [`split`] first, then wasm-bindgen over [`Split::main`],
//! then [`Split::finish`], which puts the chunks beside the glue and tells the glue where they are.

mod bundles;
mod chunks;
mod glue;
mod join;
mod optimise;
mod trim;

pub use chunks::{Split, split};
pub use optimise::optimise;
