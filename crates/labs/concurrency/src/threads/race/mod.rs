//! The lab's driver: one job, run in three ways side by side.
//!
//! It has no rules of its own. Each lane is a run of [`Threads`](super::Threads), simulated to its end when the job
//! starts. This model only reports when each lane ends.

mod lane;
mod play;
mod properties;
#[cfg(feature = "view")]
mod view;

pub(super) use play::PLAY;

use super::setup::{Program, Setup};
use kernel::{Class, Cx, Figure, Law, Model, Said, Search, Span, Time, Tone};
use lab_kit::measure::numbers::stopwatch;
use lab_kit::play::Driver;
use lane::{Lane, Runner};
use std::rc::Rc;

/// The values of the parameter `job`, after 0 for none.
const COMPUTES: i64 = 1;
const WAITS: i64 = 2;

/// The parameters.
#[derive(Clone, Debug)]
struct Race {
    setup: Setup,
}

/// The latest job.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Job {
    began: Time,
    /// In the order of [`Runner::SHOWN`].
    lanes: Rc<[Lane; 3]>,
    /// How long threads without the lock take.
    unlocked: Span,
    /// How many lanes have not ended.
    running: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Action {
    Run,
    /// Runs the job, and crashes one worker of each lane.
    Crash,
}

/// A lane ends, by its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct End(u8);

#[derive(Clone, Debug)]
enum Fact {
    Began,
    Finished(Runner, Span),
    /// So many workers finished their parts, though one crashed.
    Failed(Runner, u8),
}

impl Job {
    /// A lane, once it has ended. Lanes of equal length end in their order.
    fn ended(&self, runner: Runner) -> Option<&Lane> {
        let (nth, lane) = self.lanes.iter().enumerate().find(|(_, lane)| lane.runner == runner)?;
        let later = self
            .lanes
            .iter()
            .enumerate()
            .filter(|(other, it)| (it.took, *other) > (lane.took, nth));
        (later.count() >= usize::from(self.running)).then_some(lane)
    }
}

impl Race {
    fn is_computing(&self) -> bool {
        self.setup.program == Program::Compute
    }
}

impl Model for Race {
    type State = Option<Job>;
    type Event = End;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = <super::Threads as Model>::VERSION;
    const LAWS: &'static [Law<Race>] = properties::LAWS;
    const MESSAGES: bool = false;

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (Option<Job>, Vec<(Span, End)>) {
        (None, Vec::new())
    }

    fn class(&self, _: &End) -> Class {
        Class::Timer
    }

    fn actions(&self, state: &Option<Job>, out: &mut Vec<Action>) {
        if state.as_ref().is_none_or(|job| job.running == 0) {
            out.extend([Action::Run, Action::Crash]);
        }
    }

    fn on_action(&self, state: &mut Option<Job>, action: Action, cx: &mut Cx<'_, Race>) {
        let play = |crash| Runner::SHOWN.map(|runner| Lane::play(&self.setup, runner, crash));
        let mut lanes = play(None);
        if action == Action::Crash {
            // Every lane's first worker is still at work then.
            let ends = lanes.iter().filter_map(|lane| Some(lane.workers[0].last()?.0.as_micros()));
            lanes = play(ends.min().map(|us| Span::micros(us * 2 / 3)));
        }
        (0..).zip(&lanes).for_each(|(nth, lane)| cx.after(lane.took, End(nth)));
        cx.tell(Fact::Began);
        let unlocked = Lane::play(&self.setup, Runner::FreeThreads, None).took;
        *state = Some(Job {
            began: cx.now(),
            running: lanes.len() as u8,
            lanes: Rc::new(lanes),
            unlocked,
        });
    }

    fn on_event(&self, state: &mut Option<Job>, End(nth): End, cx: &mut Cx<'_, Race>) {
        let Some(job) = state else { return };
        job.running -= 1;
        let lane = &job.lanes[usize::from(nth)];
        cx.tell(match lane.crash {
            None => Fact::Finished(lane.runner, lane.took),
            Some(_) => Fact::Failed(lane.runner, lane.finished),
        });
    }

    fn say(&self, fact: &Fact) -> Said {
        match *fact {
            Fact::Began => Said::plain("the job begins in all three lanes"),
            Fact::Finished(runner, took) => Said::mark(
                Tone::Ok,
                format!("{}: done after {}", runner.name(), stopwatch(took.as_secs_f64())),
            ),
            Fact::Failed(runner, finished) => {
                let text = format!(
                    "{}: a worker crashed, and {finished} of {} finished",
                    runner.name(),
                    runner.workers()
                );
                Said::mark(Tone::Lost, text)
            }
        }
    }

    fn figures(&self, state: &Option<Job>) -> Vec<Figure> {
        properties::figures(state.as_ref())
    }

    fn name_event(&self, End(nth): &End) -> String {
        ["the end of the lane “", Runner::SHOWN[usize::from(*nth)].name(), "”"].concat()
    }

    fn name_action(&self, action: &Action) -> String {
        match action {
            Action::Run => "run the job",
            Action::Crash => "crash a worker during the job",
        }
        .to_owned()
    }

    fn write_action(&self, action: &Action) -> String {
        if *action == Action::Run { "run" } else { "crash" }.to_owned()
    }
}

impl Driver for Race {
    fn build(params: &[i64]) -> Result<Race, String> {
        let program = if params.last() == Some(&WAITS) { Program::Wait } else { Program::Compute };
        let setup = Setup {
            program,
            serial_percent: 0,
            is_scaled: false,
            uneven_percent: 0,
            ..Setup::of(params)?
        };
        Ok(Race { setup })
    }

    fn summary(&self, state: &Option<Job>) -> String {
        play::of_job(self, state.as_ref()).map_or_else(
            || "Three lanes wait for a job: one thread, four threads under a GIL, and four processes.".to_owned(),
            |outcome| outcome.text,
        )
    }

    fn warning(&self, state: &Option<Job>, law: &str) -> Option<String> {
        properties::warning(state.as_ref()?, law)
    }

    #[cfg(feature = "view")]
    fn stage(frame: &kernel::Frame<'_, Race>, scene: &lab_kit::view::Scene) -> yew::Html {
        view::picture(frame, scene)
    }
}
