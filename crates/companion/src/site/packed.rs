//! A site that is a part of the program.

use std::borrow::Cow;
use std::io::{self, Cursor, Read};
use std::path::{Component, Path};
use std::pin::Pin;
use std::task::{Context, Poll};
use std::time::SystemTime;

use flate2::read::GzDecoder;
use tokio::io::{AsyncRead, AsyncSeek, ReadBuf};

/// The suffix under which a file is served still compressed, to a browser that accepts gzip.
const GZIP: &str = ".gz";

/// A file of a site that is a part of the program.
#[derive(Debug)]
pub struct PackedFile {
    /// Its path within the site, with slashes.
    pub path: &'static str,
    /// Its contents, packed by gzip where `unpacked` says so.
    pub bytes: &'static [u8],
    /// How many bytes it has once it is unpacked; none where it is not packed.
    pub unpacked: Option<u64>,
}

/// All files of such a site.
pub type PackedSite = &'static [PackedFile];

/// An open file.
#[derive(Debug)]
pub struct OpenFile {
    contents: Cursor<Cow<'static, [u8]>>,
}

/// A file's size and modification time.
#[derive(Debug, Clone, Copy)]
pub struct PackedMetadata {
    /// Its length in bytes.
    pub bytes: u64,
    /// Whether it is a folder.
    pub is_folder: bool,
    /// The modification time of the program, because the site changes only with it.
    pub modified: Option<SystemTime>,
}

/// A path within the site, with slashes, and without the `./` that `ServeDir` puts before it.
fn plain(path: &Path) -> Option<String> {
    let names = path.components().filter(|part| *part != Component::CurDir);
    let names = names.map(|part| part.as_os_str().to_str()).collect::<Option<Vec<_>>>()?;
    Some(names.join("/"))
}

/// The file of a path, and whether the path asks for it compressed.
fn find(site: PackedSite, path: &Path) -> io::Result<(&'static PackedFile, bool)> {
    let path = plain(path).ok_or(io::ErrorKind::NotFound)?;
    let (path, is_packed) = path.strip_suffix(GZIP).map_or((&*path, false), |path| (path, true));
    let file = site.iter().find(|file| file.path == path).ok_or(io::ErrorKind::NotFound)?;
    if is_packed && file.unpacked.is_none() {
        return Err(io::ErrorKind::NotFound.into());
    }
    Ok((file, is_packed))
}

/// How large a file is.
pub fn metadata(site: PackedSite, path: &Path) -> io::Result<PackedMetadata> {
    let folder = plain(path).unwrap_or_default();
    let is_within = |file: &PackedFile| {
        Path::new(file.path).ancestors().skip(1).any(|at| at == Path::new(&folder))
    };
    if site.iter().any(is_within) {
        return Ok(PackedMetadata { bytes: 0, is_folder: true, modified: program_modified() });
    }
    let (file, is_packed) = find(site, path)?;
    let bytes = file.bytes.len() as u64;
    let bytes = if is_packed { bytes } else { file.unpacked.unwrap_or(bytes) };
    Ok(PackedMetadata { bytes, is_folder: false, modified: program_modified() })
}

/// The contents of a file.
pub fn open(site: PackedSite, path: &Path) -> io::Result<OpenFile> {
    let (file, is_packed) = find(site, path)?;
    let contents = if is_packed || file.unpacked.is_none() {
        Cow::Borrowed(file.bytes)
    } else {
        let mut plain = Vec::new();
        GzDecoder::new(file.bytes).read_to_end(&mut plain)?;
        Cow::Owned(plain)
    };
    Ok(OpenFile { contents: Cursor::new(contents) })
}

fn program_modified() -> Option<SystemTime> {
    std::env::current_exe().ok()?.metadata().ok()?.modified().ok()
}

impl OpenFile {
    /// The whole, as text.
    pub fn text(self) -> io::Result<String> {
        let text = String::from_utf8(self.contents.into_inner().into_owned());
        text.map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))
    }

    /// How large it is.
    pub fn metadata(&self) -> PackedMetadata {
        let bytes = self.contents.get_ref().len() as u64;
        PackedMetadata { bytes, is_folder: false, modified: program_modified() }
    }
}

impl AsyncRead for OpenFile {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        Pin::new(&mut self.contents).poll_read(context, buffer)
    }
}

impl AsyncSeek for OpenFile {
    fn start_seek(mut self: Pin<&mut Self>, position: io::SeekFrom) -> io::Result<()> {
        Pin::new(&mut self.contents).start_seek(position)
    }

    fn poll_complete(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<u64>> {
        Pin::new(&mut self.contents).poll_complete(context)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// “abc”, as `printf abc | gzip -n` packs it.
    const ABC: &[u8] =
        &[31, 139, 8, 0, 0, 0, 0, 0, 0, 3, 75, 76, 74, 6, 0, 194, 65, 36, 53, 3, 0, 0, 0];
    const SITE: PackedSite = &[
        PackedFile { path: "v/a.js", bytes: ABC, unpacked: Some(3) },
        PackedFile { path: "b.jpg", bytes: b"picture", unpacked: None },
    ];

    #[test]
    fn a_file_is_given_packed_or_plain() {
        let read = |path: &str| open(SITE, Path::new(path)).map(|file| file.contents.into_inner());
        assert_eq!(*read("v/a.js").unwrap(), *b"abc");
        assert_eq!(*read("v/a.js.gz").unwrap(), *ABC);
        assert_eq!(*read("./b.jpg").unwrap(), *b"picture");
        assert!(
            ["", "./", "v", "./v"]
                .iter()
                .all(|path| metadata(SITE, Path::new(path)).unwrap().is_folder)
        );
        for absent in ["b.jpg.gz", "a.js", "v", ""] {
            assert_eq!(read(absent).unwrap_err().kind(), io::ErrorKind::NotFound, "{absent}");
        }
        let bytes = |path: &str| metadata(SITE, Path::new(path)).unwrap().bytes;
        assert_eq!((bytes("v/a.js"), bytes("v/a.js.gz"), bytes("b.jpg")), (3, 23, 7));
    }
}
