//! The choices of *Fix it*, and the search that judges them.

use super::properties::{LED, NO_HERD};
use lab_kit::fix::Explanation::Violates;
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Rule,
    choices: &[
        Choice::new(
            "Leave the broker’s name out of its znode",
            "named=off",
            Violates(
                LED,
                "The response to a broker’s request is lost. The broker cannot recognise its znode, and creates a second one. Its session keeps the first znode alive, so all brokers wait behind that znode.",
            ),
        ),
        Choice::new(
            "Keep a znode until its broker deletes it",
            "ephemeral=off",
            Violates(
                LED,
                "The first broker in line crashes, so it never deletes its znode. No watch fires, and the other brokers wait for ever. An ephemeral znode would end with the session.",
            ),
        ),
        Choice::new(
            "Watch the first znode, not the one just ahead",
            "watch=first",
            Violates(
                NO_HERD,
                "The next broker still takes over. But one deleted znode wakes every waiting broker, and each asks ZooKeeper again: the herd effect.",
            ),
        ),
    ],
    lesson_at: "Electing a leader: take a number",
    judge: Judge::Proof(Proof {
        question: "Can the brokers be left without a controller?",
        harm: LED,
        scene: "brokers=3",
        system: "three brokers that elect a controller",
        budgets: "faults=1",
        ..Proof::NONE
    }),
};
