//! What happens in a cluster, as the log and the diagrams say it.

use super::driver::Event;
use super::fact::{Fact, Loss};
use super::protocol::{Envelope, Node, Protocol};
use kernel::{Said, Sign, Tone};

fn describe_message<P: Protocol>(protocol: &P, envelope: &Envelope<P>) -> String {
    let Envelope { from, to, message } = envelope;
    let message = protocol.name_message(message);
    format!("{} → {}: {message}", protocol.name(*from), protocol.name(*to))
}

/// A record in a sentence. Its name begins with the number that it is about: “1 commit”.
fn describe_record<P: Protocol>(protocol: &P, record: &P::Record) -> String {
    let name = protocol.name_record(record);
    match name.split_once(' ') {
        Some((number, what)) => format!("{} {number}: {what}", P::NUMBERED),
        None => name,
    }
}

/// A scheduled event in a few words.
pub(super) fn name_event<P: Protocol>(protocol: &P, event: &Event<P>) -> String {
    let name = |node: &Node| protocol.name(*node);
    match event {
        Event::Arrive(envelope) => describe_message(protocol, envelope),
        Event::Timer(node, timer) => format!("{}: {}", name(node), protocol.name_timer(timer)),
        Event::Disk(node) => format!("{}: record is on disk", name(node)),
        Event::Boot(node) => format!("{} starts", name(node)),
        Event::AutoRestart(node) => format!("{} restarts", name(node)),
        Event::AutoHeal(a, b) => format!("{} – {} is healed", name(a), name(b)),
        Event::Notice(node, crashed) => {
            format!("{} detects that {} has crashed", name(node), name(crashed))
        }
    }
}

/// The caption of a message's arrow, or of a node's mark.
pub(super) fn caption<P: Protocol>(protocol: &P, event: &Event<P>) -> String {
    match event {
        Event::Arrive(envelope) => protocol.name_message(&envelope.message),
        Event::Timer(_, timer) => protocol.name_timer(timer),
        Event::Disk(_) => "on disk".to_owned(),
        Event::Boot(_) => "starts".to_owned(),
        Event::AutoRestart(_) => "restarts".to_owned(),
        Event::AutoHeal(..) => "healed".to_owned(),
        Event::Notice(_, crashed) => format!("detects crash of {}", protocol.name(*crashed)),
    }
}

/// What a fact means to a space-time diagram.
pub(super) fn sign<P: Protocol>(protocol: &P, fact: &Fact<P>) -> Option<Sign> {
    match fact {
        Fact::Lost(envelope, _) => {
            let caption = protocol.name_message(&envelope.message);
            Some(Sign::Lost { from: envelope.from, to: envelope.to, caption })
        }
        Fact::Held(_) => Some(Sign::Held),
        Fact::Forced(node, _) => Some(Sign::Note(*node)),
        Fact::Protocol(node, news) if protocol.is_decision(news) => Some(Sign::Decision(*node)),
        Fact::Protocol(node, news) => protocol.say(*node, news).mark.then_some(Sign::Note(*node)),
        _ => None,
    }
}

/// A fact in plain words.
pub(super) fn say<P: Protocol>(protocol: &P, fact: &Fact<P>) -> Said {
    let name = |node: &Node| protocol.name(*node);
    let message = |envelope, what: &str| format!("{}{what}", describe_message(protocol, envelope));
    match fact {
        Fact::Sent(envelope) => Said::plain(message(envelope, " sent")),
        Fact::Arrived(envelope) => Said::plain(message(envelope, " arrived")),
        Fact::Lost(envelope, why) => {
            let why = match why {
                Loss::Cut => " lost in a partition",
                Loss::Down => " lost: the receiver is down",
                Loss::Sender => " lost: the sender is down",
                Loss::Chance => " lost on the way",
            };
            Said::mark(Tone::Lost, message(envelope, why))
        }
        Fact::Held(envelope) => {
            Said { tone: Tone::Wait, ..Said::plain(message(envelope, " has to wait")) }
        }
        Fact::TimerFired(node, timer) => Said {
            tone: Tone::Wait,
            ..Said::plain(format!("{}: {}", name(node), protocol.name_timer(timer)))
        },
        Fact::Wrote(node, record) => {
            let record = describe_record(protocol, record);
            Said::plain(format!("{} wrote “{record}”, not on disk yet", name(node)))
        }
        Fact::Forcing(node, record) => {
            let record = describe_record(protocol, record);
            Said::plain(format!("{} forces “{record}” to disk, and waits", name(node)))
        }
        Fact::Forced(node, record) => Said::plain(format!(
            "{} has “{}” on disk",
            name(node),
            describe_record(protocol, record)
        )),
        Fact::Crashed(node, records_lost) => {
            let lost = match records_lost {
                0 => String::new(),
                1 => " and lost one record that was not on disk".to_owned(),
                n => format!(" and lost {n} records that were not on disk"),
            };
            Said::mark(Tone::Lost, format!("{} crashed{lost}", name(node)))
        }
        Fact::Noticed(node, crashed) => Said {
            tone: Tone::Wait,
            ..Said::plain(format!("{} detected that {} has crashed", name(node), name(crashed)))
        },
        Fact::Restarted(node) => {
            Said::mark(Tone::Ok, format!("{} restarted and read its log", name(node)))
        }
        Fact::Paused(node) => Said::mark(Tone::Wait, format!("{} is paused", name(node))),
        Fact::Resumed(node) => Said::mark(Tone::Ok, format!("{} resumes", name(node))),
        Fact::Cut(from, to) => Said::mark(
            Tone::Lost,
            format!("{} → {} is partitioned: messages are lost", name(from), name(to)),
        ),
        Fact::Clogged(from, to) => Said::mark(
            Tone::Wait,
            format!("{} → {} is stalled: messages wait", name(from), name(to)),
        ),
        Fact::Healed(from, to) => {
            Said::mark(Tone::Ok, format!("{} → {} is healed", name(from), name(to)))
        }
        Fact::Restocked => {
            Said::mark(Tone::Ok, "The shop gets new dishes, and its riders come back")
        }
        Fact::Lasted(node, period, number, span) => {
            let (_, what) = protocol.name_period(*period);
            Said::plain(format!("{} {what} for {span}, {} {number}", name(node), P::NUMBERED))
        }
        Fact::Protocol(node, news) => protocol.say(*node, news),
    }
}
