//! The run that *Play* opens on: only the user writes, and each write has the user's own text.

mod play;
mod sentence;
#[cfg(test)]
mod tests;

use super::log::Write;
use super::messages::{Action, Event, Fact};
use super::model::{Failover, Role, Server, State};
use kernel::{Cx, Model, Span};
use lab_kit::play::Extension;

pub(super) use play::PLAY;

/// The label of the entry that the picture marks as the user's.
pub(super) const YOURS: &str = "Your latest write in the leader’s log";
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
    /// A fault or its end, in words.
    Change(String),
}

/// What the user does.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Request {
    Write(String),
    /// A restart with a text of its own, so that only this run has it among its first buttons.
    Revive(u8),
}

fn fits(text: &str) -> bool {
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

    /// The characters of the longest text.
    #[cfg(feature = "view")]
    pub fn longest(&self) -> usize {
        self.texts.iter().map(|it| it.chars().count()).max().unwrap_or(0)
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

impl Extension for Client {
    type Lab = Failover;
    type Action = Request;

    fn build(params: &[i64]) -> Result<Failover, String> {
        Ok(Failover {
            lifetime: Span::ZERO,
            every: Span::ZERO,
            elections: 0,
            ..Failover::read(params)
        })
    }

    fn actions(&self, _: &Failover, state: &State, out: &mut Vec<Request>) {
        out.extend(state.which(|it| it.role == Role::Down).next().map(Request::Revive));
    }

    /// Each write needs a text.
    fn keeps(action: &Action) -> bool {
        !matches!(action, Action::Write { .. })
    }

    fn accepts(&self, _: &Failover, state: &State, request: &Request) -> bool {
        match request {
            Request::Write(text) => fits(text),
            Request::Revive(server) => {
                state.which(|it| it.role == Role::Down).any(|at| at == *server)
            }
        }
    }

    fn on_action(
        &mut self,
        model: &Failover,
        state: &mut State,
        request: Request,
        cx: &mut Cx<'_, Failover>,
    ) {
        match (request, state.leader()) {
            (Request::Revive(server), _) => model.on_action(state, Action::Restart { server }, cx),
            (Request::Write(text), Some(server)) => {
                self.texts.push(text);
                model.on_action(state, Action::Write { server }, cx);
            }
            (Request::Write(text), None) => {
                cx.tell(Fact::Refused);
                self.begin(model, state, Cause::Refused(text));
            }
        }
    }

    fn on_event(
        &mut self,
        model: &Failover,
        state: &mut State,
        event: Event,
        cx: &mut Cx<'_, Failover>,
    ) {
        model.on_event(state, event, cx);
        if let Some(news) = self.news.as_mut().filter(|it| !it.is_over) {
            news.events += 1;
            news.is_over = is_stable(model, state)
                || news.events >= EVENTS_MAX
                || highest_term(state) > news.term + TERMS_MAX;
        }
    }

    fn observe(&mut self, model: &Failover, state: &State, fact: &Fact) {
        match (fact, &mut self.news) {
            (Fact::Took { write, .. }, _) => self.begin(model, state, Cause::Write(*write)),
            (
                Fact::Crashed { .. }
                | Fact::Restarted { .. }
                | Fact::Disconnected { .. }
                | Fact::Reconnected { .. },
                _,
            ) => self.begin(model, state, Cause::Change(fact.words())),
            (Fact::Discarded { server, write }, Some(news)) => {
                news.discarded = Some((*server, *write));
            }
            (Fact::Missing { write }, Some(news)) => news.lost = news.lost.max(Some(*write)),
            _ => {}
        }
    }

    fn name(request: &Request) -> String {
        match request {
            Request::Write(text) => format!("Write “{text}”"),
            Request::Revive(server) => Action::Restart { server: *server }.words(),
        }
    }

    fn write(request: &Request) -> String {
        match request {
            Request::Write(text) => ["write:", text].concat(),
            Request::Revive(server) => format!("revive {server}"),
        }
    }

    fn read(text: &str) -> Option<Request> {
        let write = text.strip_prefix("write:").map(|it| Request::Write(it.to_owned()));
        write.or_else(|| text.strip_prefix("revive ")?.parse().ok().map(Request::Revive))
    }

    #[cfg(feature = "view")]
    fn stage(
        &self,
        frame: &kernel::Frame<'_, Failover>,
        scene: &lab_kit::view::Scene,
    ) -> yew::Html {
        super::view::picture(frame, scene, super::view::Names(Some(self)))
    }
}
