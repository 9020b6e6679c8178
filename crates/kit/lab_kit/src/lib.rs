//! The framework that every lab is built with. It knows no lab.
//!
//! A lab is a [`kernel::Model`] that implements [`Lab`], and with the feature `view` also `view::View`. Its chapter
//! lists it in [`chapter!`]. The page and the command line then use it through its [`Entry`].
//!
//! | folder | job |
//! | --- | --- |
//! | `lab` | declaration, entry and listing of a lab; presets; users' files |
//! | `article` | the text of a lesson, and what its figures and sequence diagrams show |
//! | [`guide`] | stories and challenges |
//! | [`play`] | the tab *Play*: its buttons and fields, its fault, its sentences, and drivers |
//! | [`fix`] | its choices, and what judges them |
//! | [`examination`] | the search or measurement behind their verdicts |
//! | [`check`] | small systems, budgets, counterexamples, grids, trials |
//! | [`measure`] | formulas and tables of many runs |
//! | [`question`] | the questions of *Check* |
//! | [`answer`] | their searches, charts and sentences |
//! | `view` | pictures: the shared stage, the space-time diagram and the lesson |
//! | [`web`] | browser interfaces for *For real*, in *Play* |
//! | [`testing`] | helpers for a lab's unit tests |

pub mod answer;
pub mod article;
pub mod check;
pub mod chunk;
pub mod examination;
pub mod fix;
pub mod golden;
pub mod guide;
mod lab;
pub mod measure;
pub mod play;
pub mod presses;
pub mod question;
pub mod testing;
#[cfg(feature = "view")]
pub mod view;
pub mod web;

pub use check::CheckSpec;
pub use chunk::{Chunk, Missing};
pub use lab::declaration::{Card, InputSpec, Lab, Lesson, Role, Spec};
pub use lab::document;
pub use lab::entry::{Entry, Listed};
pub use lab::intake::{self, Data};
pub use lab::listing::Listing;
pub use lab::preset::{self, Preset};
pub use lab::source::Source;
pub use lab::unbuildable::Unbuildable;
pub use lesson_macro::include_lesson;
pub use measure::MeasureSpec;
