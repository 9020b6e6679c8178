//! What a member keeps across a reload of its page: who it is, and what it needs of each room to
//! resume without a gap and without sending a message twice.

use super::client::Client;
use super::conversation::{Conversation, FailedMessage};
use super::transport::Backend;
use crate::chat::bounds::{Key, Name, RoomName, Text};
use crate::chat::member::{Member, Pending};
use crate::chat::protocol::Said;
use crate::chat::room::Position;
use lab_kit::web::browser::session_storage;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;

/// So many messages of each room are kept, to be shown at once.
const MESSAGES_MAX: usize = 100;

#[derive(Serialize, Deserialize)]
struct SavedMember {
    name: Name,
    key: Key,
    #[serde(rename = "talks")]
    conversations: Vec<SavedConversation>,
}

#[derive(Serialize, Deserialize)]
struct SavedConversation {
    room: RoomName,
    heard: Position,
    last: u64,
    sent: u64,
    read: u64,
    has_older: bool,
    pending: VecDeque<Pending<Text>>,
    #[serde(rename = "undone")]
    failed: Vec<FailedMessage>,
    said: Vec<Said>,
}

/// Serializes a member.
pub fn write(client: &Client) -> Option<String> {
    let conversation = |conversation: &Conversation| {
        let skipped = conversation.said.len().saturating_sub(MESSAGES_MAX);
        SavedConversation {
            room: conversation.room.clone(),
            heard: conversation.member.heard(),
            last: conversation.member.last(),
            sent: conversation.sent,
            read: conversation.read,
            has_older: conversation.has_older || skipped > 0,
            pending: conversation.member.pending().cloned().collect(),
            failed: conversation.failed.clone(),
            said: conversation.said.iter().skip(skipped).cloned().collect(),
        }
    };
    let conversations = client.conversations.iter().map(conversation).collect();
    let saved = SavedMember { name: client.name.clone(), key: client.key.clone(), conversations };
    serde_json::to_string(&saved).ok()
}

/// Deserializes a member. `None` if the text has another format, as it may come from another release.
pub fn read(text: &str) -> Option<Client> {
    let SavedMember { name, key, conversations } = serde_json::from_str(text).ok()?;
    let conversation = |saved: SavedConversation| {
        let member = Member::restored(saved.heard, saved.last, saved.pending);
        let mut conversation = Conversation::restored(saved.room, member, saved.sent);
        (conversation.read, conversation.has_older, conversation.failed) =
            (saved.read, saved.has_older, saved.failed);
        conversation.said = saved.said.into();
        conversation
    };
    Some(Client {
        name,
        key,
        conversations: conversations.into_iter().map(conversation).collect(),
        refused: None,
    })
}

/// The same person as another member: in the same rooms, with no messages of its own on their way.
/// The pending ones belong to the other member.
pub fn as_another(client: &Client, key: Key, now_ms: f64) -> Client {
    let mut another = Client::new(client.name.clone(), key);
    for conversation in &client.conversations {
        another.join(conversation.room.clone(), now_ms);
    }
    another
}

/// Loads the saved member of a chat window.
pub fn load(slot: u32, backend: &Backend) -> Option<String> {
    session_storage()?.get_item(&storage_key(slot, backend)).ok().flatten()
}

/// Saves the member of a chat window, if the browser allows that.
pub fn save(slot: u32, backend: &Backend, text: &str) {
    let _ = session_storage().map(|storage| storage.set_item(&storage_key(slot, backend), text));
}

/// Deletes the saved member of a chat window.
pub fn forget(slot: u32, backend: &Backend) {
    let _ = session_storage().map(|storage| storage.remove_item(&storage_key(slot, backend)));
}

fn storage_key(slot: u32, backend: &Backend) -> String {
    let backend = match backend {
        Backend::Server(address) => address,
        Backend::Tabs => "tabs",
    };
    ["faultline.chat.member.", &slot.to_string(), " ", backend].concat()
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
        client.send(&room, Text::try_from("two\nlines \"and\" more").unwrap());
        let back = read(&write(&client).unwrap()).unwrap();
        assert_eq!(back, client);
        let another = as_another(&back, Key::try_from("def").unwrap(), 2_000.0);
        assert_eq!(another.conversations[0].room, room);
        assert_eq!(another.conversations[0].pending().count(), 0);
        assert!(read("{}").is_none());
    }
}
