//! The lab's second model: one message of the user's, on its way from the server to the page by all four transports.
//!
//! It has no rule of its own. A trip is a run of [`WebSocket`] in which nobody else sends, played to its end when the
//! message is sent. This model only tells when the message arrives.

mod play;
mod record;
#[cfg(feature = "view")]
mod view;

pub(super) use play::PLAY;

use super::WebSocket;
use super::transport::Transport;
use kernel::{Class, Cx, Draw, Law, Model, Said, Search, Span, Time, Tone};
use lab_kit::measure::numbers::measured_duration;
use lab_kit::play::Driver;
use record::Record;
use std::rc::Rc;

/// A message has at most so many characters.
const TEXT_MAX: usize = 40;
const EXAMPLE: &str = "hello";

/// The parameters.
#[derive(Clone, Debug)]
struct Trips {
    transports: WebSocket,
}

/// The latest message.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Trip {
    text: Rc<str>,
    sent: Time,
    record: Rc<Record>,
    /// By how many transports it is still on its way.
    underway: u8,
}

/// The server sends a text. With `is_cut`, every connection breaks while it is on its way.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Send {
    text: Rc<str>,
    is_cut: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Event {
    Cut,
    /// The message arrives by a transport, or is lost for good.
    End(Transport),
}

#[derive(Clone, Debug)]
enum Fact {
    Sent(Rc<str>),
    Cut,
    Arrived(Transport, Span),
    Lost(Transport),
}

fn fits(text: &str) -> bool {
    (1..=TEXT_MAX).contains(&text.chars().count())
}

fn duration(span: Span) -> String {
    measured_duration(span.as_secs_f64() * 1e3)
}

/// The latest text, or else the example.
fn latest_text(state: Option<&Trip>) -> Rc<str> {
    state.map_or_else(|| EXAMPLE.into(), |trip| trip.text.clone())
}

impl Model for Trips {
    type State = Option<Trip>;
    type Event = Event;
    type Action = Send;
    type Fact = Fact;

    const VERSION: u32 = <WebSocket as Model>::VERSION;
    const LAWS: &'static [Law<Trips>] = &[];
    const MESSAGES: bool = false;

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (Option<Trip>, Vec<(Span, Event)>) {
        (None, Vec::new())
    }

    fn class(&self, _: &Event) -> Class {
        Class::Timer
    }

    fn actions(&self, state: &Option<Trip>, out: &mut Vec<Send>) {
        let both = [false, true].map(|is_cut| Send { text: latest_text(state.as_ref()), is_cut });
        out.extend(both.into_iter().filter(|send| self.accepts(state, send)));
    }

    fn accepts(&self, state: &Option<Trip>, send: &Send) -> bool {
        fits(&send.text) && state.as_ref().is_none_or(|trip| trip.underway == 0)
    }

    fn on_action(
        &self,
        state: &mut Option<Trip>,
        Send { text, is_cut }: Send,
        cx: &mut Cx<'_, Trips>,
    ) {
        // The message is ready at a random moment between two polls.
        let record = Record::play(&self.transports, cx.choose(Draw::next(0), 100), is_cut);
        if let Some(cut) = record.cut {
            cx.after(cut, Event::Cut);
        }
        Transport::ALL
            .into_iter()
            .for_each(|transport| cx.after(record.of(transport).took, Event::End(transport)));
        cx.tell(Fact::Sent(text.clone()));
        *state = Some(Trip {
            text,
            sent: cx.now(),
            record: Rc::new(record),
            underway: Transport::ALL.len() as u8,
        });
    }

    fn on_event(&self, state: &mut Option<Trip>, event: Event, cx: &mut Cx<'_, Trips>) {
        let (Event::End(transport), Some(trip)) = (event, state) else { return cx.tell(Fact::Cut) };
        trip.underway -= 1;
        let delivery = trip.record.of(transport);
        cx.tell(if delivery.is_lost {
            Fact::Lost(transport)
        } else {
            Fact::Arrived(transport, delivery.took)
        });
    }

    fn say(&self, fact: &Fact) -> Said {
        match fact {
            Fact::Sent(text) => Said::plain(format!("the server has “{text}” to send")),
            Fact::Cut => Said::mark(Tone::Lost, "every connection broke"),
            Fact::Arrived(transport, took) => Said::mark(
                Tone::Ok,
                format!("{}: it arrived after {}", transport.name(), duration(*took)),
            ),
            Fact::Lost(transport) => {
                Said::mark(Tone::Lost, [transport.name(), ": it is lost"].concat())
            }
        }
    }

    fn name_event(&self, event: &Event) -> String {
        match event {
            Event::Cut => "every connection breaks".to_owned(),
            Event::End(transport) => [transport.name(), ": the message’s trip ends"].concat(),
        }
    }

    fn name_action(&self, Send { text, is_cut }: &Send) -> String {
        if *is_cut {
            format!("cut the connections while “{text}” travels")
        } else {
            format!("send “{text}”")
        }
    }

    fn write_action(&self, Send { text, is_cut }: &Send) -> String {
        [if *is_cut { "cut:" } else { "send:" }, text].concat()
    }

    fn read_action(&self, _: &Option<Trip>, action: &str) -> Option<Send> {
        let (verb @ ("send" | "cut"), text) = action.split_once(':')? else { return None };
        Some(Send { text: text.into(), is_cut: verb == "cut" })
    }
}

impl Driver for Trips {
    fn build(params: &[i64]) -> Result<Trips, String> {
        Ok(Trips { transports: WebSocket { only: None, ..WebSocket::of(params)? } })
    }

    fn summary(&self, state: &Option<Trip>) -> String {
        state.as_ref().map_or_else(
            || "A server and a page are connected by polling, long polling, server-sent events and a WebSocket.".into(),
            |trip| play::of_trip(trip).text,
        )
    }

    #[cfg(feature = "view")]
    fn stage(frame: &kernel::Frame<'_, Trips>, scene: &lab_kit::view::Scene) -> yew::Html {
        view::picture(frame, scene)
    }
}
