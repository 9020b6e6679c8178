//! The system at one instant: machines, data, and the calls that are under way.

pub mod added;
pub mod breaker;
pub mod cache;
pub mod call;
pub mod controls;
pub mod events;
pub mod footprint;
pub mod history;
pub mod journal;
pub mod link;
pub mod observer;
pub mod slab;
mod sparse_lru;
mod sparse_map;
pub mod storage;
pub mod timing;
pub mod trace;
pub mod transaction;
pub mod updates;
pub mod users;
pub mod versions;

use crate::plan::{Action, ComponentId, DataId, MachineId, OpId, Plan, RegionId};
use added::Added;
use balance::{Balancer, Thresholds};
use cache::Cache;
use call::{Call, CallId, Job, LogRecord, RequestId, Wait};
use controls::{Controls, Duty, Watch};
use design::{Excess, Factor, Kind};
use events::Event;
use kernel::Aside;
use link::Link;
use observer::Observer;
use slab::Slab;
use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use storage::{Shared, clone_by_fields};
use traffic_policies::limits::{Algorithm, Limiter};
use traffic_policies::station::{Capacity, Station};
use users::Users;
use versions::Versions;

/// A balancer is told of a machine only once its health is decided.
pub const AT_ONCE: Thresholds = Thresholds { fall: 1, rise: 1 };

#[derive(Debug, PartialEq, Eq, Hash)]
pub struct System {
    pub machines: Vec<Machine>,
    /// Each component's own state.
    pub roles: Shared<Role>,
    pub shards: Shared<Shard>,
    pub partitions: Shared<Partition>,
    /// For each data set, the versions at its primaries and at their replicas.
    pub records: Shared<[Versions; 2]>,
    /// The call that holds each lock, and those that wait for it.
    pub locks: BTreeMap<LockKey, Lock>,
    pub limiters: BTreeMap<LimitKey, Limiter>,
    /// The jobs of each `send` or `requeue` that are not due yet.
    pub delayed: BTreeMap<OpId, VecDeque<Job>>,
    pub calls: Slab<Call>,
    pub waits: Slab<Wait>,
    pub observer: Observer,
    /// The users of each data set.
    pub users: Added<Vec<Users>>,
    /// A bit for each region that a partition cuts off.
    pub cut_off: Added<u8>,
    /// With manual traffic, the requests whose writes are due at their users once all is at rest.
    pub awaited: Added<Vec<(DataId, RequestId)>>,
    pub controls: Added<Controls>,
    /// The jobs of work queues that a worker has, or that wait for their next attempt.
    pub leases: Added<Slab<Lease>>,
}

clone_by_fields!(System {
    machines,
    roles,
    shards,
    partitions,
    records,
    locks,
    limiters,
    delayed,
    calls,
    waits,
    observer,
    users,
    cut_off,
    awaited,
    controls,
    leases
});

/// The op that is limited, the key if each has its own limit, and the instance or shard that has the count.
pub type LimitKey = (OpId, Added<Option<u32>>, Added<Option<MachineId>>);

/// A data set, a key, and one of its split counters.
pub type LockKey = (DataId, u32, u32);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Lock {
    pub holder: CallId,
    pub waiting: VecDeque<CallId>,
}

#[derive(Debug, Default, PartialEq, Eq, Hash)]
pub struct Machine {
    pub is_dead: bool,
    /// Whether its death was noticed, so that it gets no calls.
    pub is_out: bool,
    /// Whether it is a replica that has missed writes.
    pub is_behind: bool,
    pub cores: Station<CallId>,
    pub threads: Station<CallId>,
    /// The number of its calls that wait for a lock.
    pub locked_out: u32,
    /// The factor by which a fault stretches its work.
    pub slowdown: Added<Option<Factor>>,
    pub link: Added<Option<Box<Link>>>,
    /// The number of users whom a gateway holds.
    pub connections: Added<u32>,
    pub duty: Added<Duty>,
    pub watch: Added<Watch>,
    /// The arrivals and ends of work that wait for the end of a pause.
    pub held: Added<Vec<Event>>,
    /// The number of jobs that it has taken from work queues.
    pub leases: Added<u32>,
    /// Whether a deploy drains or restarts it. Only the picture reads this.
    pub is_deploying: Aside<bool>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// The balancers of its first region, and of the others.
    Service(Balancer, Added<Vec<Balancer>>),
    /// One for each shard.
    Cache(Vec<Cache>),
    /// The leader of its first broker, the number of jobs that are not done, and the leaders of the others.
    Queue {
        leader: MachineId,
        jobs: u32,
        others: Added<Vec<MachineId>>,
    },
    Plain,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shard {
    pub primary: MachineId,
    /// The writes that its asynchronous replicas have not received, oldest first.
    pub log: VecDeque<LogRecord>,
    pub outbox: Added<Outbox>,
}

/// The messages that a shard has committed, and no queue has confirmed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Outbox {
    /// Each has the op of its `send` or `publish`.
    pub waiting: VecDeque<Job>,
    /// The number that the relay is sending, and whether one of this round has failed.
    pub sending: u32,
    pub has_failed: bool,
    /// Whether the relay's next round is scheduled.
    pub is_scheduled: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Lease {
    pub job: Job,
    /// It has none during its backoff.
    pub worker: Option<MachineId>,
    /// The instant at which its queue will notice that its worker has died, or 0.
    pub due: Aside<u64>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Partition {
    pub waiting: VecDeque<Job>,
    /// The jobs of the present delivery. They stay until a consumer has done them.
    pub taken: Vec<Job>,
    pub is_delivering: bool,
    /// The dead consumers that have had it, and whose sessions have not timed out.
    pub dead_owners: Added<u16>,
}

impl Clone for Machine {
    fn clone(&self) -> Machine {
        let mut copy = Machine::default();
        copy.clone_from(self);
        copy
    }

    /// Reuses the lists, of which most are empty in a search.
    fn clone_from(&mut self, source: &Machine) {
        let Machine {
            is_dead,
            is_out,
            is_behind,
            cores,
            threads,
            locked_out,
            slowdown,
            link,
            connections,
            duty,
            watch,
            held,
            leases,
            is_deploying,
        } = source;
        for (own, station) in [(&mut self.cores, cores), (&mut self.threads, threads)] {
            own.serving.clear();
            own.waiting.clear();
            station.serving.iter().for_each(|call| own.serving.push(*call));
            if !station.waiting.is_empty() {
                own.waiting = station.waiting.clone();
            }
        }
        self.held.0.clear();
        held.0.iter().for_each(|event| self.held.0.push(*event));
        self.link = link.clone();
        (self.is_dead, self.is_out, self.is_behind) = (*is_dead, *is_out, *is_behind);
        (self.locked_out, self.connections, self.leases) = (*locked_out, *connections, *leases);
        (self.slowdown, self.duty, self.watch) = (*slowdown, *duty, *watch);
        self.is_deploying = *is_deploying;
    }
}

impl Machine {
    /// Gives back a call's core. The later calls move up one by one, which for so few is faster than `Vec::remove`.
    #[inline]
    pub fn free_core(&mut self, call: CallId) {
        let mut moved = self.cores.serving.pop().expect("a core is busy");
        for earlier in self.cores.serving.iter_mut().rev() {
            if moved == call {
                break;
            }
            std::mem::swap(earlier, &mut moved);
        }
        debug_assert_eq!(moved, call, "a call gives back the core that it took");
    }

    /// Whether it is in use and alive.
    pub fn runs(&self) -> bool {
        !self.is_dead && self.duty.0 == Duty::Running
    }

    /// The number of its calls that wait for a core, a thread, a lock, or the end of a pause.
    pub fn waiting(&self) -> usize {
        self.cores.waiting.len()
            + self.threads.waiting.len()
            + self.locked_out as usize
            + self.held.0.len()
    }
}

impl System {
    /// Unless it `fits` into memory, its caches have no room for keys, and it must get no call.
    pub fn new(plan: &Plan, seed: u64, fits: bool) -> System {
        let role = |(component, site): (ComponentId, &crate::plan::Site)| match site.kind {
            Kind::Service | Kind::LoadBalancer => {
                let known = site.near(0).len() - usize::from(site.reserve);
                let mut balancer = Balancer::new(site.policy, (0..known).map(|_| 1));
                for nth in (0..known).rev().take((site.spare - site.reserve).into()) {
                    balancer.checked(nth, false, AT_ONCE);
                }
                Role::Service(balancer.clone(), Added(vec![balancer; usize::from(site.spread) - 1]))
            }
            Kind::Cache if !fits => Role::Cache(Cache::without_slots(site)),
            Kind::Cache => Role::Cache(Cache::warm(plan, component, seed)),
            Kind::Queue => Role::Queue {
                leader: site.machines.start,
                jobs: 0,
                others: Added(
                    (1..site.brokers).map(|nth| site.machines_of_broker(nth).start).collect(),
                ),
            },
            Kind::Store | Kind::Outside | Kind::Gateway | Kind::Blobs => Role::Plain,
        };
        let machine = |is_spare| Machine {
            duty: Added(if is_spare { Duty::Spare } else { Duty::Running }),
            ..Machine::default()
        };
        let shard = |primary| Shard { primary, log: VecDeque::new(), outbox: Added::default() };
        let of_kind = |kind| plan.sites.iter().filter(move |site| site.kind == kind);
        let primaries =
            of_kind(Kind::Store).flat_map(|site| site.machines.clone().step_by(site.copies.into()));
        let partitions = of_kind(Kind::Queue).map(|site| site.slices.len()).sum();
        let limits = (0..)
            .zip(&plan.ops)
            .filter(|(_, op)| matches!(op.action, Action::Limit(it) if it.excess != Excess::Wait));
        let users = (0..).zip(&plan.tables).filter(|_| plan.has_users).map(|(data, table)| {
            let is_received =
                plan.sources.iter().any(|it| it.sessions.is_some_and(|it| it.data == data));
            Users::new(if is_received && fits { table.keys } else { 0 })
        });
        System {
            machines: plan
                .sites
                .iter()
                .flat_map(|site| {
                    site.machines.clone().map(move |id| machine(site.is_among_last(id, site.spare)))
                })
                .collect(),
            roles: Shared::new((0..).zip(&plan.sites).map(role).collect()),
            shards: Shared::new(primaries.map(shard).collect()),
            partitions: Shared::new(vec![Partition::default(); partitions]),
            records: Shared::new(vec![Default::default(); plan.tables.len()]),
            locks: BTreeMap::new(),
            limiters: limits.fold(BTreeMap::new(), |mut all, (id, _)| {
                all.insert((id, Added(None), Added(None)), Limiter::new(Algorithm::TokenBucket));
                all
            }),
            delayed: BTreeMap::new(),
            calls: Slab::new(plan.is_manual),
            waits: Slab::new(plan.is_manual),
            observer: Observer::new(plan),
            users: Added(users.collect()),
            cut_off: Added(0),
            awaited: Added::default(),
            controls: Added::default(),
            leases: Added(Slab::new(plan.is_manual)),
        }
    }

    #[inline]
    pub fn machine(&self, id: MachineId) -> &Machine {
        &self.machines[usize::from(id)]
    }

    #[inline]
    pub fn machine_mut(&mut self, id: MachineId) -> &mut Machine {
        &mut self.machines[usize::from(id)]
    }

    /// The cores of a component's machines, which an action may have changed.
    #[inline]
    pub fn cores(&self, plan: &Plan, component: ComponentId) -> Capacity {
        let planned = plan.site(component).cores;
        if self.controls.0.cores.is_empty() {
            return planned;
        }
        self.controls
            .0
            .cores
            .get(&component)
            .map_or(planned, |cores| Capacity { machines: *cores, ..planned })
    }

    /// The number of a component's machines in one region, without a reserve that no verb has asked for.
    #[inline]
    pub fn known_machines(&self, plan: &Plan, component: ComponentId) -> u16 {
        let (site, is_extended) =
            (plan.site(component), self.controls.0.extended.0 >> component & 1 == 1);
        site.near(0).len() as u16 - if is_extended { 0 } else { site.reserve }
    }

    /// Some machines of a component, without the unused reserve at their end.
    #[inline]
    pub fn without_reserve(&self, plan: &Plan, machines: Range<MachineId>) -> Range<MachineId> {
        let component = plan.owner(machines.start);
        let is_extended = self.controls.0.extended.0 >> component & 1 == 1;
        machines.start..machines.end - if is_extended { 0 } else { plan.site(component).reserve }
    }

    /// The balancer of a service's machine, and the machine's number there. No balancer knows an unused reserve.
    #[inline(always)]
    pub fn balancer(&mut self, plan: &Plan, machine: MachineId) -> Option<(&mut Balancer, usize)> {
        let (component, region) = (plan.owner(machine), plan.region(machine));
        let known =
            (plan.site(component).reserve > 0).then(|| self.known_machines(plan, component));
        let Role::Service(first, others) = &mut self.roles[usize::from(component)] else {
            return None;
        };
        let nth = machine - plan.site(component).near(region).start;
        let other = usize::from(region).checked_sub(1).and_then(|at| others.0.get_mut(at));
        known.is_none_or(|known| nth < known).then(|| (other.unwrap_or(first), nth.into()))
    }

    /// Whether a failover, a restart or the end of a partition is still to come.
    pub fn is_disturbed(&self) -> bool {
        self.cut_off.0 != 0 || self.machines.iter().any(|it| it.is_dead && !it.is_out)
    }

    /// Whether no call, job or replication is under way, and no fault.
    pub fn is_at_rest(&self) -> bool {
        self.calls.is_empty()
            && self.waits.is_empty()
            && !self.is_disturbed()
            && self
                .shards
                .iter()
                .all(|shard| shard.log.is_empty() && shard.outbox.0.waiting.is_empty())
            && self.unflushed().next().is_none()
            && !self.roles.iter().any(|role| matches!(role, Role::Queue { jobs: 1.., .. }))
    }

    pub fn is_cut_off(&self, region: RegionId) -> bool {
        self.cut_off.0 >> region & 1 == 1
    }

    /// Whether a partition lies between a region and a machine.
    #[inline]
    pub fn is_parted(&self, plan: &Plan, from: RegionId, machine: MachineId) -> bool {
        let to = || plan.region(machine);
        self.cut_off.0 != 0 && from != to() && (self.is_cut_off(from) || self.is_cut_off(to()))
    }

    /// The jobs that queues hold.
    pub fn jobs(&self) -> impl Iterator<Item = &Job> {
        let queued = self
            .partitions
            .iter()
            .flat_map(|partition| partition.taken.iter().chain(&partition.waiting));
        queued
            .chain(self.delayed.values().flatten())
            .chain(self.leases.0.iter().map(|(_, lease)| &lease.job))
    }

    /// The writes that only the primaries of caches have, and only in memory.
    pub fn unflushed(&self) -> impl Iterator<Item = &LogRecord> {
        let caches = self
            .roles
            .iter()
            .flat_map(|role| if let Role::Cache(shards) = role { &shards[..] } else { &[] });
        caches.flat_map(|cache| cache.journal.0.records())
    }

    /// The machine that takes the writes of a machine's shard, or the jobs of its broker. Any other has no primary.
    pub fn primary(&self, plan: &Plan, machine: MachineId) -> Option<MachineId> {
        let site = plan.site(plan.owner(machine));
        let shard = usize::from((machine - site.machines.start) / site.copies);
        match &self.roles[usize::from(plan.owner(machine))] {
            Role::Cache(shards) => Some(site.copies_of(machine).start + shards[shard].primary.0),
            Role::Queue { .. } => {
                Some(self.leader(plan.owner(machine), site.broker_of_machine(machine)))
            }
            _ => (site.kind == Kind::Store)
                .then(|| self.shards[usize::from(site.slices.start) + shard].primary),
        }
    }

    /// The machine of a queue's broker that is no standby.
    #[inline]
    pub fn leader(&self, queue: ComponentId, broker: u16) -> MachineId {
        let Role::Queue { leader, others, .. } = &self.roles[usize::from(queue)] else {
            unreachable!("only a queue has brokers")
        };
        usize::from(broker).checked_sub(1).map_or(*leader, |nth| others.0[nth])
    }

    /// The live machine that a fault of one strikes: the first primary, or else the first that runs.
    pub fn first_machine(&self, plan: &Plan, component: ComponentId) -> Option<MachineId> {
        let site = plan.site(component);
        let primary = self
            .primary(plan, site.machines.start)
            .filter(|_| site.kind != Kind::Cache || site.copies > 1);
        let mut candidates = primary.map_or(site.machines.clone(), |id| id..id + 1);
        candidates.find(|id| self.machine(*id).runs())
    }

    /// The messages that wait in outboxes.
    pub fn unsent(&self) -> impl Iterator<Item = &Job> {
        self.shards.iter().flat_map(|shard| &shard.outbox.0.waiting)
    }

    /// The age of the oldest job that is due.
    pub fn oldest_job(&self, now: u64) -> u64 {
        let first = self.partitions.iter().filter_map(|it| it.taken.first().or(it.waiting.front()));
        let leased = self.leases.0.iter().map(|(_, lease)| &lease.job);
        let unsent = self.shards.iter().filter_map(|shard| shard.outbox.0.waiting.front());
        first
            .chain(leased)
            .chain(unsent)
            .map(|job| now.saturating_sub(job.queued.0))
            .max()
            .unwrap_or(0)
    }

    /// The number of calls or jobs that wait at a component.
    pub fn waiting(&self, plan: &Plan, component: ComponentId) -> usize {
        let site = plan.site(component);
        if let Role::Queue { jobs, .. } = self.roles[usize::from(component)] {
            let partitions = site.slices.clone().map(|at| &self.partitions[usize::from(at)]);
            let delivered = partitions.filter(|it| it.is_delivering).map(|it| it.taken.len());
            let leased = self.leases.0.iter().filter(|(_, lease)| {
                lease.worker.is_some() && site.slices.contains(&plan.op(lease.job.op).group)
            });
            return jobs as usize - delivered.sum::<usize>() - leased.count();
        }
        let pools =
            self.controls.0.pools.iter().filter(|((caller, _), _)| site.machines.contains(caller));
        site.machines
            .clone()
            .map(|id| self.machine(id).waiting())
            .chain(pools.map(|(_, pool)| pool.waiting.len()))
            .sum()
    }
}
