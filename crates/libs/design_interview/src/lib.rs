//! A mock interview on a design problem. It knows no browser.

#![doc(hidden)]

pub mod problem;
pub mod task;
