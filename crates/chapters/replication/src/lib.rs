//! The chapter *Replication and leaders*.

pub mod coordination;
pub mod failover;
pub mod failure_detector;
pub mod one_seat;
pub mod replicated_store;

lab_kit::chapter! {
    title: "Replication and leaders",
    afterwards: "how replicas disagree, how a new leader takes over, and why a lock alone is not enough",
    labs: [
        replicated_store::ReplicatedStore => "replica quorum cap theorem partition eventual consistency vector clocks hinted handoff dynamo cassandra",
        failure_detector::FailureDetector => "failure detector heartbeat timeout swim phi accrual incarnation number",
        failover::Failover => "leader election consensus paxos log replication election timeout term jitter split brain",
        one_seat::OneSeat => "lease redis redlock fencing token seat booking ttl conditional write",
        coordination::Coordination => "coordination kafka leader election ephemeral znode session watch epoch log partition",
    ],
}
