//! Card, presets, coverage and trials.

use super::formulas::FORMULAS;
use super::messages::Whole;
use super::params::{Architecture, Design};
use super::problems::explain;
use super::state::State;
use super::story::GUIDE;
use super::{caveats, lesson, properties};
use kernel::Span;
use kernel::decimal::fixed;
use kernel::sweep::Length;
use lab_kit::check::Trial::{self, Breaks, Broken, Proved, Shortest, Shows};
use lab_kit::check::{BudgetName, Coverage, FaultParam, Mean, Mistake, Price, Small};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

/// A design whose replicas, failover and cache cost what real ones do.
macro_rules! real {
    ($params:literal) => {
        concat!("replication=synchronous&failover=60&warm-up=fills&", $params)
    };
}

lab_kit::presets! { Design::PARAMS;
    ["Systems"]
    "small", "Ten million users", real!("database-cores=2&shards=2&seed=1"),
        "Three servers, a cache and two shards serve users who send 7 requests a day each. Press a component to \
         size it or to kill it.";
    "by-hand", "One request, by hand", real!("traffic=manual&seed=1"),
        "A load balancer, three servers, a cache and a database wait for you. Send a read, and follow its path.";
    "example", "250 million users",
        real!("users=250000000&balancers=2&servers=32&cores=8&caches=9&shards=8&replicas=1&database-cores=8&seed=1"),
        "The example of the interview card: 20,255 requests a second, and 625 GB of cache on nine machines.";
    "test-system", "The test system",
        "users=13824000&writes=0&balancers=0&servers=1&work=4000&lookup=500&database-cores=1&network=0&\
         timeout=10000&seed=1",
        "800 reads a second pass three queues. Jackson’s formula gives a mean of 12.815 ms.";

    ["Two ways to build it"]
    "monolith", "A monolith",
        real!("users=38000000&servers=10&calls=3&policy=least-connections&caches=2&database-cores=16&seed=1"),
        "Ten equal servers share all requests. Compare it with the preset of five microservices.";
    "microservices", "Five microservices",
        real!("users=38000000&shape=microservices&servers=10&calls=3&policy=least-connections&caches=2&database-cores=16&seed=1"),
        "The same ten servers in five pools. Each request makes three calls, and a busy pool gets no help.";
    "larger-machine", "A larger machine", real!("users=16000000&balancers=0&servers=1&cores=16&database-cores=8&seed=1"),
        "One server has 16 cores and one queue. It is fast, and it is a single point of failure.";
    "more-machines", "More machines", real!("users=16000000&servers=8&cores=2&database-cores=8&seed=1"),
        "Eight servers have two cores each. Requests wait longer, but one server may die.";

    ["Failures"]
    "autoscaling", "Autoscaling comes too late",
        real!("users=5000000&servers=2&autoscale=20&spike=4&spike-at=5&spike-for=120&database-cores=8&seed=1"),
        "The load multiplies by four. The autoscaler decides every 15 s, and new servers need 10 s to start.";
    "cache-dies", "The cache dies", real!("writes=0&reads=7&hits=95&database-cores=2&fault=cache&seed=1"),
        "The database is sized for the misses. Without the cache, all reads time out, so none fills it again.";
    "retry-storm", "A retry storm", real!("retries=3&spike=3&spike-for=3&seed=1"),
        "A spike of 3 s fills the queues. The retries keep them full after the spike has ended.";
    "cache-refills", "A rate limit refills the cache",
        real!("writes=0&reads=7&hits=95&database-cores=2&fault=cache&limit=350&seed=1"),
        "The cache dies, but a rate limit of 350 protects the database. So reads fill the cache again, and its hit \
         ratio rises ever more slowly.";
}

const COVERAGE: Coverage = Coverage {
    size: &["servers", "shards", "replicas"],
    budgets: &[BudgetName::work("requests", "request"), BudgetName::fault("crashes", "crash")],
    fault_params: &[FaultParam { param: "fault", budget: "crashes" }],
    mistakes: &[
        Mistake::new(
            "mistake=write-back",
            "none",
            "The cache acknowledges a write before the database has it.",
        )
        .needs("balancers=2&replicas=1")
        .breaks(properties::KEPT),
        Mistake::new("mistake=queue-in-memory", "none", "The queue keeps its jobs only in memory.")
            .needs("balancers=2&replicas=1&queues=2&workers=2&job=10")
            .breaks(properties::KEPT),
        Mistake::new("mistake=no-keys", "none", "Clients retry writes without an idempotency key.")
            .needs("balancers=2&replicas=1&retries=1")
            .breaks(properties::ONCE),
    ],
    ..Coverage::NONE
};

/// The budgets of the default search.
const USUAL: &str = "requests=1&crashes=1";

/// A design with a spare for each component, and the same with each mistake.
macro_rules! redundant {
    ($more:literal) => {
        concat!("traffic=manual&balancers=2&replicas=1&queues=2&workers=2&job=10&retries=1", $more)
    };
}

const fn mean(scene: &'static str, metric: &'static str, value: f64, tolerance: f64) -> Trial {
    Trial::mean(Mean { scene, metric, seeds: 5, value, tolerance })
}

const TRIALS: &[Trial] = &[
    Proved(redundant!(""), USUAL, 1_144),
    Proved(redundant!("&replication=synchronous&failover=60"), USUAL, 1_164),
    Broken(redundant!("&replication=asynchronous"), USUAL, properties::KEPT, 9),
    Shortest(redundant!(""), USUAL, properties::TOO_FEW, 1, true),
    Broken("traffic=manual", USUAL, properties::PATH, 5),
    Broken("traffic=manual", USUAL, properties::BALANCER, 5),
    Broken("traffic=manual", USUAL, properties::DATABASE, 6),
    Broken("traffic=manual&servers=1", USUAL, properties::SERVER, 5),
    Broken("traffic=manual&queues=1&job=10", USUAL, properties::QUEUE, 7),
    Broken(redundant!("&mistake=write-back"), USUAL, properties::KEPT, 4),
    Broken(redundant!("&mistake=no-keys"), USUAL, properties::ONCE, 8),
    Breaks("cache-dies", properties::CACHE),
    Shows("small", properties::ANSWERED),
    Shows("small", properties::STORED),
    Shows("queues=1&job=10", properties::DONE),
    Shows("servers=4&fault=server&fault-at=1", properties::NOTICED),
    Shows("servers=4&fault=server&fault-at=1", properties::DESPITE),
    Shows("balancers=2&fault=balancer&fault-at=1", properties::STANDBY),
    Shows("replicas=1&fault=database&fault-at=1", properties::PROMOTED),
    Shows("replicas=1&fault=database&fault-at=1", properties::FREE),
    mean("test-system&stop=1000000000.50000", "mean_latency", 12.815, 0.02),
];

impl Lab for Architecture {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "architecture",
            title: lesson::TITLE,
            question: "Where does it break first?",
            chapter: crate::TITLE,
            check: Some(
                "Does the death of one machine leave a request without a path, or lose a write?",
            ),
            ..Card::NONE
        },
        params: Design::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "your design with single requests and no other load. The first two machines of a component stand \
                for all",
                preset: None,
                params: &[("traffic", 0), ("fault", 0)],
                budgets: &[],
                measure: "traffic",
            }),
            coverage: COVERAGE,
            prices: &[
                Price {
                    situation: properties::TOO_FEW,
                    text: "But under your load, one crash overloads the remaining machines.",
                },
                Price { situation: properties::FREE, text: caveats::FREE_REPLICAS },
            ],
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::ZERO, Span::secs(20), 2_000),
            families: &[&traffic_policies::latencies::FIGURES],
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Architecture::new(params)
    }

    fn concerns(&self, law: &str) -> bool {
        properties::concerns(self, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        caveats::warning(self, state, law)
    }

    fn explain_miss(&self, state: &State, figure: &str) -> Option<String> {
        explain(self, state, figure)
    }

    fn summary(&self, state: &State) -> String {
        let (gauges, dead) = (&state.gauges.0, state.observer.dead);
        let reading = &gauges.reading;
        match reading.bottleneck(self) {
            Some((component, load)) => format!(
                "Users send {} requests a second, and availability is {} %. The highest utilisation is {} %, at {}. \
                 Dead machines: {dead}.",
                fixed(gauges.rate(reading.asked), 0),
                fixed(reading.share(reading.answered).unwrap_or(0.0), 0),
                fixed(load * 100.0, 0),
                Whole(component),
            ),
            None => format!("No component is busy. Dead machines: {dead}."),
        }
    }

    fn speed(&self) -> Option<f64> {
        (!self.is_manual()).then_some(if self.autoscale > self.servers { 4.0 } else { 1.0 })
    }
}
