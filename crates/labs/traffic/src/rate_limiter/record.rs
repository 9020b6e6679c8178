//! What picture and figures know of a run. No rule and no law reads it.

use super::messages::Action;
use crate::latencies::Latencies;
use crate::limits::{Decision, Rule};
use kernel::{Span, Time};
use std::collections::VecDeque;

/// So many windows of the past are kept.
const WINDOWS: u64 = 3;

/// Sums and the recent past. Arrays have a place for each algorithm.
#[derive(Clone, Debug, Default)]
pub struct Record {
    pub sent: u64,
    pub totals: [Counts; 5],
    pub peaks: [Peak; 5],
    /// The requests that each server has accepted, under all algorithms together.
    pub accepted: [u64; 4],
    pub columns: VecDeque<Column>,
    pub waits: Vec<Wait>,
    /// The waits of all requests that the leaky bucket has accepted.
    pub latencies: Latencies,
    pub(super) press: Option<Press>,
    /// The start of the latest window that the log has announced.
    pub(super) edge: Time,
}

/// The user's latest action, with the sums before it.
#[derive(Clone, Debug)]
pub(super) struct Press {
    pub action: Action,
    pub sent: u64,
    pub totals: [Counts; 5],
}

/// Requests by what became of them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    pub at_once: u64,
    pub delayed: u64,
    pub refused: u64,
}

/// The most passes within the length of one window, the latest time that there were so many.
#[derive(Clone, Copy, Debug, Default)]
pub struct Peak {
    pub count: u64,
    pub first: Time,
    pub last: Time,
}

/// Requests within a tenth of one fixed window.
#[derive(Clone, Debug, Default)]
pub struct Column {
    /// The instant of the first.
    pub at: Time,
    pub sent: u64,
    pub counts: [Counts; 5],
}

/// Delayed requests that pass within a tenth of a window.
#[derive(Clone, Copy, Debug)]
pub struct Wait {
    #[cfg(feature = "view")]
    pub from: Time,
    pub until: Time,
    pub count: u64,
}

impl Counts {
    fn add(&mut self, decision: Decision) {
        *match decision {
            Decision::Pass => &mut self.at_once,
            Decision::Delay(_) => &mut self.delayed,
            Decision::Refuse => &mut self.refused,
        } += 1;
    }
}

impl Record {
    /// Adds a request with the decision of each algorithm that has judged it.
    pub fn add(&mut self, rule: &Rule, now: Time, server: u8, decisions: &[Option<Decision>; 5]) {
        let is_near = |at: Time, to: Time| at <= to && to.since(at) * 10 < rule.window;
        let is_kept = |at: Time| now.since(at) <= rule.window * WINDOWS;
        while self.columns.front().is_some_and(|column| !is_kept(column.at)) {
            self.columns.pop_front();
        }
        self.waits.retain(|wait| is_kept(wait.until));
        let open =
            self.columns.pop_back_if(|last| is_near(last.at, now) && last.at >= rule.edge(now));
        let mut column = open.unwrap_or(Column { at: now, ..Column::default() });
        column.sent += 1;
        self.sent += 1;
        for (nth, decision) in decisions.iter().enumerate() {
            let Some(decision) = *decision else { continue };
            column.counts[nth].add(decision);
            self.totals[nth].add(decision);
            self.accepted[usize::from(server)] += u64::from(decision != Decision::Refuse);
            if let Decision::Delay(span) = decision {
                let until = now + span;
                match self.waits.iter_mut().rfind(|wait| is_near(wait.until, until)) {
                    Some(wait) => wait.count += 1,
                    None => self.waits.push(Wait {
                        #[cfg(feature = "view")]
                        from: column.at,
                        until,
                        count: 1,
                    }),
                }
            }
        }
        self.columns.push_back(column);
    }

    /// Adds a decision of the leaky bucket to the latencies.
    pub fn add_latency(&mut self, decision: Decision) {
        match decision {
            Decision::Pass => self.latencies.record(Span::ZERO),
            Decision::Delay(span) => self.latencies.record(span),
            Decision::Refuse => {}
        }
    }
}

impl Peak {
    /// Takes the passes of a sliding window if they are the most so far.
    pub fn raise(&mut self, passes: &VecDeque<Time>) {
        let count = passes.len() as u64;
        if let (Some(&first), Some(&last), true) =
            (passes.front(), passes.back(), count >= self.count)
        {
            *self = Peak { count, first, last };
        }
    }
}
