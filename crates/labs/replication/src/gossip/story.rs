//! Story and challenges.

use super::model::{ACCURATE, CLEARED, KNOWN, SPREAD};
use super::{FailureDetector, lesson};
use lab_kit::guide::Go::{self, Clock, Do, From, Judged, Said, Skip, Touch};
use lab_kit::guide::Goal::{AtMost, Break, Keep, See};
use lab_kit::guide::Look::{Law, Named, Stage};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Marked, Seen};
use lab_kit::play::Tested;
use lab_kit::until;

/// The silence grows at one speed in the first three stops, so that it can be compared.
const SLOWLY: Go = Clock(0.5);

const GESTURE: Gesture = Gesture::press(
    Named("s1:"),
    "Each heartbeat ends the silence. So all servers believe that s1 is alive.",
    "Press s1 to freeze it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("heartbeats"),
            SLOWLY,
            Said("heartbeat"),
            Said("heartbeat"),
            Said("heartbeat"),
            Said("heartbeat"),
        ],
        Stage,
        "Every second, server s1 sends the others a heartbeat: “I am alive.” Each of them has a failure detector, which measures the silence between heartbeats.",
    ),
    Stop::new(
        &[
            Touch(&GESTURE),
            Do("freeze"),
            SLOWLY,
            until!(FailureDetector, |state| state.servers[1].waited >= 17),
        ],
        Stage,
        "Now s1 freezes, as in a long garbage collection. Its heartbeats stop, and the silence runs towards the \
         timeout of three seconds.",
    ),
    Stop::new(
        &[SLOWLY, Judged(ACCURATE)],
        Stage,
        "When the timeout expires, all declare s1 dead. But s1 is alive: a false positive. From outside, slow and \
         dead look the same.",
    ),
    Stop::new(
        &[From("swim&fault=pauses&timeout=5000"), Said("suspects s1")],
        Stage,
        "A thousand servers would need a million heartbeats a second. In the protocol SWIM, each pings just one \
         other. Without a response, it only suspects s1.",
    ),
    Stop::new(
        &[until!(FailureDetector, |state| state.counts.suspect >= 200)],
        Stage,
        "The suspicion spreads by gossip. In each round, every server that knows tells one random server. Their number nearly doubles.",
    ),
    Stop::new(
        &[Clock(0.25), Said("refutes"), until!(FailureDetector, |state| state.counts.alive >= 400)],
        Stage,
        "But s1 was only paused. It answers “alive” with a higher version, its incarnation number. This newer rumour spreads too, and replaces the suspicion.",
    ),
    Stop::new(
        &[Judged(CLEARED), Skip, Do("crash"), Clock(1.0), Judged(KNOWN)],
        Stage,
        "Now s1 really crashes, and cannot answer. After five seconds of suspicion it is declared dead. That wait is the price of surviving pauses.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "false-verdict",
        title: "A false positive",
        ask: "Get s1 declared dead with one action. You may not crash or freeze it.",
        task: Task {
            from: "heartbeats",
            goals: &[Break(ACCURATE)],
            may: &["pause", "cut", "!drop"],
            moves: 1,
            steps: 500,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "The timeout is 3 s. Does a pause of 2 s get s1 declared dead?",
            scene: "heartbeats&fault=pauses",
            yes: Break(ACCURATE),
            why: "The longest silence is the pause of 2 s plus one period of 1 s. The next heartbeat arrives just \
             before the timeout of 3 s is over.",
        }),
        hint: "Each server decides alone. Look at the link between s1 and s2.",
        why: "Server s2 cannot tell a partition from a crash. A majority or a helper could.",
    },
    Challenge {
        key: "tight-time-out",
        title: "A tight timeout",
        ask: "Heartbeats are up to 1 s late. Choose a timeout that avoids false positives, and notices the crash \
              within 3 periods.",
        task: Task {
            from: "timeout=1200&jitter=1000&fault=crash&fault-after=12&seed=1",
            goals: &[Keep(ACCURATE), AtMost("notice", 3.0)],
            may: &["timeout="],
            moves: 1,
            steps: 300,
        },
        goal_texts: &["The crash is noticed within 3 periods"],
        guess: None,
        hint: "How long is the silence between a quick heartbeat and a late one?",
        why: "The longest silence is one period plus the jitter: 2 s. A longer timeout only delays the verdict.",
    },
    Challenge {
        key: "cheap-gossip",
        title: "Cheap gossip",
        ask: "Bring the rumour to at least 98 % of the servers, with at most 5.5 messages per server.",
        task: Task {
            from: "dies-out&stops=coin&persistence=2",
            goals: &[AtMost("unaware", 2.0), AtMost("gossip", 5.5)],
            may: &["stops=", "persistence="],
            moves: 2,
            steps: 100,
        },
        goal_texts: &[
            "At most 2 % of the servers miss the rumour",
            "A server sends at most 5.5 messages",
        ],
        guess: Some(Guess {
            ask: "Each sender stops at the first receiver that already knows. Do all servers learn of the crash?",
            scene: "dies-out",
            yes: See(KNOWN),
            why: "Once most servers know, a sender soon meets one of them and stops. The rumour dies \
             out before it reaches about a sixth of the servers.",
        }),
        hint: "Raise “Persistence k” step by step, and watch both figures.",
        why: "Each further message a server divides the uninformed by about 2.7. The last few servers cost the most.",
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested {
        law: ACCURATE,
        by: &[Seen(CLEARED), Marked("is paused"), Marked("is partitioned"), Marked("suspects")],
    },
    Tested { law: SPREAD, by: &[Seen(KNOWN)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("servers fault loss jitter fault-after", &[Work::Seen(KNOWN)]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "failure detector, heartbeat, gossip, SWIM, incarnation number",
    ending: "A few pings noticed the silence, and gossip told a thousand servers. Suspicion saved the slow server, and delayed the verdict on the dead one.",
    challenges: CHALLENGES,
    safeguards: &[Safeguard {
        under: "detector=phi&tail=exponential&phi=8&period=1000",
        say: "With an exponential distribution, phi reaches 8 only after 18.4 periods. The freeze is shorter.",
        offer: "Try the normal distribution",
        without: Stop::new(
            &[From("phi"), Do("freeze"), Judged(ACCURATE)],
            Law(ACCURATE),
            "The normal distribution makes a long silence look impossible much sooner.",
        ),
    }],
    paced: &["helpers"],
    ..lesson::GUIDE
};
