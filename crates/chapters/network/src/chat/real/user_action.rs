//! The user's actions in a chat window, and invalid input.

use crate::chat::bounds::RoomName;

/// An action of the user.
#[derive(Clone, Debug, PartialEq)]
pub enum UserAction {
    /// Another name.
    Name(String),
    /// To be in another room too.
    Join(String),
    /// To look at a room.
    Look(RoomName),
    /// To leave the room.
    Leave,
    /// To write something.
    Write,
    /// To send what is written.
    Say,
    /// To send a message again that could not be sent, by its number.
    Anew(u64),
    /// To discard it.
    Drop(u64),
    /// To see older messages.
    Older,
    /// To remove the person.
    Remove,
    /// To disconnect.
    Cut,
    /// To connect now.
    Connect,
    /// To join as a new member.
    Another,
}

/// What a user has typed that is not valid.
#[derive(Clone, Debug, PartialEq)]
pub enum InvalidInput {
    /// The name.
    Name(String),
    /// The room.
    Room(String),
    /// The message.
    Text(String),
}
