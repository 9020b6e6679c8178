//! The metrics: those that all labs of atomic commit have, and what sagas give up.

use super::journal::Record;
use super::protocol::{Message, ProtocolFact};
use super::rules::Sagas;
use crate::cluster::{Cluster, Fact, Period};
use crate::shop::metrics::{common, lasted, metric};
use crate::shop::{CustomerFact, OrderProtocol};
use kernel::{Fold, Metric, Span};

pub(super) const METRICS: &[Metric<Cluster<Sagas>>] = &{
    let [rate, committed, aborted, messages, of_protocol, forced, written, locked] = common();
    let half_done =
        metric("half_done", "time half done of ended orders", "s", Fold::Spans(half_done));
    let anomalies = metric(
        "anomalies",
        "dishes and riders gone, then back",
        "",
        Fold::Count(|fact| put_back(fact).map_or(0, |_| 1)),
    );
    let misled = metric(
        "misled",
        "orders refused for lack of them",
        "",
        Fold::Count(|fact| put_back(fact).map_or(0, u64::from)),
    );
    [
        rate,
        committed,
        aborted,
        messages,
        of_protocol,
        forced,
        written,
        locked,
        half_done,
        anomalies,
        misled,
    ]
};

impl OrderProtocol for Sagas {
    crate::shop::common_state!();

    fn served(news: &ProtocolFact) -> Option<CustomerFact> {
        match news {
            ProtocolFact::Customers(served) => Some(*served),
            _ => None,
        }
    }

    /// All messages between servers.
    fn is_of_protocol(message: &Message) -> bool {
        !matches!(message, Message::Asks(_) | Message::Answer(..))
    }

    fn is_of_order(record: &Record) -> bool {
        !matches!(record, Record::Back(_))
    }

    fn anomalies(news: &ProtocolFact) -> u64 {
        u64::from(matches!(news, ProtocolFact::PutBack { .. }))
    }
}

fn half_done(fact: &Fact<Sagas>) -> Option<Span> {
    lasted(fact, &[Period::HalfDone])
}

/// If something was taken and put back: how many orders were refused meanwhile for lack of it.
fn put_back(fact: &Fact<Sagas>) -> Option<u8> {
    match fact {
        Fact::Protocol(_, ProtocolFact::PutBack { misled, .. }) => Some(*misled),
        _ => None,
    }
}
