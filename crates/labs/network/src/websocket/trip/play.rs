//! The three steps of *Play*: send a message, cut its connections, and ask whether a disconnect can lose one.

use super::{EXAMPLE, Send, TEXT_MAX, Trip, Trips, duration, fits, latest_text};
use crate::websocket::model::{Action, WebSocket};
use crate::websocket::transport::Transport;
use kernel::{Machine, Model, Tone};
use lab_kit::play::{AnyDriver, Field, Outcome, Play, Script, Typed, frame};

pub const PLAY: Play = Play {
    preset: "send",
    param: "poll-every",
    by_hand_params: &["cursor", "poll-every", "latency", "retry", "keep-alive"],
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
    frame::<Trips>(machine)?.state.as_ref().map(of_trip)
}

pub(super) fn of_trip(Trip { text, record, underway, .. }: &Trip) -> Outcome {
    if *underway > 0 {
        return Outcome::pending(&format!("The server sends “{text}” to the page, in four ways."));
    }
    let (socket, polling) = (record.of(Transport::Socket), record.of(Transport::Polling));
    let took = duration(socket.took);
    let (tone, text) = if socket.is_lost {
        let why = "The page reconnected without a cursor, so the server did not send it again.";
        (Tone::Lost, format!("The WebSocket broke, and “{text}” is lost. {why}"))
    } else if socket.was_cut() {
        let why = "The page reconnected and named the last message that it had, so the server resent the rest.";
        (
            Tone::Wait,
            format!("The WebSocket broke with “{text}” in it, yet it arrived after {took}. {why}"),
        )
    } else {
        let why = "a polled server has to wait until the page asks";
        (
            Tone::Ok,
            format!(
                "By WebSocket, “{text}” reached the page in {took}. Polling took {}: {why}.",
                duration(polling.took)
            ),
        )
    };
    Outcome::new(tone, &text)
}
