//! The metrics, and what of the protocol they count.

use super::journal::Record;
use super::protocol::{Message, ProtocolFact};
use super::rules::TwoPhase;
use crate::cluster::Cluster;
use crate::shop::metrics::{common, in_doubt};
use crate::shop::{CustomerFact, OrderProtocol};
use kernel::Metric;

pub(super) const METRICS: &[Metric<Cluster<TwoPhase>>] = &{
    let [rate, committed, aborted, messages, of_protocol, forced, written, locked] = common();
    [rate, committed, aborted, messages, of_protocol, forced, written, locked, in_doubt()]
};

impl OrderProtocol for TwoPhase {
    crate::shop::common_state!();

    fn served(news: &ProtocolFact) -> Option<CustomerFact> {
        match news {
            ProtocolFact::Customers(fact) => Some(*fact),
            _ => None,
        }
    }

    /// What Mohan and Lindsay count: prepare, vote, decision and acknowledgement. Inquiries count too.
    fn is_of_protocol(message: &Message) -> bool {
        !matches!(
            message,
            Message::Asks(_) | Message::Answer(..) | Message::Work(..) | Message::Worked(..)
        )
    }

    fn is_of_order(record: &Record) -> bool {
        !matches!(record, Record::Back(_))
    }
}
