//! Events, user actions and facts.

use super::call::{CallId, LeaseId, Outcome, RequestId, WaitId};
use super::controls::Stall;
use crate::plan::{ComponentId, DataId, FlowId, MachineId, OpId, RegionId};
use design::Factor;
use kernel::{Allowance, Budget};

pub const REQUESTS: Budget = Budget(Budget::FIRST);
pub const FAULTS: Budget = Budget(Budget::FIRST + 1);

pub const BUDGETS: &[Allowance] = &[
    Allowance { budget: REQUESTS, label: "requests", limit: 2 },
    Allowance { budget: FAULTS, label: "faults", limit: 1 },
];

/// What happens by itself. The order of the kinds decides between events of one instant, so new ones go last.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// All events of the next 20 ms. Under load it is the only one that the kernel has.
    Slice,
    /// A call arrives at its machine, its work ends, and its reply arrives.
    Arrive(CallId, OpId),
    Done(CallId, OpId),
    Reply(CallId, OpId),
    /// The time for a hedge or a retry.
    Timer(WaitId, OpId),
    /// The first time-out of an op.
    Deadline(OpId),
    Request(FlowId),
    /// The oldest write in the log of a shard reaches its replicas.
    Ship(ComponentId, u16),
    /// The delay of the oldest job of a `send` ends.
    Due(OpId),
    Redeliver(ComponentId, u16),
    Fault(u16),
    Notice(MachineId),
    Failover(MachineId),
    Restart(MachineId),
    /// A slow machine is fast again.
    Recover(MachineId),
    /// A partition ends.
    Heal(RegionId),
    /// A transfer on a machine's link ends.
    Link(MachineId),
    /// The first users of a flow are online.
    Populate(FlowId),
    /// A user goes offline, connects again, or polls.
    Leave(DataId, u32),
    Reconnect(DataId, u32),
    Poll(DataId, u32),
    /// A request's write is due at its user.
    Overdue(DataId, RequestId),
    /// A fault of a whole component or of a flow ends.
    FaultEnds(u16),
    /// An action begins, and takes effect.
    Order(u8),
    Execute(u8),
    /// All dead machines of a component run again.
    Revive(ComponentId),
    /// A machine is probed, and its time for that is over.
    Probe(MachineId),
    Judge(MachineId),
    Autoscale(ComponentId),
    /// A further machine has started.
    Ready(MachineId),
    /// The relay of a shard reads its outbox.
    Relay(u16),
    /// The backoff of a failed job of a work queue ends.
    Requeue(ComponentId, LeaseId),
    /// The deadline that a step has from its caller.
    Expire(WaitId),
    PoolTimeout(MachineId, ComponentId),
    /// An autoscaler's replacement for a dead machine has started.
    Replace(MachineId),
    /// A deploy looks whether a machine has drained, with the number of looks so far, and whether it serves again.
    Drain(MachineId, u16),
    RollOn(MachineId),
    CheckRegions,
    /// A caller tries again to connect to a component that was dead.
    Redial(WaitId),
    /// A primary stops waiting for a dead synchronous replica.
    Expel(MachineId),
    /// The oldest write of a cache's shard reaches its replicas or its disk. The shard is named by its first machine.
    Flush(MachineId),
    /// The instance that a deploy has added takes the place of an old one.
    Swap(MachineId),
    /// The session of a partition's dead consumer times out.
    Reassign(ComponentId, u16),
    /// A primary stops waiting for a synchronous replica behind a partition.
    StopSync(MachineId),
}

/// What a user does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    Send(FlowId),
    Kill(MachineId),
    Restart(MachineId),
    /// A caller's time-out passes before its answer comes.
    Late(WaitId, OpId),
    Partition(RegionId),
    Heal(RegionId),
    /// All tries of a step fail without an effect, as at an overloaded component.
    Refuse(WaitId, OpId),
    /// A machine of a cache forgets all that it holds.
    Empty(MachineId),
    /// A request for the key of a user in another region than the first.
    SendFor(FlowId, RegionId),
    /// The time `fresh` passes while all is at rest.
    Wait,
    /// One of the design's actions.
    Do(u8),
}

/// A way in which data goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wrong {
    Lost,
    Duplicate,
    Stale,
    OwnStale,
    Late,
    Throttled,
    Partial,
    LostUpdate,
    DeadLetter,
}

/// What there is to tell. Under load, single requests are only counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    Window {
        answered: u64,
        failed: u64,
    },
    /// The first reading: the component with the busiest machine, and its percentage.
    Busiest(ComponentId, u8),
    Overloaded(ComponentId),
    Relieved(ComponentId),
    /// The first case of its kind.
    Wrong(Wrong),
    Ended(End),
    Died(MachineId),
    Noticed(MachineId),
    TookOver(MachineId),
    Restarted(MachineId),
    Emptied(MachineId),
    TimePassed,
    /// What happens to all machines of a component.
    AllDied(ComponentId),
    AllRestarted(ComponentId),
    AllSlowed(ComponentId, Option<Factor>),
    Paused(ComponentId, bool),
    Hung(ComponentId, bool),
    /// A machine freezes, a table is locked, or writes wait for a dead replica. Or that ends.
    Stalled(Stall, bool),
    /// A load balancer ejects an instance.
    Ejected(MachineId),
    /// A deploy restarts a machine.
    Deployed(MachineId),
    /// All machines of a region die, or run again.
    RegionDied(RegionId, bool),
    Surged(FlowId, Option<Factor>),
    /// An action begins, and takes effect.
    Ordered(u8),
    Executed(u8),
    /// A machine fails its probe, or passes it again.
    Probed(MachineId, bool),
    /// An autoscaler asks for so many machines.
    Scaled(ComponentId, u16),
    /// A machine's work takes so many times as long, or its usual time again.
    Slowed(MachineId, Option<Factor>),
    Partitioned(RegionId),
    Healed(RegionId),
    /// So many users lose their connections.
    Disconnected(u32),
    /// A failover undoes so many writes of a store.
    Erased(ComponentId, u32),
    Sent(RequestId, FlowId),
    Began(RequestId, OpId, MachineId),
    /// The called component has done its work.
    Did(RequestId, OpId, Outcome),
    /// The caller has its reply, or has given up.
    Got(RequestId, OpId, Outcome),
    Again {
        request: RequestId,
        op: OpId,
        is_hedge: bool,
    },

    Replicated(RequestId, OpId),
    Redelivered(RequestId, OpId),
    Answered(RequestId, Outcome),
}

/// The reason why a run stops early.
pub const OVERRUN: &str = "it needs more than a million events a second, 200,000 open calls, 2 million redeliveries, or 250 MB of memory";

impl crate::plan::Plan {
    /// The limit for which a run was stopped.
    pub fn overrun(&self) -> String {
        match (self.too_long(), self.heavy_seconds) {
            (Some(seconds), _) => format!(
                "it needs more than 30 million events. Write seconds = {seconds} in [run], or lower the rates"
            ),
            (_, Some(_)) => OVERRUN.replace("a million events a second", "90 million events"),
            _ => OVERRUN.to_owned(),
        }
    }
}

/// The reason why a run has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    Finished,
    /// It has passed the limit of events or of open calls.
    Overrun,
}
