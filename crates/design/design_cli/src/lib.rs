//! The commands for designs. They are `faultline design …` in the full program, and all of `faultline-design`.

#![doc(hidden)]

mod batch;
mod check;
mod command;
mod file;
mod import;
mod judge;
mod link;
#[cfg(feature = "mcp")]
pub mod mcp;
mod problems;
mod program;
mod progress;
mod review;
mod size;

pub use command::{Design, EXAMPLES};
pub use program::main as program;
