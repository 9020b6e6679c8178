//! Older messages, for members who ask for them.

use std::sync::Arc;

use chat_room::protocol::{Refusal, Said, Tell};

use super::Task;
use crate::chat::mailbox::Mailbox;

impl Task {
    /// Sends older messages, from memory where they are held and else from the store.
    pub(super) fn send_history(&self, mailbox: Arc<Mailbox>, before: u64, most: u32) {
        // The store may have newer entries than the room, which are not durable yet.
        let (before, most) = (before.min(self.room.tail().seq + 1), most as usize);
        let held = self.room.held().rev().filter(|entry| entry.at.seq < before);
        let mut past: Vec<Said> = held.take(most).map(Said::from).collect();
        past.reverse();
        let first = past.first().map_or(before, |said| said.seq);
        let (hub, room) = (Arc::clone(&self.hub), self.name.clone());
        let is_whole = past.len() == most || first <= 1 || hub.store.is_memory();
        if is_whole {
            let more = first > 1 && !(hub.store.is_memory() && first <= self.room.floor().seq + 1);
            mailbox.send(&Tell::Past { room, past, more });
            return;
        }
        tokio::spawn(async move {
            match hub.store.before(&room, first, most - past.len()).await {
                Ok((older, more)) => {
                    let past = older.iter().map(Said::from).chain(past).collect();
                    mailbox.send(&Tell::Past { room, past, more });
                }
                Err(error) => {
                    tracing::warn!(%error, %room, "could not read older messages");
                    let text = "older messages cannot be read now: try again later".to_owned();
                    let (room, why) = (Some(room), Refusal::Full);
                    mailbox.send(&Tell::Refused { room, mine: None, why, text });
                }
            }
        });
    }
}
