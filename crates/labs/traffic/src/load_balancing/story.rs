//! Story and challenges.

use super::properties::{ANSWERED, BUSIEST, MOVED, ONCE, OUT, SAVED, STICKY, TURNS, UNSURE};
use super::{LoadBalancing, lesson};
use lab_kit::guide::Go::{self, Clock, Events, From, Judged, Reaches, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;
use lab_kit::until;

/// Policies that are compared play at the same speed.
const TIME_LAPSE: Go = Clock(3.0);
const SLOW_MOTION: Go = Clock(0.5);
const REFRESH: Go = Said("receives new counts");

const GESTURE: Gesture = Gesture::press(
    Look::Named("server 1"),
    "The balancer still picks the server with the fewest connections. What if one server fails?",
    "Press server 1 to break it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("slow"), until!(LoadBalancing, |state| !state.servers[3].queue.is_empty())],
        Look::Stage,
        "Clients send every request to one load balancer. The balancer passes them to four servers in turn. \
         This policy is called round robin.",
    ),
    Stop::new(
        &[TIME_LAPSE, Said("sends GET 61 "), Events, Said("GET 61 waits")],
        Look::Stage,
        "Server 1 is slow, but it still gets every fourth request. Its queue grows in this time-lapse. So does \
         tail latency: the time that the slowest requests take.",
    ),
    Stop::new(
        &[
            From("slow&policy=least-connections"),
            TIME_LAPSE,
            Said("GET 59 waits"),
            Events,
            Said("sends GET 60 "),
        ],
        Look::Stage,
        "The same requests again. Now the balancer picks the server with the fewest open connections: least \
         connections. The slow server’s queue stays short.",
    ),
    Stop::new(
        &[
            From("fails-fast"),
            TIME_LAPSE,
            Touch(&GESTURE),
            Said("only errors"),
            Said("sends GET 62 "),
            Clock(0.2),
            Reaches("failed", 30.0),
        ],
        Look::Stage,
        "Counting has a trap. Here server 1 is broken and returns errors at once. It looks idle, so it gets \
         the most requests.",
    ),
    Stop::new(
        &[From("fails-fast&probe=request"), Said("only errors"), Skip, Clock(1.0), Said("1 out")],
        Look::Stage,
        "The fix is a health check that sends each server a real test request. After three failed checks, \
         server 1 is taken out. Until then, its requests failed.",
    ),
    Stop::new(
        &[From("old-counts"), REFRESH, Skip, SLOW_MOTION, Reaches("longest", 26.0)],
        Look::Stage,
        "Another trap: with these ten servers, the counts refresh only every 5 seconds. Requests pile up at \
         a server that was the emptiest at the last refresh.",
    ),
    Stop::new(
        &[From("old-counts&policy=two-choices"), REFRESH, Skip, SLOW_MOTION, Said("sends GET 84 ")],
        Look::Stage,
        "Now the balancer draws two servers at random and takes the emptier: the power of two choices. With stale \
         counts it is sometimes wrong, but the requests spread out.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "pay-twice",
        title: "Pay twice",
        ask: "This balancer resends POSTs. Crash one server so that the payment is carried out twice.",
        task: Task {
            from: "by-hand&mistake=resend-posts",
            goals: &[Goal::Break(ONCE)],
            may: &["crash"],
            moves: 1,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "Go step by step. A server that crashes before the POST arrives has done nothing.",
        why: "The server had carried out the POST, but had not answered. The balancer saw only a closed connection.",
    },
    Challenge {
        key: "stop-the-errors",
        title: "Stop the errors",
        ask: "Server 1 fails fast. Change one parameter so that at most 15 of 80 requests fail.",
        task: Task {
            from: "fails-fast&requests=80",
            goals: &[Goal::AtMost("failed", 15.0)],
            may: &["probe=", "interval=", "fall=", "speed="],
            moves: 1,
            steps: 500,
        },
        goal_texts: &["At most 15 requests fail"],
        guess: Some(Guess {
            ask: "One of four servers fails fast under least connections. Do more than a third of the requests fail?",
            scene: "fails-fast&requests=80",
            yes: Goal::AtLeast("failed", 27.0),
            why: "An error takes almost no time, so the broken server has the fewest open connections. \
         The balancer sends it about half of all requests.",
        }),
        hint: "The broken server still accepts connections. What does the health check test?",
        why: "An open port shows only that the process runs. A test request shows whether the server can answer.",
    },
    Challenge {
        key: "old-and-slow",
        title: "Stale counts, slow server",
        ask: "Server 1 is slow, and the counts are 10 s old. Find a policy with a mean latency of at most 5 s.",
        task: Task {
            from: "slow&policy=least-connections&refresh=10000&wire=0&requests=200",
            goals: &[Goal::AtMost("mean", 5.0)],
            may: &["policy="],
            moves: 1,
            steps: 500,
        },
        goal_texts: &["The mean latency is at most 5 s"],
        guess: None,
        hint: "The counts are stale, but the speeds never change.",
        why: "Weighted round robin reads no counts. It gives each server the share that fits its speed.",
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: ANSWERED, by: &[Seen(SAVED), Seen(OUT)] },
    Tested { law: ONCE, by: &[Seen(UNSURE)] },
    Tested { law: TURNS, by: &[Counted("answered", 2)] },
    Tested { law: BUSIEST, by: &[Counted("answered", 2)] },
    Tested { law: STICKY, by: &[Seen(OUT), Seen(MOVED)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "load speed clients office sleeping posts wire requests arrivals",
        &[Work::Count("answered")],
    ),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "round robin, least connections, health check, power of two choices, tail latency",
    ending: "A healthy server with little work should answer. Counts find that server, but fast errors and \
             stale counts mislead. Health checks and two random choices limit the damage.",
    challenges: CHALLENGES,
    safeguards: &[Safeguard {
        under: "load=0",
        say: "No GET has reached the failing server, because the clients send nothing by themselves.",
        offer: "Try it with a GET",
        without: Stop::new(
            &[From("by-hand&cues=Sfail%201_Sget"), Judged(ANSWERED)],
            Look::Law(ANSWERED),
            "Server 1 answers with an error, and the balancer passes the error on.",
        ),
    }],
    paced: &["by-hand", "send", "forward"],
    ..lesson::GUIDE
};
