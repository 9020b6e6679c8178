//! A log's requests through a cache, beside caches from other crates, in one run: `faultline` is ours.
//!
//! Everybody gets a million requests for 200,000 objects by Zipf's law, and has room for 10,000. A peer
//! keeps a hash map, since it cannot know that keys are numbered; it is what one would take to measure a
//! log with instead.

use std::hint::black_box;
use std::time::Duration;

use cache_sim::eviction::belady::{self, Future};
use cache_sim::eviction::{Evict, Key, Lru, S3Fifo, WTinyLfu};
use criterion::{Criterion, Throughput, criterion_group, criterion_main};
use placements::hash;

const REQUESTS: u64 = 1_000_000;
const OBJECTS: u32 = 200_000;
const CAPACITY: u64 = 10_000;

fn requests() -> Vec<Key> {
    let sum = |sum: &mut f64, rank: u32| {
        *sum += 1.0 / f64::from(rank);
        Some(*sum)
    };
    let sums: Vec<f64> = (1..=OBJECTS).scan(0.0, sum).collect();
    let drawn = |nth| hash::nth(1, nth) as f64 / u64::MAX as f64 * sums[sums.len() - 1];
    // Numbers in the order in which objects come, as a log's reader gives them.
    let mut numbers = vec![Key::MAX; OBJECTS as usize + 1];
    let mut next = 0;
    let mut number = |rank: usize| {
        if numbers[rank] == Key::MAX {
            numbers[rank] = next;
            next += 1;
        }
        numbers[rank]
    };
    (0..REQUESTS).map(|nth| number(sums.partition_point(|&sum| sum < drawn(nth)))).collect()
}

fn hits<C: Evict>(requests: &[Key]) -> usize {
    let mut cache = C::new(CAPACITY, OBJECTS + 1);
    let mut ask = |key| {
        let is_hit = cache.touch(key);
        if !is_hit {
            cache.insert(key, 1, |_| ());
        }
        is_hit
    };
    requests.iter().filter(|&&key| ask(key)).count()
}

fn eviction(criterion: &mut Criterion) {
    let requests = requests();
    let mut group = criterion.benchmark_group("lru");
    group.throughput(Throughput::Elements(REQUESTS));
    group.bench_function("faultline", |bench| bench.iter(|| hits::<Lru>(black_box(&requests))));
    group.bench_function("lru", |bench| {
        bench.iter(|| {
            let capacity = usize::try_from(CAPACITY).ok().and_then(std::num::NonZero::new);
            let mut cache = lru::LruCache::new(capacity.expect("there is room"));
            requests.iter().filter(|&&key| cache.put(key, ()).is_some()).count()
        });
    });
    group.finish();

    let mut group = criterion.benchmark_group("s3-fifo");
    group.throughput(Throughput::Elements(REQUESTS));
    group.bench_function("faultline", |bench| bench.iter(|| hits::<S3Fifo>(black_box(&requests))));
    group.bench_function("quick_cache", |bench| {
        bench.iter(|| {
            let mut cache = quick_cache::unsync::Cache::new(CAPACITY as usize);
            let mut ask = |key: Key| {
                let is_hit = cache.get(&key).is_some();
                if !is_hit {
                    cache.insert(key, ());
                }
                is_hit
            };
            requests.iter().filter(|&&key| ask(key)).count()
        });
    });
    group.finish();

    let mut group = criterion.benchmark_group("w-tinylfu");
    group.throughput(Throughput::Elements(REQUESTS));
    group
        .bench_function("faultline", |bench| bench.iter(|| hits::<WTinyLfu>(black_box(&requests))));
    group.finish();

    let mut group = criterion.benchmark_group("belady");
    group.throughput(Throughput::Elements(REQUESTS));
    group.bench_function("faultline", |bench| {
        let future = Future::of(&requests, OBJECTS + 1);
        bench.iter(|| {
            let mut hits = 0;
            belady::run(black_box(&requests), &future, CAPACITY, |_| 1, |_| hits += 1);
            hits
        });
    });
    group.finish();
}

criterion_group! {
    name = benches;
    config = Criterion::default()
        .sample_size(10)
        .warm_up_time(Duration::from_millis(500))
        .measurement_time(Duration::from_secs(2));
    targets = eviction
}
criterion_main!(benches);
