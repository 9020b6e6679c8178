//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["shards", "keys", "replicas"],
    workload: &[("changes of the members", "membership change"), ("look-ups", "lookup")],
    faults: &[("crashes of shards or zones", "crash of a shard or zone")],
    mistakes: &[Mistake::new(
        "strategy=modulo",
        "ring",
        "A key’s shard is its hash modulo the number of shards.",
    )],
    ..Coverage::NONE
};
