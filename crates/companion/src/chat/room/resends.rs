//! Messages that were first sent before all that the room holds. Their first copy can only be in the store.

use std::collections::{HashMap, HashSet, VecDeque};

use chat_room::bounds::Text;
use chat_room::room::{Position, Resumed, SubmitOutcome};

use super::reads::{Read, Reader};
use super::{Command, Task};

/// A message whose first copy may be stored after `since`.
pub struct Resend {
    who: u64,
    mine: u64,
    since: Position,
    text: Text,
}

/// What the store has of such a message.
#[derive(Clone, Copy)]
pub enum Found {
    /// Its first copy, at this position.
    Copy(Position),
    /// No copy up to this position.
    Nothing(Position),
    /// No copy, but the store lacks some of the messages since then.
    Unknown,
}

impl Task {
    /// The message of a command, if the store must be searched for it.
    pub(super) fn resend(&self, command: &Command) -> Option<Resend> {
        let Command::Say { who, number, mine, since: Some(since), text, .. } = command else {
            return None;
        };
        (self.needs_store(*since) && self.member(*who, *number).is_some()).then(|| Resend {
            who: who.get(),
            mine: *mine,
            since: *since,
            text: text.clone(),
        })
    }

    /// Starts one search for all such messages among a connection's commands, if the first command is one.
    pub(super) fn search(&mut self, number: u64, commands: VecDeque<Command>) {
        let Some(Command::Say { mailbox, .. }) = commands.front() else { return };
        let reader = self.reader(mailbox);
        let resends: Vec<_> = commands.iter().map(|command| self.resend(command)).collect();
        self.reads.look_up(number, None, commands, async move {
            Read::Resends { number, found: search(&reader, &resends).await }
        });
    }

    /// Answers the messages that the search has decided, and returns the other commands.
    pub(super) fn answer_resends(
        &self,
        mut commands: VecDeque<Command>,
        found: Vec<Option<Found>>,
    ) -> VecDeque<Command> {
        let mut found = found.into_iter();
        commands.retain_mut(|command| {
            let (Some(found), Command::Say { mailbox, mine, since, .. }) =
                (found.next().flatten(), command)
            else {
                return true;
            };
            match found {
                Found::Copy(at) => self.answer(mailbox, *mine, SubmitOutcome::Stored(at)),
                Found::Unknown => self.answer(mailbox, *mine, SubmitOutcome::Unknown),
                // The room itself checks what was stored during the search.
                Found::Nothing(until) => *since = Some(until),
            }
            matches!(found, Found::Nothing(_))
        });
        commands
    }
}

/// Reads the stream once, from the oldest `since` to its end.
async fn search(reader: &Reader, resends: &[Option<Resend>]) -> Vec<Option<Found>> {
    let mut wanted = HashMap::<_, Vec<&Resend>>::new();
    for resend in resends.iter().flatten() {
        wanted.entry((resend.who, resend.mine)).or_default().push(resend);
    }
    let sinces: HashSet<_> = resends.iter().flatten().map(|resend| resend.since).collect();
    // Those of them after which every entry has been read.
    let mut covered = HashSet::new();
    let mut copies = HashMap::new();
    let mut cursor = sinces.iter().copied().min().unwrap_or(reader.until);
    while cursor != reader.until {
        let page = reader.page(cursor).await;
        if page.resumed != Resumed::Whole || page.entries.is_empty() {
            covered.clear();
        }
        if page.entries.is_empty() {
            break;
        }
        let positions = page.entries.iter().map(|entry| entry.at).chain([page.from]);
        covered.extend(positions.filter(|at| sinces.contains(at)));
        for entry in &page.entries {
            for resend in wanted.get(&(entry.who, entry.mine)).into_iter().flatten() {
                if resend.text == entry.said.text && entry.at.seq > resend.since.seq {
                    copies.insert((resend.mine, resend.since, &resend.text), entry.at);
                }
            }
        }
        cursor = page.end();
    }
    let found = |resend: &Resend| match copies.get(&(resend.mine, resend.since, &resend.text)) {
        Some(at) => Found::Copy(*at),
        None if covered.contains(&resend.since) => Found::Nothing(reader.until),
        None => Found::Unknown,
    };
    resends.iter().map(|resend| resend.as_ref().map(found)).collect()
}
