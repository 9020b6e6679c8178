//! Card and presets.

use super::params::{Example, Transport};
use super::properties::{self, State};
use super::story::GUIDE;
use super::{lesson, metrics, trials};
use kernel::sweep::Length;
use lab_kit::check::Small;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { Transport::PARAMS;
    ["TCP beside UDP"]
    "calm", "Nothing is lost", "seed=1",
        "TCP shakes hands first, and then slides its window over the sentence. UDP just sends.";
    "send", "Send your own words", "by-hand=on&seed=1",
        "A client sends the same words by TCP and by UDP, one word in each packet. Press “Send”, or press a \
         word to lose it.";
    "hole", "A sentence with a hole", "seed=1&cues=Sdrop%202",
        "The second word is lost in both protocols. UDP delivers the rest, and TCP waits for a resend.";
    "game", "A game", "example=game&packets=12&window=16&seed=1&cues=Sdrop%204",
        "One position is lost. With UDP the player moves on. With TCP the player freezes, and then jumps.";

    ["How fast TCP sends"]
    "slow-reader", "A slow reader", "protocol=tcp&window=3&reading=400&seed=1",
        "The server reads slowly. Its buffer fills, the window closes, and the client waits.";
    "back-off", "Lost three times", "protocol=tcp&seed=1&cues=Sdrop%207_Sdrop%207_Sdrop%207",
        "The last word is lost three times. The client resends it after 1, 2 and 4 seconds.";
    "file", "Slow start", "example=file&packets=685&window=512&seed=1",
        "A file of one megabyte needs seven round trips after the handshake, because the window starts at 10 packets.";
    "sawtooth", "A file with 1 % loss", "example=file&packets=5000&window=64&loss=10&round-trip=500&seed=1",
        "Each loss halves the window, and each round trip adds one packet.";

    ["Old packets"]
    "old-syn", "An old SYN", "protocol=tcp&seed=1&cues=Soldsyn",
        "A SYN of an earlier connection arrives first. The client answers with a reset, and the server forgets it.";
    "two-way", "A two-way handshake", "protocol=tcp&mistake=two-way-handshake&seed=1&cues=Soldsyn",
        "The server does not wait for a third packet. It opens a connection for an old SYN.";
    "overtaking", "Packets overtake each other", "protocol=tcp&packets=3&window=2&overtaking=on&seed=1",
        "Each packet takes its own time. The tab Check tries every order of arrival, and TCP delivers in order.";
    "alternating-bit", "One bit is enough", "example=alternating-bit&packets=1&seed=1",
        "Packets keep their order, so one bit tells a new value from a resend. Chance chooses each step.";
    "wrap", "One bit is not enough", "protocol=tcp&sequence-bits=1&overtaking=on&seed=1&cues=Shold",
        "The first word is delayed until its sequence number is in use again. The server takes it for the third.";

    ["Peer to peer"]
    "call", "Two browsers behind routers", "example=call&packets=1&seed=1",
        "Each browser learns its public address by STUN. Both send, so both routers let the other one in.";
    "relay", "A call that needs TURN", "example=call&alice-nat=symmetric&packets=1&seed=1",
        "Alice’s router takes a new port for each destination. No direct path works, so TURN relays the call.";
}

impl Lab for Transport {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "transport",
            title: lesson::TITLE,
            question: "What does TCP do for you, and what does it cost?",
            chapter: crate::TITLE,
            check: Some(
                "Whichever packet is lost, does TCP deliver all data in order? And UDP, with Protocol set to udp?",
            ),
            ..Card::NONE
        },
        params: Transport::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::own_words::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "a receive window of two, and three packets that keep their order unless Overtaking is on",
                preset: None,
                params: &[("packets", 3), ("window", 2), ("loss", 0)],
                budgets: &[],
                measure: "packets",
            }),
            coverage: trials::COVERAGE,
            grids: trials::GRIDS,
            tallies: trials::TALLIES,
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::steps(100_000),
            formulas: metrics::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(Transport::read(params))
    }

    fn concerns(&self, law: &str) -> bool {
        properties::concerns(self, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        properties::warning(self, state, law)
    }

    fn summary(&self, state: &State) -> String {
        match state {
            State::Transfer(transfer) => {
                let [by_tcp, by_udp] = transfer.readers.each_ref().map(|reader| reader.count);
                let mut text = format!("A client sends {} packets to a server.", self.packets);
                if self.has_tcp() {
                    let blocked = transfer.receiver.blocked();
                    text += &format!(" Read from TCP: {by_tcp}. Waiting behind a hole: {blocked}.");
                }
                if self.has_udp() {
                    text += &format!(" Read from UDP: {by_udp}.");
                }
                text
            }
            State::AlternatingBit(protocol) => format!(
                "The sender has value {} and bit {}. The receiver has value {} and bit {}.",
                protocol.sent, protocol.sender_bit, protocol.received, protocol.receiver_bit
            ),
            State::Call(call) => format!(
                "Alice’s NAT is {}, and Bob’s is {}. {}.",
                self.alice_nat.name(),
                self.bob_nat.name(),
                call.status()
            ),
        }
    }

    fn speed(&self) -> Option<f64> {
        let round_trips = match self.example {
            Example::File if self.loss > 0 || self.packets > 8 * self.window => 4.0,
            Example::File => 1.0,
            _ => 0.5,
        };
        Some(round_trips * self.round_trip.as_secs_f64())
    }
}
