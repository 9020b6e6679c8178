//! The release site: made by the workspace's program `bundler` when something that it is made of has
//! changed. For a host it is also compressed beside each file, so that a server has nothing to compress.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread;

use anyhow::{Context, Result};
use bundler::Build;
use flate2::Compression;
use flate2::write::GzEncoder;
pub use start::site::files;
use start::site::{Inputs, compiling};

use crate::parts::{part, timed};
use crate::project::Project;
use crate::run;
use crate::setup::Toolbox;

/// The package that makes the site, and its program.
const BUNDLER: &str = "bundler";

/// The package that draws the static page of each lab, and its program.
const LAB_PAGES: &str = "lab_pages";

/// There once every file has its compressed copies.
const COMPRESSED: &str = ".compressed";

/// Files that get smaller by compression; pictures and fonts are compressed already.
const COMPRESSIBLE: [&str; 8] = ["css", "html", "js", "json", "svg", "txt", "wasm", "webmanifest"];

fn package_alone(project: &Project, name: &str) -> Command {
    let mut cargo = project.cargo();
    cargo.args(["build", "--locked", "--package", name]);
    cargo
}

/// Runs cargo, and returns the program that it builds.
fn built(project: &Project, mut cargo: Command, name: &str) -> Result<PathBuf> {
    run::run(&mut cargo)?;
    Ok(project.program(name))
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
    let inputs = Inputs::read(project, tools.web_command("rustc"))?;
    if inputs.made(&project.site()) == Some(build) {
        println!("The site is up to date.");
        return Ok(());
    }
    if build == Build::Whole {
        println!(
            "The optimiser of package.json needs Node and `npm ci`. Without it the page is built in one piece, and \
             a first visit loads several times as much."
        );
    }
    let (bundler, labs) = thread::scope(|scope| {
        let bundler = scope.spawn(|| built(project, cargo(BUNDLER), BUNDLER));
        // Linking the page keeps one core busy, and leaves the others to the labs.
        let labs = scope.spawn(|| lab_pages(project, cargo(LAB_PAGES)));
        part("compile the page", || run::run(&mut compiling(tools.web_command("cargo"), build)))?;
        let labs = timed("wait for the pages of the labs", || {
            labs.join().expect("a build does not panic")
        })?;
        anyhow::Ok((
            timed("wait for the bundler", || bundler.join().expect("a build does not panic"))?,
            labs,
        ))
    })?;
    part("put the site together", || {
        inputs.bundle(tools.command(bundler), build, Some(&labs), &project.site())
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
    if Inputs::read(project, tools.web_command("rustc"))?.made(&project.site()) == Some(build) {
        return Ok(None);
    }
    println!("The released page is compiled in the background.");
    let mut cargo = compiling(tools.web_command("cargo"), build);
    cargo.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    Ok(Some(Ahead(cargo.spawn().context("could not start cargo")?)))
}

/// Builds what a host serves: the released site, with compressed copies.
pub fn for_host(project: &Project, tools: &Toolbox) -> Result<()> {
    release(project, tools)?;
    part("compress the files of the site", || compress_all(project))
}

/// A current site for a contributor: the released one if it is current, or else the quick one. The compiler keeps its
/// caches for the next edit.
pub fn after_edit(project: &Project, tools: &Toolbox) -> Result<PathBuf> {
    let inputs = Inputs::read(project, tools.web_command("rustc"))?;
    if inputs.made(&project.site()).is_some() {
        return Ok(project.site());
    }
    part("build the quick page", || {
        inputs.quick(Build::Quick, |program| tools.web_command(program))
    })
}

/// Writes `.br` and `.gz` beside each file of the site that gets smaller by it.
pub fn compress_all(project: &Project) -> Result<()> {
    let site = &project.site();
    if site.join(COMPRESSED).exists() {
        return Ok(());
    }
    let files: Vec<PathBuf> =
        files(site)?.into_iter().filter(|file| is_compressible(file)).collect();
    // Each compressor holds tens of megabytes, and the site has hundreds of files.
    let results = run::side_by_side(&files, run::cores(), |file| compress(file));
    results.into_iter().collect::<Result<()>>()?;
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
