//! Story and challenges.

use super::lesson;
use super::properties::{NO_DEADLOCK, NO_UPDATE_IS_LOST, NONE_ABANDONED};
use lab_kit::guide::Go::{Ask, Clock, From, Judged, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

/// The speed at which the job is shown, so that its parts last as long as they are drawn.
const SLOW_MOTION: f64 = 0.1;

const GESTURE: Gesture = Gesture::press(
    Look::Named("t2"),
    "Threads also share memory. Both t1 and t2 read a counter, to add 1. Thread t1 writes first.",
    "Press t2 to let it write.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From("four-on-four-cores&work=10&serial=20&uneven=0&quantum=20"),
            Clock(SLOW_MOTION),
            Said("t4 worked"),
        ],
        Look::Stage,
        "One thread needs 2 seconds for this job. The main thread must do the serial part alone. \
         Then it starts four threads, one for each core.",
    ),
    Stop::new(
        &[Clock(SLOW_MOTION), Said("round is over")],
        Look::Stage,
        "The four share the rest. The job is about twice as fast, not four times, because the \
         serial part did not shrink. This is Amdahl’s law.",
    ),
    Stop::new(
        &[
            From("counter-without&threads=2&additions=1"),
            Said("round began"),
            Skip,
            Touch(&GESTURE),
            Judged(NO_UPDATE_IS_LOST),
        ],
        Look::Stage,
        "Threads also share memory. Both t1 and t2 add 1 to a counter. Both read 0, so both write \
         1. One update is lost: a race condition.",
    ),
    Stop::new(
        &[
            Ask("Two threads each added 1 to a shared counter, but one update was lost."),
            From("counter-with-a-mutex&threads=2&additions=1"),
            Said("round began"),
            Skip,
            Said("t2 released"),
        ],
        Look::Stage,
        "A lock, or mutex, lets in one thread at a time. Thread t2 waits until t1 has written, so \
         the counter reaches 2.",
    ),
    Stop::new(
        &[From("five-philosophers&cores=5"), Said("t2 thought"), Skip, Judged(NO_DEADLOCK)],
        Look::Law(NO_DEADLOCK),
        "Five philosophers are threads, and their forks are locks. Each needs two forks to eat. \
         Each takes one and waits for the next. None can continue: a deadlock.",
    ),
    Stop::new(
        &[
            From("five-philosophers&cores=5&locking=ordered"),
            Said("t2 thought"),
            Skip,
            Said("t4 took fork 5"),
        ],
        Look::Stage,
        "The fix is lock ordering: every thread takes the fork with the lower number first. Now t5 waits without a \
         fork, so t4 gets both and eats.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "lose-an-update",
        title: "Lose an update",
        ask: "You are the scheduler: click a thread to run its next step. Lose an update in at \
              most three clicks.",
        task: Task {
            from: "works-on-my-machine&threads=2",
            goals: &[Goal::Break(NO_UPDATE_IS_LOST)],
            may: &["!fire"],
            moves: 3,
            steps: 50,
        },
        goal_texts: &[],
        guess: Some(Guess {
            ask: "Three threads add to a counter without a lock. An interpreter lock lets only one \
                  run at a time. Is an update lost?",
            scene: "counter-without&run-as=threads-with-gil",
            yes: Goal::Break(NO_UPDATE_IS_LOST),
            why: "The interpreter lock can pass to another thread between a read and its write. Both threads \
         then read the same value, and the second write overwrites the first.",
        }),
        hint: "Let one thread read the counter. Run the other thread before the first one writes.",
        why: "An addition is three steps: read, add and write. Even one core can switch threads \
              between them.",
    },
    Challenge {
        key: "feed-them",
        title: "Feed the philosophers",
        ask: "These philosophers end in a deadlock. Change one parameter so that they do not.",
        task: Task {
            from: "five-philosophers&cores=5",
            goals: &[Goal::Keep(NO_DEADLOCK)],
            may: &["locking=", "scheduler=", "sharing="],
            moves: 1,
            steps: 200,
        },
        goal_texts: &[],
        guess: None,
        hint: "Each holds one fork and waits for the next, in a circle. Change how they take two \
               locks.",
        why: "A fixed order or a waiter prevents the circle. With a try-lock, no thread holds one \
              fork while it waits for another.",
    },
    Challenge {
        key: "faster",
        title: "Twice as fast",
        ask: "Four threads compute under an interpreter lock, no faster than one. Change one parameter \
              so that they are twice as fast.",
        task: Task {
            from: "interpreter-lock-computing",
            goals: &[Goal::AtLeast("speed_up", 2.0)],
            may: &["cores=", "threads=", "run-as="],
            moves: 1,
            steps: 60,
        },
        goal_texts: &["The job is at least 2 times as fast"],
        guess: None,
        hint: "How many of the four cores are busy?",
        why: "More cores or threads do not help while one lock lets only one thread run. Processes \
              have an interpreter each.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[Safeguard {
    under: "",
    say: "A crash ends its whole process, so no thread is left with damaged data. A missing lock \
          does harm only when two threads overlap.",
    offer: "Show two threads that overlap",
    without: STORY[2],
}];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: NO_UPDATE_IS_LOST, by: &[Counted("added", 2)] },
    Tested {
        law: "No two threads hold the same lock at once",
        by: &[Seen("A thread waits for a lock that another holds")],
    },
    Tested { law: "A join waits until the thread has ended", by: &[Seen("A thread is joined")] },
    Tested { law: NONE_ABANDONED, by: &[Seen("The main thread ends")] },
    Tested {
        law: "No thread works after it has agreed to stop",
        by: &[Seen("A thread agrees to stop")],
    },
    Tested { law: "A crash ends no other process", by: &[Seen("A process crashes")] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "program threads cores scheduler quantum switch start copy io serial work scaled uneven \
     additions",
        &[Work::Count("rounds")],
    ),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "race condition, mutex, deadlock, Amdahl’s law, lock ordering",
    ending: "Four threads made the job twice as fast. Shared memory lost an update, a lock \
             prevented that, and a deadlock stopped every thread.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "job",
        "counter-with-a-mutex",
        "counter-without",
        "two-locks-crossed",
        "five-philosophers",
        "starvation",
        "lost-join",
        "detached",
        "work-after-cancel",
    ],
    ..lesson::GUIDE
};
