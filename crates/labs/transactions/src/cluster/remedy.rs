//! User actions that end a wait, where the parameters have switched off the timer that would end it.
//!
//! A search leaves them out, because they can be repeated without end.

use super::Action;
use super::driver::{Cluster, Event};
use super::fact::Fact;
use super::port::Port;
use super::protocol::{Node, Protocol};
use super::state::{Power, State};
use kernel::Span;

/// When clients ask again. A server that has just restarted may have to learn the outcome before it can answer.
const RETRIES: [Span; 3] = [Span::ZERO, Span::secs(1), Span::secs(4)];

/// A user action that ends a wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Remedy {
    /// A server restarts, and the clients then retry.
    Recover(Node),
    /// The clients resend the requests that have no answer.
    Retry,
    /// What requests have used up is available again.
    Restock,
}

impl<P: Protocol> Cluster<P> {
    pub(super) fn allows(&self, state: &State<P>, remedy: Remedy) -> bool {
        match remedy {
            Remedy::Recover(node) => self.is_enabled(state, &Action::Restart(node)),
            Remedy::Retry => !self.protocol.retry_timers(state).is_empty(),
            Remedy::Restock => state.is_calm(),
        }
    }

    /// The repairs that a user may need now, and that a search leaves out.
    pub(super) fn remedies(&self, state: &State<P>, out: &mut Vec<Action<P>>) {
        let paused =
            (0..self.protocol.nodes()).filter(|node| state.server(*node).power == Power::Paused);
        out.extend(paused.map(Action::Resume));
        out.extend(self.protocol.remedies(state).into_iter().map(Action::Remedy));
    }

    pub(super) fn remedy(&self, state: &mut State<P>, remedy: Remedy, port: &mut impl Port<P>) {
        match remedy {
            Remedy::Recover(node) => {
                self.act(state, Action::Restart(node), port);
                self.remedy(state, Remedy::Retry, port);
            }
            Remedy::Retry => {
                for (node, timer) in self.protocol.retry_timers(state) {
                    let event = Event::Timer(node, timer);
                    port.cancel_where(&|other| *other == event);
                    for wait in RETRIES {
                        port.after(wait.into(), event.clone());
                    }
                }
            }
            Remedy::Restock => {
                port.tell(Fact::Restocked);
                for (node, timer) in self.protocol.restock_timers(state) {
                    port.after_once(Span::ZERO.into(), Event::Timer(node, timer));
                }
            }
        }
    }
}
