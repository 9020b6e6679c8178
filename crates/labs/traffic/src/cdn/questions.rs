//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "purged",
        "If edges drop late responses, can a request after a purge get the old version?",
        "No purged version is ever seen again",
    )
    .of(
        "one edge, one picture, two requests, one new version and one purge",
        "objects=1&lifetime=2&purge-delay=15",
    )
    .with_budgets("requests=2&new=1&purges=1")
    .with_fixes(&[Fix::new("A purge also drops in-flight responses", "mistake=purge-race")
        .between("If late responses are dropped", "If late responses are cached")
        .with_remark("Only a request from before the purge still gets the old version")])
    .with_caveat(
        "Messages take their usual times here. A purge does not reach the copies in browsers.",
    ),
    CheckQuestion::new(
        "old",
        "Without a purge, can a visitor see an old version?",
        "Someone sees an old version",
    )
    .of("one edge, one picture, two requests and one new version", "objects=1&lifetime=2")
    .with_budgets("requests=2&new=1")
    .with_caveat(
        "The edge keeps that old version, and serves it to later visitors until its TTL ends.",
    ),
    CheckQuestion::new(
        "account",
        "Can a visitor see another visitor’s account?",
        "Nobody sees another person’s account",
    )
    .of("one edge, two visitors and two requests", "")
    .with_budgets("requests=2")
    .with_fixes(&[
        Fix::new("The edge keeps no response to a signed-in request", "mistake=authorization")
            .between("If accounts bypass the cache", "If accounts are cached"),
        Fix::new("Coalesced requests never share an account", "mistake=waiters")
            .between("With a fetch for each account", "With one fetch for both"),
    ]),
    CheckQuestion::new(
        "language",
        "Can a visitor get a page in another visitor’s language?",
        "Everyone gets pages in their own language",
    )
    .of("one edge, two languages and two requests", "objects=2")
    .with_budgets("requests=2")
    .with_fixes(&[Fix::new(
        "The edge obeys Vary: it keeps a copy for each language",
        "mistake=vary",
    )
    .between("If the edge obeys Vary", "If the edge ignores Vary")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "room",
        "How does an edge’s capacity change its hit ratio?",
        "{a at 2000} with a capacity of 2,000 kB, and {a at 12000} with 12,000 kB.",
    )
    .of(
        "one edge that evicts by LRU, and 60 objects of which a few are popular",
        "edges=1&objects=60&zipf=1&lifetime=86400&requests=50",
    )
    .across("capacity of the edge, in kB", "room=2000,3000,4000,6000,8000,10000,12000")
    .showing(
        Quantity::new("Hit ratio", "%").times(0.01),
        &[Curve::new("hits", "", Metric("hit_ratio"))],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::secs(8), Span::secs(8), 20_000))
    .with_caveat("No copy expires in these runs. Accounts are never cached, so they always miss."),
    ManyQuestion::new(
        "edges",
        "What latency does a visitor see, with and without a CDN?",
        "On average {a at 0} without a CDN, and {a at 6} with six edges. \
         In Oceania: {b at 0} and {b at 6}.",
    )
    .of(
        "visitors in six regions, an origin in Virginia and 8 objects",
        "objects=8&requests=60&workers=32&lifetime=3600",
    )
    .across("regions with an edge", "edges=0,1,2,3,4,5,6")
    .showing(
        Quantity::new("Mean latency", "s"),
        &[
            Curve::new("all visitors", "", Metric("latency")),
            Curve::new("Oceania", "", Metric("oceania")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::secs(8), Span::secs(6), 20_000))
    .with_failures(Failures::Impossible)
    .with_caveat(
        "The first edges are in Europe and Asia, and visitors always use the nearest. \
         Handshakes take no time here.",
    ),
    ManyQuestion::new(
        "lifetime",
        "How does the TTL of a copy change the hit ratio?",
        "A TTL of 1 s gives {a at 1} hits, and one of 20 s gives {a at 20}.",
    )
    .of("one edge, and one picture that is requested once a second", "edges=1&objects=1&requests=1")
    .across("TTL of a copy", "lifetime=1,2,3,5,10,20,40")
    .showing(
        Quantity::new("Hit ratio", "%").times(0.01),
        &[Curve::new("hits", "", Metric("hit_ratio"))],
    )
    .with_seeds(40)
    .with_length(Length::after(Span::secs(40), Span::secs(300), 20_000))
    .with_caveat("A longer TTL also shows a replaced version for longer."),
    ManyQuestion::new(
        "origin",
        "How many requests reach the origin while the edges are empty?",
        "Of 400 requests: {a at 400} without request coalescing, {b at 400} with it, \
         {c at 400} with a shield too.",
    )
    .of("the first second of six empty edges, and 4 objects", "objects=4&workers=32")
    .across("requests of visitors in that second", "requests=25,50,100,200,300,400")
    .showing(
        Quantity::new("Requests that reach the origin", ""),
        &[
            Curve::new("no coalescing", "collapsing=off", Metric("loads")),
            Curve::new("request coalescing", "", Metric("loads")),
            Curve::new("with a shield too", "shield=on", Metric("loads")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::ZERO, Span::secs(1), 20_000)),
];
