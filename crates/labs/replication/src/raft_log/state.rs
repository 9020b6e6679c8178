//! What the servers have on their disks and in memory.

use super::log::{Command, Entry, Log};
use super::messages::Action;
use kernel::{Aside, Time};
use lab_kit::measure::numbers::list;
use std::collections::VecDeque;
use std::fmt;

/// What a leader knows of one follower.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Progress {
    /// `nextIndex`: the first entry of the next append. It is a guess, which each rejection lowers.
    pub next: u32,
    /// `matchIndex`: the follower has confirmed the leader's log up to here.
    pub matched: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Role {
    Down,
    Follower,
    /// With the progress of each server, from s1 on.
    Leader(Vec<Progress>),
}

/// A server. Only its term and its log survive a crash. It stores no vote, because an election takes one step.
///
/// Invariants, unless a mistake is switched on (Ongaro and Ousterhout, “In Search of an Understandable Consensus
/// Algorithm”, 2014, Figure 3):
///
/// - `term` never decreases, and a leader only appends to its `log` (section 5.3).
/// - Two logs with an entry of the same index and term are equal up to that entry (section 5.3).
/// - A leader raises `commit` only to an entry of its own term that a majority has stored (section 5.4.2).
/// - Every later leader has every committed entry, so no two servers apply different entries at one index (section
///   5.4.3).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Server {
    pub role: Role,
    pub term: u32,
    pub log: Log,
    /// `commitIndex`. The server applies an entry as soon as it knows that the entry is committed.
    pub commit: u32,
    pub applied: Aside<StateMachine>,
    /// When the leader took each write that it has yet to acknowledge.
    pub waiting: Aside<VecDeque<Time>>,
    /// Whether it reaches the other servers. Clients reach it either way.
    pub is_connected: bool,
}

impl Server {
    pub fn follower(term: u32, log: Log) -> Server {
        let (applied, waiting) = Default::default();
        Server { role: Role::Follower, term, log, commit: 0, applied, waiting, is_connected: true }
    }

    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    pub fn is_down(&self) -> bool {
        self.role == Role::Down
    }

    pub fn is_reachable(&self) -> bool {
        self.is_connected && !self.is_down()
    }

    /// What it knows of a follower, if it leads.
    pub fn progress(&self, follower: u8) -> Option<Progress> {
        let Role::Leader(all) = &self.role else { return None };
        Some(all[usize::from(follower) - 1])
    }

    /// Becomes the leader. It guesses that every follower has its whole log, and knows that of none.
    pub fn lead(&mut self, servers: u8) {
        let progress = Progress { next: self.log.last_index() + 1, matched: 0 };
        self.role = Role::Leader(vec![progress; usize::from(servers)]);
        self.waiting.0.clear();
    }

    /// Raises its commit index, and applies the entries up to there in their order.
    pub fn apply(&mut self, commit: u32) {
        for Entry { command, .. } in &self.log.0[self.commit as usize..commit as usize] {
            self.applied.0.apply(command);
        }
        self.commit = commit;
    }

    pub fn title(&self) -> &'static str {
        match self.role {
            Role::Down => "crashed",
            Role::Follower => "follower",
            Role::Leader(_) => "leader",
        }
    }

    /// Its state machine in words.
    pub fn values(&self) -> String {
        let values: Vec<_> = self.applied.0.writes().map(Command::to_string).collect();
        if values.is_empty() { "nothing".to_owned() } else { values.join(", ") }
    }
}

/// The last applied write of each key.
#[derive(Clone, Debug, Default)]
pub(crate) struct StateMachine {
    /// Sorted by key, each with its turn among all applied writes.
    by_key: Vec<(Command, u32)>,
    turns: u32,
}

impl StateMachine {
    fn apply(&mut self, command: &Command) {
        let Some(key) = command.key() else { return };
        self.turns += 1;
        let write = (command.clone(), self.turns);
        match self.by_key.binary_search_by(|(other, _)| other.key().cmp(&Some(key))) {
            Ok(at) => self.by_key[at] = write,
            Err(at) => self.by_key.insert(at, write),
        }
    }

    /// The oldest first.
    pub fn writes(&self) -> impl Iterator<Item = &Command> {
        let mut by_turn = Vec::from_iter(&self.by_key);
        by_turn.sort_unstable_by_key(|(_, turn)| *turn);
        by_turn.into_iter().map(|(command, _)| command)
    }
}

/// Some servers, as one bit for each number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Group(pub u8);

impl Group {
    pub fn members(self) -> impl Iterator<Item = u8> {
        (1..8).filter(move |server| self.has(*server))
    }

    pub fn has(self, server: u8) -> bool {
        self.0 & 1 << server != 0
    }

    pub fn count(self) -> usize {
        self.0.count_ones() as usize
    }

    pub fn without(self, server: u8) -> Group {
        Group(self.0 & !(1 << server))
    }
}

impl FromIterator<u8> for Group {
    fn from_iter<I: IntoIterator<Item = u8>>(servers: I) -> Group {
        Group(servers.into_iter().fold(0, |bits, server| bits | 1 << server))
    }
}

/// “s3 and s4”.
impl fmt::Display for Group {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&list(&Vec::from_iter(self.members().map(|server| format!("s{server}")))))
    }
}

/// Links have this form: `by 3 4`.
impl fmt::Debug for Group {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("by")?;
        self.members().try_for_each(|server| write!(f, " {server}"))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct State {
    /// From s1 on.
    pub servers: Vec<Server>,
    /// The observer's record: the first entry that was committed at each index. No server reads it.
    pub committed: Log,
    /// How many writes the leaders have taken.
    pub writes: u32,
    pub acknowledged: Aside<u32>,
    pub rejections: Aside<u32>,
    pub replaced: Aside<u32>,
    /// The latest write that the user has typed, with its index.
    pub yours: Aside<Option<(u32, Entry)>>,
    /// The latest action if it is an election or a heartbeat, which no fact tells from a timer's, and the steps since.
    pub prompted: Aside<Option<(Action, u32)>>,
}

impl State {
    pub fn server(&self, server: u8) -> &Server {
        &self.servers[usize::from(server) - 1]
    }

    pub fn server_mut(&mut self, server: u8) -> &mut Server {
        &mut self.servers[usize::from(server) - 1]
    }

    /// The servers that are so.
    pub fn which(&self, is_so: impl Fn(&Server) -> bool) -> Group {
        (1..).zip(&self.servers).filter(|(_, server)| is_so(server)).map(|(id, _)| id).collect()
    }

    /// The leader with the highest term.
    pub fn leader(&self) -> Option<u8> {
        self.which(Server::leads).members().max_by_key(|server| self.server(*server).term)
    }

    pub fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }

    /// A server that is away, and whose last entry is an uncommitted one in conflict with the leader's log.
    pub fn stray(&self, leader: u8) -> Option<(u8, u32, &Entry)> {
        self.which(|server| !server.is_reachable()).members().find_map(|id| {
            let log = &self.server(id).log;
            let (index, entry) = (log.last_index(), log.0.last()?);
            let is_stray = self.server(leader).log.get(index)? != entry
                && self.committed.get(index) != Some(entry);
            is_stray.then_some((id, index, entry))
        })
    }

    /// The write of a client that has no text of its own.
    pub fn next_write(&self) -> Command {
        Command::example(self.writes + 1, self.writes + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_state_machine_has_the_last_write_of_each_key_in_the_order_of_the_log() {
        let mut machine = StateMachine::default();
        for text in ["z=1", "a=2", "m=3", "z = 4"] {
            machine.apply(&Command::parse(text).unwrap());
        }
        machine.apply(&Command::NoOp);
        assert_eq!(
            Vec::from_iter(machine.writes().map(Command::to_string)),
            ["a=2", "m=3", "z = 4"]
        );
    }
}
