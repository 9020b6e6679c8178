//! When services in doubt can only wait.

use super::COORDINATOR;
use crate::cluster::{Period, Power, Protocol, State};

/// A warning, if running services are in doubt and cannot reach the coordinator.
pub(crate) fn blocked<P: Protocol>(state: &State<P>) -> Option<String> {
    let is_up = |node| state.server(node).power == Power::Up;
    let reaches = |node| {
        is_up(COORDINATOR)
            && state.links.is_open(node, COORDINATOR)
            && state.links.is_open(COORDINATOR, node)
    };
    let doubts = state.lasting.0.iter().filter(|it| it.stretch == Period::InDoubt);
    let locks = match doubts.filter(|it| is_up(it.node) && !reaches(it.node)).count() {
        0 => return None,
        1 => "1 lock is".to_owned(),
        count => format!("{count} locks are"),
    };
    Some(format!("Blocked: {locks} held, and no participant in doubt knows the decision"))
}
