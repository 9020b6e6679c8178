//! What actions, faults and protections have changed in a run under load. Manual traffic leaves it empty.

use super::added::Added;
use super::breaker::RateBreaker;
use super::call::{CallId, WaitId};
use crate::plan::{ComponentId, DataId, FlowId, MachineId, OpId};
use balance::Health;
use design::Factor;
use std::collections::{BTreeMap, VecDeque};
use traffic_policies::autoscaler::Autoscaler;
use traffic_policies::retries::{Breaker, RetryBudget};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Controls {
    /// A bit for each component that is paused.
    pub paused: u32,
    /// The same by a fault, and by a verb. Neither ends the other's pause.
    paused_by_fault: Added<u32>,
    paused_by_verb: Added<u32>,
    /// A bit for each service whose reserve a verb has asked for.
    pub extended: Added<u32>,
    /// For each component, the millionths of its calls that a verb refuses. It is empty until one does.
    pub throttles: Added<Vec<u32>>,
    /// A bit for each component whose probes are switched off.
    pub unprobed: u32,
    /// The same for autoscalers, and for components that hang.
    pub unscaled: u32,
    pub hung: u32,
    /// A bit for each region that a fault has killed.
    pub dead_regions: u8,
    /// The deliveries that have failed since the last fault, and since a job was done.
    pub futile_deliveries: u32,
    /// For each flow to any region, a bit for each that is down: as its clients know it, and at the latest check.
    pub avoided: Vec<[u8; 2]>,
    /// The pool of each calling machine for each database.
    pub pools: BTreeMap<(MachineId, ComponentId), Pool>,
    /// The open connections of each database.
    pub connections: BTreeMap<ComponentId, u32>,
    pub surges: BTreeMap<FlowId, Factor>,
    pub overrides: BTreeMap<OpId, Override>,
    /// The cores that the machines of a component have now.
    pub cores: BTreeMap<ComponentId, usize>,
    /// Those of each step at each calling machine. All clients share one.
    pub guards: BTreeMap<(OpId, Option<MachineId>), Guard>,
    /// For each read after a miss that is under way, by its op and key: the steps that wait for it.
    pub flights: BTreeMap<(OpId, u32), Vec<WaitId>>,
    pub autoscalers: BTreeMap<ComponentId, Autoscaler>,
    pub stalls: Added<Vec<Stall>>,
    pub ejections: Added<Vec<Ejection>>,
    /// The primaries that acknowledge alone, because a partition has outlasted their `sync-timeout`.
    pub alone: Added<Vec<MachineId>>,
}

/// What holds back some calls of a component.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Stall {
    Frozen(MachineId),
    Locked(ComponentId, DataId),
    /// A synchronous replica is dead, and its primary still waits for it.
    Replica(MachineId),
    /// A database has refused all connections of a machine’s pool.
    Unconnected(MachineId, ComponentId),
}

impl Stall {
    /// Whether it keeps one machine from answering, while that still accepts calls.
    pub fn stops(self, machine: MachineId) -> bool {
        matches!(self, Stall::Frozen(own) | Stall::Unconnected(own, _) if own == machine)
    }
}

/// An instance that has failed, and to which a load balancer sends nothing for a while.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ejection {
    pub balancer: ComponentId,
    pub machine: MachineId,
    pub until: u64,
    /// Whether it has got a request since its last failure. A response then brings it back.
    pub is_on_trial: bool,
}

/// What actions have set for an op.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Override {
    /// In millionths.
    pub refused: u32,
    pub retries: Option<u16>,
    pub timeout: Option<u64>,
    /// A rate, and the op whose bucket it uses.
    pub limit: Option<(u32, OpId)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Guard {
    pub budget: RetryBudget,
    pub breaker: Breaker,
    pub rate_breaker: RateBreaker,
}

/// The connections of one machine to one database.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Pool {
    pub open: u32,
    pub busy: u32,
    /// The calls that wait for a connection, each with the instant at which it gives up.
    pub waiting: VecDeque<(CallId, u64)>,
    /// Whether the end of the longest wait is scheduled.
    pub has_timer: bool,
}

/// Whether a machine of a service is in use.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Duty {
    #[default]
    Running,
    Starting,
    Spare,
}

/// What probes, callers and the autoscaler know of a machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Watch {
    pub health: Health,
    /// The call of the latest probe until it is judged, and whether it has passed.
    pub probe: Option<(CallId, Option<bool>)>,
    /// The time of its busy cores since the latest decision, and the instant up to which that is counted.
    pub busy: u64,
    pub counted: u64,
    /// The instant of its latest death, from which its callers try to reconnect.
    pub died: u64,
}

impl Controls {
    pub fn is_paused(&self, component: ComponentId) -> bool {
        self.paused >> component & 1 == 1
    }

    pub fn is_frozen(&self, machine: MachineId) -> bool {
        self.stalls.0.contains(&Stall::Frozen(machine))
    }

    pub fn is_paused_by_fault(&self, component: ComponentId) -> bool {
        self.paused_by_fault.0 >> component & 1 == 1
    }

    /// By a verb, or by an action of the file.
    pub fn is_paused_by_operator(&self, component: ComponentId) -> bool {
        (self.paused_by_verb.0 | self.paused & !self.paused_by_fault.0) >> component & 1 == 1
    }

    /// Notes that a fault's pause begins or ends. Returns whether the component must be paused then.
    pub fn pause_by_fault(&mut self, component: ComponentId, is_on: bool) -> bool {
        self.paused_by_fault.0 =
            self.paused_by_fault.0 & !(1 << component) | u32::from(is_on) << component;
        is_on || self.paused_by_verb.0 >> component & 1 == 1
    }

    /// The same for a verb's pause.
    pub fn pause_by_verb(&mut self, component: ComponentId, is_on: bool) -> bool {
        self.paused_by_verb.0 =
            self.paused_by_verb.0 & !(1 << component) | u32::from(is_on) << component;
        is_on || self.is_paused_by_fault(component)
    }

    pub fn throttled(&self, component: ComponentId) -> u32 {
        self.throttles.0.get(usize::from(component)).copied().unwrap_or(0)
    }

    #[inline]
    pub fn of(&self, op: OpId) -> Override {
        if self.overrides.is_empty() {
            Override::default()
        } else {
            self.overrides.get(&op).copied().unwrap_or_default()
        }
    }
}
