//! The release site: made by the workspace's program `bundler` when something that it is made of has
//! changed. For a host it is also compressed beside each file, so that a server has nothing to compress.

use std::env;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;

use anyhow::{Context, Result};
use bundler::Build;
use flate2::Compression;
use flate2::write::GzEncoder;
use ignore::WalkBuilder;
use sha2::{Digest, Sha256};

use crate::parts::{part, timed};
use crate::project::Project;
use crate::run;
use crate::setup::{Packages, Toolbox};

/// Everything that the site is made of.
const INPUTS: [&str; 25] = [
    "Cargo.toml",
    "Cargo.lock",
    "build.rs",
    "index.html",
    "package-lock.json",
    "THIRD-PARTY.txt",
    "docs",
    "examples",
    "src",
    "style",
    "static",
    "crates/chapters",
    "crates/design",
    "crates/edge_worker",
    "crates/kernel",
    "crates/lab_kit",
    "crates/labs",
    "crates/lesson_macro",
    "crates/libs",
    "crates/text",
    "crates/widgets",
    "tools/bundler",
    "tools/lab_pages",
    "tools/splitter",
    "xtask/src/site.rs",
];

/// The package that makes the site, and its program.
const BUNDLER: &str = "bundler";

/// The package that draws the static page of each lab, and its program.
const LAB_PAGES: &str = "lab_pages";

/// In the site itself, so that another build into the same folder takes it away.
const RECORD: &str = ".inputs";

/// There once every file has its compressed copies.
const COMPRESSED: &str = ".compressed";

/// Files that get smaller by compression; pictures and fonts are compressed already.
const COMPRESSIBLE: [&str; 8] = ["css", "html", "js", "json", "svg", "txt", "wasm", "webmanifest"];

/// The program that makes the site of the quick page. What takes a page apart is not needed, nor compiled.
pub fn quick_bundler(project: &Project) -> Result<PathBuf> {
    let mut cargo = package_alone(project, BUNDLER);
    cargo.args(["--no-default-features", "--features", "bind"]);
    built(project, cargo, BUNDLER)
}

fn package_alone(project: &Project, name: &str) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["build", "--package", name]);
    cargo
}

/// Runs cargo, and returns the program that it builds.
fn built(project: &Project, mut cargo: Command, name: &str) -> Result<PathBuf> {
    run::run(&mut cargo)?;
    Ok(project.target.join("debug").join(name).with_extension(env::consts::EXE_EXTENSION))
}

/// Draws the static pages of the labs into a file for the bundler. `cargo` builds the program that draws them.
fn lab_pages(project: &Project, cargo: Command) -> Result<PathBuf> {
    let program = built(project, cargo, LAB_PAGES)?;
    let pages = run::read(&mut Command::new(&program))?;
    let file = program.with_extension("json");
    fs::write(&file, pages)?;
    Ok(file)
}

fn for_release(tools: &Toolbox) -> Build {
    if tools.has_node_packages() { Build::Split } else { Build::Whole }
}

/// The folder of the site that is built quickly.
pub fn quick(project: &Project) -> PathBuf {
    project.target.join("xtask").join("site")
}

/// Builds the site that is released.
pub fn release(project: &Project, tools: &Toolbox) -> Result<()> {
    release_with(project, tools, |name| package_alone(project, name))
}

/// The same, for a caller that has compiled much already: `cargo` builds a program of the workspace by its name.
pub fn release_with(
    project: &Project,
    tools: &Toolbox,
    cargo: impl Fn(&str) -> Command + Sync,
) -> Result<()> {
    let build = for_release(tools);
    if build == Build::Whole {
        println!(
            "Node or its packages are missing, so the page is built in one piece. A first visit then loads \
             several times as much."
        );
    }
    thread::scope(|scope| {
        let bundler = scope.spawn(|| built(project, cargo(BUNDLER), BUNDLER));
        let bundler = || bundler.join().expect("a build does not panic");
        make(
            project,
            tools,
            tools.web_command("cargo"),
            build,
            &project.site(),
            Some(cargo(LAB_PAGES)),
            bundler,
        )
    })
}

/// The released page, being compiled in the background. That ends with this value.
pub struct Ahead(Child);

impl Drop for Ahead {
    fn drop(&mut self) {
        // It may have ended by itself; either way nothing is left to do.
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// Starts to compile the released page beside other work, because its link uses only one core for minutes.
/// [`release`] waits for it by cargo's lock, and shows its errors.
pub fn compile_ahead(project: &Project, tools: &Toolbox) -> Result<Option<Ahead>> {
    let build = for_release(tools);
    if is_current(&project.site(), &record(project, tools, build)?) {
        return Ok(None);
    }
    println!("The released page is compiled in the background.");
    let mut cargo = tools.web_command("cargo");
    cargo.args(build.arguments()).stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    Ok(Some(Ahead(cargo.spawn().context("could not start cargo")?)))
}

/// Builds what a host serves: the released site, with compressed copies.
pub fn for_host(project: &Project, tools: &Toolbox) -> Result<()> {
    release(project, tools)?;
    part("compress the files of the site", || compress_all(project))
}

/// A current site for a contributor. The compiler keeps its caches for the next edit.
pub fn after_edit(project: &Project, tools: &Toolbox) -> Result<PathBuf> {
    current_or_quick(project, tools, tools.web_command("cargo"), || quick_bundler(project))
}

/// A current site to play with on this machine. `bundler` makes it, and may be compiled meanwhile.
pub fn for_here(
    project: &Project,
    tools: &Toolbox,
    bundler: impl FnOnce() -> Result<PathBuf>,
) -> Result<PathBuf> {
    let mut cargo = tools.web_command("cargo");
    // Caches for later edits would make the first page wait longer.
    cargo.env("CARGO_INCREMENTAL", env::var_os("CARGO_INCREMENTAL").unwrap_or("0".into()));
    current_or_quick(project, tools, cargo, bundler)
}

/// The released site if it is current, or else the quick one.
fn current_or_quick(
    project: &Project,
    tools: &Toolbox,
    cargo: Command,
    bundler: impl FnOnce() -> Result<PathBuf>,
) -> Result<PathBuf> {
    for build in [Build::Split, Build::Whole] {
        if is_current(&project.site(), &record(project, tools, build)?) {
            return Ok(project.site());
        }
    }
    let site = quick(project);
    make(project, tools, cargo, Build::Quick, &site, None, bundler)?;
    Ok(site)
}

/// Puts one site over another that is being served. The old programs stay, because open tabs start their
/// workers from them. Each file appears whole, and the page that names the others comes last.
pub fn overlay(new: &Path, served: &Path) -> Result<()> {
    let mut files = files(new)?;
    files.retain(|file| !file.ends_with(RECORD));
    files.sort_by_key(|file| file.ends_with("index.html"));
    let copy = served.join(".copy");
    for file in files {
        let place = served.join(file.strip_prefix(new)?);
        fs::create_dir_all(place.parent().unwrap_or(served))?;
        fs::copy(&file, &copy)?;
        fs::rename(&copy, place)?;
    }
    Ok(())
}

fn is_current(site: &Path, record: &str) -> bool {
    fs::read_to_string(site.join(RECORD)).is_ok_and(|text| text == record)
}

/// Builds a site, unless it stands already, built from the same inputs.
fn make(
    project: &Project,
    tools: &Toolbox,
    mut compile: Command,
    build: Build,
    site: &Path,
    build_lab_pages: Option<Command>,
    bundler: impl FnOnce() -> Result<PathBuf>,
) -> Result<()> {
    let record = record(project, tools, build)?;
    if is_current(site, &record) {
        println!("The site is up to date.");
        return Ok(());
    }
    compile.args(build.arguments());
    let labs = thread::scope(|scope| {
        // Linking the page keeps one core busy, and leaves the others to the labs.
        let labs = build_lab_pages.map(|cargo| scope.spawn(|| lab_pages(project, cargo)));
        part("compile the page", || run::run(&mut compile))?;
        timed("wait for the pages of the labs", || {
            labs.map(|labs| labs.join().expect("a build does not panic")).transpose()
        })
    })?;
    let bundler = timed("wait for the bundler", bundler)?;
    part("put the site together", || {
        let fresh = site.with_extension("new");
        if fresh.exists() {
            fs::remove_dir_all(&fresh)?;
        }
        let how = format!("{build:?}").to_lowercase();
        run::run(tools.command(bundler).arg(how).arg(&project.target).arg(&fresh).args(labs))?;
        fs::write(fresh.join(RECORD), record)?;
        if site.exists() {
            fs::remove_dir_all(site)?;
        }
        fs::rename(fresh, site).context("could not move the new site to its place")
    })
}

/// How the site is built, and a digest over the names and contents of all inputs, the compiler's version,
/// the addresses of site and repository, and whether the npm packages are here. A build may have lacked them.
fn record(project: &Project, tools: &Toolbox, build: Build) -> Result<String> {
    let mut hasher = Sha256::new();
    hasher.update(run::read(tools.web_command("rustc").arg("-V"))?);
    hasher.update(format!("{:?}", [bundler::SITE_URL, bundler::SOURCE_URL].map(env::var_os)));
    hasher.update([u8::from(Packages::Shipped.are_here(project)?)]);
    for input in INPUTS {
        for file in files(&project.root.join(input))? {
            let name = file.strip_prefix(&project.root)?.to_string_lossy();
            let contents = fs::read(&file)?;
            hasher.update((name.len() as u64).to_le_bytes());
            hasher.update(name.as_bytes());
            hasher.update((contents.len() as u64).to_le_bytes());
            hasher.update(contents);
        }
    }
    let digest: String = hasher.finalize().iter().map(|byte| format!("{byte:02x}")).collect();
    Ok(format!("{build:?} {digest}"))
}

/// The files below a folder (or the file itself), in a fixed order.
pub fn files(path: &Path) -> Result<Vec<PathBuf>> {
    if !path.exists() {
        return Ok(Vec::new());
    }
    let mut files = Vec::new();
    for entry in WalkBuilder::new(path).standard_filters(false).build() {
        let entry = entry?;
        if entry.file_type().is_some_and(|kind| kind.is_file()) {
            files.push(entry.into_path());
        }
    }
    files.sort();
    Ok(files)
}

/// Writes `.br` and `.gz` beside each file of the site that gets smaller by it.
pub fn compress_all(project: &Project) -> Result<()> {
    let site = &project.site();
    if site.join(COMPRESSED).exists() {
        return Ok(());
    }
    let files: Vec<PathBuf> =
        files(site)?.into_iter().filter(|file| is_compressible(file)).collect();
    thread::scope(|scope| {
        let jobs: Vec<_> = files.iter().map(|file| scope.spawn(move || compress(file))).collect();
        jobs.into_iter().try_for_each(|job| job.join().ok().context("a compressor panicked")?)
    })?;
    Ok(fs::write(site.join(COMPRESSED), "")?)
}

/// Whether the companion would send this file compressed.
pub fn is_compressible(file: &Path) -> bool {
    file.extension()
        .and_then(|extension| extension.to_str())
        .is_some_and(|extension| COMPRESSIBLE.contains(&extension))
}

/// Writes `.br` and `.gz` beside a file, where they are smaller.
pub fn compress(file: &Path) -> Result<()> {
    let raw = fs::read(file)?;
    for (suffix, small) in [("br", brotli(&raw)?), ("gz", gzip(&raw)?)] {
        if small.len() < raw.len() {
            let mut name = file.as_os_str().to_owned();
            name.push(".");
            name.push(suffix);
            fs::write(name, small)?;
        }
    }
    Ok(())
}

/// Brotli at its strongest, as a host would keep it.
pub fn brotli(raw: &[u8]) -> Result<Vec<u8>> {
    let mut small = Vec::new();
    let params = brotli::enc::BrotliEncoderParams { quality: 11, lgwin: 22, ..Default::default() };
    brotli::BrotliCompress(&mut &raw[..], &mut small, &params)?;
    Ok(small)
}

/// Gzip at its strongest.
pub fn gzip(raw: &[u8]) -> Result<Vec<u8>> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
    encoder.write_all(raw)?;
    Ok(encoder.finish()?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_overlay_replaces_the_page_and_keeps_the_programs_of_open_tabs() {
        let folder = env::temp_dir().join(format!("faultline-overlay-{}", std::process::id()));
        let [old, new] = ["old", "new"].map(|name| {
            let site = folder.join(name);
            fs::create_dir_all(site.join(name)).unwrap();
            for file in ["index.html", RECORD, &format!("{name}/app.wasm")] {
                fs::write(site.join(file), name).unwrap();
            }
            site
        });
        overlay(&new, &old).unwrap();
        let read = |file| fs::read_to_string(old.join(file)).unwrap();
        let texts = ["index.html", "new/app.wasm", "old/app.wasm", RECORD].map(read);
        assert_eq!(texts, ["new", "new", "old", "old"]);
        fs::remove_dir_all(folder).unwrap();
    }
}
