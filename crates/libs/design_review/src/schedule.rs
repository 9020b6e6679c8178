//! Trials as futures, so that a search for a fix reads like a loop while its runs go to many cores.
//!
//! There are no wakers. After each observation the review polls everything, and the trials that still wait
//! enter a list in that order. So what is awaited first runs first, and a dropped future costs nothing more.

use crate::trial::{EarlyStop, Method, Observation, Trial};
use design::Design;
use std::cell::RefCell;
use std::future::poll_fn;
use std::pin::Pin;
use std::rc::Rc;
use std::task::Poll;

pub type Task<'a, T> = Pin<Box<dyn Future<Output = T> + 'a>>;

/// A handle on all trials of a review.
#[derive(Clone, Default)]
pub struct Trials {
    ledger: Rc<RefCell<Ledger>>,
    /// The id of the finding for which this handle asks.
    owner: Rc<str>,
}

#[derive(Default)]
struct Ledger {
    entries: Vec<Entry>,
    wanted: Vec<(usize, Rc<str>)>,
}

struct Entry {
    trial: Trial,
    is_started: bool,
    /// Whether the present review has asked for it.
    is_used: bool,
    observation: Option<Rc<Observation>>,
}

impl Trials {
    pub fn for_finding(&self, id: &str) -> Trials {
        Trials { ledger: self.ledger.clone(), owner: id.into() }
    }

    pub fn run(
        &self,
        design: &Design,
        seed: u64,
        stop: Option<EarlyStop>,
    ) -> Task<'_, Rc<Observation>> {
        self.observe(design, Method::Run { seed, stop })
    }

    pub fn observe(&self, design: &Design, method: Method) -> Task<'_, Rc<Observation>> {
        let (trial, entries) =
            (Trial { method, text: design.write() }, &mut self.ledger.borrow_mut().entries);
        let id = entries.iter().position(|entry| entry.trial == trial).unwrap_or(entries.len());
        match entries.get_mut(id) {
            Some(entry) => entry.is_used = true,
            None => {
                entries.push(Entry { trial, is_started: false, is_used: true, observation: None })
            }
        }
        Box::pin(poll_fn(move |_| {
            let mut ledger = self.ledger.borrow_mut();
            if let Some(observation) = &ledger.entries[id].observation {
                return Poll::Ready(observation.clone());
            }
            ledger.wanted.push((id, self.owner.clone()));
            Poll::Pending
        }))
    }

    /// Hands out the first trial that waits. Fixes come last, and among them that of the `preferred` finding first.
    pub fn start_next(&self, preferred: &str) -> Option<Trial> {
        let Ledger { entries, wanted } = &mut *self.ledger.borrow_mut();
        let waiting = wanted.iter().filter(|(id, _)| !entries[*id].is_started);
        let (id, _) =
            waiting.min_by_key(|(_, owner)| (!owner.is_empty(), **owner != *preferred))?;
        entries[*id].is_started = true;
        Some(entries[*id].trial.clone())
    }

    /// Keeps an observation. A poll must follow.
    pub fn record(&self, trial: &Trial, observation: Observation) {
        let ledger = &mut *self.ledger.borrow_mut();
        ledger.wanted.clear();
        if let Some(entry) = ledger.entries.iter_mut().find(|entry| entry.trial == *trial) {
            entry.observation = Some(Rc::new(observation));
        }
    }

    /// Forgets which trials wait, after a task was dropped. A poll must follow.
    pub fn forget_wanted(&self) {
        self.ledger.borrow_mut().wanted.clear();
    }

    /// The trials for a next review. They have the observations that this one has used.
    pub fn carry_over(&self) -> Trials {
        let mut entries = self.ledger.take().entries;
        entries
            .retain_mut(|entry| std::mem::take(&mut entry.is_used) && entry.observation.is_some());
        Trials {
            ledger: Rc::new(RefCell::new(Ledger { entries, wanted: Vec::new() })),
            owner: Rc::default(),
        }
    }
}

/// The results of tasks that run side by side, in their order, up to the first that `is_last`.
pub async fn join_until<T>(mut tasks: Vec<Task<'_, T>>, is_last: &dyn Fn(&T) -> bool) -> Vec<T> {
    let mut results = Vec::from_iter(tasks.iter().map(|_| None));
    poll_fn(|context| {
        let mut nth = 0;
        while nth < tasks.len() {
            if results[nth].is_none()
                && let Poll::Ready(result) = tasks[nth].as_mut().poll(context)
            {
                if is_last(&result) {
                    tasks.truncate(nth + 1);
                    results.truncate(nth + 1);
                }
                results[nth] = Some(result);
            }
            nth += 1;
        }
        if results.iter().all(Option::is_some) { Poll::Ready(()) } else { Poll::Pending }
    })
    .await;
    results.into_iter().flatten().collect()
}

pub async fn join<T>(tasks: Vec<Task<'_, T>>) -> Vec<T> {
    join_until(tasks, &|_| false).await
}
