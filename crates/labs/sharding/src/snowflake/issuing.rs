//! How a worker queues requests, and answers or rejects them.

use super::clock::Reading;
use super::fact::{Fact, IssuedId, Lateness};
use super::layout::Parts;
use super::model::{Event, LatestId, Snowflake, State};
use super::rule::{self, Answer, Last};
use super::worker::{Stall, Stamp};
use kernel::{Aside, Cx, Span, Time};

impl Snowflake {
    /// A client requests an id from a worker.
    pub(super) fn on_request(&self, state: &mut State, at: u8, cx: &mut Cx<'_, Self>) {
        let worker = &mut state.workers[usize::from(at)];
        if !worker.is_up {
            state.past.0.lost += 1;
            cx.tell(Fact::Unserved { worker: at });
            return;
        }
        if worker.stall.is_some() && worker.waiting >= self.room {
            state.past.0.lost += 1;
            cx.tell(Fact::TurnedAway { worker: at });
            return;
        }
        worker.waiting += 1;
        cx.record(|now| worker.past.0.since.push_back(now));
        if worker.stall.is_none() {
            self.serve(state, at, cx);
        }
        let worker = &mut state.workers[usize::from(at)];
        if worker.stall.is_none() {
            return;
        }
        if worker.waiting <= self.room {
            let waiting = waiting(state);
            cx.tell(Fact::Queued { worker: at, waiting });
        } else {
            // The queue limit is zero, so the request is rejected. The worker stays stalled.
            worker.waiting -= 1;
            worker.past.0.since.pop_back();
            state.past.0.lost += 1;
            cx.tell(Fact::TurnedAway { worker: at });
        }
    }

    /// A client requests many ids from the first worker. That is one request, so the queue limit does not apply.
    pub(super) fn on_burst(&self, state: &mut State, count: u16, cx: &mut Cx<'_, Self>) {
        let worker = &mut state.workers[0];
        if !worker.is_up {
            return self.on_request(state, 0, cx);
        }
        worker.waiting += count;
        cx.record(|now| worker.past.0.since.extend(std::iter::repeat_n(now, count.into())));
        let stall = worker.stall;
        self.serve(state, 0, cx);
        if stall.is_some() && stall == state.workers[0].stall {
            cx.tell(Fact::Queued { worker: 0, waiting: waiting(state) });
        }
    }

    /// A worker answers its waiting requests, as far as it can.
    pub(super) fn serve(&self, state: &mut State, at: u8, cx: &mut Cx<'_, Self>) {
        let now = cx.now();
        let mut stall = None;
        while stall.is_none() && state.workers[usize::from(at)].waiting > 0 {
            stall = self.serve_next(state, at, now, cx);
        }
        let worker = &mut state.workers[usize::from(at)];
        let before = worker.stall;
        worker.held.0.take_if(|_| !worker.clock.is_frozen());
        worker.stall = stall.map(|(why, _)| why);
        match (before, stall) {
            (None, Some((why, _))) => {
                cx.record(|now| (worker.past.0.stalled, worker.past.0.cause) = (now, Some(why)));
                cx.tell(Fact::Stalled { worker: at, why });
            }
            (Some(before), Some((why, _))) if before != why => {
                cx.tell(Fact::Stalled { worker: at, why });
            }
            (Some(_), None) => {
                let mut lasted = Span::ZERO;
                cx.record(|now| lasted = now.since(worker.past.0.stalled));
                cx.tell(Fact::Resumed { worker: at, lasted });
            }
            _ => {}
        }
        if let Some((_, wait)) = stall {
            cx.cancel(&Event::Wake(at));
            if !worker.waits_for_user() {
                cx.after(wait, Event::Wake(at));
            }
        }
    }

    /// Answers the first request in the queue. If it has to keep waiting, returns why and for how long.
    fn serve_next(
        &self,
        state: &mut State,
        at: u8,
        now: Time,
        cx: &mut Cx<'_, Self>,
    ) -> Option<(Stall, Span)> {
        let worker = &mut state.workers[usize::from(at)];
        if let Some(instant) = worker.not_before.filter(|instant| *instant > now) {
            return Some((Stall::Recovering, instant.since(now)));
        }
        let reading = self.reading(worker, now);
        let last = worker.last.map(|id| self.last(id));
        let (last, answer) = rule::next(last, self.ticks(reading), self.policy, self.bounds());
        worker.last = last.map(|id| self.stamp(id));
        let until = |ticks| match worker.held.0 {
            Some(held) => self.beginning(ticks).0.since(held.0),
            None => worker.clock.until(self.beginning(ticks), now, self.bound),
        };
        match answer {
            Answer::Exhausted { until: ticks } => return Some((Stall::Exhausted, until(ticks))),
            Answer::Behind { until: ticks } => return Some((Stall::Behind, until(ticks))),
            Answer::Made(id) => {
                let stamp = self.stamp(id);
                self.issue(state, at, stamp, now, cx);
            }
            Answer::Refused { behind } => {
                state.past.0.refused += 1;
                self.dequeue(state, at);
                cx.tell(Fact::Refused { worker: at, behind });
            }
            Answer::Spent => {
                state.past.0.lost += 1;
                self.dequeue(state, at);
                cx.tell(Fact::Spent { worker: at });
            }
        }
        None
    }

    fn stamp(&self, id: Last) -> Stamp {
        // The parameters limit a sequence to sixteen bits.
        Stamp { at: self.beginning(id.ticks), sequence: id.sequence as u16 }
    }

    /// Removes the first request from the queue, and returns when it arrived.
    fn dequeue(&self, state: &mut State, at: u8) -> Option<Time> {
        let worker = &mut state.workers[usize::from(at)];
        worker.waiting -= 1;
        worker.past.0.since.pop_front()
    }

    /// A worker makes an id.
    fn issue(&self, state: &mut State, at: u8, stamp: Stamp, now: Time, cx: &mut Cx<'_, Self>) {
        let arrived = self.dequeue(state, at);
        let worker = &mut state.workers[usize::from(at)];
        let parts = Parts { worker: u64::from(worker.number), ..self.parts(stamp) };
        let id =
            self.layout.pack(parts).expect("the rule and the parameters keep within the fields");
        let error_us = self.ahead_us(self.reading(worker, now), now);
        let before = worker.top;
        worker.top = worker.top.max(Some(stamp));
        let last = worker.past.0.memory.replace(stamp);
        (worker.past.0.id, worker.past.0.made_at) = (Some(id), now);
        worker.past.0.made += 1;
        let number = usize::from(worker.number);
        let twin = state.ledgers[number].note(stamp.at, stamp.sequence, at);
        let late = state.front.and_then(|front| self.lateness(front, stamp.at, error_us));
        if late.is_none() {
            state.front = Some(LatestId { at: stamp.at, error_us, by: Aside(at) });
        }
        let mut made = IssuedId {
            worker: at,
            id,
            parts,
            before,
            stamp,
            twin,
            ahead_us: self.ahead_us(stamp.at, now),
            error_us,
            late,
            larger: 0,
            distance: 0,
            waited: Span::ZERO,
            filled: None,
            waiting: waiting(state),
            spread_us: self.spread_us(state, now),
        };
        cx.record(|now| {
            let late = state.past.0.disorder.note(id);
            (made.larger, made.distance) = (late.larger, late.distance);
            made.waited = arrived.map_or(Span::ZERO, |arrived| now.since(arrived));
            let last = last.filter(|last| last.at < stamp.at);
            made.filled = last.map(|last| u32::from(last.sequence) + 1);
        });
        state.past.0.count(&made);
        cx.tell(Fact::Made(made));
    }

    fn parts(&self, stamp: Stamp) -> Parts {
        let Last { ticks, sequence } = self.last(stamp);
        Parts { ticks, worker: 0, sequence }
    }

    /// How far a timestamp is behind the latest one, and how far it may be. The limit is the skew of the two clocks,
    /// plus the borrowed ticks, plus one tick because timestamps are rounded down.
    fn lateness(&self, front: LatestId, at: Reading, error_us: i64) -> Option<Lateness> {
        let late_us = front.at.0.since(at.0).as_micros();
        let rest = (self.lent() + self.tick()).as_micros() as i64;
        let allowed_us = front.error_us - error_us + rest;
        (late_us > 0).then_some(Lateness { behind: front.by.0, late_us, allowed_us })
    }

    /// By how many microseconds the clocks of the workers differ at most.
    pub fn spread_us(&self, state: &State, now: Time) -> u64 {
        let errors = || state.workers.iter().map(|worker| worker.clock.error_us(now, self.bound));
        let (least, most) = (errors().min().unwrap_or(0), errors().max().unwrap_or(0));
        most.abs_diff(least)
    }
}

/// How many requests wait, at all workers.
pub fn waiting(state: &State) -> u32 {
    state.workers.iter().map(|worker| u32::from(worker.waiting)).sum()
}
