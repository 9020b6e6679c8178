//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["shards", "keys", "replicas"],
    budgets: &[
        BudgetName::work("membership changes", "membership change").with_key("changes"),
        BudgetName::work("lookups", "lookup").with_key("look-ups"),
        BudgetName::fault("crashes of shards or zones", "crash of a shard or zone"),
    ],
    mistakes: &[
        Mistake::new(
            "strategy=modulo",
            "ring",
            "A key’s shard is its hash modulo the number of shards.",
        ),
        Mistake::new(
            "replicas-on=next-points&replicas=2|3|4|5",
            "next-shards",
            "Replicas go to the next points, even if one shard owns them all.",
        )
        .needs("shards=3&keys=100&virtual-nodes=4&lookups=1"),
    ],
    ..Coverage::NONE
};
