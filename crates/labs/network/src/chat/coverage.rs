//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["people", "rooms", "servers"],
    budgets: &[
        BudgetName::work("chat messages", "message").with_key("messages"),
        BudgetName::fault("broken connections", "broken connection"),
        BudgetName::fault("server crashes", "server crash"),
        BudgetName::fault("partitions from the log", "partition from the log"),
        BudgetName::fault("slow readers", "slow reader"),
    ],
    mistakes: &[
        Mistake::new(
            "after-a-cut=new-number",
            "same-number",
            "A client resends a message under a new id.",
        ),
        Mistake::new(
            "mistake=early-ack",
            "none",
            "The server acknowledges a message before it is stored.",
        ),
        Mistake::new("mistake=by-time", "none", "A client resumes by time instead of by offset."),
        Mistake::new(
            "mistake=no-order",
            "none",
            "The server sends messages that can overtake each other.",
        ),
        Mistake::new(
            "mistake=early-welcome",
            "none",
            "A server lets in a client that is ahead of it.",
        )
        .needs("servers=2"),
        Mistake::new("mistake=every-room", "none", "The server broadcasts to all rooms.")
            .needs("rooms=2"),
        Mistake::new("after-a-cut=never-again", "same-number", "A client never resends a message."),
    ],
    ..Coverage::NONE
};
