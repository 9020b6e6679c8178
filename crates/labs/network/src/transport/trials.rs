//! What the lab claims: mistakes, counts of states, counterexamples and published numbers.

use super::lesson::sources::{NAT_RFC, SPECIFICATION};
use super::params::{Example, Transport};
use super::properties::{
    AGREE, ARRIVES, BLOCKED, CAN_FINISH, CONNECT, DIRECT, DUPLICATE, ONCE, ORDER, RESET, ROOM,
    TIMED_OUT, UDP_ARRIVES, UDP_ORDER,
};
use super::router::Nat;
use lab_kit::check::Trial::{self, Breaks, Broken, Counted, Grids, Proved, Shows};
use lab_kit::check::grid::{Axis, Claim, Grid};
use lab_kit::check::tally::{Published, Tally};
use lab_kit::check::{BudgetName, Coverage, FaultParam, Mean, Mistake};

const NO_RELAY: &str = "No TURN server relays the call.";

pub const COVERAGE: Coverage = Coverage {
    size: &["packets", "window"],
    budgets: &[
        BudgetName::fault("lost packets", "lost packet"),
        BudgetName::fault("early timeouts", "early timeout"),
        BudgetName::fault("old SYNs", "old SYN"),
    ],
    fault_params: &[
        FaultParam { param: "loss", budget: "lost packets" },
        FaultParam { param: "overtaking", budget: "" },
    ],
    mistakes: &[
        Mistake::new(
            "protocol=udp&example=sentence|game",
            "tcp",
            "UDP neither resends nor orders packets.",
        ),
        Mistake::new("mistake=no-resend", "none", "The client never resends a packet."),
        Mistake::new("mistake=ignore-window", "none", "The client ignores the receive window."),
        Mistake::new(
            "mistake=two-way-handshake",
            "none",
            "The server opens a connection for any SYN.",
        ),
        Mistake::new(
            "mistake=no-data-timeout",
            "none",
            "The client resends data only after three duplicate acknowledgements.",
        ),
        Mistake::new(
            "sequence-bits=1&example=sentence|game|file",
            "32",
            "Sequence numbers repeat while an old packet can still arrive.",
        )
        .needs("overtaking=on"),
        Mistake::new(
            "overtaking=on&example=alternating-bit",
            "off",
            "Packets with one bit overtake each other.",
        ),
        Mistake::new(
            "turn=off&example=call&alice-nat=symmetric&bob-nat=port-restricted|symmetric",
            "on",
            NO_RELAY,
        ),
        Mistake::new(
            "turn=off&example=call&alice-nat=port-restricted&bob-nat=symmetric",
            "on",
            NO_RELAY,
        ),
    ],
    ..Coverage::NONE
};

pub const TALLIES: &[Tally] = &[Tally {
    key: "alternating-bit",
    title: "The alternating bit (TLC’s depth is 10; here one more step chooses the initial state)",
    rows: Axis { param: "example", values: &[Example::AlternatingBit as i64] },
    published: &[Published {
        setting: Example::AlternatingBit as i64,
        distinct: 240,
        generated: Some(1_392),
        depth: None,
        by: "TLC",
        source: SPECIFICATION,
    }],
}];

pub const GRIDS: &[Grid] = &[Grid {
    key: "nat",
    title: "Which routers connect without TURN",
    law: CONNECT,
    base: &[("example", Example::Call as i64), ("turn", 0)],
    limits: [0; 8],
    panels: None,
    rows: Axis { param: "alice-nat", values: &[0, 1, 2, 3, 4] },
    columns: Axis { param: "bob-nat", values: &[0, 1, 2, 3, 4] },
    claim: Claim {
        text: "",
        source: NAT_RFC,
        holds: |params| {
            let Transport { alice_nat, bob_nat, .. } = Transport::read(params);
            alice_nat.max(bob_nat) < Nat::Symmetric || alice_nat.min(bob_nat) < Nat::PortRestricted
        },
        differs: Some(
            "A symmetric NAT sends from a port that STUN never saw. The call fails if the other router checks ports.",
        ),
    },
}];

const ALL: &str = "lost=1&early=1&old=1";

const fn exactly(scene: &'static str, metric: &'static str, value: f64) -> Trial {
    Trial::mean(Mean { scene, metric, seeds: 1, value, tolerance: 0.0 })
}

pub const TRIALS: &[Trial] = &[
    Proved("calm&packets=3&window=2", ALL, 34_086),
    Proved("overtaking", "lost=1&early=1", 7_484),
    Proved("calm&protocol=tcp&packets=3&window=1&reading=100", "lost=2", 1_755),
    Proved("file&packets=5&window=4", "lost=2", 797),
    Proved("calm&protocol=tcp&packets=3&sequence-bits=1", "lost=1&early=1", 758),
    Counted("alternating-bit", "", [240, 1_392, 11, 1]),
    Broken("alternating-bit&overtaking=on", "", ONCE, 8),
    Broken("calm&protocol=udp&packets=3", "lost=1", UDP_ORDER, 5),
    Breaks("hole&protocol=udp", UDP_ARRIVES),
    Broken("file&packets=3&mistake=no-resend", "lost=1", ARRIVES, 3),
    Broken("file&packets=3&mistake=no-resend", "lost=1", CAN_FINISH, 1),
    Broken("file&packets=3&window=2&mistake=ignore-window", "", ROOM, 3),
    Broken("file&packets=3&mistake=two-way-handshake", "old=1", AGREE, 2),
    Broken("file&packets=3&sequence-bits=1&overtaking=on", "early=1", ORDER, 8),
    Broken("file&packets=5&window=1&sequence-bits=2&overtaking=on", "early=1", ORDER, 12),
    Grids(&[
        12, 13, 13, 13, 13, 12, 14, 15, 15, 15, 12, 14, 15, 15, 15, 12, 14, 15, 15, 12, 14, 16,
    ]),
    Shows("hole", BLOCKED),
    Shows("back-off", TIMED_OUT),
    Shows("old-syn", RESET),
    Shows("call", DIRECT),
    Shows("wrap&sequence-bits=32", DUPLICATE),
    Breaks("wrap", ORDER),
    Breaks("relay&turn=off", CONNECT),
    exactly("file&packets=10", "round_trips", 1.0),
    exactly("file&packets=11", "round_trips", 2.0),
    exactly("file&packets=630", "round_trips", 6.0),
    exactly("file", "round_trips", 7.0),
    exactly("game", "udp_pause", 100.0),
    exactly("game", "tcp_pause", 400.0),
    Trial::mean(Mean {
        scene: "sawtooth&packets=10000",
        metric: "per_round_trip",
        seeds: 4,
        value: 12.25,
        tolerance: 0.1,
    }),
];
