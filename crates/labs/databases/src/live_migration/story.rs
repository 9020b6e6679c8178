//! Story and challenges.

use super::lesson;
use super::params::LiveMigration;
use super::properties::{ANSWERED, COMPLETE, HELD, KEPT, MONOTONIC, MOVED, STALE};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Hazard, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Tested;

use lab_kit::guide::Go::{
    self, Ask, Clock, Do, From, InjectFault, Judged, Main, Said, Skip, Touch,
};
use lab_kit::guide::Goal::{Avoid, Break, Keep, See};
use lab_kit::guide::Look::{Figure, Law, Stage, Topic};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::until;

const DIVERGED: Go =
    until!(LiveMigration, |state| state.migration().is_some_and(|it| it.diverged().count() > 0));

const GESTURE: Gesture = Gesture::press(
    Look::Named("rice v4"),
    "The proxy holds new writes, while the stream brings the last change to the new database.",
    "Press that change to deliver it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("copy-first"), DIVERGED],
        Topic("copy"),
        "A copier moves a table to a new database while clients keep writing: a backfill. Soup changes to v2 after \
         it was copied. \
         The new database never gets that write.",
    ),
    Stop::new(
        &[
            Ask(
                "Clients could send each write to both databases. But if two writes arrive in different orders, the tables differ.",
            ),
            From("seven-steps"),
            Said("step 1"),
            Skip,
            Said("the copier drops"),
        ],
        Topic("capture"),
        "Change data capture avoids that. It starts first, and streams each write from the old database’s log. Soup \
         v2 arrives, and the copier drops its older v1.",
    ),
    Stop::new(
        &[Said("has caught up"), Skip, Said("the proxy holds")],
        Stage,
        "Clients get a new address one by one, but must switch at once. So they move to a proxy first. It holds \
         new writes until the stream is empty.",
    ),
    Stop::new(
        &[
            Touch(&GESTURE),
            Said("the proxy switches"),
            Main,
            Clock(0.6),
            Judged(MOVED),
            Said("writes*to the new database"),
        ],
        Stage,
        "The proxy switches: the cutover. Then the clients go direct, and the proxy is removed. No write is lost. \
         The stream runs backwards, to allow a rollback.",
    ),
    Stop::new(
        &[
            From("dual-writes&plan=by-hand&rows=1&writes=2&seed=66"),
            Do("step-1"),
            Do("step-2"),
            Said("has caught up"),
            Skip,
            Said("client*overwrites"),
        ],
        Topic("dual-writes"),
        "Why not let each client write to both databases? These dual writes can arrive in different orders. Here \
         v2 overwrites v3 in the new database.",
    ),
    Stop::new(
        &[
            From("strangler-by-request&rows=1&writes=1&reads=5&apply-rate=1&seed=5"),
            Judged(MONOTONIC),
        ],
        Topic("reads"),
        "A strangler fig migration moves a part first: 10 % of the reads. Routed by request, this user reads v2, \
         and then v1. Routing by user prevents that.",
    ),
    Stop::new(
        &[From("cqrs&writes=1&reads=5&apply-rate=1&seed=9"), Judged(STALE)],
        Topic("reads"),
        "CQRS, command query responsibility segregation, never switches. Writes go to a table. The stream updates \
         a ready-made page for reads. So a read can be stale.",
    ),
];

/// A write that comes in this state fails, or goes to a database that nothing captures.
const MISROUTED: Hazard = Hazard {
    words: "a client’s next write would fail or be lost",
    is_there: |machine| {
        let frame = kernel::World::<LiveMigration>::frame(machine, machine.now());
        let state = frame.and_then(|frame| frame.state.migration());
        state.is_some_and(|it| it.routes.iter().any(|route| it.reach(*route) != Some(it.primary)))
    },
};

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "late-copy",
        title: "Lose a write in the backfill",
        ask: "This copier overwrites rows. Press one row to change it, at a moment that makes the migration lose your \
              write.",
        task: Task {
            from: "mistake=copy-overwrites&writes=1&chunk=3&apply-rate=4&seed=1",
            goals: &[Break(COMPLETE)],
            may: &["write-"],
            moves: 1,
            steps: 60,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "The capture runs before the backfill begins. Can a copier that overwrites rows still lose a write?",
            scene: "copy-overwrites",
            yes: Break(COMPLETE),
            why: "The copier’s rows age on their way. The stream can overtake them with a newer version.",
        }),
        hint: "Change a row just after the copier has read it, so that the stream arrives first.",
        why: "The stream brings your write first. Then the copier writes the older version over it.",
    },
    Challenge {
        key: "never-back",
        title: "Never back in time",
        ask: "A tenth of the reads must go to the new database. Change one parameter so that no user goes back in \
              time.",
        task: Task {
            from: "strangler-by-request",
            goals: &[Keep(MONOTONIC)],
            may: &["routing=", "share=", "capture="],
            moves: 1,
            steps: 1_000,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Only one read in a hundred goes to the new database. Can a user still go back in time?",
            scene: "strangler-by-request&share=1",
            yes: Break(MONOTONIC),
            why: "One read from the stale database, after one from the fresh database, is enough. It is only rarer.",
        }),
        hint: "Each database alone only moves forwards.",
        why: "Routed by user, all reads of a user go to one database. They may be stale, but never older than before.",
    },
    Challenge {
        key: "cut-over",
        title: "A safe cutover",
        ask: "The rows are copied, and the stream runs. Press the other five steps. No write may be lost or fail, \
              whenever it comes.",
        task: Task {
            from: "by-hand&backlog=6",
            goals: &[See(MOVED), Keep(COMPLETE), Keep(ANSWERED), Avoid(&MISROUTED)],
            may: &["step-"],
            moves: 5,
            steps: 300,
        },
        goal_texts: &[],
        guess: None,
        hint: "Wait until each step is done. The cutover needs both clients at the proxy.",
        why: "The proxy moves both clients at once, and stays until both have left it. Any other order works only \
              if no write comes at the wrong moment.",
    },
];

const LATE_COPY: Stop = Stop::new(
    &[
        From("mistake=copy-overwrites&writes=1&seed=1"),
        Said("step 2"),
        InjectFault,
        Judged(COMPLETE),
    ],
    Law(COMPLETE),
    "The copier overwrites your write with the older row. After the cutover, the write is missing.",
);

pub(super) const TESTED: &[Tested] = &[
    Tested { law: COMPLETE, by: &[Seen(MOVED), Seen(KEPT), Seen(HELD)] },
    Tested { law: MONOTONIC, by: &[Seen(MOVED), Seen(STALE)] },
    Tested { law: ANSWERED, by: &[Counted("served", 1)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "plan change-rate apply-rate writes rows chunk backlog share reads services availability",
        &[Work::Count("served")],
    ),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "change data capture, backfill, cutover, dual writes, strangler fig",
    ending: "A backfill alone misses writes, and dual writes can arrive out of order. One ordered stream keeps two \
             databases in sync, for a move or for ever.",
    challenges: CHALLENGES,
    safeguards: &[
        Safeguard {
            under: "plan=services",
            say: "With a database each, no other service reads that column. On the shared database the neighbours \
                  fail, until their teams change their queries.",
            offer: "Count the failures on the shared database",
            without: Stop::new(
                &[From("services&availability=100"), InjectFault, Said("requests fail")],
                Figure("shared_failed"),
                "No database is down, yet the neighbours on the shared database fail.",
            ),
        },
        Safeguard {
            under: "plan=seven-steps&capture=log&mistake=none",
            say: "The capture starts before the backfill, so stream or copier brings this write. The copier never \
                  overwrites a row.",
            offer: "Try a copier that overwrites",
            without: LATE_COPY,
        },
        Safeguard {
            under: "",
            say: "This write has violated no property so far. Check tries a write at every moment.",
            offer: "Try a write that meets a careless copier",
            without: LATE_COPY,
        },
    ],
    paced: &["step-by-step", "write-to-both"],
    ..lesson::GUIDE
};
