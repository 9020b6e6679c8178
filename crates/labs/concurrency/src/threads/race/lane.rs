//! One lane of the job: a round of the lab's own model, and what each worker did when.

use crate::threads::Threads;
use crate::threads::model::Action;
use crate::threads::program::Id;
use crate::threads::setup::{RunAs, Setup};
use crate::threads::state::{Lifecycle, State};
use kernel::{Machine, Model, RecordedInput, Span, Time, UserAction};
use lab_kit::play::driver;

/// The threads or processes that run the job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Runner {
    OneThread,
    LockedThreads,
    Processes,
    FreeThreads,
}

impl Runner {
    /// Those that have a lane in the picture.
    pub const SHOWN: [Runner; 3] = [Runner::OneThread, Runner::LockedThreads, Runner::Processes];

    pub fn name(self) -> &'static str {
        ["One thread", "Four threads under a GIL", "Four processes", "Four threads"][self as usize]
    }

    pub fn workers(self) -> u8 {
        if self == Runner::OneThread { 1 } else { 4 }
    }

    fn run_as(self) -> RunAs {
        match self {
            Runner::OneThread | Runner::FreeThreads => RunAs::Threads,
            Runner::LockedThreads => RunAs::InterpreterLock,
            Runner::Processes => RunAs::Processes,
        }
    }
}

/// What a worker does between its start and its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Activity {
    Computes,
    /// It waits for the lock, or for a core.
    Ready,
    WaitsForIo,
    Dead,
}

/// A round, with its instants counted from the start of the job.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Lane {
    pub runner: Runner,
    /// For each worker, the times at which its activity changed. `None` marks its end.
    pub workers: Vec<Vec<(Span, Option<Activity>)>>,
    pub took: Span,
    /// When the first worker crashed.
    pub crash: Option<Span>,
    /// How many workers finished their parts.
    pub finished: u8,
}

/// The main thread has the number 0.
const FIRST_WORKER: Id = 1;

impl Lane {
    /// Plays a round. Its first worker crashes at `crash`, or as soon after that as it has started.
    pub fn play(setup: &Setup, runner: Runner, mut crash: Option<Span>) -> Lane {
        let model = Threads::new(Setup {
            threads: runner.workers(),
            run_as: runner.run_as(),
            ..setup.clone()
        });
        let user_action = UserAction::Say(model.write_action(&Action::Crash(FIRST_WORKER)).into());
        let workers = vec![Vec::new(); runner.workers().into()];
        let mut lane = Lane { runner, workers, took: Span::ZERO, crash: None, finished: 0 };
        let mut world = driver::world(model, 1);
        while world.step() == 0 || !world.state().is_over() {
            let at = crash.map(|after| world.now().max(Time::ZERO + after));
            let due = at.filter(|at| world.next_due().is_some_and(|due| *at <= due));
            let input = due.map(|at| RecordedInput {
                step: world.step() + 1,
                at,
                user_action: user_action.clone(),
                picks: Vec::new(),
            });
            if input.is_some_and(|input| world.apply(&input, None).is_ok()) {
                (crash, lane.crash) = (None, Some(world.now().since(Time::ZERO)));
            } else {
                world.advance(Time::END, 1, None);
            }
            lane.record(world.now().since(Time::ZERO), world.state());
        }
        lane
    }

    /// The most workers that compute at the same time.
    pub fn most_computing(&self) -> usize {
        let computes = |changes: &[(Span, Option<Activity>)], at: Span| {
            let past = changes.partition_point(|(from, _)| *from <= at);
            matches!(changes[..past].last(), Some((_, Some(Activity::Computes))))
        };
        let computing = |at| self.workers.iter().filter(|changes| computes(changes, at)).count();
        self.workers.iter().flatten().map(|(at, _)| computing(*at)).max().unwrap_or(0)
    }

    fn record(&mut self, now: Span, state: &State) {
        (self.took, self.finished) = (now, 0);
        for (id, changes) in (FIRST_WORKER..).zip(&mut self.workers) {
            let activity = match state.thread(id).life {
                Lifecycle::Alive if state.room.queue.contains(&id) => Some(Activity::Ready),
                Lifecycle::Alive => Some(Activity::Computes),
                Lifecycle::Waiting => Some(Activity::WaitsForIo),
                Lifecycle::Crashed | Lifecycle::Abandoned => Some(Activity::Dead),
                Lifecycle::Unborn | Lifecycle::Ended => None,
            };
            self.finished += u8::from(state.thread(id).life == Lifecycle::Ended);
            if changes.last().and_then(|(_, last)| *last) != activity {
                changes.push((now, activity));
            }
        }
    }
}
