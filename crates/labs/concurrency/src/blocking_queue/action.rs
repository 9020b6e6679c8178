//! User actions, and their compact text form in links.

use std::fmt;

use kernel::{Budget, Cx};

use super::model::{CLOSINGS, Event, HANDS, KILLS, PILLS, SPURIOUS, WakeReason, What};
use super::setup::{BlockingQueue, Role, Thread};
use super::state::{Activity, State, Task};
use super::words::thread_name;

/// A user action. The text forms are `close`, `pill`, `put`, `get`, `kill-holder`,
/// `wake:3`, `interrupt:3`, `kill:3` and `burst`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    /// Closes the first queue.
    Close,
    /// Puts a poison pill into the first queue.
    Pill,
    /// Puts an item.
    Put,
    /// Gets an item from the last queue.
    Get,
    /// Kills the thread that holds a lock, or else the next one that takes a lock.
    KillHolder,
    /// Wakes a thread without a signal: a spurious wake-up.
    Wake(Thread),
    /// Wakes a thread, which then does not wait again.
    Interrupt(Thread),
    /// Kills a thread.
    Kill(Thread),
    /// Sends a burst of puts, and far fewer gets.
    Burst,
}

impl Action {
    pub(super) fn price(self) -> Budget {
        match self {
            Action::Close => CLOSINGS,
            Action::Pill => PILLS,
            Action::Put | Action::Get | Action::Interrupt(_) | Action::Burst => HANDS,
            Action::Wake(_) => SPURIOUS,
            Action::KillHolder | Action::Kill(_) => KILLS,
        }
    }
}

/// The compact text form.
impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Action::Close => f.write_str("close"),
            Action::Pill => f.write_str("pill"),
            Action::Put => f.write_str("put"),
            Action::Get => f.write_str("get"),
            Action::KillHolder => f.write_str("kill-holder"),
            Action::Wake(thread) => write!(f, "wake:{thread}"),
            Action::Interrupt(thread) => write!(f, "interrupt:{thread}"),
            Action::Kill(thread) => write!(f, "kill:{thread}"),
            Action::Burst => f.write_str("burst"),
        }
    }
}

/// What the button says.
pub(super) fn name(model: &BlockingQueue, action: Action) -> String {
    match action {
        Action::Close => "close the queue".into(),
        Action::Pill => "put a poison pill".into(),
        Action::Put => "put an item".into(),
        Action::Get => "get an item".into(),
        Action::KillHolder => "kill the lock's holder".into(),
        Action::Wake(thread) => format!("wake {} for no reason", thread_name(model, thread)),
        Action::Interrupt(thread) => format!("interrupt {}", thread_name(model, thread)),
        Action::Kill(thread) => format!("kill {}", thread_name(model, thread)),
        Action::Burst => "send a burst to a slow consumer".into(),
    }
}

impl BlockingQueue {
    pub(super) fn menu(&self, state: &State, out: &mut Vec<Action>) {
        if state.is_dead {
            return;
        }
        let first = &state.buffers[0];
        if state.thread(self.hand()).doing == Activity::Gone {
            let is_ended = first.is_closed || first.ring.pill.is_some();
            out.extend((!is_ended).then_some(Action::Close));
            out.extend((!is_ended).then_some(Action::Pill));
        }
        out.extend(self.idle_thread(state, Task::Put).map(|_| Action::Put));
        out.extend(self.idle_thread(state, Task::Get).map(|_| Action::Get));
        let is_alive = |thread: &Thread| {
            !matches!(state.thread(*thread).doing, Activity::Gone | Activity::Killed)
        };
        let has_threads = self.is_by_hand() || (0..self.threads()).any(|thread| is_alive(&thread));
        if !state.is_doomed && has_threads {
            out.push(Action::KillHolder);
        }
        for thread in state.all(Activity::Sleep) {
            out.extend([Action::Wake(thread), Action::Interrupt(thread)]);
        }
        out.extend((0..self.hand()).filter(is_alive).map(Action::Kill));
    }

    pub(super) fn act(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        if let Some(burst) = state.burst.get_mut() {
            burst.note_action();
        }
        match action {
            Action::Close => _ = self.start_user_task(state, Task::Close, 0, cx),
            Action::Pill => _ = self.start_user_task(state, Task::Pill, 0, cx),
            Action::Put => _ = self.start_user_task(state, Task::Put, 0, cx),
            Action::Get => _ = self.start_user_task(state, Task::Get, self.last_stage(), cx),
            Action::KillHolder => {
                let holders = state.buffers.iter().filter_map(|buffer| buffer.holder);
                let living = |thread: &Thread| state.thread(*thread).doing != Activity::Killed;
                match holders.clone().find(living) {
                    Some(holder) => self.kill(state, holder, cx),
                    None => state.is_doomed = true,
                }
            }
            Action::Wake(thread) => self.wake(state, thread, WakeReason::Spurious, cx),
            Action::Interrupt(thread) => self.wake(state, thread, WakeReason::Interrupted, cx),
            Action::Kill(thread) => self.kill(state, thread, cx),
            Action::Burst => self.begin_burst(state),
        }
    }

    /// The idle thread that would run the user's task now. In manual mode the producers and consumers put and get, so
    /// that a get can follow a blocked put.
    pub(super) fn idle_thread(&self, state: &State, task: Task) -> Option<Thread> {
        let role = match task {
            Task::Put if self.is_by_hand() => Role::Producer,
            Task::Get if self.is_by_hand() => Role::Consumer(self.last_stage()),
            _ => Role::Hand,
        };
        state.all(Activity::Gone).find(|thread| self.role(*thread) == role)
    }

    /// Starts the user's task on an idle thread, which requests the lock like any other thread. Returns that thread.
    pub(super) fn start_user_task(
        &self,
        state: &mut State,
        task: Task,
        at: u8,
        cx: &mut Cx<'_, Self>,
    ) -> Option<Thread> {
        let thread = self.idle_thread(state, task)?;
        if let Some(burst) = state.burst.get_mut() {
            burst.set_sender(thread, false);
        }
        let worker = state.thread_mut(thread);
        worker.task = task;
        worker.at = at;
        if task == Task::Put {
            self.offer(state, thread, cx);
        } else {
            self.request_lock(state, thread, cx);
        }
        Some(thread)
    }

    /// A thread ends at once, wherever it is. A lock that it holds is never released.
    fn kill(&self, state: &mut State, thread: Thread, cx: &mut Cx<'_, Self>) {
        cx.cancel_where(|event| match event {
            Event::Step(of) | Event::Ready(of) | Event::TimeOut(of) => *of == thread,
        });
        let holds = state.holds(thread);
        let worker = state.thread_mut(thread);
        worker.doing = Activity::Killed;
        worker.hands.0 = None;
        let buffer = state.buffer_of_mut(thread);
        for queue in [&mut buffer.entry, &mut buffer.not_full, &mut buffer.not_empty] {
            queue.retain(|other| *other != thread);
        }
        self.tell(state, What::Killed(thread, holds), cx);
    }
}
