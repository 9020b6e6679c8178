//! The choices of *Fix it*, and the search that judges them.

use super::properties::ANSWERED;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Spread each shard over 30 virtual nodes",
            "virtual-nodes=30",
            Violates(
                ANSWERED,
                "Virtual nodes give each shard many points on the ring, which evens out the load. But each key is \
                 still on one shard. That shard crashes, and the key cannot be read.",
            ),
        )
        .in_code(1),
        Choice::new(
            "Replicate each key to the next shard clockwise",
            "replicas=2",
            Costs(
                "Each key is on two different shards, so one of them outlasts a crash. The cost: twice the storage, \
                 and every write goes to both. Two crashes can still take both replicas.",
            ),
        )
        .in_code(3),
        Choice::new(
            "Use 30 virtual nodes, and replicate to the next one",
            "virtual-nodes=30&replicas=2&replicas-on=next-points",
            Violates(
                ANSWERED,
                "Two virtual nodes in a row can belong to the same shard. A key just before them has both replicas \
                 on that shard, so one crash takes both.",
            ),
        )
        .in_code(3),
        Choice::new(
            "Choose each key’s shard by rendezvous hashing",
            "strategy=rendezvous",
            Violates(
                ANSWERED,
                "Rendezvous hashing scores all shards for a key, and stores the key on the best one. That shard \
                 crashes. The second best is known, but it has no copy of the key.",
            ),
        ),
    ],
    lesson_at: "Replicas: surviving a crash",
    judge: Judge::Proof(Proof {
        question: "Can a crash make a lookup fail?",
        harm: ANSWERED,
        scene: "shards=3&keys=100&lookups=1",
        system: "three shards, 100 keys, one lookup and one membership change",
        budgets: "crashes=1&look-ups=1&changes=1",
        ..Proof::NONE
    }),
};
