//! Streams in a redb file. redb is an embedded store without a log, whose transactions are on disk when they commit.
//!
//! One thread writes. All batches that arrive while it waits for the disk go into its next transaction, so many
//! messages share one sync (group commit: Gray and Reuter, *Transaction Processing*, 1992, section 9.4.6).

use std::ops::RangeInclusive;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::thread;
use std::time::Duration;

use chat_room::bounds::RoomName;
use chat_room::protocol::Content;
use chat_room::room::{Entry, Position};
use ids::written::Id;
use redb::{Database, ReadableDatabase, ReadableTable, ReadableTableMetadata, Table};
use tokio::sync::{mpsc, oneshot};
use tokio::task::spawn_blocking;
use tokio::time::sleep;

use super::file::{ENTRIES, File, LATEST};
use super::record::Record;
use super::{Batch, Opened, StoreError, Stored, is_abandoned};
use crate::chat::ids::Ids;
use crate::chat::limits::ChatLimits;

/// Between two attempts to open a file that is busy, or lacks space.
const RETRY: Duration = Duration::from_millis(250);

type Entries<'a> = Table<'a, (&'static str, u64), &'static [u8]>;
type Latest<'a> = Table<'a, &'static str, (u64, u64)>;

/// A file of streams.
#[derive(Debug)]
pub struct Disk {
    file: Arc<File>,
    writer: Mutex<Option<Writer>>,
    hold: usize,
}

#[derive(Debug)]
struct Writer {
    jobs: mpsc::UnboundedSender<Job>,
    thread: thread::JoinHandle<()>,
}

/// A batch for the thread that writes: its records by their numbers.
struct Job {
    room: RoomName,
    after: Position,
    last: Position,
    records: Vec<(u64, String)>,
    done: oneshot::Sender<Result<Outcome, StoreError>>,
}

/// What has become of a job.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Written,
    /// The stream does not end at the job's position. A commit that reported an error may have succeeded, and another
    /// companion may have had the file before it was reopened.
    Conflict,
    /// The job begins a new room, and no room may give way.
    Full,
}

/// The retention limits.
struct Retention<IsOpen> {
    rooms: u64,
    messages: u64,
    /// Whether a room is open. An open room is never evicted.
    is_open: IsOpen,
}

impl Disk {
    /// Opens or creates a file. Rooms for which `is_open` holds are never evicted.
    ///
    /// # Errors
    ///
    /// If the file cannot be read or created, or `--history` names it and another process has locked it.
    pub async fn open(
        file: PathBuf,
        limits: &ChatLimits,
        is_open: impl Fn(&str) -> bool + Send + 'static,
    ) -> Result<Self, StoreError> {
        let (rooms, messages) = (limits.rooms_max as u64, limits.history_messages);
        let retention = Retention { rooms, messages, is_open };
        let hold = limits.held_messages as usize;
        let path = file.clone();
        let file = Arc::new(match off_thread(move || File::open(path)).await {
            // The file is only the default, so the site and the edge can run without it.
            Err(busy @ StoreError::Busy { .. }) if limits.history.is_none() => {
                tracing::warn!("the chat waits for its file, because {busy}");
                File::closed(file)
            }
            opened => opened?,
        });
        let (jobs, queue) = mpsc::unbounded_channel();
        let writes = Arc::clone(&file);
        let thread = thread::Builder::new()
            .name("chat-history".to_owned())
            .spawn(move || write_all(&writes, queue, &retention))
            .map_err(StoreError::other)?;
        Ok(Self { file, writer: Mutex::new(Some(Writer { jobs, thread })), hold })
    }

    /// Whether this companion has the file.
    pub fn is_open(&self) -> bool {
        self.file.is_open()
    }

    /// Ids that are greater than all in the file. If the file is closed, they begin when it opens.
    pub async fn ids(&self) -> Result<Ids, StoreError> {
        if self.is_open() {
            return Ids::single_worker(self.read(last_id).await?).map_err(StoreError::other);
        }
        let ((ids, lease), file) = (Ids::leased(), Arc::downgrade(&self.file));
        tokio::spawn(async move {
            while let Some(file) = file.upgrade() {
                if let Ok(last) = off_thread(move || file.with(last_id)).await {
                    return lease.take_alone(last);
                }
                sleep(RETRY).await;
            }
        });
        Ok(ids)
    }

    /// The end of a room's stream.
    pub async fn room(&self, room: &RoomName) -> Result<Opened, StoreError> {
        let (entries, _) = self.before(room, u64::MAX, self.hold + 1).await?;
        Ok(Opened::held(entries, self.hold))
    }

    /// Up to `most` entries before a sequence number, the oldest first, and whether there are older ones.
    pub async fn before(
        &self,
        room: &RoomName,
        before: u64,
        most: usize,
    ) -> Result<(Vec<Entry<Content>>, bool), StoreError> {
        let room = room.clone();
        self.read(move |database| {
            let entries = database.begin_read()?.open_table(ENTRIES)?;
            let mut rows = entries.range((&*room, 0)..(&*room, before))?.rev();
            let mut found = rows.by_ref().take(most).map(entry).collect::<Result<Vec<_>, _>>()?;
            found.reverse();
            Ok((found, rows.next().is_some()))
        })
        .await
    }

    /// The first `most` entries in a range of sequence numbers.
    pub async fn range(
        &self,
        room: &RoomName,
        seqs: RangeInclusive<u64>,
        most: usize,
    ) -> Result<Vec<Entry<Content>>, StoreError> {
        let room = room.clone();
        self.read(move |database| {
            let entries = database.begin_read()?.open_table(ENTRIES)?;
            let rows = entries.range((&*room, *seqs.start())..=(&*room, *seqs.end()))?;
            rows.take(most).map(entry).collect()
        })
        .await
    }

    /// Stores a batch. When this completes, it is on disk.
    pub async fn append(&self, batch: &Batch) -> Result<Stored, StoreError> {
        let Batch { room, after, entries } = batch;
        let records = entries.iter().map(|entry| (entry.at.seq, Record::from(entry).text()));
        let last = entries.last().map_or(*after, |entry| entry.at);
        let (done, answer) = oneshot::channel();
        let job = Job { room: room.clone(), after: *after, last, records: records.collect(), done };
        let is_taken = self.lock().as_ref().is_some_and(|writer| writer.jobs.send(job).is_ok());
        let gone = || StoreError::other("the history is closed");
        if !is_taken {
            return Err(gone());
        }
        Ok(match answer.await.map_err(|_| gone())?? {
            Outcome::Written => Stored::Whole,
            Outcome::Conflict => Stored::instead(
                *after,
                self.range(room, after.seq..=u64::MAX, self.hold + 1).await?,
            ),
            Outcome::Full => Stored::Full,
        })
    }

    /// Writes what is left and closes the file.
    pub async fn close(&self) {
        let Some(Writer { jobs, thread }) = self.lock().take() else { return };
        drop(jobs);
        // The thread can only fail by a panic, which has been printed.
        let _ = spawn_blocking(|| thread.join()).await;
    }

    async fn read<T: Send + 'static>(
        &self,
        what: impl Fn(&Database) -> Result<T, redb::Error> + Send + 'static,
    ) -> Result<T, StoreError> {
        let file = Arc::clone(&self.file);
        off_thread(move || file.with(what)).await
    }

    fn lock(&self) -> std::sync::MutexGuard<'_, Option<Writer>> {
        self.writer.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Runs blocking disk IO on a thread of its own, so that it blocks no async task.
async fn off_thread<T: Send + 'static>(
    what: impl FnOnce() -> Result<T, StoreError> + Send + 'static,
) -> Result<T, StoreError> {
    spawn_blocking(what).await.map_err(StoreError::other)?
}

/// The latest id in the file.
fn last_id(database: &Database) -> Result<Option<Id>, redb::Error> {
    let latest = database.begin_read()?.open_table(LATEST)?;
    let mut last = None;
    for room in latest.iter()? {
        let (_, id) = room?.1.value();
        last = last.max(Some(Id::new(id)));
    }
    Ok(last)
}

type Row<'a> = (redb::AccessGuard<'a, (&'static str, u64)>, redb::AccessGuard<'a, &'static [u8]>);

fn entry(row: redb::Result<Row<'_>>) -> Result<Entry<Content>, redb::Error> {
    let (key, value) = row?;
    let record = Record::read(value.value());
    Ok(record.map_err(|error| redb::Error::Corrupted(error.to_string()))?.entry(key.value().1))
}

/// The thread that writes. It ends when no more jobs can come.
fn write_all(
    file: &File,
    mut queue: mpsc::UnboundedReceiver<Job>,
    retention: &Retention<impl Fn(&str) -> bool>,
) {
    while let Some(first) = queue.blocking_recv() {
        let mut jobs = vec![first];
        while let Ok(next) = queue.try_recv() {
            jobs.push(next);
        }
        let written = file.with(|database| write(database, &jobs, retention));
        for (index, job) in jobs.into_iter().enumerate() {
            let outcome = written.as_ref().map(|outcomes| outcomes[index]);
            // The room may have closed meanwhile.
            let _ = job.done.send(outcome.map_err(|error| StoreError::other(error.to_string())));
        }
    }
}

/// Writes jobs in one transaction. After an error, none of them is written.
fn write(
    database: &Database,
    jobs: &[Job],
    retention: &Retention<impl Fn(&str) -> bool>,
) -> Result<Vec<Outcome>, redb::Error> {
    let transaction = database.begin_write()?;
    let outcomes: Vec<_> = {
        let mut entries = transaction.open_table(ENTRIES)?;
        let mut latest = transaction.open_table(LATEST)?;
        let write = |job| write_job(&mut entries, &mut latest, job, retention);
        jobs.iter().map(write).collect::<Result<_, _>>()?
    };
    if outcomes.contains(&Outcome::Written) {
        transaction.commit()?;
    }
    Ok(outcomes)
}

fn write_job(
    entries: &mut Entries<'_>,
    latest: &mut Latest<'_>,
    job: &Job,
    retention: &Retention<impl Fn(&str) -> bool>,
) -> Result<Outcome, redb::Error> {
    let room = &*job.room;
    let last = entries.range((room, 0)..=(room, u64::MAX))?.next_back().map(entry).transpose()?;
    if last.map_or(Position::START, |last| last.at) != job.after {
        return Ok(Outcome::Conflict);
    }
    if job.records.is_empty() {
        return Ok(Outcome::Written);
    }
    let needs_space = latest.get(room)?.is_none() && latest.len()? >= retention.rooms;
    if needs_space && !evict_room(entries, latest, &retention.is_open)? {
        return Ok(Outcome::Full);
    }
    for (seq, record) in &job.records {
        entries.insert((room, *seq), record.as_bytes())?;
    }
    // All older ones, because the limit may have been higher before a restart.
    if let Some(old) = job.last.seq.checked_sub(retention.messages) {
        entries.retain_in((room, 0)..=(room, old), |_, _| false)?;
    }
    latest.insert(room, (job.last.seq, job.last.id.get()))?;
    Ok(Outcome::Written)
}

/// Deletes the closed room that was silent for the longest time, if it is abandoned. Returns whether there was one.
fn evict_room(
    entries: &mut Entries<'_>,
    latest: &mut Latest<'_>,
    is_open: impl Fn(&str) -> bool,
) -> Result<bool, redb::Error> {
    let mut abandoned = Vec::new();
    for room in latest.iter()? {
        let (name, last) = room?;
        let id = Id::new(last.value().1);
        if is_abandoned(id) && !is_open(name.value()) {
            abandoned.push((id, name.value().to_owned()));
        }
    }
    let Some((_, room)) = abandoned.iter().min() else { return Ok(false) };
    let room = room.as_str();
    entries.retain_in((room, 0)..=(room, u64::MAX), |_, _| false)?;
    latest.remove(room)?;
    tracing::info!(room, "deleted a room that was silent for 30 days, to make space for a new one");
    Ok(true)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chat::ids::days_ago;

    /// So many messages after a position, which were sent so many days ago.
    fn batch(room: &str, after: Position, count: u64, days: u64) -> Batch {
        let said = Content { name: "Ada".try_into().unwrap(), text: "Hi".try_into().unwrap() };
        let entries = (after.seq + 1..=after.seq + count).map(|seq| {
            let at = Position { seq, id: Id::new(days_ago(days).get() + seq) };
            Entry { at, who: 7, mine: seq, said: said.clone() }
        });
        Batch { room: room.try_into().unwrap(), after, entries: entries.collect() }
    }

    /// Appends such messages to a room. Returns whether there was space.
    async fn say(disk: &Disk, room: &str, count: u64, days: u64) -> bool {
        let opened = disk.room(&room.try_into().unwrap()).await.unwrap();
        let after = opened.entries.last().map_or(opened.floor, |entry| entry.at);
        match disk.append(&batch(room, after, count, days)).await.unwrap() {
            Stored::Whole => true,
            Stored::Full => false,
            other => panic!("{other:?}"),
        }
    }

    async fn numbers(disk: &Disk, room: &str) -> Vec<u64> {
        let (entries, _) = disk.before(&room.try_into().unwrap(), u64::MAX, 100).await.unwrap();
        entries.iter().map(|entry| entry.at.seq).collect()
    }

    #[tokio::test]
    async fn less_may_be_kept_than_before() {
        let folder = tempfile::tempdir().unwrap();
        let mut limits = ChatLimits::of(&[]);
        for (retention, kept) in [(20, 1..=10), (3, 18..=20)] {
            limits.history_messages = retention;
            let disk = Disk::open(folder.path().join("chat"), &limits, |_| true).await.unwrap();
            assert!(say(&disk, "room", 10, 0).await);
            assert_eq!(numbers(&disk, "room").await, Vec::from_iter(kept));
            disk.close().await;
        }
    }

    #[tokio::test]
    async fn only_a_closed_room_that_was_silent_for_30_days_gives_way() {
        let folder = tempfile::tempdir().unwrap();
        let limits = ChatLimits::of(&["--rooms-max", "4"]);
        let is_open = |room: &str| room == "open";
        let disk = Disk::open(folder.path().join("chat"), &limits, is_open).await.unwrap();
        let rooms = [("open", 90), ("oldest", 60), ("old", 31), ("recent", 29)];
        for (room, days) in rooms {
            assert!(say(&disk, room, 1, days).await);
        }
        for (new, has_space, left) in
            [("a", true, [1, 0, 1, 1]), ("b", true, [1, 0, 0, 1]), ("c", false, [1, 0, 0, 1])]
        {
            assert_eq!(say(&disk, new, 1, 0).await, has_space);
            assert_eq!(numbers(&disk, new).await.len(), usize::from(has_space));
            for ((room, _), left) in rooms.into_iter().zip(left) {
                assert_eq!(numbers(&disk, room).await.len(), left, "{room} after {new}");
            }
        }
        assert!(say(&disk, "recent", 1, 0).await);
    }

    #[tokio::test]
    async fn a_batch_overwrites_no_entry() {
        let folder = tempfile::tempdir().unwrap();
        let limits = ChatLimits::of(&[]);
        let disk = Disk::open(folder.path().join("chat"), &limits, |_| true).await.unwrap();
        assert!(say(&disk, "room", 2, 1).await);
        let stale = disk.append(&batch("room", Position::START, 3, 0)).await.unwrap();
        assert!(matches!(stale, Stored::Behind(newer) if newer.len() == 2));
        let elsewhere = Position { seq: 2, id: Id::new(1) };
        let diverged = disk.append(&batch("room", elsewhere, 1, 0)).await.unwrap();
        assert!(matches!(diverged, Stored::Diverged));
        assert_eq!(numbers(&disk, "room").await, [1, 2]);
    }
}
