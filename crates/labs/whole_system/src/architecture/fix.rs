//! The choices of *Fix it*, and the search that judges them.

use super::properties::{KEPT, PATH};
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Keep three copies of the database, all always up to date",
            "replicas=2",
            Violates(
                PATH,
                "The database has spares, but the load balancer has none. It dies, and no request reaches a server. \
                 Each component on the path of a request can be a single point of failure.",
            ),
        ),
        Choice::new(
            "Add a standby balancer, and a replica that never delays a write",
            "replicas=1&replication=asynchronous&balancers=2",
            Violates(
                KEPT,
                "This replica is asynchronous. The primary acknowledges a write, and dies before the replica has \
                 received that write. The replica takes over without it. The system runs again, but the \
                 acknowledged write is lost.",
            ),
        ),
        Choice::new(
            "Run two balancers, and spread the data over two databases",
            "shards=2&balancers=2",
            Violates(
                PATH,
                "Shards divide the records, and do not copy them. One shard’s machine dies, and no other machine has \
                 its records. Each request that needs that machine fails.",
            ),
        ),
        Choice::new(
            "Add a standby balancer, and a replica that writes wait for",
            "replicas=1&replication=synchronous&balancers=2",
            Costs(
                "Database and load balancer each have a spare for one crash, and the synchronous replica has every \
                 acknowledged write. The cost: two more machines, and a round trip for each write. Writes still \
                 fail until the failover ends.",
            ),
        ),
    ],
    lesson_at: "the load balancer gets a standby too",
    judge: Judge::Proof(Proof {
        question: "Can one dead machine cause an outage that lasts?",
        harm: PATH,
        scene: "traffic=manual&fault=none",
        system: "your design with two requests and no other load",
        budgets: "requests=2&crashes=1",
        ..Proof::NONE
    }),
};
