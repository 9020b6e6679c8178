//! An entry as it is kept: JSON, so that it can be read by anybody who has the file.

use chat_room::bounds::{Name, Text};
use chat_room::protocol::Content;
use chat_room::room::{Entry, Position};
use ids::written::Id;
use serde::{Deserialize, Serialize};

use super::StoreError;

/// An entry without its number in the stream, which is its key.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    id: Id,
    who: Id,
    mine: u64,
    name: Name,
    text: Text,
}

impl From<&Entry<Content>> for Record {
    fn from(entry: &Entry<Content>) -> Self {
        let Content { name, text } = entry.said.clone();
        Self { id: entry.at.id, who: Id::new(entry.who), mine: entry.mine, name, text }
    }
}

impl Record {
    /// The record as JSON.
    pub fn text(&self) -> String {
        // Every field can be serialized as JSON.
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Parses a stored record.
    ///
    /// # Errors
    ///
    /// If the bytes are not a record.
    pub fn read(bytes: &[u8]) -> Result<Self, StoreError> {
        serde_json::from_slice(bytes).map_err(StoreError::other)
    }

    /// The entry at a number in the stream.
    pub fn entry(self, seq: u64) -> Entry<Content> {
        let Self { id, who, mine, name, text } = self;
        Entry { at: Position { seq, id }, who: who.get(), mine, said: Content { name, text } }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_is_read_as_it_was_written() {
        let said =
            Content { name: "Ada".try_into().unwrap(), text: "“Hé”\n".try_into().unwrap() };
        let at = Position { seq: 7, id: Id::new(u64::MAX) };
        let entry = Entry { at, who: 1 << 60, mine: 3, said };
        let text = Record::from(&entry).text();
        assert_eq!(Record::read(text.as_bytes()).unwrap().entry(7), entry);
        assert!(Record::read(b"{}").is_err());
    }

    /// A file may hold anything: a disk fault or a user may have changed it.
    #[test]
    fn whatever_stands_in_the_file_is_read_or_refused() {
        bolero::check!().with_type::<(Vec<u8>, Option<u8>)>().for_each(|(bytes, place)| {
            let mut record = bytes.clone();
            if let Some(place) = place {
                record = br#"{"id":"1","who":"2","mine":3,"name":"Ada","text":"Hi"}"#.to_vec();
                let place = usize::from(*place) % record.len();
                record.splice(place..=place, bytes.iter().copied());
            }
            if let Ok(read) = Record::read(&record) {
                let entry = read.entry(7);
                let written = Record::from(&entry).text();
                assert_eq!(Record::read(written.as_bytes()).unwrap().entry(7), entry);
            }
        });
    }
}
