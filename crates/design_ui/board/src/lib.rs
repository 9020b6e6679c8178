//! The page `#/board`: a design that runs while you change it, and its review.
//!
//! `page` owns the run and the address. The editor owns the design's versions, and sends each new text. Canvas,
//! settings and review are those of the lab and the interview.

#![allow(missing_docs, reason = "an internal crate needs no comment that repeats a name")]

mod address;
mod charts;
mod dialogs;
mod header;
mod headline;
mod host;
mod message;
mod pace;
mod page;
mod run;
mod start;
mod transport;

pub use host::{Host, Props};
pub use page::draw;
