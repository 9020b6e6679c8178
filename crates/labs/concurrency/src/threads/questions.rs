//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const NO_UPDATE_IS_LOST: &str = "No update is lost";
const NO_DEADLOCK: &str = "No deadlock occurs";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "mutex",
        "Can threads lose an update of a counter that has a lock?",
        NO_UPDATE_IS_LOST,
    )
    .of("three threads that each add to the counter twice", "counter-with-a-mutex")
    .with_fixes(&[Fix::new(
        "Every thread takes the lock, from its read to its write",
        "sharing=plain",
    )
    .between("With the lock", "Without the lock")]),
    CheckQuestion::new(
        "philosophers",
        "Can philosophers deadlock if each takes the left fork first?",
        NO_DEADLOCK,
    )
    .of("five philosophers and five forks", "five-philosophers&cores=5")
    .with_fixes(&[
        Fix::new("Each takes the fork with the lower number first", "locking=ordered")
            .between("With lock ordering", "With the left fork first"),
        Fix::new("A waiter lets in all philosophers but one", "locking=waiter")
            .between("With a waiter", "Without a waiter"),
        Fix::new("Each puts the first fork back if the second is taken", "locking=try-lock")
            .between("With a try-lock", "If each keeps its fork"),
    ])
    .with_caveat(
        "Without a deadlock, one philosopher may still starve. The model checker does not test that.",
    ),
    CheckQuestion::new(
        "interpreter-lock",
        "Can an update be lost under a global interpreter lock?",
        NO_UPDATE_IS_LOST,
    )
    .of(
        "two threads that each add to a counter once",
        "counter-without&run-as=threads-with-gil&threads=2&additions=1&quantum=1",
    )
    .with_fixes(&[
        Fix::new("The counter has a lock of its own", "sharing=mutex")
            .between("With a lock for the counter", "With only the global lock"),
        Fix::new("Threads add by compare-and-swap", "sharing=compare-and-swap")
            .between("With compare-and-swap", "With a plain addition"),
    ]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "speed-up",
        "How much faster is a job on eight cores?",
        "{a at 8} times as fast if a tenth of the job is serial, and {b at 8} times if half of it is.",
    )
    .of("a job that computes, with a core for each thread", "program=compute&cores=8&quantum=20&work=240&switch=0&start=0&uneven=10")
    .across("threads", "threads=1,2,3,4,6,8")
    .showing(
        Quantity::new("Speed-up over one core", ""),
        &[
            Curve::new("10 % serial", "serial=10", Metric("speed_up")),
            Curve::new("50 % serial", "serial=50", Metric("speed_up")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::steps(1_500))
    .with_caveat("Amdahl’s law assumes that all threads get equal work. Real cores also compete for memory."),
    ManyQuestion::new(
        "interpreter-lock",
        "Do more threads help under a global interpreter lock?",
        "With four threads, I/O-bound work is {b at 4} times as fast. CPU-bound work is {a at 4} times as fast.",
    )
    .of("eight cores and a job without a serial part", "run-as=threads-with-gil&cores=8&quantum=4&work=48&serial=0")
    .across("threads", "threads=1,2,3,4,6,8")
    .showing(
        Quantity::new("Speed-up over one core", ""),
        &[
            Curve::new("CPU-bound", "program=compute", Metric("speed_up")),
            Curve::new("I/O-bound", "program=wait", Metric("speed_up")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::steps(600))
    .with_caveat("I/O-bound work mostly waits, but also computes a little. Only one thread at a time can do that."),
    ManyQuestion::new(
        "race",
        "How many updates does a counter without a lock lose?",
        "Two threads lose {a at 2} updates in a minute, and six lose {a at 6}. With a mutex, six lose {b at 6}.",
    )
    .of("a core for each thread, and one minute of additions", "cores=8&uneven=90")
    .across("threads", "threads=1,2,3,4,5,6")
    .showing(
        Quantity::new("Lost updates", ""),
        &[
            Curve::new("no lock", "sharing=plain", Metric("lost_updates")),
            Curve::new("mutex", "sharing=mutex", Metric("lost_updates")),
        ],
    )
    .with_seeds(50)
    .with_length(Length::after(Span::ZERO, Span::secs(60), 5_000))
    .with_caveat("These threads do nothing but add. In a real program a race is rarer, and so harder to find."),
];
