//! How much a first visit loads, and what a lab's page adds, compared with the project's budget.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, bail};
use serde::Deserialize;

use crate::project::Project;
use crate::run::{cores, side_by_side};
use crate::{site, split};

/// Below the workspace root.
const BUDGET: &str = "tools/budget.toml";

/// Where a visit begins.
const ENTRY: &str = "index.html";

/// How the names of the program and its glue begin.
const PROGRAM: &str = "app-";

/// It names all files of the site, and loads only those that a visit has loaded.
const SERVICE_WORKER: &str = "coi.js";

/// The service worker of the CDN lab. The page only compares a name with it; *For real* starts it.
const EDGE_WORKER: &str = "edge.js";

/// The lab with the board, and the further chunks that it needs until one can draw.
const BOARD: &str = "whiteboard";
const BOARD_CHUNKS: [&str; 3] = [split::CONTROLS, "page_board_whiteboard", "page_tools_whiteboard"];

/// The chunks of the page `#/board`, and those of a walkthrough.
const OWN_BOARD_CHUNKS: &[&str] = &["page_own_design"];
const WALKTHROUGH_CHUNKS: &[&str] = &["page_ways", "page_walkthrough"];

/// The labs that bring an engine for the user's own work.
const WITH_ENGINE: [&str; 2] = [BOARD, "own_protocol"];

/// The limits, in bytes of gzip.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
struct Budget {
    /// What the page loads before it is known which labs a visit comes to.
    first_visit: usize,
    /// All that the static page of a lab loads until the lab is playable.
    lab: usize,
    /// All that a lab with an editor loads until one can work in it.
    editor: usize,
    /// All that the board or a walkthrough loads until a design runs.
    board: usize,
}

/// The bytes of one file, or of many, as they are and as a host would send them.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Weight {
    raw: usize,
    gzip: usize,
    /// Zero where it was not asked for.
    brotli: usize,
}

impl Weight {
    fn of(raw: &[u8], compressible: bool, with_brotli: bool) -> Result<Self> {
        let sent = |compress: fn(&[u8]) -> Result<Vec<u8>>| {
            anyhow::Ok(if compressible { compress(raw)?.len().min(raw.len()) } else { raw.len() })
        };
        let brotli = if with_brotli { sent(site::brotli)? } else { 0 };
        Ok(Self { raw: raw.len(), gzip: sent(site::gzip)?, brotli })
    }
}

/// The weight of each file, by its name in the site.
struct Weights {
    files: BTreeMap<String, Weight>,
}

impl Weights {
    /// Compresses each file once.
    fn of(site: &Path, names: BTreeSet<&String>, with_brotli: bool) -> Result<Self> {
        let weigh = |&name: &&String| {
            let file = site.join(name);
            let raw = fs::read(&file).with_context(|| format!("the site has no {name}"))?;
            Ok((name.clone(), Weight::of(&raw, site::is_compressible(&file), with_brotli)?))
        };
        let files = side_by_side(&Vec::from_iter(names), cores(), weigh);
        Ok(Self { files: files.into_iter().collect::<Result<_>>()? })
    }

    fn sum(&self, names: &[String]) -> Weight {
        names.iter().map(|name| self.files[name]).fold(Weight::default(), |sum, file| Weight {
            raw: sum.raw + file.raw,
            gzip: sum.gzip + file.gzip,
            brotli: sum.brotli + file.brotli,
        })
    }

    /// Prints what each of several things loads.
    fn print_each(&self, needs: &Needs, title: &str) {
        println!("{:>10} {:>10} {:>10} {:>6}  {title}", "raw", "gzip", "brotli", "files");
        for (name, files) in needs {
            let Weight { raw, gzip, brotli } = self.sum(files);
            println!("{raw:>10} {gzip:>10} {brotli:>10} {:>6}  {name}", files.len());
        }
    }
}

/// Compares the built site with the budget. An error says by how much it is too heavy.
pub fn check(project: &Project) -> Result<()> {
    judge(project, false)
}

/// The same with the size of each lab and part, also in Brotli. That takes a minute or two.
pub fn check_in_detail(project: &Project) -> Result<()> {
    judge(project, true)
}

fn judge(project: &Project, in_detail: bool) -> Result<()> {
    let path = project.root.join(BUDGET);
    let text = fs::read_to_string(&path).context("could not read budget.toml")?;
    let budget: Budget = toml::from_str(&text).context("budget.toml has an unknown format")?;

    let site = project.site();
    let needs = split::needs(&site)?;
    let chunks: BTreeSet<&String> = needs.values().flatten().collect();
    let first: Vec<_> = first_visit(&site)?.into_iter().filter(|it| !chunks.contains(it)).collect();
    let (mut panels, mut labs, mut parts) = (Needs::new(), Needs::new(), Needs::new());
    for (name, mut chunks) in needs.clone() {
        let before = split::before(&name);
        chunks.retain(|chunk| !before.iter().any(|here| needs[*here].contains(chunk)));
        match split::lab_of(&name) {
            Some(_) => panels.insert(name, chunks),
            None if split::is_lab(&name) => labs.insert(name, chunks),
            None => parts.insert(name, chunks),
        };
    }
    let page = needs.get(split::LAB_PAGE).map_or(&[][..], Vec::as_slice);
    let playable: Needs = labs
        .iter()
        .map(|(lab, own)| (lab.clone(), until_playable(lab, own, page, &first)))
        .collect();
    let files = chunks.into_iter().chain(&first).chain(playable.values().flatten());
    let weights = Weights::of(&site, files.collect(), in_detail)?;

    if in_detail {
        let each_file = first.iter().map(|file| (file.clone(), vec![file.clone()]));
        weights.print_each(&each_file.collect(), "a first visit loads");
        weights.print_each(&playable, "a lab's page loads until it is playable");
        one_more(&weights, &labs, page);
        weights.print_each(&panels, "each panel adds");
        weights.print_each(&parts, "each part adds");
    }
    within("a first visit", weights.sum(&first).gzip, budget.first_visit)?;
    for (page, names) in [("the board", OWN_BOARD_CHUNKS), ("a walkthrough", WALKTHROUGH_CHUNKS)] {
        let mut files = BTreeSet::from_iter(first.clone());
        for name in names {
            files.extend(
                needs.get(*name).with_context(|| format!("the site has no chunk {name}"))?.clone(),
            );
        }
        within(page, weights.sum(&Vec::from_iter(files)).gzip, budget.board)?;
    }
    let mut editable = playable;
    for name in BOARD_CHUNKS {
        let (files, more) = editable
            .get_mut(BOARD)
            .zip(needs.get(name))
            .with_context(|| format!("the site has no chunk {name}"))?;
        files.extend_from_slice(more);
        files.sort();
        files.dedup();
    }
    for (has_engine, limit) in [(false, budget.lab), (true, budget.editor)] {
        let labs =
            editable.iter().filter(|(lab, _)| WITH_ENGINE.contains(&lab.as_str()) == has_engine);
        let heaviest = labs.map(|(lab, files)| (weights.sum(files).gzip, lab)).max();
        let (gzip, lab) = heaviest.context("the site has no lab")?;
        within(&format!("the lab {lab}"), gzip, limit)?;
    }
    Ok(())
}

/// Which files each of several things needs.
type Needs = BTreeMap<String, Vec<String>>;

/// A lab's static page, the program's files among those of a first visit, and the chunks of lab and page.
fn until_playable(lab: &str, own: &[String], page: &[String], first: &[String]) -> Vec<String> {
    let html = format!("lab/{}/{ENTRY}", lab.replace('_', "-"));
    let program = first.iter().filter(|file| file.starts_with(PROGRAM));
    let files: BTreeSet<_> = program.chain(own).chain(page).chain([&html]).cloned().collect();
    files.into_iter().collect()
}

/// Prints what each lab adds once the page of another has been seen. That depends on the other lab.
fn one_more(weights: &Weights, labs: &Needs, page: &[String]) {
    println!(
        "{:>10} {:>10} {:>10}  gzip of one more lab, after the page of another",
        "least", "median", "most"
    );
    for name in labs.keys() {
        let costs = after_others(name, labs, page, |chunk| weights.files[chunk].gzip);
        if let (Some(least), Some(most)) = (costs.first(), costs.last()) {
            println!("{least:>10} {:>10} {most:>10}  {name}", costs[costs.len() / 2]);
        }
    }
}

/// The bytes that a lab adds to the page of each other lab, in ascending order.
fn after_others(
    name: &str,
    labs: &Needs,
    page: &[String],
    bytes: impl Fn(&str) -> usize,
) -> Vec<usize> {
    let costs = labs.iter().filter(|(other, _)| *other != name).map(|(_, seen)| {
        let new = labs[name].iter().filter(|chunk| !seen.contains(chunk) && !page.contains(chunk));
        new.map(|chunk| bytes(chunk)).sum()
    });
    let mut costs: Vec<usize> = costs.collect();
    costs.sort_unstable();
    costs
}

fn within(what: &str, gzip: usize, limit: usize) -> Result<()> {
    if gzip > limit {
        bail!(
            "{what} loads {gzip} bytes of gzip, {} more than the {limit} of {BUDGET}",
            gzip - limit
        );
    }
    println!(
        "  {what} loads {gzip} bytes of gzip, {:.0} % of its budget",
        100.0 * gzip as f64 / limit as f64
    );
    Ok(())
}

/// The files that the page names, those that these name, and so on.
fn first_visit(site: &Path) -> Result<BTreeSet<String>> {
    let mut names = Vec::new();
    for file in site::files(site)? {
        names.push(file.strip_prefix(site)?.to_string_lossy().replace('\\', "/"));
    }
    if !names.iter().any(|name| name == ENTRY) {
        bail!("there is no site in {}; `cargo xtask build` builds one", site.display());
    }
    let mut loaded = BTreeSet::from([ENTRY.to_owned()]);
    let mut open = vec![ENTRY.to_owned()];
    while let Some(name) = open.pop() {
        if name == SERVICE_WORKER {
            continue;
        }
        // A file that is no text names nothing.
        let Ok(text) = fs::read_to_string(site.join(&name)) else {
            continue;
        };
        for named in named_in(&text, &names).filter(|named| *named != EDGE_WORKER) {
            if loaded.insert(named.to_owned()) {
                open.push(named.to_owned());
            }
        }
    }
    Ok(loaded)
}

/// Those of the files that the text names, save in its descriptions for other sites.
fn named_in<'a>(text: &'a str, names: &'a [String]) -> impl Iterator<Item = &'a str> {
    let is_copy = |name: &str| name.ends_with(".br") || name.ends_with(".gz");
    names.iter().map(String::as_str).filter(move |name| !is_copy(name)).filter(move |name| {
        text.lines()
            .any(|line| line.contains(name) && !line.trim_start().starts_with("<meta property"))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_than_the_budget_is_an_error_that_says_by_how_much() {
        assert!(within("it", 120, 120).is_ok());
        let error = within("it", 120, 100).unwrap_err().to_string();
        assert!(error.contains("20 more"), "{error}");
    }

    #[test]
    fn one_more_lab_costs_what_neither_the_page_nor_the_other_lab_has_loaded() {
        let labs = [("a", "page ab a"), ("b", "ab b"), ("c", "c")];
        let labs =
            labs.map(|(lab, files)| (lab.into(), files.split(' ').map(Into::into).collect()));
        let costs = after_others("a", &labs.into(), &["page".into()], str::len);
        assert_eq!(costs, [1, 3]);
    }

    #[test]
    fn a_lab_is_playable_with_its_page_the_program_and_each_chunk_once() {
        let names = |text: &str| text.split(' ').map(str::to_owned).collect::<Vec<_>>();
        let first = names("app-1.wasm index.html style-2.css");
        let files = until_playable("a_b", &names("both own"), &names("both page"), &first);
        assert_eq!(files, names("app-1.wasm both lab/a-b/index.html own page"));
    }

    #[test]
    fn a_file_is_loaded_when_it_is_named_outside_a_preview_tag() {
        let names = ["app.js", "app.js.gz", "preview.png", "worker.js"].map(str::to_owned);
        let html = "<meta property=\"og:image\" content=\"preview.png\">\n<script src=\"app.js\">";
        assert_eq!(named_in(html, &names).collect::<Vec<_>>(), ["app.js"]);
    }

    #[test]
    fn a_file_that_compression_would_swell_is_sent_as_it_is() {
        let weight = Weight::of(b"x", true, true).unwrap();
        assert_eq!((weight.raw, weight.gzip, weight.brotli), (1, 1, 1));
    }
}
