//! The presets.

lab_kit::presets! { super::params::PARAMS;
    ["Threads, processes and races"]
    "counter-with-a-mutex", "Counter with a mutex", "seed=3",
        "Three threads on two cores add to one counter under a lock, a mutex. Press “Break it” to \
         switch off the lock: it no longer keeps other threads out. Watch an update get lost.";
    "job", "Threads against processes", "job=compute&cores=4&work=32&seed=3",
        "A global interpreter lock (GIL), as in Python, lets only one thread compute at a time. Which lane will \
         finish first?";
    "counter-without", "Counter without a lock", "sharing=plain&seed=3",
        "Thread t1 reads 0. Before t1 writes 1, t2 also reads 0. Both write 1. There were two \
         additions, but the counter is 1: an update is lost.";
    "works-on-my-machine", "One core hides the bug", "cores=1&sharing=plain&quantum=6&seed=3",
        "On this one core, each thread finishes its additions before the next one runs. So no \
         update is lost. On Check, “Check my run from Play” ignores the \
         quantum, and finds a lost update in seven \
         steps.";
    "compare-and-swap", "Compare and swap", "sharing=compare-and-swap&seed=3",
        "There is no lock. A thread stores its result only if the counter has not changed since it \
         was read. Otherwise it reads the counter again. One thread always succeeds.";
    "messages", "Messages", "run-as=processes&sharing=messages&seed=3",
        "Three processes share no memory. Each sends messages to the process that owns the \
         counter.";

    ["Speed"]
    "four-on-four-cores", "Four threads, four cores",
        "program=compute&threads=4&cores=4&quantum=4&seed=3",
        "Work that computes. A tenth of it is serial: one thread has to do it alone. Four threads \
         are about three times as fast as one, as Amdahl's law says.";
    "more-work-with-more-threads", "More work with more threads",
        "program=compute&threads=4&cores=4&quantum=4&scaled=on&seed=3",
        "Each of four threads does as much parallel work as a single one would. The serial part \
         stays the same and costs far less speed, as Gustafson's law says.";
    "interpreter-lock-computing", "Computing under a GIL",
        "program=compute&threads=4&cores=4&run-as=threads-with-gil&quantum=4&seed=3",
        "The same four threads under a global interpreter lock (GIL). One runs while three wait, \
         and the work takes as long as with one thread.";
    "interpreter-lock-waiting", "Waiting under a GIL",
        "program=wait&threads=4&cores=4&run-as=threads-with-gil&quantum=4&serial=0&seed=3",
        "A thread that waits for I/O releases the interpreter lock. So four threads wait at \
         the same time, and are about three and a half times as fast as one.";
    "a-process-each", "Four processes",
        "program=compute&threads=4&cores=4&run-as=processes&quantum=4&seed=3",
        "Here each thread is a process with its own interpreter. They compute in parallel again, \
         but cost more to start, and their results are copied.";

    ["Deadlock and starvation"]
    "two-locks-crossed", "Two locks, crossed",
        "program=two-locks&threads=2&cores=1&quantum=3&seed=3",
        "Thread t1 takes A, then B; t2 takes B, then A. That goes well until a thread is \
         interrupted between its two locks. Then each waits for the other: a deadlock.";
    "two-locks-ordered", "Two locks, in order",
        "program=two-locks&threads=2&locking=ordered&seed=3",
        "Both threads take A first, so the one that has A also gets B. On Check, \
         “Check my run from Play” proves that \
         they cannot deadlock.";
    "five-philosophers", "Five philosophers",
        "program=philosophers&threads=5&cores=1&quantum=4&seed=3",
        "Each philosopher takes the left fork, then the right one. At first some of them eat. Then \
         each holds a left fork and waits for the right one: a deadlock.";
    "philosophers-with-a-waiter", "Philosophers and a waiter",
        "program=philosophers&threads=5&cores=3&locking=waiter&seed=3",
        "The waiter lets in all philosophers but one. So one of them always gets a second fork, on \
         any number of cores.";
    "starvation", "Starvation",
        "program=philosophers&cores=1&locking=ordered&scheduler=priority&seed=3",
        "The scheduler prefers the thread with the smallest number. On one core t1 thinks and eats \
         for ever, and the others never eat. No property is violated: this is starvation.";

    ["Starting and stopping"]
    "started-and-joined", "Started and joined", "program=lifecycle&seed=3",
        "A main thread starts three workers and joins each, that is, it waits until the worker has \
         ended. Ask a worker to stop, or crash one.";
    "lost-join", "A join with a timeout", "program=lifecycle&mistake=lost-join&seed=3",
        "The main thread waits for a worker only for a short time. It does not check whether the \
         worker has ended, and continues while the worker is still running.";
    "detached", "Detached threads", "program=lifecycle&mistake=detached&seed=3",
        "The main thread does not wait for detached threads. When it ends, the process ends, and \
         the workers die in the middle of their work.";
    "work-after-cancel", "Work after a cancel", "program=lifecycle&mistake=late-work&seed=3",
        "Worker t2 is asked to stop. It agrees, but continues to work.",
        &[(6, 650_000, "cancel:2")];
}
