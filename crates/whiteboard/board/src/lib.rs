//! The board: a design that runs while you change it.

#![doc(hidden)]
