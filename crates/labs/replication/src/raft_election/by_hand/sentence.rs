//! What has become of the user's latest write, in a sentence.

use super::{Cause, Client, News, YOURS, is_press};
use crate::raft_election::log::{Fate, Write};
use crate::raft_election::messages::{Action, Fact};
use crate::raft_election::model::{Failover, Mistake, Role, State};
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::list;
use lab_kit::play::{Outcome, facts, frame};

pub fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Failover>(machine)?;
    let client = frame.state.client.get()?;
    let news = client.news.as_ref()?;
    let run = Run { model: frame.model, state: frame.state, client, news };
    let (tone, text) = match (&news.cause, news.lost) {
        (Cause::Refused(text), _) => {
            let elected =
                frame.state.leader().map(|at| format!(" Now s{at} leads, so you can write again."));
            let why = run.shortage().or(elected).unwrap_or_default();
            (Tone::Lost, format!("Your write “{text}” failed, because it found no leader.{why}"))
        }
        (_, Some(write)) => (Tone::Lost, run.loss(write)),
        (Cause::Write(write), _) if !news.is_over => {
            (Tone::Plain, format!("The leader sends {} to its followers.", run.quoted(*write)))
        }
        (Cause::Change(change), _) if !news.is_over => {
            let next = match frame.state.leader() {
                Some(_) => "The servers compare their terms and logs.",
                None => "No server leads, so no heartbeat comes.",
            };
            (Tone::Plain, format!("Server {change}. {next}"))
        }
        (Cause::Write(write), _) => run.after_write(*write),
        (Cause::Change(change), _) => run.after_change(change),
    };
    let mut effects = facts(&frame).take_while(|fact| !is_press(fact));
    let (tone, text) = match effects.find(|fact| matches!(fact, Fact::Rival { .. })) {
        Some(rival) => (Tone::Lost, format!("{text} Without votes, {}.", rival.words())),
        None => (tone, text),
    };
    let outcome = Outcome { is_final: news.is_over, ..Outcome::new(tone, &text) };
    Some(if tone == Tone::Lost { outcome } else { outcome.marking(YOURS) })
}

struct Run<'a> {
    model: &'a Failover,
    state: &'a State,
    client: &'a Client,
    news: &'a News,
}

impl Run<'_> {
    fn quoted(&self, write: Write) -> String {
        format!("“{}”", self.client.text(write))
    }

    fn fate(&self, write: Write) -> Fate {
        self.state.writes.get(write).fate
    }

    /// The servers that have a write on their disks.
    fn holders(&self, write: Write) -> Vec<u8> {
        let has = |at: &u8| self.state.writes.has(self.state.server(*at).log, write);
        (1..=self.model.servers).filter(has).collect()
    }

    /// “only s1 has it”.
    fn copies(&self, write: Write) -> String {
        let names = Vec::from_iter(self.holders(write).iter().map(|at| format!("s{at}")));
        match names.len() {
            count if count >= self.model.majority() => "a majority has it".to_owned(),
            0 => "no server has it any more".to_owned(),
            1 => format!("only {} has it", names[0]),
            _ => format!("only {} have it", list(&names)),
        }
    }

    /// A further sentence, while too few servers are left.
    fn shortage(&self) -> Option<String> {
        let (present, needed, all) =
            (self.state.present(), self.model.majority(), self.model.servers);
        let verb = if present == 1 { "is" } else { "are" };
        if present >= needed {
            return None;
        }
        let down =
            self.state.which(|it| it.role == Role::Down).map(|server| Action::Restart { server });
        let apart =
            self.state.which(|it| !it.is_connected).map(|server| Action::Reconnect { server });
        let repair = down.chain(apart).next()?.words();
        Some(format!(
            " Raft needs a majority, {needed} of {all} servers, but {present} {verb} left. Press “{repair}”."
        ))
    }

    fn loss(&self, write: Write) -> String {
        let why = match self.model.mistake {
            Mistake::EarlyAck => "The old leader acknowledged it before it was replicated",
            _ => "It was acknowledged",
        };
        format!("Your write {} is lost. {why}, and the new leader lacks it.", self.quoted(write))
    }

    fn after_write(&self, write: Write) -> (Tone, String) {
        let (quoted, copies) = (self.quoted(write), self.copies(write));
        match (self.fate(write), self.news.discarded) {
            (Fate::Lost, _) => (Tone::Lost, self.loss(write)),
            (Fate::Open, _) => {
                let why = self.shortage().unwrap_or_default();
                (
                    Tone::Wait,
                    format!("Your write {quoted} has no acknowledgement, and {copies}.{why}"),
                )
            }
            _ if self.model.mistake == Mistake::EarlyAck => (
                Tone::Wait,
                format!(
                    "The leader acknowledged {quoted} before any follower had it. Now {copies}."
                ),
            ),
            (_, Some((server, old))) if self.fate(old) == Fate::Open => (
                Tone::Ok,
                format!(
                    "Your write {quoted} is committed. To match the leader’s log, s{server} discarded {}, which \
                     was never acknowledged.",
                    self.quoted(old)
                ),
            ),
            _ => (
                Tone::Ok,
                format!(
                    "Your write {quoted} is committed. The leader acknowledged it as soon as a majority had it: {} of {} \
                     servers are enough.",
                    self.model.majority(),
                    self.model.servers
                ),
            ),
        }
    }

    fn after_change(&self, change: &str) -> (Tone, String) {
        let (state, latest) = (self.state, self.state.writes.latest());
        let open = Some(latest).filter(|it| self.fate(*it) == Fate::Open);
        if let Some(why) = self.shortage() {
            let what = open.map_or("no write can commit".to_owned(), |write| {
                format!("{} has no acknowledgement", self.quoted(write))
            });
            return (Tone::Lost, format!("Server {change}, and {what}.{why}"));
        }
        let Some(leader) = state.leader().filter(|at| state.server(*at).is_connected) else {
            let why = "Terms pass, but no candidate keeps a majority. Look at the timeout and its jitter.";
            return (Tone::Lost, format!("Server {change}, and no write can commit. {why}"));
        };
        let lead = match self.model.mistake {
            _ if state.reign() == self.news.reign => "still leads",
            Mistake::NoVote => "took over without a vote",
            _ => "won the election",
        };
        let mut text = format!("Server {change}, and s{leader} {lead}.");
        let log = state.server(leader).log;
        // A running follower keeps a write that the leader lacks, until the leader has another in its place.
        let is_left_over = |write: &Write| {
            let follows = |at: &u8| {
                state.server(*at).is_connected && state.server(*at).role == Role::Follower
            };
            !state.writes.has(log, *write) && self.holders(*write).iter().any(follows)
        };
        if let Some(write) = open.filter(is_left_over) {
            let quoted = self.quoted(write);
            text +=
                &format!(" The leader lacks {quoted}, so your next write will replace that entry.");
            return (Tone::Wait, text);
        }
        let kept = state.writes.back(log).find(|it| self.fate(*it) == Fate::Acknowledged);
        if let Some(write) = kept {
            text += &format!(" {} survived: {}.", self.quoted(write), self.copies(write));
        }
        if let Some(write) = open {
            text += &format!(
                " {} was never acknowledged, and {}.",
                self.quoted(write),
                self.copies(write)
            );
        }
        (Tone::Ok, text)
    }
}
