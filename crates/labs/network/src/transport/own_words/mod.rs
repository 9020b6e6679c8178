//! The user's own words, one in each packet. Each sending is a new transfer by the lab's rules.

mod play;
#[cfg(test)]
mod tests;

pub(super) use play::PLAY;

use super::messages::{Action, Event, Fact};
use super::packet::Protocol;
use super::params::{Example, Protocols, Transport};
use super::properties::State;
use super::transfer::{Step, Transfer};
use kernel::{Cx, Model, Span, nested};
use lab_kit::play::Extension;
use std::rc::Rc;

const EXAMPLE: &str = "Do not cut the red wire";
/// The picture has room for so many words and characters.
const WORDS_MAX: usize = 7;
const TEXT_MAX: usize = 40;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct OwnWords {
    /// The latest text.
    sent: Option<Rc<str>>,
    /// The parts that the server has read from UDP, in that order.
    by_udp: Vec<u32>,
}

/// The client sends a text. The network loses one of its parts, unless `lost` is 0.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Send {
    text: Rc<str>,
    lost: u32,
}

fn count(text: &str) -> usize {
    text.split_whitespace().count()
}

/// The word in a part.
fn word(text: &str, part: u32) -> &str {
    text.split_whitespace().nth(part as usize - 1).unwrap_or_default()
}

fn fits(text: &str) -> bool {
    (1..=WORDS_MAX).contains(&count(text)) && text.chars().count() <= TEXT_MAX
}

impl OwnWords {
    /// The latest text, or else the example.
    fn text(&self) -> &str {
        self.sent.as_deref().unwrap_or(EXAMPLE)
    }

    /// The parameters, with a packet for each word.
    fn sized(&self, lab: &Transport) -> Transport {
        Transport { packets: count(self.text()) as u32, ..lab.clone() }
    }

    fn losing(&self, lost: u32) -> Send {
        Send { text: self.text().into(), lost }
    }
}

impl Extension for OwnWords {
    type Lab = Transport;
    type Action = Send;

    fn build(params: &[i64]) -> Result<Transport, String> {
        let (example, protocol) = (Example::Sentence, Protocols::Both);
        Ok(Transport {
            example,
            protocol,
            reading: Span::ZERO,
            sequence_bits: 32,
            ..Transport::read(params)
        })
    }

    fn start(lab: &Transport) -> (State, Vec<(Span, Event)>) {
        (State::Transfer(Transfer::start(lab).0.into()), Vec::new())
    }

    fn keeps(_: &Action) -> bool {
        false
    }

    fn actions(&self, _: &Transport, _: &State, out: &mut Vec<Send>) {
        out.extend((1..=count(self.text()) as u32).map(|part| self.losing(part)));
    }

    fn accepts(&self, _: &Transport, _: &State, Send { text, lost }: &Send) -> bool {
        fits(text) && *lost as usize <= count(text)
    }

    fn on_action(
        &mut self,
        lab: &Transport,
        state: &mut State,
        send: Send,
        cx: &mut Cx<'_, Transport>,
    ) {
        let State::Transfer(state) = state else { return };
        *self = OwnWords { sent: Some(send.text), by_udp: Vec::new() };
        let lab = &self.sized(lab);
        let mut step = Step { lab, state, cx: &mut nested::cx(cx, lab) };
        match send.lost {
            0 => step.start_again(),
            part => step.on_action(Action::Again { part }),
        }
        state.history.0.words = self.text().split_whitespace().map(Rc::from).collect();
    }

    fn on_event(
        &mut self,
        lab: &Transport,
        state: &mut State,
        event: Event,
        cx: &mut Cx<'_, Transport>,
    ) {
        self.sized(lab).on_event(state, event, cx);
    }

    fn observe(&mut self, _: &Transport, _: &State, fact: &Fact) {
        if let Fact::Read { protocol: Protocol::Udp, part, .. } = fact {
            self.by_udp.push(*part);
        }
    }

    fn name(Send { text, lost }: &Send) -> String {
        match *lost {
            0 => ["Send “", text, "”"].concat(),
            part => ["Lose the packet with “", word(text, part), "”"].concat(),
        }
    }

    fn write(Send { text, lost }: &Send) -> String {
        match lost {
            0 => ["send:", text].concat(),
            part => format!("lose-{part}:{text}"),
        }
    }

    fn read(action: &str) -> Option<Send> {
        let (verb, text) = action.split_once(':')?;
        let lost = if verb == "send" { 0 } else { verb.strip_prefix("lose-")?.parse().ok()? };
        Some(Send { text: text.into(), lost })
    }

    fn summary(&self, lab: &Transport, state: &State) -> String {
        format!(
            "The words are “{}”. {}",
            self.text(),
            lab_kit::Lab::summary(&self.sized(lab), state)
        )
    }

    #[cfg(feature = "view")]
    fn stage(
        &self,
        frame: &kernel::Frame<'_, Transport>,
        scene: &lab_kit::view::Scene,
    ) -> yew::Html {
        let own = super::view::Own {
            words: self.text().split_whitespace().collect(),
            is_sent: self.sent.is_some(),
            loss: &|part| [OwnWords::name, OwnWords::write].map(|it| it(&self.losing(part))),
            scene,
        };
        let frame_of_words = kernel::Frame { model: &self.sized(frame.model), ..*frame };
        own.draw(&frame_of_words, self.summary(frame.model, frame.state))
    }
}
