//! Where the files of the site are.

use std::fs::Metadata;
use std::io;
use std::path::{Path, PathBuf};
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::SystemTime;

use tokio::io::{AsyncRead, AsyncSeek, ReadBuf};
use tower_http::services::fs::{self, Backend, TokioFile};

use super::contained::Contained;
use super::packed::{self, OpenFile, PackedMetadata, PackedSite};

/// A folder, or the program itself.
#[derive(Clone, Debug)]
pub enum Source {
    /// A folder from which no path can escape.
    Folder(Contained),
    /// Files that are a part of the program.
    Program(PackedSite),
}

impl Source {
    /// What the path of each file begins with.
    pub fn root(&self) -> &Path {
        match self {
            Self::Folder(folder) => folder.root(),
            Self::Program(_) => Path::new(""),
        }
    }

    /// The whole of a text file, by its path within the site.
    pub async fn text(&self, path: &Path) -> io::Result<String> {
        match self {
            Self::Folder(folder) => {
                tokio::fs::read_to_string(folder.resolve(folder.root().join(path)).await?).await
            }
            Self::Program(site) => packed::open(site, path)?.text(),
        }
    }
}

type IoFuture<T> = Pin<Box<dyn Future<Output = io::Result<T>> + Send>>;

impl Backend for Source {
    type File = File;
    type Metadata = FileMetadata;
    type OpenFuture = IoFuture<File>;
    type MetadataFuture = IoFuture<FileMetadata>;

    fn open(&self, path: PathBuf) -> Self::OpenFuture {
        let source = self.clone();
        Box::pin(async move {
            Ok(match source {
                Self::Folder(folder) => File::Folder(folder.open(path).await?),
                Self::Program(site) => File::Program(packed::open(site, &path)?),
            })
        })
    }

    fn metadata(&self, path: PathBuf) -> Self::MetadataFuture {
        let source = self.clone();
        Box::pin(async move {
            Ok(match source {
                Self::Folder(folder) => FileMetadata::Folder(folder.metadata(path).await?),
                Self::Program(site) => FileMetadata::Program(packed::metadata(site, &path)?),
            })
        })
    }
}

/// An open file.
#[derive(Debug)]
pub enum File {
    /// One of a folder.
    Folder(TokioFile),
    /// One of the program.
    Program(OpenFile),
}

/// A file's metadata.
#[derive(Debug)]
pub enum FileMetadata {
    /// One of a folder.
    Folder(Metadata),
    /// One of the program.
    Program(PackedMetadata),
}

impl fs::File for File {
    type Metadata = FileMetadata;
    type MetadataFuture<'a> = Pin<Box<dyn Future<Output = io::Result<FileMetadata>> + Send + 'a>>;

    fn metadata(&self) -> Self::MetadataFuture<'_> {
        Box::pin(async move {
            Ok(match self {
                Self::Folder(file) => FileMetadata::Folder(file.metadata().await?),
                Self::Program(file) => FileMetadata::Program(file.metadata()),
            })
        })
    }
}

impl fs::Metadata for FileMetadata {
    fn is_dir(&self) -> bool {
        match self {
            Self::Folder(metadata) => metadata.is_dir(),
            Self::Program(metadata) => metadata.is_folder,
        }
    }

    fn modified(&self) -> io::Result<SystemTime> {
        match self {
            Self::Folder(metadata) => metadata.modified(),
            Self::Program(metadata) => metadata.modified.ok_or(io::ErrorKind::Unsupported.into()),
        }
    }

    fn len(&self) -> u64 {
        match self {
            Self::Folder(metadata) => metadata.len(),
            Self::Program(metadata) => metadata.bytes,
        }
    }
}

impl AsyncRead for File {
    fn poll_read(
        self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        match self.get_mut() {
            Self::Folder(file) => Pin::new(file).poll_read(context, buffer),
            Self::Program(file) => Pin::new(file).poll_read(context, buffer),
        }
    }
}

impl AsyncSeek for File {
    fn start_seek(self: Pin<&mut Self>, position: io::SeekFrom) -> io::Result<()> {
        match self.get_mut() {
            Self::Folder(file) => Pin::new(file).start_seek(position),
            Self::Program(file) => Pin::new(file).start_seek(position),
        }
    }

    fn poll_complete(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<u64>> {
        match self.get_mut() {
            Self::Folder(file) => Pin::new(file).poll_complete(context),
            Self::Program(file) => Pin::new(file).poll_complete(context),
        }
    }
}
