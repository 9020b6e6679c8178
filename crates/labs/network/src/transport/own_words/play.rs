//! The first two steps of *Play*: send some words, and lose one.

use super::{EXAMPLE, OwnWords, Send, TEXT_MAX, WORDS_MAX, count, fits, word};
use crate::transport::messages::Action;
use crate::transport::params::{Mistake, Transport};
use crate::transport::properties::State;
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::{seconds, things};
use lab_kit::play::{
    AnyDriver, Extended, Extension, Field, Outcome, Play, Script, Typed, extended,
};

pub const PLAY: Play = Play {
    preset: "send",
    script: Some("hole"),
    param: "loss",
    by_hand_params: &["loss", "mistake", "window", "round-trip", "overtaking"],
    driver: Some(AnyDriver::of::<Extended<OwnWords>>()),
    fields: &[Field {
        label: "Your words",
        example: EXAMPLE,
        typed: Typed::Text,
        buttons: &[("Send", send)],
    }],
    outcome,
    fault,
    tested: crate::transport::story::TESTED,
    ..Play::NONE
};

fn send(text: &str) -> Result<String, String> {
    fits(text).then(|| OwnWords::write(&Send { text: text.into(), lost: 0 })).ok_or_else(|| {
        format!("Type 1 to {WORDS_MAX} words, with at most {TEXT_MAX} characters in all.")
    })
}

/// Sends the typed words, or else the latest ones, and loses the second. So the later ones arrive behind a hole.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let own = extended::<OwnWords>(script.machine())?.1;
    let text = script.typed().map_or(own.text(), str::trim);
    let loss = Send { text: text.into(), lost: if count(text) > 2 { 2 } else { 1 } };
    script.act(&OwnWords::write(&loss))?;
    Some(OwnWords::name(&loss))
}

fn plain_fault(lab: &Transport, state: &State) -> Option<Action> {
    let State::Transfer(transfer) = state else { return None };
    Some(lab.next_loss(transfer))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let (frame, own) = extended::<OwnWords>(machine)?;
    let (text, State::Transfer(transfer)) = (own.sent.as_deref()?, frame.state) else {
        return None;
    };
    if !frame.event_queue.is_empty() {
        return Some(Outcome::pending(&format!(
            "“{text}” travels by TCP and by UDP, one word in each packet."
        )));
    }
    let (parts, history) = (count(text) as u32, &transfer.history.0);
    let [tcp_took, udp_took] = history
        .tracks
        .each_ref()
        .map(|it| seconds(it.last_news.unwrap_or(history.began).since(history.began)));
    let is_udp_whole = own.by_udp.iter().copied().eq(1..=parts);
    let udp = match Vec::from_iter(own.by_udp.iter().map(|part| word(text, *part))).join(" ") {
        _ if is_udp_whole => "every word".to_owned(),
        words if words.is_empty() => "nothing".to_owned(),
        words => ["“", &words, "”"].concat(),
    };
    let (read, resent) = (transfer.readers[0].count, history.resent);
    let (tone, text) = if read < parts {
        let missing = word(text, read + 1);
        let tcp = format!(
            "TCP waits for ever for “{missing}” of “{text}”, because the client never resends it."
        );
        (Tone::Lost, format!("UDP delivered {udp}. {tcp}"))
    } else if is_udp_whole && resent == 0 {
        let why = "TCP spends a round trip on its handshake first.";
        (
            Tone::Ok,
            format!("“{text}” arrived by UDP after {udp_took}, and by TCP after {tcp_took}. {why}"),
        )
    } else {
        let fix = match resent {
            0 => "numbers its packets".to_owned(),
            _ => ["resent ", &things(resent, "packet", "packets")].concat(),
        };
        let cause = match frame.model.mistake {
            Mistake::NoDataTimeout if resent > 0 => {
                " Duplicate acknowledgements revealed the loss."
            }
            _ => "",
        };
        let tcp = format!("TCP {fix}, and delivered “{text}” after {tcp_took}.{cause}");
        (Tone::Wait, format!("UDP delivered {udp}. {tcp}"))
    };
    Some(Outcome::new(tone, &text))
}
