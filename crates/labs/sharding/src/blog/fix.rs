//! The choices of *Fix it*, and the search that judges them.

use super::properties::{NO_REPEAT, NO_SKIP};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Filter out the ids that the reader has already seen",
            "paging=filtered-offset",
            Violates(
                NO_SKIP,
                "The filter hides repeated rows, but rows can also move up. A post of page 1 is deleted. So the \
                 first row of page 2 slips onto page 1, and the reader never sees it.",
            ),
        ),
        Choice::new(
            "Serve the whole timeline from a single shard",
            "shards=1",
            Violates(
                NO_REPEAT,
                "Sharding is not the cause. In one database too, a new post pushes every row down by one. So page 2 \
                 begins with the last row of page 1.",
            ),
        ),
        Choice::new(
            "Count the new posts, and add them to the offset",
            "paging=adjusted-offset",
            Violates(
                NO_REPEAT,
                "The application counts the new posts, and then asks the shards for page 2. A post is stored \
                 between these two steps. The count misses it, so the offset is too small by one.",
            ),
        ),
        Choice::new(
            "Ask for the ids below that of the last row",
            "paging=cursor",
            Costs(
                "This is cursor pagination. New and deleted posts move the rows, but they change no id. The cost: a \
                 reader can open only the next page, and cannot jump to page 40.",
            ),
        )
        .in_code(2),
    ],
    lesson_at: "The next page: offset or cursor?",
    judge: Judge::Proof(Proof {
        question: "Can a reader see a post twice?",
        harm: NO_REPEAT,
        // The one simulated write is a post or a deletion. A budget for each would make the search too large.
        scene: "users=2&follows=1&writes=1&deletes=50&patience=0&jitter=1500&tick=30000",
        system: "two users, two pages, and one post that is written or deleted",
        budgets: "posts=1&pages=2",
        ..Proof::NONE
    }),
};
