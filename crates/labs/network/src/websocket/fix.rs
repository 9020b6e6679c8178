//! The choices of *Fix it*, and the search that judges them.

use super::properties::NOTHING;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Queue each message on the server until the page polls",
            "way=polling",
            Violates(
                NOTHING,
                "The connection breaks while the response with the message is on its way. The server counts it as \
                 delivered, so the next poll does not get it.",
            ),
        ),
        Choice::new(
            "Number each message, and reconnect with the last number",
            "cursor=on",
            Costs(
                "The page reconnects with a cursor, the number of its last message, and the server resends all later \
                 ones. The cost: the server must number its messages and keep them, and a resent message is late.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Reconnect in 100 ms, before the next message is sent",
            "retry=100",
            Violates(
                NOTHING,
                "The message is lost with the old connection. However soon the page is back, the new connection carries \
                 only what the server sends from then on.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Use server-sent events, so the browser restores the stream",
            "way=events",
            Violates(
                NOTHING,
                "The browser does reconnect, but these events have no ids. So the browser cannot say what it has \
                 missed, and the new response carries only later messages.",
            ),
        ),
    ],
    lesson_at: "When the connection breaks",
    judge: Judge::Proof(Proof {
        question: "Can the page miss a message?",
        harm: NOTHING,
        system: "one page and one message from the server",
        budgets: "texts from the server=1&disconnects=1",
        ..Proof::NONE
    }),
};
