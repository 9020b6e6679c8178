//! Story, things to try, and challenges.

use super::lesson;
use super::params::LiveMigration;
use super::properties::{ANSWERED, COMPLETE, HELD, KEPT, MONOTONIC, MOVED, STALE};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Hazard, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Tested;

use lab_kit::guide::Go::{
    self, Clock, Do, From, InjectFault, Judged, Main, Reaches, Said, Skip, Touch,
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
        &[From("seven-steps"), Said("step 1"), Skip, Said("the copier drops")],
        Topic("capture"),
        "So change data capture starts first. It streams each write from the old database’s log. This time soup \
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

pub const TRIES: &[Stop] = &[
    Stop::new(
        &[
            From("by-hand"),
            Do("step-1"),
            Do("step-3"),
            Do("step-4"),
            Said("client B points"),
            Do("step-5"),
            Judged(COMPLETE),
        ],
        Stage,
        "Steps 1, 3, 4 and 5 are taken, but not the backfill. Watch the new database: it lacks the older rows.",
    ),
    Stop::new(
        &[From("read-by-id"), Said("is skipped")],
        Stage,
        "A trigger takes its id before the commit. Watch a lower id commit after a higher one was read. That \
         change is skipped.",
    ),
    Stop::new(
        &[From("dual-writes"), Said("client A writes rice"), Do("crash")],
        Stage,
        "A client crashes while its write is on the way to the new database. Compare the databases: only the old \
         one has that write.",
    ),
    Stop::new(
        &[From("early-switch"), Judged(COMPLETE)],
        Stage,
        "The cutover comes while an acknowledged write is still in the stream. Watch the clients: they cannot find \
         it.",
    ),
    Stop::new(
        &[From("no-way-back"), Judged(COMPLETE)],
        Stage,
        "After the cutover no stream runs backwards. Watch the rollback lose writes. Then compare the preset \
         “Rollback”.",
    ),
    Stop::new(
        &[From("catch-up"), Said("has caught up")],
        Stage,
        "Watch the backlog: its 60 changes need about 60 / (5 − 2) = 20 s. Then set Change rate to 6, and watch it \
         grow.",
    ),
    Stop::new(
        &[From("catch-up&rows=1"), Do("restart-stream"), Said("the stream overwrites")],
        Stage,
        "The stream restarts, and repeats three changes. Watch the row go back before it catches up.",
    ),
    Stop::new(
        &[
            From("strangler-by-request"),
            Reaches("served", 190.0),
            Said("user leaves"),
            Skip,
            Said("user leaves"),
        ],
        Stage,
        "A tenth of the requests goes to the new database. Watch about 65 % of the users meet both databases. Set \
         “Route by” to user, and none does.",
    ),
    Stop::new(
        &[From("services"), Said("answer; own databases: 0"), Do("rename")],
        Stage,
        "Orders renames a column. Watch its neighbours: they fail only on the shared database.",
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
    tries: &[
        "The backfill is left out",
        "A skipped change",
        "A crash between dual writes",
        "An early cutover",
        "No rollback",
        "Catching up with a backlog",
        "The stream restarts",
        "Routing by request or by user",
        "A shared database",
    ],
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
    tries: TRIES,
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
