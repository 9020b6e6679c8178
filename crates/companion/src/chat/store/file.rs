//! The redb file: it is private to its user, and is opened again after an error.

use std::fs::{DirBuilder, OpenOptions};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{PoisonError, RwLock};

use redb::{Database, TableDefinition};

use super::{StoreError, holder};

/// A record by its room and its number in the stream.
pub const ENTRIES: TableDefinition<(&str, u64), &[u8]> = TableDefinition::new("entries");
/// The number and the id of a room's latest entry.
pub const LATEST: TableDefinition<&str, (u64, u64)> = TableDefinition::new("latest");

/// What redb may keep in memory, in bytes; rooms hold their own latest messages.
const CACHE_BYTES: usize = 16 * 1024 * 1024;

/// The database. After one failed write, as on a full disk, redb refuses all work until it is reopened.
#[derive(Debug)]
pub struct File {
    path: PathBuf,
    database: RwLock<Option<Database>>,
    /// Whether there is a database. Async tasks ask, and must not wait for the lock.
    is_open: AtomicBool,
}

impl File {
    /// Opens or creates a file. While there is no space for that, the file stays closed.
    pub fn open(path: PathBuf) -> Result<Self, StoreError> {
        match create(&path) {
            Ok(new) => Ok(Self { path, database: Some(new).into(), is_open: true.into() }),
            Err(redb::Error::DatabaseAlreadyOpen) => {
                Err(StoreError::Busy { holder: holder::of(&path), file: path })
            }
            Err(redb::Error::Io(error)) if lacks_space(&error) => {
                tracing::warn!(%error, file = %path.display(), "the chat waits for space");
                Ok(Self::closed(path))
            }
            Err(error) => Err(StoreError::Unopened { file: path, source: error.into() }),
        }
    }

    /// A file that is opened by the first work for which it is free.
    pub fn closed(path: PathBuf) -> Self {
        Self { path, database: None.into(), is_open: false.into() }
    }

    /// Whether this process has the file.
    pub fn is_open(&self) -> bool {
        self.is_open.load(Ordering::Relaxed)
    }

    /// Works with the database, and opens it first if it is closed or an earlier error has made it unusable.
    pub fn with<T>(
        &self,
        work: impl Fn(&Database) -> Result<T, redb::Error>,
    ) -> Result<T, StoreError> {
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
            let new = create(&self.path);
            self.is_open.store(new.is_ok(), Ordering::Relaxed);
            let new = new.map_err(|error| match error {
                redb::Error::DatabaseAlreadyOpen => {
                    StoreError::Busy { file: self.path.clone(), holder: None }
                }
                error => StoreError::other(error),
            })?;
            tracing::info!("opened the chat’s file");
            work(database.insert(new)).map_err(StoreError::other)
        })
    }
}

fn lacks_space(error: &io::Error) -> bool {
    use ErrorKind::{FileTooLarge, QuotaExceeded, StorageFull};
    matches!(error.kind(), FileTooLarge | QuotaExceeded | StorageFull)
}

fn create(path: &Path) -> Result<Database, redb::Error> {
    let (mut folders, mut options) = (DirBuilder::new(), OpenOptions::new());
    #[cfg(unix)]
    {
        std::os::unix::fs::DirBuilderExt::mode(&mut folders, 0o700);
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    }
    let path = std::path::absolute(path)?;
    let missing = path.ancestors().take_while(|path| !path.exists()).count();
    if let Some(folder) = path.parent() {
        folders.recursive(true).create(folder)?;
    }
    options.read(true).write(true).create(true).truncate(false).open(&path)?;
    // A power cut can lose a new name until its folder is synced. Not every system can sync a folder.
    for folder in path.ancestors().skip(1).take(missing) {
        let _ = std::fs::File::open(folder).and_then(|folder| folder.sync_all());
    }
    let database = Database::builder().set_cache_size(CACHE_BYTES).create(&path)?;
    // The tables are there from the start, so that readers need not check.
    let transaction = database.begin_write()?;
    transaction.open_table(ENTRIES)?;
    transaction.open_table(LATEST)?;
    transaction.commit()?;
    // Only here is it certain that the file is a chat's.
    #[cfg(unix)]
    if let Err(error) = make_private(&path) {
        let file = path.display();
        tracing::warn!(%error, %file, "other users can read the chat’s file: give it mode 600");
    }
    Ok(database)
}

/// Takes all rights from the group and from others, as for a file that was copied or restored.
#[cfg(unix)]
fn make_private(path: &Path) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt;

    let mode = path.metadata()?.permissions().mode();
    if mode & 0o077 != 0 {
        std::fs::set_permissions(path, PermissionsExt::from_mode(mode & 0o700))?;
        tracing::info!(file = %path.display(), "made the chat’s file readable only by its user");
    }
    Ok(())
}

#[cfg(all(test, unix))]
mod tests {
    use std::fs;
    use std::os::unix::fs::PermissionsExt;

    use super::*;

    fn mode(path: &Path) -> u32 {
        path.metadata().unwrap().permissions().mode() & 0o777
    }

    #[test]
    fn the_file_and_its_new_folders_are_private() {
        let home = tempfile::tempdir().unwrap();
        fs::set_permissions(&home, PermissionsExt::from_mode(0o755)).unwrap();
        let path = home.path().join("share/faultline/chat.redb");
        drop(File::open(path.clone()).unwrap());
        assert_eq!(
            Vec::from_iter(path.ancestors().take(4).map(mode)),
            [0o600, 0o700, 0o700, 0o755]
        );
        fs::set_permissions(&path, PermissionsExt::from_mode(0o664)).unwrap();
        drop(File::open(path.clone()).unwrap());
        assert_eq!(mode(&path), 0o600);
    }

    #[test]
    fn a_file_of_another_kind_stays_as_it_is() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("notes.txt");
        fs::write(&path, "Notes").unwrap();
        fs::set_permissions(&path, PermissionsExt::from_mode(0o644)).unwrap();
        assert!(matches!(File::open(path.clone()), Err(StoreError::Unopened { .. })));
        assert_eq!((mode(&path), fs::read(&path).unwrap()), (0o644, b"Notes".into()));
    }
}
