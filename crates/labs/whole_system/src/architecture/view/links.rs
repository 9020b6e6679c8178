//! The link from each spot to the lab about it. Those labs are smaller, so a link keeps the utilisation, not the rate.

use super::layout::Spot;
use crate::architecture::components::{Component, WORKER_CORES};
use crate::architecture::params::{Design, Mistake};

/// The slug of a spot's lab, and the design's settings as parameters of that lab.
pub fn own_lab(design: &Design, spot: Spot) -> (&'static str, String) {
    let within = |value: f64, least: u32, most: u32| (value.round() as u32).max(least).min(most);
    let writes = design.rate() * design.write_share();
    let all_reads = design.rate() - writes;
    let reads = all_reads * if design.cdn { 1.0 - f64::from(design.cdn_hits) / 100.0 } else { 1.0 };
    let cores = f64::from(design.servers) * f64::from(design.cores);
    let load = (reads + writes) * f64::from(design.work) / 1e6 / cores * 100.0;
    let (slug, settings) = match spot {
        Spot::Users => {
            let (load, retries, timeout) =
                (within(load, 1, 100), design.retries, design.timeout.as_micros() / 1_000);
            let mitigation = design.mitigation.name();
            (
                "retry-storm",
                format!("load={load}&retries={retries}&cure={mitigation}&timeout={timeout}"),
            )
        }
        Spot::Component(Component::Cdn) => {
            ("cdn", format!("requests={}", within(all_reads, 1, 500)))
        }
        Spot::Component(Component::Limiter) => {
            let load = within((reads + writes) / f64::from(design.limit.max(1)) * 100.0, 10, 400);
            ("rate-limiter", format!("algorithm=token-bucket&load={load}"))
        }
        Spot::Component(Component::Balancer | Component::Server) => {
            let (policy, servers) = (design.policy.name(), design.servers.clamp(2, 100));
            (
                "load-balancing",
                format!("policy={policy}&servers={servers}&load={}", within(load, 1, 110)),
            )
        }
        Spot::Component(Component::Cache) => {
            let strategy =
                if design.mistake == Mistake::WriteBack { "write-back" } else { "cache-aside" };
            let (caches, slots) =
                (design.caches.clamp(1, 4), within(design.hit_ratio() * 10.0, 1, 10));
            let writes = within(design.write_share() * 100.0, 0, 100);
            let params = format!(
                "strategy={strategy}&caches={caches}&keys=10&slots={slots}&writes={writes}"
            );
            ("cache-strategies", params + "&workload=traffic")
        }
        Spot::Component(Component::Database | Component::HotRow) => {
            ("database-scaling", database(design, reads, writes))
        }
        Spot::Component(Component::Queue | Component::Worker) => {
            // Each job takes two seconds there, and a worker does one at a time.
            let stores = if design.queued_writes { f64::from(design.query) / 1e6 } else { 0.0 };
            let cores = f64::from(design.workers) * f64::from(WORKER_CORES);
            let load = writes * (design.job_work().as_secs_f64() + stores) / cores;
            let workers = design.workers.min(6);
            let interval = within(2_000.0 / f64::from(workers) / load.max(0.1), 100, 60_000);
            ("message-queue", format!("workers={workers}&work=2000&interval={interval}"))
        }
    };
    (slug, settings + "&seed=1")
}

/// The parameters of *Database scaling*, where a machine serves ten requests a second.
fn database(design: &Design, reads: f64, writes: f64) -> String {
    let (layout, machines) = match (design.shards, design.copies()) {
        (1, 1) => ("one", 1),
        (1, copies) => ("replicas", copies),
        (shards, _) => ("hash", shards.min(6)),
    };
    let queries = reads * f64::from(design.lookups()) * (1.0 - design.hit_ratio()) + writes;
    let cores = f64::from(design.machines(Component::Database)) * f64::from(design.database_cores);
    let utilisation = queries * f64::from(design.query) / 1e6 / cores;
    let load = ((utilisation * 10.0 * f64::from(machines)).round() as u32).clamp(1, 100);
    let writes = (writes / queries.max(1e-9) * 100.0).round() as u32;
    let workload = if design.hot > 0 { "hot-row" } else { "even" };
    format!("layout={layout}&machines={machines}&load={load}&writes={writes}&workload={workload}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::architecture::Architecture;
    use lab_kit::Lab;
    use lab_kit::testing::Driver;

    fn design(scene: &str) -> Design {
        Design::read(&Driver::<Architecture>::NEW.recipe(scene).params)
    }

    /// *Database scaling* is in a third chapter, so the browser test follows those links.
    #[test]
    fn each_link_opens_a_run_of_its_lab() {
        let extremes = [
            "users=1000&reads=0&limit=100000&retries=5&cure=breaker&timeout=100&mistake=write-back&hits=0",
            "users=1000000000&servers=200&cores=1&cdn=on&limit=1&caches=32&queues=2&workers=64&job=2000&retries=5",
        ];
        for scene in Architecture::SPEC.presets.iter().map(|preset| preset.key).chain(extremes) {
            for spot in Spot::all().filter(|spot| *spot != Spot::Component(Component::Database)) {
                let (slug, settings) = own_lab(&design(scene), spot);
                let mut labs = labs_traffic::LABS.iter().filter_map(|lab| lab.here());
                let lab = labs.find(|lab| lab.card.slug == slug).expect(slug);
                assert_eq!(lab.run(&settings).err(), None, "{scene}: {slug}?{settings}");
            }
        }
    }

    #[test]
    fn a_link_keeps_the_settings_and_the_utilisation() {
        let link = |spot| own_lab(&design("small"), Spot::Component(spot)).1;
        assert_eq!(link(Component::Server), "policy=two-choices&servers=3&load=68&seed=1");
        assert_eq!(
            link(Component::Database),
            "layout=hash&machines=2&load=9&writes=67&workload=even&seed=1"
        );
    }
}
