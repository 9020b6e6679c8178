//! Every scalar parameter, once.

use kernel::{Param, Range, Span};

/// In the order of the link.
pub const PARAMS: &[Param] = Values::PARAMS;

kernel::params! {
    /// The values of the parameters, by their keys.
    pub struct Values {
        /// What the threads do: add to a shared counter, compute, wait for I/O, do both in
        /// turn, take two locks each, eat as philosophers who share forks, or get started, joined
        /// and cancelled.
        major program: u8 = 0,
            Range::Choice(&[
                "counter", "compute", "wait", "mixed", "two-locks", "philosophers", "lifecycle",
            ]), "program",
            labels: &["shared counter", "compute", "wait for I/O", "compute and wait", "two locks", "philosophers",
                "life cycle"];
        /// How many threads there are, not counting the main thread or the owner of the counter.
        major threads: u8 = 3, Range::Linear(1, 8), "threads";
        /// How many threads can run at the same instant.
        major cores: u8 = 2, Range::Linear(1, 8), "cores";
        /// Threads of one process, threads under a global interpreter lock (GIL), which lets one
        /// run at a time, or one process each.
        major run_as: u8 = 0, Range::Choice(&["threads", "threads-with-gil", "processes"]),
            "run as", labels: &["threads", "threads with a GIL", "processes"];
        /// How threads add to the counter: under a mutex, without protection (load, add, store), by
        /// compare-and-swap, or by messages to the thread that owns it.
        major sharing: u8 = 0, Range::Choice(&["mutex", "plain", "compare-and-swap", "messages"]),
            "sharing", labels: &["mutex", "no protection", "compare-and-swap", "messages"];
        /// How a thread takes two locks: in an order of its own, in the same order as all others,
        /// with a try-lock that releases the first lock again, or after a waiter let it in.
        minor locking: u8 = 0, Range::Choice(&["crossed", "ordered", "try-lock", "waiter"]),
            "two locks",
            labels: &["in any order", "in one fixed order", "with a try-lock", "ask a waiter first"];
        /// What is wrong in a life cycle: a join that does not wait long enough, detached threads
        /// that die with the main thread, or work after a thread agreed to stop.
        minor mistake: u8 = 0, Range::Choice(&["none", "lost-join", "detached", "late-work"]),
            "mistake",
            labels: &["none", "join returns too early", "threads are detached", "work after a stop"];
        /// Which thread gets a free core: the one that has waited longest, or the one with the
        /// highest priority, which has the smallest number.
        minor scheduler: u8 = 0, Range::Choice(&["round-robin", "priority"]), "scheduler",
            labels: &["round robin", "priority"];
        /// After so many steps a thread gives its core to another thread that is ready.
        minor quantum: u8 = 2, Range::Linear(1, 20), "quantum", "steps";
        /// How long a core needs to switch to another thread; a switch to another process takes
        /// twice as long.
        minor switch: Span = 10, Range::Linear(0, 400), "context switch cost", "ms";
        /// How long it takes to start a thread; a process takes ten times as long.
        minor start: Span = 10, Range::Linear(0, 400), "cost of a start", "ms";
        /// How long it takes to copy a message, or a result into the memory of another process.
        minor copy: Span = 100, Range::Linear(0, 2_000), "cost of a copy", "ms";
        /// How long a thread waits for a disk or a server (I/O). It needs no core meanwhile.
        minor io: Span = 800, Range::Linear(10, 4_000), "I/O latency", "ms";
        /// How much of the work one thread has to do alone, before the others can start.
        minor serial: u8 = 10, Range::Linear(0, 100), "serial part", "%";
        /// How many tasks a round has. If the work grows with the threads: how many a single thread
        /// has.
        minor work: u8 = 40, Range::Linear(4, 240), "work", "tasks";
        /// Whether each thread does as much parallel work as a single one would. That is
        /// Gustafson's question; Amdahl's is about a fixed amount of work.
        minor scaled: bool = 0, Range::Switch, "work grows with threads";
        /// How far the length of a step may be from the mean, in per cent of the mean.
        minor uneven: u8 = 20, Range::Linear(0, 90), "variation of steps", "%";
        /// How many times each thread adds one to the counter in a round.
        minor additions: u8 = 2, Range::Linear(1, 12), "additions", "per thread";
        /// Runs one job side by side in one thread, in four threads under a GIL, and in four
        /// processes, in place of the program. The job computes, or waits for I/O.
        hidden job: u8 = 0, Range::Choice(&["none", "compute", "wait"]), "job in three lanes";
    }
}
