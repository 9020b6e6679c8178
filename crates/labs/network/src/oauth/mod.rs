//! OAuth and tokens: what a thief can do with a stolen password, token or authorization code.
//!
//! Alice logs in to the site Photos with her account at the site Accounts. Mallory attacks. Secrets are symbols:
//! Mallory guesses none, and combines those that she knows in every way. `flow` has the rules of the authorization
//! code flow, and `bearer` those of requests that carry a password or a token.
//!
//! Read the algorithm first: `params.rs`, `messages.rs`, `state.rs`, `policy.rs`, `flow.rs`, `bearer.rs`, `model.rs`,
//! `history.rs` and `properties.rs`. The teaching builds on it: `card.rs`, `fix.rs`, `story.rs`, `questions.rs`,
//! `lesson.md`, `view/` and `real/`.

// The algorithm.
mod bearer;
mod fact;
mod flow;
mod history;
#[cfg(any(feature = "view", test))]
mod jwt;
mod messages;
mod model;
mod params;
mod policy;
mod properties;
mod record;
mod scopes;
mod sources;
mod state;
mod step;

// The teaching.
mod card;
mod fix;
mod grids;
mod questions;
#[cfg(feature = "view")]
mod real;
mod story;
#[cfg(feature = "view")]
mod view;
mod visit;

#[cfg(test)]
mod tests;

mod lesson {
    lab_kit::include_lesson!("src/oauth/lesson.md");
}

pub use params::Login;
