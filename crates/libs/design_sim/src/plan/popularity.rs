//! The popularity of keys, by Zipf's law.

use super::memo::{Numbers, Subject, recall};
use std::cell::OnceCell;

const GUIDE_BITS: u32 = 13;

/// The chances of so many keys. Key 0 is the most popular one.
#[derive(Debug, Default)]
pub struct Popularity {
    keys: u32,
    exponent: f64,
    /// The chance of each key and all before it, out of 2³². Only a run under load needs them.
    sums: OnceCell<Numbers>,
    /// The first key of each of equal ranges of random numbers, so that a search is short.
    guide: OnceCell<Numbers>,
}

impl Popularity {
    pub fn new(keys: u32, exponent: f64) -> Popularity {
        Popularity { keys, exponent, ..Popularity::default() }
    }

    /// All that the chances depend on.
    pub(crate) fn inputs(&self) -> [u64; 2] {
        [self.keys.into(), self.exponent.to_bits()]
    }

    fn sums(&self) -> &[u32] {
        let compute = || {
            let weights = (1..=self.keys).map(|rank| libm::pow(rank.into(), -self.exponent));
            let sums = weights.scan(0.0, |sum, weight| {
                *sum += weight;
                Some(*sum)
            });
            let sums: Vec<f64> = sums.collect();
            let scale = f64::from(u32::MAX) / sums.last().unwrap_or(&1.0);
            sums.iter().map(|sum| (sum * scale) as u32).collect()
        };
        self.sums.get_or_init(|| recall(Subject::ZipfSums, &self.inputs(), &compute))
    }

    /// The key that a uniform random number stands for.
    #[inline]
    pub fn key(&self, draw: u32) -> u32 {
        if self.exponent == 0.0 || self.keys <= 1 {
            return ((u64::from(draw) * u64::from(self.keys)) >> 32) as u32;
        }
        let sums = self.sums();
        let compute = || {
            let first = |range: u64| {
                sums.partition_point(|sum| u64::from(*sum) < range << (32 - GUIDE_BITS))
            };
            (0..=1 << GUIDE_BITS).map(|range| first(range) as u32).collect()
        };
        let guide = self.guide.get_or_init(|| recall(Subject::ZipfGuide, &self.inputs(), &compute));
        let range = (draw >> (32 - GUIDE_BITS)) as usize;
        let among = &sums[guide[range] as usize..guide[range + 1] as usize];
        (guide[range] + among.partition_point(|sum| *sum < draw) as u32).min(self.keys - 1)
    }

    /// The chance of a key, out of 2³². It is at least 1.
    pub fn chance(&self, key: u32) -> u32 {
        if self.exponent == 0.0 {
            return u32::MAX / self.keys.max(1);
        }
        let (sums, key) = (self.sums(), key as usize);
        (sums[key] - key.checked_sub(1).map_or(0, |before| sums[before])).max(1)
    }
}
