//! The rules of log replication, after Figure 2 of the Raft paper: first the leader's, then the follower's.

use super::log::{Command, Entries, Entry};
use super::messages::{Append, Event, Fact, Message};
use super::model::Mistake;
use super::observer;
use super::state::{Progress, Role};
use super::step::Step;
use kernel::Span;

impl Step<'_, '_> {
    /// The leader appends a command to its own log. A follower that still owes a reply gets it after that reply.
    pub fn append(&mut self, id: u8, command: Command) {
        let leader = self.state.server_mut(id);
        let (index, term) = (leader.log.last_index() + 1, leader.term);
        leader.log.0.push(Entry { term, command: command.clone() });
        if command != Command::NoOp {
            self.cx.record(|now| leader.waiting.0.push_back(now));
            self.state.writes += 1;
        }
        self.cx.tell(Fact::Appended { server: id, index, term, command });
        observer::stored(self.state, id, index - 1, self.cx);
        for to in (1..=self.model.servers).filter(|to| *to != id) {
            if self.progress(id, to).is_some_and(|progress| progress.next == index) {
                self.send_append(id, to, self.model.batch);
            }
        }
    }

    /// The leader sends a follower at most so many entries, from that follower's next index on.
    pub fn send_append(&mut self, from: u8, to: u8, most: u32) {
        let leader = self.state.server(from);
        let Some(Progress { next, .. }) = leader.progress(to) else { return };
        let entries = leader.log.between(next - 1, next - 1 + most);
        let preceding_term = leader.log.term(next - 1).expect("a leader deletes no entry");
        if !entries.all.is_empty() {
            self.cx.tell(Fact::Sent { from, to, entries: entries.clone() });
        }
        let append = Append { entries, preceding_term, commit: leader.commit };
        self.send(from, to, Message::Append(append));
        // The heartbeat timer starts again.
        self.cx.cancel(&Event::Resend { from, to });
    }

    pub fn on_accept(&mut self, leader: u8, follower: u8, index: u32) {
        let Some(progress) = self.progress(leader, follower) else { return };
        // A late reply must not lower either index.
        let before = *progress;
        *progress =
            Progress { next: before.next.max(index + 1), matched: before.matched.max(index) };
        if index > before.matched {
            self.cx.tell(Fact::Matched { server: leader, follower, index });
            self.commit(leader);
        }
        if index >= before.next && index < self.state.server(leader).log.last_index() {
            self.send_append(leader, follower, self.model.batch);
        }
    }

    pub fn on_reject(&mut self, leader: u8, follower: u8, preceding: u32) {
        let Some(progress) = self.progress(leader, follower) else { return };
        // Any other rejection is about an earlier guess. A late duplicate can still fit the present one, which costs
        // only a resend.
        if progress.next == preceding + 1 {
            progress.next = preceding;
            self.cx.tell(Fact::SteppedBack { server: leader, follower, next: preceding });
            self.send_append(leader, follower, self.model.batch);
        }
    }

    /// The leader commits the highest entry that a majority has, if that entry is of its own term.
    fn commit(&mut self, id: u8) {
        let leader = self.state.server(id);
        let Role::Leader(all) = &leader.role else { return };
        let mut stored: Vec<u32> = all.iter().map(|progress| progress.matched).collect();
        stored[usize::from(id) - 1] = leader.log.last_index();
        let is_on_majority = |index: &u32| {
            stored.iter().filter(|last| *last >= index).count() >= self.state.majority()
        };
        let highest = stored.iter().copied().filter(is_on_majority).max();
        let Some(index) = highest.filter(|index| *index > leader.commit) else { return };
        let term = leader.log.term(index).expect("a follower confirms only the leader's entries");
        if term != leader.term && self.model.mistake != Mistake::OldTerm {
            return self.cx.tell(Fact::Withheld { server: id, index, term });
        }
        let entries = leader.log.between(leader.commit, index);
        self.cx.tell(Fact::Committed { server: id, entries: entries.clone() });
        self.apply(id, &entries);
        entries.all.iter().for_each(|entry| self.acknowledge(id, entry));
    }

    /// Only the leader that took a write has a client that waits for it.
    fn acknowledge(&mut self, id: u8, Entry { term, command }: &Entry) {
        let leader = self.state.server_mut(id);
        if *term == leader.term && *command != Command::NoOp {
            let (taken, mut waited) = (leader.waiting.0.pop_front(), Span::ZERO);
            self.cx.record(|now| waited = now.since(taken.unwrap_or(now)));
            self.state.acknowledged.0 += 1;
            self.cx.tell(Fact::Acknowledged { server: id, command: command.clone(), waited });
        }
    }

    /// A follower accepts an append only if it has the preceding entry.
    pub fn on_append(&mut self, id: u8, leader: u8, append: Append) {
        let Append { entries, preceding_term: wanted, commit } = append;
        let index = entries.after;
        let rejection = match self.state.server(id).log.term(index) {
            None => Some(Fact::Lacked { server: id, index, wanted }),
            Some(own) if own != wanted && self.model.mistake != Mistake::NoCheck => {
                Some(Fact::Differed { server: id, index, wanted, own })
            }
            Some(_) => None,
        };
        if let Some(rejection) = rejection {
            self.state.rejections.0 += 1;
            self.cx.tell(rejection);
            return self.send(id, leader, Message::Reject(index));
        }
        self.store(id, &entries);
        // Entries beyond this append are unchecked, so the leader's commit index says nothing about them.
        let (follower, commit) = (self.state.server(id), commit.min(entries.end()));
        if commit > follower.commit {
            let committed = follower.log.between(follower.commit, commit);
            self.cx.tell(Fact::Applied { server: id, entries: committed.clone() });
            self.apply(id, &committed);
        }
        self.send(id, leader, Message::Accept(entries.end()));
    }

    /// A follower keeps the entries that it already has, and deletes its log from the first conflict on.
    fn store(&mut self, id: u8, entries: &Entries) {
        let log = &mut self.state.server_mut(id).log;
        let is_known = |(index, entry): &(u32, &Entry)| log.term(*index) == Some(entry.term);
        let mut known = entries.indexed().take_while(is_known).count();
        let held = entries.all.len().min((log.last_index() - entries.after) as usize);
        let is_retained = self.model.mistake == Mistake::KeepConflict && known < held;
        if is_retained {
            self.cx.tell(Fact::Retained { server: id, index: entries.after + known as u32 + 1 });
            known = held;
        }
        let agreed = entries.after + known as u32;
        if agreed < entries.end() {
            let deleted = log.truncate(agreed);
            log.0.extend_from_slice(&entries.all[known..]);
            let stored = log.between(agreed, entries.end());
            if !deleted.all.is_empty() {
                self.state.replaced.0 += deleted.all.len() as u32;
                self.cx.tell(Fact::Replaced { server: id, entries: deleted });
            }
            self.cx.tell(Fact::Stored { server: id, entries: stored });
            observer::stored(self.state, id, agreed, self.cx);
        } else if self.model.mistake == Mistake::Truncate && agreed < log.last_index() {
            self.cx.tell(Fact::Truncated { server: id, entries: log.truncate(agreed) });
        } else if is_retained {
            return;
        } else {
            return self.ignore(id, entries);
        }
        // Only a mistake deletes an entry that the server has applied.
        let follower = self.state.server_mut(id);
        follower.commit = follower.commit.min(agreed);
    }

    fn ignore(&mut self, server: u8, entries: &Entries) {
        if !entries.all.is_empty() {
            self.cx.tell(Fact::Ignored { server, entries: entries.clone() });
        }
    }

    fn apply(&mut self, server: u8, entries: &Entries) {
        self.state.server_mut(server).apply(entries.end());
        observer::applied(self.state, server, entries, self.cx);
    }

    fn progress(&mut self, leader: u8, follower: u8) -> Option<&mut Progress> {
        let Role::Leader(all) = &mut self.state.server_mut(leader).role else { return None };
        Some(&mut all[usize::from(follower) - 1])
    }
}
