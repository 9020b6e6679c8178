//! Which parts come in one file, a bundle: each is a request, and whoever loads one loads all of it.

use std::collections::BinaryHeap;

use fixedbitset::FixedBitSet;

/// What one more file costs a visit, as bytes of code: its request, and compression that starts anew. That is
/// about 1,700 bytes on the line.
const FILE_BYTES: usize = 4_500;

/// A set of visits: a bit for each, by its number. A visit is all that is loaded one after the other.
pub type Visits = FixedBitSet;

/// What some visits need.
#[derive(Debug, Clone)]
pub struct Part {
    /// Who needs it.
    pub visits: Visits,
    /// Its size.
    pub bytes: usize,
}

/// Parts that come together.
#[derive(Debug, Default)]
pub struct Bundle {
    /// Who loads it: whoever needs one of the parts.
    pub visits: Visits,
    /// The parts, by their numbers.
    pub parts: Vec<usize>,
    bytes: usize,
}

impl Bundle {
    /// So many bytes less the visits load, taken together, if both come in one file; `None` where it is more.
    fn gain(&self, other: &Bundle) -> Option<usize> {
        let load = |visits: usize, bytes| visits * (bytes + FILE_BYTES);
        let alone = |bundle: &Bundle| load(bundle.visits.count_ones(..), bundle.bytes);
        let joined = load(self.visits.union_count(&other.visits), self.bytes + other.bytes);
        (alone(self) + alone(other)).checked_sub(joined)
    }
}

/// Puts parts into bundles: the two that gain most are joined, until no two gain.
pub fn bundles(parts: &[Part]) -> Vec<Bundle> {
    // One that was joined leaves its place empty.
    let mut bundles: Vec<Option<Bundle>> = Vec::new();
    let mut gains = BinaryHeap::new();
    let add = |new: Bundle, bundles: &mut Vec<Option<Bundle>>, gains: &mut BinaryHeap<_>| {
        let others = bundles.iter().enumerate();
        gains.extend(
            others.filter_map(|(at, other)| Some((other.as_ref()?.gain(&new)?, at, bundles.len()))),
        );
        bundles.push(Some(new));
    };
    for (number, Part { visits, bytes }) in parts.iter().cloned().enumerate() {
        add(Bundle { visits, parts: vec![number], bytes }, &mut bundles, &mut gains);
    }
    while let Some((_, first, second)) = gains.pop() {
        let (Some(a), Some(b)) = (&bundles[first], &bundles[second]) else { continue };
        let parts = [&a.parts[..], &b.parts].concat();
        let both = Bundle { visits: &a.visits | &b.visits, parts, bytes: a.bytes + b.bytes };
        (bundles[first], bundles[second]) = (None, None);
        add(both, &mut bundles, &mut gains);
    }
    bundles.into_iter().flatten().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_part_comes_with_another_and_a_large_one_only_to_those_that_need_it() {
        let files = |bytes| {
            let parts = [(0b0111, 50_000), (0b0011, bytes), (0b1000, 1)];
            let bundles = bundles(&parts.map(|(visits, bytes)| Part {
                visits: Visits::with_capacity_and_blocks(4, [visits]),
                bytes,
            }));
            bundles.into_iter().map(|bundle| bundle.parts).collect::<Vec<_>>()
        };
        assert_eq!(files(FILE_BYTES), [vec![2], vec![0, 1]]);
        assert_eq!(files(3 * FILE_BYTES), [[0], [1], [2]]);
    }
}
