//! The chunks: split off, bundled where they are shared, named by their contents.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow, ensure};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use sha2::{Digest, Sha256};
use wasm_split_cli_support::{Options, transform};
use wasmparser::{Parser, Payload};

use crate::bundles::{self, Part, Visits};
use crate::join::join;
use crate::trim::trim;
use crate::{glue, optimise};

/// What code that several roots share, and the main part does not, is called.
const SHARED: &str = "shared";

/// Which chunks each root needs; hidden, since no page asks for it.
const RECORD: &str = ".chunks.json";

/// How the splitter calls the chunk of a root: of what the code wants split off, a lab or a part
/// of the page.
const OF_ROOT: &str = "split_";

/// A program that was split: its parts are not yet what a browser gets.
pub struct Split {
    /// The main part, for wasm-bindgen, which has to keep the linker's exports: the chunks share its
    /// table of functions.
    pub main: PathBuf,
    /// The other files.
    files: Vec<File>,
}

/// Parts that were joined.
struct File {
    path: PathBuf,
    /// The root whose own file it is, or [`SHARED`].
    name: String,
    /// The roots that need it.
    roots: Roots,
}

/// Roots, by the names that the code gave them.
type Roots = BTreeSet<String>;

/// The part of the page on which every lab is.
const PAGE: &str = "page_lab";

/// All of that page beyond the story. It follows the first picture.
const CONTROLS: &str = "page_controls";

/// What *Play* needs until its first button works. A card leads there, so it is waited for like a story.
const STEPS: &str = "page_steps";

/// What is wanted only once that page is here.
const OF_PAGE: [&str; 5] = [STEPS, CONTROLS, "page_check", "page_lesson", "page_space_time"];

/// Many runs, on the tab *Check*. It is also a visit of its own, since the page *Compare* shares much of its code.
const MANY: &str = "page_many";

/// The pages that count as several visits, so that no large bundle comes with a small part that they need.
/// The front page leads to the board and to a walkthrough, which are large. A link can lead to *Compare*, so it is
/// waited for like a story. The last two are the heaviest parts.
const AWAITED: [(&str, usize); 6] = [
    ("page_own_design", LARGE_STORY_WEIGHT),
    ("page_walkthrough", LARGE_STORY_WEIGHT),
    ("page_ways", STORY_WEIGHT),
    ("page_compare", STORY_WEIGHT),
    ("page_search", 3),
    ("page_class", 3),
];

/// The visit up to a lab's first picture counts as so many others, since everybody waits for it.
const STORY_WEIGHT: usize = 5;

/// The same for a lab that is larger than the mean: it has the least time to spare.
const LARGE_STORY_WEIGHT: usize = 30;

/// What only one lab needs is called like the lab, behind one of these.
const OF_LAB: [&str; 10] = [
    "real_",
    "page_fix_",
    "page_board_",
    "page_judge_",
    "page_tools_",
    "page_export_",
    "page_review_",
    "worker_review_",
    BELOW,
    SEARCH,
];

/// What a lab has below its picture. It comes with [`CONTROLS`].
const BELOW: &str = "page_below_";

/// A lab's search, which is wanted only on the tab *Check*.
const SEARCH: &str = "worker_search_";

/// What is no lab begins with one of these.
const NO_LABS: [&str; 3] = ["page_", "worker_", "real_"];

/// What a browser gets, and must get unchanged.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Chunk {
    /// The file, beside the glue.
    pub file: String,
    /// Its SHA-256 in base64, as a page names it (Subresource Integrity, section 3.1).
    pub digest: String,
}

/// The chunks that each root needs, by the name that the code gave it.
pub type Needs = BTreeMap<String, Vec<Chunk>>;

/// Splits a linked program into parts, which are all that the folder holds then.
///
/// # Errors
/// When the program was linked without relocations, or the folder cannot be written.
pub fn split(program: &Path, folder: &Path) -> Result<Split> {
    let wasm =
        fs::read(program).with_context(|| format!("could not read {}", program.display()))?;
    // What an earlier build left would be taken for chunks of this one.
    if folder.exists() {
        fs::remove_dir_all(folder)?;
    }
    let main = folder.join("main.wasm");
    let mut options = Options::new(&wasm);
    options.output_dir = folder;
    options.main_out_path = &main;
    options.link_name = glue::LINK;
    let split =
        transform(options).map_err(|why| anyhow!("could not split the program: {why:#}"))?;
    let mut roots = BTreeMap::new();
    let mut shared = Vec::new();
    for part in split.split_modules {
        let name = part.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default();
        match name.strip_prefix(OF_ROOT) {
            Some(root) => _ = roots.insert(root.to_owned(), part),
            None => {
                let roots = needed_by(&split.prefetch_map, name);
                ensure!(!roots.is_empty(), "no root needs the shared part {name}");
                shared.push((roots, part));
            }
        }
    }
    shared.sort();
    Ok(Split { main, files: files(roots, shared, folder)? })
}

/// Joins the parts: a file for each root, and few for what roots share.
fn files(
    own: BTreeMap<String, PathBuf>,
    mut shared: Vec<(Roots, PathBuf)>,
    folder: &Path,
) -> Result<Vec<File>> {
    let visits = visits(&own.keys().cloned().collect::<Vec<_>>(), &large_labs(&own, &shared)?);
    let mut of_roots = Vec::new();
    for (name, path) in own {
        // What a root shares only with those that follow it stays in its file.
        let is_its = |root: &String| *root == name || comes_after(root) == Some(&name);
        let its =
            shared.extract_if(.., |(roots, _)| roots.contains(&name) && roots.iter().all(is_its));
        let parts: Vec<_> = its.chain([(Roots::from([name.clone()]), path.clone())]).collect();
        of_roots.push(File::of(&name, path, &parts)?);
    }
    let mut alike: BTreeMap<Visits, Vec<_>> = BTreeMap::new();
    for part in shared {
        alike.entry(who_needs(&part.0, &visits)).or_default().push(part);
    }
    let mut parts = Vec::new();
    for (visits, its) in &alike {
        let bytes = its.iter().map(|(_, path)| weight(path)).sum::<Result<_>>()?;
        parts.push(Part { visits: visits.clone(), bytes });
    }
    let bundles = bundles::bundles(&parts).into_iter().enumerate().map(|(nth, bundle)| {
        let its = bundle.parts.iter().flat_map(|part| &alike[&parts[*part].visits]);
        let mut its: Vec<_> = its.cloned().collect();
        its.sort();
        File::of(SHARED, folder.join(format!("{SHARED}_{nth}.wasm")), &its)
    });
    bundles.chain(of_roots.into_iter().map(Ok)).collect()
}

/// The labs that need more bytes than the mean, with what they share.
fn large_labs(own: &BTreeMap<String, PathBuf>, shared: &[(Roots, PathBuf)]) -> Result<Roots> {
    let labs = own.iter().filter(|(name, _)| is_lab(name));
    let mut labs: BTreeMap<&String, usize> =
        labs.map(|(name, path)| Ok((name, weight(path)?))).collect::<Result<_>>()?;
    for (roots, path) in shared {
        let bytes = weight(path)?;
        for root in roots {
            labs.entry(root).and_modify(|sum| *sum += bytes);
        }
    }
    let mean = labs.values().sum::<usize>() / labs.len().max(1);
    Ok(labs.into_iter().filter(|(_, bytes)| *bytes > mean).map(|(lab, _)| lab.clone()).collect())
}

fn is_lab(root: &str) -> bool {
    !NO_LABS.iter().any(|start| root.starts_with(start))
}

/// The bytes of a part's code and data.
fn weight(part: &Path) -> Result<usize> {
    let wasm = fs::read(part)?;
    let bytes = Parser::new(0).parse_all(&wasm).map(|payload| match payload? {
        Payload::CodeSectionEntry(body) => Ok(body.as_bytes().len()),
        Payload::DataSection(data) => data.into_iter().map(|one| Ok(one?.data.len())).sum(),
        _ => Ok(0),
    });
    bytes.sum()
}

impl File {
    fn of(name: &str, path: PathBuf, parts: &[(Roots, PathBuf)]) -> Result<Self> {
        let wasm = parts.iter().map(|(_, part)| fs::read(part)).collect::<Result<Vec<_>, _>>()?;
        fs::write(&path, join(wasm.iter().map(Vec::as_slice))?)?;
        let roots = parts.iter().flat_map(|(roots, _)| roots).cloned().collect();
        Ok(Self { path, name: name.to_owned(), roots })
    }
}

impl Split {
    /// Makes what a browser gets: the program and the glue that wasm-bindgen has written for the main part
    /// become small, the chunks are put beside them, and the glue is told of the chunks.
    ///
    /// # Errors
    /// When a file cannot be read, written or optimised, or the glue has another form.
    pub fn finish(mut self, program: &Path, glue: &Path) -> Result<()> {
        let folder = glue.parent().context("the glue stands in a folder")?;
        let mut text = fs::read_to_string(glue)
            .with_context(|| format!("wasm-bindgen wrote no {}", glue.display()))?;
        fs::write(program, trim(&fs::read(program)?, &mut text)?)?;
        let modules = self.files.iter().map(|file| &*file.path).chain([program]);
        optimise(&modules.collect::<Vec<_>>())?;
        let mut needs = Needs::new();
        // The loader asks for a root's shared files from the smallest. So their requests wait while large files
        // fill the line, and not at the end.
        self.files.sort_by_cached_key(|file| file.path.metadata().map_or(0, |it| it.len()));
        for File { path, name, roots } in self.files {
            let chunk = Chunk::write(&fs::read(path)?, &name, folder)?;
            for root in roots {
                let is_own = root == name;
                let chunks = needs.entry(root).or_default();
                // A root's own file is its last.
                chunks.insert(if is_own { chunks.len() } else { 0 }, chunk.clone());
            }
        }
        add_own_chunks(&mut needs, folder)?;
        fs::write(glue, glue::with_loader(&text, &needs)?)?;
        record(&needs, folder)
    }
}

/// The compiler merges equal functions, which can leave a root with shared code alone. The loader names files by
/// their roots, so that root gets an empty module.
fn add_own_chunks(needs: &mut Needs, folder: &Path) -> Result<()> {
    for (root, chunks) in needs {
        if chunks.last().is_none_or(|last| last.file.starts_with(SHARED)) {
            chunks.push(Chunk::write(b"\0asm\x01\0\0\0", root, folder)?);
        }
    }
    Ok(())
}

/// The lab or the page that is always here before this root is wanted.
fn comes_after(root: &str) -> Option<&str> {
    let lab = OF_LAB.iter().find_map(|start| root.strip_prefix(start));
    lab.or(OF_PAGE.contains(&root).then_some(PAGE))
}

/// The roots that need a part.
fn needed_by(needs: &HashMap<String, Vec<String>>, part: &str) -> BTreeSet<String> {
    let of = needs.iter().filter(|(_, parts)| parts.iter().any(|other| other == part));
    of.map(|(root, _)| root.strip_prefix(OF_ROOT).unwrap_or(root).to_owned()).collect()
}

/// The roots that people load one after the other: a lab when its card is seen; on its page, up to the
/// first picture or the first button of *Play*; with all tabs opened there; with its controls, and its tools or its
/// panel; and anything else alone.
/// What is there already is not loaded again, so a file that a tab shares with the page costs it nothing.
fn visits(names: &[String], large_labs: &Roots) -> Vec<BTreeSet<String>> {
    let visit = |name: &String| -> Vec<BTreeSet<String>> {
        if comes_after(name).is_some() {
            return Vec::new();
        }
        let card = BTreeSet::from([name.clone()]);
        if !is_lab(name) {
            let awaited = AWAITED.iter().find(|(root, _)| root == name);
            return vec![card; awaited.map_or(1, |(_, weight)| *weight)];
        }
        let with = |visit: &BTreeSet<String>, more: &[&str]| -> BTreeSet<String> {
            visit.iter().cloned().chain(more.iter().map(|&name| name.to_owned())).collect()
        };
        let page = with(&card, &[PAGE]);
        let below = [BELOW, name].concat();
        let mut tabs = with(&with(&page, &OF_PAGE), &[MANY]);
        tabs.extend(OF_LAB.map(|start| format!("{start}{name}")));
        let panels = names
            .iter()
            .filter(|root| comes_after(root) == Some(name) && !root.starts_with(SEARCH));
        let panels = panels.map(|panel| with(&page, &[CONTROLS, &below, panel]));
        let stories = if large_labs.contains(name) { LARGE_STORY_WEIGHT } else { STORY_WEIGHT };
        let awaited = [vec![page.clone(); stories], vec![with(&page, &[STEPS]); STORY_WEIGHT]];
        [card, tabs].into_iter().chain(panels).chain(awaited.concat()).collect()
    };
    names.iter().flat_map(visit).collect()
}

/// The visits that need what these roots share.
fn who_needs(sharers: &BTreeSet<String>, visits: &[BTreeSet<String>]) -> Visits {
    let mut needing = Visits::with_capacity(visits.len());
    needing.extend((0..visits.len()).filter(|at| !visits[*at].is_disjoint(sharers)));
    needing
}

/// Writes beside the chunks which of them each root needs.
fn record(needs: &Needs, folder: &Path) -> Result<()> {
    let files: BTreeMap<_, Vec<_>> = needs
        .iter()
        .map(|(root, chunks)| (root, chunks.iter().map(|chunk| &chunk.file).collect()))
        .collect();
    fs::write(folder.join(RECORD), serde_json::to_string(&files)?)?;
    Ok(())
}

impl Chunk {
    /// Writes a chunk, named by its contents. `loader.js` derives the same name.
    fn write(wasm: &[u8], name: &str, folder: &Path) -> Result<Self> {
        let digest = Sha256::digest(wasm);
        let hex: String = digest[..8].iter().map(|byte| format!("{byte:02x}")).collect();
        let file = format!("{}-{hex}.wasm", name.replace('_', "-"));
        fs::write(folder.join(&file), wasm)?;
        Ok(Self { file, digest: STANDARD.encode(digest) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_root_with_shared_code_alone_gets_a_file_of_its_own() {
        let folder = tempfile::tempdir().unwrap();
        let chunk = |name| Chunk::write(b"code", name, folder.path()).unwrap();
        let mut needs = Needs::from([
            ("cdn".to_owned(), vec![chunk(SHARED), chunk("cdn")]),
            ("page_fix_cdn".to_owned(), vec![chunk(SHARED)]),
        ]);
        add_own_chunks(&mut needs, folder.path()).unwrap();
        assert_eq!(needs["cdn"].len(), 2);
        let own = &needs["page_fix_cdn"][1].file;
        assert!(own.starts_with("page-fix-cdn-"));
        wasmparser::validate(&fs::read(folder.path().join(own)).unwrap()).unwrap();
    }

    #[test]
    fn who_opens_a_lab_goes_on_from_what_is_there() {
        let names = ["chat", CONTROLS, "page_lab", "page_many", "real_chat"].map(str::to_owned);
        let visits = visits(&names, &Roots::new());
        let needed = |sharers: &[&str]| {
            who_needs(&sharers.iter().map(|&name| name.to_owned()).collect(), &visits)
                .count_ones(..)
        };
        // The card, the tabs, the panel, the story and the first steps of the chat; then its page alone, and many runs alone.
        assert_eq!(needed(&["chat"]), 3 + 2 * STORY_WEIGHT);
        assert_eq!(needed(&["chat", "real_chat"]), 3 + 2 * STORY_WEIGHT);
        assert_eq!(needed(&["real_chat"]), 2);
        assert_eq!(needed(&[CONTROLS]), 2);
        assert_eq!(needed(&[STEPS]), 1 + STORY_WEIGHT);
        assert_eq!(needed(&["page_many", "chat"]), 4 + 2 * STORY_WEIGHT);
        assert_eq!(needed(&["page_lab"]), 3 + 2 * STORY_WEIGHT);
    }

    /// A module with one data segment of this size.
    fn part(bytes: usize) -> Vec<u8> {
        let mut data = wasm_encoder::DataSection::new();
        data.active(0, &wasm_encoder::ConstExpr::i32_const(0), vec![1; bytes]);
        let mut module = wasm_encoder::Module::new();
        module.section(&data);
        module.finish()
    }

    #[test]
    fn a_lab_is_large_by_its_own_bytes_and_those_that_it_shares() {
        let folder = tempfile::tempdir().unwrap();
        let write = |name: &str, bytes| {
            let path = folder.path().join(name);
            fs::write(&path, part(bytes)).unwrap();
            (name.to_owned(), path)
        };
        let own = [write("a", 10), write("b", 30), write("c", 90), write(PAGE, 900)];
        let shared = (Roots::from(["a".to_owned(), PAGE.to_owned()]), write("shared", 80).1);
        assert!(large_labs(&own.into(), &[shared]).unwrap().iter().eq(["a", "c"]));
    }

    #[test]
    fn each_of_a_hundred_labs_gets_what_it_shares_and_nothing_of_the_others() {
        let folder = tempfile::tempdir().unwrap();
        let write = |name: &str, bytes| {
            let path = folder.path().join(name);
            fs::write(&path, part(bytes)).unwrap();
            path
        };
        let labs: Vec<_> = (0..100).map(|nth| format!("lab{nth}")).collect();
        let roots = labs.iter().flat_map(|lab| ["", "real_", SEARCH].map(|it| [it, lab].concat()));
        let own = roots.chain([PAGE.to_owned()]).map(|root| (root.clone(), write(&root, 10)));
        // Each chapter of five labs shares a large part.
        let chapters: Vec<Roots> =
            labs.chunks(5).map(|labs| labs.iter().cloned().collect()).collect();
        let shared = (0..)
            .zip(&chapters)
            .map(|(nth, labs)| (labs.clone(), write(&format!("part{nth}"), 50_000)));
        let files = files(own.collect(), shared.collect(), folder.path()).unwrap();
        let bundles = files.iter().filter(|file| file.name == SHARED);
        let loaders: BTreeSet<_> = bundles.map(|file| &file.roots).collect();
        assert_eq!(loaders, chapters.iter().collect());
        assert_eq!(files.len(), 3 * 100 + 1 + chapters.len());
    }

    #[test]
    fn a_chunk_is_named_by_its_contents() {
        let folder = std::env::temp_dir();
        let chunk = Chunk::write(b"abc", "hash_ring", &folder).unwrap();
        // The digest of “abc” in FIPS 180-2, appendix B.1.
        assert_eq!(chunk.file, "hash-ring-ba7816bf8f01cfea.wasm");
        assert!(chunk.digest.starts_with("ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qc"));
        fs::remove_file(folder.join(chunk.file)).unwrap();
    }
}
