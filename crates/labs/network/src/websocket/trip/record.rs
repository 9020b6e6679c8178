//! One message in a run of the lab's own model, and all that travelled meanwhile.

use crate::websocket::WebSocket;
use crate::websocket::history::{InFlight, TransportHistory};
use crate::websocket::model::{Action, Event};
use crate::websocket::transport::{Party, Transport};
use crate::websocket::wire::Message;
use kernel::{Machine, Model, RecordedInput, Span, Time, UserAction, World};
use lab_kit::play::{driver, frame};

/// The mean time between the texts that page and server send by themselves: about four months.
const NEVER: Span = Span::secs(10_000_000);

/// What became of a message. Instants count from when the server had it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Record {
    /// When every connection broke.
    pub cut: Option<Span>,
    deliveries: [Delivery; 4],
}

/// What one transport did with it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Delivery {
    /// When it arrived, or was lost for good.
    pub took: Span,
    pub is_lost: bool,
    /// All that was sent until then.
    pub packets: Vec<Packet>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Packet {
    pub message: Message,
    pub sent: Span,
    /// When it arrived, or its connection broke.
    pub end: Span,
    pub is_lost: bool,
}

impl Packet {
    /// Whether the user's message is in it.
    pub fn has_text(&self) -> bool {
        matches!(self.message, Message::Push(_) | Message::Answer(1, 1))
    }
}

impl Record {
    /// Sends a message so many per cent of the way from one poll to the next.
    pub fn play(transports: &WebSocket, percent: u32, is_cut: bool) -> Record {
        let mut world = quiet(transports);
        let period = transports.poll_every.as_micros();
        let sent = Time::from_micros(
            world.now().as_micros().next_multiple_of(period) + period * u64::from(percent) / 100,
        );
        act(&mut world, sent, Action::Say(Party::Server));
        let cut = is_cut.then(|| Span::micros(transports.latency.as_micros() / 2));
        if let Some(cut) = cut {
            act(&mut world, sent + cut, Action::Cut);
        }
        // A transport keeps only its latest packets, so each is read as soon as it is done.
        let mut deliveries = [const { None }; 4];
        while deliveries.iter().any(Option::is_none) {
            world.advance(Time::END, 1, None);
            for (delivery, history) in deliveries.iter_mut().zip(&world.state().past.0.ways) {
                *delivery = delivery.take().or_else(|| Delivery::of(history, sent));
            }
        }
        Record { cut, deliveries: deliveries.map(Option::unwrap_or_default) }
    }

    pub fn of(&self, transport: Transport) -> &Delivery {
        &self.deliveries[transport.place()]
    }
}

impl Delivery {
    fn of(history: &TransportHistory, start: Time) -> Option<Delivery> {
        let ended = history.ended[Party::Server as usize].front()?;
        let packet = |&InFlight { message, sent, end, is_lost, .. }: &InFlight| {
            (sent >= start).then_some(())?;
            Some(Packet { message, sent: sent.since(start), end: end?.since(start), is_lost })
        };
        let packets = history.flights.iter().filter_map(packet).collect();
        Some(Delivery { took: ended.at.since(start), is_lost: ended.is_missed, packets })
    }

    /// Whether the message was on a connection that broke.
    pub fn was_cut(&self) -> bool {
        self.packets.iter().any(|packet| packet.has_text() && packet.is_lost)
    }
}

/// A world whose connections are all open, and in which nobody sends.
fn quiet(transports: &WebSocket) -> World<WebSocket> {
    let all = WebSocket { only: None, news_every: NEVER, words_every: NEVER, ..transports.clone() };
    let mut world = driver::world(all, 1);
    // A text that is due before the connections are open is skipped, and the next comes much later.
    for party in [Party::Server, Party::Page] {
        let offers =
            frame::<WebSocket>(&world).map(|frame| frame.event_queue.offers()).unwrap_or_default();
        let nth = offers.iter().position(|scheduled| scheduled.event == Event::Speak(party));
        take(
            &mut world,
            Time::ZERO,
            UserAction::Fire(nth.expect("each party has a first text") as u32),
        );
    }
    while !world.model().is_ready(world.state()) {
        world.advance(Time::END, 1, None);
    }
    world
}

fn act(world: &mut World<WebSocket>, at: Time, action: Action) {
    world.advance(at, u64::MAX >> 1, None);
    let user_action = UserAction::Say(world.model().write_action(&action).into());
    take(world, at, user_action);
}

fn take(world: &mut World<WebSocket>, at: Time, user_action: UserAction) {
    let input = RecordedInput { step: world.step() + 1, at, user_action, picks: Vec::new() };
    world.apply(&input, None).expect("the action is possible");
}
