//! The first two steps of *Play*: send a message, and cut its connections under a page that sends no cursor.

use super::{EXAMPLE, Send, TEXT_MAX, Trip, Trips, duration, fits, latest_text};
use crate::websocket::model::{Action, WebSocket};
use crate::websocket::transport::Transport;
use kernel::{Machine, Model, Tone};
use lab_kit::play::{AnyDriver, Field, Naive, Outcome, Play, Script, Typed, frame};

pub const PLAY: Play = Play {
    preset: "send",
    param: "poll-every",
    by_hand_params: &["cursor", "poll-every", "latency", "retry", "keep-alive", "way"],
    driver: Some(AnyDriver::of::<Trips>()),
    buttons: &["news", "word"],
    fields: &[Field {
        label: "Your message",
        example: EXAMPLE,
        typed: Typed::Text,
        buttons: &[("Send from the server", send)],
    }],
    outcome,
    refusal,
    fault,
    naive: Some(Naive {
        change: "cursor=off&way=websocket",
        note: "On a page with a plain WebSocket, which it reopens after a disconnect.",
    }),
    tested: crate::websocket::story::TESTED,
    ..Play::NONE
};

fn send(text: &str) -> Result<String, String> {
    fits(text)
        .then(|| ["send:", text].concat())
        .ok_or_else(|| format!("Type a message of 1 to {TEXT_MAX} characters."))
}

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<WebSocket>(|_, _| Some(Action::Cut));
    }
    script.settle()?;
    let frame = script.frame::<Trips>()?;
    let typed = script.typed().map(|text| text.trim().into());
    let text = typed.unwrap_or_else(|| latest_text(frame.state.as_ref()));
    let action = frame.model.write_action(&Send { text, is_cut: true });
    script.act(&action)?;
    Some("Cut the connections mid-message".to_owned())
}

fn refusal(machine: &dyn Machine, _: &str) -> Option<String> {
    match frame::<Trips>(machine) {
        Some(frame) => {
            let Trip { text, .. } = frame.state.as_ref().filter(|trip| trip.underway > 0)?;
            Some(format!(
                "“{text}” is still on its way. Send the next message when it has arrived."
            ))
        }
        None => Some("The connections are not open yet. Let the run play on.".to_owned()),
    }
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Trips>(machine)?;
    frame.state.as_ref().map(|trip| of_trip(frame.model, trip))
}

pub(super) fn of_trip(lab: &Trips, Trip { text, record, underway, .. }: &Trip) -> Outcome {
    if *underway > 0 {
        return Outcome::pending(&format!("The server sends “{text}” to the page, in four ways."));
    }
    let judged = lab.transports.only.unwrap_or(Transport::Socket);
    let (delivery, connection) = (record.of(judged), connection(judged));
    let took = duration(delivery.took);
    let (tone, text) = if delivery.is_lost {
        let why = "The page reconnected, but the server counts the message as delivered.";
        (Tone::Lost, format!("{connection} broke, and “{text}” is lost. {why}"))
    } else if delivery.was_cut() {
        let why = "The page reconnected and named the last message that it had, so the server resent the rest.";
        (
            Tone::Wait,
            format!("{connection} broke with “{text}” in it, yet it arrived after {took}. {why}"),
        )
    } else if record.cut.is_some() {
        let why = format!("The page’s next request fetched it, after {took}.");
        (Tone::Wait, format!("{connection} broke while “{text}” still waited on the server. {why}"))
    } else {
        let [socket, polling] =
            [Transport::Socket, Transport::Polling].map(|it| duration(record.of(it).took));
        let why = "a polled server has to wait until the page asks";
        (
            Tone::Ok,
            format!(
                "By WebSocket, “{text}” reached the page in {socket}. Polling took {polling}: {why}."
            ),
        )
    };
    Outcome::new(tone, &text)
}

/// The connection on which the page receives, at the start of a sentence.
fn connection(transport: Transport) -> &'static str {
    match transport {
        Transport::Polling => "The polling connection",
        Transport::LongPolling => "The long poll",
        Transport::Events => "The stream of server-sent events",
        Transport::Socket => "The WebSocket",
    }
}
