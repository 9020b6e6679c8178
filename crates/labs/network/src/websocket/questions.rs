//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "disconnect",
        "If a WebSocket resumes by cursor, can a disconnect lose a text?",
        "No text is lost",
    )
    .of("two texts from the server and one from the page", "way=websocket")
    .with_budgets("texts from the server=2&texts from the page=1&disconnects=1")
    .with_fixes(&[Fix::new("A cursor names the last text that was received", "cursor=off")
        .between("With a cursor", "Without a cursor")])
    .with_caveat("A WebSocket resends nothing by itself. Your own code must keep the cursor."),
    CheckQuestion::new(
        "long-polling",
        "Can long polling without a cursor miss news, even with no disconnect?",
        "Long polling: the page misses no text",
    )
    .of("two texts from the server", "way=long-polling&cursor=off")
    .with_budgets("texts from the server=2")
    .with_fixes(&[Fix::new("Each request names the last text that was received", "cursor=on")
        .between("With a cursor", "Without a cursor")]),
    CheckQuestion::new(
        "send",
        "On a plain WebSocket, can a text be lost after send() has succeeded?",
        "The server misses no text from the page",
    )
    .of("one text from the page", "way=websocket&cursor=off")
    .with_budgets("texts from the page=1&disconnects=1")
    .with_fixes(&[Fix::new("The page resends from the server’s cursor", "cursor=on")
        .between("With a cursor", "Without a cursor")]),
];

const A_MINUTE: Length = Length::after(Span::secs(10), Span::secs(60), 20_000);
const POLLS: &str = "poll-every=500,1000,2000,3000,4000,5000";

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "delay",
        "How late is news with polling, compared with a WebSocket?",
        "With a poll every 2 s, news takes {a at 2000}. On a WebSocket it takes {c at 2000}.",
    )
    .of("a minute of random news, 120 ms from the server", "words-every=20000")
    .across("polling interval", POLLS)
    .showing(
        Quantity::new("Latency of news", "s"),
        &[
            Curve::new("polling", "", Metric("poll_down")),
            Curve::new("long polling", "", Metric("long_down")),
            Curve::new("WebSocket", "", Metric("socket_down")),
        ],
    )
    .with_length(A_MINUTE)
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "overhead",
        "How many bytes does polling spend on headers?",
        "A poll every second costs {a at 1000}, \
         which is {a at 1000 / c at 1000} times the overhead of a WebSocket.",
    )
    .of("a minute with news every 1.2 s on average, and 200 bytes of cookies", "words-every=20000")
    .across("polling interval", POLLS)
    .showing(
        Quantity::new("Overhead: bytes beside the texts", "bytes a second").logarithmic(),
        &[
            Curve::new("polling", "", Metric("poll_overhead")),
            Curve::new("long polling", "", Metric("long_overhead")),
            Curve::new("WebSocket", "", Metric("socket_overhead")),
        ],
    )
    .with_length(A_MINUTE)
    .with_caveat(
        "HTTP/2 would compress the headers. \
         TCP’s own headers and the memory of an open connection are not counted.",
    ),
    ManyQuestion::new(
        "missed",
        "How much news does a WebSocket miss if it only reconnects?",
        "With a disconnect every 10 s, it misses {a at 10} texts a minute. \
         With a cursor it misses {b at 10}.",
    )
    .of(
        "about 50 texts a minute, and a page that reconnects after 1.5 s",
        "way=websocket&words-every=20000",
    )
    .across("mean time between disconnects", "mishap-every=5,10,20,30,60")
    .showing(
        Quantity::new("Texts missed in a minute", ""),
        &[
            Curve::new("no cursor", "cursor=off", Metric("socket_missed")),
            Curve::new("cursor", "", Metric("socket_missed")),
        ],
    )
    .with_length(A_MINUTE),
];
