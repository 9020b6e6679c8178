//! Story and challenges.

use super::properties::{COUNTER, DELAYED, FIXED, LEAKY, LOG, REFUSED, TOKENS, TWICE};
use super::{RateLimiter, lesson};
use lab_kit::guide::Go::{Ask, Clock, From, Reaches, Skip, Touch};
use lab_kit::guide::Goal::{AtLeast, AtMost, See};
use lab_kit::guide::Look::{Law, Stage};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Seen;
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Look::Named("Send 8"),
    "A leaky bucket has the same limit. It passes one request a second, and holds four more.",
    "Press “Send 8” for the same burst.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("one-burst&algorithm=token-bucket"), Reaches("sent", 8.0)],
        Stage,
        "The rate limit is 5 requests in 5 seconds. A token bucket holds 5 tokens, and gains one a second. Each \
         request \
         takes a token. Of 8 at once, 5 pass and 3 are refused.",
    ),
    Stop::new(
        &[
            From("one-burst&algorithm=leaky-bucket"),
            Touch(&GESTURE),
            Reaches("sent", 1.0),
            Reaches("peak", 3.0),
        ],
        Stage,
        "A leaky bucket spreads the same burst out. One request passes at once. Four more, the excess, wait and pass \
         one a second. Three overflow and are refused.",
    ),
    Stop::new(
        &[From("edge&algorithm=fixed-window"), Reaches("sent", 10.0)],
        Stage,
        "A fixed window counts to 5, and resets every 5 seconds. The client sends 5 before the reset and 5 after it. \
         Twice the limit passes in half a second.",
    ),
    Stop::new(
        &[
            Ask(
                "The fixed window passed 10 requests in half a second. At most 5 should pass in any 5 seconds.",
            ),
            From("cloudflare"),
            Reaches("sent", 54.0),
            Skip,
            Reaches("sent", 61.0),
        ],
        Stage,
        "A sliding counter adds a share of the previous window: 42 × 0.75 + 18 = 49.5. The limit in this example from \
         Cloudflare is 50, so the next request is refused.",
    ),
    Stop::new(
        &[From("edge"), Clock(1.25), Reaches("sent", 15.0)],
        Stage,
        "All five algorithms judge the same bursts. The sliding log stores the time of each pass, so only 5 pass in \
         any 5 seconds. Three others let 9 or 10 pass.",
    ),
    Stop::new(
        &[From("alone"), Reaches("sent", 3.0), Skip, Reaches("sent", 15.0)],
        Stage,
        "Now three servers take turns, and each counts alone. Each server allows 5 requests, so 15 pass. \
         The servers need one shared count.",
    ),
    Stop::new(
        &[From("race"), Reaches("sent", 8.0)],
        Stage,
        "Sharing has a race condition. All 8 requests read the count 0 before the first write arrives, so all pass. \
         Reading and writing must be one atomic step.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "twice-the-limit",
        title: "Twice the limit",
        ask: "A fixed window allows 5 requests in 5 seconds. Get 10 through within 5 seconds. Press Send, and move \
              time on with Play or Step.",
        task: Task {
            from: "by-hand&algorithm=fixed-window&requests=5",
            goals: &[See(TWICE)],
            may: &["send", "send-burst"],
            moves: 12,
            steps: 18,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "The client sends 15 requests at the same instant. Do 10 of them pass?",
            scene: "one-burst&algorithm=fixed-window&requests=15",
            yes: See(TWICE),
            why: "All 15 fall into one window, so only 5 pass. The client needs two windows.",
        }),
        hint: "Send 5 shortly before the line “now” reaches a reset. Send 5 more after the reset.",
        why: "The count resets at the edge. The new window knows nothing of the five requests just before it.",
    },
    Challenge {
        key: "exact",
        title: "An exact limit",
        ask: "Choose the algorithm that passes 5 requests without a wait, but never more than 5 within 5 seconds.",
        task: Task {
            from: "edge&algorithm=fixed-window",
            goals: &[AtMost("peak", 5.0), AtLeast("at_once", 5.0)],
            may: &["algorithm="],
            moves: 1,
            steps: 18,
        },
        goal_texts: &["At most 5 pass in any 5 seconds", "At least 5 pass without a wait"],
        guess: Some(Guess {
            ask: "A token bucket holds 5 tokens, and gains one a second. Can more than 5 requests pass within 5 \
                  seconds?",
            scene: "edge&algorithm=token-bucket",
            yes: AtLeast("peak", 6.0),
            why: "The client spends its 5 saved tokens, and then 4 new ones. So 9 requests pass within 5 seconds.",
        }),
        hint: "The algorithm must know when each request passed.",
        why: "The sliding log counts the real passes of the last 5 seconds. The price is one entry for each pass.",
    },
    Challenge {
        key: "load-the-page",
        title: "Load the page",
        ask: "A page asks nginx for 12 files at once. Let all 12 pass: at least 6 without a wait, and at most 8.",
        task: Task {
            from: "nginx&burst=0&requests=12",
            goals: &[
                AtMost("refused", 0.0),
                AtLeast("at_once", 6.0),
                AtMost("at_once", 8.0),
                AtLeast("sent", 12.0),
            ],
            may: &["burst=", "delay="],
            moves: 2,
            steps: 18,
        },
        goal_texts: &[
            "No request is refused",
            "At least 6 pass without a wait",
            "At most 8 pass without a wait",
            "All 12 requests are sent",
        ],
        guess: None,
        hint: "The first request is no excess. The burst is the excess that nginx accepts, and the delay is the part \
               that does not wait.",
        why: "A burst of 11 or more accepts all 12. A delay of 5 to 7 lets 6 to 8 pass at once. The others follow at \
              the rate.",
    },
];

const fn shield(under: &'static str, say: &'static str) -> Safeguard {
    const ALONE: Stop = Stop::new(
        &[From("alone"), Reaches("sent", 18.0)],
        Law(FIXED),
        "Each of three servers allows 5 requests, so 15 pass in one window.",
    );
    Safeguard { under, say, offer: "Try servers that count alone", without: ALONE }
}

const SAFEGUARDS: &[Safeguard] = &[
    shield(
        "mistake=none&algorithm=token-bucket",
        "Each pass needs a token. Saved and new tokens together can exceed the limit, but never size + rate × time.",
    ),
    shield(
        "mistake=none&algorithm=leaky-bucket",
        "The leaky bucket accepts only as much excess as its setting burst allows. It refuses the rest.",
    ),
    shield(
        "mistake=none&algorithm=sliding-log",
        "The log still holds the first burst, so it has no room for a second.",
    ),
    shield(
        "mistake=none&algorithm=sliding-counter",
        "Just after the edge, the previous window still counts in full. So the second burst finds little room.",
    ),
    shield(
        "mistake=none",
        "A fixed window promises the limit only from one reset to the next. Across a reset, twice the limit can pass.",
    ),
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: TOKENS, by: &[Seen(REFUSED)] },
    Tested { law: LEAKY, by: &[Seen(DELAYED), Seen(REFUSED)] },
    Tested { law: FIXED, by: &[Seen(REFUSED)] },
    Tested { law: LOG, by: &[Seen(REFUSED)] },
    Tested { law: COUNTER, by: &[Seen(REFUSED)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "traffic limit servers window requests load arrivals write-time",
        &[Work::State("requests that pass", |machine| {
            let frame = kernel::World::<RateLimiter>::frame(machine, machine.now())?;
            let passes =
                frame.state.record.0.totals.iter().map(|it| it.at_once + it.delayed).max()?;
            // A repair passes fewer than the mistake does. It owes the client one window's limit.
            u32::try_from(passes.min(frame.model.limit)).ok()
        })],
    ),
    unlisted: &["exact"],
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "token bucket, leaky bucket, fixed window, sliding log, burst",
    ending: "The same limit let 5, 9, 10 or 15 requests pass. The algorithm decides how large a burst can be. Several \
             servers keep its bound when they change one shared count atomically.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[],
    ..lesson::GUIDE
};
