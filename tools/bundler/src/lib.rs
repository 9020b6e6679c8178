//! The site: what a host serves, made of the compiled page and of what `index.html` names.
//!
//! `trunk build` makes a site of the same `index.html` as well, and needs Trunk for it, which takes
//! longer to compile than all of Faultline. This crate needs cargo alone. It also cuts the labs off
//! (feature `split`), for which Trunk has no place between the linker and wasm-bindgen.

#[cfg(feature = "bind")]
mod bind;
mod compile;
#[cfg(feature = "bind")]
mod edge_worker;
#[cfg(feature = "bind")]
mod editor;
#[cfg(feature = "bind")]
mod forward;
#[cfg(feature = "bind")]
mod lab_page;
#[cfg(feature = "bind")]
mod manual;
#[cfg(feature = "bind")]
mod offline;
#[cfg(feature = "bind")]
mod page;
#[cfg(feature = "bind")]
mod seal;
#[cfg(feature = "bind")]
mod site;
#[cfg(feature = "bind")]
mod tag;

pub use compile::{Build, Programs, SITE_URL, SOURCE_URL, TARGET};
#[cfg(feature = "bind")]
pub use site::{bundle, finish_trunk};
