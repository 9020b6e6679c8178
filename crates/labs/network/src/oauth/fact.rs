//! The facts of a run: what an observer of all parties sees. Laws and picture are made from them.

use super::messages::{Audience, Message, Node, Outcome, Person, Request, Response, owned};
use super::policy::Refusal;
use super::scopes::{Scope, Scopes, Status};
use kernel::{Sense, Span, Tone};
use std::rc::Rc;

/// The true history of a secret in a request. No site reads it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Origin {
    Password { is_old: bool },
    Issued { audience: Audience, is_old: bool },
    Forged,
}

/// A request for the album, and the answer of Photos.
#[derive(Clone, Copy, Debug)]
pub struct Access {
    pub by: Person,
    pub origin: Origin,
    pub answer: Result<(), Refusal>,
    /// Whether Alice was off the list at that moment.
    pub is_removed: bool,
}

#[derive(Clone, Copy, Debug)]
pub enum Fact {
    Began,
    LoggedOut,
    Opened,
    /// Alice's browser goes to Accounts.
    Requested(Request),
    /// Alice's browser goes back to Photos.
    Returned(Response),
    CodeIssued {
        user: Person,
        challenge: Option<Person>,
    },
    CallbackChecked {
        browser: Person,
        answer: Result<(), Refusal>,
    },
    /// Accounts answers a token request of Photos, or of Mallory herself.
    CodeChecked {
        by: Node,
        code: Person,
        verifier: Option<Person>,
        challenge: Option<Person>,
        outcome: Outcome,
    },
    Granted {
        outcome: Outcome,
    },
    Shown {
        browser: Person,
        outcome: Outcome,
        cause: Person,
    },
    Learned(&'static str),
    Lacks(&'static str),
    Attacked(Message),
    Lurks,
    Asked {
        with_password: bool,
    },
    Signed(Audience),
    Received(Audience),
    Sent {
        is_password: bool,
    },
    Presented(Origin),
    Accessed(Access),
    /// A token has expired. `mean_left` is the mean of the time that it had left at Alice's requests.
    Expired {
        audience: Audience,
        mean_left: Option<Span>,
    },
    Outlasted,
    Listed(bool),
    /// The user allows these scopes, or denies the consent.
    Consented(Option<Scopes>),
    /// Photos asks the API of Accounts for the data of a scope.
    Called(Scope, Status),
}

/// A fact in the log. It keeps the name of its own login, because a later login can have another.
#[derive(Clone, Debug)]
pub struct Logged {
    pub fact: Fact,
    /// The name of a user who takes Alice's part.
    pub user: Option<Rc<str>>,
}

/// Begins a text that has its user's name already. It is invisible, and [`as_user`] removes it.
const NAMED: char = '\u{2060}';

/// A text with a user's name in the place of Alice's.
pub fn as_user(text: &str, user: &str) -> String {
    text.strip_prefix(NAMED).map_or_else(|| text.replace(Person::Alice.name(), user), str::to_owned)
}

impl Logged {
    pub fn words(&self) -> String {
        let words = self.fact.words();
        let Some(user) = &self.user else { return words };
        format!("{NAMED}{}", as_user(&words.replace("her password", "the password"), user))
    }
}

impl Origin {
    pub fn is_old(self) -> bool {
        matches!(self, Origin::Password { is_old: true } | Origin::Issued { is_old: true, .. })
    }

    pub fn words(self) -> &'static str {
        match self {
            Origin::Password { .. } => "Alice’s password",
            Origin::Issued { audience: Audience::Forum, .. } => "Alice’s token for the forum",
            Origin::Issued { is_old: true, .. } => "Alice’s expired token",
            Origin::Issued { .. } => "Alice’s token",
            Origin::Forged => "a changed token",
        }
    }
}

impl Fact {
    pub fn sense(self) -> Sense {
        let note = |tone, node: Node| Sense::note(tone, node as u8);
        match self {
            Fact::Began | Fact::Lurks | Fact::LoggedOut => Sense::mark(Tone::Plain),
            Fact::Learned(_) => note(Tone::Wait, Node::Mallory),
            Fact::Listed(_) | Fact::Expired { .. } | Fact::Outlasted => Sense::mark(Tone::Wait),
            Fact::CallbackChecked { answer: Err(_), .. }
            | Fact::Accessed(Access { answer: Err(_), .. }) => note(Tone::Lock, Node::Photos),
            Fact::CodeChecked { outcome: Err(_), .. } => note(Tone::Lock, Node::Accounts),
            Fact::CodeChecked { by: Node::Mallory, code: Person::Alice, .. }
            | Fact::Accessed(Access { by: Person::Mallory, .. }) => note(Tone::Lost, Node::Mallory),
            Fact::Shown { browser, outcome: Ok(account), .. } => {
                note(if browser == account { Tone::Ok } else { Tone::Lost }, browser.browser())
            }
            Fact::Called(_, Status::Ok) => note(Tone::Ok, Node::Accounts),
            Fact::Called(..) => note(Tone::Lock, Node::Accounts),
            _ => Sense::PLAIN,
        }
    }

    pub fn words(self) -> String {
        let code = |owner| owned(Some(owner), "code");
        let line = |parts: &[&str]| parts.concat();
        match self {
            Fact::Began => "Alice begins to log in".into(),
            Fact::LoggedOut => "Alice logs out, and all codes expire".into(),
            Fact::Opened => "Photos sends Alice’s browser to Accounts".into(),
            Fact::Requested(request) => line(&[
                "Alice’s browser goes to Accounts with her password and ",
                &owned(request.challenge, "challenge"),
            ]),
            Fact::Returned(response) => {
                line(&["Alice’s browser goes to Photos with ", &code(response.code)])
            }
            Fact::CodeIssued { user, challenge } => line(&[
                "Accounts issues ",
                &code(user),
                ", bound to ",
                &owned(challenge, "challenge"),
            ]),
            Fact::CallbackChecked { browser, answer: Ok(()) } => line(&[
                "Photos takes a code from ",
                browser.name(),
                "’s browser, and asks for a token",
            ]),
            Fact::CallbackChecked { browser, answer: Err(why) } => {
                line(&["Photos refuses a code from ", browser.name(), "’s browser: ", why.words()])
            }
            Fact::CodeChecked { by, code: owner, challenge, outcome: Ok(_), .. } => line(&[
                "Accounts gives ",
                by.name(),
                " a token for ",
                &code(owner),
                ", bound to ",
                &owned(challenge, "challenge"),
            ]),
            Fact::CodeChecked { code: owner, verifier, outcome: Err(why), .. } => line(&[
                "Accounts refuses ",
                &code(owner),
                " with ",
                &owned(verifier, "verifier"),
                ": ",
                why.words(),
            ]),
            Fact::Granted { outcome } => line(&["Photos receives ", &owned(outcome.ok(), "token")]),
            Fact::Shown { browser, outcome: Ok(account), .. } => {
                line(&[browser.name(), " is logged in as ", account.name()])
            }
            Fact::Shown { browser, .. } => line(&[browser.name(), "’s browser shows a refusal"]),
            Fact::Learned(what) => line(&["Mallory reads ", what]),
            Fact::Lacks(what) => line(&["Mallory does not have ", what]),
            Fact::Attacked(message) => {
                line(&["Mallory sends to ", message.wire().1.name(), ": ", &message.caption()])
            }
            Fact::Lurks => "Mallory waits for Alice’s next secret".into(),
            Fact::Asked { with_password: true } => "Alice sends her password to Accounts".into(),
            Fact::Asked { .. } => {
                "Alice’s browser asks for a token, with its cookie from Accounts".into()
            }
            Fact::Signed(audience) => line(&["Accounts signs a token for ", audience.name()]),
            Fact::Received(audience) => line(&["Alice receives a token for ", audience.name()]),
            Fact::Sent { is_password: true } => "Alice sends her password to Photos".into(),
            Fact::Sent { .. } => "Alice sends her token to Photos".into(),
            Fact::Presented(origin) => line(&["Mallory sends ", origin.words(), " to Photos"]),
            Fact::Accessed(Access { by, answer: Ok(()), .. }) => {
                line(&["Photos shows the album to ", by.name()])
            }
            Fact::Accessed(Access { by, answer: Err(why), .. }) => {
                line(&["Photos refuses ", by.name(), ": ", why.words()])
            }
            Fact::Expired { audience, .. } => {
                line(&["the token for ", audience.name(), " expires"])
            }
            Fact::Outlasted => "a token would have expired by now, but the password has not".into(),
            Fact::Listed(true) => "Alice is put on the album’s list".into(),
            Fact::Listed(false) => "Alice is taken off the album’s list".into(),
            Fact::Consented(Some(scopes)) => line(&["Alice allows ", scopes.words()]),
            Fact::Consented(None) => "Alice denies the consent".into(),
            Fact::Called(scope, status) => {
                line(&["Photos asks Accounts for the ", scope.data(), ": ", status.words()])
            }
        }
    }
}
