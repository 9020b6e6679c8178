//! Pictures: a lab's [`View`], and the parts that all views share.

pub(crate) mod lab_view;
pub mod lazy;
#[doc(hidden)]
pub mod news;
pub mod pick;
pub(crate) mod scene;
pub mod space_time;
pub mod stage;

pub use lab_view::{Below, Legend, LegendProps, View, legend};
pub use scene::{Callbacks, Scene};
