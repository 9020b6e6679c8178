//! The rooms of one browser: where there is no server, one tab does this for all. It runs the rules
//! of [`room`](crate::chat::room) as the companion does, and speaks the same protocol.
//!
//! It knows neither channel nor storage, so it is tested with members of [`client`](super::client) and
//! no browser.

use crate::chat::bounds::{Key, Name, RoomName, Text};
use crate::chat::protocol::{
    Ask, Content, Join, Person, Refusal, Said, Tell, VERSION, Welcome, close,
};
use crate::chat::room::{Entry, Position, Retention, Room, Submission, SubmitOutcome};
use ids::layout::{LayoutError, Parts, TWITTER};
use ids::places::Places;
use ids::rule::{self, Answer, Last, Policy};
use ids::written::Id;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use xxhash_rust::xxh3::xxh3_64;

/// How much of a room is kept, so that all rooms together fit into what a browser gives a site.
const HOLD: Retention = Retention { entries: 200, bytes: 100_000 };
/// How many of the latest messages a new member receives.
const LATEST: usize = 50;
/// Rooms that are open at once, and members in one.
const HALLS_MOST: usize = 32;
const GUESTS_MOST: usize = 64;

/// Where rooms are kept while no tab is open: a text for each.
pub trait RoomStorage {
    /// What is kept of a room.
    fn load(&self, room: &RoomName) -> Option<String>;
    /// Keeps a room. `false` where it could not.
    fn save(&self, room: &RoomName, text: &str) -> bool;
}

/// The id of a connection to a member.
pub type Line = u64;

/// What the host sends.
#[derive(Clone, Debug, PartialEq)]
pub enum Out {
    /// A message to a member.
    Tell(Line, Tell),
    /// Closes a member's connection, with a close code.
    Close(Line, u16),
}

struct HostedRoom {
    room: Room<Content>,
    guests: Vec<(Line, Person)>,
}

/// All rooms that have members.
pub struct Host<S> {
    shelf: S,
    halls: BTreeMap<RoomName, HostedRoom>,
    last: Option<Last>,
}

impl<S: RoomStorage> Host<S> {
    /// A host whose rooms are empty.
    pub fn new(shelf: S) -> Host<S> {
        Host { shelf, halls: BTreeMap::new(), last: None }
    }

    /// Handles a request. `now_ms` is the machine's clock.
    pub fn ask(&mut self, line: Line, ask: Ask, now_ms: i64) -> Vec<Out> {
        let mut outs = Vec::new();
        match ask {
            Ask::Join(join) => self.join(line, join, &mut outs),
            Ask::Leave { room } => self.leave(line, &room, &mut outs),
            Ask::Say { room, mine, since, text } => {
                let Some((_, last, Person { who, name })) = self.guest(line, &room) else {
                    return vec![not_joined(line, room, Some(mine))];
                };
                let say = Submission { who: who.get(), mine, since, said: Content { name, text } };
                match next_id(last, now_ms) {
                    Some(id) => self.store(line, room, say, id, &mut outs),
                    None => outs.push(full(line, room, Some(mine), "the clock has gone back")),
                }
            }
            Ask::Typing { room } => {
                if let Some((hall, _, Person { who, .. })) = self.guest(line, &room) {
                    hall.tell_others(line, &Tell::Typing { room, who }, &mut outs);
                }
            }
            Ask::Past { room, before, most } => match self.guest(line, &room) {
                Some((hall, ..)) => outs.push(Out::Tell(line, hall.past(room, before, most))),
                None => outs.push(not_joined(line, room, None)),
            },
        }
        outs
    }

    /// A connection is lost, so its member leaves all rooms.
    pub fn gone(&mut self, line: Line) -> Vec<Out> {
        let mut outs = Vec::new();
        let rooms: Vec<RoomName> = self.halls.keys().cloned().collect();
        rooms.iter().for_each(|room| self.leave(line, room, &mut outs));
        outs
    }

    /// The room that a member has joined, the last id that was generated, and the member's identity in that room.
    fn guest(
        &mut self,
        line: Line,
        room: &RoomName,
    ) -> Option<(&mut HostedRoom, &mut Option<Last>, Person)> {
        let hall = self.halls.get_mut(room)?;
        let person = hall.guests.iter().find(|(guest, _)| *guest == line)?.1.clone();
        Some((hall, &mut self.last, person))
    }

    fn join(&mut self, line: Line, join: Join, outs: &mut Vec<Out>) {
        let Join { v, room, name, key, after } = join;
        if v != VERSION {
            let text = format!(
                "The tab that keeps the rooms uses version {VERSION} of the protocol. Reload both \
                 tabs."
            );
            let (room, why) = (Some(room), Refusal::Version);
            return outs.push(Out::Tell(line, Tell::Refused { room, mine: None, why, text }));
        }
        if !self.halls.contains_key(&room) {
            if self.halls.len() >= HALLS_MOST {
                return outs.push(full(
                    line,
                    room,
                    None,
                    "the tabs cannot keep more rooms at once",
                ));
            }
            let kept = self.shelf.load(&room).and_then(|text| read(&text));
            let hall = HostedRoom {
                room: kept.unwrap_or_else(|| Room::new(HOLD, Position::START)),
                guests: Vec::new(),
            };
            self.halls.insert(room.clone(), hall);
        }
        let Some(hall) = self.halls.get_mut(&room) else { return };
        let person = Person { who: who(&key), name };
        // A client that joins again with the same key is the same member. Its earlier connection is closed.
        let earlier = hall.guests.iter().position(|(_, guest)| guest.who == person.who);
        if let Some((before, _)) = earlier.map(|nth| hall.guests.remove(nth))
            && before != line
        {
            outs.push(Out::Close(before, close::REPLACED));
        }
        if hall.guests.len() >= GUESTS_MOST {
            return outs.push(full(line, room, None, "the room is full"));
        }
        hall.guests.push((line, person.clone()));
        let welcome = hall.welcome(room.clone(), person.who, after);
        outs.push(Out::Tell(line, Tell::Welcome(welcome)));
        hall.tell_others(line, &Tell::Came { room, person }, outs);
    }

    fn leave(&mut self, line: Line, room: &RoomName, outs: &mut Vec<Out>) {
        let Some(hall) = self.halls.get_mut(room) else { return };
        let Some(nth) = hall.guests.iter().position(|(guest, _)| *guest == line) else { return };
        let (_, Person { who, .. }) = hall.guests.remove(nth);
        hall.tell_others(line, &Tell::Left { room: room.clone(), who }, outs);
        if hall.guests.is_empty() {
            self.halls.remove(room);
        }
    }

    /// Takes a member's message, stores it, and only then acknowledges it. A message that could not
    /// be stored was not taken either: its author sends it again.
    fn store(
        &mut self,
        line: Line,
        room: RoomName,
        say: Submission<Content>,
        id: Id,
        outs: &mut Vec<Out>,
    ) {
        let Some(hall) = self.halls.get_mut(&room) else { return };
        let mine = say.mine;
        let mut next = hall.room.clone();
        let at = match next.take(say, id) {
            SubmitOutcome::Stored(at) => at,
            SubmitOutcome::Unknown => {
                let text = "The room cannot tell whether this message is stored already.";
                let (room, text, why) = (Some(room), text.to_owned(), Refusal::Unknown);
                let refused = Tell::Refused { room, mine: Some(mine), why, text };
                return outs.push(Out::Tell(line, refused));
            }
            SubmitOutcome::Waits => {
                let Some(entry) = next.settle() else { return };
                let (at, said) = (entry.at, vec![Said::from(entry)]);
                if !write(&next).is_some_and(|text| self.shelf.save(&room, &text)) {
                    let why = "this browser has no storage left for this site";
                    return outs.push(full(line, room, Some(mine), why));
                }
                hall.room = next;
                let told = Tell::Said { room: room.clone(), said };
                let all = hall.guests.iter().map(|(guest, _)| Out::Tell(*guest, told.clone()));
                outs.extend(all);
                at
            }
        };
        outs.push(Out::Tell(line, Tell::Stored { room, mine, at }));
    }
}

impl HostedRoom {
    fn tell_others(&self, line: Line, tell: &Tell, outs: &mut Vec<Out>) {
        let others = self.guests.iter().filter(|(guest, _)| *guest != line);
        outs.extend(others.map(|(guest, _)| Out::Tell(*guest, tell.clone())));
    }

    fn welcome(&self, room: RoomName, who: Id, after: Option<Position>) -> Welcome {
        let here = self.guests.iter().map(|(_, person)| person.clone()).collect();
        let (resumed, from, past) = self.room.welcome(after, LATEST);
        let past = past.map(Said::from).collect();
        Welcome { room, who, resumed, from, past, here }
    }

    fn past(&self, room: RoomName, before: u64, most: u32) -> Tell {
        let older = self.room.held().take_while(|entry| entry.at.seq < before).count();
        let skipped = older.saturating_sub(most as usize);
        let past = self.room.held().take(older).skip(skipped).map(Said::from).collect();
        Tell::Past { room, past, more: skipped > 0 }
    }
}

/// A member's public id: a digest of its secret.
fn who(key: &Key) -> Id {
    Id::new(xxh3_64(key.as_bytes()))
}

/// An id with the present time, by the rule of the lab of Snowflake ids. `None` where the clock has
/// gone back far.
fn next_id(last: &mut Option<Last>, now_ms: i64) -> Option<Id> {
    let places = Places::of(&TWITTER);
    let policy = Policy::Borrow { ahead: 10_000 };
    let (next, answer) = rule::next(*last, places.tick(now_ms)?, policy, places.bounds);
    *last = next;
    let Answer::Made(Last { ticks, sequence }) = answer else { return None };
    let packed: Result<u64, LayoutError> = TWITTER.pack(Parts { ticks, worker: 0, sequence });
    packed.ok().map(Id::new)
}

fn not_joined(line: Line, room: RoomName, mine: Option<u64>) -> Out {
    let (why, text) = (Refusal::NotJoined, "You are not in this room.".to_owned());
    Out::Tell(line, Tell::Refused { room: Some(room), mine, why, text })
}

fn full(line: Line, room: RoomName, mine: Option<u64>, text: &str) -> Out {
    let (why, text) = (Refusal::Full, text.to_owned());
    Out::Tell(line, Tell::Refused { room: Some(room), mine, why, text })
}

/// A room in the format in which it is saved.
#[derive(Serialize, Deserialize)]
struct Kept {
    floor: Position,
    held: Vec<KeptEntry>,
}

#[derive(Serialize, Deserialize)]
struct KeptEntry {
    at: Position,
    who: Id,
    mine: u64,
    name: Name,
    text: Text,
}

fn write(room: &Room<Content>) -> Option<String> {
    let entry = |entry: &Entry<Content>| {
        let Content { name, text } = entry.said.clone();
        KeptEntry { at: entry.at, who: Id::new(entry.who), mine: entry.mine, name, text }
    };
    let kept = Kept { floor: room.floor(), held: room.held().map(entry).collect() };
    serde_json::to_string(&kept).ok()
}

fn read(text: &str) -> Option<Room<Content>> {
    let Kept { floor, held } = serde_json::from_str(text).ok()?;
    let mut room = Room::new(HOLD, floor);
    for KeptEntry { at, who, mine, name, text } in held {
        room.learn(Entry { at, who: who.get(), mine, said: Content { name, text } });
    }
    Some(room)
}

/// The latest message of a room that is kept, by its id: ids are in the order of time.
pub fn latest(text: &str) -> Option<Id> {
    read(text).map(|room| room.tail().id)
}

#[cfg(test)]
mod tests;
