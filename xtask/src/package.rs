//! `cargo xtask package`: what a release offers, below the target folder. One archive has the program with
//! the site inside, one the site for a host, and a list has their digests.
//!
//! Before that the program is installed by `cargo install`, which is too slow for each run of the tests.

use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, ensure};
use flate2::Compression;
use flate2::read::GzDecoder;
use flate2::write::GzEncoder;
use sha2::{Digest, Sha256};

use crate::parts::{self, part};
use crate::project::{self, Project};
use crate::setup::Toolbox;
use crate::test::{self, Counts};
use crate::{run, site};

/// The package whose program contains the site.
pub const MANIFEST: &str = "crates/faultline/Cargo.toml";

/// By this its build learns where the site is.
pub const PACK: &str = "FAULTLINE_PACK";

/// What stands beside the program, by its name there.
const BESIDE: [(&str, &str); 4] = [
    ("LICENSE-APACHE", "LICENSE-APACHE"),
    ("LICENSE-MIT", "LICENSE-MIT"),
    ("README.md", "xtask/templates/package.md"),
    ("THIRD-PARTY.txt", "THIRD-PARTY.txt"),
];

/// The digests, as `sha256sum --check` reads them.
const DIGESTS: &str = "SHA256SUMS";

/// The target folder of the program with the site inside.
pub fn target(project: &Project) -> PathBuf {
    project.target.join("package")
}

/// Makes the archives.
pub fn package(project: &Project, tools: &Toolbox) -> Result<()> {
    let changes =
        run::read(tools.command("git").args(["status", "--porcelain", "--untracked-files=no"]))?;
    ensure!(
        changes.is_empty(),
        "the archives are made of the last commit, so commit these first:\n{changes}"
    );
    must_work("the installed program", &test::try_installing(project, tools)?)?;
    site::for_host(project, tools)?;
    let program = part("put the released site into the program", || {
        test::from_git(project, tools, Some(&project.site()))
    })?;
    let (folder, unpacked) = (project.target.join("archives"), target(project).join("unpacked"));
    for folder in [&folder, &unpacked] {
        if folder.exists() {
            fs::remove_dir_all(folder)?;
        }
        fs::create_dir_all(folder)?;
    }
    let name = format!("faultline-{}-{}", env!("CARGO_PKG_VERSION"), project::host()?);
    let file = program.file_name().context("a program has a name")?;
    let mut files = vec![(program.clone(), PathBuf::from(file))];
    files.extend(BESIDE.map(|(name, from)| (project.root.join(from), PathBuf::from(name))));
    let (packed, mut digests) = archive(&folder, &name, &files)?;
    tar::Archive::new(GzDecoder::new(File::open(packed)?)).unpack(&unpacked)?;
    let tried = test::try_program(project, tools, &unpacked.join(name).join(file))?;
    must_work("the program of the archive", &tried)?;

    let site = project.site();
    let files: Vec<(PathBuf, PathBuf)> = site::files(&site)?
        .into_iter()
        .filter(|file| file.file_name().is_none_or(|name| name.as_encoded_bytes()[0] != b'.'))
        .map(|file| Ok((file.clone(), file.strip_prefix(&site)?.to_owned())))
        .collect::<Result<_>>()?;
    let name = format!("faultline-site-{}", env!("CARGO_PKG_VERSION"));
    digests += &archive(&folder, &name, &files)?.1;
    fs::write(folder.join(DIGESTS), digests)?;
    print!("{}", parts::table());
    println!("The program has {} bytes.", program.metadata()?.len());
    println!("The archives are in {}.", folder.display());
    Ok(())
}

fn must_work(what: &str, counts: &Counts) -> Result<()> {
    ensure!(counts.failed == 0, "{what} does not work: {counts}");
    ensure!(counts.skipped == 0, "{what} was not tried, so it is not released");
    Ok(())
}

/// Writes an archive with one folder in it; returns its path, and the line with its digest. The files are
/// given by where they are and where they go.
fn archive(folder: &Path, name: &str, files: &[(PathBuf, PathBuf)]) -> Result<(PathBuf, String)> {
    let file = format!("{name}.tar.gz");
    let path = folder.join(&file);
    let mut archive = tar::Builder::new(GzEncoder::new(File::create(&path)?, Compression::best()));
    // The same files make the same archive, whoever builds it and when.
    archive.mode(tar::HeaderMode::Deterministic);
    for (from, to) in files {
        archive
            .append_path_with_name(from, Path::new(name).join(to))
            .with_context(|| format!("could not pack {}", from.display()))?;
    }
    archive.into_inner()?.finish()?;
    let digest = Sha256::digest(fs::read(&path)?);
    let digest: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
    Ok((path, format!("{digest}  {file}\n")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_archive_has_one_folder_and_its_digest_is_told() {
        let folder = tempfile::tempdir().unwrap();
        let from = folder.path().join("from.txt");
        fs::write(&from, "hello").unwrap();
        let files = [(from, PathBuf::from("to/there.txt"))];
        let (_, line) = archive(folder.path(), "thing-1", &files).unwrap();
        let packed = fs::read(folder.path().join("thing-1.tar.gz")).unwrap();
        let digest: String = Sha256::digest(&packed).iter().map(|b| format!("{b:02x}")).collect();
        assert_eq!(line, format!("{digest}  thing-1.tar.gz\n"));
        let mut archive = tar::Archive::new(GzDecoder::new(&packed[..]));
        let paths = archive.entries().unwrap().map(|entry| entry.unwrap().path().unwrap().into());
        assert_eq!(paths.collect::<Vec<PathBuf>>(), [Path::new("thing-1/to/there.txt")]);
    }
}
