//! What a user can do.

use super::model::Chat;
use super::state::{PersonId, Server, ServerNo, State};

/// What a user can do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// A person sends a message.
    Say(PersonId),
    /// Breaks a person's connection.
    Cut(PersonId),
    /// Makes a person read slowly.
    Slow(PersonId),
    /// Makes them read as fast as before.
    Quicken(PersonId),
    /// Stops a server. What it had not stored is lost.
    Crash(ServerNo),
    /// Starts it again.
    Restart(ServerNo),
    /// Partitions a server from the log that it shares.
    Part(ServerNo),
    /// Reconnects them.
    Mend(ServerNo),
}

/// The most messages of one person that may wait for an acknowledgement.
pub(super) const PENDING: usize = 4;

impl Chat {
    /// Whether this can be done now.
    pub(super) fn is_enabled(&self, state: &State, action: Action) -> bool {
        let person = |who: PersonId| state.people.get(usize::from(who));
        let server = |number: ServerNo| state.servers.get(usize::from(number));
        match action {
            Action::Say(who) => person(who).is_some_and(|p| p.member.pending().len() < PENDING),
            Action::Cut(who) => person(who).is_some_and(|person| person.link.is_some()),
            Action::Slow(who) => person(who).is_some_and(|person| !person.is_slow),
            Action::Quicken(who) => person(who).is_some_and(|person| person.is_slow),
            Action::Crash(number) => server(number).is_some_and(Server::is_up),
            Action::Restart(number) => server(number).is_some_and(|server| !server.is_up()),
            Action::Part(number) => {
                self.servers > 1
                    && server(number).is_some_and(|server| server.is_up() && server.is_linked)
            }
            Action::Mend(number) => {
                server(number).is_some_and(|server| server.is_up() && !server.is_linked)
            }
        }
    }

    /// Everything that can be done now, in a fixed order.
    pub(super) fn enabled_actions(&self, state: &State, out: &mut Vec<Action>) {
        let of_people = [Action::Say, Action::Cut, Action::Slow, Action::Quicken];
        let of_servers = [Action::Crash, Action::Restart, Action::Part, Action::Mend];
        let of_people = of_people.iter().flat_map(|variant| state.everybody().map(variant));
        let of_servers = of_servers.iter().flat_map(|variant| state.server_numbers().map(variant));
        out.extend(of_people.chain(of_servers).filter(|action| self.is_enabled(state, *action)));
    }
}

impl Action {
    /// The text form that links use.
    pub(super) fn write(self) -> String {
        let (word, number) = match self {
            Action::Say(who) => ("say", who),
            Action::Cut(who) => ("cut", who),
            Action::Slow(who) => ("slow", who),
            Action::Quicken(who) => ("quicken", who),
            Action::Crash(server) => ("crash", server),
            Action::Restart(server) => ("restart", server),
            Action::Part(server) => ("part", server),
            Action::Mend(server) => ("mend", server),
        };
        format!("{word} {}", number + 1)
    }
}
