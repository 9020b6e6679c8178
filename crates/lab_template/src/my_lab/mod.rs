//! My lab: a client resends payments until the server acknowledges them.
//!
//! This is a whole lab in small. Replace it file by file: `model.rs`, `card.rs`, `lesson.md`, `view.rs`, `guide.rs`.

mod card;
mod guide;
mod model;
mod questions;
#[cfg(feature = "view")]
mod view;

mod lesson {
    lab_kit::include_lesson!("src/my_lab/lesson.md");
}

pub use model::MyLab;
