//! A client's write, from its arrival to its acknowledgement, under each kind of capture.

use super::{Handler, period};
use crate::live_migration::messages::{Carrier, Event, Fact};
use crate::live_migration::migration::{Progress, Stage, Write};
use crate::live_migration::names::{Route, Side, Step, Value};
use crate::live_migration::params::{Capture, Mistake};
use crate::live_migration::stream::Change;
use kernel::{Aside, Delay, Draw, Span};

const ROW: Draw = Draw::next(0);
const GAP: Draw = Draw::next(1);
const LENGTH: Draw = Draw::next(2);
/// The time of the extra write that a trigger or a client makes. It is long, so that it can be watched.
const EXTRA_WRITE: Delay = Delay::Between(Span::millis(200), Span::millis(1_400));

impl Handler<'_, '_> {
    pub(super) fn next_write(&mut self) {
        let row = self.cx.choose(ROW, self.lab.rows.into());
        self.arrive(row as u8);
        self.state.writes_left -= 1;
        if self.state.writes_left > 0 {
            let mean = period(self.lab.change_rate);
            let gap = self.cx.delay(GAP, Delay::Exponential { mean, most: mean * 20 });
            self.cx.after(gap, Event::Write);
        }
    }

    pub(super) fn arrive(&mut self, row: u8) {
        let (number, client) = (self.state.arrived, self.state.next_client(self.lab.plan));
        let mut write =
            Write { number, client, row, stage: Stage::Arrived, since: Aside::default() };
        self.cx.record(|now| write.since.0 = now);
        self.state.arrived += 1;
        self.state.writes.push(write);
    }

    /// Takes each write as far as it can go, oldest first.
    pub(super) fn run_waiting_writes(&mut self) {
        let mut locked = [0u8; 2];
        for write in &self.state.writes {
            if let Stage::Open { side, .. } = write.stage {
                locked[side as usize] |= 1 << write.row;
            }
        }
        let mut writes = std::mem::take(&mut self.state.writes);
        writes.retain_mut(|write| match write.stage {
            Stage::Open { .. } | Stage::Second { .. } => true,
            _ => self.run(*write, &mut locked).map(|stage| write.stage = stage).is_some(),
        });
        self.state.writes = writes;
    }

    /// The next stage of a write that has not begun, or none if it ends. `locked` has a bit for each locked row.
    fn run(&mut self, write: Write, locked: &mut [u8; 2]) -> Option<Stage> {
        let Write { client, row, .. } = write;
        let route = self.state.routes[usize::from(client)];
        let Some(side) = self.state.reach(route) else {
            self.cx.tell(Fact::Failed { client });
            return None;
        };
        if route == Route::Proxy && self.state.is(Step::Switch, Progress::Running) {
            return self.wait(write, Stage::Held, Fact::Held { client, row });
        }
        if locked[side as usize] & 1 << row != 0 {
            return self.wait(write, Stage::Blocked, Fact::Blocked { client, row });
        }
        let capture = self.state.stream(side).is_on.then_some(self.lab.capture);
        let stage = match capture {
            None | Some(Capture::Log) => {
                let id = capture.map(|_| self.state.streams[side as usize].take_id());
                self.commit(write, side, id);
                return None;
            }
            Some(Capture::Trigger) => {
                let id = self.state.streams[side as usize].take_id();
                locked[side as usize] |= 1 << row;
                self.cx.tell(Fact::Opened { client, row, id });
                Stage::Open { side, id }
            }
            Some(Capture::DualWrites) => {
                let value = self.state.commit(side, row);
                self.cx.tell(Fact::Wrote { client, side, value });
                Stage::Second { first: side, version: value.version }
            }
        };
        let length = self.cx.delay(LENGTH, EXTRA_WRITE);
        self.cx.after(length, Event::Finish(write.number));
        Some(stage)
    }

    fn wait(&mut self, write: Write, stage: Stage, fact: Fact) -> Option<Stage> {
        if write.stage != stage {
            self.cx.tell(fact);
        }
        Some(stage)
    }

    pub(super) fn finish_write(&mut self, number: u32) {
        let Some(at) = self.state.writes.iter().position(|it| it.number == number) else { return };
        let write = self.state.writes.remove(at);
        match write.stage {
            Stage::Open { side, id } => self.commit(write, side, Some(id)),
            Stage::Second { first, version } => {
                let value = Value { row: write.row, version };
                let side = first.other();
                match self.state.table(side)[usize::from(write.row)] {
                    Some(found) if self.lab.compare_versions && found > version => {
                        self.cx.tell(Fact::Outdated { side, value, found });
                    }
                    _ => self.store(Carrier::Client(write.client), side, value),
                }
                self.acknowledge(write, value);
            }
            Stage::Arrived | Stage::Held | Stage::Blocked => {}
        }
    }

    /// Commits the row together with its change, if that is captured under an id.
    fn commit(&mut self, write: Write, side: Side, id: Option<u32>) {
        let value = self.state.commit(side, write.row);
        self.cx.tell(Fact::Wrote { client: write.client, side, value });
        self.acknowledge(write, value);
        let Some(id) = id else { return };
        let (stream, change) = (&mut self.state.streams[side as usize], Change { id, value });
        if self.lab.mistake != Mistake::ReadById {
            stream.append(change);
        } else if !stream.insert_by_id(change) {
            self.cx.tell(Fact::Skipped { id, value });
        }
    }

    fn acknowledge(&mut self, write: Write, value: Value) {
        let mut after = Span::ZERO;
        self.cx.record(|now| after = now.since(write.since.0));
        let totals = &mut self.state.totals.0;
        (totals.acknowledged, totals.delay) = (totals.acknowledged + 1, totals.delay + after);
        self.state.observer.acknowledge(value);
        self.cx.tell(Fact::Acknowledged { value, after });
    }

    /// Crashes the client of the oldest unfinished write. Its transactions roll back, and its second writes are lost.
    pub(super) fn crash(&mut self) {
        let client = self.state.writes.first().map_or(0, |write| write.client);
        let mut writes = 0;
        for write in self.state.writes.extract_if(.., |write| write.client == client) {
            self.cx.cancel(&Event::Finish(write.number));
            writes += 1;
        }
        self.cx.tell(Fact::Crashed { client, writes });
    }
}
