//! The versions of keys.

/// The number of the request that wrote a key, counted from 1. A store keeps the higher of two.
pub type Version = u32;

/// The version of each key. It takes memory only for the keys up to the last written one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Versions(Vec<Version>);

impl Versions {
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

    #[inline]
    pub fn raise(&mut self, key: u32, version: Version) {
        self.set(key, self.get(key).max(version));
    }
}
