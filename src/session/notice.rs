//! What a session has to say: short sentences in place, never in the way.

use crate::ui::words::{capital, sentence};
use std::fmt::Display;

/// More notices than this and the oldest goes.
const MOST: usize = 4;
/// So many actions that were left out are named.
const NAMED_MOST: usize = 3;

/// How much a notice matters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weight {
    /// Something is otherwise than one might think.
    Note,
    /// Something that was asked for was not done.
    Error,
}

/// One sentence to a person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// Tells it from the others; given when it is shown.
    pub number: u64,
    /// How much it matters.
    pub weight: Weight,
    /// The sentence.
    pub text: String,
    /// The address to which it leads.
    pub way: Option<String>,
}

impl Notice {
    /// Something is otherwise than one might think.
    pub fn note(text: impl Display) -> Notice {
        Notice { number: 0, weight: Weight::Note, text: sentence(&text.to_string()), way: None }
    }

    /// Something that was asked for was not done.
    pub fn error(why: impl Display) -> Notice {
        Notice { number: 0, weight: Weight::Error, text: sentence(&why.to_string()), way: None }
    }

    /// The release that made a link still stands, at this address.
    pub(super) fn archived(address: String) -> Notice {
        let text = "the version of this site that made the link is still here and shows the run";
        Notice { way: Some(address), ..Notice::note(text) }
    }
}

/// The notices that are shown, oldest first.
#[derive(Default)]
pub(super) struct Notices {
    shown: Vec<Notice>,
    next: u64,
    /// The actions that were left out of this run, each as its button said, and the number of their notice.
    left_out: (Vec<String>, u64),
}

impl Notices {
    /// Shows a notice. The same sentence is not said twice.
    pub fn push(&mut self, notice: Notice) {
        self.shown.retain(|other| other.text != notice.text);
        if self.shown.len() == MOST {
            self.shown.remove(0);
        }
        self.next += 1;
        self.shown.push(Notice { number: self.next, ..notice });
    }

    /// Says that an action was left out of a changed run. One notice names the first of them, and counts the others.
    pub fn left_out(&mut self, name: &str) {
        self.remove(self.left_out.1);
        let names = &mut self.left_out.0;
        names.push(["“", &capital(name), "”"].concat());
        let named = names[..names.len().min(NAMED_MOST)].join(", ");
        let text = match names.len() {
            1 => {
                format!("{named} is not possible after this change, so the run goes on without it")
            }
            ..=NAMED_MOST => format!("Not possible after this change, and left out: {named}"),
            count => format!(
                "Not possible after this change, and left out: {named} and {} more",
                count - NAMED_MOST
            ),
        };
        self.push(Notice::note(text + ". Undo the change to get your run back"));
        self.left_out.1 = self.next;
    }

    /// Takes all notices away: they were about another run.
    pub fn clear(&mut self) {
        self.shown.clear();
        self.left_out.0.clear();
    }

    /// Takes a notice away.
    pub fn remove(&mut self, number: u64) {
        self.shown.retain(|notice| notice.number != number);
    }

    /// Those that are shown.
    pub fn shown(&self) -> &[Notice] {
        &self.shown
    }
}
