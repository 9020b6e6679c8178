//! A crash, and the recovery after it: redo, undo, and a checkpoint.

use super::database::{Database, Host};
use super::disk::Fate;
use super::fact::{Damage, Fact, Replay};
use super::log::{Change, Record};
use super::params::Mistake;
use super::state::{Before, Event, Job, Memory, Phase, State};
use kernel::{Delay, Draw, Span};

/// The time until the power comes back.
const DOWNTIME: Span = Span::millis(5);
const SURVIVORS: Draw = Draw::next(0);
pub const OUTAGES: Draw = Draw::next(1);

impl<M: Host> Database<'_, '_, M> {
    /// Cuts the power, or keeps it off for longer.
    pub fn cut(&mut self, fate: Fate) {
        self.cx.tell(Fact::Cut { was_recovering: self.state.phase == Phase::Recovering });
        self.state.history.0.cuts += 1;
        self.crash(fate);
    }

    pub fn crash(&mut self, fate: Fate) {
        let State { phase, memory, disk, history, .. } = &mut *self.state;
        if *phase != Phase::Off {
            self.cx.record(|_| {
                let (cache, log) = (disk.cache.clone(), disk.log.clone());
                history.0.before = Some(Box::new(Before { pages: memory.pages, cache, log }));
            });
        }
        disk.cut(self.settings, fate, &mut |bound| self.cx.choose(SURVIVORS, bound));
        (*phase, *memory, history.0.refused) = (Phase::Off, Memory::default(), None);
        self.cx.cancel_where(|_| true);
        self.cx.after(DOWNTIME, Event::Restart);
    }

    /// Reads the pages, finds the end of the log, and plans the recovery.
    pub fn restart(&mut self) {
        self.cx.cancel(&Event::Restart);
        self.state.phase = Phase::Recovering;
        self.state.memory.pages = self.state.disk.pages;
        self.do_next(&[Job::Open]);
        if !self.settings.log {
            self.cx.tell(Fact::Restarted(None));
            return self.verify_pages();
        }
        self.trim();
        let State { disk, history, .. } = &mut *self.state;
        disk.log.mark = disk.log.mark.min(disk.log.length());
        let (first, count) = (disk.log.mark, disk.log.length() - disk.log.mark);
        history.0.longest_redo = history.0.longest_redo.max(count);
        self.cx.tell(Fact::Restarted(Some(count)));
        if count > 0 {
            self.checkpoint(None);
            self.do_next(&[Job::Undo]);
        }
        self.redo_next(first);
    }

    /// The log ends at its first gap. No fsync has covered what follows, so no client relies on it.
    fn trim(&mut self) {
        let (log, is_wrong) =
            (&mut self.state.disk.log, self.settings.mistake == Mistake::WrongEnd);
        let mut gaps = (0..log.records.len()).filter(|at| log.records[*at] == Record::Gap);
        let Some(gap) = (if is_wrong { gaps.next_back() } else { gaps.next() }) else { return };
        match is_wrong {
            true => log.records[..gap].fill(Record::Gap),
            false => log.end_after(gap),
        }
        self.cx.tell(Fact::Trimmed { gap: log.base + gap as u32 + 1, is_wrong });
    }

    fn redo_next(&mut self, at: u32) {
        if at < self.state.disk.log.length() {
            return self.do_next(&[Job::Redo(at)]);
        }
        self.cx.tell(Fact::RedoEnded);
        self.verify_pages();
    }

    /// Repeats history, whether or not the record's transfer has committed.
    pub fn redo(&mut self, at: u32) {
        let lsn = self.state.disk.log.base + at + 1;
        match self.state.disk.log.records[at as usize] {
            Record::Gap => return self.fail(Damage::Missing(lsn)),
            Record::Commit(number) => self.cx.tell(Fact::CommitFound(number)),
            Record::Change(change) => {
                let how = self.replay(change, lsn);
                self.cx.tell(Fact::Replayed { lsn, account: change.account, how });
            }
        }
        self.redo_next(at + 1);
    }

    /// The page's LSN says which records it has, and so makes redo idempotent.
    fn replay(&mut self, change: Change, lsn: u32) -> Replay {
        let (memory, at) = (&mut self.state.memory, usize::from(change.account));
        let page = &mut memory.pages[at];
        let how = match (page.is_torn, change.image) {
            (true, None) => return Replay::Unusable,
            (true, Some(image)) => {
                *page = image;
                Replay::Repaired
            }
            _ if page.lsn >= lsn && self.settings.mistake != Mistake::NoPageLsn => {
                return Replay::Skipped;
            }
            _ => {
                let how = if self.state.disk.pages[at].lsn >= lsn {
                    Replay::Repeated
                } else {
                    Replay::Redone
                };
                change.apply(page, lsn);
                how
            }
        };
        memory.is_dirty[at] = true;
        how
    }

    /// Takes back one change. The undo is logged too, so a later recovery redoes it and does not undo twice.
    pub fn undo(&mut self) {
        let Some((lsn, Change { transfer, account, amount, .. })) =
            self.state.disk.log.uncommitted()
        else {
            return;
        };
        self.change(transfer, account, -amount, true);
        self.cx.tell(Fact::Replayed { lsn, account, how: Replay::Undone });
    }

    fn verify_pages(&mut self) {
        if let Some(account) = self.state.memory.pages.iter().position(|page| page.is_torn) {
            self.fail(Damage::Torn(account as u8));
        }
    }

    fn fail(&mut self, damage: Damage) {
        self.state.phase = Phase::Failed(damage);
        self.state.memory.jobs.clear();
        self.cx.tell(Fact::Failed(damage));
    }

    /// Lets the clients in. They read both accounts first.
    pub fn open(&mut self) {
        let State { phase, memory, observer, history, .. } = &mut *self.state;
        let had_stopped = observer.has_stopped;
        let audit = observer.audit(&memory.pages);
        history.0.lost += if had_stopped { 0 } else { audit.lost as u32 };
        *phase = Phase::Open;
        self.cx.tell(Fact::Opened(audit));
        self.schedule_outage();
    }

    /// Schedules the next random power cut, while the clients have work.
    pub fn schedule_outage(&mut self) {
        let (mean, observer) = (self.settings.cut_every, &self.state.observer);
        if mean > Span::ZERO && !observer.has_stopped && observer.sent < self.settings.transfers {
            let wait = self.cx.delay(OUTAGES, Delay::Exponential { mean, most: mean * 20 });
            self.cx.after_once(wait, Event::Outage);
        }
    }
}
