//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake, PresetBudgets};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["shards", "users"],
    budgets: &[
        BudgetName::work("posts written", "post written"),
        BudgetName::work("deletions of posts", "deletion of a post"),
        BudgetName::work("pages read", "page read"),
        BudgetName::work("changes of shards", "change of shards"),
        BudgetName::work("ticks of the clocks", "tick of the clocks"),
        BudgetName::fault("crashes of shards", "crash of a shard"),
    ],
    mistakes: &[
        Mistake::new("keys=auto-increment", "snowflake", "Each shard counts its ids from 1."),
        Mistake::new(
            "keys=stride",
            "snowflake",
            "Shards count in steps that change when a shard joins.",
        )
        .needs("first-posts=3"),
        Mistake::new("paging=offset", "cursor", "The next page skips a number of rows."),
        Mistake::new(
            "paging=filtered-offset",
            "cursor",
            "The next page skips a number of rows, and leaves out those that were seen.",
        )
        .with_budgets("posts=0&deletions=1&changes=0"),
        Mistake::new(
            "paging=adjusted-offset",
            "cursor",
            "The next page skips the rows that were read, and as many more as there are new posts.",
        ),
        Mistake::new(
            "moving=switch-first",
            "copy-first",
            "The directory changes before the posts are copied.",
        ),
        Mistake::new("floor=off", "on", "A user’s last id does not move to the new shard.")
            .needs("skew=6"),
    ],
    preset_budgets: &[
        PresetBudgets { preset: "collision", budgets: "posts=2" },
        PresetBudgets { preset: "write-and-page", budgets: "changes=0" },
    ],
    ..Coverage::NONE
};
