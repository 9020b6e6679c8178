//! The run that *Play* opens on: only the user writes, and each write has the user's own text.

pub(super) mod names;
mod play;
mod sentence;
#[cfg(test)]
mod tests;

use super::log::Write;
use super::messages::Fact;
use super::model::{Failover, Role, Server, State};
use super::rules::Step;

pub(super) use play::PLAY;

/// The label of the entry that the picture marks as the user's.
pub(super) const YOURS: &str = "Your latest write in the leader’s log";
/// How a write begins in a link. Its text follows.
pub(super) const WRITE: &str = "write:";
/// A longer text has no room in an entry of a log.
const TEXT_MAX: usize = 8;
/// Under some parameters the servers never agree. After so many terms or events, the user sees how they stand.
const TERMS_MAX: u32 = 4;
const EVENTS_MAX: u32 = 300;

/// The user's writes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Client {
    /// The text of each write that a leader took, from the first on.
    texts: Vec<String>,
    news: Option<News>,
}

/// The user's latest action, and what has come of it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct News {
    cause: Cause,
    /// The term of the newest leader, and the highest term, at the time of the action.
    reign: u32,
    term: u32,
    events: u32,
    is_over: bool,
    /// A server, and the write that it has discarded since.
    discarded: Option<(u8, Write)>,
    lost: Option<Write>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Cause {
    Write(Write),
    /// A write with this text found no leader.
    Refused(String),
    /// A fault or its end, in words. The fingerprints of links cover these words.
    Change(String),
}

pub(super) fn fits(text: &str) -> bool {
    !text.trim().is_empty() && text.chars().count() <= TEXT_MAX && !text.contains(char::is_control)
}

fn highest_term(state: &State) -> u32 {
    state.servers.iter().map(|it| it.term).max().unwrap_or(0)
}

/// Whether only heartbeats are left to happen, or elections that no candidate can win.
fn is_stable(model: &Failover, state: &State) -> bool {
    let mut present = state.which(|it| it.is_connected && it.role != Role::Down);
    match state.leader().map(|at| (at, *state.server(at))) {
        Some((
            leader,
            Server { role: Role::Leader(stored), is_connected: true, term, log, .. },
        )) => present.all(|at| {
            at == leader || state.server(at).term == term && stored[usize::from(at)] == log
        }),
        _ => {
            let is_candidate = |at| matches!(state.server(at).role, Role::Candidate(_));
            state.present() == 0 || state.present() < model.majority() && present.any(is_candidate)
        }
    }
}

impl Client {
    /// The text of a write.
    pub fn text(&self, write: Write) -> &str {
        &self.texts[write.0 as usize - 1]
    }

    /// The text of the latest write, if it found no leader.
    #[cfg(feature = "view")]
    pub fn refused(&self) -> Option<&str> {
        if let Cause::Refused(text) = &self.news.as_ref()?.cause { Some(text) } else { None }
    }

    /// The latest texts, which include all that the picture shows.
    #[cfg(feature = "view")]
    pub fn latest(&self) -> Vec<&str> {
        self.texts.iter().rev().take(12).map(String::as_str).chain(self.refused()).collect()
    }

    fn begin(&mut self, model: &Failover, state: &State, cause: Cause) {
        self.news = Some(News {
            cause,
            reign: state.reign(),
            term: highest_term(state),
            events: 0,
            is_over: is_stable(model, state),
            discarded: None,
            lost: None,
        });
    }
}

impl Step<'_, '_> {
    /// Gives the user's write to the newest leader.
    pub fn write_text(&mut self, value: String) {
        if let (Some(server), Some(client)) = (self.state.leader(), self.state.client.get_mut()) {
            client.texts.push(value);
            self.write(server);
        } else {
            self.state.refused.0 += 1;
            self.cx.tell(Fact::Unsent { value });
        }
    }
}

/// Changes the user's notes, in a run by hand.
fn note(state: &mut State, change: impl FnOnce(&mut Client, &State)) {
    let mut client = std::mem::take(&mut state.client);
    if let Some(client) = client.get_mut() {
        change(client, state);
    }
    state.client = client;
}

/// Decides after an event whether the latest press has its outcome.
pub(super) fn count_event(model: &Failover, state: &mut State) {
    note(state, |client, state| {
        if let Some(news) = client.news.as_mut().filter(|it| !it.is_over) {
            news.events += 1;
            news.is_over = is_stable(model, state)
                || news.events >= EVENTS_MAX
                || highest_term(state) > news.term + TERMS_MAX;
        }
    });
}

/// Takes note of a step's facts.
pub(super) fn observe(model: &Failover, state: &mut State, facts: &[Fact]) {
    note(state, |client, state| {
        for fact in facts {
            match (fact, &mut client.news) {
                (Fact::Took { write, .. }, _) => client.begin(model, state, Cause::Write(*write)),
                (Fact::Unsent { value }, _) => {
                    client.begin(model, state, Cause::Refused(value.clone()))
                }
                _ if is_press(fact) => client.begin(model, state, Cause::Change(fact.words())),
                (Fact::Discarded { server, write }, Some(news)) => {
                    news.discarded = Some((*server, *write));
                }
                (Fact::Missing { write }, Some(news)) => news.lost = news.lost.max(Some(*write)),
                _ => {}
            }
        }
    });
}

/// Whether a fact tells of a user action.
fn is_press(fact: &Fact) -> bool {
    use Fact::{Crashed, Disconnected, Reconnected, Restarted, Took, Unsent};
    matches!(
        fact,
        Took { .. }
            | Unsent { .. }
            | Crashed { .. }
            | Restarted { .. }
            | Disconnected { .. }
            | Reconnected { .. }
    )
}
