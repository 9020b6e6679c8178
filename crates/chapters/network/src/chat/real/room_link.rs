//! The chat's part of a page address: a room, as `real=lobby`, and after a `~` the companion that
//! keeps it, where that is not the one at the page's address.

use crate::chat::bounds::{OutOfBounds, RoomName};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// Characters of a room's name that an address cannot hold.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_');

/// Where an address leads.
#[derive(Clone, Debug, PartialEq)]
pub struct RoomLink {
    /// The room.
    pub room: RoomName,
    /// The address of the companion's chat. Anybody can write a link, so the page asks the user before it connects.
    pub server: Option<String>,
}

impl RoomLink {
    /// Reads it from an address.
    pub fn read(text: &str) -> Result<RoomLink, OutOfBounds> {
        let plain = |text| percent_decode_str(text).decode_utf8_lossy().into_owned();
        let (room, server) = match text.split_once('~') {
            Some((room, server)) => (room, Some(plain(server))),
            None => (text, None),
        };
        Ok(RoomLink { room: RoomName::try_from(plain(room))?, server })
    }

    /// The text form in an address.
    pub fn write(&self) -> String {
        let mut text = utf8_percent_encode(&self.room, ESCAPED).to_string();
        if let Some(server) = &self.server {
            text.push('~');
            text.extend(utf8_percent_encode(server, ESCAPED));
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_leads_to_a_room_and_the_companion_that_keeps_it() {
        for server in [None, Some("ws://192.0.2.7:3000/ws/chat?a=~b".to_owned())] {
            let room = RoomName::try_from("日本語-1 b").unwrap();
            let link = RoomLink { room, server };
            let text = link.write();
            assert!(
                text.bytes().all(|b| b.is_ascii_alphanumeric() || b"-._~%".contains(&b)),
                "{text}"
            );
            assert_eq!(RoomLink::read(&text), Ok(link));
        }
        assert!(RoomLink::read("").is_err());
        assert!(matches!(
            RoomLink::read("a%2Fb~ws"),
            Err(OutOfBounds::Strange { found: 0x2f, .. })
        ));
    }
}
