//! Ways to store state so that it is cheap to copy. A search copies the whole system for each step that it tries.
//!
//! None of them changes a fingerprint.

use std::hash::{Hash, Hasher};
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

/// A value that is mostly its default, and then takes only the room of a pointer.
#[derive(Clone, Debug, Default)]
pub struct Rare<T>(Option<Box<T>>);

impl<T: Default> Rare<T> {
    /// The value, if it was ever made.
    #[inline]
    pub fn get(&self) -> Option<&T> {
        self.0.as_deref()
    }

    #[inline(never)]
    pub fn make(&mut self) -> &mut T {
        self.0.get_or_insert_default()
    }
}

impl<T: Default + Hash> Hash for Rare<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.get().unwrap_or(&T::default()).hash(hasher);
    }
}

impl<T: Default + PartialEq> PartialEq for Rare<T> {
    fn eq(&self, other: &Self) -> bool {
        let default = T::default();
        self.get().unwrap_or(&default) == other.get().unwrap_or(&default)
    }
}

impl<T: Default + Eq> Eq for Rare<T> {}

/// A list that few steps change. It is copied on write.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shared<T>(Rc<Vec<T>>);

impl<T: Clone> Shared<T> {
    pub fn new(items: Vec<T>) -> Self {
        Shared(Rc::new(items))
    }

    #[cold]
    #[inline(never)]
    fn unshare(&mut self) {
        *self = Shared::new(self.to_vec());
    }
}

impl<T> Deref for Shared<T> {
    type Target = [T];

    #[inline]
    fn deref(&self) -> &[T] {
        &self.0
    }
}

impl<T: Clone> DerefMut for Shared<T> {
    #[inline]
    fn deref_mut(&mut self) -> &mut [T] {
        // `Rc::make_mut` is too long to be inlined, and under load the list is seldom shared.
        if Rc::strong_count(&self.0) > 1 {
            self.unshare();
        }
        Rc::get_mut(&mut self.0).expect("it has one owner").as_mut_slice()
    }
}

impl<'a, T> IntoIterator for &'a Shared<T> {
    type Item = &'a T;
    type IntoIter = std::slice::Iter<'a, T>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

/// A `Clone` whose `clone_from` reuses the allocations of the fields, which a derived one does not.
macro_rules! clone_by_fields {
    ($name:ident { $($field:ident),+ }) => {
        impl Clone for $name {
            fn clone(&self) -> Self {
                $name { $($field: Clone::clone(&self.$field)),+ }
            }

            fn clone_from(&mut self, source: &Self) {
                $(self.$field.clone_from(&source.$field);)+
            }
        }
    };
}
pub(crate) use clone_by_fields;

#[cfg(test)]
mod tests {
    use super::*;
    use kernel::Fingerprint;

    #[test]
    fn a_rare_value_compares_and_hashes_like_the_plain_one() {
        let mut rare = Rare::<Vec<u32>>::default();
        assert_eq!(Fingerprint::of(&rare), Fingerprint::of(&Vec::<u32>::new()));
        rare.make().push(7);
        assert_eq!(Fingerprint::of(&rare), Fingerprint::of(&vec![7u32]));
        assert_ne!(rare, Rare::default());
        rare.make().clear();
        assert_eq!(rare, Rare::default());
    }
}
