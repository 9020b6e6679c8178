//! The utilisation of a design, also after it has lost one machine, by the utilisation law.

use super::knobs::{Design, ENTRIES_A_QUERY, FanOut};
use super::parts::Part;

/// The busiest part while one machine of a part is dead, with its utilisation under the usual load. At 1 and above,
/// it is overloaded. There is none if the design has no such machine, or no path past it.
pub fn without_one(design: &Design, dead: Part) -> Option<(Part, f64)> {
    busiest(design, Some(dead))
}

/// The same for a design that may also have all its machines.
pub fn busiest(design: &Design, dead: Option<Part>) -> Option<(Part, f64)> {
    let left = |part: Part, count: u8| f64::from(count.saturating_sub((Some(part) == dead).into()));
    let in_pool = if design.balancers > 0 { design.servers / design.pools() } else { 1 };
    let (servers, readers) = (left(Part::Server, in_pool), left(Part::Database, design.copies()));
    let workers = left(Part::Worker, design.workers);
    if dead.is_some_and(|it| design.machines(it) == 0) || servers * readers * workers == 0.0 {
        return None;
    }
    let writes = design.rate() * design.write_share();
    let reads = design.rate() * design.read_share(design.cdn && dead != Some(Part::Cdn));
    let limit = left(Part::Limiter, design.machines(Part::Limiter)) * f64::from(design.limit);
    let admitted = if limit > 0.0 { (limit / (reads + writes)).min(1.0) } else { 1.0 };
    let (reads, writes) = (reads * admitted, writes * admitted);

    // The lookups of the hot key and of the celebrity's posts go to the first machine, which is the one that dies.
    let hot = f64::from(design.hot) / 100.0;
    let hot_keys = reads * (hot * design.batch() + f64::from(design.fan_out == FanOut::Hybrid));
    let keys = reads * f64::from(design.lookups()) - hot_keys;
    let entries = writes * f64::from(design.entries());
    let caches = f64::from(design.caches.max(1));
    let cached = left(Part::Cache, design.caches) / caches;
    let shards = f64::from(design.shards);
    let misses = keys * (1.0 - design.hit_ratio() * cached) / shards
        + if cached < 1.0 { hot_keys } else { 0.0 };
    let rows = if readers > 1.0 { writes } else { writes * (1.0 - hot) };
    let stores = (rows + entries / ENTRIES_A_QUERY) / shards;

    let seconds = |micros: u32| f64::from(micros) / 1e6;
    let (jobs, query) = (writes * design.job_work().as_secs_f64(), seconds(design.query));
    let (own_jobs, queued_jobs) = if design.queues == 0 { (jobs, 0.0) } else { (0.0, jobs) };
    let requests = (reads + writes) * seconds(design.work) + own_jobs;
    let queued_writes = if design.queues_writes() { writes * query } else { 0.0 };
    let busy_cores = [
        (Part::Server, requests / servers / f64::from(design.pools())),
        (
            Part::Cache,
            ((keys + entries) / caches + hot_keys) * cached.ceil() * seconds(design.lookup),
        ),
        (Part::Database, (misses / readers + stores) * query),
        (Part::HotRow, writes * hot * query),
        (Part::Worker, (queued_jobs + queued_writes) / workers),
    ];
    let loads = busy_cores.map(|(part, cores)| (part, cores / f64::from(design.cores_of(part))));
    loads.into_iter().max_by(|a, b| a.1.total_cmp(&b.1))
}

/// The death among these parts that leaves the least room: its part, the busiest part then, and its utilisation.
pub fn worst(design: &Design, among: impl Fn(Part) -> bool) -> Option<(Part, Part, f64)> {
    let mortal = Part::ALL.into_iter().filter(|part| part.fault().is_some() && among(*part));
    let loads = mortal.filter_map(|dead| without_one(design, dead).map(|it| (dead, it.0, it.1)));
    loads.max_by(|a, b| a.2.total_cmp(&b.2))
}

/// The same, if that death overloads the design.
pub fn overload(design: &Design, among: impl Fn(Part) -> bool) -> Option<(Part, Part, f64)> {
    worst(design, among).filter(|it| it.2 >= 1.0)
}
