//! What a cache of very many keys holds at the start of a run, without a list of them.
//!
//! The time since the last request for a key, its age, is exponential, and a hash of the key gives it. The expected
//! number of keys that are younger is its position in the LRU order. This is the approximation of Che, Tung and Wang
//! (2002). With a TTL of τ, a key that gets λ requests a second is there for λτ / (1 + λτ) of the time at most.

use super::{Action, DataId, PartId, Plan, Site};
use design::{DENSE_KEYS, Each};

/// The binary logarithm of the least age in seconds, and the steps of the table in each doubling of it.
const FIRST_OCTAVE: f64 = -24.0;
const STEPS: f64 = 4.0;
/// So many steps reach the age of the rarest key that a design can have.
const STEPS_MAX: usize = 640;
/// The requests a second for data that no flow asks for.
const IDLE_RATE: f64 = 1e-6;

#[derive(Debug)]
pub struct Warmth {
    /// The requests a second for each data set.
    rates: Vec<f64>,
    /// The number of held keys that are younger than the age of each step. It ends when the cache is full.
    younger: Vec<f64>,
}

fn age_of_step(step: usize) -> f64 {
    libm::exp2(FIRST_OCTAVE + step as f64 / STEPS)
}

impl Plan {
    /// Whether a cache has so many keys that it keeps only those which a run touches.
    pub(crate) fn is_sparse(&self, site: &Site) -> bool {
        site.cached.iter().any(|data| self.table(data).cache_keys > DENSE_KEYS)
    }

    /// The keys that such a cache holds at the start.
    pub(crate) fn warm_keys(&self, cache: PartId) -> u64 {
        (self.warmth(cache).younger.last().unwrap_or(&0.0).ceil() as u64)
            .min(self.site(cache).entries)
    }

    /// The position of a key among them, the most recently used first. `luck` is its own number from 0 to 1.
    pub(crate) fn warm_position(
        &self,
        cache: PartId,
        data: DataId,
        key: u32,
        luck: f64,
    ) -> Option<u64> {
        let Warmth { rates, younger } = self.warmth(cache);
        let (rate, alive) = self.demand(cache, rates, data, key.into());
        let age = -libm::log1p(-luck) / rate;
        let step = ((libm::log2(age) - FIRST_OCTAVE) * STEPS) as usize;
        let (low, high) = (*younger.get(step)?, *younger.get(step + 1)?);
        let part = (age - age_of_step(step)) / (age_of_step(step + 1) - age_of_step(step));
        (luck < alive).then(|| ((low + (high - low) * part).ceil() as u64).saturating_sub(1))
    }

    /// The requests a second for a key, and the share of the time for which its TTL lets it stay.
    fn demand(&self, cache: PartId, rates: &[f64], data: DataId, key: f64) -> (f64, f64) {
        let (table, ttl) = (self.table(data), self.site(cache).ttl as f64 / 1e9);
        let rate = rates[usize::from(data)] * self.table(table.root).popularity.share(key);
        // Data without another home is asked for only while it is there, like a session.
        (rate, if ttl > 0.0 && table.has_home { rate * ttl / (1.0 + rate * ttl) } else { 1.0 })
    }

    fn warmth(&self, cache: PartId) -> &Warmth {
        let site = self.site(cache);
        site.warmth.get_or_init(|| {
            // The keys of a band differ in rank by a sixteenth at most, and count as equally popular.
            let (rates, mut bands) = (self.cache_rates(cache), Vec::new());
            for data in site.cached.iter() {
                let (mut first, keys) = (0, self.table(data).cache_keys);
                while first < keys {
                    let count = (first / 16).clamp(1, keys - first);
                    bands.push((
                        f64::from(count),
                        self.demand(
                            cache,
                            &rates,
                            data,
                            f64::from(first) + f64::from(count - 1) / 2.0,
                        ),
                    ));
                    first += count;
                }
            }
            let mut younger = Vec::new();
            while younger.len() < STEPS_MAX
                && younger.last().is_none_or(|keys| *keys <= site.entries as f64)
            {
                let age = age_of_step(younger.len());
                younger.push(
                    bands
                        .iter()
                        .map(|(count, (rate, alive))| count * alive.min(-libm::expm1(-rate * age)))
                        .sum(),
                );
            }
            Warmth { rates, younger }
        })
    }

    /// The requests a second for each data set that reach a cache in one region.
    fn cache_rates(&self, cache: PartId) -> Vec<f64> {
        let mut rates = vec![IDLE_RATE; self.tables.len()];
        for source in &self.sources {
            let (mut keys, reached) = (
                vec![0.0_f64; rates.len()],
                source.op.map(|first| self.reached(first)).unwrap_or_default(),
            );
            for op in reached.into_iter().map(|op| self.op(op)).filter(|op| op.part == cache) {
                let (Action::Read { data, .. } | Action::Change(super::Change { data, .. })) =
                    op.action
                else {
                    continue;
                };
                let count = if op.options.each == Some(Each::Followee) {
                    self.table(data).followees()
                } else {
                    1
                };
                let most = &mut keys[usize::from(data)];
                *most = most
                    .max(f64::from(count) * op.options.chance.map_or(1.0, design::Share::fraction));
            }
            let rate = 1e9 / source.gap as f64 / f64::from(self.site(cache).spread);
            rates.iter_mut().zip(keys).for_each(|(sum, keys)| *sum += keys * rate);
        }
        rates
    }
}
