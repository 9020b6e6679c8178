//! The first two steps of *Play*: buy a seat, and pause its buyer until the seat is sold twice.

use super::{A, B, End, Order, Plot, SEATS, Sale, read_seat};
use crate::distributed_locks::messages::{Action, Who};
use crate::distributed_locks::model::State;
use crate::distributed_locks::rules::{Lock, OneSeat};
use kernel::{Machine, Tone};
use lab_kit::play::{
    AnyDriver, Extended, Extension, Field, Outcome, Play, Script, Typed, extended,
};

pub const PLAY: Play = Play {
    preset: "buy",
    script: Some("checked"),
    param: "pause",
    by_hand_params: &["pause", "guard", "lock", "lifetime", "payment", "servers"],
    driver: Some(AnyDriver::of::<Extended<Sale>>()),
    fields: &[Field {
        label: "Seat",
        example: "7",
        typed: Typed::Number,
        buttons: &[
            ("A buys", |seat| order(Plot::Alone(A), seat)),
            ("B buys", |seat| order(Plot::Alone(B), seat)),
            ("Both", |seat| order(Plot::Race, seat)),
        ],
    }],
    outcome,
    refusal,
    fault,
    tested: crate::distributed_locks::story::TESTED,
    ..Play::NONE
};

fn order(plot: Plot, seat: &str) -> Result<String, String> {
    let seat = read_seat(seat).ok_or_else(|| format!("Type a seat number from 1 to {SEATS}."))?;
    Ok(Sale::write(&Order { plot, seat }))
}

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<OneSeat>(|_, state| {
            (state.sold(1) < state.seats.len()).then_some(Action::Stall)
        });
    }
    script.settle()?;
    let (frame, sale) = extended::<Sale>(script.machine())?;
    let is_free = |seat: &u8| frame.state.seats[usize::from(*seat) - 1].owners.is_empty();
    let typed = script.typed().and_then(|text| read_seat(text.trim())).filter(is_free);
    let order = Order { plot: Plot::Pause, seat: typed.or_else(|| sale.free_seat(frame.state))? };
    script.act(&Sale::write(&order))?;
    Some(Sale::name(&order))
}

fn refusal(machine: &dyn Machine, _: &str) -> Option<String> {
    let (frame, sale) = extended::<Sale>(machine)?;
    let why = "One sale runs at a time. Wait until the buyers have finished.";
    (!sale.is_over(frame.state)).then(|| why.to_owned())
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let (frame, sale) = extended::<Sale>(machine)?;
    let order = sale.order?;
    let outcome = if sale.is_over(frame.state) {
        let (tone, mut text) = result(frame.model, frame.state, sale, order);
        if sale.free_seat(frame.state).is_none() {
            text += &format!(" All {SEATS} seats are sold. Press “Start again” for new seats.");
        }
        Outcome::new(tone, &text)
    } else {
        Outcome::pending(&match order.plot {
            Plot::Alone(who) => format!("Buyer {who:?} wants seat {}.", order.seat),
            _ => format!("Buyer A wants seat {}, and then B does.", order.seat),
        })
    };
    Some(outcome.marking(order.seat.to_string()))
}

fn result(model: &OneSeat, state: &State, sale: &Sale, order: Order) -> (Tone, String) {
    let (seat, first, ttl) = (order.seat, order.first(), model.lifetime);
    let who = |end: End| [A, B].into_iter().find(|who| sale.ends[usize::from(who.0)] == Some(end));
    let Some(owner) = who(End::Sold) else {
        let owners = state.seats[usize::from(seat) - 1].owners.iter();
        let owners = Vec::from_iter(owners.map(|it| format!("{:?}", Who(*it)))).join(" and ");
        return (
            Tone::Wait,
            match who(End::Taken) {
                Some(who) => format!(
                    "Seat {seat} is already sold to {owners}. Buyer {who:?} read that in the database, and paid nothing."
                ),
                None => format!("Seat {seat} was not sold: no buyer got the lock in time."),
            },
        );
    };
    let cause = match model.lock {
        Lock::None => "No lock kept the buyers apart".to_owned(),
        Lock::Redlock if order.plot == Plot::Pause => {
            format!(
                "A paused for {} s, its lock expired on all {} servers",
                model.pause, model.servers
            )
        }
        _ if order.plot == Plot::Pause => {
            format!("A paused for {} s, its lock expired after {ttl} s", model.pause)
        }
        _ => "The lock of A expired".to_owned(),
    };
    if who(End::Resold).is_some() {
        let check = if model.has_tokens() { " Their tokens arrived in order." } else { "" };
        return (
            Tone::Lost,
            format!(
                "Seat {seat} is sold twice. {cause}, and B paid too. The database accepted both writes.{check}"
            ),
        );
    }
    if let Some(late) = who(End::Rejected) {
        let why =
            if model.has_tokens() { "its fencing token was too old" } else { "the seat was taken" };
        let cause = if model.lock == Lock::None {
            "Both buyers paid"
        } else {
            "The lock of A expired and both paid"
        };
        return (
            Tone::Ok,
            format!(
                "Seat {seat} is sold once, to {owner:?}. {cause}, but the database rejected the write of {late:?}: {why}."
            ),
        );
    }
    let story = match (order.plot, model.lock) {
        (Plot::Crash, Lock::None) => "Buyer A crashed while it paid, and held no lock".to_owned(),
        (Plot::Crash, Lock::Row) => "Buyer A crashed while it paid, and its row lock ended with its connection".to_owned(),
        (Plot::Crash, _) => format!("Buyer A crashed while it paid. Its lock expired after the TTL of {ttl} s, so the seat was not blocked for ever"),
        (Plot::Pause, _) if sale.has_queued => "A row lock does not expire, so B waited for the whole pause of A, and then read that the seat is taken".to_owned(),
        _ if sale.has_queued => "Buyer B waited for the row lock of A, and then read that the seat is taken".to_owned(),
        (Plot::Pause, _) if who(End::Refused).is_some() => format!("Buyer A paused for {} s, but still held the lock when B asked for it, so B was refused", model.pause),
        _ if who(End::Refused).is_some() => "Buyer A held the lock when B asked for it, so B was refused and paid nothing".to_owned(),
        (Plot::Race | Plot::Pause, _) => "The other buyer read that the seat is taken".to_owned(),
        (_, Lock::None) => format!("Buyer {first:?} read that the seat is free, and paid without a lock"),
        _ if sale.has_expired => format!("The lock expired after {ttl} s, before the sale was over, but no other buyer came"),
        _ => format!("Buyer {first:?} took the lock, read that the seat is free, paid, and released the lock"),
    };
    (Tone::Ok, format!("Seat {seat} is sold to {owner:?}. {story}."))
}
