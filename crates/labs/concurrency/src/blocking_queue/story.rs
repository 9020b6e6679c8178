//! Story and challenges.

use super::lesson;
use super::properties::{
    IS_FULL, MEMORY_LASTS, NO_DEADLOCK, NOTHING_DROPPED, NOTHING_TWICE, WITHIN_CAPACITY,
};
use lab_kit::guide::Go::{Ask, Clock, From, InjectFault, Judged, Said, Skip, Touch};
use lab_kit::guide::{
    Challenge, Gesture, Goal, Guess, Guide, Look, Practice, Safeguard, Scenario, Stop, Task, Work,
};
use lab_kit::play::Evidence::{Counted, Seen};
use lab_kit::play::Tested;

const ONE_AND_ONE: &str =
    "full-queue&grain=sections&producers=1&consumers=1&capacity=2&arrivals=constant";

const GESTURE: Gesture = Gesture::drag(
    Look::Named("a2"),
    Look::Named("consumer 1"),
    "The producer sleeps, and only the consumer can make room. The consumer takes the lock.",
    "Drag item a2 up to C1.",
);

const STORY: &[Stop] = &[
    Stop::new(
        &[
            From(
                "full-queue&grain=sections&producers=1&consumers=1&capacity=2&arrivals=constant\
                 &when-full=unbounded&memory=10",
            ),
            Said("fell asleep"),
            Skip,
            Said("producer 1 put a2"),
            Said("producer 1 took the lock"),
        ],
        Look::Stage,
        "A producer thread puts items into a queue. A consumer thread gets them and works on them. \
         A lock, or mutex, lets in one thread at a time.",
    ),
    Stop::new(
        &[Clock(1.0), Judged(MEMORY_LASTS)],
        Look::Stage,
        "The producer is faster than the consumer. So the queue depth, the number of items that wait, \
         grows until the memory is used up. The process dies.",
    ),
    Stop::new(
        &[
            Ask(
                "The producer is faster than the consumer. The queue used up the memory, and its items are lost.",
            ),
            From(ONE_AND_ONE),
            Said("producer 1 put a2"),
            Skip,
            Judged(IS_FULL),
            Said("fell asleep"),
        ],
        Look::Stage,
        "This queue is bounded: it holds two items. Item a4 does not fit, so the producer blocks. It releases the \
         lock and sleeps in a waiting room, a condition variable.",
    ),
    Stop::new(
        &[Said("consumer 1 took the lock"), Touch(&GESTURE), Said("producer 1 was woken")],
        Look::Stage,
        "The consumer gets an item, which frees a slot. Its signal wakes the producer. The fast \
         side now runs at the slow side’s pace: backpressure.",
    ),
    Stop::new(
        &[
            From("one-condition"),
            Said("took a3"),
            Said("producer 2 took the lock"),
            Skip,
            Said("was woken"),
        ],
        Look::Stage,
        "This queue has one slot, and a mistake: all threads share one condition variable. P2’s signal is \
         meant for C1. But it wakes P1, which cannot use an item.",
    ),
    Stop::new(
        &[Judged(NO_DEADLOCK)],
        Look::Law(NO_DEADLOCK),
        "Both producers find the queue full and sleep. C1 was never woken. All three wait for \
         ever: a deadlock.",
    ),
    Stop::new(
        &[
            From("one-condition&conditions=two"),
            Said("took a3"),
            Said("producer 2 took the lock"),
            Skip,
            Said("consumer 1 was woken"),
        ],
        Look::Stage,
        "The fix is two condition variables, one for producers and one for consumers. The signal after \
         a put can only wake a consumer, and work goes on.",
    ),
];

const CHALLENGES: &[Challenge] = &[
    Challenge {
        key: "nobody-sleeps",
        title: "End the deadlock",
        ask: "These threads share one condition variable, and end in a deadlock. Change one parameter \
              so that they finish 20 items safely.",
        task: Task {
            from: "one-condition",
            goals: &[
                Goal::Keep(NO_DEADLOCK),
                Goal::Keep(WITHIN_CAPACITY),
                Goal::AtLeast("finished", 20.0),
            ],
            may: &["notify=", "conditions=", "guard="],
            moves: 1,
            steps: 300,
        },
        goal_texts: &["At least 20 items are finished"],
        guess: None,
        hint: "The thread that can continue must be among those that a signal wakes.",
        why: "With two conditions, a signal wakes the right kind of thread. A signal to all wakes \
              it too, but wastes work.",
    },
    Challenge {
        key: "spurious",
        title: "A spurious wake-up",
        ask: "This consumer tests with “if”, not “while”. Wake it so that it takes an item that is \
              not there.",
        task: Task {
            from: "two-and-two&guard=if&producers=1&consumers=1&grain=sections&arrivals=constant\
                   &arrival=2000",
            goals: &[Goal::Break(NOTHING_TWICE)],
            may: &["wake"],
            moves: 1,
            steps: 80,
        },
        goal_texts: &[],
        guess: None,
        hint: "Wait until the consumer sleeps at the empty queue.",
        why: "POSIX and Java allow such a spurious wake-up. So a thread must test again after \
              every wait.",
    },
    Challenge {
        key: "short-wait",
        title: "Shorten the wait",
        ask: "Items wait over 200 ms in this queue. Change one parameter so that they wait at most 60 \
              ms, and none is lost.",
        task: Task {
            from: "slow-consumer",
            goals: &[Goal::AtMost("waiting", 60.0), Goal::AtMost("lost", 0.0)],
            may: &["capacity=", "when-full=", "notify=", "consumers="],
            moves: 1,
            steps: 500,
        },
        goal_texts: &["Items wait at most 60 ms", "No item is lost"],
        guess: Some(Guess {
            ask: "Items wait over 200 ms before a slow consumer. Does a queue with eight times the capacity bring \
                  that below 200 ms?",
            scene: "slow-consumer&capacity=64",
            yes: Goal::AtMost("waiting", 200.0),
            why: "The consumer is slower than the producers, so the larger queue fills up too. Each new item \
         then waits behind more items than before.",
        }),
        hint: "The consumer is too slow, so the queue is nearly always full. How many items are \
               ahead of a new one?",
        why: "Under overload, a longer queue only adds latency. A short one has about the same throughput, and \
              holds the producers back earlier. More consumers end the overload itself.",
    },
];

const SAFEGUARDS: &[Safeguard] = &[Safeguard {
    under: "",
    say: "A dead holder’s lock stays locked. The deadlock is reported only when every other thread \
          needs that lock and has stopped.",
    offer: "Show it with two threads",
    without: Stop::new(
        &[From(ONE_AND_ONE), Said("works on a1"), Skip, InjectFault, Judged(NO_DEADLOCK)],
        Look::Law(NO_DEADLOCK),
        "The thread that holds the lock is killed. The lock is never released. Watch the other thread wait for \
         ever.",
    ),
}];

pub(super) const TESTED: &[Tested] = &[
    Tested { law: WITHIN_CAPACITY, by: &[Seen(IS_FULL)] },
    Tested { law: "No item is lost", by: &[Seen("An item is taken from a buffer")] },
    Tested { law: NOTHING_TWICE, by: &[Seen("An item is taken from a buffer")] },
    Tested { law: "Each producer’s items stay in order", by: &[Counted("finished", 2)] },
    Tested { law: "The first item in is the first item out", by: &[Counted("finished", 2)] },
    Tested { law: MEMORY_LASTS, by: &[Seen("An item is put into a buffer")] },
    Tested { law: NOTHING_DROPPED, by: &[Seen(IS_FULL)] },
];

pub(super) const PRACTICE: Practice = Practice {
    scenario: Scenario::new(
        "producers stages arrivals arrival services service slowness step grain items memory",
        &[Work::Count("finished")],
    ),
    ..Practice::NONE
};

pub(super) const GUIDE: Guide = Guide {
    story: STORY,
    key_terms: "condition variable, backpressure, deadlock, mutex, queue depth",
    ending: "A full queue made the producer wait for the consumer, which protects the memory. The \
             wait became endless when a signal woke the wrong thread.",
    challenges: CHALLENGES,
    safeguards: SAFEGUARDS,
    paced: &[
        "by-hand",
        "filling-up",
        "full-queue",
        "two-and-two",
        "one-condition",
        "if-instead-of-while",
    ],
    ..lesson::GUIDE
};
