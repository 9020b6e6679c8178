//! The bound on the memory of bodies that the edge holds whole. Memory is reserved before it is allocated.
//!
//! The store's own limit is not enough, because a body also takes memory while it arrives, and while a slow client reads
//! it after the store has evicted it.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

use bytes::Bytes;
use memmap2::MmapMut;

/// The size above which a body gets pages of its own. The allocator would keep such blocks after they are freed, and on
/// Linux that added half to the peak.
const MAPPED_BYTES: usize = 256 * 1024;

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
        Buffer {
            block: Block::Heap(Box::default()),
            length: 0,
            arriving: share(&self.arriving),
            all: share(&self.all),
        }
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

/// Zeroed memory of a fixed size.
#[derive(Debug)]
enum Block {
    Heap(Box<[u8]>),
    Mapped(MmapMut),
}

impl Block {
    fn new(size: usize) -> Option<Self> {
        if size > MAPPED_BYTES {
            MmapMut::map_anon(size).ok().map(Self::Mapped)
        } else {
            Some(Self::Heap(vec![0; size].into()))
        }
    }

    fn bytes_mut(&mut self) -> &mut [u8] {
        match self {
            Self::Heap(bytes) => bytes,
            Self::Mapped(pages) => pages,
        }
    }
}

/// The bytes of a body so far.
#[derive(Debug)]
pub struct Buffer {
    block: Block,
    length: usize,
    arriving: Share,
    all: Share,
}

impl Buffer {
    /// Makes room for a body of this length. Returns false if a budget has none.
    pub fn reserve(&mut self, size: usize) -> bool {
        let is_small = size <= self.arriving.budget.limit / SMALL_FRACTION;
        let fits = (is_small || self.arriving.resize(size)) && self.all.resize(size);
        let Some(mut block) = fits.then(|| Block::new(size)).flatten() else { return false };
        block.bytes_mut()[..self.length].copy_from_slice(self.as_ref());
        self.block = block;
        true
    }

    /// Appends a part. Returns false if there is no room for it.
    pub fn push(&mut self, part: &[u8]) -> bool {
        let end = self.length + part.len();
        // It doubles, so that a body without a length is not copied for each part.
        let fits = end <= self.block.bytes_mut().len() || self.reserve(end.max(2 * self.length));
        if fits {
            self.block.bytes_mut()[self.length..end].copy_from_slice(part);
            self.length = end;
        }
        fits
    }

    /// The complete body. Its bytes count until the last reference is dropped, even after the store has evicted it.
    pub fn finish(mut self) -> Bytes {
        if self.length < self.block.bytes_mut().len() {
            self.reserve(self.length);
        }
        self.arriving.resize(0);
        Bytes::from_owner(self)
    }
}

impl AsRef<[u8]> for Buffer {
    fn as_ref(&self) -> &[u8] {
        match &self.block {
            Block::Heap(bytes) => &bytes[..self.length],
            Block::Mapped(pages) => &pages[..self.length],
        }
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
            assert!(buffer.push(&[0; 250]) && buffer.push(&[0; 250]));
            assert!(!memory.buffer().reserve(4) && memory.buffer().reserve(3));
            buffer.finish()
        };
        let mut bodies = vec![complete(), complete(), complete()];
        assert!(!memory.buffer().reserve(500));
        bodies.pop();
        assert!(memory.buffer().reserve(500));
    }

    #[test]
    fn a_body_keeps_its_bytes_when_it_moves_to_pages_of_its_own() {
        let body = Vec::from_iter((0..3 * MAPPED_BYTES).map(|nth| (nth % 251) as u8));
        let mut buffer = Memory::new(1 << 30).buffer();
        assert!(body.chunks(70_001).all(|part| buffer.push(part)));
        assert_eq!(buffer.finish(), body);
    }
}
