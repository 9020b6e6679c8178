//! Story and things to try.

#[cfg(test)]
mod tests;

use super::lesson;
use super::problems::{CODES, PROBLEMS, WHOLE_RUN};
use super::properties::{
    BALANCER, CACHE, DATABASE, DESPITE, KEPT, ONCE, PATH, PROMOTED, QUEUE, SERVER, STANDBY, STORED,
};
use kernel::Machine;
use lab_kit::guide::Go::{Clock, From, Judged, Said, Skip, Tab, Touch, Until};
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
    ($($params:literal),+; $($calm:expr),+; $($end:expr),+) => {
        &[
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
            "users=4000000&fault=database",
            "servers=4&cdn=on&queues=1&workers=8&shards=2&replicas=1&failover=3";
            Said("takes over"), Clock(2.0), Until(secs::<10>)
        ),
        Look::Topic(DESIGNS[6]),
        "Each shard gets a synchronous replica. The same machine dies, and writes fail until its replica takes over. \
         That takes 4.5 s here, and 60 to 120 s on Amazon RDS.",
    ),
];

pub const TRIES: &[Stop] = &[
    Stop::new(
        &[From("monolith"), Until(secs::<5>)],
        Look::Stage,
        "A monolith runs on ten servers. Each server can take any request. Note the p50 latency.",
    ),
    Stop::new(
        &[From("microservices"), Until(secs::<5>)],
        Look::Stage,
        "Five microservices divide the same servers. Each request waits in three queues. Watch the p50: it is \
         higher.",
    ),
    Stop::new(
        &[From("larger-machine"), Until(secs::<5>)],
        Look::Stage,
        "One server has 16 cores. Note the p50 latency. Then kill the server: all requests fail.",
    ),
    Stop::new(
        &[From("more-machines"), Until(secs::<5>)],
        Look::Stage,
        "Eight servers divide the same cores. Watch the p50: it is higher. Then kill one server: the others take \
         its requests.",
    ),
    Stop::new(
        &[From("autoscaling"), Until(secs::<50>)],
        Look::Stage,
        "The autoscaler meets a spike, and needs two steps. Watch the chart: requests fail for over half a minute.",
    ),
    Stop::new(
        &[From("cache-dies"), Until(secs::<20>)],
        Look::Stage,
        "The cache dies. All reads overload the database, and time out. Watch the restarted cache stay empty.",
    ),
    Stop::new(
        &[From("cache-dies&limit=350"), Until(secs::<20>)],
        Look::Stage,
        "A rate limit of 350 protects that database, so reads fill the cache again. Watch its hit ratio rise ever \
         more slowly.",
    ),
    Stop::new(
        &[
            From("small&replicas=1&replication=asynchronous&failover=3&fault=database"),
            Judged(KEPT),
        ],
        Look::Law(KEPT),
        "Replication is asynchronous, and a primary dies. Watch its replica take over without the latest writes.",
    ),
    Stop::new(
        &[From("retry-storm"), Until(secs::<15>)],
        Look::Stage,
        "Watch retries keep the servers overloaded after a spike. Then set Fix to “retry budget”: the servers \
         recover.",
    ),
    Stop::new(
        &[From("test-system"), Tab("many=runs:20,show:mean_latency")],
        Look::Stage,
        "This measures the test system. Compare its mean latency with Jackson’s formula: 12.815 ms.",
    ),
    Stop::new(
        &[From("small"), Tab("check")],
        Look::Stage,
        "On Check, tick “Continue after the first violation”. The model checker finds two single points of failure.",
    ),
    Stop::new(
        &[
            From(
                "seed=1&fault=each&outage=4&balancers=2&servers=4&replicas=1&database-cores=8&queues=2&job=10&\
                 replication=synchronous&failover=2&warm-up=fills",
            ),
            Until(secs::<24>),
        ],
        Look::Stage,
        "Each component has a spare, and five machines die in turn. Watch the chart: requests fail only until a \
         failover.",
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
    tries: &[
        "A monolith",
        "Five microservices",
        "One large server",
        "Eight small servers",
        "Autoscaling comes late",
        "The cache dies",
        "A rate limit refills the cache",
        "A failover loses writes",
        "A retry storm",
        "Jackson’s formula",
        "Single points of failure",
        "A spare for each component",
    ],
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
             requests a day here, 7 on Play.",
    tries: TRIES,
    challenges: PROBLEMS,
    safeguards: SAFEGUARDS,
    paced: &["by-hand"],
    ..lesson::GUIDE
};
