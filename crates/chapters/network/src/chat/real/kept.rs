//! What a member keeps across a reload of its page: who it is, and what it needs of each room to
//! resume without a gap and without sending a message twice.

use super::client::Client;
use super::line::Place;
use super::talk::{Talk, Undone};
use crate::chat::bounds::{Key, Name, RoomName, Text};
use crate::chat::member::{Member, Pending};
use crate::chat::protocol::Said;
use crate::chat::room::Position;
use lab_kit::web::browser::session_storage;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// So many messages of each room are kept, to be shown at once.
const SAID_MOST: usize = 100;

#[derive(Serialize, Deserialize)]
struct Kept {
    name: Name,
    key: Key,
    talks: Vec<KeptTalk>,
}

#[derive(Serialize, Deserialize)]
struct KeptTalk {
    room: RoomName,
    heard: Position,
    last: u64,
    sent: u64,
    read: u64,
    has_older: bool,
    pending: VecDeque<Pending<Text>>,
    undone: Vec<Undone>,
    said: Vec<Said>,
}

/// Serializes a member.
pub fn write(client: &Client) -> Option<String> {
    let talk = |talk: &Talk| {
        let skipped = talk.said.len().saturating_sub(SAID_MOST);
        KeptTalk {
            room: talk.room.clone(),
            heard: talk.member.heard(),
            last: talk.member.last(),
            sent: talk.sent,
            read: talk.read,
            has_older: talk.has_older || skipped > 0,
            pending: talk.member.pending().cloned().collect(),
            undone: talk.undone.clone(),
            said: talk.said.iter().skip(skipped).cloned().collect(),
        }
    };
    let talks = client.talks.iter().map(talk).collect();
    let kept = Kept { name: client.name.clone(), key: client.key.clone(), talks };
    serde_json::to_string(&kept).ok()
}

/// Deserializes a member. `None` if the text has another format, as it may come from another release.
pub fn read(text: &str) -> Option<Client> {
    let Kept { name, key, talks } = serde_json::from_str(text).ok()?;
    let talk = |kept: KeptTalk| {
        let member = Member::restored(kept.heard, kept.last, kept.pending);
        let mut talk = Talk::restored(kept.room, member, kept.sent);
        (talk.read, talk.has_older, talk.undone) = (kept.read, kept.has_older, kept.undone);
        talk.said = kept.said.into();
        talk
    };
    Some(Client { name, key, talks: talks.into_iter().map(talk).collect(), refused: None })
}

/// The same person as another member: in the same rooms, with no messages of its own on their way.
/// The pending ones belong to the other member.
pub fn as_another(client: &Client, key: Key, now_ms: f64) -> Client {
    let mut another = Client::new(client.name.clone(), key);
    for talk in &client.talks {
        another.join(talk.room.clone(), now_ms);
    }
    another
}

/// Loads the saved member of a chat window.
pub fn load(slot: u32, place: &Place) -> Option<String> {
    session_storage()?.get_item(&shelf(slot, place)).ok().flatten()
}

/// Saves the member of a chat window, if the browser allows that.
pub fn save(slot: u32, place: &Place, text: &str) {
    let _ = session_storage().map(|storage| storage.set_item(&shelf(slot, place), text));
}

/// Deletes the saved member of a chat window.
pub fn forget(slot: u32, place: &Place) {
    let _ = session_storage().map(|storage| storage.remove_item(&shelf(slot, place)));
}

fn shelf(slot: u32, place: &Place) -> String {
    let place = match place {
        Place::Server(address) => address,
        Place::Tabs => "tabs",
    };
    ["faultline.chat.member.", &slot.to_string(), " ", place].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_member_comes_back_with_what_it_has_said() {
        let (name, key) = (Name::try_from("ليلى").unwrap(), Key::try_from("abc").unwrap());
        let room = RoomName::try_from("日本語").unwrap();
        let mut client = Client::new(name, key);
        client.join(room.clone(), 1_000.0);
        client.say(&room, Text::try_from("two\nlines \"and\" more").unwrap());
        let back = read(&write(&client).unwrap()).unwrap();
        assert_eq!(back, client);
        let another = as_another(&back, Key::try_from("def").unwrap(), 2_000.0);
        assert_eq!(another.talks[0].room, room);
        assert_eq!(another.talks[0].pending().count(), 0);
        assert!(read("{}").is_none());
    }
}
