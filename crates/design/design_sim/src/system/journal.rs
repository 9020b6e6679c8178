//! The latest writes of a cache, which its replicas or its disk do not have yet.

use super::call::LogRecord;
use super::versions::Version;
use std::collections::{BTreeMap, VecDeque};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Journal {
    /// The oldest first, each with its slot and what it has left there. It holds the requests whose write would be lost.
    writes: VecDeque<(u32, Option<Version>, LogRecord)>,
    /// For each of their slots: the number of those writes, and what the slot holds without them.
    flushed: BTreeMap<u32, (u32, Option<Version>)>,
}

impl Journal {
    pub fn push(
        &mut self,
        slot: u32,
        before: Option<Version>,
        after: Option<Version>,
        record: LogRecord,
    ) {
        self.writes.push_back((slot, after, record));
        self.flushed.entry(slot).or_insert((0, before)).0 += 1;
    }

    /// Removes the oldest write, which is safe from now on.
    pub fn flush(&mut self) -> Option<LogRecord> {
        let (slot, after, record) = self.writes.pop_front()?;
        if let Some((pending @ 2.., _)) = self.flushed.remove(&slot) {
            self.flushed.insert(slot, (pending - 1, after));
        }
        Some(record)
    }

    /// What a replica holds in a slot, of which the primary has the `latest`.
    pub fn at_replica(&self, slot: u32, latest: Option<Version>) -> Option<Version> {
        self.flushed.get(&slot).map_or(latest, |(_, version)| *version)
    }

    /// The slots that its writes have changed, each with what it held before.
    pub fn changed(&self) -> impl Iterator<Item = (u32, Option<Version>)> {
        self.flushed.iter().map(|(slot, (_, version))| (*slot, *version))
    }

    /// The number of its writes and of their slots.
    pub(super) fn size(&self) -> usize {
        self.writes.len() + self.flushed.len()
    }

    pub fn records(&self) -> impl Iterator<Item = &LogRecord> {
        self.writes.iter().map(|(.., record)| record)
    }
}
