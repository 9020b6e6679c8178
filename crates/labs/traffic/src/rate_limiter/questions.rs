//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const ONE_CLIENT: &str =
    "a limit of 2 in 2 seconds, and any number of requests at each half second";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "fixed-window",
        "Can a fixed window pass twice its limit within one window’s length?",
        "Twice the limit passes a fixed window",
    )
    .of(ONE_CLIENT, "algorithm=fixed-window")
    .with_caveat("The count starts again at the window’s edge. A sliding log has no edge."),
    CheckQuestion::new(
        "sliding-log",
        "Can a sliding log pass more than its limit?",
        "A sliding log never passes more than the limit",
    )
    .of(
        "two servers, a limit of 2 in 2 seconds, and any number of requests at each half second",
        "algorithm=sliding-log&servers=2",
    )
    .with_fixes(&[
        Fix::new("The servers share one log", "mistake=count-alone")
            .between("With one shared log", "With a log on each server"),
        Fix::new("A server reads and writes the log in one atomic step", "mistake=read-then-write")
            .between("With an atomic update", "With a separate read and write"),
    ])
    .with_caveat("The shared store never fails here, and all clocks agree."),
    CheckQuestion::new(
        "token-bucket",
        "Can a token bucket pass more than the limit within one window’s length?",
        "More than the limit passes a token bucket",
    )
    .of(ONE_CLIENT, "algorithm=token-bucket")
    .with_fixes(&[Fix::new("The bucket holds only one token, so it allows no burst", "tokens=1")
        .between("With one token", "With several tokens")])
    .with_caveat("Saved tokens and new tokens add up. In the long run, the rate still holds."),
    CheckQuestion::new(
        "sliding-counter",
        "Can a sliding counter pass more than its limit?",
        "More than the limit passes a sliding counter",
    )
    .of(ONE_CLIENT, "algorithm=sliding-counter")
    .with_caveat(
        "The counter only estimates: it assumes that the previous window’s requests came evenly.",
    ),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "refused",
        "A client stays below the limit on average. How often is it refused?",
        "At 80 % of the limit, a sliding log refuses {a at 80}, a fixed window {b at 80}, and a \
         token bucket {c at 80}.",
    )
    .of("random requests, a limit of 5 in 5 seconds, and a bucket of 5 tokens", "side-by-side")
    .across("mean rate of the client, as a share of the limit", "load=20,40,60,80,100")
    .showing(
        Quantity::new("Refused requests", "%").times(0.01),
        &[
            Curve::new("sliding log", "", Metric("refused_log")),
            Curve::new("fixed window", "", Metric("refused_fixed")),
            Curve::new("token bucket", "", Metric("refused_token")),
        ],
    )
    .with_seeds(40)
    .with_length(Length::steps(2_000))
    .with_caveat(
        "Random requests come in clusters. Only the sliding log keeps the limit in every window. Nothing is resent here.",
    ),
    ManyQuestion::new(
        "peak",
        "How many requests does a limit of 10 really let pass in one window’s length?",
        "At twice the allowed rate: {a at 200} with a fixed window, {b at 200} with a token \
         bucket, {c at 200} with a sliding log.",
    )
    .of(
        "100 s of random requests, a limit of 10 in 5 seconds, and a bucket of 10 tokens",
        "limit=10&tokens=10",
    )
    .across("mean rate of the client, as a share of the limit", "load=25,50,75,100,150,200,300")
    .showing(
        Quantity::new("Most requests that pass within 5 seconds", ""),
        &[
            Curve::new("fixed window", "algorithm=fixed-window", Metric("peak")),
            Curve::new("token bucket", "algorithm=token-bucket", Metric("peak")),
            Curve::new("sliding log", "algorithm=sliding-log", Metric("peak")),
        ],
    )
    .with_seeds(50)
    .with_length(Length::after(Span::ZERO, Span::secs(100), 100_000))
    .with_caveat(
        "This client does not aim at a window’s edge. \
         One that does gets twice the limit through a fixed window.",
    ),
    ManyQuestion::new(
        "bucket",
        "How large must a token bucket be for a client that sends bursts?",
        "About {where a below 0.05} tokens: it then refuses {there}. \
         Without bursts, {where b below 0.05} tokens are enough.",
    )
    .of(
        "a client at half the allowed rate, whose bursts have 10 requests on average",
        "algorithm=token-bucket&load=50",
    )
    .across("tokens that the bucket holds", "tokens=1,2,5,10,20,50,100")
    .showing(
        Quantity::new("Refused requests", "%").times(0.01),
        &[
            Curve::new("bursts", "arrivals=bursts", Metric("refused_token")),
            Curve::new("single requests", "", Metric("refused_token")),
        ],
    )
    .with_seeds(40)
    .with_length(Length::steps(2_000)),
];
