//! Story and challenges.

use super::lesson;
use super::properties::{CAN_ABORT, CAN_COMMIT, CONSISTENT, IMPLEMENTS};
use lab_kit::guide::Go::{Ask, Do, From, Rest, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::Counted;
use lab_kit::play::Tested;

const TWO: &str = "managers=2";

const GESTURE: Gesture = Gesture::press(
    Look::Named("Commit"),
    "Take out the rule that a commit waits for all votes. Manager 1 prepares, and manager 2 aborts.",
    "Press “Commit” anyway.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From(TWO), Do("prepare:1"), Do("prepare:2")],
        Look::Stage,
        "This is two-phase commit as it is specified in the language TLA+. The participants are called resource \
         managers. Each prepares: it votes yes with a message.",
    ),
    Stop::new(
        &[Do("hear:1"), Do("hear:2"), Do("tm-commit")],
        Look::Stage,
        "The coordinator is called the transaction manager. It receives the two votes, and \
         decides to commit.",
    ),
    Stop::new(
        &[Do("commit:1"), Do("commit:2")],
        Look::Law(CONSISTENT),
        "Both managers receive the decision and commit. The specification has no clocks and no \
         disks, only states and the steps between them.",
    ),
    Stop::new(
        &[
            From(TWO),
            Do("prepare:1"),
            Do("choose-abort:2"),
            Do("hear:1"),
            Do("tm-abort"),
            Do("abort:1"),
        ],
        Look::Stage,
        "Once more, but manager 2 aborts instead of preparing. The transaction manager decides to \
         abort, so manager 1 aborts too.",
    ),
    Stop::new(
        &[
            Ask("Manager 2 aborted alone, and the managers still agree."),
            From("managers=2&guard=off"),
            Do("prepare:1"),
            Do("choose-abort:2"),
            Do("hear:1"),
            Touch(&GESTURE),
            Do("tm-commit"),
            Do("commit:1"),
        ],
        Look::Law(CONSISTENT),
        "A commit must wait for all votes. Without that rule, the managers disagree. That violates an invariant, \
         which must hold in every state. Such a run is a counterexample.",
    ),
    Stop::new(
        &[From("the-seed-draws"), Rest],
        Look::Topic("states"),
        "With the rule, one good run is no proof: it visits 11 states. Three managers can reach \
         288. A model checker visits them all, as the Check tab does.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "all-commit",
        title: "All commit",
        ask: "Take the steps yourself. Make both managers commit, in seven steps.",
        task: Task {
            from: TWO,
            goals: &[Goal::See(CAN_COMMIT)],
            may: &["prepare", "hear", "tm-commit", "commit"],
            moves: 7,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "The transaction manager must receive each “prepared” before it may commit.",
        why: "Each manager prepares, has its vote received, and receives the decision. With the decision itself, \
              N managers need 3N + 1 steps.",
    },
    Challenge {
        key: "disagree",
        title: "Make them disagree",
        ask: "This transaction manager does not wait for all. Make one manager commit and another \
              abort, in three steps.",
        task: Task {
            from: "managers=2&guard=off",
            goals: &[Goal::Break(CONSISTENT)],
            may: &[""],
            moves: 3,
            steps: 50,
        },
        goal_texts: &[],
        guess: None,
        hint: "A manager that has not prepared may abort by itself.",
        why: "Only a prepared manager has given up its right to abort. So a commit must wait until \
              all are prepared.",
    },
    Challenge {
        key: "abort-anyway",
        title: "Abort anyway",
        ask: "Both managers are prepared. Make both abort, in three steps.",
        task: Task {
            from: "managers=2&cues=Sprepare%3A1_Sprepare%3A2",
            goals: &[Goal::See(CAN_ABORT)],
            may: &[""],
            moves: 3,
            steps: 50,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "All managers are prepared, and the transaction manager knows it. Can the \
                  transaction still abort?",
            scene: "abort-after-all-prepared",
            yes: Goal::See(CAN_ABORT),
            why: "The rule only says when a commit is allowed. Until it has decided, the transaction manager \
         may always abort, as a real one does after a crash.",
        }),
        hint: "A prepared manager cannot abort by itself. Which server still can?",
        why: "Only the transaction manager can release a prepared manager. If it never decides, \
              both wait for ever: this is called blocking.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[
    Safeguard {
        under: "guard=on",
        say: "A commit waits until every manager is prepared, and a prepared manager never aborts \
              alone. So no allowed step makes the managers disagree.",
        offer: "Try it without waiting",
        without: STORY[4],
    },
    Safeguard {
        under: "",
        say: "A commit that does not wait does harm only when it reaches a manager too early.",
        offer: "Show a commit that is too early",
        without: STORY[4],
    },
];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: CONSISTENT, by: &[Counted("committed", 1), Counted("aborted", 1)] },
    Tested {
        law: IMPLEMENTS,
        by: &[Counted("prepared", 1), Counted("committed", 1), Counted("aborted", 1)],
    },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("managers steps", &[Work::Seen(CAN_COMMIT)]),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "resource manager, transaction manager, invariant, counterexample, model checker",
    ending: "One rule made the commit atomic: commit only when all are prepared. One counterexample disproves \
             a protocol, but a proof needs every reachable state.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "by-hand",
        "the-seed-draws",
        "all-commit",
        "one-aborts",
        "abort-after-all-prepared",
        "commit-too-early",
    ],
    ..lesson::GUIDE
};
