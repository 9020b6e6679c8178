//! What actions, faults and protections have changed in a run under load. Manual traffic leaves it empty.

use super::breaker::RateBreaker;
use super::call::{CallId, WaitId};
use crate::plan::{FlowId, MachineId, OpId, PartId};
use balance::Health;
use std::collections::{BTreeMap, VecDeque};
use traffic_policies::autoscaler::Autoscaler;
use traffic_policies::retries::{Breaker, RetryBudget};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Controls {
    /// A bit for each part that is paused.
    pub paused: u32,
    /// A bit for each part whose probes are switched off.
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
    pub pools: BTreeMap<(MachineId, PartId), Pool>,
    /// The open connections of each database.
    pub connections: BTreeMap<PartId, u32>,
    pub surges: BTreeMap<FlowId, u32>,
    pub overrides: BTreeMap<OpId, Override>,
    /// The cores that the machines of a part have now.
    pub cores: BTreeMap<PartId, usize>,
    /// Those of each step at each calling machine. All clients share one.
    pub guards: BTreeMap<(OpId, Option<MachineId>), Guard>,
    /// For each read after a miss that is under way, by its op and key: the steps that wait for it.
    pub flights: BTreeMap<(OpId, u32), Vec<WaitId>>,
    pub autoscalers: BTreeMap<PartId, Autoscaler>,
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
    pub waiting: VecDeque<CallId>,
    /// Whether the end of the longest wait is booked.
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

/// What probes and the autoscaler know of a machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Watch {
    pub health: Health,
    /// The call of the latest probe until it is judged, and whether it has passed.
    pub probe: Option<(CallId, Option<bool>)>,
    /// The time of its busy cores since the latest decision, and the instant up to which that is counted.
    pub busy: u64,
    pub counted: u64,
}

impl Controls {
    pub fn is_paused(&self, part: PartId) -> bool {
        self.paused >> part & 1 == 1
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
