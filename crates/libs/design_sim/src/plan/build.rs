//! The plan of a valid design.

use super::{
    Action, Caller, Change, DRAIN, DataId, DataSets, LINKS, Limit, Op, OpId, PartId, Plan,
    Popularity, QUERIES, QUEUE_ROOM, RegionId, SEARCHED_RETRIES, Site, Table, nanos,
};
use design::{
    Address, Command, DataSet, Design, Each, Flow, Keys, Kind, Location, Need, Options, POLICIES,
    Part, QUORUM, Setting, Share, Step, Subject, Verb,
};
use kernel::Span;
use traffic_policies::limits::Rule;
use traffic_policies::station::Capacity;

/// The calls that may wait at one machine of a store, a cache or a queue.
const MACHINE_ROOM: usize = 2_000;
/// The open requests of one machine of a load balancer.
const BALANCER_CONNECTIONS: usize = 10_000;
/// The repetitions of a step that run in parallel, unless it says otherwise.
const AT_ONCE: u32 = 100;
/// The time after which a connection to a silent provider or region breaks.
const CONNECTION_TIMEOUT: Span = Span::secs(30);
/// The mean time that a queue works on a job.
const QUEUE_WORK: Span = Span::micros(50);

impl Plan {
    /// `load` multiplies all rates. `fault_at` moves the first fault there, and the others with it.
    pub fn new(design: &Design, is_manual: bool, load: f64, fault_at: Option<Span>) -> Plan {
        let last_request = nanos(Span::secs(design.run.seconds.into()));
        let delay = design.steps().filter_map(|step| step.options.delay).max();
        // The end of the run is the only deadline for the pages of a busy host.
        let delay = delay.filter(|_| design.flows.iter().all(|flow| flow.fetches.is_none()));
        let plan = Plan {
            sites: Vec::new(),
            tables: Vec::new(),
            endpoints: Vec::new(),
            ops: Vec::new(),
            sources: Vec::new(),
            owners: Vec::new(),
            regions: Vec::new(),
            outages: Vec::new(),
            orders: Vec::new(),
            lag_goal: design.run.goals.lag.map(nanos),
            hop: nanos(design.run.network) / 2,
            far_hop: nanos(design.run.distance) / 2,
            sized: DataSets::default(),
            last_request,
            last_event: last_request + nanos(DRAIN) + delay.map_or(0, nanos),
            is_manual,
            has_users: !is_manual
                || design.run.goals.late == Some(0)
                    && design.flows.iter().any(|it| it.receives.is_some()),
            goals: design.run.goals,
            has_optimistic_writes: design.steps().any(|step| step.options.is_if_unchanged),
            has_needs: design.flows.iter().any(|flow| !flow.needs.is_empty()),
        };
        let mut builder = Builder { design, plan };
        design.parts.iter().for_each(|part| builder.add_part(part));
        design.data.iter().for_each(|data| builder.add_data(data));
        for flow in &design.flows {
            for data in builder.updates(flow).iter() {
                builder.plan.tables[usize::from(data)].is_updated = true;
            }
        }
        (0..design.endpoints.len()).for_each(|nth| builder.add_endpoint(nth));
        for op in 0..builder.plan.ops.len() {
            if matches!(builder.plan.ops[op].action, Action::Send { .. }) {
                builder.plan.ops[op].confirms = builder.stored(op as OpId);
            }
            builder.load_with_bytes(op as OpId);
        }
        design.flows.iter().for_each(|flow| builder.add_flow(flow, load));
        builder.note_jobs();
        for op in 0..builder.plan.ops.len() {
            if let Action::Read { data, .. } = builder.plan.ops[op].action {
                let Table { is_unique, keys, .. } = *builder.plan.table(data);
                builder.plan.ops[op].is_guard =
                    is_unique && (keys > 0 || builder.plan.is_guard(op as OpId, data));
            }
        }
        if !is_manual {
            builder.add_operations(fault_at);
        }
        builder.plan
    }
}

pub(super) struct Builder<'a> {
    pub design: &'a Design,
    pub plan: Plan,
}

impl Builder<'_> {
    pub(super) fn part(&self, name: &str) -> PartId {
        self.design.parts.iter().position(|it| it.name == name).expect("it is valid") as PartId
    }

    pub(super) fn data(&self, name: &str) -> DataId {
        self.design.data.iter().position(|it| it.name == name).expect("it is valid") as DataId
    }

    pub(super) fn data_sets(&self, names: &[String]) -> DataSets {
        DataSets(names.iter().fold(0, |all, name| all | 1 << self.data(name)))
    }

    /// A number of things, or at most so many of them in a manual plan.
    fn few(&self, count: u64, most: u64) -> u64 {
        if self.plan.is_manual { count.min(most) } else { count }
    }

    /// The keys of a data set in a manual plan. Users of two regions cannot share one.
    fn manual_keys(&self) -> u64 {
        let has_own = self.design.flows.iter().any(|flow| flow.is_own);
        if has_own { self.design.run.regions.len().max(1) as u64 } else { 1 }
    }

    /// The data sets that an op and all that follows from it can change in a store or at a provider.
    pub(super) fn stored(&self, first: OpId) -> DataSets {
        let reached = self.plan.reached(first).into_iter();
        DataSets(reached.fold(0, |all, op| all | self.plan.op(op).confirms.0))
    }

    /// Notes the bytes that an op must bring along: those that it writes, or that an op after it does.
    pub(super) fn load_with_bytes(&mut self, op: OpId) {
        if self.plan.sized.0 == 0 {
            return;
        }
        for later in self.plan.reached(op) {
            if let Action::Change(change) = self.plan.op(later).action {
                self.plan.ops[usize::from(op)].carries.0 |= self.plan.sized.0 & (1 << change.data);
            }
        }
    }

    /// Whether a call of a part may leave its caller's region.
    fn may_cross(&self, caller: Caller, part: PartId) -> bool {
        let (Caller::Step { service: caller, .. }
        | Caller::Part(caller)
        | Caller::Balancer(caller)) = caller
        else {
            return false;
        };
        let [from, to] = [caller, part].map(|id| self.plan.site(id));
        let region = |site: &Site| self.plan.region(site.machines.start);
        match to.spread {
            1 => from.spread > 1 || region(from) != region(to),
            _ => matches!(to.kind, Kind::Store | Kind::Gateway),
        }
    }

    fn add_part(&mut self, part: &Part) {
        let time = |setting| nanos(part.span(setting));
        // Two requests may share one key and differ in another, so their jobs need not share a partition.
        let is_root = |data: &&DataSet| !matches!(data.keys, Keys::Per(_) | Keys::FeedOf(_));
        let roots = self.design.data.iter().filter(is_root).count().max(1) as u64;
        let is_one_key = part.get(Setting::Keyed) == 1 && self.manual_keys() == 1;
        let roots = if is_one_key { roots } else { 2 };
        let (spread, homes) = (self.design.spread(part) as u16, self.design.homes(part) as u16);
        let is_quorum = part.get(Setting::Sync) == QUORUM;
        let near_copies = self
            .few(1 + part.get(Setting::Replicas), if is_quorum && spread == 1 { 3 } else { 2 })
            as u16;
        let copies = if part.kind == Kind::Store { near_copies * spread } else { 1 };
        let partitions = self.few(part.get(Setting::Partitions), roots.min(2)) as u16;
        let slices = match part.kind {
            Kind::Queue if part.is_work_queue() => self.consumers(part).len() as u16,
            Kind::Queue => partitions * (1 + part.subscribers.len() as u16),
            _ => homes * self.few(part.get(Setting::Shards), 1) as u16,
        };
        let set = |it| if let Command::Machines(count) = it { count.into() } else { 0 };
        let most = self
            .design
            .commands(Subject::Part(part.name.clone()))
            .map(set)
            .fold(part.get(Setting::Autoscale), u64::max);
        let spare = self.few(most.saturating_sub(part.machines()), 0) as u16;
        let machines = match part.kind {
            Kind::Store => slices * copies,
            Kind::Outside | Kind::Blobs => 1,
            Kind::Cache | Kind::Gateway => spread * self.few(part.machines(), 1) as u16,
            Kind::Service | Kind::Queue | Kind::LoadBalancer => {
                spread * self.few(part.machines(), 2) as u16 + spare
            }
        };
        let alike = self.plan.sites.iter().rfind(|site| site.kind == part.kind);
        let (first, first_slice) =
            (self.plan.owners.len() as u16, alike.map_or(0, |site| site.slices.end));
        let id = self.plan.sites.len() as PartId;
        self.plan.owners.extend((0..machines).map(|_| id));
        self.plan.regions.extend((0..machines).map(|nth| match (&part.location, part.kind) {
            (Location::Each, Kind::Store) => {
                ((nth / copies % homes + nth % copies / near_copies) % spread) as RegionId
            }
            (Location::Each, _) => (nth / (machines / spread)) as RegionId,
            (location, _) => self.design.region(location.word()),
        }));
        // A service refuses a call for want of a thread, and never for want of a core.
        let is_balancer = part.kind == Kind::LoadBalancer;
        let room =
            if part.kind == Kind::Service || is_balancer { usize::MAX } else { MACHINE_ROOM };
        self.plan.sites.push(Site {
            kind: part.kind,
            machines: first..first + machines,
            slices: first_slice..first_slice + slices,
            copies,
            spread,
            homes,
            cores: Capacity { machines: part.cores() as usize, room },
            threads: Capacity {
                machines: if is_balancer {
                    BALANCER_CONNECTIONS
                } else {
                    part.get(Setting::Threads) as usize
                },
                room: part.get(Setting::Backlog) as usize,
            },
            policy: POLICIES[part.get(Setting::Balance) as usize],
            is_sync: part.get(Setting::Sync) > 0,
            is_quorum,
            is_work_queue: part.is_work_queue(),
            partitions,
            room: QUEUE_ROOM * part.subscribers.len().max(1) as u32,
            attempts: self.few(part.get(Setting::Attempts), SEARCHED_RETRIES.into()) as u16,
            pool: part.get(Setting::Pool) as u32,
            backlogs: Vec::new(),
            min_machines: part.get(Setting::MinMachines) as u16,
            entries: if self.plan.is_manual { u64::MAX } else { part.get(Setting::Entries) },
            batch: part.get(Setting::Batch) as usize,
            work: if part.kind == Kind::Queue { nanos(QUEUE_WORK) } else { time(Setting::Work) },
            lag: time(Setting::Lag),
            failover: time(Setting::Failover),
            ttl: time(Setting::Ttl),
            stalls: Share(part.get(Setting::Stalls) as u32),
            stall: time(Setting::Stall),
            drops: Share(part.get(Setting::Drops) as u32),
            bandwidth: part.get(Setting::Bandwidth),
            put: time(Setting::Put),
            is_keyed: part.get(Setting::Keyed) == 1,
            limit: part.get(Setting::Limit),
            connections: part.get(Setting::Connections) as u32,
            jitter: time(Setting::Jitter),
            start_up: time(Setting::StartUp),
            spare,
            autoscale: self.few(part.get(Setting::Autoscale), 0) as u16,
            probe: None,
            cached: DataSets::default(),
            is_relied_on: false,
        });
    }

    fn add_data(&mut self, data: &DataSet) {
        let root = match &data.keys {
            Keys::Per(root) | Keys::FeedOf(root) => self.data(root),
            _ => self.data(&data.name),
        };
        let (keys, zipf, followers, celebrity, shards) =
            match self.design.data[usize::from(root)].keys {
                Keys::Counted { count, zipf, followers, celebrity } => {
                    (count, zipf, followers, celebrity, 0)
                }
                Keys::Shards(shards) => (1, 1.0, 0, 0, shards),
                _ => (0, 0.0, 0, 0, 0),
            };
        let keys = self.few(keys.into(), self.manual_keys()) as u32;
        let cache_keys = if shards > 0 { self.few(QUERIES.into(), 1) as u32 } else { keys };
        if data.size > 0 && !self.plan.is_manual {
            self.plan.sized.insert(self.data(&data.name));
        }
        // Only an optional step can make a search lose a link.
        let links = if self.plan.is_manual && !self.design.steps().any(|it| it.options.is_optional)
        {
            0.0
        } else {
            data.links
        };
        let first_bit =
            self.plan.tables.last().map_or(0, |it| it.first_bit + it.shards + it.followees());
        self.plan.tables.push(Table {
            root,
            keys,
            cache_keys,
            popularity: Popularity::new(cache_keys, zipf),
            is_unique: data.is_unique || keys == 0,
            is_feed: matches!(data.keys, Keys::FeedOf(_)),
            is_watched: false,
            is_updated: false,
            is_locked: false,
            announced: DataSets::default(),
            can_ripen: data.is_durable && self.design.run.goals.stale == Some(0),
            fresh: nanos(data.fresh),
            followers: self.few(followers.into(), 1) as u32,
            celebrity,
            shards: self.few(shards.into(), 1) as u32,
            first_bit,
            size: data.size,
            is_durable: data.is_durable,
            has_home: self.design.home(&data.name).is_some(),
            link_chance: Share((links * f64::from(Share::ALL.0 / LINKS)) as u32),
            split: 1,
        });
    }

    fn add_endpoint(&mut self, endpoint: usize) {
        let given = &self.design.endpoints[endpoint];
        let (service, mut nth) = (self.part(&given.address.service), 0);
        let mut stages = Vec::new();
        for steps in given.turns().0 {
            let add = |step| {
                nth += 1;
                let caller = Caller::Step { service, endpoint: endpoint as u16, nth: nth - 1 };
                self.add_step(step, service, caller)
            };
            stages.push(steps.iter().map(add).collect());
        }
        self.link_steps(given, &stages);
        self.plan.endpoints.push(stages);
    }

    pub(super) fn add_step(
        &mut self,
        step @ Step { verb, options }: &Step,
        service: PartId,
        caller: Caller,
    ) -> OpId {
        let part = verb.parts().next().map_or(service, |name| self.part(name));
        let data = verb.data().map_or(0, |name| self.data(name));
        let plain = Options::default();
        let (action, next) = match verb {
            Verb::Work { mean, spread } => {
                (Action::Work { mean: nanos(*mean), spread: *spread }, None)
            }
            &Verb::Limit { rate, is_per_key, excess } => {
                (Action::Limit(Limit { rule: token_bucket(rate), is_per_key, excess }), None)
            }
            Verb::Connect { .. } => (Action::Connect(data), None),
            Verb::Push { .. } => (Action::Push(data), None),
            Verb::Call { to, or_else: Some(other) } => {
                let timed = Options { timeout: options.timeout, ..plain };
                let fallback =
                    self.add_op(self.run(other), caller, self.part(&other.service), &timed, None);
                (self.run(to), Some(fallback))
            }
            Verb::Call { to, .. } | Verb::Poll { to, .. } => (self.run(to), None),
            Verb::Read { or_else: None, .. } => (
                Action::Read { data, is_primary: options.is_primary || options.is_for_update },
                None,
            ),
            Verb::Read { or_else: Some(home), .. } => {
                self.plan.sites[usize::from(part)].cached.insert(data);
                let read = Action::Read { data, is_primary: options.is_primary };
                let fill = self.add_op(Action::Fill(data), caller, part, &plain, None);
                let next = self.add_op(read, caller, self.part(home), options, Some(fill));
                // The read after the miss is the cache's second try. One result stands for all shards of an index.
                let each = options.each.filter(|each| *each != Each::Shard);
                let options = Options {
                    retries: 0,
                    has_breaker: false,
                    hedge: None,
                    takes: None,
                    spread: None,
                    each,
                    ..*options
                };
                return self.add_op(read, caller, part, &options, Some(next));
            }
            Verb::Write { .. } | Verb::Add { .. } => {
                let change = Change {
                    data,
                    is_add: matches!(verb, Verb::Add { .. }),
                    is_new: matches!(verb, Verb::Write { is_new: true, .. }),
                    is_once: options.is_once,
                    is_if_free: options.is_if_free,
                    split: options.split.unwrap_or(1),
                };
                let table = &mut self.plan.tables[usize::from(data)];
                table.split = table.split.max(change.split);
                let site = &mut self.plan.sites[usize::from(part)];
                if site.kind == Kind::Cache {
                    site.cached.insert(data);
                }
                let timed = Options { takes: options.takes, spread: options.spread, ..plain };
                let apply = (site.copies > 1)
                    .then(|| self.add_op(Action::Apply, Caller::Part(part), part, &timed, None));
                (Action::Change(change), apply)
            }
            Verb::Drop { .. } => (Action::Drop(data), None),
            Verb::Send { .. } | Verb::Publish { .. } => {
                return self.add_message(step, caller, part);
            }
        };
        self.add_op(action, caller, part, options, next)
    }

    /// A search leaves out the options that only many requests set off.
    fn searchable(&self, options: Options) -> Options {
        let retries = options.retries.min(SEARCHED_RETRIES);
        if self.plan.is_manual {
            Options {
                retries,
                has_budget: false,
                has_breaker: false,
                is_single_flight: false,
                ..options
            }
        } else {
            options
        }
    }

    pub(super) fn run(&self, address: &Address) -> Action {
        let endpoints = &self.design.endpoints;
        let nth = endpoints.iter().position(|it| it.address == *address).expect("it is valid");
        let merges = |step: &Step| match &step.verb {
            _ if step.options.is_compensated => false,
            Verb::Work { .. } | Verb::Add { .. } | Verb::Drop { .. } => true,
            Verb::Write { data, is_new, .. } => {
                !is_new && !self.plan.table(self.data(data)).is_unique
            }
            _ => false,
        };
        let can_merge = endpoints[nth].stages.iter().flatten().all(merges);
        Action::Run { endpoint: nth as u16, can_merge }
    }

    /// Whether the timeout of a step may end its request between two writes, in a design that forbids that.
    fn can_split_writes(&self, caller: Caller, options: &Options) -> bool {
        self.plan.goals.partial == Some(0)
            && matches!(caller, Caller::Step { .. })
            && options.timeout.is_some()
            && !options.is_optional
    }

    pub(super) fn add_op(
        &mut self,
        action: Action,
        caller: Caller,
        part: PartId,
        options: &Options,
        next: Option<OpId>,
    ) -> OpId {
        let kind = self.plan.site(part).kind;
        let is_durable = action.data().is_none_or(|data| self.plan.table(data).is_durable);
        let name = action.data().map(|data| &self.design.data[usize::from(data)].name);
        let is_home = matches!(action, Action::Change(it) if it.is_add)
            && name.is_some_and(|name| self.design.home(name).is_none());
        let is_copy =
            kind == Kind::Cache && is_durable && !is_home || options.each == Some(Each::Follower);
        let is_judged = |table: &Table| {
            let written = if table.is_feed { self.plan.table(table.root) } else { table };
            let goals = self.design.run.goals;
            table.is_unique
                || table.is_updated && goals.lost_updates == Some(0)
                || goals.own_stale == Some(0)
                || goals.stale == Some(0) && written.fresh == 0
        };
        let flows = || self.design.flows.iter().filter(|_| name.is_some());
        let is_awaited = self.design.run.goals.late == Some(0)
            && flows().any(|flow| flow.receives.as_ref() == name);
        let is_needed = |flow: &Flow| {
            flow.fetches.as_ref() == name
                || flow
                    .needs
                    .iter()
                    .any(|it| matches!(it, Need::Read { read, .. } if Some(read) == name))
        };
        let is_needed = match action {
            Action::Read { .. } => flows().any(is_needed),
            _ => is_durable && self.design.run.goals.stale == Some(0),
        };
        let is_inert = !is_awaited
            && !options.is_for_update
            && !self.can_split_writes(caller, options)
            && action.data().is_some_and(|data| !is_judged(self.plan.table(data)))
            && (is_copy || !matches!(action, Action::Change(_) | Action::Undo(_)));
        // A search evicts the key of a read by itself.
        let is_trusted = options.is_if_free || is_home && is_durable;
        self.plan.sites[usize::from(part)].is_relied_on |= kind == Kind::Cache && is_trusted;
        let may_be_silent = kind == Kind::Outside || self.may_cross(caller, part);
        let is_limited = matches!(caller, Caller::Step { service, .. } if self.plan.site(service).pool + self.plan.site(part).connections > 0);
        self.plan.ops.push(Op {
            action,
            caller,
            part,
            options: self.searchable(*options),
            at_once: options.at_once.unwrap_or(AT_ONCE),
            timeout: options.timeout.or(may_be_silent.then_some(CONNECTION_TIMEOUT)).map(nanos),
            hedge: options.hedge.map(nanos).filter(|_| !(is_inert && self.plan.is_manual)),
            is_inert,
            is_needed,
            is_guard: false,
            confirms: match action {
                Action::Change(change) if !is_copy => DataSets(1 << change.data),
                _ => DataSets::default(),
            },
            next,
            carries: match action {
                Action::Change(change) => DataSets(self.plan.sized.0 & (1 << change.data)),
                _ => DataSets::default(),
            },
            then: None,
            deliveries: Vec::new(),
            group: 0,
            stores: DataSets::default(),
            outbox: Vec::new(),
            undo: None,
            retry_stage: None,
            is_under_lock: false,
            needs_connection: is_limited && kind == Kind::Store && !self.plan.is_manual,
            has_deadline: false,
        });
        (self.plan.ops.len() - 1) as OpId
    }
}

/// The bucket of a limit. It holds the tokens of a tenth of a second. If requests wait, their threads bound their number.
pub fn token_bucket(rate: u32) -> Rule {
    let limit = u64::from(rate);
    Rule {
        limit,
        window: Span::secs(1),
        tokens: limit.div_ceil(10),
        burst: u32::MAX.into(),
        delay: 0,
    }
}
