//! The plain ring against `placements`. Their hash functions differ, so their keys lie on different shards.

#[allow(dead_code, reason = "`programs` runs its `main`")]
#[path = "../../hash_ring.rs"]
mod prototype;

use fastrand::Rng;
use placements::continuum::{Continuum, Point};
use placements::members::{Members, Shard};
use placements::placement::Placement;
use placements::ring::Ring;

fn name(shard: u32) -> String {
    format!("shard-{shard}")
}

fn number(name: &str) -> u32 {
    name["shard-".len()..].parse().unwrap()
}

fn plain_ring(shards: &[u32]) -> prototype::Ring {
    let mut ring = prototype::Ring::default();
    shards.iter().for_each(|shard| ring.add(&name(*shard)));
    ring
}

fn keys(rng: &mut Rng, count: usize) -> Vec<String> {
    (0..count).map(|_| format!("key-{}", rng.u64(..))).collect()
}

/// The full ring has 32 bits, so each position is replaced by its rank. That keeps their order.
#[test]
fn on_the_same_points_a_key_has_the_same_owner_and_replicas() {
    for seed in 0..20 {
        let mut rng = Rng::with_seed(seed);
        let plain = plain_ring(&Vec::from_iter(0..rng.u32(1..8)));
        let keys = keys(&mut rng, 1_000);
        let mut positions = Vec::from_iter(keys.iter().map(|key| prototype::hash(key)));
        positions.extend(plain.points.keys());
        positions.sort_unstable();
        let scale = u32::MAX / positions.len() as u32;
        let rank = |position: u64| positions.partition_point(|it| *it < position) as u32 * scale;
        let points = plain
            .points
            .iter()
            .map(|(at, shard)| Point { position: rank(*at), owner: number(shard) });
        let full = Continuum::new(points.collect()).unwrap();
        for key in &keys {
            let mut expected = Vec::new();
            for shard in full.clockwise(rank(prototype::hash(key))).take(60) {
                if !expected.contains(&shard) && expected.len() < 3 {
                    expected.push(shard);
                }
            }
            let found = Vec::from_iter(plain.locate(key, 3).into_iter().map(|it| number(it)));
            assert_eq!(found, expected, "seed {seed}, {key}");
            assert_eq!(found[0], full.owner(rank(prototype::hash(key))));
        }
    }
}

#[test]
fn both_move_only_the_keys_that_must_move_and_about_as_many() {
    for seed in 0..3 {
        let mut rng = Rng::with_seed(seed);
        let keys = keys(&mut rng, 10_000);
        let mut shards = Vec::from_iter(0..200);
        let members = |ids: &[u32]| Vec::from_iter(ids.iter().map(|id| Shard::new(*id, name(*id))));
        let mut plain = plain_ring(&shards);
        let mut full =
            Ring::new(Members::new(members(&shards)).unwrap(), prototype::VIRTUAL_NODES).unwrap();
        let owners = |plain: &prototype::Ring, full: &Ring| {
            let in_plain = keys.iter().map(|key| number(plain.locate(key, 1)[0]));
            let in_full = keys.iter().map(|key| full.locate(full.digest(key.as_bytes())));
            [Vec::from_iter(in_plain), Vec::from_iter(in_full)]
        };
        let start = owners(&plain, &full);

        rng.shuffle(&mut shards);
        let removed = &shards[..10];
        removed.iter().for_each(|shard| plain.remove(&name(*shard)));
        full.remove(removed).unwrap();
        let fewer = owners(&plain, &full);

        let added = Vec::from_iter(200..210);
        added.iter().for_each(|shard| plain.add(&name(*shard)));
        full.add(&members(&added)).unwrap();
        let more = owners(&plain, &full);

        for ring in 0..2 {
            for (before, after) in [(&start, &fewer), (&fewer, &more)] {
                let pairs = before[ring].iter().zip(&after[ring]);
                let moved = Vec::from_iter(pairs.filter(|(old, new)| old != new));
                assert!(
                    moved.iter().all(|(old, new)| removed.contains(old) || added.contains(new))
                );
                assert!(!after[ring].iter().any(|owner| removed.contains(owner)));
                // 10 of 200 shards own 500 keys, with a standard deviation of 27.
                assert!((380..620).contains(&moved.len()), "ring {ring}: {}", moved.len());
            }
        }
    }
}
