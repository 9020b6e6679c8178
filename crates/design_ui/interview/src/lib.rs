//! The pages of a design problem: the mock interview, and the walkthrough. The crate `design_interview` has their rules.
//!
//! `page` owns the attempt, and stores each change. A step only draws the attempt and sends edits.

#![allow(missing_docs, reason = "an internal crate needs no comment that repeats a name")]

mod api;
mod clock;
mod deep_dive;
mod design_step;
mod diagram;
mod estimate;
mod form;
mod history;
mod host;
mod page;
mod parts;
mod report;
mod requirements;
mod sized;
mod storage;
mod walkthrough;
mod workbench;

pub use host::{Host, Props};
pub use storage::Status;

use lab_kit::view::lazy::Draw;
use lab_kit::{Chunk, chunk};

/// The mock interview. Its context must have a `WorkerSpawner`.
pub static PAGE: Chunk<Draw<Props>> = chunk!(page_interview: Draw<Props> = page::draw);

pub static WALKTHROUGH_PAGE: Chunk<Draw<Props>> =
    chunk!(page_walkthrough: Draw<Props> = walkthrough::draw);
