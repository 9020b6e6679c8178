//! The users of a data set that a flow receives: who is online, and where each is connected.

use super::added::Added;
use super::call::Outcome;
use super::sparse_map::SparseMap;
use super::versions::{Version, Versions};
use crate::plan::{FlowId, MachineId};
use design::DENSE_KEYS;
use kernel::Aside;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Users {
    /// The session of each key whose user is online.
    sessions: Vec<Option<Session>>,
    offline: Vec<u32>,
    /// For each user, the latest write that was acknowledged while the user was offline.
    missed: Versions,
    /// The number of users if they are very many, and the sessions of these. The two lists are then empty.
    many: Added<u32>,
    sparse: Added<SparseMap<Session>>,
}

/// One user's time online.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Session {
    pub flow: FlowId,
    pub since: u64,
    pub gateway: Option<MachineId>,
    /// The cursor: a read has brought all writes up to this one.
    pub cursor: Version,
    /// The write that the cursor must reach, because the user has missed it.
    pub owed: Version,
    /// The instants of its next request to connect, and of its next poll.
    pub reconnect: Option<u64>,
    pub poll: Option<u64>,
    /// The way in which its latest request to connect has failed.
    pub failure: Option<Outcome>,
    /// The requests that have failed in a row. They decide only the time of the next, which a search ignores.
    pub failures: Aside<u16>,
}

impl Session {
    /// The machine of the gateway that holds it. A user who has given up knows nothing of a late connect.
    pub fn connection(&self) -> Option<MachineId> {
        self.gateway.filter(|_| self.failure.is_none())
    }
}

impl Users {
    pub fn new(count: u32) -> Users {
        if count > DENSE_KEYS {
            return Users { many: Added(count), ..Users::default() };
        }
        Users {
            sessions: vec![None; count as usize],
            offline: (0..count).collect(),
            ..Users::default()
        }
    }

    /// Brings the offline user online whom a random number stands for.
    pub fn join(&mut self, draw: u32, flow: FlowId, since: u64) -> Option<u32> {
        if self.many.0 > 0 {
            let first = ((u64::from(draw) * u64::from(self.many.0)) >> 32) as u32;
            if self.sparse.0.len() >= self.many.0 as usize {
                return None;
            }
            let user = (first..self.many.0)
                .chain(0..first)
                .find(|user| self.sparse.0.get_mut(*user).is_none())?;
            let session = self.begin(user, flow, since);
            self.sparse.0.insert(user, session);
            return Some(user);
        }
        let at = ((u64::from(draw) * self.offline.len() as u64) >> 32) as usize;
        let user = (at < self.offline.len()).then(|| self.offline.swap_remove(at))?;
        self.sessions[user as usize] = Some(self.begin(user, flow, since));
        Some(user)
    }

    fn begin(&mut self, user: u32, flow: FlowId, since: u64) -> Session {
        let owed = self.missed.get(user);
        if owed > 0 || user < DENSE_KEYS {
            self.missed.set(user, 0);
        }
        Session { flow, since, owed, ..Session::default() }
    }

    /// The sessions of very many users.
    pub(super) fn sparse_sessions(&self) -> usize {
        self.sparse.0.len()
    }

    /// Notes a write for later, if its user is offline.
    pub fn note_write(&mut self, user: u32, version: Version) {
        if self.sessions.get(user as usize) == Some(&None)
            || user < self.many.0 && self.sparse.0.get_mut(user).is_none()
        {
            self.missed.raise(user, version);
        }
    }

    pub fn leave(&mut self, user: u32) {
        if self.many.0 > 0 {
            self.sparse.0.remove(user);
        } else {
            self.sessions[user as usize] = None;
            self.offline.push(user);
        }
    }

    pub fn session(&mut self, user: u32) -> Option<&mut Session> {
        self.sessions
            .get_mut(user as usize)
            .map_or_else(|| self.sparse.0.get_mut(user), Option::as_mut)
    }

    /// The users who are online, in any order.
    pub fn online(&self) -> impl Iterator<Item = (u32, &Session)> {
        (0..)
            .zip(&self.sessions)
            .filter_map(|(user, session)| Some((user, session.as_ref()?)))
            .chain(self.sparse.0.iter())
    }
}
