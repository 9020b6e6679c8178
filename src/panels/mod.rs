//! The panels around a lab's picture.

pub mod actions;
pub mod choices;
pub mod data;
pub mod figures;
pub mod laws;
pub mod log;
pub mod notices;
pub mod offers;
pub mod own_input;
pub mod params;
pub mod presets;
pub mod requests;
mod typed;
pub mod verdict;
