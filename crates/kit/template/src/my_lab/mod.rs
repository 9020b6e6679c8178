//! My lab: a client resends payments until the server acknowledges them.
//!
//! This is a whole lab in small. Replace it file by file.
//!
//! Read the algorithm first: `model.rs`. The teaching builds on it: `card.rs`, `play.rs`, `fix.rs`, `story.rs`,
//! `questions.rs`, `lesson.md` and `view.rs`.

// The algorithm.
mod model;

// The teaching.
mod card;
mod fix;
mod play;
mod questions;
mod story;
#[cfg(feature = "view")]
mod view;

mod lesson {
    lab_kit::include_lesson!("src/my_lab/lesson.md");
}

pub use model::MyLab;
