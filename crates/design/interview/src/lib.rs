//! A design problem as a mock interview, and as a walkthrough in steps. It knows no browser.

#![allow(missing_docs, reason = "an internal crate needs no comment that repeats a name")]

pub mod api;
pub mod attempt;
pub mod deep_dive;
pub mod estimate;
pub mod loads;
pub mod problem;
pub mod report;
pub mod requirements;
pub mod task;
pub mod walkthrough;
