//! Streams in a redb file. redb is an embedded store without a log, whose transactions are on disk when they commit.
//!
//! One thread writes. All batches that arrive while it waits for the disk go into its next transaction, so many
//! messages share one sync (group commit: Gray and Reuter, *Transaction Processing*, 1992, section 9.4.6).

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::thread;

use chat_room::bounds::RoomName;
use chat_room::protocol::Content;
use chat_room::room::{Entry, Position};
use ids::written::Id;
use redb::{
    Database, ReadableDatabase, ReadableTable, ReadableTableMetadata, Table, TableDefinition,
};
use tokio::sync::{mpsc, oneshot};
use tokio::task::spawn_blocking;

use super::record::Record;
use super::{Batch, Opened, StoreError, Stored, holder};
use crate::chat::limits::ChatLimits;

/// A record by its room and its number in the stream.
const ENTRIES: TableDefinition<(&str, u64), &[u8]> = TableDefinition::new("entries");
/// The number and the id of a room's latest entry.
const LATEST: TableDefinition<&str, (u64, u64)> = TableDefinition::new("latest");

/// What redb may keep in memory, in bytes; rooms hold their own latest messages.
const CACHE_BYTES: usize = 16 * 1024 * 1024;

/// A file of streams.
#[derive(Debug)]
pub struct Disk {
    file: Arc<File>,
    writer: Mutex<Option<Writer>>,
    hold: usize,
}

/// The database. After one failed write, as on a full disk, redb refuses all work until it is reopened.
#[derive(Debug)]
struct File {
    path: PathBuf,
    database: RwLock<Option<Database>>,
}

impl File {
    /// Works with the database, and reopens it first where an earlier error has made it unusable.
    fn with<T>(&self, work: impl Fn(&Database) -> Result<T, redb::Error>) -> Result<T, StoreError> {
        let attempt = |database: &Option<Database>| match work(database.as_ref()?) {
            Err(redb::Error::PreviousIo) => None,
            done => Some(done.map_err(StoreError::other)),
        };
        if let Some(done) = attempt(&self.database.read().unwrap_or_else(PoisonError::into_inner)) {
            return done;
        }
        let mut database = self.database.write().unwrap_or_else(PoisonError::into_inner);
        // Another thread may have reopened it meanwhile.
        attempt(&database).unwrap_or_else(|| {
            // The old one holds the lock on the file.
            *database = None;
            let new = create(&self.path).map_err(StoreError::other)?;
            tracing::info!("reopened the chat’s file after an error");
            work(database.insert(new)).map_err(StoreError::other)
        })
    }
}

#[derive(Debug)]
struct Writer {
    jobs: mpsc::UnboundedSender<Job>,
    thread: thread::JoinHandle<()>,
}

/// A batch for the thread that writes: its records by their numbers.
struct Job {
    room: RoomName,
    last: Position,
    records: Vec<(u64, String)>,
    done: oneshot::Sender<Result<(), StoreError>>,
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
    /// If another process has locked it, or it cannot be read or created.
    pub async fn open(
        file: PathBuf,
        limits: &ChatLimits,
        is_open: impl Fn(&str) -> bool + Send + 'static,
    ) -> Result<Self, StoreError> {
        let (rooms, messages) = (limits.rooms_max as u64, limits.history_messages);
        let retention = Retention { rooms, messages, is_open };
        let hold = limits.held_messages as usize;
        let file = Arc::new(off_thread(move || open(file)).await?);
        let (jobs, queue) = mpsc::unbounded_channel();
        let writes = Arc::clone(&file);
        let thread = thread::Builder::new()
            .name("chat-history".to_owned())
            .spawn(move || write_all(&writes, queue, &retention))
            .map_err(StoreError::other)?;
        Ok(Self { file, writer: Mutex::new(Some(Writer { jobs, thread })), hold })
    }

    /// The latest id in the file.
    pub async fn last_id(&self) -> Result<Option<Id>, StoreError> {
        self.read(|database| {
            let latest = database.begin_read()?.open_table(LATEST)?;
            let mut last = None;
            for room in latest.iter()? {
                let (_, id) = room?.1.value();
                last = last.max(Some(Id::new(id)));
            }
            Ok(last)
        })
        .await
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
            let mut found = Vec::new();
            for row in rows.by_ref().take(most) {
                let (key, value) = row?;
                found.push((key.value().1, value.value().to_vec()));
            }
            Ok((found, rows.next().is_some()))
        })
        .await
        .and_then(|(found, more)| {
            let entries = found
                .iter()
                .rev()
                .map(|(seq, bytes)| Record::read(bytes).map(|record| record.entry(*seq)));
            Ok((entries.collect::<Result<_, _>>()?, more))
        })
    }

    /// Stores a batch. When this completes, it is on disk.
    pub async fn append(&self, batch: &Batch) -> Result<Stored, StoreError> {
        let records: Vec<_> =
            batch.entries.iter().map(|entry| (entry.at.seq, Record::from(entry).text())).collect();
        let last = batch.entries.last().map_or(batch.after, |entry| entry.at);
        let (done, answer) = oneshot::channel();
        let job = Job { room: batch.room.clone(), last, records, done };
        let is_taken = self.lock().as_ref().is_some_and(|writer| writer.jobs.send(job).is_ok());
        let gone = || StoreError::other("the history is closed");
        if !is_taken {
            return Err(gone());
        }
        answer.await.map_err(|_| gone())?.map(|()| Stored::Whole)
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

fn open(file: PathBuf) -> Result<File, StoreError> {
    match create(&file) {
        Ok(new) => Ok(File { path: file, database: Some(new).into() }),
        Err(redb::Error::DatabaseAlreadyOpen) => {
            Err(StoreError::Busy { holder: holder::of(&file), file })
        }
        Err(error) => Err(StoreError::Unopened { file, source: error.into() }),
    }
}

fn create(file: &Path) -> Result<Database, redb::Error> {
    if let Some(folder) = file.parent() {
        fs::create_dir_all(folder)?;
    }
    let database = Database::builder().set_cache_size(CACHE_BYTES).create(file)?;
    // The tables are there from the start, so that readers need not check.
    let transaction = database.begin_write()?;
    transaction.open_table(ENTRIES)?;
    transaction.open_table(LATEST)?;
    transaction.commit()?;
    Ok(database)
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
        let why = written.err().map(|error| error.to_string());
        for job in jobs {
            let answer = why.clone().map_or(Ok(()), |why| Err(StoreError::other(why)));
            // The room may have closed meanwhile.
            let _ = job.done.send(answer);
        }
    }
}

/// Writes jobs in one transaction: all of them or none.
fn write(
    database: &Database,
    jobs: &[Job],
    retention: &Retention<impl Fn(&str) -> bool>,
) -> Result<(), redb::Error> {
    let transaction = database.begin_write()?;
    {
        let mut entries = transaction.open_table(ENTRIES)?;
        let mut latest = transaction.open_table(LATEST)?;
        for job in jobs {
            let room = &*job.room;
            if latest.get(room)?.is_none() {
                let too_many = (latest.len()? + 1).saturating_sub(retention.rooms);
                evict_rooms(&mut entries, &mut latest, too_many, &retention.is_open)?;
            }
            for (seq, record) in &job.records {
                entries.insert((room, *seq), record.as_bytes())?;
            }
            // All older ones, because the limit may have been higher before a restart.
            if let Some(old) = job.last.seq.checked_sub(retention.messages) {
                entries.retain_in((room, 0)..=(room, old), |_, _| false)?;
            }
            latest.insert(room, (job.last.seq, job.last.id.get()))?;
        }
    }
    transaction.commit()?;
    Ok(())
}

/// Evicts `count` closed rooms: those whose latest message has the oldest id.
fn evict_rooms(
    entries: &mut Table<'_, (&'static str, u64), &'static [u8]>,
    latest: &mut Table<'_, &'static str, (u64, u64)>,
    count: u64,
    is_open: impl Fn(&str) -> bool,
) -> Result<(), redb::Error> {
    if count == 0 {
        return Ok(());
    }
    let mut silent = Vec::new();
    for room in latest.iter()? {
        let (name, last) = room?;
        if !is_open(name.value()) {
            silent.push((last.value().1, name.value().to_owned()));
        }
    }
    silent.sort_unstable();
    for (_, room) in silent.iter().take(usize::try_from(count).unwrap_or(usize::MAX)) {
        let room = room.as_str();
        entries.retain_in((room, 0)..=(room, u64::MAX), |_, _| false)?;
        latest.remove(room)?;
        tracing::info!(room, "deleted the room that was silent for the longest time");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Says so many things in a room, after what has been said there.
    async fn say(disk: &Disk, room: &RoomName, count: u64) {
        let opened = disk.room(room).await.unwrap();
        let after = opened.entries.last().map_or(opened.floor, |entry| entry.at);
        let said = Content { name: "Ada".try_into().unwrap(), text: "Hi".try_into().unwrap() };
        let entries = (after.seq + 1..=after.seq + count).map(|seq| {
            let at = Position { seq, id: Id::new(100 + seq) };
            Entry { at, who: 7, mine: seq, said: said.clone() }
        });
        let batch = Batch { room: room.clone(), after, entries: entries.collect() };
        assert!(matches!(disk.append(&batch).await, Ok(Stored::Whole)));
    }

    async fn numbers(disk: &Disk, room: &RoomName) -> Vec<u64> {
        let (entries, _) = disk.before(room, u64::MAX, 100).await.unwrap();
        entries.iter().map(|entry| entry.at.seq).collect()
    }

    #[tokio::test]
    async fn less_may_be_kept_than_before() {
        let folder = tempfile::tempdir().unwrap();
        let mut limits = ChatLimits::of(&[]);
        let room = RoomName::try_from("room").unwrap();
        for (retention, kept) in [(20, 1..=10), (3, 18..=20)] {
            limits.history_messages = retention;
            let disk = Disk::open(folder.path().join("chat"), &limits, |_| true).await.unwrap();
            say(&disk, &room, 10).await;
            assert_eq!(numbers(&disk, &room).await, Vec::from_iter(kept));
            disk.close().await;
        }
    }

    #[tokio::test]
    async fn rooms_that_are_open_are_not_forgotten() {
        let folder = tempfile::tempdir().unwrap();
        let limits = ChatLimits::of(&["--rooms-max", "2"]);
        let is_open = |room: &str| room != "left";
        let disk = Disk::open(folder.path().join("chat"), &limits, is_open).await.unwrap();
        let [silent, left, new] = ["silent", "left", "new"].map(|room| room.try_into().unwrap());
        say(&disk, &silent, 1).await;
        say(&disk, &left, 2).await;
        say(&disk, &new, 3).await;
        assert_eq!(numbers(&disk, &silent).await, [1]);
        assert!(numbers(&disk, &left).await.is_empty());
        assert_eq!(numbers(&disk, &new).await, [1, 2, 3]);
    }
}
