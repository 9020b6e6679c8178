//! The state at one step, without the scheduled events.

use std::rc::Rc;

use kernel::Aside;
use lab_kit::play::ByHand;

use super::burst::Burst;
use super::record::Record;
use super::ring::{Item, Ring};
use super::setup::{BlockingQueue, Pace, Role, Thread};

/// The threads and what they share.
///
/// Invariants, unless a mistake is switched on (Lampson and Redell, “Experience with Processes and Monitors in Mesa”,
/// 1980, sections 3 and 4):
///
/// - Only the thread that holds a buffer's lock changes that buffer.
/// - A bounded buffer never holds more items than its capacity, and each item is taken at most once.
/// - A signal is only a hint. A thread that wakes takes the lock again, and tests its condition again.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// By number.
    pub threads: Vec<Worker>,
    /// By stage.
    pub buffers: Vec<Buffer>,
    /// The memory is used up: the process is gone, and all its threads with it.
    pub is_dead: bool,
    /// The next thread that takes a lock dies while it holds it.
    pub is_doomed: bool,
    /// The latest burst of a run by hand.
    pub burst: ByHand<Burst>,
    /// The totals of the run, for figures and pictures.
    pub record: Aside<Rc<Record>>,
}

/// A thread.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Worker {
    /// Where it is in its code.
    pub doing: Activity,
    /// Which code it runs.
    pub task: Task,
    /// The buffer that it uses.
    pub at: u8,
    /// It has waited in this put or get behind an `if`, and does not test again.
    pub has_slept: bool,
    /// Its timeout has fired, or it was interrupted: it does not wait again.
    pub gave_up: bool,
    /// It ends once it has released the lock.
    pub is_leaving: bool,
    /// Items that it has still to make; zero also where they are endless.
    pub left: u16,
    /// The item that it has.
    pub hands: Aside<Option<Item>>,
    /// How many items it has made.
    pub made: Aside<u32>,
}

/// Which code a thread runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Task {
    /// Puts an item.
    Put,
    /// Gets an item.
    Get,
    /// Closes the queue.
    Close,
    /// Puts a poison pill.
    Pill,
}

impl Task {
    /// Whether it waits for room rather than for an item.
    #[must_use]
    pub fn puts(self) -> bool {
        matches!(self, Task::Put | Task::Pill)
    }
}

/// Where a thread is in its code.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Activity {
    /// Outside: a producer makes an item, a consumer works on one.
    Away,
    /// It wants the lock. With a barging lock, its step is scheduled only while the lock is free.
    Enter,
    /// In the queue of the lock, until it is handed over.
    Queue,
    /// It has the lock: is there room, is there an item?
    Test,
    /// It has the lock and found none: wait, which releases the lock.
    Wait,
    /// In the wait set, until it gets a signal.
    Sleep,
    /// It has the lock: move an item, or set the flag of the closed queue.
    Move,
    /// It has the lock: signal the waiting threads.
    Notify,
    /// It has the lock: release it.
    Unlock,
    /// It has ended, or waits for the user to tell it what to do.
    Gone,
    /// It was killed.
    Killed,
}

/// A buffer with its lock and the threads that wait for it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Buffer {
    /// The items.
    pub ring: Ring,
    /// No more items can be put, and a consumer that finds it empty ends.
    pub is_closed: bool,
    /// The thread that has the lock.
    pub holder: Option<Thread>,
    /// Threads in the queue of the lock.
    pub entry: Vec<Thread>,
    /// Threads that wait for room. With one condition all waiters are here.
    pub not_full: Vec<Thread>,
    /// Threads that wait for an item.
    pub not_empty: Vec<Thread>,
}

impl State {
    /// The first state: no thread has done anything.
    pub(super) fn new(model: &BlockingQueue) -> State {
        let buffer = Buffer {
            ring: Ring::new(model.capacity),
            is_closed: false,
            holder: None,
            entry: Vec::new(),
            not_full: Vec::new(),
            not_empty: Vec::new(),
        };
        // A producer that needs no time to make an item has one from the start.
        let starts_full = model.arrivals == Pace::AtOnce;
        let offered = if starts_full { u64::from(model.producers) } else { 0 };
        State {
            threads: (0..model.threads()).map(|thread| Worker::new(model, thread)).collect(),
            buffers: vec![buffer; usize::from(model.stages)],
            is_dead: false,
            is_doomed: false,
            burst: ByHand::default(),
            record: Aside(Rc::new(Record::new(offered))),
        }
    }

    /// A thread.
    #[must_use]
    pub fn thread(&self, thread: Thread) -> &Worker {
        &self.threads[usize::from(thread)]
    }

    pub(super) fn thread_mut(&mut self, thread: Thread) -> &mut Worker {
        &mut self.threads[usize::from(thread)]
    }

    /// The buffer that a thread uses.
    #[must_use]
    pub fn buffer_of(&self, thread: Thread) -> &Buffer {
        &self.buffers[usize::from(self.thread(thread).at)]
    }

    pub(super) fn buffer_of_mut(&mut self, thread: Thread) -> &mut Buffer {
        let at = self.thread(thread).at;
        &mut self.buffers[usize::from(at)]
    }

    /// The threads that are doing this, by rising number.
    pub fn all(&self, doing: Activity) -> impl Iterator<Item = Thread> + '_ {
        let threads = self.threads.iter().zip(0..);
        threads.filter(move |(worker, _)| worker.doing == doing).map(|(_, thread)| thread)
    }

    /// Whether a thread has the lock of its buffer.
    #[must_use]
    pub fn holds(&self, thread: Thread) -> bool {
        self.buffer_of(thread).holder == Some(thread)
    }
}

impl Worker {
    fn new(model: &BlockingQueue, thread: Thread) -> Worker {
        let worker = |doing, task, at| Worker {
            doing,
            task,
            at,
            has_slept: false,
            gave_up: false,
            is_leaving: false,
            left: 0,
            hands: Aside(None),
            made: Aside(0),
        };
        match model.role(thread) {
            Role::Producer if model.is_user_driven(thread) => worker(Activity::Gone, Task::Put, 0),
            Role::Consumer(stage) if model.is_user_driven(thread) => {
                worker(Activity::Gone, Task::Get, stage)
            }
            Role::Producer if model.arrivals == Pace::AtOnce => Worker {
                left: model.items.saturating_sub(1),
                hands: Aside(Some(Item::new(thread, 1))),
                made: Aside(1),
                ..worker(Activity::Enter, Task::Put, 0)
            },
            Role::Producer => Worker { left: model.items, ..worker(Activity::Away, Task::Put, 0) },
            Role::Consumer(stage) => worker(Activity::Enter, Task::Get, stage),
            Role::Hand => worker(Activity::Gone, Task::Put, 0),
        }
    }
}
