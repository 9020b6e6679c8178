//! A part of a stream, and how it continues from a reader's position.

use chat_room::protocol::Content;
use chat_room::room::{Entry, Position, Resumed};
use ids::written::Id;

/// Consecutive entries of a stream.
#[derive(Debug)]
pub struct Page {
    /// Whether they follow the reader's position.
    pub resumed: Resumed,
    /// The position before the first entry.
    pub from: Position,
    /// The entries, the oldest first.
    pub entries: Vec<Entry<Content>>,
}

impl Page {
    /// The page after a position, from the stored entries whose sequence number is `after.seq` or more.
    pub fn after(after: Position, mut entries: Vec<Entry<Content>>) -> Self {
        let (mut resumed, mut from) = match entries.first().map(|first| first.at) {
            Some(first) if first == after => (Resumed::Whole, entries.remove(0).at),
            Some(first) if first.seq == after.seq => (Resumed::Anew, entries.remove(0).at),
            _ if after == Position::START => (Resumed::Whole, after),
            // Retention has removed the reader's last message. That alone is no gap for the reader.
            Some(_) if after.seq > 0 => (Resumed::Whole, after),
            _ => (Resumed::Anew, Position::START),
        };
        if let Some(first) = entries.first().filter(|first| first.at.seq != from.seq + 1) {
            from = before(first);
            resumed = resumed.max(Resumed::Missed);
        }
        if let Some(last) = entries.windows(2).position(is_gap) {
            entries.truncate(last + 1);
        }
        Self { resumed, from, entries }
    }

    /// The position of its last entry.
    pub fn end(&self) -> Position {
        self.entries.last().map_or(self.from, |last| last.at)
    }
}

/// The end of a room's stream, as it is held in memory.
#[derive(Debug)]
pub struct Opened {
    /// The position before the first entry.
    pub floor: Position,
    /// The latest entries.
    pub entries: Vec<Entry<Content>>,
}

impl Opened {
    /// Keeps up to `hold` of the latest entries. One more entry gives the position before them. Entries before a gap
    /// are dropped, because no client can resume across it.
    pub(super) fn held(mut entries: Vec<Entry<Content>>, hold: usize) -> Self {
        if let Some(last) = entries.windows(2).rposition(is_gap) {
            entries.drain(..=last);
        }
        let floor = match entries.first() {
            Some(first) if entries.len() > hold => first.at,
            Some(first) => before(first),
            None => Position::START,
        };
        entries.retain(|entry| entry.at.seq > floor.seq);
        Self { floor, entries }
    }
}

/// The position before the oldest entry that is left. Nothing is stored there, so the id is unknown.
fn before(oldest: &Entry<Content>) -> Position {
    Position { seq: oldest.at.seq.saturating_sub(1), id: Id::new(0) }
}

fn is_gap(pair: &[Entry<Content>]) -> bool {
    pair[0].at.seq + 1 != pair[1].at.seq
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seq: u64) -> Position {
        Position { seq, id: Id::new(100 + seq) }
    }

    fn unknown(seq: u64) -> Position {
        Position { seq, id: Id::new(0) }
    }

    fn entries(seqs: &[u64]) -> Vec<Entry<Content>> {
        let said = Content { name: "Ada".try_into().unwrap(), text: "Hi".try_into().unwrap() };
        seqs.iter()
            .map(|&seq| Entry { at: at(seq), who: 7, mine: seq, said: said.clone() })
            .collect()
    }

    fn seqs(entries: &[Entry<Content>]) -> Vec<u64> {
        entries.iter().map(|entry| entry.at.seq).collect()
    }

    #[test]
    fn a_room_is_held_from_behind_its_last_gap() {
        let held = |stored: &[u64]| {
            let opened = Opened::held(entries(stored), 3);
            (opened.floor, seqs(&opened.entries))
        };
        assert_eq!(held(&[]), (Position::START, vec![]));
        assert_eq!(held(&[1, 2]), (Position::START, vec![1, 2]));
        assert_eq!(held(&[4, 5, 6, 7]), (at(4), vec![5, 6, 7]));
        assert_eq!(held(&[3, 4, 8, 9]), (unknown(7), vec![8, 9]));
    }

    #[test]
    fn a_reader_has_missed_only_what_is_not_stored() {
        use Resumed::{Anew, Missed, Whole};
        let start = Position::START;
        for (after, stored, expected) in [
            (start, &[][..], (Whole, start, vec![])),
            (start, &[1, 2], (Whole, start, vec![1, 2])),
            (start, &[2, 3], (Missed, unknown(1), vec![2, 3])),
            (at(4), &[4, 5, 6, 9], (Whole, at(4), vec![5, 6])),
            (at(4), &[5, 6], (Whole, at(4), vec![5, 6])),
            (at(4), &[6, 7], (Missed, unknown(5), vec![6, 7])),
            (at(4), &[4, 7], (Missed, unknown(6), vec![7])),
            (at(4), &[], (Anew, start, vec![])),
            (unknown(4), &[4, 5], (Anew, at(4), vec![5])),
            (at(0), &[1], (Anew, start, vec![1])),
        ] {
            let page = Page::after(after, entries(stored));
            assert_eq!((page.resumed, page.from, seqs(&page.entries)), expected, "{after:?}");
        }
    }
}
