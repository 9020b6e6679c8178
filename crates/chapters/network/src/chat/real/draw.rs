//! Draws a chat window: the state of the connection, the rooms, the messages, and the input field.

use super::line::{Off, Place};
use super::seat::{Seat, SeatProps};
use super::talk::{Own, Talk, Undone};
use super::user_action::{InvalidInput, UserAction};
use crate::chat::bounds::{Name, RoomName};
use crate::chat::protocol::{Person, Said};
use crate::chat::room::Resumed;
use crate::socket::{ConnectionState, passage};
use ids::layout::TWITTER;
use ids::written::Id;
use js_sys::Date;
use kernel::decimal::fixed;
use lab_kit::web::browser::command_key;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Element, HtmlInputElement};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// Messages that one person sends within so long stand together under one name, in milliseconds.
const TOGETHER_MS: f64 = 300_000.0;

/// Draws a chat window.
pub fn seat(seat: &Seat, props: &SeatProps, on: &Callback<UserAction>, now_ms: f64) -> Html {
    let talk = seat.client.talk(&seat.room);
    // Two people may have one name.
    let label = format!("{}, place {}", seat.client.name, props.slot + 1);
    let log = talk.map(|talk| log(talk, on));
    tag!(section, class: "chat-seat", "aria-label": label, "data-place": props.slot)
        .child(head(seat, props, on))
        .child(rooms(seat, on))
        .child(
            tag!(div, class: "chat-presence")
                .child(state(seat, &props.place, on, now_ms))
                .child(tag!(div, class: "chat-here").maybe(talk.map(|talk| here(talk, now_ms)))),
        )
        .child(tag!(div, class: "chat-middle").maybe(log))
        .child(composer(seat, on))
        .into()
}

/// The member's name, and the buttons of the connection.
fn head(seat: &Seat, props: &SeatProps, on: &Callback<UserAction>) -> Tag {
    let wrong = match &seat.wrong {
        Some(InvalidInput::Name(why)) => Some(error(why)),
        _ => None,
    };
    let named = on.reform(|event: Event| {
        UserAction::Name(event.target_unchecked_into::<HtmlInputElement>().value())
    });
    let input = tag!(input, type: "text", class: "chat-name", dir: "auto", autocomplete: "off",
        maxlength: Name::MOST, "aria-label": "Your name", "aria-invalid": wrong.as_ref().map(|_| "true"),
        autocorrect: "off", autocapitalize: "off", spellcheck: "false")
    .value(seat.client.name.to_string().into())
    .changed(named);
    let is_cut = seat.off == Off::Cut && seat.redial.standing() == ConnectionState::Off;
    let (label, wish) =
        if is_cut { ("Reconnect", UserAction::Connect) } else { ("Disconnect", UserAction::Cut) };
    let cut = tag!(button, type: "button", class: "small")
        .clicked(on.reform(move |_| wish.clone()))
        .text(label);
    let remove = props.on_remove.as_ref().map(|_| {
        tag!(button, type: "button", class: "small")
            .clicked(on.reform(|_| UserAction::Remove))
            .text("Remove")
    });
    tag!(header, class: "chat-head").child(input).child(cut).maybe(remove).maybe(wrong)
}

/// The state of the connection, in a sentence.
fn state(seat: &Seat, place: &Place, on: &Callback<UserAction>, now_ms: f64) -> Tag {
    let talk = seat.client.talk(&seat.room);
    let (tone, words) = match (seat.redial.standing(), talk) {
        (ConnectionState::Up(_), _) if seat.client.refused.is_some() => {
            ("tone-lost", ["✕ ", seat.client.refused.as_deref().unwrap_or_default()].concat())
        }
        (ConnectionState::Up(_), Some(talk)) => joined(talk),
        (ConnectionState::Calling, _) if *place == Place::Tabs => {
            ("tone-wait", "◷ Looking for the tab that keeps the rooms.".to_owned())
        }
        (ConnectionState::Calling | ConnectionState::Up(_), _) => {
            ("tone-wait", "◷ Connecting.".to_owned())
        }
        (ConnectionState::Waits(_), _) => ("tone-wait", lost(seat)),
        (ConnectionState::Off, _) => off(&seat.off),
    };
    let button = |label: &'static str, wish: UserAction| {
        tag!(button, type: "button", class: "small")
            .clicked(on.reform(move |_| wish.clone()))
            .text(label)
    };
    let rest = match seat.redial.standing() {
        ConnectionState::Waits(until) => {
            let seconds = fixed((until - now_ms).max(0.0) / 1_000.0, 1);
            let words = ["Next attempt in ", &seconds, " s."].concat();
            Some(
                tag!(span, class: "chat-rest")
                    .child(tag!(span, class: "soft").text(words))
                    .child(button("Try now", UserAction::Connect)),
            )
        }
        ConnectionState::Off if seat.off == Off::Replaced => {
            Some(button("Join as a new member", UserAction::Another))
        }
        _ => None,
    };
    // Until a connection has succeeded, the user may have to allow it first.
    let passage = match (place, seat.redial.standing()) {
        (Place::Server(address), ConnectionState::Waits(_)) if !seat.was_up => {
            passage::notice(address, &seat.home)
        }
        _ => None,
    };
    // What changes several times a second is not read out.
    tag!(div, class: "chat-state")
        .child(tag!(p, class: tone, role: "status").text(words))
        .child(tag!(span).maybe(rest))
        .maybe(passage)
}

fn joined(talk: &Talk) -> (&'static str, String) {
    match &talk.refused {
        Some(why) if talk.is_in => {
            ("tone-wait", ["◷ Refused for now: ", why, ". The page will send it again."].concat())
        }
        Some(why) => ("tone-lost", ["✕ You cannot join: ", why].concat()),
        None if talk.is_waiting => {
            let words = "◷ The storage does not respond. Your messages wait, and nothing is lost.";
            ("tone-wait", words.to_owned())
        }
        None if !talk.is_in => ("tone-wait", "◷ Joining the room.".to_owned()),
        None => ("tone-ok", "✓ Connected.".to_owned()),
    }
}

fn lost(seat: &Seat) -> String {
    if !seat.was_up {
        return "✕ No connection. Perhaps no server listens there, or the server does not accept \
                calls from this page."
            .to_owned();
    }
    let why = seat.farewell.as_ref().filter(|farewell| farewell.code != 1006);
    let why = why.map(|farewell| [": ", &farewell.words()].concat()).unwrap_or_default();
    ["✕ Connection lost", &why, ". Your messages wait."].concat()
}

fn off(off: &Off) -> (&'static str, String) {
    match off {
        Off::Begins => ("tone-wait", "◷ Starting.".to_owned()),
        Off::Cut => (
            "tone-lost",
            "✕ You disconnected. Your messages wait, and you will receive what you miss."
                .to_owned(),
        ),
        Off::Replaced => {
            ("tone-lost", "✕ This member has joined from another tab or window.".to_owned())
        }
        Off::Impossible(why) => ("tone-lost", ["✕ The page cannot connect: ", why, "."].concat()),
    }
}

/// The rooms that the member is in, and a form to join another.
fn rooms(seat: &Seat, on: &Callback<UserAction>) -> Tag {
    let room = |talk: &Talk| {
        let is_looked_at = talk.room == seat.room;
        let unread = if is_looked_at { 0 } else { talk.unread() };
        let (name, room) = (talk.room.to_string(), talk.room.clone());
        let mark = (unread > 0).then(|| {
            tag!(b, class: "chat-unread").text([" ", &unread.to_string(), " new"].concat())
        });
        tag!(button, type: "button", class: "small",
            "aria-pressed": if is_looked_at { "true" } else { "false" })
        .key(name.clone())
        .clicked(on.reform(move |_| UserAction::Look(room.clone())))
        .child(tag!(bdi).text(name))
        .maybe(mark)
    };
    let join = on.reform(UserAction::Join);
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        let form = event.target_unchecked_into::<Element>();
        let field = form.first_element_child().map(JsCast::unchecked_into::<HtmlInputElement>);
        if let Some(field) = field.filter(|field| !field.value().trim().is_empty()) {
            join.emit(field.value());
            // A name that is refused stays, so that it can be corrected.
            if RoomName::try_from(field.value().trim()).is_ok() {
                field.set_value("");
            }
        }
    };
    let other = tag!(form, class: "chat-join")
        .on_submit(submit)
        .child(tag!(input, type: "text", dir: "auto", autocomplete: "off", autocapitalize: "off",
            maxlength: RoomName::MOST, placeholder: "another room", "aria-label": "Another room",
            autocorrect: "off", spellcheck: "false"))
        .child(tag!(button, class: "small").text("Join"));
    let leave = (seat.client.talks.len() > 1).then(|| {
        tag!(button, type: "button", class: "small plain")
            .clicked(on.reform(|_| UserAction::Leave))
            .text("Leave this room")
    });
    let wrong = match &seat.wrong {
        Some(InvalidInput::Room(why)) => Some(error(why)),
        _ => None,
    };
    tag!(div, class: "chat-rooms", role: "group", "aria-label": "Rooms")
        .child(tag!(div, class: "row").children(seat.client.talks.iter().map(room)).child(other))
        .child(tag!(span).maybe(leave))
        .maybe(wrong)
}

/// Who is in the room, and who is typing.
fn here(talk: &Talk, now_ms: f64) -> Tag {
    let name = |person: &Person| {
        let you = if Some(person.who) == talk.who { " (you)" } else { "" };
        tag!(li).key(person.who.get()).child(tag!(bdi).text(person.name.to_string())).text(you)
    };
    let writers: Vec<Tag> = talk
        .typing(now_ms)
        .map(|person| tag!(bdi).key(person.who.get()).text(person.name.to_string()))
        .collect();
    let verb = match writers.len() {
        0 => "",
        1 => " is writing…",
        _ => " are writing…",
    };
    tag!(div)
        .child(tag!(ul, "aria-label": "Who is here").children(talk.here.iter().map(name)))
        .child(tag!(span, class: "chat-typing").children(writers).text(verb))
}

/// The messages. The style sheet keeps the list scrolled to its end, also when a message is added.
fn log(talk: &Talk, on: &Callback<UserAction>) -> Tag {
    let older = talk.has_older.then(|| {
        tag!(button, type: "button", class: "small", disabled: !talk.is_in)
            .clicked(on.reform(|_| UserAction::Older))
            .text("Older messages")
    });
    let notice = match talk.resumed {
        Resumed::Whole => None,
        Resumed::Missed => Some(
            "You were away for so long that some messages are missing here. “Older messages” loads \
             what the server still has.",
        ),
        Resumed::Anew => {
            Some("The server has lost the earlier messages of this room. The room starts again.")
        }
    };
    let mut before: Option<&Said> = None;
    let mut lines = Vec::new();
    for said in &talk.said {
        if talk.mark.is_some_and(|mark| before.is_none_or(|b| b.seq <= mark) && said.seq > mark) {
            lines.push(tag!(li, class: "chat-mark").key("mark").text("new since you looked"));
            before = None;
        }
        lines.push(line(talk, said, before));
        before = Some(said);
    }
    let pending = talk.pending().map(|(key, text, own)| {
        let sign = match own {
            Own::Waits => "◷ pending",
            Own::Stored => "✓ stored",
        };
        own_line(["own ", &key.to_string()].concat(), text, sign)
    });
    let undone = talk.undone.iter().map(|undone| undone_line(undone, on));
    let is_empty = talk.said.is_empty() && pending.size_hint().1 == Some(0);
    let empty = is_empty.then(|| tag!(p, class: "empty").text("No messages yet."));
    let list = tag!(ol).children(lines).children(pending).children(undone);
    let label = ["Messages in ", &talk.room].concat();
    let inner = tag!(div)
        .child(tag!(div, class: "chat-older").maybe(older))
        .child(tag!(div, class: "chat-resumed").maybe(notice.map(|notice| tag!(p).text(notice))))
        .child(tag!(div).maybe(empty))
        .child(list);
    tag!(div, class: "chat-log", role: "log", tabindex: "0", "aria-label": label).child(inner)
}

/// A message of the stream.
fn line(talk: &Talk, said: &Said, before: Option<&Said>) -> Tag {
    let is_own = Some(said.who) == talk.who;
    let at_ms = made_ms(said.id);
    let is_together = before.is_some_and(|before| {
        before.who == said.who
            && before.name == said.name
            && (at_ms - made_ms(before.id)).abs() < TOGETHER_MS
    });
    let who = (!is_together).then(|| {
        tag!(p, class: "chat-who")
            .child(tag!(bdi).text(said.name.to_string()))
            .child(tag!(time).text(clock(at_ms)))
    });
    let stored = is_own.then(|| tag!(span, class: "chat-sign").text("✓ stored"));
    tag!(li, class: if is_own { "own" } else { "other" })
        .key(said.seq)
        .maybe(who)
        .child(tag!(p, class: "chat-text", dir: "auto").text(said.text.to_string()))
        .maybe(stored)
}

fn own_line(key: String, text: &str, sign: &'static str) -> Tag {
    tag!(li, class: "own")
        .key(key)
        .child(tag!(p, class: "chat-text", dir: "auto").text(text.to_owned()))
        .child(tag!(span, class: "chat-sign").text(sign))
}

/// A message that could not be sent, and what the user can do.
fn undone_line(undone: &Undone, on: &Callback<UserAction>) -> Tag {
    let mine = undone.mine;
    let button = |label: &'static str, wish: UserAction| {
        tag!(button, type: "button", class: "small")
            .clicked(on.reform(move |_| wish.clone()))
            .text(label)
    };
    let ways = tag!(span, class: "row")
        .child(button("Send again", UserAction::Anew(mine)))
        .child(button("Discard", UserAction::Drop(mine)));
    tag!(li, class: "own undone")
        .key(["undone ", &mine.to_string()].concat())
        .child(tag!(p, class: "chat-text", dir: "auto").text(undone.text.to_string()))
        .child(tag!(p, class: "chat-why").text(["✕ ", &undone.why, "."].concat()))
        .child(ways)
}

/// Where a user writes. Enter sends, Shift and Enter begin a new line.
fn composer(seat: &Seat, on: &Callback<UserAction>) -> Tag {
    let wrong = match &seat.wrong {
        Some(InvalidInput::Text(why)) => Some(error(why)),
        _ => None,
    };
    let says = on.reform(|()| UserAction::Say);
    let pressed = {
        let says = says.clone();
        Callback::from(move |event: KeyboardEvent| {
            // Enter also confirms a character in an input method, as for Japanese. That must not send the message.
            if command_key(&event) == "Enter" && !event.shift_key() {
                event.prevent_default();
                says.emit(());
            }
        })
    };
    let placeholder = ["Message to ", &seat.room].concat();
    let field = tag!(textarea, rows: 1_u32, dir: "auto", placeholder: placeholder,
        "aria-label": "Message", "aria-invalid": wrong.as_ref().map(|_| "true"))
    .node_ref(seat.draft.clone())
    .typed(on.reform(|_| UserAction::Write))
    .pressed(pressed);
    tag!(form, class: "chat-composer")
        .on_submit(move |event| {
            event.prevent_default();
            says.emit(());
        })
        .child(field)
        .child(tag!(button).text("Send"))
        .maybe(wrong)
}

fn error(why: &str) -> Tag {
    tag!(p, class: "error", role: "alert").text(["✕ ", why, "."].concat())
}

/// When an id was made, in milliseconds since 1970: the timestamp is part of it.
fn made_ms(id: Id) -> f64 {
    TWITTER.instant_ms(TWITTER.unpack(id.get()).ticks) as f64
}

/// Hours and minutes, by the user's clock.
fn clock(at_ms: f64) -> String {
    let date = Date::new(&JsValue::from_f64(at_ms));
    format!("{:02}:{:02}", date.get_hours(), date.get_minutes())
}
