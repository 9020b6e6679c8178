//! The parameters, and the settings that follow from them.

use super::popularity::{self, Band};
use balance::Policy;
use kernel::Range::{Linear, Log, Switch};
use kernel::Span;
use std::ops::Deref;
use std::rc::Rc;
use traffic_policies::arrivals::Arrivals;
use traffic_policies::limits::Rule;
use traffic_policies::retries::{Backoff, Trip};

/// The most requests a second that a design may get, also in a spike. It bounds the work of one step.
pub const MOST_RATE: f64 = 100_000.0;
/// The number of microservices.
pub const FEATURES: u8 = 5;
/// The number of followers for which “CPU time per job” is given.
pub const FOLLOWERS: u32 = 200;
/// The number of batches in which a feed is put together, or a post is stored in the feeds.
pub const BATCHES: u8 = 5;
/// The number of feed entries that the database appends in the time of one query. It is this lab's assumption.
pub const ENTRIES_A_QUERY: f64 = 100.0;
/// The share of clicks, in percent, that a browser answers from a 301 that it has kept.
pub const REPEATED_CLICKS: u8 = 30;
/// The number of components into which the parameter of a fraction divides a whole.
const COMPONENTS: i64 = 10_000;
const SECONDS_A_DAY: f64 = 86_400.0;
const GIGABYTE: f64 = 1e9;

kernel::choices! {
    /// The source of requests.
    pub enum Traffic {
        /// The user sends each request, and each piece of work takes exactly its mean.
        Manual = "manual",
        Random = "random",
        Steady = "steady",
        Bursts = "bursts",
    }
}

kernel::choices! {
    /// The way in which the code is divided among the servers.
    pub enum Shape {
        Monolith = "monolith",
        Microservices = "microservices",
    }
}

kernel::choices! {
    /// The part of which one machine dies by itself.
    pub enum Fault {
        None = "none",
        Cdn = "cdn",
        Limiter = "limiter",
        Balancer = "balancer",
        Server = "server",
        Cache = "cache",
        Database = "database",
        Queue = "queue",
        Worker = "worker",
        /// Balancer, server, cache, database and queue, one after the other.
        Each = "each",
        /// The same without the balancer.
        Backend = "backend",
    }
}

kernel::choices! {
    /// The clients' measure against retry storms.
    pub enum Mitigation {
        None = "none",
        /// Backoff with jitter.
        Jitter = "jitter",
        Budget = "budget",
        Breaker = "breaker",
    }
}

kernel::choices! {
    /// The time at which a post reaches the feeds of followers.
    pub enum FanOut {
        OnWrite = "on-write",
        OnRead = "on-read",
        /// On write, except for the celebrity's posts.
        Hybrid = "hybrid",
    }
}

kernel::choices! {
    /// The status with which a short link is answered.
    pub enum Redirect {
        Found = "302",
        Moved = "301",
    }
}

kernel::choices! {
    /// A shortcut that loses or duplicates writes.
    pub enum Mistake {
        None = "none",
        /// The cache acknowledges a write, and passes it on later.
        WriteBack = "write-back",
        /// The queue keeps its jobs in the memory of one machine.
        QueueInMemory = "queue-in-memory",
        /// Writes carry no idempotency key.
        NoKeys = "no-keys",
    }
}

kernel::choices! {
    /// The way in which a write reaches the replicas.
    pub enum Replication {
        /// It is there at once, and nothing waits for it. No real database can do that.
        Free = "free",
        Synchronous = "synchronous",
        Asynchronous = "asynchronous",
    }
}

kernel::choices! {
    /// The way in which a restarted cache machine gets its records back.
    pub enum WarmUp {
        /// Its hit ratio rises with the time, whatever the database does.
        Clock = "clock",
        /// Each miss that the database answers in time adds one record.
        Fills = "fills",
    }
}

kernel::params! {
    /// A workload, and the components that serve it.
    #[derive(Clone, Debug, PartialEq)]
    pub struct Design {
        /// How many people use the system each day. Their requests are spread evenly over the day.
        major users: u64 = 10_000_000, Log(1_000, 2_000_000_000), "Daily users";
        /// The share of lookups that the cache answers, if it is warm and holds the whole working set.
        major hits: u8 = 80, Linear(0, 100), "Cache hit ratio", "%";
        /// Each server of a monolith serves all requests. Five microservices each have a fifth of the servers.
        major shape: Shape = 0, Shape::RANGE, "Architecture style";
        /// The factor by which the requests multiply in a spike. At 1, there is no spike.
        major spike: u8 = 1, Linear(1, 20), "Spike", "×";
        /// The component of which one machine dies by itself. With “each in turn”, five components lose a machine one
        /// after the other.
        major fault: Fault = 0, Fault::RANGE, "Fault",
            labels: &["none", "CDN", "rate limiter", "load balancer", "server", "cache", "database", "queue",
                "worker", "each in turn", "each but the balancer"];
        /// Whether a CDN answers some reads before they reach your machines.
        minor cdn: bool = 0, Switch, "CDN";
        /// How many requests a second the rate limiter lets through. At 0, there is no rate limiter.
        minor limit: u32 = 0, Linear(0, 100_000), "Rate limit", "/s", zero: "no rate limiter";
        /// The second load balancer is a standby. Without a load balancer, only the first server gets requests.
        minor balancers: u8 = 1, Linear(0, 2), "Load balancers";
        /// How the load balancer chooses a server.
        minor policy: Policy = 6, Policy::RANGE, "Balancing",
            labels: &["round robin", "weighted round robin", "IP hash", "least connections",
                "weighted least connections", "random", "best of two", "best of three"];
        /// How many servers run your code.
        minor servers: u8 = 3, Log(1, 200), "Servers";
        /// How many requests a server works on at once.
        minor cores: u8 = 4, Log(1, 128), "Cores of a server";
        /// The most servers that the autoscaler may run. At 0, there is no autoscaler.
        minor autoscale: u8 = 0, Linear(0, 200), "Autoscale up to", zero: "no autoscaler";
        /// How many machines the cache has. Each holds its share of the keys, and has one core.
        minor caches: u8 = 1, Linear(0, 32), "Cache machines";
        /// The memory of one cache machine.
        minor memory: u16 = 75, Log(1, 1_000), "Memory of a cache machine", "GB";
        /// Into how many shards the database is split. Each shard has a primary.
        minor shards: u8 = 1, Log(1, 32), "Shards";
        /// How many copies each shard has besides its primary. A replica answers reads, and applies every write.
        minor replicas: u8 = 0, Linear(0, 3), "Replicas";
        /// How many queries a database machine works on at once.
        minor database_cores: u8 = 4, Log(1, 128), "Cores of a database machine";
        /// The second queue machine is a standby. Without a queue, the servers do the jobs while the user waits.
        minor queues: u8 = 0, Linear(0, 2), "Queue machines";
        /// How many workers take jobs from the queue. Each has four cores.
        minor workers: u8 = 1, Log(1, 64), "Workers";
        /// A write is acknowledged when it is in the queue. A worker stores it later.
        minor queued_writes: bool = 0, Switch, "Queue the writes";
        /// A post is copied to the feeds when it is written, or each read collects the posts. Hybrid copies all but a
        /// celebrity’s.
        minor fan_out: FanOut = 0, FanOut::RANGE, "Fan-out",
            labels: &["on write", "on read", "hybrid"];
        /// How many characters the random code of a short link has. At 0, writes need no code.
        minor code_length: u8 = 0, Linear(0, 10), "Length of codes";
        /// Browsers keep a 301, so they do not send a repeated click. Here 30 % of clicks are repeated.
        minor redirect: Redirect = 0, Redirect::RANGE, "Redirect";
        /// How often a client sends a request again after a timeout or an error.
        minor retries: u8 = 0, Linear(0, 5), "Retries";
        /// What limits the retries. Jitter makes the waits of a backoff random.
        minor mitigation as "cure": Mitigation = 0, Mitigation::RANGE, "Fix",
            labels: &["none", "backoff with jitter", "retry budget", "circuit breaker"];
        /// How long a client waits for the response to one attempt.
        minor timeout: Span = 1_000, Log(100, 10_000), "Timeout", "ms";
        /// A shortcut that loses or duplicates writes when a machine dies.
        minor mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "write-back cache", "queue only in memory", "no idempotency keys"];
        /// How requests are spread over time. With manual, you send each one, and there is no spike and no fault.
        minor traffic: Traffic = 1, Traffic::RANGE, "Traffic";
        /// How many reads one user sends in a day.
        minor reads: u16 = 5, Linear(0, 1_000), "Daily reads per user";
        /// How many writes one user sends in a day.
        minor writes: u16 = 2, Linear(0, 1_000), "Daily writes per user";
        /// The share of reads that a CDN can answer.
        minor cdn_hits: u8 = 60, Linear(0, 100), "CDN hit ratio", "%";
        /// The share of requests for one hot key. They go to one cache machine and one shard. Its writes take turns.
        minor hot: u8 = 0, Linear(0, 100), "Hot key", "%";
        /// The mean time that a server works on a request.
        minor work: u32 = 10_000, Log(100, 1_000_000), "CPU time per request", "µs";
        /// How many of five features a request needs. They share its work. As microservices, each is a call.
        minor calls: u8 = 1, Linear(1, FEATURES as i64), "Features of a request";
        /// The mean time that the cache works on a lookup.
        minor lookup: u32 = 100, Log(10, 100_000), "CPU time per lookup", "µs";
        /// The mean time that the database works on a read or a write.
        minor query: u32 = 5_000, Log(100, 1_000_000), "CPU time per query", "µs";
        /// The mean time of the job after a write, such as copying a post to 200 feeds. At 0, there is no job.
        minor job: Span = 0, Linear(0, 2_000), "CPU time per job", "ms";
        /// The round trip of one call from one machine to another.
        minor network: u16 = 500, Linear(0, 20_000), "Round trip", "µs";
        /// The followers of a celebrity, who posts when the spike begins.
        minor fans: u32 = 0, Linear(0, 10_000_000), "Celebrity’s followers";
        /// When the spike begins.
        minor spike_at: u16 = 3, Linear(1, 600), "Spike at", "s";
        /// How long the spike lasts.
        minor spike_for: u16 = 60, Log(1, 600), "Spike lasts", "s";
        /// When the machine of the fault dies.
        minor fault_at: u16 = 3, Linear(1, 600), "Fault at", "s";
        /// How long the machine of the fault stays down.
        minor outage: u16 = 10, Log(1, 600), "Fault lasts", "s";
        /// A synchronous write waits one round trip for a replica. An asynchronous write can be lost in a failover.
        /// Free has neither cost, unlike any real database.
        minor replication: Replication = 0, Replication::RANGE, "Replication";
        /// With asynchronous replication, the time until a replica has received a write.
        minor replica_lag: Span = 100, Log(1, 2_000), "Replication lag", "ms";
        /// How long a replica needs to take over, once health checks have noticed the dead primary. Amazon RDS
        /// typically needs 60 to 120 s in all.
        minor failover: u16 = 0, Linear(0, 300), "Failover takes", "s";
        /// By its misses, a restarted cache gains a record with each miss that is answered in time, and a few records
        /// get most reads. By the clock, it is full after 10 s under any load.
        minor warm_up: WarmUp = 0, WarmUp::RANGE, "Warm-up of the cache",
            labels: &["by the clock", "by its misses"];
        /// The share of writes that change a record of the working set. Each evicts its record from the cache.
        minor updates: u8 = 0, Linear(0, 100), "Writes that evict", "%";
        /// How many followers a user has, and so how many users one follows. A post is stored in so many feeds, or
        /// a read does so many lookups. At 0, no copy is stored, and a read does at most five lookups.
        minor followers: u16 = 0, Linear(0, 1_000), "Followers of a user";
        /// The size of the data of one write.
        minor record_size: u32 = 500, Log(1, 10_000_000), "Size of a record", "B";
        /// How many records of each daily user are read often. Together they are the working set.
        minor cached: u16 = 5, Linear(0, 1_000), "Cached records of a user";
        /// How long short links are kept. The longer, the more codes are taken.
        minor years: u8 = 10, Linear(1, 100), "Retention in years";
        /// The ten-thousandths that are added to “Daily reads per user”.
        minor reads_fraction: u16 = 0, Linear(0, COMPONENTS - 1), "Fraction of a read";
        /// The ten-thousandths that are added to “Daily writes per user”.
        minor writes_fraction: u16 = 0, Linear(0, COMPONENTS - 1), "Fraction of a write";
        /// The ten-thousandths that are added to “Cached records of a user”.
        minor cached_fraction: u16 = 0, Linear(0, COMPONENTS - 1), "Fraction of a cached record";
        /// The share of users who upload a picture each day. It has no effect on a run.
        hidden pictures: u8 = 10, Linear(0, 100), "Users with a picture", "%";
        /// The size of one picture. It has no effect on a run.
        hidden picture_size: u32 = 300_000, Log(1, 1_000_000_000), "Size of a picture", "B";
        /// The ten-thousandths of a percent that are added to “Users with a picture”.
        hidden pictures_fraction: u16 = 0, Linear(0, COMPONENTS - 1), "Fraction of a percent with a picture";
    }
}

/// A number of two parameters: its whole component, and its fraction.
fn mixed(whole: u16, fraction: u16) -> f64 {
    f64::from(whole) + f64::from(fraction) / COMPONENTS as f64
}

/// A design that can be simulated.
#[derive(Clone, Debug, PartialEq)]
pub struct Architecture {
    design: Design,
    values: Rc<[i64]>,
}

impl Deref for Architecture {
    type Target = Design;

    fn deref(&self) -> &Design {
        &self.design
    }
}

impl Architecture {
    /// The design of these parameter values, if they go together.
    pub(super) fn new(values: &[i64]) -> Result<Architecture, String> {
        let design = Design::try_read(values)?;
        if !design.has_reads() && !design.has_writes() {
            Err("The users send nothing. Raise “Daily reads per user” or “Daily writes per user”."
                .into())
        } else if !design.is_manual() && design.rate() * f64::from(design.spike) > MOST_RATE {
            Err("This lab simulates at most 100,000 requests a second. Lower “Daily users”, their requests, or \
                 “Spike”."
                .into())
        } else if design.servers < design.pools() {
            Err("Five microservices need at least five servers. Raise “Servers” first.".into())
        } else {
            Ok(Architecture { design, values: values.into() })
        }
    }

    /// The values of the parameters, in the order of [`Design::PARAMS`].
    #[cfg(feature = "view")]
    pub(super) fn values(&self) -> &[i64] {
        &self.values
    }
}

impl Design {
    pub(super) fn is_manual(&self) -> bool {
        self.traffic == Traffic::Manual
    }

    pub(super) fn arrivals(&self) -> Arrivals {
        match self.traffic {
            Traffic::Manual | Traffic::Random => Arrivals::Random,
            Traffic::Steady => Arrivals::Steady,
            Traffic::Bursts => Arrivals::Bursts,
        }
    }

    /// The reads of one user in a day.
    pub(super) fn daily_reads(&self) -> f64 {
        mixed(self.reads, self.reads_fraction)
    }

    /// The writes of one user in a day.
    pub(super) fn daily_writes(&self) -> f64 {
        mixed(self.writes, self.writes_fraction)
    }

    pub(super) fn has_reads(&self) -> bool {
        self.reads + self.reads_fraction > 0
    }

    pub(super) fn has_writes(&self) -> bool {
        self.writes + self.writes_fraction > 0
    }

    /// The requests a second outside a spike.
    pub(super) fn rate(&self) -> f64 {
        self.users as f64 * (self.daily_reads() + self.daily_writes()) / SECONDS_A_DAY
    }

    /// The share of requests that are writes.
    pub(super) fn write_share(&self) -> f64 {
        self.daily_writes() / (self.daily_reads() + self.daily_writes())
    }

    /// The bytes that are read often.
    pub(super) fn working_set(&self) -> f64 {
        self.users as f64 * mixed(self.cached, self.cached_fraction) * f64::from(self.record_size)
    }

    /// The share of requests that are reads and reach a server, with or without a CDN.
    pub(super) fn read_share(&self, has_cdn: bool) -> f64 {
        let past =
            |is_there: bool, percent: u8| 1.0 - f64::from(u8::from(is_there) * percent) / 100.0;
        (1.0 - self.write_share())
            * past(self.redirect == Redirect::Moved, REPEATED_CLICKS)
            * past(has_cdn, self.cdn_hits)
    }

    /// The share of the working set that fits into the cache.
    pub(super) fn fit(&self) -> f64 {
        let room = f64::from(self.caches) * f64::from(self.memory) * GIGABYTE;
        (room / self.working_set().max(1.0)).min(1.0)
    }

    /// The records of one empty cache machine, by their popularity.
    pub(super) fn bands(&self) -> Vec<Band> {
        let records =
            self.working_set() / f64::from(self.record_size) / f64::from(self.caches.max(1));
        popularity::bands(records as u64, (records * self.fit()) as u64)
    }

    /// The share of lookups that the warm cache answers. With a warm-up by the clock, all records of the working set
    /// are equally popular.
    pub(super) fn hit_ratio(&self) -> f64 {
        let (hits, fit) = (f64::from(self.hits) / 100.0, self.fit());
        let is_skewed = self.warm_up == WarmUp::Fills && fit > 0.0 && fit < 1.0;
        let held = if is_skewed { popularity::share(&self.bands(), |it| it.warm) } else { fit };
        // A record is in the cache if a read came after its latest change.
        let reads = self.read_share(self.cdn) * f64::from(self.lookups()) * hits;
        let changes = self.write_share() * f64::from(self.updates) / 100.0;
        hits * held * if changes > 0.0 { reads / (reads + changes) } else { 1.0 }
    }

    /// The chance that a random code is taken, at the end of the years for which links are kept. It stays below 1,
    /// so that each write ends.
    pub(super) fn collision_chance(&self) -> f64 {
        if self.code_length == 0 {
            return 0.0;
        }
        let links = self.users as f64 * self.daily_writes() * 365.0 * f64::from(self.years);
        (links / self.codes()).min(0.99)
    }

    /// The number of all codes of this length.
    pub(super) fn codes(&self) -> f64 {
        62u64.pow(self.code_length.into()) as f64
    }

    /// The number of groups of servers that do not help each other.
    pub(super) fn pools(&self) -> u8 {
        if self.shape == Shape::Microservices { FEATURES } else { 1 }
    }

    /// The number of servers that one request visits.
    pub(super) fn visits(&self) -> u8 {
        self.calls.min(self.pools())
    }

    /// The number of keys that one read looks up.
    pub(super) fn lookups(&self) -> u16 {
        match self.fan_out {
            FanOut::OnWrite => 1,
            FanOut::Hybrid => 2,
            FanOut::OnRead if self.followers == 0 => BATCHES.into(),
            FanOut::OnRead => self.followers,
        }
    }

    /// The number of calls in which it looks them up.
    pub(super) fn batches(&self) -> u8 {
        self.lookups().min(BATCHES.into()) as u8
    }

    /// The mean number of keys in one of these calls.
    pub(super) fn batch(&self) -> f64 {
        f64::from(self.lookups()) / f64::from(self.batches())
    }

    /// The number of feeds that one post is copied to.
    pub(super) fn feeds(&self) -> u32 {
        if self.followers == 0 { FOLLOWERS } else { self.followers.into() }
    }

    /// The number of those copies that cache and database store.
    pub(super) fn entries(&self) -> u32 {
        if self.fan_out == FanOut::OnRead { 0 } else { self.followers.into() }
    }

    /// The mean work that follows a write.
    pub(super) fn job_work(&self) -> Span {
        let feeds = if self.fan_out == FanOut::OnRead { 0 } else { self.feeds() };
        Span::micros(self.job.as_micros() * u64::from(feeds) / u64::from(FOLLOWERS))
    }

    /// The number of machines of one shard.
    pub(super) fn copies(&self) -> u8 {
        self.replicas + 1
    }

    pub(super) fn has_free_replicas(&self) -> bool {
        self.replication == Replication::Free && self.replicas > 0 && self.has_writes()
    }

    pub(super) fn queues_writes(&self) -> bool {
        self.queued_writes && self.queues > 0
    }

    /// The token bucket of the rate limiter. It holds the tokens of a tenth of a second.
    pub(super) fn rule(&self) -> Rule {
        let limit = u64::from(self.limit.max(1));
        Rule { limit, window: Span::secs(1), tokens: limit.div_ceil(10), burst: 0, delay: 0 }
    }

    pub(super) fn backoff(&self) -> Backoff {
        Backoff { base: self.timeout, cap: self.timeout * 8, has_jitter: true }
    }

    pub(super) fn trip(&self) -> Trip {
        Trip { failures: 10, open_for: self.timeout * 2 }
    }
}
