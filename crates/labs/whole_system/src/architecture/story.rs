//! The story and the safeguards.

#[cfg(test)]
mod tests;

use super::lesson;
use super::problems::{CODES, PROBLEMS, WHOLE_RUN};
use super::properties::{
    BALANCER, CACHE, DATABASE, DESPITE, KEPT, ONCE, PATH, PROMOTED, QUEUE, SERVER, STANDBY, STORED,
};
use kernel::Machine;
use lab_kit::guide::Go::{Ask, Clock, From, Judged, Said, Skip, Touch, Until};
use lab_kit::guide::{Gesture, GuessTopic, Guide, Look, Practice, Safeguard, Stop};
use lab_kit::play::Evidence::{Marked, Seen};
use lab_kit::play::Tested;

/// Whether a run has lasted so many seconds.
fn secs<const SECS: u64>(machine: &dyn Machine) -> bool {
    machine.now().as_micros() >= SECS * 1_000_000
}

/// The way to a stop of the story. Workload and sizes of machines are the same at all stops. The healthy seconds
/// before the spike or the fault play slowly, so that the mitigation is seen to work.
macro_rules! grown {
    ($($params:literal),+) => {
        grown!($($params),+; Until(secs::<8>))
    };
    ($($params:literal),+; $($end:expr),+) => { grown!($($params),+; Until(secs::<3>); $($end),+) };
    ($(Ask($harm:literal),)? $($params:literal),+; $($calm:expr),+; $($end:expr),+) => {
        &[
            $(Ask($harm),)?
            From(concat!(
                "seed=1&reads=45&writes=5&work=13000&query=5500&job=80&hits=90&cdn-hits=90&cores=2&\
                 database-cores=1&policy=least-connections&replication=synchronous&warm-up=fills&updates=10",
                $("&", $params),+
            )),
            Until(secs::<1>),
            Skip,
            Clock(0.5),
            $($calm),+,
            Clock(1.0),
            $($end),+
        ]
    };
}

/// The topics of the stops. Each is the title of the figures of its healthy phase.
pub const DESIGNS: [&str; 7] = [
    "With one server",
    "With four servers",
    "With a cache",
    "With a CDN",
    "With a queue",
    "With two shards",
    "With replicas",
];

const GESTURE: Gesture = Gesture::press(
    Look::Part(".arch-database"),
    "Two shards each take half of the writes. Each shard runs on one machine.",
    "Press the database to kill one machine.",
);

const STORY: &[Stop] = &[
    Stop::new(
        grown!("users=125000&spike=2", "balancers=0&servers=1&caches=0"),
        Look::Topic(DESIGNS[0]),
        "One server serves 125,000 daily users. Then the users double. The server is the bottleneck: its queue \
         grows, and so does latency, the time until a response.",
    ),
    Stop::new(
        grown!("users=250000&spike=2", "servers=4&caches=0"),
        Look::Topic(DESIGNS[1]),
        "A load balancer and four server instances raise the throughput: the requests served a second. The users \
         double again. The database gets every read, and is overloaded.",
    ),
    Stop::new(
        grown!("users=500000&spike=2", "servers=4"),
        Look::Topic(DESIGNS[2]),
        "A cache answers nine of ten reads, which relieves the database. One million users overload the four \
         servers. Availability, the share of requests that succeed, falls.",
    ),
    Stop::new(
        grown!("users=1000000&spike=2", "servers=4&cdn=on"),
        Look::Topic(DESIGNS[3]),
        "A CDN answers most reads, which relieves the servers. At two million users, the servers are overloaded \
         again. Each write gives them a slow job of 80 ms.",
    ),
    Stop::new(
        grown!("users=2000000&spike=2", "servers=4&cdn=on&queues=1&workers=8"),
        Look::Topic(DESIGNS[4]),
        "A queue passes the slow jobs to workers, which relieves the servers. At four million users, the writes \
         overload the database. No cache helps with writes.",
    ),
    Stop::new(
        grown!(
            "users=4000000&fault=database", "servers=4&cdn=on&queues=1&workers=8&shards=2";
            Touch(&GESTURE), Said("dies"); Until(secs::<8>)
        ),
        Look::Topic(DESIGNS[5]),
        "The machine of one of two shards dies: an outage. Half of the writes fail, so their error rate is about \
         50 %. That machine is a single point of failure.",
    ),
    Stop::new(
        grown!(
            Ask("Take a simpler design: one load balancer, a few servers, a cache and one database. Any one machine can die."),
            "users=4000000&fault=database",
            "servers=4&cdn=on&queues=1&workers=8&shards=2&replicas=1&failover=3";
            Until(secs::<3>); Said("takes over"), Clock(2.0), Until(secs::<10>)
        ),
        Look::Topic(DESIGNS[6]),
        "Each shard gets a synchronous replica. The same machine dies, and writes fail until its replica takes over. \
         That takes 4.5 s here, and 60 to 120 s on Amazon RDS.",
    ),
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "caches=0",
        say: "A dead database machine violates no property if a replica takes over, or if few requests need that \
              machine.",
        offer: "Try it without a replica",
        without: Stop::new(
            &[From("seed=1&caches=0&database-cores=8&fault=database"), Judged(DATABASE)],
            Look::Law(DATABASE),
            "The only database machine dies. No replica can take over, so all requests fail.",
        ),
    },
    Safeguard {
        under: "",
        say: "The database answers the reads of the dead cache machine. A property is violated only if this \
              overloads a \
              system that was healthy.",
        offer: "Try it with a smaller database",
        without: Stop::new(
            &[From("cache-dies"), Judged(CACHE)],
            Look::Law(CACHE),
            "The database is sized for the misses only. The cache dies, and all reads overload the database.",
        ),
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: BALANCER, by: &[Marked("load balancer * dies")] },
    Tested { law: SERVER, by: &[Marked("server * dies")] },
    Tested { law: CACHE, by: &[Marked("cache machine * dies"), Marked("CDN dies")] },
    Tested { law: DATABASE, by: &[Marked("database machine * dies")] },
    Tested { law: QUEUE, by: &[Marked("queue machine * dies"), Marked("worker * dies")] },
    Tested { law: KEPT, by: &[Marked("database machine * dies"), Marked("queue machine * dies")] },
    Tested { law: ONCE, by: &[Seen(STORED)] },
    Tested { law: PATH, by: &[Seen(DESPITE), Seen(STANDBY), Seen(PROMOTED)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: super::problems::SCENARIO,
    task_topic: Some(WHOLE_RUN),
    guess_topics: &[GuessTopic { challenge: "url-shortener", topic: CODES }],
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "throughput, latency, availability, bottleneck, single point of failure",
    ending: "The system serves 32 times as many users as at first. Each new component removed one bottleneck, and the \
             next one appeared. The CDN, the load balancer and the queue are still single points of failure. An \
             SLO (service level objective) says what is good enough, such as 99 % availability. Each user sends 50 \
             requests a day here, 7 in Play.",
    challenges: PROBLEMS,
    safeguards: SAFEGUARDS,
    paced: &["by-hand"],
    ..lesson::GUIDE
};
