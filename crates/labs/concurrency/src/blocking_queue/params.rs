//! Every scalar parameter, once.

use super::setup::{Conditions, Ending, Grain, Guard, Lock, Notify, Order, WhenFull};
use kernel::{Param, Range, Span};

/// In the order of the link.
pub const PARAMS: &[Param] = Values::PARAMS;

kernel::params! {
    /// The values of the parameters, by their keys.
    pub struct Values {
        /// How many items fit into each buffer.
        major capacity: u16 = 3, Range::Log(1, 64), "capacity";
        /// How many threads put items into the queue.
        major producers: u8 = 2, Range::Linear(1, 8), "producers";
        /// How many threads take items out, for each stage.
        major consumers: u8 = 2, Range::Linear(1, 8), "consumers";
        /// How many condition variables threads wait on: one for all, or “not full” for producers
        /// and “not empty” for consumers.
        major conditions: Conditions = 1, Conditions::RANGE, "condition variables";
        /// How many waiting threads a signal wakes: one, or all.
        major notify: Notify = 0, Notify::RANGE, "notify";
        /// How a thread tests whether it has to wait. With “while” it tests again when it wakes,
        /// with “if” it continues without a test.
        minor guard: Guard = 0, Guard::RANGE, "test before a wait";
        /// What happens to a released lock: any thread that comes first takes it (barging), or it
        /// is handed over to a thread that waits for it.
        minor lock: Lock = 0, Lock::RANGE, "lock",
            labels: &["first to come (barging)", "handed over"];
        /// Which of several waiting threads is next: any of them, or the one that has waited
        /// longest.
        minor order: Order = 0, Order::RANGE, "next thread",
            labels: &["any waiting thread", "the longest waiting"];
        /// What a put does when there is no room. Without a bound there is always room, until
        /// memory is used up.
        minor when_full: WhenFull = 0, WhenFull::RANGE, "when the queue is full",
            labels: &["block", "reject", "drop the newest", "drop the oldest", "grow without a bound"];
        /// How long a put waits for room before it gives up; 0 means for ever.
        minor put_patience: Span = 0, Range::Linear(0, 5_000), "put timeout", "ms",
            zero: "no put timeout";
        /// How long a get waits for an item before it gives up; 0 means for ever.
        minor get_patience: Span = 0, Range::Linear(0, 5_000), "get timeout", "ms",
            zero: "no get timeout";
        /// How many buffers stand in a row. Each has its own consumers, which put their items into
        /// the next buffer.
        minor stages: u8 = 1, Range::Linear(1, 4), "stages";
        /// When items arrive: as fast as producers can make them, evenly, at random (a Poisson
        /// process), or in bursts of eight on average. By hand, you tell the threads when to put and get.
        minor arrivals: u8 = 2,
            Range::Choice(&["at-once", "constant", "exponential", "bursts", "by-hand"]), "arrivals",
            labels: &["at once", "constant", "exponential", "bursts", "by hand"];
        /// The mean time from one item to the next, over all producers together.
        minor arrival: Span = 700, Range::Log(1, 10_000), "time between arrivals", "ms";
        /// How long a consumer works on an item: no time at all, always the same time, or a random
        /// time.
        minor services: u8 = 2, Range::Choice(&["at-once", "constant", "exponential"]),
            "service times", labels: &["no time", "constant", "exponential"];
        /// The mean time that a consumer works on an item.
        minor service: Span = 1_000, Range::Log(1, 10_000), "mean service time", "ms";
        /// How many times as long the consumers of the last stage work on an item.
        minor slowness: u8 = 1, Range::Linear(1, 8), "slowness of the last stage";
        /// How long one line of code takes. Set it to 0 where only arrivals and service times
        /// matter.
        minor step: Span = 100, Range::Linear(0, 500), "time per line of code", "ms";
        /// What one step of a thread is: a line of code, or a whole critical section. The
        /// verdicts are the same, and the counterexamples are shorter with sections.
        minor grain: Grain = 0, Grain::RANGE, "size of a step",
            labels: &["one line of code", "one critical section"];
        /// How many items each producer puts; 0 means without end.
        minor items: u16 = 0, Range::Linear(0, 200), "items per producer",
            zero: "items without end";
        /// What the last producer does after the last item: it leaves, closes the queue, or puts a
        /// poison pill, which tells consumers to stop.
        minor ending: Ending = 1, Ending::RANGE, "the last producer",
            labels: &["just leaves", "closes the queue", "puts a poison pill"];
        /// For a queue without a bound: how many items use up the memory, so that the process dies.
        minor memory: u16 = 60, Range::Log(10, 10_000), "memory";
    }
}
