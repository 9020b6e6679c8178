//! The lab's driver: one message of the user's, on its way from the server to the page by all four transports.
//!
//! It has no rule of its own. A trip is a run of [`WebSocket`] in which nobody else sends, played to its end when the
//! message is sent. This model only tells when the message arrives.

mod play;
mod properties;
mod record;
#[cfg(test)]
mod tests;
#[cfg(feature = "view")]
mod view;

pub(super) use play::PLAY;

use super::WebSocket;
use super::transport::Transport;
use kernel::{Aside, Class, Cx, Draw, Figure, Law, Model, Said, Search, Span, Time, Tone};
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
    /// A message travels by all four. [`WebSocket::only`] chooses the one that properties and sentence are about.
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
    progress: Aside<Progress>,
}

/// What only figures and warnings need.
#[derive(Clone, Copy, Debug, Default)]
struct Progress {
    /// Whether the connections have broken.
    is_cut: bool,
    /// Whether each transport is done with the message.
    has_ended: [bool; 4],
    /// The messages of the whole run.
    sent: u32,
    /// How often a transport has lost one of them.
    lost: u32,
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
    /// The page has the message. If `was_cut`, that took a reconnect.
    Arrived {
        transport: Transport,
        text: Rc<str>,
        took: Span,
        was_cut: bool,
    },
    Lost(Transport, Rc<str>),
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
    const LAWS: &'static [Law<Trips>] = properties::LAWS;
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
        let Progress { sent, lost, .. } =
            state.as_ref().map(|trip| trip.progress.0).unwrap_or_default();
        *state = Some(Trip {
            text,
            sent: cx.now(),
            record: Rc::new(record),
            underway: Transport::ALL.len() as u8,
            progress: Aside(Progress { sent: sent + 1, lost, ..Progress::default() }),
        });
    }

    fn on_event(&self, state: &mut Option<Trip>, event: Event, cx: &mut Cx<'_, Trips>) {
        let Some(Trip { text, record, underway, progress: Aside(progress), .. }) = state else {
            return;
        };
        let Event::End(transport) = event else {
            progress.is_cut = true;
            return cx.tell(Fact::Cut);
        };
        let (delivery, text) = (record.of(transport), text.clone());
        *underway -= 1;
        progress.has_ended[transport.place()] = true;
        progress.lost += u32::from(delivery.is_lost);
        cx.tell(match delivery.is_lost {
            true => Fact::Lost(transport, text),
            false => {
                Fact::Arrived { transport, text, took: delivery.took, was_cut: delivery.was_cut() }
            }
        });
    }

    fn figures(&self, state: &Option<Trip>) -> Vec<Figure> {
        const LATENCIES: [(&str, &str); 4] = [
            ("poll_latest", "latest latency, polling"),
            ("long_latest", "latest latency, long polling"),
            ("events_latest", "latest latency, SSE"),
            ("socket_latest", "latest latency, WebSocket"),
        ];
        let progress = state.as_ref().map(|trip| trip.progress.0).unwrap_or_default();
        let count =
            |key, label, count: u32| Figure { key, label, value: Some(count.into()), unit: "" };
        let latency = |transport: Transport| {
            let (key, label) = LATENCIES[transport.place()];
            let delivery = state.as_ref().map(|trip| trip.record.of(transport));
            let arrived =
                delivery.filter(|it| progress.has_ended[transport.place()] && !it.is_lost);
            Figure {
                key,
                label,
                value: arrived.map(|it| (it.took.as_secs_f64() * 1e3).round()),
                unit: "ms",
            }
        };
        let counts = [
            count("sent", "messages sent", progress.sent),
            count("lost", "losses, all transports", progress.lost),
        ];
        counts.into_iter().chain(Transport::ALL.map(latency)).collect()
    }

    fn say(&self, fact: &Fact) -> Said {
        match fact {
            Fact::Sent(text) => Said::plain(format!("the server has “{text}” to send")),
            Fact::Cut => Said::mark(Tone::Lost, "every connection broke"),
            Fact::Arrived { transport, text, took, .. } => Said::mark(
                Tone::Ok,
                format!("{}: “{text}” arrived after {}", transport.name(), duration(*took)),
            ),
            Fact::Lost(transport, text) => {
                Said::mark(Tone::Lost, format!("{}: “{text}” is lost", transport.name()))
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
            format!("Cut the connections while “{text}” travels")
        } else {
            format!("Send “{text}”")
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
        Ok(Trips { transports: WebSocket::of(params)? })
    }

    fn summary(&self, state: &Option<Trip>) -> String {
        state.as_ref().map_or_else(
            || "A server and a page are connected by polling, long polling, server-sent events and a WebSocket.".into(),
            |trip| play::of_trip(self, trip).text,
        )
    }

    fn concerns(&self, law: &str) -> bool {
        lab_kit::Lab::concerns(&self.transports, law)
    }

    fn warning(&self, state: &Option<Trip>, law: &str) -> Option<String> {
        properties::warning(state.as_ref()?, law)
    }

    #[cfg(feature = "view")]
    fn stage(frame: &kernel::Frame<'_, Trips>, scene: &lab_kit::view::Scene) -> yew::Html {
        view::picture(frame, scene)
    }
}
