//! A map for up to a million keys that are spread evenly, such as the users who are online.
//!
//! A `BTreeMap` of that size misses the CPU's cache at each level. This index is small, and the values lie in one list.

use std::hash::{Hash, Hasher};

const BUCKETS: usize = 8_192;

#[derive(Clone, Debug, Default)]
pub struct SparseMap<T> {
    entries: Vec<(u32, T)>,
    /// For each remainder, its keys with their positions among the entries. A map that was never used has none.
    buckets: Vec<Vec<(u32, u32)>>,
}

impl<T> SparseMap<T> {
    pub fn len(&self) -> usize {
        self.entries.len()
    }

    /// The key that came last is found first.
    fn index(&mut self, key: u32) -> Option<&mut u32> {
        let bucket = self.buckets.get_mut(key as usize % BUCKETS)?;
        bucket.iter_mut().rfind(|(other, _)| *other == key).map(|(_, position)| position)
    }

    pub fn get_mut(&mut self, key: u32) -> Option<&mut T> {
        let position = *self.index(key)?;
        Some(&mut self.entries[position as usize].1)
    }

    /// Adds a key that it does not have.
    pub fn insert(&mut self, key: u32, value: T) {
        self.buckets.resize_with(BUCKETS, Vec::new);
        self.buckets[key as usize % BUCKETS].push((key, self.entries.len() as u32));
        self.entries.push((key, value));
    }

    pub fn remove(&mut self, key: u32) {
        let Some(&mut position) = self.index(key) else { return };
        self.buckets[key as usize % BUCKETS].retain(|(other, _)| *other != key);
        self.entries.swap_remove(position as usize);
        if let Some(&(moved, _)) = self.entries.get(position as usize) {
            *self.index(moved).expect("each entry is in its bucket") = position;
        }
    }

    /// The entries, in any order.
    pub fn iter(&self) -> impl Iterator<Item = (u32, &T)> {
        self.entries.iter().map(|(key, value)| (*key, value))
    }

    fn sorted(&self) -> impl Iterator<Item = &(u32, T)> {
        let mut order = Vec::from_iter(
            self.iter().zip(0..).map(|((key, _), position)| u64::from(key) << 32 | position),
        );
        kernel::order::numbers(&mut order);
        order.into_iter().map(|ranked| &self.entries[ranked as u32 as usize])
    }
}

impl<T: PartialEq> PartialEq for SparseMap<T> {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len() && (self.entries.is_empty() || self.sorted().eq(other.sorted()))
    }
}

impl<T: Eq> Eq for SparseMap<T> {}

/// The fingerprints of links have it as a `BTreeMap`.
impl<T: Hash> Hash for SparseMap<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.len().hash(hasher);
        self.sorted().for_each(|entry| entry.hash(hasher));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kernel::{Fingerprint, rng};
    use std::collections::BTreeMap;

    #[test]
    fn it_has_the_entries_and_the_fingerprint_of_a_btree() {
        let (mut map, mut tree) = (SparseMap::default(), BTreeMap::new());
        for nth in 0..5_000 {
            let key = (rng::mix(nth) % 200) as u32 * 1_024;
            assert_eq!(map.get_mut(key), tree.get_mut(&key));
            if tree.remove(&key).is_some() {
                map.remove(key);
            } else {
                tree.insert(key, nth);
                map.insert(key, nth);
            }
        }
        assert_eq!(Fingerprint::of(&map), Fingerprint::of(&tree));
    }
}
