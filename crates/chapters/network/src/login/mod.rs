//! OAuth and tokens: what a thief can do with a stolen password, token or authorization code.
//!
//! Alice logs in to the site Photos with her account at the site Accounts. Mallory attacks. Secrets are symbols:
//! Mallory guesses none, and combines those that she knows in every way. `flow` has the rules of the authorization
//! code flow, and `bearer` those of requests that carry a password or a token.

mod bearer;
mod card;
mod fact;
mod flow;
mod grids;
mod guide;
mod history;
#[cfg(any(feature = "view", test))]
mod jwt;
mod knobs;
mod laws;
#[cfg(test)]
mod lesson_tests;
mod message;
mod model;
mod policy;
mod questions;
#[cfg(feature = "view")]
mod real;
mod record;
mod scopes;
mod sources;
mod state;
mod step;
#[cfg(test)]
mod tests;
#[cfg(feature = "view")]
mod view;
mod visit;

mod lesson {
    lab_kit::include_lesson!("src/login/lesson.md");
}

pub use knobs::Login;
