//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Broken, Metric, Ratio};
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const NO_TAKEOVER: &str = "Mallory is never logged in as Alice";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "stolen-code",
        "With PKCE, can a stolen login code let Mallory log in as Alice?",
        NO_TAKEOVER,
    )
    .of("one user, and an attacker who reads each code and makes any number of moves", "code-flow")
    .with_fixes(&[
        Fix::new("PKCE ties the code to Alice’s login", "pkce=off")
            .between("With PKCE", "Without PKCE"),
        Fix::new("Alice opens no login link from Mallory", "phishing=on")
            .between("If Alice avoids phishing links", "If Alice opens Mallory’s link"),
    ]),
    CheckQuestion::new(
        "stolen-token",
        "Can a stolen token let Mallory see Alice’s photos?",
        "A stolen secret is accepted",
    )
    .of("one user, a site that makes every check, and an attacker who reads its log", "login=token")
    .with_caveat("A token works for every holder until it expires. So keep its lifetime short."),
    CheckQuestion::new(
        "csrf",
        "With state and PKCE, can a link log Alice in to Mallory’s account?",
        "Alice is never logged in as Mallory",
    )
    .of("one user, and an attacker who makes any number of moves", "code-flow&leak=nothing")
    .with_fixes(&[
        Fix::new("Photos checks state, or uses PKCE", "state=off&pkce=off")
            .between("With state and PKCE", "Without state or PKCE"),
        Fix::new("Alice’s login request stays secret", "leak=request")
            .between("If the request stays secret", "If the request leaks"),
    ]),
    CheckQuestion::new(
        "revoke",
        "If a token carries the permissions, can a removed user still get in?",
        "A revoked permission ends at once",
    )
    .of("one user and one site", "login=token&rights=token")
    .with_fixes(&[Fix::new("Photos looks the permissions up at each request", "rights=list")
        .between("If permissions are looked up", "With permissions in the token")]),
];

const LIFETIME: &str = "lifetime of a token";

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "life-left",
        "A token leaks into a log file. How long can a thief still use it?",
        "A token of 15 minutes still works for {a at 900} on average, \
         and a token of one minute for {a at 60}.",
    )
    .of("a user who sends her token about every 3 s", "login=token")
    .across(LIFETIME, "lifetime=60,300,600,900")
    .showing(
        Quantity::new("Time left when the token reaches the log", "s"),
        &[Curve::new("stolen token", "", Metric("life_left"))],
    )
    .with_seeds(200)
    .with_length(Length::after(Span::ZERO, Span::secs(1_000), 20_000))
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "renewals",
        "What do short-lived tokens cost?",
        "For 100 pages, Accounts issues {a at 30} tokens of 30 seconds, \
         or {a at 600} tokens of 10 minutes.",
    )
    .of("a user who opens a page about every 3 s, for half an hour", "login=token")
    .across(LIFETIME, "lifetime=15,30,60,120,300,600")
    .showing(
        Quantity::new("Tokens issued for 100 pages", "").times(100.0),
        &[Curve::new("tokens", "", Ratio("tokens", &["served"]))],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::ZERO, Span::secs(1_800), 20_000)),
    ManyQuestion::new(
        "thief",
        "How often does a thief get in with a leaked login code?",
        "With state alone, she succeeds in {b} of the runs. With PKCE, in {c}.",
    )
    .of("five minutes of logins, and a thief who makes a random move every 2 s", "mishap-every=2")
    .showing(
        Quantity::new("Runs in which Mallory logs in as Alice", "%"),
        &[
            Curve::new("no check", "state=off&pkce=off", Broken(NO_TAKEOVER)),
            Curve::new("state", "pkce=off", Broken(NO_TAKEOVER)),
            Curve::new("PKCE", "state=off", Broken(NO_TAKEOVER)),
            Curve::new("state and PKCE", "", Broken(NO_TAKEOVER)),
        ],
    )
    .with_seeds(400)
    .with_length(Length::after(Span::ZERO, Span::secs(300), 20_000))
    .with_caveat("A real thief does not move at random. One move that works is enough for her."),
];
