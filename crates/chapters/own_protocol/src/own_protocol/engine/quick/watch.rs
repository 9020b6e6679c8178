//! Tells whether objects are as they were, by comparing their bytes.

use super::heap::{Heap, Kind, Value};
use crate::own_protocol::engine::vm::Snapshot;

/// The most objects that a script's top-level variables may hold.
const OBJECTS_MAX: usize = 1_000;

/// Addresses, and the bytes that belong there.
#[derive(Clone, Default)]
pub struct Watch(Vec<(u32, Vec<u8>)>);

impl Watch {
    /// Watches one more object. Returns what a console would show of it, with `None` for a getter.
    pub fn add(&mut self, snapshot: &mut Snapshot, value: Value) -> Option<Vec<Option<Value>>> {
        let mut heap = Heap(snapshot);
        let object = heap.object(value)?;
        for region in heap.regions(&object)? {
            self.0.push((region.0, heap.bytes(region)?.to_vec()));
        }
        let (mut parts, properties) = (heap.elements(&object)?, heap.properties(&object)?);
        parts.extend(heap.entries(&object)?.iter().flat_map(|entry| [entry.key, entry.value]));
        // Otherwise a new value could get the address of the one that it replaces.
        for part in parts.iter().chain(properties.iter().flat_map(|property| &property.value)) {
            snapshot.pin(*part)?;
        }
        let shown = properties.iter().filter(|property| property.is_enumerable);
        Some(parts.into_iter().map(Some).chain(shown.map(|property| property.value)).collect())
    }

    /// The watch of values with all their parts, unless one has a getter.
    pub fn of_all(snapshot: &mut Snapshot, values: &[Value]) -> Option<Watch> {
        let (mut watch, mut open, mut seen) = (Watch::default(), values.to_vec(), Vec::new());
        while let Some(value) = open.pop() {
            if matches!(value.kind(), Kind::Object(_)) && !seen.contains(&value) {
                seen.push(value);
                for part in watch.add(snapshot, value).filter(|_| seen.len() <= OBJECTS_MAX)? {
                    open.push(part?);
                }
            }
        }
        Some(watch)
    }

    pub fn holds(&self, heap: &mut Heap<'_>) -> bool {
        self.0
            .iter()
            .all(|(address, bytes)| heap.bytes((*address, bytes.len() as u32)) == Some(bytes))
    }
}
