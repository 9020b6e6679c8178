//! Events, actions and facts, with their words.

use super::packet::{Packet, Protocol};
use kernel::{About, Aim, Budget, Lane, Sense, Tone};
use std::fmt;
use std::rc::Rc;

pub const LOSSES: Budget = Budget(Budget::FIRST);
pub const EARLY_TIME_OUTS: Budget = Budget(Budget::FIRST + 1);
pub const OLD_SYNS: Budget = Budget(Budget::FIRST + 2);

const CLIENT: u8 = 0;
const SERVER: u8 = 1;

/// A browser in a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Peer {
    Alice,
    Bob,
}

impl Peer {
    pub fn other(self) -> Peer {
        if self == Peer::Alice { Peer::Bob } else { Peer::Alice }
    }
}

impl fmt::Display for Peer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(["Alice", "Bob"][*self as usize])
    }
}

/// The word in a packet, where the user has chosen it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Word(pub Option<Rc<str>>);

impl fmt::Display for Word {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.as_ref().map_or(Ok(()), |word| write!(f, " (“{word}”)"))
    }
}

fn wire(packet: Packet, lane: u32) -> About {
    let (from, to) = if packet.is_for_server() { (CLIENT, SERVER) } else { (SERVER, CLIENT) };
    About { lane: Some(Lane(lane)), ..About::wire(from, to) }
}

kernel::worded! {
    /// What happens by itself.
    pub enum Event: About {
        Connect = About::step(CLIENT), "the client connects";
        Write = About::step(CLIENT), "the client has new data";
        Arrive { packet: Packet, lane: u32 } = wire(*packet, *lane), "{packet}";
        TimeOut = About::timer(CLIENT), "timeout";
        Read = About::step(SERVER), "the application reads";
        Step = About::step(CLIENT), "the next step";
    }
}

kernel::worded! {
    /// What a user does.
    pub enum Action: Aim {
        Lose = Aim::at(SERVER).for_one(LOSSES).or_by_chance(), "Lose the client’s next packet";
        LoseAck = Aim::at(CLIENT).for_one(LOSSES).or_by_chance(), "Lose the next acknowledgement";
        OldSyn = Aim::at(SERVER).for_one(OLD_SYNS), "Deliver an old SYN";
        Hold = Aim::at(CLIENT), "Delay the next TCP data packet";
        Drop { part: u32 } = Aim::at(SERVER), "Lose packet {part}";
        Again { part: u32 } = Aim::at(CLIENT), "Start again, and lose packet {part}";
    }
}

const LOST: Sense = Sense::mark(Tone::Lost);
const WAIT: Sense = Sense::mark(Tone::Wait);
const GOOD: Sense = Sense::mark(Tone::Ok);

kernel::worded! {
    /// What the log says.
    pub enum Fact: Sense {
        Sent { packet: Packet, word: Word } = Sense::PLAIN, "the client sends {packet}{word}";
        Lost { packet: Packet, word: Word } = LOST, "the network loses {packet}{word}";
        Answered { packet: Packet } = Sense::PLAIN, "the server answers with {packet}";
        ClientOpened = Sense::note(Tone::Ok, CLIENT), "the client opens the connection";
        ServerOpened { syn: Packet } = Sense::note(Tone::Plain, SERVER), "the server opens a connection for the {syn}";
        WasReset = Sense::note(Tone::Ok, SERVER), "the server gets the reset and forgets the old SYN";
        Ignored { packet: Packet, word: Word } = Sense::PLAIN, "the server ignores {packet}{word}";
        Blocked { part: u32, word: Word } = Sense::PLAIN, "TCP packet {part}{word} waits behind a hole";
        Buffered { part: u32, word: Word } = Sense::PLAIN, "TCP packet {part}{word} waits for the application";
        Refused { part: u32, word: Word } = LOST, "the buffer has no room for TCP packet {part}{word}";
        Read { protocol: Protocol, part: u32, word: Word } = Sense::PLAIN,
            "the application reads {protocol} packet {part}{word}";
        Finished = GOOD, "the application has read all that TCP carried";
        Acknowledged { part: u32, word: Word } = Sense::PLAIN,
            "the client learns that all up to packet {part}{word} has arrived";
        AskedAgain { part: u32, word: Word } = Sense::PLAIN, "a duplicate acknowledgement asks for packet {part}{word}";
        Stalled = Sense::PLAIN, "the server’s buffer is full, so the client waits";
        FastRetransmit { part: u32, word: Word } = WAIT,
            "after three duplicates, the client takes packet {part}{word} for lost";
        TimedOut { ms: u64, has_data: bool } = WAIT, "the client’s timeout of {ms} ms expires";

        Restarted = Sense::PLAIN, "the protocol starts in another of its eight initial states";
        SentValue { value: char, bit: u8 } = Sense::PLAIN, "the sender sends the new value {value} with bit {bit}";
        ResentValue { value: char, bit: u8 } = Sense::PLAIN, "the sender resends {value} with bit {bit}";
        Delivered { value: char, bit: u8 } = GOOD, "bit {bit} is new, so the receiver delivers {value}";
        Repeated { bit: u8 } = Sense::PLAIN, "bit {bit} is not new, so the receiver ignores the packet";
        SentBit { bit: u8 } = Sense::PLAIN, "the receiver acknowledges bit {bit}";
        GotBit { bit: u8 } = Sense::PLAIN, "the sender gets the acknowledgement of bit {bit}";
        LostValue = LOST, "the network loses a packet";
        LostBit = LOST, "the network loses an acknowledgement";
        WireFull = Sense::PLAIN, "the wire is full, so nothing is sent";

        AskedStun { peer: Peer } = Sense::PLAIN, "the STUN server sees the public address of {peer}";
        Learned { peer: Peer, port: u16 } = Sense::PLAIN, "{peer} learns the public port {port}";
        Signalled { peer: Peer } = Sense::PLAIN, "the signalling server passes on the addresses of {peer}";
        Unreachable { peer: Peer } = WAIT, "the private address of {peer} cannot be reached";
        Filtered { peer: Peer, port: u16 } = LOST, "the router of {peer} drops a packet from port {port}";
        Admitted { peer: Peer } = Sense::PLAIN, "a test packet reaches {peer}";
        Connected { is_direct: bool } = GOOD, "the response arrives, so the browsers are connected";
        Talked { peer: Peer } = Sense::PLAIN, "{peer} receives the other browser’s data";
        GaveUp = LOST, "no path is left, so the call fails";
    }
}
