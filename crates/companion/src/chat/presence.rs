//! Who is in a room at other companions.
//!
//! Each companion publishes its whole member list on every change, and at intervals. So the next list makes up for a
//! lost one, and the members of a silent companion expire.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use chat_room::bounds::Name;
use chat_room::protocol::Person;
use ids::written::Id;
use tokio::time::Instant;

/// A companion's members expire after this time without an update.
pub const PRESENCE_TTL: Duration = Duration::from_secs(30);

/// The people of a room at other companions.
#[derive(Debug, Default)]
pub struct RemotePresence(HashMap<u64, Presence>);

#[derive(Debug)]
struct Presence {
    updated: Instant,
    people: BTreeMap<Id, Name>,
}

/// What has changed.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Change {
    /// The members that have joined, or changed their name.
    pub joined: Vec<Person>,
    /// The members that have left.
    pub left: Vec<Id>,
}

impl RemotePresence {
    /// The members at all other companions.
    pub fn people(&self) -> BTreeMap<Id, Name> {
        self.0.values().flat_map(|presence| presence.people.clone()).collect()
    }

    /// Records the members that a companion has published.
    pub fn update(&mut self, companion: u64, people: Vec<Person>, now: Instant) -> Change {
        self.change(|all| {
            let people = people.into_iter().map(|person| (person.who, person.name)).collect();
            all.insert(companion, Presence { updated: now, people });
        })
    }

    /// Forgets the companions that have been silent for too long.
    pub fn expire(&mut self, now: Instant) -> Change {
        self.change(|all| all.retain(|_, presence| now - presence.updated < PRESENCE_TTL))
    }

    fn change(&mut self, how: impl FnOnce(&mut HashMap<u64, Presence>)) -> Change {
        let before = self.people();
        how(&mut self.0);
        let after = self.people();
        let joined = after.iter().filter(|(who, name)| before.get(who) != Some(name));
        Change {
            joined: joined.map(|(who, name)| Person { who: *who, name: name.clone() }).collect(),
            left: before.into_keys().filter(|who| !after.contains_key(who)).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn person(who: u64) -> Person {
        Person { who: Id::new(who), name: format!("p{who}").as_str().try_into().unwrap() }
    }

    #[test]
    fn changes_are_told_once_and_silence_ends_a_companion() {
        let (mut elsewhere, start) = (RemotePresence::default(), Instant::now());
        let change = elsewhere.update(1, vec![person(1), person(2)], start);
        assert_eq!(change, Change { joined: vec![person(1), person(2)], left: vec![] });
        let change = elsewhere.update(1, vec![person(2)], start);
        assert_eq!(change, Change { joined: vec![], left: vec![Id::new(1)] });
        // A person who moves to another companion has never left.
        let later = start + PRESENCE_TTL / 2;
        assert_eq!(elsewhere.update(2, vec![person(2)], later), Change::default());
        assert_eq!(elsewhere.expire(start + PRESENCE_TTL), Change::default());
        assert_eq!(elsewhere.expire(later + PRESENCE_TTL).left, [Id::new(2)]);
    }
}
