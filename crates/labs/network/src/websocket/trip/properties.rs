//! Those properties of the lab that a message of the server can put to the test.

use super::{Fact, Trip, Trips};
use crate::websocket::properties::{EVENTS, LONG_POLLING, NOTHING, POLLING, RESUMED, SOCKET};
use crate::websocket::transport::Transport;
use kernel::{Holds, Law};

pub(super) const LAWS: &[Law<Trips>] = &[
    Law::always_told(POLLING, |lab, _, facts| misses_nothing(lab, &[Transport::Polling], facts)),
    Law::always_told(LONG_POLLING, |lab, _, facts| {
        misses_nothing(lab, &[Transport::LongPolling], facts)
    }),
    Law::always_told(EVENTS, |lab, _, facts| misses_nothing(lab, &[Transport::Events], facts)),
    Law::always_told(SOCKET, |lab, _, facts| misses_nothing(lab, &[Transport::Socket], facts)),
    Law::always_told(NOTHING, |lab, _, facts| misses_nothing(lab, &Transport::ALL, facts)),
    Law::sometimes_told(RESUMED, |_, _, facts| {
        let is_seen = facts.iter().any(|fact| matches!(fact, Fact::Arrived { was_cut: true, .. }));
        if is_seen { Ok(()) } else { Err("not yet".into()) }
    }),
];

fn misses_nothing(lab: &Trips, transports: &[Transport], facts: &[Fact]) -> Holds {
    let is_judged = |it| transports.contains(&it) && lab.transports.ways().any(|way| way == it);
    facts.iter().try_for_each(|fact| match fact {
        Fact::Lost(transport, text) if is_judged(*transport) => {
            Err(format!("“{text}” was lost by {}", transport.name()).into())
        }
        _ => Ok(()),
    })
}

/// A transport's property is at risk from the break of a connection with the message in it until the page is back.
pub(super) fn warning(Trip { text, record, progress, .. }: &Trip, law: &str) -> Option<String> {
    let place = [POLLING, LONG_POLLING, EVENTS, SOCKET].iter().position(|it| *it == law)?;
    let is_open = progress.0.is_cut && !progress.0.has_ended[place];
    (is_open && record.of(Transport::ALL[place]).was_cut())
        .then(|| format!("The connection broke with “{text}” in it"))
}
