//! The choices of *Fix it*, and the search that judges them.

use super::properties::{ANSWERED, ONCE};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Run the health checks four times as often",
            "interval=500",
            Violates(
                ANSWERED,
                "The balancer sends a GET to a healthy server, which then crashes. A health \
                 check only keeps later requests away from that server, however often the \
                 check runs.",
            ),
        ),
        Choice::new(
            "Resend an unanswered GET or POST to another server",
            "mistake=resend-posts",
            Violates(
                ONCE,
                "A server carries out a POST, and crashes before its response. The balancer \
                 sees only a closed connection, and resends the POST. A second server carries \
                 it out again.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Resend an unanswered GET to another server",
            "mistake=none",
            Costs(
                "A GET is idempotent, so a second try does no harm. The cost: that GET takes \
                 longer, and a POST that may have arrived still fails. So does a GET that a \
                 server answers with an error.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Add two servers, so that each one carries less",
            "servers=5",
            Violates(
                ANSWERED,
                "Each GET still depends on the one server that the balancer picks. More \
                 servers make a crash hit fewer requests, but those still fail.",
            ),
        ),
    ],
    lesson_at: "When a server fails",
    judge: Judge::Proof(Proof {
        question: "Can a GET fail while another server is healthy?",
        harm: ANSWERED,
        scene: "clients=3&fall=1&rise=1",
        system: "two requests, and health checks that decide at once",
        budgets: "requests=2&crashes=1",
        ..Proof::NONE
    }),
};
