//! The few keys that the picture shows by name, and that a broken law names.

use super::keys::Keys;
use super::model::{HashRing, Key};

/// Examples for the generated keys. They are placed like any key that is typed. Their hashes lie apart on the
/// ring, and are as typical as twelve can be: from three shards to four, modulo hashing moves nine.
const NAMES: [&str; 12] =
    ["amy", "bea", "earl", "fred", "gus", "jane", "luke", "ned", "rosa", "ruth", "seth", "zara"];

/// The examples, or a dozen of the loaded keys.
pub(super) fn examples(model: &HashRing) -> Vec<Key> {
    match model.places().keys() {
        Keys::Generated { .. } => NAMES.iter().map(|name| Key::Typed((*name).into())).collect(),
        loaded @ Keys::Loaded(_) => {
            let count = loaded.count().min(NAMES.len() as u32);
            (0..count).map(|nth| Key::Nth(nth * (loaded.count() / count))).collect()
        }
    }
}
