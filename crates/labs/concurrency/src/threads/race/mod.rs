//! The lab's driver: one job, run in three ways side by side.
//!
//! It has no rules of its own. Each lane is a run of [`Threads`](super::Threads), simulated to its end when the job
//! starts. This model only reports when each lane ends. The fault is one more such run: see `count`.

mod count;
mod lane;
mod play;
mod properties;
#[cfg(feature = "view")]
mod view;

pub(super) use play::PLAY;

use super::model::{Load, What};
use super::setup::{Program, Setup};
use count::Count;
use kernel::{Class, Cx, Figure, Law, Machine, Model, Said, Search, Span, Time, Tone};
use lab_kit::measure::numbers::stopwatch;
use lab_kit::play::{ByHand, Driver};
use lane::{Lane, Runner};
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The values of the parameter `job`, after 0 for none.
const COMPUTES: i64 = 1;
const WAITS: i64 = 2;

/// The parameters.
#[derive(Clone, Debug)]
struct Race {
    setup: Setup,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct State {
    job: Option<Job>,
    /// The round at the counter, if it came after that job.
    count: ByHand<Count>,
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
    /// Lets two threads add to a shared counter.
    Count,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    /// A lane ends, by its index.
    End(u8),
    /// The round at the counter takes its next step.
    Step,
}

/// The fingerprints of links have the end of a lane as its index alone.
impl Hash for Event {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        match *self {
            Event::End(nth) => nth.hash(hasher),
            Event::Step => u8::MAX.hash(hasher),
        }
    }
}

#[derive(Clone, Debug)]
enum Fact {
    Began,
    Finished(Runner, Span),
    /// So many workers finished their parts, though one crashed.
    Failed(Runner, u8),
    /// A fact of the round at the counter.
    Counted(What),
}

impl State {
    fn is_idle(&self) -> bool {
        self.job.as_ref().is_none_or(|job| job.running == 0)
            && self.count.get().is_none_or(|count| count.is_over)
    }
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

    /// Takes the next step of the round at the counter, and schedules the one after it.
    fn step_count(&self, state: &mut State, cx: &mut Cx<'_, Race>) {
        let Some(count) = state.count.get_mut() else { return };
        count.steps += 1;
        let round = count::round(&self.setup, count.steps);
        for (_, what) in count::facts(&round).filter(|(step, _)| *step == count.steps) {
            cx.tell(Fact::Counted(what));
        }
        count.is_over = round.state().is_over();
        if let Some(due) = round.next_due().filter(|_| !count.is_over) {
            cx.after(due.since(round.now()), Event::Step);
        }
    }
}

impl Model for Race {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = <super::Threads as Model>::VERSION;
    const LAWS: &'static [Law<Race>] = properties::LAWS;
    const MESSAGES: bool = false;

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        (State::default(), Vec::new())
    }

    fn class(&self, _: &Event) -> Class {
        Class::Timer
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        if state.is_idle() {
            out.extend([Action::Run, Action::Crash]);
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        out.extend(state.is_idle().then_some(Action::Count));
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Race>) {
        if action == Action::Count {
            let nth = state.count.get().map_or(1, |count| count.nth + 1);
            state.count = ByHand::new(Count { nth, began: cx.now(), steps: 0, is_over: false });
            return self.step_count(state, cx);
        }
        let play = |crash| Runner::SHOWN.map(|runner| Lane::play(&self.setup, runner, crash));
        let mut lanes = play(None);
        if action == Action::Crash {
            // Every lane's first worker is still at work then.
            let ends = lanes.iter().filter_map(|lane| Some(lane.workers[0].last()?.0.as_micros()));
            lanes = play(ends.min().map(|us| Span::micros(us * 2 / 3)));
        }
        (0..).zip(&lanes).for_each(|(nth, lane)| cx.after(lane.took, Event::End(nth)));
        cx.tell(Fact::Began);
        let unlocked = Lane::play(&self.setup, Runner::FreeThreads, None).took;
        let job =
            Job { began: cx.now(), running: lanes.len() as u8, lanes: Rc::new(lanes), unlocked };
        *state = State { job: Some(job), count: ByHand::default() };
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Race>) {
        let Event::End(nth) = event else { return self.step_count(state, cx) };
        let Some(job) = &mut state.job else { return };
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
            Fact::Counted(what) => {
                let fact = super::model::Fact { what, load: Load::default() };
                count::model(&self.setup).say(&fact)
            }
        }
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        properties::figures(self, state)
    }

    fn name_event(&self, event: &Event) -> String {
        match *event {
            Event::End(nth) => {
                ["the end of the lane “", Runner::SHOWN[usize::from(nth)].name(), "”"].concat()
            }
            Event::Step => "the next step at the counter".to_owned(),
        }
    }

    fn name_action(&self, action: &Action) -> String {
        match action {
            Action::Run => "run the job",
            Action::Crash => "crash a worker during the job",
            Action::Count => "let two threads add to one counter",
        }
        .to_owned()
    }

    fn write_action(&self, action: &Action) -> String {
        match action {
            Action::Run => "run",
            Action::Crash => "crash",
            Action::Count => "count",
        }
        .to_owned()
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

    fn summary(&self, state: &State) -> String {
        play::of_state(self, state).map_or_else(
            || "Three lanes wait for a job: one thread, four threads under a GIL, and four processes.".to_owned(),
            |outcome| outcome.text,
        )
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        properties::warning(state.job.as_ref()?, law)
    }

    #[cfg(feature = "view")]
    fn stage(frame: &kernel::Frame<'_, Race>, scene: &lab_kit::view::Scene) -> yew::Html {
        view::picture(frame, scene)
    }
}
