//! The rules of the running database: transfers, log before page, fsync, and checkpoints.
//!
//! The database works through a list of jobs, one step at a time. A job that has nothing to do takes no step.

use super::disk::File;
use super::fact::Fact;
use super::log::{Change, Record};
use super::page::Transfer;
use super::params::{Drive, Fsync, Mistake, Settings};
use super::state::{Event, Glance, Job, Phase, State};
use kernel::{Cx, Model, Span};

/// The length of a step.
pub const STEP: Span = Span::millis(1);
/// The amount by which an overdraft exceeds the balance.
const EXCESS: i32 = 50;

/// A model whose events and facts are those of the database.
pub trait Host: Model<Event = Event, Fact = Fact> {}

impl<M: Model<Event = Event, Fact = Fact>> Host for M {}

/// The database during one step.
pub struct Database<'a, 'b, M: Host> {
    pub settings: &'a Settings,
    pub state: &'a mut State,
    pub cx: &'a mut Cx<'b, M>,
}

impl<M: Host> Database<'_, '_, M> {
    /// Puts jobs before those that are planned.
    pub fn do_next(&mut self, jobs: &[Job]) {
        self.state.memory.jobs.extend(jobs.iter().rev());
    }

    /// Drops the jobs that are done, plans new ones, and schedules the next step unless an fsync is in its way.
    pub fn go_on(&mut self) {
        while let Some(job) = self.state.memory.jobs.last().copied().or_else(|| self.plan()) {
            let (memory, log) = (&self.state.memory, &self.state.disk.log);
            let is_done = match job {
                Job::SyncLog => log.synced == log.end(),
                Job::WritePage(account) => !memory.is_dirty[usize::from(account)],
                Job::SyncPages => !memory.must_sync,
                Job::Undo => {
                    self.settings.mistake == Mistake::NoUndo || log.uncommitted().is_none()
                }
                Job::Confirm => {
                    self.confirm();
                    true
                }
                _ => false,
            };
            if !is_done {
                if !self.waits_for_disk(job) {
                    self.cx.after_once(STEP, Event::Step);
                }
                return;
            }
            self.state.memory.jobs.pop();
        }
    }

    pub fn waits_for_disk(&self, job: Job) -> bool {
        matches!(job, Job::SyncLog | Job::SyncPages) && self.state.memory.syncing.is_some()
    }

    /// Chooses the jobs between two transfers, and returns the first one.
    fn plan(&mut self) -> Option<Job> {
        let State { phase, memory, observer, .. } = &mut *self.state;
        let has_work = !observer.has_stopped
            && (memory.has_overdraft || observer.sent < self.settings.transfers);
        if *phase != Phase::Open {
            return None;
        } else if memory.unconfirmed > 0 {
            match has_work && memory.unconfirmed < self.settings.group() {
                true => self.do_next(&[Job::Debit]),
                false => self.do_next(&[Job::SyncLog, Job::Confirm]),
            }
        } else if let Some(glance) = memory.extra_checkpoint {
            self.do_next(&[Job::Lock(glance)]);
        } else if self.settings.log && memory.since_checkpoint >= self.settings.checkpoint_every {
            self.checkpoint(None);
        } else if has_work {
            self.do_next(&[Job::Debit]);
        }
        self.state.memory.jobs.last().copied()
    }

    /// Begins the next transfer.
    pub fn debit(&mut self) {
        let State { memory, observer, .. } = &mut *self.state;
        let mut transfer = Transfer::nth(observer.begun + 1);
        let is_overdraft = std::mem::take(&mut memory.has_overdraft);
        if is_overdraft {
            (transfer.from, transfer.amount) = (0, memory.pages[0].balance.max(0) + EXCESS);
        } else {
            observer.sent += 1;
        }
        self.begin(transfer, !is_overdraft);
    }

    /// Takes a transfer's amount from its account, unless the constraint refuses that, and plans the rest.
    pub fn begin(&mut self, transfer: Transfer, is_usual: bool) {
        let State { memory, observer, disk, history, .. } = &mut *self.state;
        let is_covered = memory.pages[usize::from(transfer.from)].balance >= transfer.amount;
        if !is_covered && self.settings.mistake != Mistake::NoConstraint {
            history.0.refused = Some(transfer);
            return self.cx.tell(Fact::Refused(transfer));
        }
        (history.0.transfer, history.0.refused) = (Some(transfer), None);
        observer.begun += 1;
        observer.has_other_amounts |= !is_usual;
        memory.unconfirmed += 1;
        memory.since_checkpoint += u16::from(self.settings.log);
        history.0.before = None;
        if disk.log.reset_if_covered() {
            self.cx.tell(Fact::LogReset);
        }
        self.change(transfer.number, transfer.from, -transfer.amount, false);
        self.cx.tell(Fact::Debited(transfer));
        let (credit, commit) = (Job::Credit(transfer), Job::Commit(transfer));
        let [from, to] = [transfer.from, transfer.to()].map(Job::WritePage);
        match (self.settings.log, self.settings.fsync) {
            (false, _) => {
                self.do_next(&[from, Job::SyncPages, credit, to, Job::SyncPages, Job::Confirm])
            }
            (true, Fsync::Later) => self.do_next(&[credit, commit, Job::Confirm]),
            (true, _) => self.do_next(&[credit, commit]),
        }
    }

    pub fn credit(&mut self, transfer: Transfer) {
        self.change(transfer.number, transfer.to(), transfer.amount, false);
        self.cx.tell(Fact::Credited(transfer));
    }

    pub fn commit(&mut self, transfer: Transfer) {
        self.append(Record::Commit(transfer.number));
        self.cx.tell(Fact::Committed(transfer.number));
    }

    /// Changes a page in memory, and describes the change in the log buffer.
    pub fn change(&mut self, transfer: i32, account: u8, amount: i32, is_undo: bool) {
        let (memory, at) = (&mut self.state.memory, usize::from(account));
        let mut change = Change { transfer, account, amount, is_undo, image: None };
        let lsn = if self.settings.log { self.state.disk.log.end() + 1 } else { 0 };
        change.apply(&mut memory.pages[at], lsn);
        memory.is_dirty[at] = true;
        if self.settings.log {
            let had_image = std::mem::replace(&mut memory.has_image[at], true);
            let needs_image = self.settings.page_images && !had_image && !is_undo;
            change.image = needs_image.then_some(memory.pages[at]);
            self.append(Record::Change(change));
        }
    }

    fn append(&mut self, record: Record) {
        self.state.disk.log.append(record);
        if self.settings.fsync == Fsync::Later {
            self.cx.after_once(Span::millis(self.settings.window.into()), Event::Window);
        }
    }

    /// Replies to the clients whose transfers wait, and lets the reader in.
    fn confirm(&mut self) {
        let State { memory, observer, history, .. } = &mut *self.state;
        let (count, balances) =
            (std::mem::take(&mut memory.unconfirmed), memory.pages.map(|it| it.balance));
        observer.confirmed = observer.begun;
        observer.has_stopped |= balances[0].min(balances[1]) < 0;
        history.0.commits += u32::from(count);
        self.cx.tell(Fact::Confirmed { last: observer.confirmed, count, balances });
        if std::mem::take(&mut memory.has_reader) {
            self.cx.tell(Fact::Read(balances));
        }
    }

    /// A client reads both balances.
    pub fn read(&mut self) {
        let memory = &mut self.state.memory;
        memory.has_reader = memory.unconfirmed > 0 && self.settings.mistake != Mistake::NoReadLock;
        let balances = memory.pages.map(|it| it.balance);
        self.cx.tell(if memory.has_reader { Fact::ReaderWaits } else { Fact::Read(balances) });
    }

    /// Plans the writes of pages. The write-ahead rule: the log is synced first.
    pub fn write_pages(&mut self, writes: &[Job]) {
        self.do_next(writes);
        if self.settings.mistake != Mistake::PageBeforeLog {
            self.do_next(&[Job::SyncLog]);
        }
    }

    pub fn write_page(&mut self, account: u8) {
        let State { memory, disk, .. } = &mut *self.state;
        let page = memory.pages[usize::from(account)];
        (memory.is_dirty[usize::from(account)], memory.must_sync) = (false, true);
        disk.cache.push((account, page));
        self.cx.tell(Fact::PageWritten { account, is_ahead: page.lsn > disk.log.synced });
    }

    /// Writes the log buffer, and calls fsync.
    pub fn sync_log(&mut self) {
        let log = &mut self.state.disk.log;
        let end = log.end();
        self.cx.tell(Fact::LogWritten(end - std::mem::replace(&mut log.written, end)));
        self.call_fsync(File::Log(end));
    }

    pub fn sync_pages(&mut self) {
        self.cx.tell(Fact::SyncingPages);
        self.call_fsync(File::Pages);
    }

    fn call_fsync(&mut self, file: File) {
        self.state.memory.syncing = Some(file);
        self.cx.after(Span::millis(self.settings.fsync_time.into()), Event::Synced);
    }

    /// Syncs the commits that were confirmed early. A busy disk puts that off for another window.
    pub fn end_window(&mut self) {
        let log = &self.state.disk.log;
        match (log.written < log.end(), self.state.memory.syncing) {
            (true, None) => self.sync_log(),
            (true, Some(_)) => {
                self.cx.after(Span::millis(self.settings.window.into()), Event::Window)
            }
            (false, _) => {}
        }
    }

    /// Ends the running fsync, and returns whether the database may go on.
    pub fn end_fsync(&mut self) -> bool {
        let State { memory, disk, .. } = &mut *self.state;
        let Some(file) = memory.syncing.take() else { return true };
        let is_log = file != File::Pages;
        memory.must_sync &= is_log;
        if !is_log && std::mem::take(&mut disk.will_fail) {
            // The operating system drops the pages that it could not store, so a second fsync would succeed.
            disk.cache.clear();
            let is_ignored = self.settings.mistake == Mistake::IgnoredError;
            self.cx.tell(Fact::SyncFailed { is_ignored });
            return is_ignored;
        }
        disk.sync(file, self.settings.disk);
        self.cx.tell(Fact::Synced { is_log, is_lie: self.settings.disk == Drive::Lies });
        true
    }

    /// Plans a checkpoint that covers so many records, or else all.
    pub fn checkpoint(&mut self, length: Option<u32>) {
        self.write_pages(&[
            Job::WritePage(0),
            Job::WritePage(1),
            Job::SyncPages,
            Job::Mark(length),
        ]);
    }

    /// A second connection starts a checkpoint. It reads the log's length at once, and gets the lock between two
    /// transfers.
    pub fn glance(&mut self) {
        let log = &self.state.disk.log;
        let glance = Glance { base: log.base, length: log.committed_length() };
        self.state.memory.extra_checkpoint = Some(glance);
        self.cx.tell(Fact::LengthRead(glance.length));
    }

    /// The extra checkpoint has the lock. After a reset, its length is that of a log which is gone.
    pub fn lock(&mut self, glance: Glance) {
        let log = &self.state.disk.log;
        let is_trusted = glance.base == log.base || self.settings.mistake == Mistake::StaleLength;
        if is_trusted && log.mark < glance.length {
            self.checkpoint(Some(glance.length));
            self.cx.tell(Fact::Locked);
        } else {
            self.state.memory.extra_checkpoint = None;
            self.cx.tell(Fact::CheckpointSkipped);
        }
    }

    pub fn mark(&mut self, length: Option<u32>) {
        let (memory, log) = (&mut self.state.memory, &mut self.state.disk.log);
        log.mark = length.unwrap_or(log.length());
        (memory.has_image, memory.since_checkpoint) = ([false; 2], 0);
        memory.extra_checkpoint.take_if(|_| length.is_some());
        self.cx.tell(Fact::Checkpointed { mark: log.mark, length: log.length() });
    }
}
