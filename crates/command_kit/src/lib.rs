//! What the programs `faultline` and `faultline-design` share: input, output, links, exit codes, and the report of a
//! search. It knows no lab, so that the small program compiles only the whiteboard.

#![doc(hidden)]

pub mod check;
pub mod faults;
pub mod help;
pub mod links;
pub mod misplaced;
pub mod output;
pub mod program;
pub mod recipe;
pub mod scope;
pub mod size;
pub mod status_line;
pub mod text_file;
pub mod values;
