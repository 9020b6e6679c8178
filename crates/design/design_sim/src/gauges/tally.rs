//! Sums over a stretch of time.

use crate::plan::{ComponentId, MachineId, OpId, Plan};
use crate::system::call::Outcome;
use crate::system::timing::Waited;
use traffic_policies::latencies::Latencies;

/// Sums over a stretch of time. All times are nanoseconds.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    pub length: u64,
    pub flows: Vec<FlowTally>,
    pub ops: Vec<OpTally>,
    /// For each machine, the time of all its busy cores.
    pub busy: Vec<u64>,
    /// The same of all its cores, while it was in use.
    pub offered: Vec<u64>,
    /// For each machine, the bytes that have passed its link.
    pub bytes: Vec<u64>,
    /// The connections of all gateways, times the milliseconds for which they were held.
    pub connections: u64,
    /// The sum of all paid bytes, each times the cents of a gigabyte.
    pub traffic: u64,
}

#[derive(Clone, Debug, Default)]
pub struct FlowTally {
    /// The requests that ended in each way.
    pub outcomes: [u64; Outcome::COUNT],
    /// Those of answers and time-outs. An error or a refusal ends a request early, so it is left out.
    pub latencies: Latencies,
    /// The requests of which only some writes stand.
    pub partial: u64,
    /// The requests above their quota that a limit has refused. They are not among the outcomes.
    pub excess: u64,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct OpTally {
    pub sent: u64,
    pub ended: u64,
    pub failed: u64,
    pub missed: u64,
    /// The writes that found their record changed: those that failed, and those that erased the change.
    pub conflicts: u64,
    pub lost_updates: u64,
    /// The calls for which their database had no further connection.
    pub unconnected: u64,
    /// Of a delivery: the jobs that were set aside.
    pub dead_letters: u64,
    /// The calls that a partition has swallowed.
    pub cut_off: u64,
    /// Those that went to another region.
    pub far: u64,
    /// Those that an action, a breaker, a probe or a lack of connections kept from their component.
    pub barred: u64,

    /// Those that repeated an earlier try, and those that are or come from such a call.
    pub retries: u64,
    pub in_retries: u64,
    /// Those that were done after their time-out.
    pub wasted: u64,
    /// Those that their own machine had no room for.
    pub shed: u64,
    /// The time from the sending to the end of all its calls.
    pub time: u64,
    /// That time without their waits for a thread.
    pub held: u64,
    /// The longest time for which a call was awaited. It is endless if a caller has left before the reply.
    pub longest: u64,
    /// The time that they waited for each thing.
    pub waits: [u64; Waited::COUNT],
    pub waits_for_thread: u64,
    /// The longest wait for a lock, and its key.
    pub hottest: (u64, u32),
    /// Of a delivery: the longest time from the queueing of a job to its end.
    pub lag: u64,
    /// Of a delivery: its jobs, and the sum of those times in microseconds.
    pub jobs: u64,
    pub total_lag: u64,
}

impl FlowTally {
    pub fn ended(&self) -> u64 {
        self.outcomes.iter().sum()
    }

    pub fn answered(&self) -> u64 {
        self.outcomes[..=Outcome::Taken as usize].iter().sum()
    }

    /// The requests that have failed for another reason than a limit, which refuses them by design.
    pub fn errors(&self) -> u64 {
        self.ended() - self.answered() - self.outcomes[Outcome::Limited as usize]
    }

    /// The share of the ended requests that were answered.
    pub fn share(&self) -> Option<f64> {
        (self.ended() > 0).then(|| self.answered() as f64 / self.ended() as f64)
    }

    pub fn add(&mut self, other: &FlowTally) {
        self.outcomes.iter_mut().zip(other.outcomes).for_each(|(sum, more)| *sum += more);
        self.latencies.add(&other.latencies);
        self.partial += other.partial;
        self.excess += other.excess;
    }
}

impl OpTally {
    pub fn arrived(&self) -> u64 {
        self.sent.saturating_sub(self.barred)
    }

    #[inline(always)]
    pub fn add(&mut self, other: &OpTally) {
        self.sent += other.sent;
        self.ended += other.ended;
        self.failed += other.failed;
        self.missed += other.missed;
        self.cut_off += other.cut_off;
        self.time += other.time;
        self.held += other.held;
        self.longest = self.longest.max(other.longest);
        self.far += other.far;
        self.barred += other.barred;
        self.conflicts += other.conflicts;
        self.lost_updates += other.lost_updates;
        self.unconnected += other.unconnected;
        self.dead_letters += other.dead_letters;
        self.retries += other.retries;
        self.in_retries += other.in_retries;
        self.wasted += other.wasted;
        self.shed += other.shed;
        self.waits.iter_mut().zip(other.waits).for_each(|(sum, more)| *sum += more);
        self.waits_for_thread += other.waits_for_thread;
        self.hottest = self.hottest.max(other.hottest);
        self.lag = self.lag.max(other.lag);
        self.jobs += other.jobs;
        self.total_lag += other.total_lag;
    }
}

impl Tally {
    pub(super) fn new(plan: &Plan) -> Tally {
        Tally {
            flows: vec![FlowTally::default(); plan.sources.len()],
            ops: vec![OpTally::default(); plan.ops.len()],
            busy: vec![0; plan.owners.len()],
            offered: vec![0; plan.owners.len()],
            bytes: vec![0; plan.owners.len()],
            ..Tally::default()
        }
    }

    /// Adds another stretch of the same plan.
    pub fn add(&mut self, other: &Tally) {
        self.add_counts(other);
        self.length += other.length;
        self.offered.iter_mut().zip(&other.offered).for_each(|(sum, more)| *sum += more);
        self.connections += other.connections;
        self.bytes.iter_mut().zip(&other.bytes).for_each(|(sum, more)| *sum += more);
        self.busy.iter_mut().zip(&other.busy).for_each(|(sum, more)| *sum += more);
    }

    pub(super) fn add_counts(&mut self, other: &Tally) {
        self.traffic = self.traffic.saturating_add(other.traffic);
        self.flows.iter_mut().zip(&other.flows).for_each(|(sum, more)| sum.add(more));
        self.ops.iter_mut().zip(&other.ops).for_each(|(sum, more)| sum.add(more));
    }

    /// The sums of all flows.
    pub fn all_flows(&self) -> FlowTally {
        self.flows.iter().fold(FlowTally::default(), |mut all, flow| {
            all.add(flow);
            all
        })
    }

    /// The sums of the ops that `which` picks. Inlined, it adds up only those that its caller reads.
    #[inline(always)]
    pub fn of_ops(&self, which: impl Fn(OpId) -> bool) -> OpTally {
        let mut all = OpTally::default();
        for (_, op) in (0..).zip(&self.ops).filter(|(op, _)| which(*op)) {
            all.add(op);
        }
        all
    }

    /// The share of a machine's cores that were busy.
    pub fn machine_busy(&self, machine: MachineId) -> f64 {
        self.busy[usize::from(machine)] as f64 / self.offered[usize::from(machine)].max(1) as f64
    }

    /// The share of a machine's bandwidth that was used.
    pub fn link_busy(&self, plan: &Plan, machine: MachineId) -> f64 {
        let room = plan.site(plan.owner(machine)).bandwidth as f64 * self.length as f64 / 1e9;
        self.bytes[usize::from(machine)] as f64 / room.max(1.0)
    }

    /// The share of a component's cores that were busy.
    pub fn component_busy(&self, plan: &Plan, component: ComponentId) -> f64 {
        let machines = plan.site(component).machines.clone();
        let sum =
            |times: &[u64]| machines.clone().map(|id| times[usize::from(id)] as f64).sum::<f64>();
        sum(&self.busy) / sum(&self.offered).max(1.0)
    }

    /// The share of the reads that were hits, at the caches that `which` picks.
    pub fn hit_ratio(&self, plan: &Plan, which: impl Fn(ComponentId) -> bool) -> Option<f64> {
        let reads = self.of_ops(|op| {
            let op = plan.op(op);
            let is_cache = plan.site(op.component).kind == design::Kind::Cache;
            is_cache && which(op.component) && matches!(op.action, crate::plan::Action::Read { .. })
        });
        (reads.ended > 0).then(|| {
            1.0 - (reads.missed + reads.failed).min(reads.ended) as f64 / reads.ended as f64
        })
    }
}
