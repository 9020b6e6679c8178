//! The part of a lab's state that only a run by hand has.

use std::hash::{Hash, Hasher};

/// State that only a run by hand has, such as the user's texts. In any other run it adds nothing to the fingerprint,
/// and one word to the states of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ByHand<T>(Option<Box<T>>);

impl<T> Default for ByHand<T> {
    fn default() -> ByHand<T> {
        ByHand(None)
    }
}

impl<T> ByHand<T> {
    /// That of a run by hand.
    pub fn new(state: T) -> ByHand<T> {
        ByHand(Some(Box::new(state)))
    }

    /// The state, in a run by hand.
    pub fn get(&self) -> Option<&T> {
        self.0.as_deref()
    }

    /// The same, to change it.
    pub fn get_mut(&mut self) -> Option<&mut T> {
        self.0.as_deref_mut()
    }
}

impl<T: Hash> Hash for ByHand<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if let Some(state) = &self.0 {
            state.hash(hasher);
        }
    }
}
