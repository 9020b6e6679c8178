//! Things with small numbers, which are used again.

use std::ops::{Index, IndexMut};

/// The number of requests that a user can send by hand.
pub const LANES: u32 = 4;

#[derive(Debug, PartialEq, Eq, Hash)]
pub struct Slab<T> {
    slots: Vec<Option<T>>,
    /// The free slots. A slab with lanes has no such list, because its order would tell equal states apart.
    free: Option<Vec<u32>>,
}

impl<T: Clone> Clone for Slab<T> {
    fn clone(&self) -> Self {
        let mut copy = Slab { slots: Vec::with_capacity(self.slots.len()), free: None };
        copy.clone_from(self);
        copy
    }

    /// Skips the empty slots, of which lanes leave many.
    fn clone_from(&mut self, source: &Self) {
        self.free = source.free.clone();
        self.slots.resize_with(source.slots.len(), || None);
        for (own, slot) in self.slots.iter_mut().zip(&source.slots) {
            *own = None;
            if let Some(thing) = slot {
                own.get_or_insert_with(|| thing.clone());
            }
        }
    }
}

impl<T> Default for Slab<T> {
    fn default() -> Self {
        Slab::new(true)
    }
}

impl<T> Slab<T> {
    /// With lanes, a thing's number does not depend on what other lanes hold. Two orders of the events of two
    /// requests then lead to the same state.
    pub fn new(has_lanes: bool) -> Slab<T> {
        Slab { slots: Vec::new(), free: (!has_lanes).then(Vec::new) }
    }

    /// Adds a thing, and returns its number. With lanes, that leaves the same remainder as `lane`. The thing is made
    /// in its slot, which saves a copy.
    #[inline]
    pub fn insert(&mut self, lane: u32, make: impl FnOnce() -> T) -> u32 {
        self.insert_from(lane, 0, make)
    }

    /// The same, but it skips so many slots of its lane.
    #[inline(always)]
    pub fn insert_from(&mut self, lane: u32, slot: u8, make: impl FnOnce() -> T) -> u32 {
        let reused = self.free.as_mut().and_then(Vec::pop);
        let id = reused.unwrap_or_else(|| self.vacancy(lane, slot));
        self.slots[id as usize].get_or_insert_with(make);
        id
    }

    /// An empty slot, if the list of free ones has none.
    #[cold]
    fn vacancy(&mut self, lane: u32, slot: u8) -> u32 {
        let id = match self.free {
            Some(_) => self.slots.len() as u32,
            None => {
                let mut id = lane % LANES + u32::from(slot) * LANES;
                while self.get(id).is_some() {
                    id += LANES;
                }
                id
            }
        };
        if self.slots.len() <= id as usize {
            self.slots.resize_with(id as usize + 1, || None);
        }
        id
    }

    #[inline(always)]
    pub fn remove(&mut self, id: u32) -> T {
        let thing = self.slots[id as usize].take().expect("a number is removed once");
        self.recycle(id);
        thing
    }

    /// Removes a thing without a copy of it.
    #[inline]
    pub fn discard(&mut self, id: u32) {
        debug_assert!(self.get(id).is_some(), "a number is removed once");
        self.slots[id as usize] = None;
        self.recycle(id);
    }

    #[inline]
    fn recycle(&mut self, id: u32) {
        match &mut self.free {
            Some(free) => free.push(id),
            None => self.trim(),
        }
    }

    #[cold]
    fn trim(&mut self) {
        let used = self.slots.iter().rposition(Option::is_some);
        self.slots.truncate(used.map_or(0, |last| last + 1));
    }

    #[inline]
    pub fn get(&self, id: u32) -> Option<&T> {
        self.slots.get(id as usize)?.as_ref()
    }

    /// The number of its things, if it has no lanes.
    pub fn len(&self) -> usize {
        self.slots.len() - self.free.as_ref().map_or(0, Vec::len)
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn iter(&self) -> impl Iterator<Item = (u32, &T)> {
        (0..).zip(&self.slots).filter_map(|(id, slot)| Some((id, slot.as_ref()?)))
    }

    /// The numbers of the things that `which` picks.
    pub fn select(&self, which: impl Fn(&T) -> bool) -> Vec<u32> {
        self.iter().filter(|(_, thing)| which(thing)).map(|(id, _)| id).collect()
    }

    /// The most things that it has held at once. With lanes, the number of its slots.
    pub fn peak(&self) -> usize {
        self.slots.len()
    }
}

impl<T> Index<u32> for Slab<T> {
    type Output = T;

    #[inline(always)]
    fn index(&self, id: u32) -> &T {
        self.slots[id as usize].as_ref().expect("a number is not used after its removal")
    }
}

impl<T> IndexMut<u32> for Slab<T> {
    #[inline(always)]
    fn index_mut(&mut self, id: u32) -> &mut T {
        self.slots[id as usize].as_mut().expect("a number is not used after its removal")
    }
}
