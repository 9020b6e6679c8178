//! The choices of *Fix it*, and the search that judges them.

use super::properties::PRIVATE;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Lower the TTL of every copy to one second",
            "lifetime=1",
            Violates(
                PRIVATE,
                "The edge still stores one copy for the address. A second visitor who asks \
                 for that address gets the first visitor’s page.",
            ),
        ),
        Choice::new(
            "Revalidate a stored account page on each request",
            "mistake=waiters",
            Violates(
                PRIVATE,
                "Both visitors ask before the origin has answered. The edge coalesces their \
                 requests into one fetch, and gives its response to both. No stored copy is \
                 needed for that.",
            ),
        )
        .in_code(2),
        Choice::new(
            "Pass each request with a login on to the origin",
            "mistake=none",
            Costs(
                "The edge neither stores nor shares the response to a request with a login. \
                 The cost: each account page needs the long trip to the origin, and adds to \
                 its load.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Stop coalescing requests for the same address",
            "collapsing=off",
            Violates(
                PRIVATE,
                "No request waits for another visitor’s fetch. But the edge still stores the \
                 first account page, and serves that copy to the next visitor.",
            ),
        ),
    ],
    lesson_at: "One URL, different responses",
    judge: Judge::Proof(Proof {
        question: "Can a visitor see another person’s account?",
        harm: PRIVATE,
        scene: "edges=1&room=300",
        system: "one edge, and two requests by Ada or Raj",
        budgets: "requests=2",
        ..Proof::NONE
    }),
};
