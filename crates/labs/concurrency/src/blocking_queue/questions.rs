//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const NO_DEADLOCK: &str = "No deadlock occurs";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "deadlock",
        "With two condition variables, can the threads still deadlock?",
        NO_DEADLOCK,
    )
    .of("two producers, one consumer and a queue with one slot", "one-condition&conditions=two")
    .with_fixes(&[
        Fix::new("Producers and consumers have separate condition variables", "conditions=one")
            .between("With two condition variables", "With one condition variable"),
        Fix::new("No thread is killed", "")
            .between("While all threads are alive", "If a thread is killed")
            .with_budgets("threads killed=1"),
    ]),
    CheckQuestion::new(
        "one-condition",
        "Can the threads deadlock if they share one condition variable?",
        NO_DEADLOCK,
    )
    .of("two producers, one consumer and a queue with one slot", "one-condition")
    .with_fixes(&[
        Fix::new("Producers and consumers have separate condition variables", "conditions=two")
            .between("With two condition variables", "With one condition variable"),
        Fix::new("Each signal wakes all waiting threads", "notify=all")
            .between("If a signal wakes all threads", "If a signal wakes one thread"),
    ]),
    CheckQuestion::new(
        "gone",
        "Can a consumer wake up and take an item that is not there?",
        "No item is taken twice",
    )
    .of("one producer, two consumers and a queue with one slot", "if-instead-of-while&guard=while")
    .with_budgets("spurious wake-ups=1")
    .with_fixes(&[Fix::new("A woken thread tests again: “while”, not “if”", "guard=if")
        .between("With a “while” loop", "With an “if” test")]),
    CheckQuestion::new(
        "killed",
        "Can one killed thread leave all the others waiting for ever?",
        NO_DEADLOCK,
    )
    .of("two producers, one consumer and a queue with one slot", "one-condition&conditions=two")
    .with_budgets("threads killed=1")
    .with_fixes(&[Fix::new("No thread is killed", "")
        .between("While all threads are alive", "If a thread is killed")
        .with_budgets("threads killed=0")]),
];

const SYSTEM: &str = "one producer and one consumer, with 50 items a second at random";
const SCENE: &str = "producers=1&consumers=1&arrival=20&step=0&grain=sections";
const SLOTS: &str = "capacity=1,2,4,8,16";
const SETTLED: Length = Length::after(Span::secs(3), Span::secs(12), 20_000);

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "room",
        "How large must the queue be so that the producer seldom waits?",
        "With {where a below 0.01} slots, it waits {there} of the time. With a consumer that is too slow, it \
         waits {b there}.",
    )
    .of(SYSTEM, SCENE)
    .across("queue capacity", SLOTS)
    .showing(
        Quantity::new("Share of the time that the producer waits", "%"),
        &[
            Curve::new("fast consumer: 16 ms an item", "service=16", Metric("blocked")),
            Curve::new("slow consumer: 30 ms an item", "service=30", Metric("blocked")),
        ],
    )
    .with_seeds(30)
    .with_length(SETTLED),
    ManyQuestion::new(
        "wait",
        "What does a larger queue cost when the consumer is too slow?",
        "An item waits {b at 16} in a queue of 16 slots, and {b at 2} in a queue of 2.",
    )
    .of(SYSTEM, SCENE)
    .across("queue capacity", SLOTS)
    .showing(
        Quantity::new("Time that an item waits in the queue", "s"),
        &[
            Curve::new("fast consumer: 16 ms an item", "service=16", Metric("waiting")),
            Curve::new("slow consumer: 30 ms an item", "service=30", Metric("waiting")),
        ],
    )
    .with_seeds(30)
    .with_length(SETTLED)
    .with_failures(Failures::Impossible)
    .with_caveat("No item is rejected. The time that the producer waits for a free slot comes on top."),
    ManyQuestion::new(
        "deadlock",
        "How often does a test run into the deadlock of one condition variable?",
        "In {a at 2} of the runs with 2 producers, and in {a at 6} with 6.",
    )
    .of("one consumer, a queue with one slot, and runs of 100 steps", "one-condition")
    .across("producers", "producers=1,2,3,4,5,6")
    .showing(
        Quantity::new("Runs that end in a deadlock", "%"),
        &[
            Curve::new("one condition variable", "", Broken(NO_DEADLOCK)),
            Curve::new("two condition variables", "conditions=two", Broken(NO_DEADLOCK)),
        ],
    )
    .with_seeds(200)
    .with_length(Length::steps(100)),
];
