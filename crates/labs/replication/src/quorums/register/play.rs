//! The first two steps of *Play*: put and get x, and let a replica miss a put, so that a read is stale.

use super::words::names;
use super::{End, Order, Register, Request, Session, VALUE_MAX};
use crate::quorums::messages::Fact;
use crate::quorums::model::ReplicatedStore;
use kernel::{Machine, Model, Tone};
use lab_kit::play::{AnyDriver, Field, Outcome, Play, Script, Typed, facts, frame};

pub const PLAY: Play = Play {
    preset: "put-get-one",
    script: Some("quorums"),
    param: "r",
    by_hand_params: &["r", "w", "n", "repair"],
    driver: Some(AnyDriver::of::<Register>()),
    buttons: &["get"],
    fields: &[Field {
        label: "Value of x",
        example: "5",
        typed: Typed::Number,
        buttons: &[("Put x", put)],
    }],
    outcome,
    refusal,
    fault,
    repair: "restart |heal ",
    tested: crate::quorums::story::TESTED,
    ..Play::NONE
};

fn put(text: &str) -> Result<String, String> {
    match text.parse() {
        Ok(value @ 0..=VALUE_MAX) => Ok(format!("put {value}")),
        _ => Err(format!("Type a whole number from 0 to {VALUE_MAX}.")),
    }
}

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<ReplicatedStore>(|lab, state| lab.split(state));
    }
    script.settle()?;
    let frame = script.frame::<Register>()?;
    let (register, session) = (frame.model, frame.state);
    let (running, needed) = (register.running(&session.store), usize::from(register.0.w));
    // A put that the client refuses reaches no replica.
    session.store.next_letter().filter(|_| running.len() >= needed)?;
    let last = session.values.last();
    let typed =
        script.typed().and_then(|text| text.trim().parse().ok()).filter(|it| last != Some(it));
    let value = typed.unwrap_or_else(|| session.next_value());
    let victim = running.last()?;
    // Where the put needs every replica, it times out, and no get follows.
    let then = if running.len() > needed { ", then get x" } else { "" };
    let action = register.write_action(&Order::MissOne(value));
    script.act(&action)?;
    Some(format!("Let {victim} miss x = {value}{then}"))
}

fn refusal(machine: &dyn Machine, _: &str) -> Option<String> {
    frame::<Register>(machine)?.state.store.request.as_ref()?;
    Some(
        "The client sends one request at a time. Wait until the open request has ended.".to_owned(),
    )
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Register>(machine)?;
    let (store, session) = (&frame.model.0, frame.state);
    if let Some(at) = session.changed {
        let (tone, what) = match session.store.is_up(at) {
            true => (Tone::Plain, "has restarted with the copy on its disk"),
            false => (Tone::Wait, "has crashed"),
        };
        let text =
            format!("Replica {at} {what}. Put or get x to see which replicas form the quorum.");
        return Some(Outcome::new(tone, &text));
    }
    let mut of_latest = facts(&frame).take_while(|fact| !matches!(fact, Fact::Asked { .. }));
    let went_back = of_latest.any(|fact| matches!(fact, Fact::WentBack { .. }));
    Some(match (&session.get, &session.put) {
        (Some(Request { end: End::Done(version), .. }), _)
            if went_back && *version >= session.acknowledged =>
        {
            let text = format!(
                "The get returned {}, which is older than the result of the get before it. \
                 A put that timed out has reached only some replicas.",
                session.written(*version)
            );
            Outcome::new(Tone::Lost, &text).marking("Get x")
        }
        (Some(get), _) => of_get(store, session, get).marking("Get x"),
        (_, Some((value, put))) => of_put(store, session, *value, put).marking("Put x"),
        _ => return None,
    })
}

fn of_put(store: &ReplicatedStore, session: &Session, value: u16, put: &Request) -> Outcome {
    let (w, quorum) = (store.w, names(&Vec::from_iter(put.replicas())));
    let (tone, text) = match put.end {
        End::Open => {
            return Outcome::pending(&format!("The client sends x = {value} to the replicas."));
        }
        End::Done(_) => (
            Tone::Ok,
            format!(
                "is acknowledged: {quorum} stored it, and a write waits for W = {w} of {} replicas",
                store.n
            ),
        ),
        End::Refused(reached) => (
            Tone::Lost,
            format!(
                "is refused: a write needs W = {w} replicas, and the client reaches {reached}. Restart a replica"
            ),
        ),
        End::TimedOut => (
            Tone::Lost,
            format!(
                "timed out: a write needs W = {w} acknowledgements, and {} came. A replica that stored the value keeps it",
                put.quorum.len()
            ),
        ),
        End::Unsent => (
            Tone::Wait,
            format!(
                "was not sent: a run has room for {} puts. Press “Start again”",
                session.values.len()
            ),
        ),
    };
    Outcome::new(tone, &format!("The put of x = {value} {text}."))
}

fn of_get(store: &ReplicatedStore, session: &Session, get: &Request) -> Outcome {
    let r = store.r;
    let why = match get.end {
        End::Open => return Outcome::pending("The client asks the replicas for x."),
        End::Done(version) => return of_result(store, session, get, version),
        End::Refused(reached) => {
            format!(
                "is refused: a read needs R = {r} replicas, and the client reaches {reached}. Restart a replica"
            )
        }
        End::TimedOut | End::Unsent => {
            format!("timed out: a read needs R = {r} replicas, and too few replied")
        }
    };
    Outcome::new(Tone::Lost, &format!("The get of x {why}."))
}

fn of_result(store: &ReplicatedStore, session: &Session, get: &Request, version: u8) -> Outcome {
    let (result, quorum) = (session.written(version), names(&Vec::from_iter(get.replicas())));
    if version < session.acknowledged {
        let latest = session.written(session.acknowledged);
        let text = format!(
            "Stale read: the get returned {result}, not {latest}. The put was acknowledged, but the get took \
             its answer from {quorum}, which had missed that put."
        );
        return Outcome::new(Tone::Lost, &text);
    }
    let overlap = names(&session.overlap());
    let behind = Vec::from_iter(get.replicas().filter(|at| get.version_at(*at) < Some(version)));
    let (tone, text) = match session.put.as_ref().map(|it| it.1.end) {
        None => {
            (Tone::Plain, format!("The get found no value of x at {quorum}. Put a value first."))
        }
        Some(End::Done(_)) if overlap.is_empty() => {
            let holders = Vec::from_iter(get.replicas().filter(|at| !behind.contains(at)));
            (
                Tone::Wait,
                format!(
                    "The get returned {result} from {quorum}. The put had not waited for {0}, but the value reached {0} in time.",
                    names(&holders)
                ),
            )
        }
        Some(End::Done(_)) if !behind.is_empty() => (
            Tone::Ok,
            format!(
                "The get returned {result}, although {} missed that put. The quorums overlap at {overlap}, and the newest version wins.{}",
                names(&behind),
                if session.has_repaired { " Read repair then spread it." } else { "" }
            ),
        ),
        Some(End::Done(_)) => {
            let why = if store.r + store.w > store.n { "Because R + W > N, the" } else { "The" };
            (
                Tone::Ok,
                format!(
                    "The get returned {result} from {quorum}. {why} read quorum overlaps the write quorum, here at {overlap}."
                ),
            )
        }
        Some(End::TimedOut) if usize::from(version) == session.values.len() => (
            Tone::Wait,
            format!(
                "The get returned {result}, although that put timed out. A failed write is not undone."
            ),
        ),
        Some(_) => (
            Tone::Ok,
            format!("The get returned {result} from {quorum}. The latest put had failed."),
        ),
    };
    Outcome::new(tone, &text)
}
