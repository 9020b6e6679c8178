//! The plain queue against `queues::queue`.

#[allow(dead_code, reason = "`programs` runs its `main`")]
#[path = "../../blocking_queue.rs"]
mod prototype;

use std::num::NonZeroUsize;
use std::thread;
use std::time::Duration;

use fastrand::Rng;

trait Queue: Sync {
    fn put(&self, item: u32);
    fn get(&self) -> u32;
    fn size(&self) -> usize;
}

impl Queue for prototype::BlockingQueue<u32> {
    fn put(&self, item: u32) {
        self.put(item);
    }
    fn get(&self) -> u32 {
        self.get()
    }
    fn size(&self) -> usize {
        self.size()
    }
}

impl Queue for queues::queue::BlockingQueue<u32> {
    fn put(&self, item: u32) {
        self.put(item).unwrap();
    }
    fn get(&self) -> u32 {
        self.get().unwrap()
    }
    fn size(&self) -> usize {
        self.len()
    }
}

fn both(capacity: usize) -> [Box<dyn Queue>; 2] {
    let full = queues::queue::BlockingQueue::new(NonZeroUsize::new(capacity).unwrap());
    [Box::new(prototype::BlockingQueue::new(capacity)), Box::new(full)]
}

#[test]
fn the_same_calls_give_the_same_items_and_sizes() {
    for seed in 0..50 {
        let mut rng = Rng::with_seed(seed);
        let capacity = rng.usize(1..6);
        let [plain, full] = both(capacity);
        for item in 0..200 {
            if plain.size() == 0 || (plain.size() < capacity && rng.bool()) {
                plain.put(item);
                full.put(item);
            } else {
                assert_eq!(plain.get(), full.get(), "seed {seed}");
            }
            assert_eq!(plain.size(), full.size(), "seed {seed}");
        }
    }
}

#[test]
fn both_block_when_full_and_when_empty() {
    let pause = || thread::sleep(Duration::from_millis(50));
    for queue in both(1) {
        thread::scope(|scope| {
            let consumer = scope.spawn(|| queue.get());
            pause();
            assert!(!consumer.is_finished());
            queue.put(1);
            assert_eq!(consumer.join().unwrap(), 1);

            queue.put(2);
            let producer = scope.spawn(|| queue.put(3));
            pause();
            assert!(!producer.is_finished());
            assert_eq!([queue.get(), queue.get()], [2, 3]);
        });
    }
}

#[test]
fn among_many_threads_both_deliver_each_item_once_and_in_its_producers_order() {
    const EACH: u32 = 300;
    for seed in 0..10 {
        let mut rng = Rng::with_seed(seed);
        let (capacity, pairs) = (rng.usize(1..4), rng.u32(2..5));
        for queue in &both(capacity) {
            let received = thread::scope(|scope| {
                for first in (0..pairs).map(|producer| producer * EACH) {
                    scope.spawn(move || (first..first + EACH).for_each(|item| queue.put(item)));
                }
                let consume = || Vec::from_iter((0..EACH).map(|_| queue.get()));
                let consumers = Vec::from_iter((0..pairs).map(|_| scope.spawn(consume)));
                Vec::from_iter(consumers.into_iter().map(|consumer| consumer.join().unwrap()))
            });
            for (items, producer) in received.iter().flat_map(|it| (0..pairs).map(move |n| (it, n)))
            {
                assert!(items.iter().filter(|item| *item / EACH == producer).is_sorted());
            }
            let mut all = received.concat();
            all.sort_unstable();
            assert_eq!(all, Vec::from_iter(0..pairs * EACH), "seed {seed}");
        }
    }
}
