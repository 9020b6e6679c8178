//! A protocol that runs the shop's orders, so that it can be compared with others.

use super::{CustomerFact, Customers, PlaceOrder, Shop, Table};
use crate::cluster::{Fact, Protocol};

/// A protocol that runs the shop's orders.
pub trait OrderProtocol: Protocol<Command = PlaceOrder> {
    /// Its shop.
    fn shop(&self) -> &Shop;
    /// The customers' state in a node's memory, if it is theirs.
    fn customers(memory: &Self::Memory) -> Option<&Customers>;
    /// The stock on a disk, if it is a service's.
    fn table(disk: &Self::Disk) -> Option<&Table>;
    /// The customers' fact in a protocol's fact, if it is one.
    fn served(news: &Self::ProtocolFact) -> Option<CustomerFact>;
    /// Whether a message belongs to the commit protocol, and not to placing the order or to the work.
    fn is_of_protocol(message: &Self::Message) -> bool;
    /// Whether a record belongs to an order, and not to the restocking after it.
    fn is_of_order(record: &Self::Record) -> bool;
    /// The isolation anomalies in a fact: a unit was seen as taken, and then was put back.
    fn anomalies(_: &Self::ProtocolFact) -> u64 {
        0
    }
}

/// The customers' fact in a cluster's fact, if it is one.
pub fn served<P: OrderProtocol>(fact: &Fact<P>) -> Option<CustomerFact> {
    match fact {
        Fact::Protocol(_, news) => P::served(news),
        _ => None,
    }
}
