//! Small parts that all components use.

pub mod filter;
pub mod hear;
pub mod icons;
pub mod lab_ref;
pub mod measured;
pub mod sight;
pub mod still;
pub mod tab_row;
pub mod tone;
pub mod words;
