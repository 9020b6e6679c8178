//! What the observer knows of records that are read and then written, to find lost updates.

use super::versions::{Version, Versions};
use crate::plan::DataId;

/// The writer whom a request has seen if its read was out of date already.
const OUTDATED: Version = Version::MAX;

/// The request that changed each record last. A record's version cannot tell, because a store keeps the highest.
#[derive(Clone, Debug, Default, Hash)]
pub struct Writers(Vec<Versions>);

/// The writers whose records a request has read.
#[derive(Clone, Debug, Default, Hash)]
pub struct Seen(Vec<(DataId, Version)>);

impl Writers {
    pub fn latest(&self, data: DataId, key: u32) -> Version {
        self.0.get(usize::from(data)).map_or(0, |writers| writers.get(key))
    }

    pub fn note(&mut self, data: DataId, key: u32, writer: Version) {
        self.0.resize_with(self.0.len().max(usize::from(data) + 1), Versions::default);
        self.0[usize::from(data)].set(key, writer);
    }
}

impl Seen {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Notes a read. One from a cache or a replica may lack the latest write.
    pub fn note(&mut self, data: DataId, latest: Version, is_current: bool) {
        self.0.retain(|(other, _)| *other != data);
        self.0.push((data, if is_current { latest } else { OUTDATED }));
    }

    /// Whether it has read the record, and not that of its latest writer.
    pub fn has_missed(&self, data: DataId, latest: Version) -> bool {
        self.0.iter().any(|&(read, writer)| read == data && writer != latest)
    }
}
