//! A mock interview on a design problem. It knows no browser.

#![doc(hidden)]

pub mod deep_dive;
pub mod problem;
pub mod task;
