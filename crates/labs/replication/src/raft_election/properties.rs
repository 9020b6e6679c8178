//! What must hold, what must be seen, and what is measured.

use super::messages::Fact;
use super::model::{Failover, Server, State};
use kernel::{Edge, Fold, Law, Metric, Model};
use lab_kit::check::{never, seen};

pub const KEPT: &str = "The newest leader has every acknowledged write";
pub const ONE: &str = "No term has two leaders";
pub const SURVIVED: &str = "A new leader acknowledges a write";
pub const TWO: &str = "An old and a new leader lead at once";
pub const SPLIT: &str = "A term passes without a leader";
pub const DEPOSED: &str = "A running leader is replaced";
pub const DISCARDED: &str = "A server discards a write";

pub const LAWS: &[Law<Failover>] = &[
    Law::always_told(KEPT, |model: &Failover, state, facts| {
        never(model, facts, |it| matches!(it, Fact::Missing { .. }))
            .map_err(|why| model.reword(state, why.into()).into())
    }),
    Law::always_told(ONE, |model, _, facts| {
        never(model, facts, |it| matches!(it, Fact::Rival { .. }))
    }),
    Law::sometimes_told(SURVIVED, |_, state: &State, facts| {
        let is_new = |server: &u8| state.server(*server).term > 1;
        seen(
            facts
                .iter()
                .any(|it| matches!(it, Fact::Acknowledged { server, .. } if is_new(server))),
        )
    }),
    Law::sometimes(TWO, |_, state: &State, _| seen(state.which(Server::leads).count() > 1)),
    Law::sometimes(SPLIT, |_, state: &State, _| {
        seen(state.servers.iter().any(|it| it.term > state.reign() + 1))
    }),
    Law::sometimes_told(DEPOSED, |_, _, facts| {
        seen(facts.iter().any(|it| matches!(it, Fact::Deposed { .. })))
    }),
    Law::sometimes_told(DISCARDED, |_, _, facts| {
        seen(facts.iter().any(|it| matches!(it, Fact::Discarded { .. })))
    }),
];

pub const METRICS: &[Metric<Failover>] = &[
    Metric {
        key: "gap",
        label: "time without a leader",
        unit: "s",
        fold: Fold::Lasted(|fact| match fact {
            Fact::Vacant => Some(Edge::Begins),
            Fact::Elected { .. } => Some(Edge::Ends),
            _ => None,
        }),
    },
    Metric {
        key: "split",
        label: "failovers with a split vote",
        unit: "%",
        fold: Fold::Sample(|fact| match fact {
            Fact::Elected { terms, .. } => Some(100 * i64::from(*terms > 1)),
            _ => None,
        }),
    },
];
