//! The text below the stage.

use lab_kit::{Lesson, Source};

pub(super) const LESSON: Lesson = Lesson {
    what: "A bounded blocking queue stands between producers, threads that put items in, and \
           consumers, threads that take items out. It has room for a fixed number of items. A \
           producer that finds it full sleeps until there is room. A consumer that finds it empty \
           sleeps until there is an item. A lock lets only one thread at a time use the queue. \
           Threads sleep on a condition variable. `notify` sends it a signal, which wakes one of \
           them.",
    why: "Producers and consumers seldom work at the same speed. A buffer absorbs what is uneven \
          for a while. Its bound protects the memory: when the queue is full, fast producers wait \
          for slow consumers. The programs that send work to these producers then have to wait, \
          too. This is called backpressure.",
    when: &[
        "Threads of one process pass work to each other: a pool of workers, the stages of a \
         pipeline, a thread that writes logs.",
        "The producers can wait, or can at least handle a refusal. Only then does a bound help.",
        "Work comes in bursts. Give the queue room for one burst, and no more.",
    ],
    when_not: &[
        "Producers and consumers run on different machines. They need a message broker, which \
         fails in other ways. A queue in memory is lost with its process.",
        "The producer must never wait, like an interrupt handler or an event loop. Reject or drop \
         items, or use a ring buffer without locks.",
        "Only the newest value counts, as with a sensor. A single variable that is overwritten is \
         simpler.",
        "Items always arrive faster than consumers can work. A buffer does not help: all items \
         wait longer, and just as many are lost in the end.",
    ],
    wrong: &[
        "Producers and consumers share one condition variable, and `notify` wakes one thread. It \
         may wake the wrong kind, which goes back to sleep. The thread that could have continued \
         is never woken. If 2 × capacity < producers + consumers, all threads can end up asleep: a \
         deadlock.",
        "A thread tests the queue with `if` instead of `while`, so it does not test again when it \
         wakes. Between the signal and its turn at the lock, another thread takes the item. The \
         woken thread then takes from an empty buffer. In the same way, a producer overwrites an \
         item that nobody has read.",
        "The code assumes that a thread wakes only after a signal. POSIX and Java allow a thread \
         to wake without one. This is a spurious wake-up, and only `while` protects against it.",
        "A thread dies while it holds the lock. The lock stays locked, and the data that it \
         protects may be half changed.",
        "The queue has no bound. When items keep arriving too fast, they use up the memory, and \
         the process dies.",
        "A poison pill is put while producers are still running. This last item tells consumers to \
         stop, but not producers. They fill the queue and wait for ever.",
        "A thread sets the flag “closed” without taking the lock. A consumer has just seen that \
         the queue is open and empty. It falls asleep after the signal was sent, and nothing wakes \
         it again.",
    ],
    trade_offs: &[
        "A larger buffer absorbs longer bursts, but every item waits longer. By Little's law, the \
         mean wait is the number of items in the buffer divided by the rate at which they leave.",
        "With `notify` one thread is woken and no work is wasted, but it takes two condition variables \
         to be safe. `notify_all` is safe with one, but wakes many threads of which only one can \
         continue.",
        "A barging lock is free for any thread as soon as it is released. This keeps the processor \
         busy, but is unfair. A lock that is handed over goes to a thread that waits for it. This \
         is fair, but all threads wait until that one is awake.",
        "When the queue is full, blocking slows the producers down. Rejecting leaves the decision \
         to them. Dropping the newest item keeps the old ones, and dropping the oldest keeps the \
         fresh ones.",
        "A time-out turns an endless wait into an error, which the caller must handle.",
    ],
    try_this: lab_kit::lines!(super::guide::TRIES),
    modelled: &[
        "Each line of code is a step: take the lock, test, wait, move the item, notify, release \
         the lock. No other thread sees what happens under the lock. So a search comes to the same \
         verdicts if one step is a whole section under the lock.",
        "A barging lock: while another thread holds it, a thread that wants it has no step. It \
         could only go on waiting.",
        "The buffer as it is in memory: a ring of cells with a head and a count. A separate ledger \
         records which items should be in it, and the laws compare the two.",
        "A search treats all items as equal. No step depends on which item it moves, so what can \
         happen to one item can happen to all. A run still shows each item by its name.",
        "Condition variables as in POSIX and Java: a woken thread has to take the lock again \
         before it continues. A signal wakes any of the waiting threads, or the one that has \
         waited longest.",
        "Time-outs, interrupts, closing, poison pills and threads that die; five answers to a full \
         queue; up to four stages.",
        "In a search, a time-out can come at any moment. Spurious wake-ups, closing and killed \
         threads come only as often as the tab Check allows.",
    ],
    not_modelled: &[
        "The order in which processors see each other's writes. A lock makes writes visible in \
         order, and the model relies on that.",
        "Starvation: a waiting thread may be passed over for ever. To prove that this cannot \
         happen, one has to assume fairness, and a search here does not.",
        "Processor cores: every thread can run at any time. The lab “Threads, races and \
         deadlock” has cores.",
        "How a lock is recovered when its holder has died. The tab For real shows it.",
    ],
    sources: &[
        Source {
            title: "E. W. Dijkstra, “Cooperating sequential processes” (EWD 123), 1965: the bounded \
                    buffer",
            url: "https://www.cs.utexas.edu/~EWD/transcriptions/EWD01xx/EWD123.html",
        },
        Source {
            title: "C. A. R. Hoare, “Monitors: An Operating System Structuring Concept”, CACM \
                    17(10), 1974",
            url: "https://doi.org/10.1145/355620.361161",
        },
        Source {
            title: "B. W. Lampson, D. D. Redell, “Experience with Processes and Monitors in Mesa”, \
                    CACM 23(2), 1980: why it is while",
            url: "https://doi.org/10.1145/358818.358824",
        },
        Source {
            title: "M. A. Kuppe, BlockingQueue, a TLA+ tutorial: the deadlock and its law",
            url: "https://github.com/lemmy/BlockingQueue",
        },
        Source {
            title: "Java's ArrayBlockingQueue: two conditions, a ring, a fair or a barging lock",
            url: "https://docs.oracle.com/en/java/javase/21/docs/api/java.base/java/util/concurrent/ArrayBlockingQueue.html",
        },
        Source {
            title: "J. D. C. Little, “A Proof for the Queuing Formula: L = λW”, Operations Research \
                    9(3), 1961",
            url: "https://doi.org/10.1287/opre.9.3.383",
        },
        Source {
            title: "L. Kleinrock, “Queueing Systems, Volume 1: Theory”, Wiley 1975",
            url: "https://archive.org/details/queueingsystems00klei",
        },
        Source {
            title: "P. Wolper, “Expressing interesting properties of programs in propositional \
                    temporal logic”, POPL 1986: data independence",
            url: "https://doi.org/10.1145/512644.512661",
        },
    ],
};
