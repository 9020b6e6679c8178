//! Story and challenges.

use super::lesson;
use super::properties::{CACHED, COLLAPSED, LANGUAGE, NOT_TOO_OLD, ONE_FETCH, PRIVATE, PURGED};
use lab_kit::guide::Go::{self, Clock, Do, Events, From, Judged, Reaches, Rest, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Remembered, Seen};
use lab_kit::play::Tested;

const WRONG_COPY: Stop = Stop::new(
    &[From("purge-race"), Judged(PURGED)],
    Look::Law(PURGED),
    "A purge overtakes the old picture on its way to the edge. The edge keeps that picture, and \
     Ada sees it after the purge.",
);

/// One time scale for the whole story, so that a hit is seen to be faster than a miss.
const PACE: Go = Clock(0.04);

const GESTURE: Gesture = Gesture::drag(
    Look::Part(".tokens [aria-label*=Singapore]"),
    Look::Named("Singapore"),
    "The site cannot wait out the TTL. The origin has a message for its edges: a purge.",
    "Drag the purge to the edge in Singapore.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("edges=2&requests=0&objects=1&seed=1"),
            PACE,
            Do("ask 4 1"),
            Said("Raj gets*273 ms"),
        ],
        Look::Stage,
        "A CDN puts caches, its edges, near the visitors. Raj’s edge lacks his picture: a cache miss. With the \
         trip to the origin, the site’s own server, it takes 273 ms.",
    ),
    Stop::new(
        &[PACE, Do("ask 3 1"), Said("Mei gets*32 ms")],
        Look::Stage,
        "The edge has kept a copy. Mei gets the same picture from there: a cache hit. Her wait, the latency, is \
         only 32 ms. The miss took eight times as long.",
    ),
    Stop::new(
        &[Do("publish 1"), Do("ask 4 1"), PACE, Said("Raj gets*hit")],
        Look::Stage,
        "The origin publishes version 2, but Raj still gets version 1. The copy’s time to live (TTL) is 60 s. \
         After that the copy is stale, and the edge must ask the origin again.",
    ),
    Stop::new(
        &[PACE, Do("purge 1"), Touch(&GESTURE), Said("has removed")],
        Look::Stage,
        "The site cannot wait out the TTL. It sends a purge, which tells every edge to remove its \
         copy.",
    ),
    Stop::new(
        &[PACE, Do("ask 4 1"), Do("ask 3 1"), Rest],
        Look::Stage,
        "Raj and Mei miss together. The edge fetches version 2 once for both: request coalescing. This spares the \
         origin a thundering herd: many identical requests at once.",
    ),
    Stop::new(
        &[
            From("edges=2&requests=0&objects=12&mistake=authorization&seed=1"),
            PACE,
            Do("ask 4 12"),
            Rest,
            Events,
            Do("ask 3 12"),
            PACE,
            Judged(PRIVATE),
        ],
        Look::Law(PRIVATE),
        "Raj opens his account page through this edge. Mei then asks for her own account, which has the same \
         address. She sees his page.",
    ),
    Stop::new(
        &[From("six-edges"), Reaches("loads", 126.0), Skip, PACE, Reaches("loads", 135.0)],
        Look::Stage,
        "A real CDN has edges worldwide. Each square is a cached object: “2f” is page 2 in French. The share of \
         hits, the hit ratio, is high. Only misses reach the origin.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "wrong-language",
        title: "The wrong language",
        ask: "This edge keeps one copy of each object for everybody. Ada speaks English and Raj \
              French. Make one of them get the wrong language.",
        task: Task {
            from: "vary-ignored&cues=&lifetime=3600",
            goals: &[Goal::Break(LANGUAGE)],
            may: &["ask"],
            moves: 2,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "Pictures are the same in every language. Pages are not.",
        why: "The first reader’s page was served to the second. The header Vary tells a cache to \
              keep one copy for each language.",
    },
    Challenge {
        key: "spare-the-origin",
        title: "Spare the origin",
        ask: "Six empty edges send the origin 113 requests in two seconds. Change one parameter to \
              bring that down to 65.",
        task: Task {
            from: "six-edges",
            goals: &[Goal::AtMost("loads", 65.0)],
            may: &["room=", "lifetime=", "eviction=", "shield="],
            moves: 1,
            steps: 1_500,
        },
        goal_texts: &["The origin gets at most 65 requests"],
        guess: Some(Guess {
            ask: "Six empty edges send the origin 113 requests in two seconds. Does six times the capacity halve that?",
            scene: "six-edges&room=18000",
            yes: Goal::AtMost("loads", 56.0),
            why: "Most of these requests are an edge’s first for an object. An empty edge must fetch each \
         object once, however large its capacity.",
        }),
        hint: "Every edge has to fetch each object once, however large the edge is.",
        why: "A shield is one more cache between the edges and the origin. Six misses for an \
              object become one request to the origin.",
    },
    Challenge {
        key: "outrun-the-purge",
        title: "Outrun the purge",
        ask: "A new version is out, but the old picture is still on its way to the edge. This \
              edge keeps whatever arrives. Make Ada see the old picture after a purge.",
        task: Task {
            from: "purge-race&lifetime=3600&purge-delay=1&cues=A_.99cF_.zelF_A1",
            goals: &[Goal::Break(PURGED)],
            may: &["purge", "ask"],
            moves: 2,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "Purge at once, so that the purge overtakes the picture. Ask again when all \
               messages have arrived.",
        why: "The purge found nothing to remove, and then the old version arrived. A cache must \
              not keep a response that it requested before a purge.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "edges=0",
        say: "Without the origin, requests fail. But an error is not a wrong response, so no property is violated.",
        offer: "Try a cache that keeps a wrong copy",
        without: WRONG_COPY,
    },
    Safeguard {
        under: "",
        say: "An edge holds only copies. Its visitors go to the next edge or the origin, and wait \
              longer. A property is violated when a cache keeps a wrong copy.",
        offer: "Try a cache that keeps a wrong copy",
        without: WRONG_COPY,
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: NOT_TOO_OLD, by: &[Seen(CACHED)] },
    Tested {
        law: PRIVATE,
        by: &[Remembered(|machine| {
            let frame = kernel::World::<super::Cdn>::frame(machine, machine.now());
            frame.is_some_and(|frame| frame.state.notes.0.has_account)
        })],
    },
    Tested {
        law: LANGUAGE,
        by: &[Remembered(|machine| {
            let frame = kernel::World::<super::Cdn>::frame(machine, machine.now());
            frame.is_some_and(|frame| frame.state.notes.0.has_page)
        })],
    },
    Tested { law: ONE_FETCH, by: &[Seen(COLLAPSED)] },
    Tested { law: PURGED, by: &[Seen("A purged object is requested again")] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("objects zipf requests changes edges=0", &[Work::Count("served")]),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "TTL, stale, cache hit, origin, request coalescing",
    ending: "The second visitor was eight times faster, because the first one left a copy nearby. A longer TTL \
             gives more cache hits, but serves an old version for longer. And an edge can show one visitor’s \
             account to another.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "ask",
        "three-visitors",
        "two-edges",
        "vary-ignored",
        "authorization-ignored",
        "purge-race",
        "edges-first",
        "from-arrival",
        "refresh",
        "by-hand",
    ],
    ..lesson::GUIDE
};
