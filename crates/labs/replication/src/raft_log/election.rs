//! An election in one step, with Raft's voting rule.

use super::log::Command;
use super::messages::Fact;
use super::model::Mistake;
use super::observer;
use super::state::{Group, Role};
use super::step::Step;

impl Step<'_, '_> {
    /// A candidate asks some servers for their votes. The others do not learn of the election.
    ///
    /// Its term is above the terms of all that it asks, as after enough timeouts. So none of them has voted in that
    /// term, and no term gets two leaders, because any two majorities share a server.
    pub fn elect(&mut self, candidate: u8, asked: Group) {
        let everyone = || asked.members().chain([candidate]);
        let term = 1 + everyone().fold(0, |term, id| term.max(self.state.server(id).term));
        everyone().for_each(|server| self.learn_term(server, term));

        let log = |server: u8| &self.state.server(server).log;
        let compares = self.model.mistake != Mistake::BlindVote;
        let refuses = |voter: &u8| compares && log(*voter).is_newer_than(log(candidate));
        let refusers: Group = asked.members().filter(refuses).collect();
        let voters: Group = everyone().filter(|voter| !refusers.has(*voter)).collect();
        if refusers.count() > 0 {
            self.cx.tell(Fact::Denied { voters: refusers, candidate });
        }
        if voters.count() < self.state.majority() {
            return self.cx.tell(Fact::Defeated { server: candidate, term });
        }
        self.state.server_mut(candidate).lead(self.model.servers);
        self.cx.tell(Fact::Elected { server: candidate, term, voters });
        observer::elected(self.state, candidate, self.cx);
        // Earlier terms' entries are committed only with an entry of this term, and no client may write for long.
        self.append(candidate, Command::NoOp);
    }

    /// A server that sees a higher term adopts it, and is a follower.
    pub fn learn_term(&mut self, id: u8, term: u32) {
        let server = self.state.server_mut(id);
        if term > server.term {
            if server.leads() {
                self.cx.tell(Fact::Deposed { server: id, term });
            }
            (server.term, server.role) = (term, Role::Follower);
        }
    }
}
