//! What picture and figures need to know of a transfer's past. A search records none of it.

use super::packet::Packet;
use kernel::{Span, Time};
use std::collections::VecDeque;
use std::rc::Rc;

/// How many places, round trips and packets of the handshake are remembered.
const PLACES: u32 = 256;
const ROUNDS: usize = 60;
const HANDSHAKE: usize = 8;

#[derive(Clone, Debug, Default)]
pub struct History {
    pub began: Time,
    /// Of TCP and of UDP.
    pub tracks: [Track; 2],
    /// The latest packets of the handshake, each with whether it was lost.
    pub handshake: VecDeque<(Packet, bool)>,
    /// The latest round trips in which TCP sent data.
    pub rounds: VecDeque<Round>,
    pub resent: u32,
    /// The user's own words, one for each part.
    pub words: Vec<Rc<str>>,
}

/// The past of one protocol.
#[derive(Clone, Debug, Default)]
pub struct Track {
    places: Vec<Place>,
    /// When the application last got a newer part.
    pub last_news: Option<Time>,
    /// The longest time between two such instants.
    pub longest_pause: Span,
}

/// The past of one place in the data.
#[derive(Clone, Copy, Debug, Default)]
pub struct Place {
    number: u32,
    /// How often its packet was lost in the network.
    pub losses: u32,
    /// Whether its packet found the buffer full.
    pub was_refused: bool,
    /// Whether its packet was sent again.
    pub was_resent: bool,
    /// Whether duplicate acknowledgements caused that.
    pub was_asked_for: bool,
    /// The part that the application read there.
    pub read: Option<u32>,
    /// Whether a later part was read before.
    pub is_late: bool,
}

/// One round trip of TCP.
#[derive(Clone, Copy, Debug, Default)]
pub struct Round {
    /// The handshake is round trip 0.
    pub number: u32,
    pub sent: u32,
    /// The last part that was sent by its end.
    pub highest: u32,
    pub has_loss: bool,
}

impl History {
    pub fn shake(&mut self, packet: Packet) {
        if self.handshake.len() == HANDSHAKE {
            self.handshake.pop_front();
        }
        self.handshake.push_back((packet, false));
    }

    /// The round trip of an instant.
    pub fn round(&mut self, now: Time, round_trip: Span) -> &mut Round {
        let number = (now.since(self.began).as_micros() / round_trip.as_micros()).max(1) as u32;
        if self.rounds.back().is_none_or(|round| round.number != number) {
            let highest = self.rounds.back().map_or(0, |round| round.highest);
            if self.rounds.len() == ROUNDS {
                self.rounds.pop_front();
            }
            self.rounds.push_back(Round { number, highest, ..Round::default() });
        }
        let last = self.rounds.len() - 1;
        &mut self.rounds[last]
    }
}

impl Track {
    #[cfg(feature = "view")]
    pub fn place(&self, number: u32) -> Place {
        let kept = self.places.get((number % PLACES) as usize);
        kept.filter(|place| place.number == number).copied().unwrap_or_default()
    }

    pub fn place_mut(&mut self, number: u32) -> &mut Place {
        let slot = (number % PLACES) as usize;
        self.places.resize(self.places.len().max(slot + 1), Place::default());
        if self.places[slot].number != number {
            self.places[slot] = Place { number, ..Place::default() };
        }
        &mut self.places[slot]
    }

    /// Notes that the application read a part at a place.
    pub fn read(&mut self, number: u32, part: u32, is_late: bool, now: Time) {
        let place = self.place_mut(number);
        (place.read, place.is_late) = (Some(part), is_late);
        if !is_late && let Some(before) = self.last_news.replace(now) {
            self.longest_pause = self.longest_pause.max(now.since(before));
        }
    }
}
