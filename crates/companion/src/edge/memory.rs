//! The bound on the memory of bodies that the edge holds whole. Memory is reserved before it is allocated.
//!
//! The store's own limit is not enough, because a body also takes memory while it arrives, and while a slow client reads
//! it after the store has evicted it.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

/// The two budgets of an edge.
#[derive(Debug)]
pub struct Memory {
    /// For large bodies that are still arriving. They must leave room for the small ones.
    arriving: Arc<Budget>,
    /// For all bodies: arriving, stored, or evicted and still read.
    all: Arc<Budget>,
}

/// A body counts as small up to this fraction of the budget for large ones.
const SMALL_FRACTION: usize = 128;

impl Memory {
    /// Budgets for a store of this size. `--help` states twice the store, which leaves room for what the allocator keeps.
    pub fn new(store_bytes: u64) -> Self {
        let store_bytes = usize::try_from(store_bytes).unwrap_or(usize::MAX);
        let budget = |limit| Arc::new(Budget { limit, used: AtomicUsize::new(0) });
        Self { arriving: budget(store_bytes / 2), all: budget((store_bytes / 4).saturating_mul(7)) }
    }

    /// An empty buffer for a body that is arriving.
    pub fn buffer(&self) -> Buffer {
        let share = |budget| Share { budget: Arc::clone(budget), bytes: 0 };
        Buffer { bytes: Vec::new(), arriving: share(&self.arriving), all: share(&self.all) }
    }
}

#[derive(Debug)]
struct Budget {
    limit: usize,
    used: AtomicUsize,
}

/// Bytes of a budget, which are free again when this is dropped.
#[derive(Debug)]
struct Share {
    budget: Arc<Budget>,
    bytes: usize,
}

impl Share {
    /// Changes its size. Returns false if the budget has no room for that.
    fn resize(&mut self, bytes: usize) -> bool {
        let Budget { limit, used } = &*self.budget;
        let resized =
            |used: usize| (used - self.bytes).checked_add(bytes).filter(|new| new <= limit);
        let fits = used.try_update(Relaxed, Relaxed, resized).is_ok();
        if fits {
            self.bytes = bytes;
        }
        fits
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        self.resize(0);
    }
}

/// The bytes of a body so far.
#[derive(Debug)]
pub struct Buffer {
    bytes: Vec<u8>,
    arriving: Share,
    all: Share,
}

impl Buffer {
    /// Makes room for a body of this length. Returns false if a budget has none.
    pub fn reserve(&mut self, length: usize) -> bool {
        let is_small = length <= self.arriving.budget.limit / SMALL_FRACTION;
        let fits = (is_small || self.arriving.resize(length)) && self.all.resize(length);
        if fits {
            self.bytes.reserve_exact(length - self.bytes.len());
        }
        fits
    }

    /// Appends a part. Returns false if there is no room for it.
    pub fn push(&mut self, part: &[u8]) -> bool {
        let length = self.bytes.len() + part.len();
        // It grows by a quarter, so that a body without a length is not copied for each part.
        let capacity = length.max(self.bytes.len() + self.bytes.len() / 4);
        let fits = length <= self.bytes.capacity() || self.reserve(capacity);
        if fits {
            self.bytes.extend_from_slice(part);
        }
        fits
    }

    /// The complete body. Its bytes count until the last reference is dropped, even after the store has evicted it.
    pub fn finish(mut self) -> bytes::Bytes {
        self.bytes.shrink_to_fit();
        self.arriving.resize(0);
        self.all.resize(self.bytes.len());
        bytes::Bytes::from_owner(self)
    }
}

impl AsRef<[u8]> for Buffer {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn arriving_bodies_share_half_the_store_and_complete_ones_count_while_they_are_read() {
        let memory = Memory::new(1000);
        let complete = || {
            let mut buffer = memory.buffer();
            assert!(buffer.push(&[0; 300]) && buffer.push(&[0; 200]));
            assert!(!memory.buffer().reserve(4) && memory.buffer().reserve(3));
            buffer.finish()
        };
        let mut bodies = vec![complete(), complete(), complete()];
        assert!(!memory.buffer().reserve(500));
        bodies.pop();
        assert!(memory.buffer().reserve(500));
    }
}
