//! How a user ends a wait where customers never retry, and where dishes and riders never come back.

use super::{COORDINATOR, Number, OrderProtocol, Row, Service, Table};
use crate::cluster::{Node, Power, Remedy, State};
use std::ops::Range;

/// The remedies that a user may need now.
pub(crate) fn needed<P: OrderProtocol>(protocol: &P, state: &State<P>) -> Vec<Remedy> {
    let shop = protocol.shop();
    let retry = match state.server(COORDINATOR).power {
        _ if shop.patience_ms > 0 || unanswered(protocol, state).next().is_none() => None,
        Power::Down => Some(Remedy::Recover(COORDINATOR)),
        Power::Up => Some(Remedy::Retry),
        Power::Paused => None,
    };
    let lacks = |service, rows| is_used_up(protocol, state, service, rows);
    let has_run_out = lacks(Service::Delivery, 0..shop.riders)
        || (0..shop.dishes).any(|dish| lacks(Service::Inventory, dish..dish + 1));
    let restock = shop.back_ms == 0 && has_run_out && state.is_calm();
    retry.into_iter().chain(restock.then_some(Remedy::Restock)).collect()
}

/// Whether these rows are empty, and a restock would fill one of them.
pub(crate) fn is_used_up<P: OrderProtocol>(
    protocol: &P,
    state: &State<P>,
    service: Service,
    rows: Range<Row>,
) -> bool {
    P::table(state.disk(service.node())).is_some_and(|table| {
        rows.clone().all(|row| table.left[usize::from(row)] <= 0)
            && delivered(protocol, state, table).any(|(_, row)| rows.contains(&row))
    })
}

/// The orders without an answer.
pub(crate) fn unanswered<P: OrderProtocol>(
    protocol: &P,
    state: &State<P>,
) -> impl Iterator<Item = Number> {
    let customers = state.memory(protocol.shop().customers()).and_then(P::customers);
    customers.into_iter().flat_map(|it| &it.open).map(|order| order.number)
}

/// The services that a restock gives a unit back, each with the order that took it.
pub(crate) fn returns<P: OrderProtocol>(protocol: &P, state: &State<P>) -> Vec<(Node, Number)> {
    let tables =
        protocol.shop().services().filter_map(|node| Some((node, P::table(state.disk(node))?)));
    tables
        .flat_map(|(node, table)| {
            delivered(protocol, state, table).map(move |(number, _)| (node, number))
        })
        .collect()
}

/// The units that answered orders have taken. An open order keeps its units.
fn delivered<P: OrderProtocol>(
    protocol: &P,
    state: &State<P>,
    table: &Table,
) -> impl Iterator<Item = (Number, Row)> {
    table
        .out
        .iter()
        .copied()
        .filter(|(number, _)| unanswered(protocol, state).all(|open| open != *number))
}
