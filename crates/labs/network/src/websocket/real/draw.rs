//! What the panel shows.

use super::message_log::{Direction, LoggedMessage, Sum, header};
use super::panel::{CLOCK, CONNECT_MS, ECHO, Field, Panel, Typed, UserAction, preset_address};
use super::trips::{SERIES, Summary, TIMEOUT_MS, Trips};
use crate::socket::address::server;
use crate::socket::{Connection, ConnectionState, passage};
use crate::websocket::transport::Party;
use crate::websocket::view::observed::{self, Observed};
use lab_kit::measure::numbers::{count, counted, duration, measured_duration, stopwatch};
use lab_kit::web::real::{PanelContext, noted, screen};
use web_sys::HtmlInputElement;
use widgets::bars::{Bar, Histogram};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const QUESTION: &str = "What does a message cost on a real WebSocket, and who may send first?";
const NOTE: &str = "The latest messages in their order, each with the bytes that its frame adds.";
const INTRODUCTION: &str = "A WebSocket from this browser to a server of your choice. Once it is \
                            open, both sides send whenever they like. The echo server sends back \
                            what it receives. The clock server sends first, and every second.";

/// Draws the panel.
pub fn panel(
    panel: &Panel,
    context: &PanelContext,
    on: &Callback<UserAction>,
    now_ms: f64,
) -> Html {
    let state = panel.reconnector.connection_state();
    let is_up = matches!(state, ConnectionState::Up(_));
    let is_off = matches!(state, ConnectionState::Off);
    // What the user has to allow is shown before connecting, and until a connection succeeds.
    let passage = (!is_up).then(|| passage::notice(&panel.typed.address, &panel.origin)).flatten();
    let is_alone = !context.has_companion && is_off;
    let controls = tag!(div)
        .child(tag!(div).maybe(is_alone.then(how_to_start)))
        .child(address(panel, context, on))
        .child(tag!(div).maybe(passage))
        .child(send_and_close_forms(panel, is_up, on))
        .child(tag!(p, class: "soft socket-about").text(INTRODUCTION));
    let latest = panel.log.lines.iter().map(|line| Observed {
        sender: if line.direction == Direction::Out { Party::Page } else { Party::Server },
        text: &line.shown,
        overhead: header(line.bytes, line.direction),
    });
    let lane = noted(observed::draw(latest, is_up, context.width).into(), NOTE);
    let picture = tag!(div).child(lane).child(below(panel, context, now_ms));
    let answer = status(panel, on, now_ms).child(tag!(p).text(cost(panel)));
    tag!(div, class: "socket-real").child(screen(QUESTION, answer, picture, controls)).into()
}

/// What the frame of the latest message added, or how to get one.
fn cost(panel: &Panel) -> String {
    match (panel.log.lines.front(), panel.reconnector.connection_state()) {
        (Some(line), _) => {
            let (bytes, added) =
                (counted(line.bytes as u64, "byte"), header(line.bytes, line.direction));
            format!("The latest message had {bytes}, and its frame added {added}.")
        }
        (None, ConnectionState::Off) => "Press “Connect”, and send a message.".to_owned(),
        (None, _) => String::new(),
    }
}

fn how_to_start() -> Tag {
    let words = tag!(p)
        .text(
            "This page does not come from a Faultline server. In the sources of \
             Faultline, the command ",
        )
        .child(tag!(code, class: "command").text("cargo run"))
        .text(
            " builds and starts one. It serves a page of its own, which may connect: open that at ",
        )
        .child(tag!(code).text("http://127.0.0.1:3000/"))
        .text(
            ". Or stay here, and type the address of any WebSocket server that accepts this page.",
        );
    tag!(div, class: "notice", role: "note").child(words)
}

/// The address field, and the buttons for the preset addresses.
fn address(panel: &Panel, context: &PanelContext, on: &Callback<UserAction>) -> Tag {
    // While the page waits to reconnect, the user can open another connection instead.
    let is_free = matches!(
        panel.reconnector.connection_state(),
        ConnectionState::Off | ConnectionState::Waits(_)
    );
    let typed = &panel.typed;
    let field = entry(typed, Field::Address, "Address", &typed.address, on, UserAction::Address);
    let preset = |label: &'static str, path: &'static str| {
        let is_chosen = typed.address == preset_address(context, &panel.origin, path);
        let is_chosen = if is_chosen { "true" } else { "false" };
        let choose = on.reform(move |_| UserAction::Preset(path));
        tag!(button, type: "button", disabled: !is_free, "aria-pressed": is_chosen)
            .clicked(choose)
            .text(label)
    };
    let connect = tag!(button, class: "go", disabled: !is_free).text("Connect");
    let on_connect = on.reform(|()| UserAction::Connect);
    tag!(form, class: "socket-address row", novalidate: true)
        .on_submit(move |event| {
            event.prevent_default();
            on_connect.emit(());
        })
        .child(field)
        .child(preset("Echo", ECHO))
        .child(preset("Clock", CLOCK))
        .child(connect)
}

/// An entry with its name, and what is wrong with it.
fn entry(
    typed: &Typed,
    field: Field,
    label: &'static str,
    value: &str,
    on: &Callback<UserAction>,
    action: fn(String) -> UserAction,
) -> Tag {
    let invalid = typed.invalid.as_ref().filter(|(invalid, _)| *invalid == field);
    let on_input = on.reform(move |event: InputEvent| {
        action(event.target_unchecked_into::<HtmlInputElement>().value())
    });
    let input = tag!(input, type: "text", spellcheck: "false", autocomplete: "off",
        autocapitalize: "off", "aria-invalid": invalid.map(|_| "true"),
        autocorrect: "off")
    .value(value.to_owned().into())
    .typed(on_input);
    let why = invalid.map(|(_, why)| {
        tag!(span, class: "error", role: "alert")
            .text(["✕ ", why.trim_end_matches('.'), "."].concat())
    });
    tag!(label, class: "socket-entry").child(tag!(span).text(label)).child(input).maybe(why)
}

/// The state, in a sentence.
fn status(panel: &Panel, on: &Callback<UserAction>, now_ms: f64) -> Tag {
    let (tone, words) = match (panel.reconnector.connection_state(), &panel.close_reason) {
        (ConnectionState::Calling, _) => ("tone-wait", "◷ Connecting.".to_owned()),
        (ConnectionState::Up(since), _) => {
            let since = seconds(now_ms - since);
            let words = ["✓ Connected to ", server(&panel.connected_to), ", for ", &since, "."];
            ("tone-ok", words.concat())
        }
        (ConnectionState::Off, None) => ("soft", "○ Not connected.".to_owned()),
        (ConnectionState::Off, Some((close_reason, _))) => {
            ("soft", ["○ Closed. Close code: ", &close_reason.words(), "."].concat())
        }
        (ConnectionState::Waits(_), _) if panel.has_timed_out => {
            let (server, limit) = (server(&panel.connected_to), CONNECT_MS / 1e3);
            (
                "tone-wait",
                format!("✕ Timeout: {server} did not answer the handshake within {limit} s."),
            )
        }
        (ConnectionState::Waits(_), close_reason) => ("tone-wait", lost(close_reason.as_ref())),
    };
    let waits = match panel.reconnector.connection_state() {
        ConnectionState::Waits(until) => Some(waits(panel, until - now_ms, on)),
        ConnectionState::Calling => {
            let cancel = tag!(button, class: "small").clicked(on.reform(|_| UserAction::GiveUp));
            Some(tag!(div, class: "row socket-waits").child(cancel.text("Cancel")))
        }
        _ => None,
    };
    // What changes ten times a second is not read out.
    tag!(div, class: "socket-story")
        .child(tag!(p, class: tone, role: "status").text(words))
        .child(tag!(div).maybe(waits))
}

fn lost(close_reason: Option<&(crate::socket::CloseReason, bool)>) -> String {
    match close_reason {
        Some((close_reason, true)) => ["✕ Lost: ", &close_reason.words(), "."].concat(),
        _ => "✕ No connection. A browser does not tell a page why. Perhaps no server listens \
              there, or the server does not accept this page."
            .to_owned(),
    }
}

/// When the next try is, and what may be done instead of waiting.
fn waits(panel: &Panel, rest_ms: f64, on: &Callback<UserAction>) -> Tag {
    let nth = (panel.reconnector.failures() + 1).to_string();
    let words = ["Attempt ", &nth, " in ", &seconds(rest_ms.max(0.0)), "."].concat();
    tag!(div, class: "row socket-waits")
        .child(tag!(span, class: "soft").text(words))
        .child(
            tag!(button, class: "small")
                .clicked(on.reform(|_| UserAction::Reconnect))
                .text("Try now"),
        )
        .child(
            tag!(button, class: "small")
                .clicked(on.reform(|_| UserAction::GiveUp))
                .text("Stop trying"),
        )
}

/// The forms to send a message and to close the connection.
fn send_and_close_forms(panel: &Panel, is_up: bool, on: &Callback<UserAction>) -> Tag {
    let typed = &panel.typed;
    let button = |label: &'static str, action: UserAction| {
        tag!(button, type: "button", disabled: !is_up)
            .clicked(on.reform(move |_| action.clone()))
            .text(label)
    };
    let is_measuring = panel.trips.left > 0;
    let measure = ["Measure ", &SERIES.to_string(), " round trips"].concat();
    let on_send = on.reform(|()| UserAction::SendText);
    let send = tag!(form, class: "row")
        .on_submit(move |event| {
            event.prevent_default();
            on_send.emit(());
        })
        .child(entry(typed, Field::Draft, "Message", &typed.draft, on, UserAction::Draft))
        .child(tag!(button, disabled: !is_up).text("Send as text"))
        .child(button("Send as bytes", UserAction::SendBytes))
        .child(
            tag!(button, type: "button", disabled: !is_up || is_measuring)
                .clicked(on.reform(|_| UserAction::Measure))
                .text(measure),
        );
    let on_close = on.reform(|()| UserAction::Close);
    let close = tag!(form, class: "row")
        .on_submit(move |event| {
            event.prevent_default();
            on_close.emit(());
        })
        .child(entry(typed, Field::Code, "Close code", &typed.code, on, UserAction::Code))
        .child(entry(typed, Field::Reason, "Reason", &typed.reason, on, UserAction::Reason))
        .child(tag!(button, disabled: !is_up).text("Close"));
    tag!(div, class: "socket-speak").child(send).child(close)
}

/// The messages, and how long echoes took.
fn below(panel: &Panel, context: &PanelContext, now_ms: f64) -> Tag {
    let width = context.width.min(860);
    let is_wide = width >= 760;
    let plot = if is_wide { width.saturating_sub(32) * 2 / 5 } else { width };
    let lines = &panel.log.lines;
    let empty = tag!(p, class: "empty").text("No messages yet.");
    let list =
        tag!(ol, class: "socket-lines", tabindex: "0", "aria-label": "Messages, latest first")
            .children(lines.iter().map(|line| row(line, now_ms)));
    let crossed = tag!(section, "aria-labelledby": "socket-crossed")
        .child(tag!(h2, id: "socket-crossed").text("Messages"))
        .child(if lines.is_empty() { empty } else { list });
    let class = if is_wide { "socket-below" } else { "socket-below narrow" };
    let extensions = panel.reconnector.line().map(Connection::extensions);
    let packed = extensions.filter(|agreed| !agreed.is_empty()).map(|agreed| {
        let words =
            ["Both sides agreed on ", &agreed, ": real frames may be smaller than shown here."];
        tag!(p, class: "soft").text(words.concat())
    });
    tag!(div, class: class).child(crossed).child(
        tag!(div, class: "socket-figures")
            .child(sums(panel.log.sent, panel.log.received))
            .maybe(packed)
            .child(trips(&panel.trips, plot)),
    )
}

fn row(line: &LoggedMessage, now_ms: f64) -> Tag {
    let (class, sign, direction) = match line.direction {
        Direction::Out => ("out", "→", "out"),
        Direction::In => ("in", "←", "in"),
    };
    let kind = if line.is_text { "text" } else { "bytes" };
    let bytes = line.bytes as u64;
    let framed = bytes + header(line.bytes, line.direction);
    let size = [&count(bytes), " B in a frame of ", &count(framed)].concat();
    let ago = [&seconds(now_ms - line.at_ms), " ago"].concat();
    tag!(li, class: class)
        .key(line.nth)
        .child(tag!(span, class: "way").text([sign, " ", direction].concat()))
        .child(tag!(span, class: "load", dir: "auto").text(line.shown.clone()))
        .child(tag!(span, class: "soft size").text([kind, ", ", &size, " · ", &ago].concat()))
}

fn sums(sent: Sum, received: Sum) -> Tag {
    let row = |name: &'static str, sum: Sum| {
        tag!(tr)
            .child(tag!(th, scope: "row").text(name))
            .child(tag!(td).text(count(sum.messages)))
            .child(tag!(td).text(count(sum.bytes)))
            .child(tag!(td).text(count(sum.headers)))
    };
    let heads = ["", "Messages", "Bytes", "Frames add"];
    let heads = heads
        .map(|head| if head.is_empty() { tag!(td) } else { tag!(th, scope: "col").text(head) });
    tag!(table, class: "socket-sums")
        .child(tag!(thead).child(tag!(tr).children(heads)))
        .child(tag!(tbody).child(row("→ out", sent)).child(row("← in", received)))
}

/// Round trips as a histogram and in words.
fn trips(trips: &Trips, width: u32) -> Tag {
    let section = tag!(section, class: "socket-trips", "aria-labelledby": "socket-trips-title")
        .child(tag!(h2, id: "socket-trips-title").text("Round trips"));
    let timed_out = trips.has_timed_out.then(|| {
        let wait = seconds(TIMEOUT_MS);
        let words = "✕ Stopped: nothing came back for ";
        let words = [words, &wait, ". Only a server that echoes can be measured."].concat();
        tag!(p, class: "tone-lost", role: "status").text(words)
    });
    let section = section.maybe(timed_out);
    let Some(summary) = trips.summary() else {
        return section.child(
            tag!(p, class: "empty").text("None yet: connect to the echo server and measure."),
        );
    };
    let Summary { count, median, p99, most, bars } = summary;
    let words = [
        counted(count as u64, "round trip").as_str(),
        ": p50 ",
        &measured_duration(median),
        ", p99 ",
        &measured_duration(p99),
        ", max ",
        &measured_duration(most),
        ".",
    ]
    .concat();
    let bar = |(from, to, count): (f64, f64, u32)| {
        let after = (count > 0).then_some(f64::from(count));
        Bar { from, to, before: None, after, name: AttrValue::default() }
    };
    let histogram = Histogram {
        bars: bars.into_iter().map(bar).collect(),
        x_label: "milliseconds".into(),
        y_label: "trips".into(),
        is_numeric: true,
        mean: None,
        summary: words.clone().into(),
        width: width.max(240),
        height: 180,
    };
    section.child(tag!(p).text(words)).child(histogram.draw())
}

/// A time that runs while it is shown.
fn seconds(ms: f64) -> String {
    if ms < 10_000.0 { stopwatch(ms / 1e3) } else { duration(ms / 1e3) }
}
