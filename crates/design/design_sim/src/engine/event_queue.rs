//! The scheduled events of a run under load, by their instants.

use crate::system::events::Event;
use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// The most events in the sorted list. With more, an insertion costs more than the heap does.
const SOON_MAX: usize = 32;

/// An event behind its instant.
pub type Entry = (u64, Event);

/// A priority queue in which most entries never reach the heap.
#[derive(Clone, Debug, Default)]
pub struct EventQueue {
    /// The events that come one hop after their scheduled event, which most do. They are scheduled in order.
    hops: VecDeque<Entry>,
    /// The earliest of the others, the next one last.
    soon: Vec<Entry>,
    /// The rest. It is empty if `soon` is.
    later: BinaryHeap<Reverse<Entry>>,
}

/// The order of entries. Ties are rare, so their long comparison is out of line.
#[inline(always)]
fn precedes(first: &Entry, second: &Entry) -> bool {
    #[cold]
    #[inline(never)]
    fn wins_tie(first: &Event, second: &Event) -> bool {
        first < second
    }
    first.0 < second.0 || first.0 == second.0 && wins_tie(&first.1, &second.1)
}

impl EventQueue {
    pub fn push(&mut self, due: u64, event: Event) {
        let entry = (due, event);
        if self.later.peek().is_some_and(|Reverse(first)| precedes(first, &entry)) {
            return self.push_later(entry);
        }
        self.soon.push(entry);
        let soon = &mut self.soon[..];
        let mut at = soon.len() - 1;
        while at > 0 && precedes(&soon[at - 1], &entry) {
            soon[at] = soon[at - 1];
            at -= 1;
        }
        soon[at] = entry;
        if soon.len() > SOON_MAX {
            let last = self.soon.remove(0);
            self.push_later(last);
        }
    }

    #[inline(never)]
    fn push_later(&mut self, entry: Entry) {
        self.later.push(Reverse(entry));
    }

    /// Adds an event that comes one hop from now.
    #[inline(always)]
    pub fn push_hop(&mut self, due: u64, event: Event) {
        match self.hops.back() {
            Some(last) if precedes(&(due, event), last) => self.push(due, event),
            _ => self.hops.push_back((due, event)),
        }
    }

    /// Removes the next event, unless it comes at this instant or later.
    #[inline(always)]
    pub fn pop_before(&mut self, until: u64) -> Option<Entry> {
        if let Some(hop) = self.hops.front()
            && self.soon.last().is_none_or(|other| precedes(hop, other))
        {
            return if hop.0 < until { self.hops.pop_front() } else { None };
        }
        let next = self.soon.pop_if(|(due, _)| *due < until)?;
        if self.soon.is_empty() {
            self.refill();
        }
        Some(next)
    }

    #[inline(never)]
    fn refill(&mut self) {
        while self.soon.len() < SOON_MAX / 2
            && let Some(Reverse(entry)) = self.later.pop()
        {
            self.soon.push(entry);
        }
        self.soon.reverse();
    }

    /// The entries, in any order.
    pub fn iter(&self) -> impl Iterator<Item = &Entry> {
        self.hops.iter().chain(&self.soon).chain(self.later.iter().map(|Reverse(entry)| entry))
    }

    pub fn remove_where(&mut self, which: &dyn Fn(&Event) -> bool) {
        for &(due, event) in
            std::mem::take(&mut self.hops).iter().chain(&std::mem::take(&mut self.soon))
        {
            self.push_later((due, event));
        }
        self.later.retain(|Reverse((_, event))| !which(event));
        self.refill();
    }

    pub fn len(&self) -> usize {
        self.hops.len() + self.soon.len() + self.later.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kernel::rng;

    #[test]
    fn it_agrees_with_a_heap_while_it_grows_and_drains() {
        let (mut queue, mut heap) = (EventQueue::default(), BinaryHeap::new());
        for now in 0..600 {
            for nth in 0..[1, 12, 0][now as usize / 100 % 3] {
                let bits = rng::keyed(1, 0, now, nth);
                let (wait, event) = (bits % 40, Event::Done((bits >> 60) as u32, 0));
                if wait < 8 {
                    queue.push_hop(now + wait, event)
                } else {
                    queue.push(now + wait, event)
                }
                heap.push(Reverse((now + wait, event)));
            }
            if now % 70 == 0 {
                queue.remove_where(&|event| *event < Event::Done(5, 0));
                heap.retain(|Reverse((_, event))| *event >= Event::Done(5, 0));
            }
            while heap.peek().is_some_and(|Reverse((due, _))| *due < now) {
                assert_eq!(queue.pop_before(now).map(Reverse), heap.pop());
            }
            assert_eq!((queue.pop_before(now), queue.len()), (None, heap.len()));
        }
    }
}
