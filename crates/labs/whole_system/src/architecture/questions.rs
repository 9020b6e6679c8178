//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const PATH: &str = "After a failover, a single request finds a path";
const ONE_CRASH: &str = "requests=1&crashes=1";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "single-points",
        "With a spare for each component, can one dead machine cause a lasting outage?",
        PATH,
    )
    .of(
        "one request through load balancer, server, cache and database",
        "balancers=2&servers=2&caches=2&replicas=1&replication=synchronous",
    )
    .with_budgets(ONE_CRASH)
    .with_fixes(&[
        Fix::new("The database has a replica", "replicas=0")
            .between("With a replica", "Without a replica"),
        Fix::new("The load balancer has a standby", "balancers=1")
            .between("With a standby", "Without a standby"),
        Fix::new("There is a second server", "servers=1")
            .between("With a second server", "With one server"),
    ])
    .with_caveat(
        "Requests still fail until the failover ends. \
         This proves that a path remains, not that it can carry the load.",
    ),
    CheckQuestion::new(
        "overload",
        "Can one dead machine overload the others, although each component has a spare?",
        "A crash leaves too few machines for the load",
    )
    .of(
        "ten million daily users, two servers of six cores, two cache machines and a database \
         with a replica",
        "balancers=2&servers=2&cores=6&caches=2&replicas=1&replication=synchronous",
    )
    .with_budgets("crashes=1")
    .with_caveat(
        "The load is computed here: requests a second, times work, divided by the remaining \
         cores.",
    ),
    CheckQuestion::new(
        "lost",
        "With an asynchronous replica, can a failover lose an acknowledged write?",
        "No acknowledged write is lost",
    )
    .of(
        "a primary with one replica, and one request",
        "balancers=2&replicas=1&replication=asynchronous",
    )
    .with_budgets(ONE_CRASH)
    .with_fixes(&[Fix::new(
        "The primary waits for the replica before it acknowledges",
        "replication=synchronous",
    )
    .between("With a synchronous replica", "With an asynchronous replica")]),
    CheckQuestion::new("queue", "Can a queue on one machine be a single point of failure?", PATH)
        .of(
            "a design with a spare for each other component, and one request",
            "balancers=2&replicas=1&replication=synchronous&queues=1&workers=2&job=10",
        )
        .with_budgets(ONE_CRASH)
        .with_fixes(&[Fix::new("The queue has a standby", "queues=2")
            .between("With a standby", "Without a standby")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "bottleneck",
        "At how many users does each design break?",
        "One server is overloaded at {where a below 0.9} daily users, four at {where b below 0.9}, and four with a cache at {where c below 0.9}.",
    )
    .of(
        "10 s on machines with one core, where a request takes 40 ms and a query 20 ms",
        "cores=1&database-cores=1&work=40000&query=20000&servers=4&caches=0&timeout=1000",
    )
    .across("daily users", "users=200000,400000,600000,800000,1100000,1400000")
    .showing(
        Quantity::new("Availability", "%").times(0.01),
        &[
            Curve::new("one server", "servers=1", Metric("answered_share")),
            Curve::new("four servers", "", Metric("answered_share")),
            Curve::new("four and a cache", "caches=1", Metric("answered_share")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::ZERO, Span::secs(10), 2_000))
    .with_caveat(
        "These are not the story’s machines, and each user sends fewer requests than its 50 a day. The load is even, \
         and the cache starts warm. A real system must carry its daily peak.",
    ),
    ManyQuestion::new(
        "latency",
        "How does the latency grow as the bottleneck fills up?",
        "From {a at 200000} with 200,000 daily users to {a at 1400000} with 1.4 million.",
    )
    .of(
        "one server with four cores, a cache and a database",
        "test-system&work=40000&lookup=5000&query=50000",
    )
    .across("daily users", "users=200000,500000,800000,1000000,1200000,1400000")
    .showing(
        Quantity::new("Mean latency", "s").times(0.001),
        &[Curve::new("mean", "", Metric("mean_latency"))],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::ZERO, Span::secs(40), 4_000))
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "deaths",
        "What is the availability when one machine dies?",
        "{a} without the load balancer, {b} with a server less, {c} without the cache, {d} \
         without the database.",
    )
    .of(
        "one load balancer, three servers, one cache and one database, of which one dies after \
         the first of 30 seconds",
        "users=1000000&cores=2&work=30000&query=20000&database-cores=1&fault-at=1&outage=60&\
         warm-up=fills",
    )
    .showing(
        Quantity::new("Availability", "%").times(0.01),
        &[
            Curve::new("load balancer dies", "fault=balancer", Metric("answered_share")),
            Curve::new("one server dies", "fault=server", Metric("answered_share")),
            Curve::new("cache dies", "fault=cache", Metric("answered_share")),
            Curve::new("database dies", "fault=database", Metric("answered_share")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::ZERO, Span::secs(30), 2_000))
    .with_caveat(
        "This database is sized for the cache’s misses only. \
         Without the database, the cache still answers its hits.",
    ),
];
