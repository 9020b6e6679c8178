//! The user's own login. It runs by the rules of the code flow, and stops at the consent and at the code.
//!
//! The user takes Alice's part. Mallory appears only when the user lets her steal the code.

mod play;
#[cfg(test)]
mod tests;
#[cfg(feature = "view")]
mod view;

pub(super) use play::PLAY;

use super::fact::{Fact, Logged, as_user};
use super::messages::Person::{Alice, Mallory};
use super::messages::{Event, Message, Outcome};
use super::params::{Leak, Login, Method};
use super::policy::Refusal;
use super::scopes::{Scope, Scopes, Status};
use super::state::State;
use super::step::Step;
use kernel::{Cx, Model, Span};
use lab_kit::play::Extension;
use std::rc::Rc;

const EXAMPLE: &str = "alice";
/// A name has at most so many characters.
const NAME_MAX: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Visit {
    name: Rc<str>,
    page: Page,
    /// What is ticked on the consent page.
    scopes: Scopes,
    /// The arrival that waits for the user's next press.
    held: Option<Event>,
    /// What has happened since the page appeared.
    latest: Option<Latest>,
    has_thief: bool,
}

/// What the user's browser shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Page {
    Home,
    ToAccounts,
    Consent,
    ToPhotos,
    Code,
    Exchanging,
    LoggedIn,
    Denied,
    Failed(Refusal),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Latest {
    Ticked,
    Called(Scope, Status),
    /// With the answer of Accounts to the stolen code, once it has one.
    Stolen(Option<Outcome>),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Press {
    LogIn(Rc<str>),
    Tick(Scope),
    Allow,
    Deny,
    Exchange,
    Read(Scope),
    Steal,
}

/// The presses that have a button without a field.
const BUTTONS: [Press; 6] = [
    Press::Allow,
    Press::Deny,
    Press::Exchange,
    Press::Read(Scope::Contacts),
    Press::Read(Scope::Mail),
    Press::Steal,
];

fn fits(name: &str) -> bool {
    (1..=NAME_MAX).contains(&name.chars().count()) && !name.eq_ignore_ascii_case(Mallory.name())
}

impl Default for Visit {
    fn default() -> Visit {
        Visit {
            name: EXAMPLE.into(),
            page: Page::Home,
            scopes: Scopes([true, false]),
            held: None,
            latest: None,
            has_thief: false,
        }
    }
}

impl Visit {
    /// The scopes of the token that Photos has.
    fn token(&self) -> Option<Scopes> {
        (self.page == Page::LoggedIn).then_some(self.scopes)
    }

    fn go_on(&mut self, page: Page, step: &mut Step<'_, '_>) {
        (self.page, self.latest) = (page, None);
        if let Some(Event::Arrive { cause, message }) = self.held.take() {
            step.receive_in_flow(cause, message);
        }
    }
}

impl Extension for Visit {
    type Lab = Login;
    type Action = Press;

    fn build(params: &[i64]) -> Result<Login, String> {
        Ok(Login { login: Method::CodeFlow, leak: Leak::Nothing, ..Login::read(params) })
    }

    fn start(_: &Login) -> (State, Vec<(Span, Event)>) {
        (State::default(), Vec::new())
    }

    fn keeps(_: &<Login as Model>::Action) -> bool {
        false
    }

    fn actions(&self, lab: &Login, state: &State, out: &mut Vec<Press>) {
        out.extend(BUTTONS.into_iter().filter(|press| self.accepts(lab, state, press)));
    }

    fn accepts(&self, _: &Login, state: &State, press: &Press) -> bool {
        match press {
            Press::LogIn(name) => fits(name),
            Press::Tick(_) | Press::Allow | Press::Deny => self.page == Page::Consent,
            Press::Exchange | Press::Steal => self.page == Page::Code && !state.is_attacking,
            Press::Read(_) => {
                matches!(self.page, Page::Home | Page::LoggedIn | Page::Denied | Page::Failed(_))
            }
        }
    }

    fn on_action(&mut self, lab: &Login, state: &mut State, press: Press, cx: &mut Cx<'_, Login>) {
        let mut step = Step { lab, state, cx };
        match press {
            Press::LogIn(name) => {
                step.cx.cancel_where(|_| true);
                *step.state = State::default();
                step.state.record.0.user = Some(name.clone());
                *self = Visit { name, page: Page::ToAccounts, ..Visit::default() };
                step.tell(Fact::Began);
                step.begin_flow();
            }
            Press::Tick(scope) => {
                self.scopes.0[scope as usize] ^= true;
                self.latest = Some(Latest::Ticked);
            }
            Press::Allow => {
                step.tell(Fact::Consented(Some(self.scopes)));
                self.go_on(Page::ToPhotos, &mut step);
            }
            Press::Deny => {
                step.tell(Fact::Consented(None));
                (self.page, self.held, self.latest) = (Page::Denied, None, None);
            }
            Press::Exchange => self.go_on(Page::Exchanging, &mut step),
            Press::Read(scope) => {
                let status = scope.check(self.token());
                step.tell(Fact::Called(scope, status));
                self.latest = Some(Latest::Called(scope, status));
            }
            Press::Steal => {
                let Some(Event::Arrive { message: Message::Callback { response, .. }, .. }) =
                    self.held
                else {
                    return;
                };
                (self.latest, self.has_thief) = (Some(Latest::Stolen(None)), true);
                step.state.is_lurking = true;
                step.leak_response(response);
            }
        }
    }

    fn on_event(&mut self, lab: &Login, state: &mut State, event: Event, cx: &mut Cx<'_, Login>) {
        let Event::Arrive { cause, message } = event else { return };
        let page = match message {
            Message::Authorize { user: Alice, .. } => Page::Consent,
            Message::Callback { browser: Alice, .. } => Page::Code,
            _ => return Step { lab, state, cx }.receive_in_flow(cause, message),
        };
        (self.page, self.held) = (page, Some(event));
    }

    fn observe(&mut self, _: &Login, _: &State, logged: &Logged) {
        match logged.fact {
            Fact::CodeChecked { outcome, .. } if self.page == Page::Code => {
                self.latest = Some(Latest::Stolen(Some(outcome)));
            }
            Fact::Shown { browser: Alice, outcome, .. } => {
                self.page = outcome.map_or_else(Page::Failed, |_| Page::LoggedIn);
            }
            _ => {}
        }
    }

    fn reword(&self, _: &State, text: String) -> String {
        as_user(&text, &self.name)
    }

    fn name(press: &Press) -> String {
        match press {
            Press::LogIn(name) => ["Log in as ", name].concat(),
            Press::Tick(scope) => ["Tick or clear ", scope.name()].concat(),
            Press::Allow => "Allow".into(),
            Press::Deny => "Deny".into(),
            Press::Exchange => "Exchange the code".into(),
            Press::Read(scope) => ["Read ", scope.data()].concat(),
            Press::Steal => "Steal the code from the URL".into(),
        }
    }

    fn write(press: &Press) -> String {
        match press {
            Press::LogIn(name) => ["log-in:", name],
            Press::Tick(scope) => ["tick-", scope.data()],
            Press::Allow => ["allow", ""],
            Press::Deny => ["deny", ""],
            Press::Exchange => ["exchange", ""],
            Press::Read(scope) => ["read-", scope.data()],
            Press::Steal => ["steal-code", ""],
        }
        .concat()
    }

    fn read(text: &str) -> Option<Press> {
        let mut plain = BUTTONS.into_iter().chain(Scope::ALL.map(Press::Tick));
        let login = text.strip_prefix("log-in:").map(|name| Press::LogIn(name.into()));
        login.or_else(|| plain.find(|press| Visit::write(press) == text))
    }

    fn summary(&self, lab: &Login, state: &State) -> String {
        play::of_visit(self, lab, state).map_or_else(
            || "Your browser shows the site Photos. Your account is at the site Accounts.".into(),
            |outcome| outcome.text,
        )
    }

    #[cfg(feature = "view")]
    fn stage(&self, frame: &kernel::Frame<'_, Login>, scene: &lab_kit::view::Scene) -> yew::Html {
        view::picture(self, frame, scene)
    }
}
