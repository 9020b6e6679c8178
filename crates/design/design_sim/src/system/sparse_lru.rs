//! An LRU list over very many keys, which takes memory only for those that a run touches.
//!
//! The keys that it held at the start are older than all touched ones, so they are only a range of positions.

use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SparseLru {
    /// It decides which keys were there at the start.
    pub seed: u64,
    room: u64,
    /// The positions below this are still there, unless they are `taken`.
    warm: u64,
    /// Those whose keys were touched, each with its slot in the lower half.
    taken: BTreeMap<u64, u32>,
    /// The slot of each touched key. Slots are counted from 0.
    slots: BTreeMap<u64, u32>,
    /// The latest use of each slot, or 0 if it is not held, and the slots in that order.
    uses: Vec<u64>,
    order: BTreeMap<u64, u32>,
}

impl SparseLru {
    pub fn new(seed: u64, room: u64, warm: u64) -> SparseLru {
        SparseLru { seed, room, warm, ..SparseLru::default() }
    }

    /// The slot of a key, and whether this is its first touch.
    pub fn slot(&mut self, key: u64) -> (u32, bool) {
        let next = self.uses.len() as u32;
        let slot = *self.slots.entry(key).or_insert(next);
        self.uses.resize(self.slots.len(), 0);
        (slot, slot == next)
    }

    /// Whether a position of the start is still there. If so, it makes room for its key's slot.
    pub fn take_warm(&mut self, position: u64, slot: u32) -> bool {
        position < self.warm && self.taken.insert(position << 32 | u64::from(slot), slot).is_none()
    }

    /// Whether a slot is held. This is a use of it.
    pub fn touch(&mut self, slot: u32) -> bool {
        self.uses[slot as usize] > 0 && {
            self.renew(slot);
            true
        }
    }

    fn renew(&mut self, slot: u32) {
        self.remove(slot);
        let now = self.order.last_key_value().map_or(1, |(latest, _)| latest + 1);
        self.uses[slot as usize] = now;
        self.order.insert(now, slot);
    }

    /// Holds a slot, and returns the one that this has evicted.
    pub fn insert(&mut self, slot: u32) -> Option<u32> {
        self.renew(slot);
        while self.warm > 0
            && self.warm + self.order.len() as u64 > self.room + self.taken.len() as u64
        {
            self.warm -= 1;
            while let Some(gone) =
                self.taken.last_entry().filter(|last| last.key() >> 32 >= self.warm)
            {
                gone.remove();
            }
        }
        let oldest =
            self.order.values().next().copied().filter(|_| self.order.len() as u64 > self.room);
        oldest.inspect(|oldest| self.remove(*oldest))
    }

    pub fn remove(&mut self, slot: u32) {
        self.order.remove(&std::mem::take(&mut self.uses[slot as usize]));
    }

    /// Evicts all. The keys keep their slots.
    pub fn clear(&mut self) {
        (self.warm, self.taken, self.order) = Default::default();
        self.uses.fill(0);
    }

    pub fn touched_keys(&self) -> usize {
        self.uses.len()
    }
}
