//! What must be the same natively and in wasm32, and from one release to the next.

use kernel::sweep::{Length, Plan, Table, Work};
use kernel::{Run, Trace};
use lab_kit::measure::sheet::Sheet;
use lab_kit::{Entry, Preset};
use placements::assignment::Assignment;
use placements::hash;
use placements::keys::Keys;
use placements::members::{Members, Shard};
use placements::placement::Placement;
use placements::strategy::{Kind, Settings, Strategy};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

/// One number for all owners in their order.
fn digest(assignment: &Assignment) -> u64 {
    assignment.owners().iter().fold(0, |digest, &owner| hash::mix(digest ^ u64::from(owner)))
}

/// Where every strategy places the same keys. A change here moves the keys of every link that was
/// ever shared: it goes with a raised version of the lab's model, or it is a mistake.
#[test]
fn placements_are_as_they_were() {
    for (kind, before, after) in GOLDEN {
        let weight = |id| if kind.takes_weights() { id % 3 + 1 } else { 1 };
        let shard = |id| Shard { weight: weight(id), ..Shard::new(id, format!("shard-{id}")) };
        let members = Members::new((0..20).map(shard).collect()).unwrap();
        let mut placement = Strategy::new(kind, members, Settings::default()).unwrap();
        let keys = Keys::Generated { seed: 1, count: 10_000 }.digests(&placement);
        let first = Assignment::of(&placement, &keys);
        assert_eq!(digest(&first), before, "{kind} on 20 shards");
        placement.add(&[shard(20)]).unwrap();
        placement.remove(&[20]).unwrap();
        let change = placement.remove(&[17, 18, 19]).unwrap();
        let second = first.after(&placement, &keys, &change);
        assert_eq!(digest(&second), after, "{kind} on 17 shards");
    }
}

const GOLDEN: [(Kind, u64, u64); 7] = [
    (Kind::Ring, 5_831_488_505_414_386_913, 8_421_076_782_618_339_970),
    (Kind::Modulo, 13_962_070_699_784_278_692, 6_143_503_795_574_622_870),
    (Kind::Ketama, 6_749_221_274_129_768_806, 11_214_711_302_276_058_332),
    (Kind::Jump, 8_525_762_034_678_706_034, 8_232_327_177_659_354_233),
    (Kind::Rendezvous, 7_321_471_915_988_924_204, 5_187_968_930_420_145_726),
    (Kind::MultiProbe, 10_317_488_911_965_788_034, 11_138_212_328_267_127_788),
    (Kind::Maglev, 11_157_744_119_967_346_153, 13_978_815_213_613_772_223),
];

/// How far an opening run is traced.
const STEPS: u64 = 5_000;

/// How many facts of it stand in the golden file in words.
const LINES: usize = 40;

/// The labs with scripts or those without, and of these only the one that the variable `LAB` names.
fn entries(with_scripts: bool) -> impl Iterator<Item = &'static Entry> {
    let only = std::env::var("LAB").ok().map(|slug| labs::find(&slug).expect("LAB names a lab"));
    labs::entries()
        .filter(move |entry| only.is_none_or(|only| only.card.slug == entry.card.slug))
        .filter(move |entry| (entry.input.document == Some("script")) == with_scripts)
}

/// The preset whose runs are pinned: the opening one, unless the files were written of another. A
/// version of a model has one trace for ever, whichever preset opens.
fn pinned(entry: &Entry) -> &Preset {
    let is_pinned =
        |preset: &&Preset| (entry.card.slug, preset.key) == ("blocking-queue", "two-and-two");
    entry.presets.iter().find(is_pinned).unwrap_or(&entry.presets[0])
}

/// Every lab's opening run is the one in its `trace.txt`. Where it is meant to change, raise the
/// model's version and let `cargo xtask update` write it.
#[test]
fn opening_runs_are_as_they_were() {
    compare_openings(false);
}

fn compare_openings(with_scripts: bool) {
    for entry in entries(with_scripts) {
        let preset = pinned(entry);
        let recipe = entry.recipe(preset);
        let machine = entry.machine(&recipe, None).expect("an opening builds");
        let trace = Trace::of(&mut Run::new(machine, recipe), STEPS, LINES);
        let name = format!("{} {}", entry.card.slug, preset.key);
        let text = trace.expect("the models keep the rules").text(&name);
        files::compare(entry, "trace.txt", &text);
    }
}

/// Under how many seeds an opening run is measured, and for how many steps each.
const SEEDS: u32 = 8;
const MEASURED: u64 = 500;

/// What many runs of every lab's opening come to, as the files that the page and the command line
/// write: the same bytes natively and in wasm.
#[test]
fn measured_runs_are_as_they_were() {
    compare_measurements(false);
}

fn compare_measurements(with_scripts: bool) {
    for entry in entries(with_scripts) {
        let recipe = entry.recipe(pinned(entry));
        let plan = Plan::new(recipe, Length::steps(MEASURED), Vec::new(), SEEDS, true)
            .expect("the plan is sound");
        let machine = entry.machine(&plan.recipe(0, 0), None).expect("an opening builds");
        let mut table = Table::new(&plan, machine.metrics().len());
        for chunk in plan.chunks(3) {
            let mut work = Work::new(&plan, chunk, &*machine);
            while !work.advance(100) {}
            table.put(chunk, &work.finish());
        }
        let sheet = Sheet::new(entry, &plan, &table, &*machine);
        let text = sheet.per_seed() + "\n" + &sheet.summary();
        files::compare(entry, "measured.csv", &text);
    }
}

/// These need the engine.
mod scripts {
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    #[test]
    fn opening_runs_are_as_they_were() {
        super::compare_openings(true);
    }

    #[test]
    fn measured_runs_are_as_they_were() {
        super::compare_measurements(true);
    }
}

/// Whether this is the text of that lab's `card.rs`.
fn is_card_of(entry: &Entry, text: &str) -> bool {
    text.contains(&format!("slug: {:?}", entry.card.slug))
}

/// Golden files as they stand in the labs' folders.
#[cfg(not(target_arch = "wasm32"))]
mod files {
    pub fn compare(entry: &super::Entry, file: &str, fresh: &str) {
        let files = walkdir::WalkDir::new("..").max_depth(4).into_iter();
        let mut cards =
            files.map(|it| it.unwrap().into_path()).filter(|it| it.ends_with("card.rs"));
        let card = cards.find(|it| super::is_card_of(entry, &std::fs::read_to_string(it).unwrap()));
        lab_kit::golden::compare(card.expect(entry.card.slug).with_file_name(file), fresh);
    }
}

/// Golden files as they were when this test was compiled: wasm has no file system.
#[cfg(target_arch = "wasm32")]
mod files {
    use include_dir::{Dir, include_dir};

    static CHAPTERS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/..");

    pub fn compare(entry: &super::Entry, file: &str, fresh: &str) {
        let text = |lab: &Dir<'_>, name| CHAPTERS.get_file(lab.path().join(name))?.contents_utf8();
        let mut labs = CHAPTERS.dirs().flat_map(Dir::dirs).flat_map(Dir::dirs);
        let lab =
            labs.find(|lab| text(lab, "card.rs").is_some_and(|it| super::is_card_of(entry, it)));
        assert_eq!(lab.and_then(|lab| text(lab, file)), Some(fresh), "{}", entry.card.slug);
    }
}
