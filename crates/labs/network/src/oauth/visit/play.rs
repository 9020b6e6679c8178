//! The first two steps of *Play*: log in without state and PKCE, and let Mallory steal the code.

use super::{EXAMPLE, Latest, NAME_MAX, Page, Press, Visit, fits};
use crate::oauth::messages::Action;
use crate::oauth::params::{Client, Login};
use crate::oauth::policy::Refusal;
use crate::oauth::scopes::{Scope, Status};
use crate::oauth::state::State;
use kernel::{Machine, Tone};
use lab_kit::play::{
    AnyDriver, Extended, Extension, Field, Outcome, Play, Script, Typed, extended,
};

pub const PLAY: Play = Play {
    preset: "basic-login",
    script: Some("code-flow"),
    param: "client",
    by_hand_params: &["client", "pkce", "state"],
    driver: Some(AnyDriver::of::<Extended<Visit>>()),
    buttons: &["allow|exchange|read-contacts", "deny|read-mail"],
    fields: &[Field {
        label: "Your name",
        example: EXAMPLE,
        typed: Typed::Text,
        buttons: &[("Log in", log_in)],
    }],
    outcome,
    refusal,
    is_used: Some(is_logged_in),
    fault,
    tested: crate::oauth::story::TESTED,
    ..Play::NONE
};

fn log_in(name: &str) -> Result<String, String> {
    fits(name).then(|| Visit::write(&Press::LogIn(name.into()))).ok_or_else(|| {
        format!(
            "Type a name of 1 to {NAME_MAX} characters, other than that of the attacker Mallory."
        )
    })
}

fn is_logged_in(machine: &dyn Machine) -> bool {
    extended::<Visit>(machine).is_some_and(|(_, visit)| visit.page == Page::LoggedIn)
}

/// Takes a login as far as its code, and steals that.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<Login>(|_, _| Some(Action::Ambush));
    }
    script.settle()?;
    let Visit { name, page, .. } = extended::<Visit>(script.machine())?.1.clone();
    let typed = script.typed().map(str::trim).filter(|typed| *typed != &*name);
    let presses = [Press::LogIn(typed.map_or(name, Into::into)), Press::Allow, Press::Steal];
    let (done, label) = match page {
        Page::Consent if typed.is_none() => (1, "Allow, then steal the code"),
        Page::Code if typed.is_none() => (2, "Steal the code from the URL"),
        Page::Home => (0, "Steal the code of a login"),
        _ => (0, "Steal a new login’s code"),
    };
    for press in &presses[done..] {
        script.settle()?;
        script.act(&Visit::write(press))?;
    }
    Some(label.to_owned())
}

/// The page in the browser lacks the button for this action.
fn refusal(machine: &dyn Machine, _: &str) -> Option<String> {
    let why = match extended::<Visit>(machine)?.1.page {
        Page::Consent => "Accounts waits for your consent. Press “Allow” or “Deny”.",
        Page::Code => "Photos has a one-time code, but no token yet. Press “Exchange the code”.",
        Page::ToAccounts | Page::ToPhotos | Page::Exchanging => "The login is still under way.",
        _ => "No login is under way. Press “Log in”.",
    };
    Some(why.to_owned())
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let (frame, visit) = extended::<Visit>(machine)?;
    of_visit(visit, frame.model, frame.state)
}

pub(super) fn of_visit(visit: &Visit, lab: &Login, state: &State) -> Option<Outcome> {
    let (name, scopes) = (&*visit.name, visit.scopes.words());
    let pending = |text: String| Some(Outcome::pending(&text));
    let (tone, text) = match (visit.latest, visit.page) {
        (Some(Latest::Stolen(Some(answer))), _) if !state.is_attacking => {
            let (tone, text) = of_theft(name, lab, answer.err());
            match state.record.0.counts.attacks {
                attempt @ 2.. => (tone, format!("{text} That was her attempt {attempt}.")),
                _ => (tone, text),
            }
        }
        (Some(Latest::Stolen(_)), _) => {
            return pending(format!("Mallory reads {name}’s code in the URL, and tries it."));
        }
        (Some(Latest::Called(scope, status)), _) => of_call(name, scope, status),
        (Some(Latest::Ticked), _) => {
            (Tone::Wait, format!("If {name} presses “Allow”, Photos gets a token for {scopes}."))
        }
        (None, Page::Home) => return None,
        (None, Page::ToAccounts) => {
            return pending(format!("Photos redirects {name} to Accounts."));
        }
        (None, Page::ToPhotos) => return pending(format!("Accounts redirects {name} to Photos.")),
        (None, Page::Exchanging) => {
            return pending(format!("Photos sends {name}’s code to Accounts."));
        }
        (None, Page::Consent) => (
            Tone::Wait,
            format!(
                "Photos sent {name} to Accounts, so only Accounts sees the password. Tick what Photos may read, \
                 and press “Allow”."
            ),
        ),
        (None, Page::Code) => (
            Tone::Wait,
            format!(
                "Accounts sent {name} back to Photos, with a one-time code in the URL. Photos must exchange that \
                 code for a token."
            ),
        ),
        (None, Page::LoggedIn) => (
            Tone::Ok,
            format!(
                "Photos has logged {name} in without seeing the password. Its token is for {scopes}. Try to read \
                 contacts and mail."
            ),
        ),
        (None, Page::Denied) => (
            Tone::Plain,
            format!("Photos gets no code and no token, because {name} denied the consent."),
        ),
        (None, Page::Failed(why)) => {
            (Tone::Lost, format!("The login of {name} failed: {}.", why.words()))
        }
    };
    Some(Outcome::new(tone, &text))
}

fn of_call(name: &str, scope: Scope, status: Status) -> (Tone, String) {
    let (data, scope, code) = (scope.data(), scope.name(), status.words());
    match status {
        Status::Ok => (
            Tone::Ok,
            format!("Photos read {name}’s {data}: {code}. Its token has the scope {scope}."),
        ),
        Status::Forbidden => (
            Tone::Lock,
            format!(
                "Photos cannot read {name}’s {data}: {code}. Its token lacks the scope {scope}, because {name} did \
                 not allow it."
            ),
        ),
        Status::Unauthorized => (
            Tone::Lock,
            format!("Photos cannot read your {data}: {code}. It has no token, so log in first."),
        ),
    }
}

fn of_theft(name: &str, lab: &Login, refusal: Option<Refusal>) -> (Tone, String) {
    let (tone, result) = match (refusal, lab.client) {
        (Some(Refusal::Verifier), _) => (
            Tone::Ok,
            "but Accounts refused it. PKCE binds the code to a secret of that one login, the verifier, which she lacks"
                .into(),
        ),
        (Some(why), _) => (Tone::Ok, ["but Accounts refused it: ", why.words()].concat()),
        (None, Client::Public) => (
            Tone::Lost,
            "and exchanged it for a token. Accounts asked her for nothing but the code".into(),
        ),
        (None, Client::Confidential) => {
            let how = match lab.state {
                true => "She brought it to Photos with the valid state of her own login",
                false => "She brought it to Photos first, and Photos exchanged it for a token",
            };
            (Tone::Lost, format!("and is logged in as {name}. {how}"))
        }
    };
    (tone, format!("The attacker Mallory stole {name}’s code, {result}."))
}
