//! A burst in a run by hand: the producers put faster than the consumers get.
//!
//! It is a fixed list of turns. Each turn begins when all threads rest, so its result does not depend on timing.

use kernel::Cx;
use lab_kit::play::ByHand;

use super::model::{Loss, What};
use super::setup::{BlockingQueue, Thread};
use super::state::{Activity, State, Task};

/// After so many turns of the producers, each consumer gets one item.
pub const PUTS_PER_GET: u8 = 4;
/// Fifteen turns of the producers, and three of the consumers.
const TURNS: u8 = 18;

/// The latest burst.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Burst {
    /// How many turns have begun.
    turn: u8,
    /// The threads whose latest request came from a burst, as bits.
    senders: u64,
    /// Whether the user has done something since its last turn.
    pub is_past: bool,
    /// Items that were in the queue when it began.
    pub before: u32,
    /// Items that went into the first buffer.
    pub put: u32,
    /// Items that the last consumers have finished.
    pub got: u32,
    /// Items that were thrown away without an error.
    pub dropped: u32,
    /// Puts that returned an error.
    pub failed: u32,
    /// Whether a producer had to wait for room.
    pub has_waited: bool,
}

impl Burst {
    /// Whether it has sent the latest request of a thread.
    pub fn has_sent(&self, thread: Thread) -> bool {
        self.senders >> thread & 1 == 1
    }

    /// Notes whether a thread's new request is the burst's or the user's.
    pub(super) fn set_sender(&mut self, thread: Thread, is_of_burst: bool) {
        self.senders = self.senders & !(1 << thread) | u64::from(is_of_burst) << thread;
    }

    /// Notes a user action.
    pub(super) fn note_action(&mut self) {
        self.is_past = self.turn == TURNS;
    }

    /// Counts a fact.
    pub(super) fn note(&mut self, model: &BlockingQueue, what: &What) {
        match *what {
            What::Put(_, 0, _) => self.put += 1,
            What::Finished(..) => self.got += 1,
            What::Lost(_, _, Loss::Newest | Loss::Oldest) => self.dropped += 1,
            What::Lost(..) => self.failed += 1,
            What::Slept(thread) => self.has_waited |= thread < model.producers,
            _ => {}
        }
    }
}

impl BlockingQueue {
    /// Whether a burst can begin: the queue is open, no thread is killed, and no other burst is under way.
    pub(super) fn can_burst(&self, state: &State) -> bool {
        let first = &state.buffers[0];
        self.is_by_hand()
            && !(state.is_dead || state.is_doomed || first.is_closed)
            && first.ring.pill.is_none()
            && state.all(Activity::Killed).next().is_none()
            && state.burst.get().is_none_or(|burst| burst.turn == TURNS)
    }

    /// Begins a burst. A put of the burst before it may still be blocked.
    pub(super) fn begin_burst(&self, state: &mut State) {
        let senders = state.burst.get().map_or(0, |burst| burst.senders);
        state.burst =
            ByHand::new(Burst { senders, before: self.levels(state).depth, ..Burst::default() });
    }

    /// Takes turns of the burst until a thread has something to do. A blocked producer misses its turn.
    pub(super) fn continue_burst(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        while let Some(turn) = state.burst.get().map(|burst| burst.turn)
            && turn < TURNS
            && is_resting(state)
        {
            let (task, at, count) = if turn % (PUTS_PER_GET + 1) == PUTS_PER_GET {
                let last = self.last_stage();
                (Task::Get, last, state.buffers[usize::from(last)].ring.count)
            } else {
                (Task::Put, 0, 1)
            };
            for _ in 0..count {
                let Some(thread) = self.start_user_task(state, task, at, cx) else { break };
                state.burst.get_mut().into_iter().for_each(|burst| burst.set_sender(thread, true));
            }
            state.burst.get_mut().into_iter().for_each(|burst| burst.turn += 1);
        }
    }
}

fn is_resting(state: &State) -> bool {
    let rests = |doing| matches!(doing, Activity::Gone | Activity::Sleep | Activity::Killed);
    !state.is_dead && state.threads.iter().all(|worker| rests(worker.doing))
}
