//! The parts of a design: their machines, names and prices.

use super::knobs::{Design, Fault};
use std::fmt;

/// The cores of one worker.
pub const WORKER_CORES: u8 = 4;
/// The cores that a load balancer, a rate limiter or a queue machine is paid for.
const SMALL_CORES: f64 = 2.0;

/// Dollars a month for a core and for a gigabyte of memory, from sirupsen/napkin-math at revision aae5832.
/// Its figures of late 2026 are higher: 30 and 2.5.
const CORE_PRICE: f64 = 15.0;
const MEMORY_PRICE: f64 = 2.0;
/// Dollars for a million requests to a CDN: Amazon CloudFront's price for HTTP in the United States.
const CDN_PRICE: f64 = 0.75;
const SECONDS_A_MONTH: f64 = 30.0 * 86_400.0;

/// A place of the diagram, in the order in which a request passes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Part {
    Cdn,
    Limiter,
    Balancer,
    Server,
    Cache,
    Database,
    /// The lock of the hot key's row, in the primary of the first shard.
    HotRow,
    Queue,
    Worker,
}

/// The number of parts.
pub const PARTS: usize = Part::ALL.len();

impl Part {
    /// All of them, each at its number.
    pub const ALL: [Part; 9] = [
        Part::Cdn,
        Part::Limiter,
        Part::Balancer,
        Part::Server,
        Part::Cache,
        Part::Database,
        Part::HotRow,
        Part::Queue,
        Part::Worker,
    ];

    /// Its name within a sentence.
    pub fn name(self) -> &'static str {
        match self {
            Part::Cdn => "CDN",
            Part::Limiter => "rate limiter",
            Part::Balancer => "load balancer",
            Part::Server => "server",
            Part::Cache => "cache",
            Part::Database => "database",
            Part::HotRow => "hot row",
            Part::Queue => "queue",
            Part::Worker => "worker",
        }
    }

    /// The fault that kills its first machine. The hot row has no machine of its own.
    pub fn fault(self) -> Option<Fault> {
        Some(match self {
            Part::Cdn => Fault::Cdn,
            Part::Limiter => Fault::Limiter,
            Part::Balancer => Fault::Balancer,
            Part::Server => Fault::Server,
            Part::Cache => Fault::Cache,
            Part::Database => Fault::Database,
            Part::HotRow => return None,
            Part::Queue => Fault::Queue,
            Part::Worker => Fault::Worker,
        })
    }

    /// One of its machines, counted from 0.
    pub fn at(self, nth: u8) -> Id {
        Id { part: self, nth }
    }
}

/// A machine. The servers of microservices take turns in their numbers. The machines of a shard follow each other.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Id {
    pub part: Part,
    pub nth: u8,
}

/// Its name within a sentence: “server 2”.
impl fmt::Display for Id {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, number) = (self.part.name(), self.nth + 1);
        match self.part {
            Part::Cdn | Part::Limiter | Part::HotRow => write!(out, "the {name}"),
            Part::Cache | Part::Database | Part::Queue => write!(out, "{name} machine {number}"),
            Part::Balancer | Part::Server | Part::Worker => write!(out, "{name} {number}"),
        }
    }
}

/// Its name in the text of an action: “server 2”, “database 1”.
impl fmt::Debug for Id {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} {}", self.part.fault().map_or("row", Fault::name), self.nth + 1)
    }
}

impl Design {
    /// The number of machines of a part. It includes the servers that the autoscaler may start.
    pub(super) fn machines(&self, part: Part) -> u8 {
        match part {
            Part::Cdn => self.cdn.into(),
            Part::Limiter => (self.limit > 0).into(),
            Part::Balancer => self.balancers,
            Part::Server => self.servers.max(self.autoscale),
            Part::Cache => self.caches,
            Part::Database => self.shards * self.copies(),
            Part::HotRow => (self.hot > 0 && self.has_writes()).into(),
            Part::Queue => self.queues,
            Part::Worker if self.queues == 0 => 0,
            Part::Worker => self.workers,
        }
    }

    /// The number of jobs that one machine works on at once. At 0, the part takes no time and has no limit.
    pub(super) fn cores_of(&self, part: Part) -> u8 {
        match part {
            Part::Server => self.cores,
            Part::Database => self.database_cores,
            Part::Worker => WORKER_CORES,
            Part::Cache | Part::HotRow => 1,
            Part::Cdn | Part::Limiter | Part::Balancer | Part::Queue => 0,
        }
    }

    /// The dollars a month for a part, while so many servers run.
    pub(super) fn price(&self, part: Part, servers: f64) -> f64 {
        let cores = f64::from(self.cores_of(part));
        let each = match part {
            Part::Server => return servers * cores * CORE_PRICE,
            Part::Cdn => {
                self.rate() * (1.0 - self.write_share()) * SECONDS_A_MONTH / 1e6 * CDN_PRICE
            }
            Part::Limiter | Part::Balancer | Part::Queue => SMALL_CORES * CORE_PRICE,
            Part::Cache => CORE_PRICE + f64::from(self.memory) * MEMORY_PRICE,
            Part::Database | Part::Worker => cores * CORE_PRICE,
            Part::HotRow => 0.0,
        };
        each * f64::from(self.machines(part))
    }

    /// The dollars a month for all parts. Disks and traffic are left out.
    pub(super) fn cost(&self, servers: f64) -> f64 {
        Part::ALL.iter().map(|part| self.price(*part, servers)).sum()
    }
}
