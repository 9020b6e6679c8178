//! The backlog of a client that resumes from further behind than the room holds.
//!
//! The client is a member from its welcome on. It receives the stream page by page, as fast as it reads, and gets
//! broadcasts only once it has reached the end. So it takes two pages of memory, however far behind it is.

use std::collections::VecDeque;
use std::sync::Arc;

use chat_room::protocol::{Said, Tell, close};
use chat_room::room::{Position, Resumed};
use ids::written::Id;

use super::reads::Read;
use super::{Joiner, LOST, Task};
use crate::chat::mailbox::Turn;
use crate::chat::store::Page;
use crate::chat::welcome::SAID_MAX;

impl Task {
    /// Looks a client's position up in the store.
    pub(super) fn read_welcome(&mut self, joiner: Joiner, after: Position) {
        let reader = self.reader(&joiner.mailbox);
        let joins = Some((joiner.who, Arc::clone(&joiner.mailbox)));
        self.reads.look_up(joiner.number, joins, VecDeque::new(), async move {
            let turn = reader.mailbox.turn().await;
            Read::Welcome { joiner, page: reader.page(after).await, turn }
        });
    }

    pub(super) fn welcome_from_store(&mut self, joiner: Joiner, page: Page, turn: Turn) {
        if page.resumed == Resumed::Anew {
            let first =
                (Resumed::Anew, self.room.floor(), self.room.held().map(Said::from).collect());
            return self.welcome(joiner, first, None);
        }
        let (who, number, end) = (joiner.who, joiner.number, page.end());
        let past = page.entries.iter().map(Said::from).collect();
        self.welcome(joiner, (page.resumed, page.from, past), Some(turn));
        if self.member(who, number).is_some() {
            self.read_backlog(who, end);
        }
    }

    /// Prepares what a member receives after a position.
    fn read_backlog(&mut self, who: Id, after: Position) {
        let Some(member) = self.members.get(&who) else { return };
        if after == self.room.tail() {
            return self.reads.caught_up(member.number);
        }
        let (reader, needs_store) = (self.reader(&member.mailbox), self.needs_store(after));
        self.reads.catch_up(member.number, async move {
            let turn = reader.mailbox.turn().await;
            let page = if needs_store { Some(reader.page(after).await) } else { None };
            Read::Backlog { who, after, page, turn }
        });
    }

    /// Sends a member its next page. If that does not follow its position, the member has to join again, because only a
    /// welcome can tell of a gap.
    pub(super) fn send_backlog(
        &mut self,
        who: Id,
        after: Position,
        page: Option<Page>,
        turn: Turn,
    ) {
        let Some(member) = self.members.get(&who) else { return };
        let (resumed, said): (_, Vec<_>) = match page {
            Some(page) => (page.resumed, page.entries.iter().map(Said::from).collect()),
            // The room has dropped them while the client was reading.
            None if self.needs_store(after) => return self.read_backlog(who, after),
            None => {
                let (resumed, _, held) = self.room.welcome(Some(after), 0);
                (resumed, held.take(SAID_MAX).map(Said::from).collect())
            }
        };
        match (resumed, said.last().map(Said::at)) {
            (Resumed::Whole, Some(end)) => {
                self.hub.metrics.delivered.inc_by(said.len() as u64);
                if member.mailbox.page(&Tell::Said { room: self.name.clone(), said }, turn) {
                    self.read_backlog(who, end);
                }
            }
            (Resumed::Missed, _) => {
                member
                    .mailbox
                    .end(close::TOO_SLOW, "you read too slowly: reconnect to receive the rest");
            }
            _ => member.mailbox.end(close::LOST, LOST),
        }
    }
}
