//! The choices of *Fix it*, and the search that judges them.

use super::properties::{AGREE, ARRIVES};
use lab_kit::fix::Explanation::Violates;
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Rule,
    choices: &[
        Choice::new(
            "Start no timer for unacknowledged data",
            "mistake=no-data-timeout",
            Violates(
                ARRIVES,
                "Without a timer, the client resends only when later packets cause three duplicate acknowledgements. \
                 Here the last packet is lost, and none follows it. The client never learns of the loss.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Skip the third packet of the handshake",
            "mistake=two-way-handshake",
            Violates(
                AGREE,
                "The third packet does nothing against a loss. It guards against an old SYN: one from an earlier \
                 connection arrives, and the server opens a connection that no client wants.",
            ),
        ),
        Choice::new(
            "Free a packet’s memory once it is sent",
            "mistake=no-resend",
            Violates(
                ARRIVES,
                "The client keeps no copy, so it can resend nothing. Here the network loses the very first packet, \
                 the SYN, and the connection never opens. A lost word stops the transfer in the same way.",
            ),
        )
        .in_code(1),
    ],
    lesson_at: "Repairing a loss",
    judge: Judge::Proof(Proof {
        question: "Can TCP fail to deliver a word?",
        harm: ARRIVES,
        scene: "protocol=tcp&packets=4",
        system: "four words by TCP",
        budgets: "lost packets=1&early timeouts=1&old SYNs=1",
        ..Proof::NONE
    }),
};
