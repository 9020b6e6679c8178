//! The choices of *Fix it*, and the search that judges them.

use super::model::ACCURATE;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Send heartbeats to all, and let a majority decide",
            "detector=majority",
            Costs(
                "One bad link makes only one server suspect s1, and that is no majority. The cost: every server sends heartbeats to every other. And a freeze that outlasts the timeout still looks like a crash.",
            ),
        ),
        Choice::new(
            "Ping at random, and give a suspect time to refute",
            "detector=swim&helpers=0",
            Violates(
                ACCURATE,
                "The ping of s2 is lost, so s2 suspects s1. Gossip picks its receivers at random, and here the suspicion never reaches s1. So s1 cannot refute it before the timeout. Among many servers this is rare, but possible.",
            ),
        ),
        Choice::new(
            "Raise the heartbeat timeout from 3 to 8 seconds",
            "timeout=8000",
            Violates(
                ACCURATE,
                "The partition outlasts the timeout. No heartbeat reaches s2, so s2 declares s1 dead, only later. A real crash is now noticed later too.",
            ),
        ),
        Choice::new(
            "Ping at random, and retry through other servers",
            "detector=swim",
            Costs(
                "This is SWIM: a helper reaches s1 over another link, and passes the ack back. The cost: more messages for each failed ping, and a later verdict on a crash. A freeze that outlasts the timeout still looks like a crash.",
            ),
        ),
    ],
    lesson_at: "SWIM: ask others before you accuse",
    judge: Judge::Proof(Proof {
        question: "Can a bad link get a live server declared dead?",
        harm: ACCURATE,
        scene: "servers=3",
        system: "three servers",
        budgets: "crashes=1&network partitions=1",
        ..Proof::NONE
    }),
};
