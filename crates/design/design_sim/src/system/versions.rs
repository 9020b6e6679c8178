//! The versions of keys.

use super::storage::Rare;
use design::DENSE_KEYS;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// The number of the request that wrote a key, counted from 1. A store keeps the higher of two.
pub type Version = u32;

/// The version of each key. It takes memory only for the keys up to the last written one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct DenseVersions(Vec<Version>);

impl DenseVersions {
    #[inline]
    pub fn get(&self, key: u32) -> Version {
        self.0.get(key as usize).copied().unwrap_or(0)
    }

    #[inline]
    pub fn set(&mut self, key: u32, version: Version) {
        if self.0.len() <= key as usize {
            self.0.resize(key as usize + 1, 0);
        }
        self.0[key as usize] = version;
    }

    pub fn take(&mut self, key: u32) -> Version {
        self.0.get_mut(key as usize).map_or(0, std::mem::take)
    }

    pub fn sum(&self) -> u32 {
        self.0.iter().sum()
    }
}

/// The same for any number of keys. Past the first ones, only a written key takes memory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Versions {
    first: DenseVersions,
    others: Rare<BTreeMap<u64, Version>>,
}

impl Hash for Versions {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.first.hash(hasher);
        self.others.get().into_iter().for_each(|others| others.hash(hasher));
    }
}

impl Versions {
    #[inline]
    pub fn get(&self, key: u32) -> Version {
        match self.others.get().filter(|_| key >= DENSE_KEYS) {
            Some(others) => others.get(&key.into()).copied().unwrap_or(0),
            None => self.first.get(key),
        }
    }

    #[inline]
    pub fn set(&mut self, key: u32, version: Version) {
        if key < DENSE_KEYS {
            self.first.set(key, version);
        } else {
            self.others.make().insert(key.into(), version);
        }
    }

    /// The written keys past the first ones.
    pub(super) fn sparse_keys(&self) -> usize {
        self.others.get().map_or(0, BTreeMap::len)
    }

    #[inline]
    pub fn raise(&mut self, key: u32, version: Version) {
        self.set(key, self.get(key).max(version));
    }
}
