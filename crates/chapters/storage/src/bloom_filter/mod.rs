//! Bloom filter: how can a few bits know that a user name is free?
//!
//! A server keeps a filter of the library `bloom` in front of its database of names.

mod card;
mod filter;
mod guide;
mod knobs;
mod laws;
mod lesson;
mod model;
mod names;
mod rates;
#[cfg(feature = "view")]
mod real;
mod sabotage;
#[cfg(test)]
mod scenarios;
mod server;
mod sources;
mod state;
#[cfg(feature = "view")]
mod view;
mod words;

pub use knobs::BloomFilter;
