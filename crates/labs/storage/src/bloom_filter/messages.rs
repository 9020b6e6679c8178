//! Events, actions and facts, with their words.

use super::names::Name;
use kernel::{Class, Sense, Tone};

kernel::worded! {
    /// What happens by itself.
    pub enum Event: Class {
        Visit = Class::Timer, "the next visitor comes";
        Write { writer: u8 } = Class::Internal, "writer {writer} writes";
    }
}

/// What a user does.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    Ask(Name),
    SignUp(Name),
    Remove(Name),
    /// Removes a name that shares a slot with another, and asks for the other.
    RemoveSharer,
    /// Makes a new filter of the names in the database.
    Rebuild,
    /// Tries to remove a name that is not taken, which is a lookup.
    RemoveFree(Name),
}

impl Action {
    pub fn words(&self) -> String {
        match self {
            Action::Ask(name) => format!("Ask for {name}"),
            Action::SignUp(name) => format!("Sign up {name}"),
            Action::Remove(name) | Action::RemoveFree(name) => format!("Remove {name}"),
            Action::RemoveSharer => "Remove a name that shares a bit".to_owned(),
            Action::Rebuild => "Rebuild the filter".to_owned(),
        }
    }

    /// As a link has it.
    pub fn text(&self) -> String {
        match self {
            Action::Ask(name) => format!("ask {name}"),
            Action::SignUp(name) => format!("sign-up {name}"),
            Action::Remove(name) => format!("remove {name}"),
            Action::RemoveSharer => "break".to_owned(),
            Action::Rebuild => "rebuild".to_owned(),
            Action::RemoveFree(name) => format!("leave {name}"),
        }
    }

    pub fn read(text: &str) -> Option<Action> {
        match text.split_once(' ') {
            Some(("ask", name)) => Name::read(name).map(Action::Ask),
            Some(("sign-up", name)) => Name::read(name).map(Action::SignUp),
            Some(("remove", name)) => Name::read(name).map(Action::Remove),
            _ => [Action::RemoveSharer, Action::Rebuild].into_iter().find(|it| it.text() == text),
        }
    }
}

kernel::worded! {
    /// What the log says.
    pub enum Fact: Sense {
        Began { writer: u8, name: Name } = Sense::PLAIN, "writer {writer} begins to sign up {name}";
        Copied { writer: u8, name: Name } = Sense::PLAIN,
            "writer {writer} reads a copy of the words in which {name} has bits";
        SignedUp { name: Name } = Sense::mark(Tone::Plain), "{name} is signed up";
        Overwritten { name: Name } = Sense::mark(Tone::Lost),
            "the writer of {name} writes its old copy back over newer bits";
        Wrapped { name: Name } = Sense::mark(Tone::Lost), "a full counter of {name} wraps around";
        Removed { name: Name } = Sense::mark(Tone::Plain), "{name} is removed from the database";
        Cleared { name: Name } = Sense::mark(Tone::Lost), "the bits of {name} are cleared";
        Free { name: Name } = Sense::PLAIN, "the filter has a 0 for {name}, so the server replies “free”";
        Taken { name: Name } = Sense::PLAIN,
            "the filter says “perhaps”, and the database confirms that {name} is taken";
        FalsePositive { name: Name } = Sense::mark(Tone::Wait),
            "the filter says “perhaps”, but the database finds {name} free";
        Trusted { name: Name } = Sense::PLAIN, "the filter says “perhaps”, so the server replies that {name} is taken";
        Tested { free: u32, wrong: u32 } = Sense::PLAIN,
            "of {free} more free names, the filter says “perhaps” to {wrong}";
        NoneShared = Sense::PLAIN, "no two names were found that share a bit";
        NotRemoved { name: Name } = Sense::PLAIN, "{name} is not signed up, so nothing is removed";
        Rebuilt = Sense::mark(Tone::Ok), "the server builds a new filter from the names in the database";
    }
}
