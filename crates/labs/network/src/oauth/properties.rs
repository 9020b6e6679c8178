//! The laws. They read what browsers were shown and where a secret truly came from, and no check of a site.

use super::fact::{Access, Fact, Logged, Origin};
use super::messages::Person::{Alice, Mallory};
use super::messages::{Audience, Node};
use super::params::{Login, Method, Mistake};
use super::policy::Refusal;
use kernel::Law;
use kernel::law::Holds;

pub const NO_TOKEN: &str = "No code gives Mallory a token of Alice";
pub const NO_TAKEOVER: &str = "Mallory is never logged in as Alice";
pub const NO_CSRF: &str = "Alice is never logged in as Mallory";
pub const EXPIRES: &str = "No stolen secret outlives the token lifetime";
pub const UNCHANGED: &str = "No changed token is accepted";
pub const ONE_SITE: &str = "A token opens only the site that it is for";
pub const AT_ONCE: &str = "A revoked permission ends at once";

pub const SERVED: &str = "Alice sees her photos";
pub const CODE_REFUSED: &str = "Accounts refuses a code";
pub const LURE_REFUSED: &str = "A link from Mallory is refused";
pub const THEFT_WORKS: &str = "A stolen secret is accepted";
pub const OLD_REFUSED: &str = "An expired token is refused";
pub const FORUM_REFUSED: &str = "A token for another site is refused";
pub const REMOVED_REFUSED: &str = "A removed user is refused";

pub const LAWS: &[Law<Login>] = &[
    Law::always_told(NO_TOKEN, |_, _, facts| {
        never(facts, "Accounts gave Alice’s token to Mallory", |fact| {
            matches!(fact, Fact::CodeChecked { by: Node::Mallory, outcome: Ok(Alice), .. })
        })
    }),
    Law::always_told(NO_TAKEOVER, |_, _, facts| {
        never(facts, "Mallory’s browser shows Alice’s photos", |fact| {
            matches!(fact, Fact::Shown { browser: Mallory, outcome: Ok(Alice), .. })
        })
    }),
    Law::always_told(NO_CSRF, |_, _, facts| {
        never(facts, "what Alice uploads now goes to Mallory’s account", |fact| {
            matches!(fact, Fact::Shown { browser: Alice, outcome: Ok(Mallory), .. })
        })
    }),
    Law::always_told(EXPIRES, |_, _, facts| {
        never(facts, "Mallory read the album with an old secret", |fact| {
            granted(fact).is_some_and(|it| it.by == Mallory && it.origin.is_old())
        })
    }),
    Law::always_told(UNCHANGED, |_, _, facts| {
        never(facts, "Mallory read the album with a token that she rewrote", |fact| {
            granted(fact).is_some_and(|it| it.origin == Origin::Forged)
        })
    }),
    Law::always_told(ONE_SITE, |_, _, facts| {
        never(facts, "a token for the forum opened Photos", |fact| {
            granted(fact).is_some_and(|it| {
                matches!(it.origin, Origin::Issued { audience: Audience::Forum, .. })
            })
        })
    }),
    Law::always_told(AT_ONCE, |_, _, facts| {
        never(facts, "Photos showed the album although Alice is off the list", |fact| {
            granted(fact).is_some_and(|it| it.is_removed)
        })
    }),
    Law::sometimes_told(SERVED, |_, _, facts| {
        seen(facts, |fact| {
            matches!(fact, Fact::Shown { browser: Alice, outcome: Ok(Alice), .. })
                || granted(fact).is_some_and(|it| it.by == Alice)
        })
    }),
    Law::sometimes_told(CODE_REFUSED, |_, _, facts| {
        seen(facts, |fact| matches!(fact, Fact::CodeChecked { outcome: Err(_), .. }))
    }),
    Law::sometimes_told(LURE_REFUSED, |_, _, facts| {
        seen(facts, |fact| {
            matches!(fact, Fact::Shown { browser: Alice, outcome: Err(_), cause: Mallory })
        })
    }),
    Law::sometimes_told(THEFT_WORKS, |_, _, facts| {
        seen(facts, |fact| {
            granted(fact).is_some_and(|it| it.by == Mallory && it.origin != Origin::Forged)
        })
    }),
    Law::sometimes_told(OLD_REFUSED, |_, _, facts| {
        seen(facts, |fact| refusal(fact) == Some(Refusal::Expired))
    }),
    Law::sometimes_told(FORUM_REFUSED, |_, _, facts| {
        seen(facts, |fact| refusal(fact) == Some(Refusal::Audience))
    }),
    Law::sometimes_told(REMOVED_REFUSED, |_, _, facts| {
        seen(facts, |fact| refusal(fact) == Some(Refusal::NoRight))
    }),
];

/// Whether a law is about anything under these parameters.
pub fn concerns(lab: &Login, law: &str) -> bool {
    let has_forum = lab.login == Method::SingleSignOn;
    match law {
        SERVED => true,
        NO_TOKEN | NO_TAKEOVER | NO_CSRF | CODE_REFUSED | LURE_REFUSED => lab.is_code_flow(),
        UNCHANGED => lab.has_tokens(),
        OLD_REFUSED => lab.has_tokens() && lab.mistake != Mistake::NoExpiry,
        ONE_SITE => has_forum,
        FORUM_REFUSED => has_forum && lab.mistake != Mistake::NoAudience,
        _ => !lab.is_code_flow(),
    }
}

fn never(facts: &[Logged], why: &'static str, is_bad: fn(&Fact) -> bool) -> Holds {
    if facts.iter().any(|it| is_bad(&it.fact)) { Err(why.into()) } else { Ok(()) }
}

fn seen(facts: &[Logged], is_it: fn(&Fact) -> bool) -> Holds {
    if facts.iter().any(|it| is_it(&it.fact)) { Ok(()) } else { Err("not yet".into()) }
}

fn granted(fact: &Fact) -> Option<&Access> {
    if let Fact::Accessed(access @ Access { answer: Ok(()), .. }) = fact {
        Some(access)
    } else {
        None
    }
}

fn refusal(fact: &Fact) -> Option<Refusal> {
    if let Fact::Accessed(access) = fact { access.answer.err() } else { None }
}
