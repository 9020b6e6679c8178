//! The story and the challenges.

use super::exercises::Key;
use super::lesson;
use super::properties::{DONE, RUNS};
use lab_kit::guide::Go::{self, Do, From, Judged, Lose, Main, Rest, Said, Skip, Touch};
use lab_kit::guide::Goal::AtMost;
use lab_kit::guide::Look::{Law, Topic};
use lab_kit::guide::{
    Challenge, Gesture, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{self, Seen};
use lab_kit::play::Tested;

pub const SPREAD: &str = Key::Broadcast.exercise().goal.name;
const UNIQUE: &str = Key::UniqueIds.exercise().safety.name;

const GESTURE: Gesture = Gesture::press(
    Look::Named("n1."),
    "The client sends 7 again, and n1 replies “ok”. It keeps the value in memory.",
    "Press n1 to crash it.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[From("broadcast&requests=1"), Said("starts"), Skip, Said("answers"), Main, Rest],
        Topic("code"),
        "Three servers run the same JavaScript. The client sends 7 to n1. n1 replies “ok”, and sends 7 to n2 and \
         n3. In this run, all servers learn it.",
    ),
    Stop::new(
        &[
            From("broadcast&requests=1"),
            Said("starts"),
            Skip,
            Said("answers"),
            Lose("to n3"),
            Main,
            Rest,
        ],
        Topic("servers"),
        "Model checking tries every order of events and faults. It finds a counterexample, a run that goes wrong. \
         The message to n3 is lost, and n1 never resends.",
    ),
    Stop::new(
        &[
            From("resend&requests=1"),
            Said("answers"),
            Skip,
            Lose("to n3"),
            Said("n3 receives"),
            Main,
            Said("n1 receives*from n3"),
        ],
        Topic("resend"),
        "First fix: a receiver acknowledges each value, and the sender resends until then. The same message is \
         lost. A timer fires, n1 resends, and n3 learns 7.",
    ),
    Stop::new(
        &[
            From("resend&requests=1"),
            Said("starts"),
            Skip,
            Said("answers"),
            Touch(&GESTURE),
            Do("crash n1"),
            Main,
            Rest,
        ],
        Topic("servers"),
        "Now the model checker may also crash a server. n1 replies “ok”, and crashes. It restarts with an empty \
         memory, so \
         n1 itself has forgotten 7.",
    ),
    Stop::new(
        &[From("disk&requests=1"), Said("answers"), Skip, Do("crash n1"), Said("n1 restarts")],
        Topic("disk"),
        "Second fix: values and unacknowledged sends are kept on disk. n1 crashes at the same moment. After its \
         restart, it still has 7.",
    ),
    Stop::new(
        &[
            From("disk&requests=1"),
            Said("answers"),
            Skip,
            Lose("to n3"),
            Do("crash n1"),
            Main,
            Rest,
        ],
        Topic("servers"),
        "The message to n3 is lost, and a crash ends n1’s timer. So n3 never learns 7. That violates a liveness \
         property: something good must happen in the end.",
    ),
    Stop::new(
        &[
            From("restart&requests=1"),
            Said("answers"),
            Skip,
            Lose("to n3"),
            Do("crash n1"),
            Said("n3 receives"),
        ],
        Topic("restart"),
        "Third fix: a restarted server resends, and sets its timer again. n3 learns 7. With one loss and one \
         crash, the model checker finds no counterexample.",
    ),
];

/// A server gives an id, crashes, and gives the next one.
const SECOND_ID: &[Go] = &[
    From("unique-ids&requests=1"),
    Said("starts"),
    Skip,
    Do("request n1"),
    Do("crash n1"),
    Said("n1 restarts"),
    Do("request n1"),
    Judged(UNIQUE),
];

const COUNT: usize = Key::ALL.len();

/// A constant array with a value for each exercise, by its place in [`Key::ALL`].
macro_rules! each {
    (|$nth:ident| $value:expr) => {{
        let mut $nth = 0;
        let mut all = [$value; COUNT];
        while $nth < COUNT {
            all[$nth] = $value;
            $nth += 1;
        }
        all
    }};
}

/// The scene of each exercise, and why its solution works, in the order of [`Key::ALL`].
const SOLVED: [(&str, &str); COUNT] = [
    (
        "exercise=unique-ids&seed=1",
        "A server’s name keeps its ids apart from those of the others. A counter on disk keeps them apart from its \
         own earlier ids.",
    ),
    (
        "exercise=broadcast&seed=1",
        "The sender cannot tell whether a message has arrived, so it resends until it knows. A set makes the \
         duplicates harmless.",
    ),
    (
        "exercise=pay-once&seed=1",
        "A resend makes sure that a payment arrives. Its id lets the bank recognise a duplicate, and answer without \
         charging again.",
    ),
    (
        "exercise=ordered-log&seed=1",
        "One server gives each entry its position. The others append by position, so the order of arrival does not \
         matter.",
    ),
    (
        "exercise=counter&seed=1",
        "Receiving the same information twice changes nothing. So a server can resend until all others have it.",
    ),
    (
        "exercise=one-leader&seed=1",
        "Two majorities share a server. That server votes only once in a term, also after a crash. So only one \
         candidate can win.",
    ),
    (
        "exercise=atomic-commit&seed=1",
        "After it votes yes, a server cannot know the outcome by itself. It waits for the one decision, which \
         survives a crash on disk.",
    ),
    (
        "exercise=register&seed=1",
        "A read returns a value only when a majority has it. Every later read meets that majority, so it cannot \
         return an older value.",
    ),
    (
        "exercise=replicated-log&seed=1",
        "A committed entry is on a majority, and a new leader needs the votes of a majority. So every later leader \
         has that entry.",
    ),
];

const CHALLENGES: &[Challenge] = &{
    let mut all = each!(|nth| challenge(nth));
    all[Key::Broadcast as usize].guess = Some(Guess {
        ask: "This script never resends. Does it pass a test with twelve requests on a network that loses nothing?",
        scene: "broadcast&requests=12",
        yes: AtMost("missed", 0.0),
        why: "Every message arrives, so every server learns all twelve values. A test finds only the faults that happen \
              in it.",
    });
    all
};

const fn challenge(nth: usize) -> Challenge {
    let (exercise, (from, why)) = (Key::ALL[nth].exercise(), SOLVED[nth]);
    let task = Task::of_text(from, &["script="]);
    Challenge {
        key: exercise.key,
        title: exercise.title,
        ask: exercise.summary,
        task,
        goal_texts: &[],
        guess: None,
        hint: exercise.hints[0],
        why,
    }
}

/// An exercise's law is tested once a run has shown that exercise's success.
const SUCCESSES: &[[Evidence; 1]] = &each!(|nth| [Seen(Key::ALL[nth].exercise().success.name)]);
pub(super) const TESTED: &[Tested] = &{
    let (mut all, mut nth) = ([Tested { law: RUNS, by: &[Seen(DONE)] }; COUNT + 1], 0);
    while nth < COUNT {
        all[nth] = Tested { law: Key::ALL[nth].exercise().safety.name, by: &SUCCESSES[nth] };
        nth += 1;
    }
    all
};

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new("requests servers exercise example", &[Work::Seen(DONE)]),
    ..Practice::NONE
};

pub const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "model checking, counterexample, invariant, liveness, linearizable",
    ending: "Model checking found three counterexamples. One invariant always held: no server invents a value. \
             Now write your own protocols in Play, up to a linearizable store.",
    challenges: CHALLENGES,
    // The parameters do not know the script of a link, so these words are true of every script.
    safeguards: &[Safeguard {
        under: "",
        say: "A crash erases node.state and all timers, and keeps node.disk. Whether the goal is still in reach \
              after it, only model checking can tell.",
        offer: "Try a counter in memory",
        without: Stop::new(
            SECOND_ID,
            Law(UNIQUE),
            "The crash erases the counter. n1 gives the same id again.",
        ),
    }],
    paced: &[
        "broadcast",
        "resend",
        "crash",
        "disk",
        "restart",
        "unique-ids",
        "pay-once",
        "ordered-log",
        "counter",
        "one-leader",
        "atomic-commit",
        "register",
        "replicated-log",
    ],
    ..lesson::GUIDE
};
