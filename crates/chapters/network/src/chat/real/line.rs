//! The transport between a member and its rooms: a WebSocket to a companion, or a channel to another tab of the
//! browser. Both look the same to the member.

use super::tabs::TabLine;
use crate::chat::protocol::{Ask, Tell};
use crate::socket::{CloseReason, Connection, Event as SocketEvent};
use yew::{AttrValue, Callback};

/// Who keeps the rooms.
#[derive(Clone, Debug, PartialEq)]
pub enum Place {
    /// A companion, by the address of its chat.
    Server(AttrValue),
    /// The tabs of this browser.
    Tabs,
}

/// Events of a transport.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// It is open.
    Open,
    /// A message of the server has arrived.
    Tell(Tell),
    /// Something arrived that is not part of the protocol, and what is wrong with it.
    Garbled(String),
    /// It is closed.
    Closed(CloseReason),
}

/// Why there is no connection, and none is being opened.
#[derive(Clone, Debug, PartialEq)]
pub enum Off {
    /// No attempt has been made yet, or the next one is scheduled.
    Begins,
    /// The user has closed it.
    Cut,
    /// The member has joined from elsewhere.
    Replaced,
    /// It cannot be opened.
    Impossible(String),
}

/// A connection to the rooms. It is closed when this value is dropped.
pub enum Line {
    /// To a companion.
    Server(Connection),
    /// To the tab that keeps the rooms.
    Tabs(TabLine),
}

impl Line {
    /// Begins to connect.
    ///
    /// # Errors
    /// What prevents even the attempt.
    pub fn open(place: &Place, on: Callback<Event>) -> Result<Line, String> {
        match place {
            Place::Server(address) => Connection::open(address, on.reform(heard)).map(Line::Server),
            Place::Tabs => TabLine::open(on).map(Line::Tabs),
        }
    }

    /// Sends a request.
    pub fn ask(&self, ask: &Ask) {
        match self {
            // A request is made of checked parts, and can always be written.
            Line::Server(connection) => {
                let _ = serde_json::to_string(ask).map(|text| connection.text(&text));
            }
            Line::Tabs(line) => line.ask(ask.clone()),
        }
    }
}

fn heard(event: SocketEvent) -> Event {
    match event {
        SocketEvent::Open => Event::Open,
        SocketEvent::Text(text) => match serde_json::from_str(&text) {
            Ok(tell) => Event::Tell(tell),
            Err(why) => Event::Garbled(why.to_string()),
        },
        SocketEvent::Bytes(_) => Event::Garbled("it sent bytes instead of text".to_owned()),
        SocketEvent::Closed(farewell) => Event::Closed(farewell),
    }
}
