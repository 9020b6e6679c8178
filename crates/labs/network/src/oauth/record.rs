//! The latest facts of each kind, the history, and counts. Picture, summary and figures read them, and no rule does.

use super::fact::{Access, Fact};
use super::history::History;
use super::messages::{Node, Person};
use std::rc::Rc;

#[derive(Clone, Debug, Default)]
pub struct Record {
    /// The latest decision of Photos.
    pub photos: Option<Fact>,
    /// The latest decision of Accounts.
    pub accounts: Option<Fact>,
    /// The latest answer to Alice.
    pub alice: Option<Fact>,
    /// The latest result of a move of Mallory.
    pub mallory: Option<Fact>,
    pub history: History,
    pub counts: Counts,
    /// The name of a user who takes Alice's part.
    pub user: Option<Rc<str>>,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Counts {
    pub served: u32,
    pub passwords: u32,
    pub attacks: u32,
    pub breaches: u32,
}

impl Record {
    pub fn note(&mut self, fact: Fact) {
        self.counts.note(fact);
        match fact {
            Fact::LoggedOut => *self = Record { counts: self.counts, ..Record::default() },
            Fact::CodeIssued { user: Person::Mallory, .. } | Fact::Lacks(_) | Fact::Lurks => {
                self.mallory = Some(fact)
            }
            Fact::CallbackChecked { .. } => self.photos = Some(fact),
            Fact::CodeChecked { by, .. } => {
                self.accounts = Some(fact);
                if by == Node::Mallory {
                    self.mallory = Some(fact);
                }
            }
            Fact::Shown { browser, cause, .. } => {
                if browser == Person::Alice {
                    self.alice = Some(fact);
                }
                if cause == Person::Mallory {
                    self.mallory = Some(fact);
                }
            }
            Fact::Attacked(_) | Fact::Presented(_) => self.mallory = None,
            Fact::Accessed(Access { by: Person::Mallory, .. }) => {
                (self.photos, self.mallory) = (Some(fact), Some(fact))
            }
            Fact::Accessed(_) => (self.photos, self.alice) = (Some(fact), Some(fact)),
            _ => {}
        }
    }
}

impl Counts {
    fn note(&mut self, fact: Fact) {
        let count = match fact {
            Fact::Shown { browser: Person::Alice, outcome: Ok(Person::Alice), .. }
            | Fact::Accessed(Access { by: Person::Alice, answer: Ok(()), .. }) => &mut self.served,
            Fact::Requested(_)
            | Fact::Asked { with_password: true }
            | Fact::Sent { is_password: true } => &mut self.passwords,
            Fact::Attacked(_) | Fact::Presented(_) => &mut self.attacks,
            Fact::Shown { browser, outcome: Ok(account), .. } if browser != account => {
                &mut self.breaches
            }
            Fact::CodeChecked { by: Node::Mallory, outcome: Ok(Person::Alice), .. }
            | Fact::Accessed(Access { answer: Ok(()), .. }) => &mut self.breaches,
            _ => return,
        };
        *count += 1;
    }
}
