//! The state of the three examples, and the laws about it. Laws read what the application got, and what was
//! seen on the wire.

use super::alternating_bit::AlternatingBit;
use super::call::Call;
use super::messages::Fact;
use super::packet::{Packet, Protocol};
use super::params::{Example, Transport};
use super::reader::Reader;
use super::transfer::Transfer;
use kernel::{Holds, Law};
use lab_kit::check::seen;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum State {
    Transfer(Box<Transfer>),
    AlternatingBit(AlternatingBit),
    Call(Call),
}

pub const ORDER: &str = "TCP delivers in order, without a hole";
pub const UDP_ORDER: &str = "UDP delivers in order, without a hole";
pub const ONCE: &str = "Each value is delivered once, in order";
pub const ARRIVES: &str = "In the end, TCP has delivered all data";
pub const UDP_ARRIVES: &str = "In the end, UDP has delivered all data";
pub const CAN_FINISH: &str = "TCP can always finish the transfer";
pub const ROOM: &str = "The client sends only what the buffer can hold";
pub const AGREE: &str = "The server opens only what the client asked for";
pub const CONNECT: &str = "In the end, the browsers are connected";
pub const BLOCKED: &str = "A packet waits behind a hole";
pub const TIMED_OUT: &str = "Data is resent after a timeout";
pub const RESET: &str = "An old SYN is reset";
pub const DIRECT: &str = "The browsers connect without a relay";
pub const DUPLICATE: &str = "A duplicate is ignored";

pub const LAWS: &[Law<Transport>] = &[
    Law::always(ORDER, |lab, state, _| in_order(judged(lab, state, Protocol::Tcp))),
    Law::at_rest(ARRIVES, |lab, state, _| all_read(lab, state, Protocol::Tcp)),
    Law::recoverable(CAN_FINISH, |lab, state, _| all_read(lab, state, Protocol::Tcp)),
    Law::always(UDP_ORDER, |lab, state, _| in_order(judged(lab, state, Protocol::Udp))),
    Law::at_rest(UDP_ARRIVES, |lab, state, _| all_read(lab, state, Protocol::Udp)),
    Law::always(ONCE, |_, state, _| match state {
        State::AlternatingBit(protocol) if protocol.is_wrong => {
            Err("a value was skipped, or delivered twice".into())
        }
        _ => Ok(()),
    }),
    Law::always_told(ROOM, within_room),
    Law::always_told(AGREE, was_asked_for),
    Law::at_rest(CONNECT, |_, state, _| match state {
        State::Call(call) if call.talked < 2 => {
            Err("both routers drop the other side’s packets".into())
        }
        _ => Ok(()),
    }),
    Law::sometimes_told(BLOCKED, |_, _, facts| {
        told(facts, |it| matches!(it, Fact::Blocked { .. }))
    }),
    Law::sometimes_told(TIMED_OUT, |_, _, facts| {
        told(facts, |it| matches!(it, Fact::TimedOut { has_data: true, .. }))
    }),
    Law::sometimes_told(RESET, |_, _, facts| told(facts, |it| *it == Fact::WasReset)),
    Law::sometimes_told(DIRECT, |_, _, facts| {
        told(facts, |it| *it == Fact::Connected { is_direct: true })
    }),
    Law::sometimes_told(DUPLICATE, |_, _, facts| {
        told(facts, |it| {
            matches!(it, Fact::Repeated { .. } | Fact::Ignored { packet: Packet::Data { .. }, .. })
        })
    }),
];

pub fn concerns(lab: &Transport, law: &str) -> bool {
    match law {
        ONCE => lab.example == Example::AlternatingBit,
        UDP_ORDER | UDP_ARRIVES => lab.has_udp() && !lab.has_tcp(),
        CONNECT | DIRECT => lab.example == Example::Call,
        DUPLICATE => lab.has_tcp() || lab.example == Example::AlternatingBit,
        _ => lab.has_tcp(),
    }
}

/// What is wrong with UDP while the laws judge TCP.
pub fn warning(lab: &Transport, state: &State, law: &str) -> Option<String> {
    let State::Transfer(transfer) = state else { return None };
    let (expected, got) = transfer.readers[Protocol::Udp as usize].misread?;
    (law == ORDER && lab.has_tcp())
        .then(|| format!("But UDP delivered packet {got} in the place of packet {expected}"))
}

fn told(facts: &[Fact], is_it: fn(&Fact) -> bool) -> Holds {
    seen(facts.iter().any(is_it))
}

/// The reader of a protocol, unless that protocol does not run, or only runs for comparison.
fn judged<'a>(lab: &Transport, state: &'a State, protocol: Protocol) -> Option<&'a Reader> {
    let State::Transfer(transfer) = state else { return None };
    (lab.has_tcp() == (protocol == Protocol::Tcp)).then(|| transfer.judged(lab))
}

fn in_order(reader: Option<&Reader>) -> Holds {
    let Some((expected, got)) = reader.and_then(|reader| reader.misread) else { return Ok(()) };
    Err(format!("the application read packet {got} in the place of packet {expected}").into())
}

fn all_read(lab: &Transport, state: &State, protocol: Protocol) -> Holds {
    let parts = match state {
        // Each text of the user's has a length of its own.
        State::Transfer(transfer) if lab.by_hand => transfer.written,
        _ => lab.packets,
    };
    match judged(lab, state, protocol).is_none_or(|reader| reader.has_all(parts)) {
        true => Ok(()),
        false => Err("a packet is missing, and the client will not send it again".into()),
    }
}

fn was_asked_for(_: &Transport, state: &State, facts: &[Fact]) -> Holds {
    let State::Transfer(transfer) = state else { return Ok(()) };
    let asked = transfer.asked.map(Packet::Syn);
    match facts.iter().any(|fact| matches!(fact, Fact::ServerOpened { syn } if Some(*syn) != asked))
    {
        true => {
            Err("the server has opened a connection for a SYN that this client never sent".into())
        }
        false => Ok(()),
    }
}

fn within_room(lab: &Transport, state: &State, facts: &[Fact]) -> Holds {
    let State::Transfer(transfer) = state else { return Ok(()) };
    let last = transfer.readers[Protocol::Tcp as usize].count + lab.window;
    for fact in facts {
        if let Fact::Sent { packet: Packet::Data { part, .. }, .. } = fact
            && *part > last
        {
            return Err(format!(
                "the client sent packet {part}, but the receive window ends at packet {last}"
            )
            .into());
        }
    }
    Ok(())
}
