//! `cargo xtask package`: what a release offers, below the target folder. There is an archive of each program, one of
//! the site for a host, and a list of their digests.
//!
//! Before that the programs are installed by `cargo install`, which is too slow for each run of the tests.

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
use crate::test::{self, Counts, Installed};
use crate::{run, site};

/// The package whose program contains the site.
pub const MANIFEST: &str = "crates/faultline/Cargo.toml";

/// By this its build learns where the site is.
pub const PACK: &str = "FAULTLINE_PACK";

/// The programs. Each has a package of its name, and the README of its archive in `xtask/templates`.
pub const PROGRAMS: [&str; 3] = [FULL, COMPANION, DESIGN];
pub const FULL: &str = "faultline";
pub const COMPANION: &str = "faultline-companion";
pub const DESIGN: &str = "faultline-design";

/// What else stands beside a program.
const LICENCES: [&str; 3] = ["LICENSE-APACHE", "LICENSE-MIT", "THIRD-PARTY.txt"];

/// The digests, as `sha256sum --check` reads them.
const DIGESTS: &str = "SHA256SUMS";

/// The target folder of the installed programs.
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
    let installed = Installed::from_git(project, tools)?;
    must_work("the installation", &installed.test(project, tools, None)?)?;
    site::for_host(project, tools)?;
    let full = part("put the released site into the program", || {
        test::from_git(project, tools, FULL, Some(&project.site()))
    })?;
    let (folder, unpacked) = (project.target.join("archives"), target(project).join("unpacked"));
    for folder in [&folder, &unpacked] {
        if folder.exists() {
            fs::remove_dir_all(folder)?;
        }
        fs::create_dir_all(folder)?;
    }
    let mut digests = String::new();
    let mut pack_and_unpack = |name: &str, program: &Path| {
        println!("{name} has {} bytes.", program.metadata()?.len());
        let file = program.file_name().context("a program has a name")?;
        let readme = project.root.join(format!("xtask/templates/{name}.md"));
        let mut files = vec![(program.to_owned(), file.into()), (readme, "README.md".into())];
        files.extend(LICENCES.map(|name| (project.root.join(name), name.into())));
        let name = format!("{name}-{}-{}", env!("CARGO_PKG_VERSION"), project::host()?);
        let (packed, digest) = archive(&folder, &name, &files)?;
        digests += &digest;
        tar::Archive::new(GzDecoder::new(File::open(packed)?)).unpack(&unpacked)?;
        anyhow::Ok(unpacked.join(name).join(file))
    };
    let archived = Installed {
        full: pack_and_unpack(FULL, &full)?,
        companion: pack_and_unpack(COMPANION, &installed.companion)?,
        design: pack_and_unpack(DESIGN, &installed.design)?,
    };
    must_work("the content of the archives", &archived.test(project, tools, None)?)?;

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
