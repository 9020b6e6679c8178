//! The frame around every page: routes, head, theme, and what the browser keeps.

pub mod app;
pub mod arrival;
pub mod browser;
#[cfg(feature = "all-labs")]
pub mod design_page;
pub mod double_tap;
pub mod failure;
pub mod head;
pub mod help;
pub mod masthead;
pub mod offline;
pub mod progress;
pub mod route;
pub mod styles;
pub mod theme;
