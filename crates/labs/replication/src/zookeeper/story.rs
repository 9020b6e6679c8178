//! Story and challenges.

use super::lesson;
use super::properties::{FENCED, LED, NEXT, NO_HERD, REJECTED, TWO};
use lab_kit::guide::Go::{Ask, Do, From, Judged, Rest, Said, Skip, Touch};
use lab_kit::guide::Look::{Law, Named, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Seen;
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Named("Broker 1"),
    "Each broker keeps a session open with heartbeats. Broker 1 is the controller.",
    "Press broker 1 to pause it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("paused&cues="), Rest],
        Topic("line"),
        "Three servers, called brokers, elect a leader. Each creates a numbered entry, a znode, in ZooKeeper, a \
         small shared store. The lowest number leads: the controller.",
    ),
    Stop::new(
        &[],
        Topic("watches"),
        "The other brokers wait in line. Each sets a watch on the znode just ahead of its own. ZooKeeper will \
         notify the broker when that znode is deleted.",
    ),
    Stop::new(
        &[Touch(&GESTURE), Do("pause 1")],
        Topic("sessions"),
        "Each broker keeps a session open with heartbeats. Broker 1 pauses, and its heartbeats stop. Its session starts to run out.",
    ),
    Stop::new(
        &[
            Ask(
                "The controller is silent, as after a crash. Still the other brokers will get a new controller.",
            ),
            Said("broker 3 follows*epoch 2"),
        ],
        Topic("sessions"),
        "The session expires. ZooKeeper deletes #1, because an ephemeral znode ends with its session. Broker 2 \
         watched #1, is now first, and takes over.",
    ),
    Stop::new(
        &[Said("broker 3 obeys")],
        Topic("sessions"),
        "Broker 1 resumes and still believes that it is the controller. It sends stale commands, and broker 3 obeys.",
    ),
    Stop::new(
        &[
            From("paused&epochs=on"),
            Said("broker 3 follows*epoch 2"),
            Skip,
            Said("broker 3 rejects"),
        ],
        Topic("epochs"),
        "The fix: each new controller raises a counter, the epoch, and every command carries it. Broker 3 has seen \
         epoch 2, so it rejects epoch 1.",
    ),
    Stop::new(
        &[Rest],
        Topic("epochs"),
        "Broker 1 learns that its session expired. It takes a new number and waits at the end of the line.",
    ),
];

// Links to solutions hold every parameter, so each challenge keeps `durable` at its default. No broker restarts in
// them.
const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "block-the-line",
        title: "Block the line",
        ask: "Here a znode does not say which broker created it. With one fault, leave the running brokers without \
              a controller for ever.",
        task: Task {
            from: "lost&durable=off&cues=",
            goals: &[Goal::Break(LED)],
            may: &["lose", "crash", "pause"],
            moves: 1,
            steps: 100,
        },
        goal_texts: &[],
        guess: None,
        hint: "A crash removes a broker's znode. Which fault at the very start leaves a znode that no broker knows \
               as its own?",
        why: "Broker 1 creates a second znode. Its session keeps the first znode alive, and every broker waits \
              behind that znode.",
    },
    Challenge {
        key: "old-controller",
        title: "Fence the old controller",
        ask: "The controller pauses. Change one parameter so that it is still replaced, but no broker obeys it \
              afterwards.",
        task: Task {
            from: "paused&durable=off",
            goals: &[Goal::Keep(FENCED), Goal::See(NEXT)],
            may: &["epochs=", "watch=", "named="],
            moves: 1,
            steps: 100,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Does a session timeout of one second keep brokers from obeying the old controller?",
            scene: "paused&timeout=1",
            yes: Goal::Keep(FENCED),
            why: "A shorter timeout only replaces the controller sooner. The paused broker still resumes and sends its \
         commands, and no broker checks their epoch.",
        }),
        hint: "The old controller cannot know that it was replaced. The receivers of its commands can.",
        why: "Every command carries its epoch. A broker that has seen epoch 2 rejects epoch 1, however long the pause was.",
    },
    Challenge {
        key: "quick-and-quiet",
        title: "Quick and quiet",
        ask: "Six controllers crash in turn. Replace each within 3 seconds on average, with at most 5 wake-ups in all.",
        task: Task {
            from: "herd&durable=off",
            goals: &[Goal::AtMost("takeover", 3.0), Goal::AtMost("wakeups", 5.0)],
            may: &["timeout=", "watch="],
            moves: 2,
            steps: 100,
        },
        goal_texts: &[
            "A new controller takes at most 3 s on average",
            "There are at most 5 wake-ups",
        ],
        guess: None,
        hint: "One parameter decides when a crash is noticed. Another decides who is notified.",
        why: "A short session ends soon after a crash, and only the next broker wakes. The price: a short pause ends a session too.",
    },
];

const fn shield(under: &'static str, say: &'static str) -> Safeguard {
    const OBEYED: Stop = Stop::new(
        &[From("paused"), Said("pauses"), Skip, Judged(FENCED)],
        Law(FENCED),
        "The old controller resumes, and a broker obeys it.",
    );
    Safeguard { under, say, offer: "Try a long pause without epochs", without: OBEYED }
}

pub(super) const TESTED: &[Tested] = &[
    Tested { law: FENCED, by: &[Seen(NEXT), Seen(TWO), Seen(REJECTED)] },
    Tested { law: NO_HERD, by: &[Seen(NEXT)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("brokers partitions pause crash-after back-after", &[Work::Seen(NEXT)]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "znode, ephemeral znode, session, a watch, epoch",
    ending: "The tree said who is a member and who is next. It could not stop a replaced controller from acting: the epoch did that.",
    challenges: CHALLENGES,
    safeguards: &[
        shield(
            "partitions=0",
            "Without log partitions, the old controller has no commands to send.",
        ),
        shield(
            "epochs=on",
            "If the session expires, the next controller gets a higher epoch. Brokers reject commands of the old epoch.",
        ),
        shield(
            "",
            "No command of the paused controller reached a broker that followed a newer one.",
        ),
    ],
    paced: &["join", "members", "herd", "leaders", "paused", "lost", "forgetful"],
    ..lesson::GUIDE
};
