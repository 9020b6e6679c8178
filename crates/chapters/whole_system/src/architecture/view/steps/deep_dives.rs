//! Step 5: the bottleneck, and the usual remedies for it.

use super::content::{Block, Remedy, Subject};
use super::numbers::percent;
use crate::architecture::knobs::{Cure, Design, FanOut};
use crate::architecture::parts::Part;
use crate::architecture::view::layout::Spot;
use crate::architecture::view::links::own_lab;
use crate::architecture::words::Whole;
use kernel::Span;

/// A lab's title, and the spot of the picture that opens it.
type Lab = (&'static str, Spot);

const BALANCING: Lab = ("Load balancing", Spot::Part(Part::Balancer));
const CACHING: Lab = ("Caching strategies", Spot::Part(Part::Cache));
const CDN: Lab = ("CDN", Spot::Part(Part::Cdn));
const LIMITER: Lab = ("Rate limiting", Spot::Part(Part::Limiter));
const QUEUE: Lab = ("Message queues", Spot::Part(Part::Queue));
const SCALING: Lab = ("Read replicas and sharding", Spot::Part(Part::Database));
const STORM: Lab = ("Retry storms", Spot::Users);

pub fn blocks(subject: Subject<'_>) -> Vec<Block> {
    let failures = Block::Note(
        "The next question of an interview is what happens when a machine dies. The tab Check searches for single \
         points of failure."
            .to_owned(),
    );
    let Some((measured, part)) = subject.measured.and_then(|it| Some((it, it.bottleneck?))) else {
        let why =
            if subject.measured.is_some() { "No component is busy." } else { subject.source() };
        return vec![Block::Text(format!("No bottleneck is known. {why}")), failures];
    };
    let outlook = if measured.is_overloaded {
        "This component is overloaded, so its queue is long."
    } else {
        "With more load, this component fills first."
    };
    let dead =
        if measured.dead > 0 { " A machine is dead, which can move the bottleneck." } else { "" };
    let finding = format!(
        "The bottleneck is {}, at a utilisation of {}. {outlook}{dead}",
        Whole(part),
        percent(measured.utilisation[part as usize])
    );
    vec![Block::Text(finding), Block::Remedies(remedies(subject.design, part)), failures]
}

/// A remedy behind the answer to whether it fits the design.
type Offer = (bool, &'static str, &'static str, Lab);

/// The remedies for a part that this design has not used up.
fn remedies(design: &Design, part: Part) -> Vec<Remedy> {
    let remedy = |(_, name, text, (title, spot)): Offer| {
        let (slug, settings) = own_lab(design, spot);
        Remedy { name, text, lab: (title, format!("#/lab/{slug}?{settings}")) }
    };
    let offers = match part {
        Part::Server => for_servers(design),
        Part::Cache => for_cache(design),
        Part::Database => for_database(design),
        Part::HotRow => for_hot_row(design),
        _ => vec![(
            true,
            "Add workers",
            "More workers take more jobs from the queue at once.",
            QUEUE,
        )],
    };
    offers.into_iter().chain(for_less_load(design, part)).filter(|it| it.0).map(remedy).collect()
}

fn has_jobs(design: &Design) -> bool {
    design.has_writes() && design.job_work() > Span::ZERO
}

fn for_servers(design: &Design) -> Vec<Offer> {
    vec![
        (
            design.balancers == 0,
            "Add a load balancer",
            "Without a load balancer, further servers get no requests.",
            BALANCING,
        ),
        (
            true,
            "Add servers or cores",
            "The load balancer spreads the requests over all servers.",
            BALANCING,
        ),
        (
            has_jobs(design) && design.queues == 0,
            "Add a queue",
            "Workers do the job after a write, and the user does not wait for it.",
            QUEUE,
        ),
    ]
}

fn for_cache(design: &Design) -> Vec<Offer> {
    vec![
        (
            true,
            "Add cache machines",
            "Each machine holds a share of the keys. One hot key still stays on one machine.",
            CACHING,
        ),
        (design.lookups() > 1, "Fan out on write", "A feed that is ready needs one lookup.", QUEUE),
    ]
}

fn for_database(design: &Design) -> Vec<Offer> {
    let (has_reads, has_cache) = (design.has_reads(), design.caches > 0);
    let is_cache_small = design.fit() < 1.0;
    vec![
        (
            has_reads && !has_cache,
            "Add a cache",
            "A read that hits the cache does not reach the database.",
            CACHING,
        ),
        (
            has_reads && has_cache && is_cache_small,
            "Enlarge the cache",
            "The cache is smaller than the working set, so more reads miss it.",
            CACHING,
        ),
        (
            has_reads,
            "Add replicas",
            "Replicas share the reads. Each replica still applies every write.",
            SCALING,
        ),
        (true, "Add shards", "Each shard takes a share of the reads and of the writes.", SCALING),
    ]
}

fn for_hot_row(design: &Design) -> Vec<Offer> {
    vec![
        (
            !design.queues_writes(),
            "Queue the writes",
            "The writes of a spike wait in the queue. The user gets a response before the row changes.",
            QUEUE,
        ),
        (
            true,
            "Hold the lock for less time",
            "The row takes one write at a time, so only a shorter query raises its capacity.",
            SCALING,
        ),
    ]
}

/// The remedies that keep work away from a part.
fn for_less_load(design: &Design, part: Part) -> Vec<Offer> {
    let copies_celebrity = has_jobs(design) && design.fans > 0 && design.fan_out == FanOut::OnWrite;
    let serves_reads =
        design.has_reads() && matches!(part, Part::Server | Part::Cache | Part::Database);
    vec![
        (
            copies_celebrity && matches!(part, Part::Server | Part::Worker),
            "Do not copy the celebrity’s posts",
            "With hybrid fan-out, readers look up these posts. No feed gets a copy.",
            QUEUE,
        ),
        (
            serves_reads && !design.cdn,
            "Add a CDN",
            "A CDN answers some reads before they reach your machines.",
            CDN,
        ),
        (
            design.limit == 0,
            "Limit the rate",
            "A rate limiter refuses the excess at once, so the other requests stay fast.",
            LIMITER,
        ),
        (
            design.retries > 0 && matches!(design.cure, Cure::None | Cure::Jitter),
            "Limit the retries",
            "Retries add load when a component is full. A budget or a circuit breaker bounds them.",
            STORM,
        ),
    ]
}
