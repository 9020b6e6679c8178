//! Story and challenges.

use super::lesson;
use super::properties::{FINAL, INHERITED, KEPT, MATCHING, REJECTED, REPLACED};
use lab_kit::guide::Go::{Ask, Do, From, Judged, Rest, Said, Skip, Touch};
use lab_kit::guide::Look::{Law, Stage};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Marked, Seen};
use lab_kit::play::Tested;

const GESTURE: Gesture = Gesture::press(
    Look::Part(".leads"),
    "The leader s1 appends y = 1. No follower has it yet.",
    "Press s1 to crash it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("by-hand"), Do("set x = 7"), Said("s1 committed")],
        Stage,
        "A client writes x = 7. The leader s1 appends it to its log, and sends it to the followers. Once a majority \
         has stored this new entry, s1 commits it.",
    ),
    Stop::new(
        &[Rest],
        Stage,
        "The match index is what a follower has confirmed. A heartbeat brings the commit index, and each server \
         applies the entries up to there: a replicated state machine.",
    ),
    Stop::new(
        &[Do("set y = 1"), Touch(&GESTURE), Do("crash 1")],
        Stage,
        "The leader crashes before a follower has y = 1, so y = 1 is not committed. No server votes for a log older \
         than its own, so the next leader will have x = 7.",
    ),
    Stop::new(
        &[Do("elect 2 by 3"), Rest, Do("set z = 4"), Rest],
        Stage,
        "Server s2 wins term 2. For an earlier term’s entry, a majority is not enough. So s2 commits an empty \
         entry, a no-op, and with it all before. Then z = 4 follows.",
    ),
    Stop::new(
        &[
            Ask(
                "Server s1 crashed with y = 1, which no other server has. If s1 restarts now, all logs still become equal.",
            ),
            Do("crash 2"),
            Do("restart 1"),
            Do("elect 3 by 1"),
            Said("its entry 2 is of term 1"),
        ],
        Stage,
        "Now s2 crashes, s1 returns, and s3 leads. Each append names the entry before it. Server s1 has no such \
         entry, so it rejects. The leader lowers its next index.",
    ),
    Stop::new(
        &[Said("s1 deleted")],
        Stage,
        "Both logs have entry 1 of term 1, so they agree up to there: log matching. Server s1 accepts, and replaces \
         y = 1 with the leader’s entries.",
    ),
    Stop::new(
        &[From("no-check"), Said("s3 became the leader"), Skip, Judged(MATCHING), Rest],
        Stage,
        "The same crashes, with a mistake: s1 does not compare the preceding entry. That violates log matching. \
         Server s1 applies y = 1, which no leader has committed.",
    ),
];

const NO_CHECK: Stop = Stop::new(
    &[From("no-check"), Said("s3 became the leader"), Skip, Judged(FINAL)],
    Law(FINAL),
    "Server s1 does not compare the preceding entry. It applies y = 1, where the others have a no-op.",
);

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "keep-up",
        title: "Keep up with the clients",
        ask: "Clients send 100 writes a second, and the followers fall further and further behind. Change one \
              parameter so that a write takes at most 60 ms.",
        task: Task {
            from: "every=10&batch=1&seed=1",
            goals: &[Goal::AtMost("latency", 0.06)],
            may: &["batch=", "servers="],
            moves: 1,
            steps: 400,
        },
        goal_texts: &["A write takes at most 0.06 s on average"],
        guess: None,
        hint: "A round trip takes 30 ms. How many writes arrive in that time?",
        why: "Three writes arrive in an average round trip, and often more. A larger batch carries them all at once.",
    },
    Challenge {
        key: "replace",
        title: "Replace an entry",
        ask: "This is correct Raft. With one write, one crash and one restart, make s1 replace an entry of its log.",
        task: Task {
            from: "by-hand",
            goals: &[Goal::See(REPLACED)],
            may: &["write", "set", "crash 1", "restart"],
            moves: 3,
            steps: 200,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Three of five servers have stored an entry. In correct Raft, can a later leader still replace it?",
            scene: "figure-8&mistake=none",
            yes: Goal::See(REPLACED),
            why: "If the entry is of an earlier term, a server without it can still win an election. So a leader does not \
     commit such an entry by counting copies. This is Figure 8 of the Raft paper.",
        }),
        hint: "Pause while the append is on its way. Restart s1 only when another server leads.",
        why: "Only s1 had the entry. The new leader put its no-op at the same index, and the leader’s log wins.",
    },
    Challenge {
        key: "two-histories",
        title: "Two different histories",
        ask: "These followers do not compare the preceding entry. Server s1 has crashed with y = 1. Make two logs \
              share an entry, but differ before it.",
        task: Task {
            from: "mistake=no-check&seed=1&cues=Sset%20y%20%3D%201_Scrash%201",
            goals: &[Goal::Break(MATCHING)],
            may: &["crash", "restart", "elect"],
            moves: 2,
            steps: 200,
        },
        goal_texts: &[],
        guess: None,
        hint: "A new leader starts each next index behind its own last entry. So s1 should miss one whole term.",
        why: "The third leader sent only its own no-op. Server s1 put it behind y = 1, where the leader has another \
              entry.",
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: MATCHING, by: &[Seen(REJECTED), Seen(REPLACED)] },
    Tested { law: KEPT, by: &[Marked("became the leader")] },
    Tested { law: FINAL, by: &[Seen(REPLACED), Seen(INHERITED)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("slow every crash-after timers logs", &[Work::Count("acknowledged")]),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "log matching, commit index, next index, no-op, replicated state machine",
    ending: "Each append names the preceding entry, so a follower notices where its log differs. The leader steps \
             back to the last shared entry, and overwrites the rest. Only uncommitted entries are lost.",
    challenges: CHALLENGES,
    safeguards: &[
        Safeguard {
            under: "mistake=none",
            say: "No server votes for an older log, so the next leader has every committed entry. Followers check \
                  the preceding entry, so their logs become equal.",
            offer: "Try it without the check",
            without: NO_CHECK,
        },
        Safeguard {
            under: "",
            say: "One crash does not expose this mistake. It needs a second change of leader, or a late message.",
            offer: "Show a run that goes wrong",
            without: NO_CHECK,
        },
    ],
    paced: &[
        "crashes",
        "by-hand",
        "slow-follower",
        "repair",
        "figure-7",
        "no-check",
        "late-duplicate",
        "figure-8",
    ],
    ..lesson::GUIDE
};
