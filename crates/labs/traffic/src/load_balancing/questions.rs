//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "get",
        "If the balancer retries GETs, can one server’s crash make a GET fail?",
        "No GET fails while one server stays healthy",
    )
    .of("three servers and two requests", "")
    .with_budgets("requests=2&crashes=1")
    .with_fixes(&[
        Fix::new("The balancer retries the GET on another server", "mistake=no-second-try")
            .between("With a retry", "Without a retry"),
        Fix::new("No second server crashes", "")
            .between("With one crash", "With two crashes")
            .with_budgets("requests=1&crashes=2"),
    ])
    .with_caveat(
        "The balancer itself never fails here, and a crash closes its connections at once.",
    ),
    CheckQuestion::new("post", "Can one server’s crash make a POST fail?", "A POST fails")
        .of("three servers and one request", "")
        .with_budgets("requests=1&crashes=1")
        .with_caveat(
            "The server may have carried out the POST. So the balancer must not resend it.",
        ),
    CheckQuestion::new(
        "twice",
        "Can a crash make the servers carry out a POST twice?",
        "No POST is carried out twice",
    )
    .of("three servers and two requests", "")
    .with_budgets("requests=2&crashes=1")
    .with_fixes(&[Fix::new(
        "The balancer never resends a POST that may have arrived",
        "mistake=resend-posts",
    )
    .between("If POSTs are sent only once", "If POSTs are resent")])
    .with_caveat("A client that resends the POST itself still needs an idempotency key."),
    CheckQuestion::new(
        "old-counts",
        "With stale counts, can least connections choose the busiest server?",
        "The busiest server is never chosen",
    )
    .of(
        "three servers and four requests",
        "policy=least-connections&refresh=5000&wire=0&probe=none",
    )
    .with_budgets("requests=4")
    .with_fixes(&[Fix::new("The balancer always knows the true counts", "refresh=0")
        .between("With fresh counts", "With stale counts")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "two-choices",
        "How much faster is the emptier of two random servers than one random server?",
        "At 70 % load, mean latency is {b at 70} with two choices, and {a at 70} with one.",
    )
    .of("50 equal servers that need 1 s for an average request", "servers=50&wire=0&probe=none")
    .across("load", "load=10,30,50,60,70")
    .showing(
        Quantity::new("Mean latency", "s"),
        &[
            Curve::new("one random server", "policy=random", Metric("response_time")),
            Curve::new("two choices", "policy=two-choices", Metric("response_time")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::secs(45), Span::secs(25), 100_000))
    .with_failures(Failures::Impossible)
    .with_caveat("The balancer’s counts are exact here, and the network takes no time."),
    ManyQuestion::new(
        "slow",
        "What does one slow server do to the latency?",
        "At 50 % load, mean latency is {a at 50} with round robin, and {b at 50} with least \
         connections.",
    )
    .of(
        "four servers, of which one needs 2 s for an average request instead of 1 s",
        "speed=50&wire=0&probe=none",
    )
    .across("load", "load=10,20,30,40,45,50")
    .showing(
        Quantity::new("Mean latency", "s"),
        &[
            Curve::new("round robin", "", Metric("response_time")),
            Curve::new("least connections", "policy=least-connections", Metric("response_time")),
        ],
    )
    .with_seeds(40)
    .with_length(Length::after(Span::secs(200), Span::secs(400), 100_000))
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "old-counts",
        "Which is faster with stale counts: least connections or two choices?",
        "{least at 10000}, at {there}, if counts refresh every 10 s. \
         With exact counts it is {least at 0}, at {there}.",
    )
    .of(
        "ten servers at 80 % load that need 1 s for an average request",
        "servers=10&load=80&wire=0&probe=none",
    )
    .across("time between two refreshes of the counts", "refresh=0,1000,2500,5000,10000")
    .showing(
        Quantity::new("Mean latency", "s"),
        &[
            Curve::new("least connections", "policy=least-connections", Metric("response_time")),
            Curve::new("two choices", "policy=two-choices", Metric("response_time")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::secs(60), Span::secs(120), 100_000))
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "fails-fast",
        "What is the error rate when one of four servers answers only errors?",
        "{a} with round robin, and {b} with least connections. \
         With a test request as health check, {c}.",
    )
    .of("the first minute after the fault, at 70 % load", "fails-fast&load=70")
    .showing(
        Quantity::new("Error rate", "%").times(0.01),
        &[
            Curve::new("round robin", "policy=round-robin", Metric("errors")),
            Curve::new("least connections", "", Metric("errors")),
            Curve::new("least connections, test request", "probe=request", Metric("errors")),
        ],
    )
    .with_length(Length::after(Span::ZERO, Span::secs(60), 100_000)),
];
