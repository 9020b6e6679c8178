//! The steps of the build, as the terminal shows them and as the page reads them.

use std::io::{IsTerminal, Write, stdout};
use std::net::SocketAddr;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, SystemTime};
use std::{env, fs, thread};

use anyhow::{Context, Result};

use super::served::Served;
use crate::run;

/// A line for each step: its key, its state, and its words. `steps.js` reads it.
const FILE: &str = "steps.txt";

/// Within this time an open tab has read that file again.
pub const TOLD: Duration = Duration::from_secs(3);

/// Tells the second process when the command began, in seconds since 1970.
const START: &str = "FAULTLINE_BUILD_START";

const PLANNED: &str = "planned";
const RUNNING: &str = "running";
const READY: &str = "ready";
const FAILED: &str = "failed";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    FirstLabs,
    Companion,
    AllLabs,
    Optimised,
}

impl Step {
    const ALL: [Step; 4] = [Step::FirstLabs, Step::Companion, Step::AllLabs, Step::Optimised];

    pub fn key(self) -> &'static str {
        ["first-labs", "companion", "all-labs", "optimised"][self as usize]
    }

    fn words(self) -> &'static str {
        ["the first labs", "the real chat and proxy", "all labs", "the optimised page"]
            [self as usize]
    }

    fn details(self) -> &'static str {
        match self {
            Step::FirstLabs => {
                "hash ring, Snowflake, two-phase commit, queue, threads, WebSockets, chat, CDN, blog"
            }
            Step::Companion => "the real chat and CDN",
            Step::AllLabs => "with the board, the interview and On call",
            Step::Optimised => "faster searches and measurements; npm installs its tools",
        }
    }
}

/// The plan, with the state of each step.
pub struct Steps {
    states: Vec<(Step, String)>,
    served: Served,
    address: SocketAddr,
    start: u64,
}

impl Steps {
    /// Announces these steps.
    pub fn plan(served: &Served, address: SocketAddr, plan: &[Step]) -> Result<Self> {
        println!("\nEach step takes minutes the first time, and you can play after step 1:");
        for (number, step) in (1..).zip(plan) {
            println!("  {number}. {} ({})", step.words(), step.details());
        }
        println!();
        let states = plan.iter().map(|step| (*step, PLANNED.to_owned())).collect();
        Ok(Self { states, served: served.clone(), address, start: now() })
    }

    /// Goes on where the first process has left off.
    pub fn resume(served: &Served, address: SocketAddr) -> Result<Self> {
        let state = |line: &str| {
            let mut words = line.split(' ');
            let key = words.next()?;
            Some((Step::ALL.into_iter().find(|step| step.key() == key)?, words.next()?.to_owned()))
        };
        let states =
            fs::read_to_string(served.folder.join(FILE))?.lines().map(state).collect::<Option<_>>();
        let states = states.with_context(|| format!("{FILE} has an unknown format"))?;
        Ok(Self { states, served: served.clone(), address, start: env::var(START)?.parse()? })
    }

    pub fn start_as_variable(&self) -> (&'static str, String) {
        (START, self.start.to_string())
    }

    pub fn next_planned(&self) -> Option<Step> {
        self.states.iter().find(|(_, state)| state == PLANNED).map(|(step, _)| *step)
    }

    /// Takes a step, and returns whether it has succeeded.
    pub fn take(&mut self, step: Step, work: impl FnOnce() -> Result<()>) -> Result<bool> {
        let has_succeeded = self.begin(step, work)?;
        if has_succeeded {
            self.end(step)?;
        }
        Ok(has_succeeded)
    }

    /// The same, but the step is not ready before [`Self::end`].
    pub fn begin(&mut self, step: Step, work: impl FnOnce() -> Result<()>) -> Result<bool> {
        self.set(step, RUNNING)?;
        println!("{} Compiling {} …", self.number(step), step.words());
        let Err(why) = with_clock(self.start, || run::quietly(work)) else { return Ok(true) };
        eprintln!("{} FAILED to build {}: {why:#}", self.number(step), step.words());
        self.set(step, FAILED)?;
        Ok(false)
    }

    pub fn end(&mut self, step: Step) -> Result<()> {
        self.set(step, READY)?;
        let (number, seconds) = (self.number(step), now().saturating_sub(self.start));
        println!("{number} Ready after {seconds} s: {}, at http://{}/", step.words(), self.address);
        Ok(())
    }

    fn number(&self, step: Step) -> String {
        let before = self.states.iter().take_while(|(other, _)| *other != step).count();
        format!("[{}/{}]", before + 1, self.states.len())
    }

    fn set(&mut self, step: Step, state: &str) -> Result<()> {
        self.states
            .iter_mut()
            .filter(|(other, _)| *other == step)
            .for_each(|it| it.1 = state.to_owned());
        let line =
            |(step, state): &(Step, String)| format!("{} {state} {}\n", step.key(), step.words());
        self.served.put(FILE, String::from_iter(self.states.iter().map(line)))
    }
}

fn now() -> u64 {
    SystemTime::UNIX_EPOCH.elapsed().unwrap_or_default().as_secs()
}

/// Does work while a terminal counts the seconds in one line, which the next line overwrites.
fn with_clock<T>(start: u64, work: impl FnOnce() -> T) -> T {
    thread::scope(|scope| {
        let (_working, ended) = mpsc::channel::<()>();
        scope.spawn(move || {
            while stdout().is_terminal()
                && ended.recv_timeout(Duration::from_secs(1)) == Err(RecvTimeoutError::Timeout)
            {
                // The terminal may be gone.
                let _ = write!(stdout(), "      {} s\r", now().saturating_sub(start))
                    .and_then(|()| stdout().flush());
            }
        });
        work()
    })
}
