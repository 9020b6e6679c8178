//! The parameters, and what follows from them.

use super::packet::Numbers;
use super::router::Nat;
use kernel::Range::{Linear, Log, Switch};
use kernel::Span;

/// The time between two words of the sentence, or two positions of the game.
pub const TICK: Span = Span::millis(50);

kernel::choices! {
    /// What is sent.
    pub enum Example {
        /// One word in each packet.
        Sentence = "sentence",
        /// One position of a player in each packet.
        Game = "game",
        /// All data is ready at the start.
        File = "file",
        /// Two browsers look for a path to each other.
        Call = "call",
        /// The textbook protocol.
        AlternatingBit = "alternating-bit",
    }
}

kernel::choices! {
    /// The protocols that carry the data.
    pub enum Protocols {
        /// Side by side.
        Both = "both",
        /// TCP alone.
        Tcp = "tcp",
        /// UDP alone.
        Udp = "udp",
    }
}

kernel::choices! {
    /// A rule of TCP that is left out.
    pub enum Mistake {
        /// All rules hold.
        None = "none",
        /// The client sends each packet once.
        NoResend = "no-resend",
        /// The client sends without regard to the server's buffer.
        IgnoreWindow = "ignore-window",
        /// The server opens a connection for each SYN.
        TwoWayHandshake = "two-way-handshake",
        /// Once the connection is open, only duplicate acknowledgements cause a resend.
        NoDataTimeout = "no-data-timeout",
    }
}

kernel::params! {
    /// Two hosts and the network between them.
    #[derive(Clone, Debug)]
    pub struct Transport {
        /// A client sends a sentence, a game’s positions or a file. A call connects two browsers by WebRTC.
        /// The alternating bit is a textbook protocol.
        major example: Example = 0, Example::RANGE, "Example",
            labels: &["a sentence", "a game", "a file", "a call", "alternating bit"];
        /// What carries the sentence or the game. With both, the properties are about TCP. A file always goes by TCP.
        major protocol: Protocols = 0, Protocols::RANGE, "Protocol",
            labels: &["both", "TCP", "UDP"];
        /// How many of 1,000 data packets the network loses at random: 10 ‰ is 1 %.
        major loss: u32 = 0, Linear(0, 300), "Loss", "‰";
        /// How many packets the server’s buffer holds. A correct client never has more on their way.
        major window: u32 = 4, Log(1, 512), "Receive window", "packets";
        /// A rule of TCP that is left out on purpose.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "no resend", "ignores the window", "two-way handshake", "no timeout for data"];
        /// How many packets the client has to send. A packet of a file has 1,460 bytes.
        minor packets: u32 = 7, Log(1, 10_000), "Packets";
        /// How long a packet and its acknowledgement take together (RTT).
        minor round_trip: Span = 200, Log(10, 1_000), "Round trip", "ms";
        /// How long the server’s application needs to read one packet from TCP’s buffer.
        minor reading: Span = 0, Linear(0, 1_000), "Reading time", "ms";
        /// Whether packets take different times, so that one can overtake another.
        minor overtaking: bool = 0, Switch, "Overtaking";
        /// The size of a sequence number. Small numbers repeat soon, and the window may use only half of them.
        minor sequence_bits: u8 = 32, Linear(1, 32), "Sequence number", "bits";
        /// The kind of NAT in Alice’s router, in a call. Each kind lets in less than the one before.
        minor alice_nat: Nat = 3, Nat::RANGE, "Alice’s NAT",
            labels: &["none", "full cone", "restricted", "port-restricted", "symmetric"];
        /// The kind of NAT in Bob’s router, in a call. Each kind lets in less than the one before.
        minor bob_nat: Nat = 3, Nat::RANGE, "Bob’s NAT",
            labels: &["none", "full cone", "restricted", "port-restricted", "symmetric"];
        /// Whether a TURN server relays a call that finds no direct path.
        minor turn: bool = 1, Switch, "TURN server";
        /// The client sends nothing but your own words, by TCP and by UDP.
        hidden by_hand: bool = 0, Switch, "Your words, by hand";
    }
}

impl Transport {
    pub(super) fn has_tcp(&self) -> bool {
        match self.example {
            Example::Sentence | Example::Game => self.protocol != Protocols::Udp,
            example => example == Example::File,
        }
    }

    pub(super) fn has_udp(&self) -> bool {
        matches!(self.example, Example::Sentence | Example::Game) && self.protocol != Protocols::Tcp
    }

    pub(super) fn numbers(&self) -> Numbers {
        Numbers::of_bits(self.sequence_bits)
    }

    /// When the client has its first data. A game begins once TCP is connected.
    pub(super) fn first_write(&self) -> Span {
        if self.example == Example::Game { self.round_trip + TICK } else { Span::ZERO }
    }

    pub(super) fn one_way(&self) -> Span {
        Span::micros(self.round_trip.as_micros() / 2)
    }

    /// The time-out after so many in a row. RFC 6298 gives three round trips after the first measurement, at
    /// least one second, doubles it each time, and allows a limit of a minute.
    pub(super) fn time_out(&self, expired: u8) -> Span {
        let first = (self.round_trip * 3).max(Span::secs(1));
        (first * (1 << expired.min(6))).min(Span::secs(60))
    }
}
