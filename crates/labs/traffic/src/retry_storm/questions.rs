//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const THREE_REQUESTS: &str = "one server, and three requests with one retry each";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "wasted",
        "After a pause, can the server work on an attempt that no client waits for?",
        "The server starts no attempt that nobody waits for",
    )
    .of(THREE_REQUESTS, "")
    .with_budgets("requests=3&pauses=1")
    .with_fixes(&[Fix::new(
        "The server drops an attempt that would miss its deadline",
        "cure=deadline",
    )
    .between("With a deadline", "Without a deadline")])
    .with_caveat(
        "This wasted work keeps a storm going. \
         A storm itself needs more requests than the model checker can explore.",
    ),
    CheckQuestion::new(
        "breaker",
        "Can a retry get past an open circuit breaker?",
        "An open circuit breaker lets no attempt through",
    )
    .of(THREE_REQUESTS, "cure=breaker")
    .with_budgets("requests=3&pauses=1")
    .with_fixes(&[Fix::new("Retries ask the circuit breaker too", "mistake=retry-past-breaker")
        .between("If retries ask the breaker", "If retries skip the breaker")])
    .with_caveat("All clients share one circuit breaker here. Real clients each have their own."),
    CheckQuestion::new(
        "late",
        "Can an attempt time out although the server worked all that time?",
        "Only a pause makes an accepted attempt late",
    )
    .of(THREE_REQUESTS, "")
    .with_budgets("requests=3&pauses=1")
    .with_fixes(&[Fix::new("The queue holds only half a timeout of work", "cure=short-queue")
        .between("With a short queue", "With a long queue")])
    .with_caveat("A short queue refuses further attempts. Each attempt takes the same time here."),
    CheckQuestion::new(
        "budget",
        "Can retries exceed their budget: a tenth of the requests, plus one?",
        "Retries stay within 10 % plus a reserve",
    )
    .of(THREE_REQUESTS, "cure=budget")
    .with_budgets("requests=3&pauses=1")
    .with_fixes(&[Fix::new(
        "All requests share one retry budget",
        "mistake=budget-per-request",
    )
    .between("With one shared budget", "With a budget per request")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "load",
        "At what load does a pause of 3 s keep the server down?",
        "From about {where a below 0.1} load. \
         10 s after the pause, only {there} of the requests are answered, on average over all runs.",
    )
    .of("one server, and clients with three retries and a timeout of 1 s", "pause-at=1")
    .across("load without retries", "load=15,20,22,24,26,28,30,35")
    .showing(
        Quantity::new("Availability, 10 s after the pause", "%").times(0.01),
        &[Curve::new("three retries", "", Metric("answered_share"))],
    )
    .with_seeds(40)
    .with_length(Length::after(Span::secs(13), Span::secs(2), 100_000))
    .with_caveat(
        "Below 1 / (1 + 3 retries) = 25 % the server catches up. \
         Near that limit, it can need more than 10 s.",
    ),
    ManyQuestion::new(
        "cures",
        "Which fix saves the most requests from a retry storm?",
        "{most}: {there} of the requests are answered. \
         Without a fix it is {a}, and with backoff {b}.",
    )
    .of(
        "20 s of a server at 70 % load, which begin with a pause of 3 s",
        "load=70&work=50&pause-at=1000",
    )
    .showing(
        Quantity::new("Availability", "%").times(0.01),
        &[
            Curve::new("no fix", "", Metric("answered_share")),
            Curve::new("backoff", "cure=back-off", Metric("answered_share")),
            Curve::new(
                "backoff with jitter",
                "cure=jitter&same-mean=on",
                Metric("answered_share"),
            ),
            Curve::new("retry budget", "cure=budget", Metric("answered_share")),
            Curve::new("deadlines", "cure=deadline", Metric("answered_share")),
            Curve::new("short queue", "cure=short-queue", Metric("answered_share")),
            Curve::new("circuit breaker", "cure=breaker", Metric("answered_share")),
        ],
    )
    .with_seeds(50)
    .with_length(Length::after(Span::secs(1), Span::secs(20), 100_000))
    .with_caveat(
        "Dropping or refusing an attempt costs the server nothing here. \
         Requests that still wait at the end are not counted.",
    ),
    ManyQuestion::new(
        "back-off",
        "How much does backoff help the server to survive a pause?",
        "After a pause of 3 s, it answers on average {a at 3000} without backoff and {b at 3000} \
         with it. After 8 s, {b at 8000} with it.",
    )
    .of("a server at 35 % load, and clients with three retries", "load=35&work=100&pause-at=1")
    .across("length of the pause", "pause=1000,2000,3000,4000,6000,8000")
    .showing(
        Quantity::new("Availability, 25 s after the pause began", "%").times(0.01),
        &[
            Curve::new("retry at once", "", Metric("answered_share")),
            Curve::new("backoff", "cure=back-off", Metric("answered_share")),
            Curve::new("with jitter", "cure=jitter&same-mean=on", Metric("answered_share")),
        ],
    )
    .with_length(Length::after(Span::secs(24), Span::secs(2), 100_000))
    .with_caveat(
        "Jitter has the same mean waits as backoff here. \
         It helps where many clients fail at the same instant, and these do not.",
    ),
];
