//! The rows that follow from a lab's tallies, trials and grids.

use super::{DIGITS, computed};
use kernel::decimal::{plain, significant};
use kernel::{Recipe, link};
use lab_kit::check::grid::{Grid, Outcome};
use lab_kit::check::tally::Tally;
use lab_kit::check::{Printed, Trial};
use lab_kit::measure::numbers::count;
use lab_kit::{Entry, Source};
use labs::comparisons::{Found, Origin, Row, Task};

/// A row before it is judged.
struct Comparison {
    origin: Origin,
    what: String,
    setting: String,
    theirs: Found,
    task: Task<'static>,
    recipe: Recipe,
    source: Source,
    assumptions: Vec<String>,
}

/// Lines of the table, or why a row has none.
type Lines = Vec<Result<String, String>>;

/// The lines of a lab. Rows of one source stand together.
pub fn of(entry: &'static Entry) -> Lines {
    let mut lines = Vec::new();
    for tally in entry.check.tallies {
        let counts = (0..tally.published.len()).map(|nth| of_tally(entry, tally, nth));
        lines.extend(counts.map(|count| line(entry, count, None)));
    }
    for trial in entry.check.trials {
        lines.extend(of_trial(entry, *trial, None));
    }
    for grid in entry.check.grids.iter().filter(|grid| !grid.claim.text.is_empty()) {
        let reason = grid.claim.differs;
        lines.extend(explained(vec![line(entry, of_grid(entry, grid), reason)], reason));
    }
    let source = |line: &Result<String, String>| {
        Row::read(line.as_ref().ok()?).map(|row| (row.origin, row.source.to_owned()))
    };
    let sources: Vec<_> = lines.iter().map(source).collect();
    lines.sort_by_key(|line| sources.iter().position(|first| *first == source(line)));
    lines
}

fn of_trial(entry: &'static Entry, trial: Trial, reason: Option<&str>) -> Lines {
    let comparisons = match trial {
        Trial::All(all) => return all.iter().flat_map(|it| of_trial(entry, *it, reason)).collect(),
        Trial::Differs(trial, reason) => {
            return explained(of_trial(entry, *trial, Some(reason)), Some(reason));
        }
        Trial::Published(printed) => vec![of_printed(entry, printed)],
        Trial::Measures(scene, metric, seeds, ..) => of_formulas(entry, scene, metric, seeds),
        Trial::Formulas(scene, metric, seeds) => match of_formulas(entry, scene, metric, seeds) {
            none if none.is_empty() => return vec![Err(format!("{trial:?}: no formula holds"))],
            some => some,
        },
        _ => Vec::new(),
    };
    comparisons.into_iter().map(|it| line(entry, it, reason)).collect()
}

fn of_printed(entry: &Entry, printed: Printed) -> Comparison {
    let Printed { what, scene, metric, seeds, value, assumptions, source } = printed;
    let digits = DIGITS.max(printed_digits(value));
    Comparison {
        origin: Origin::Published,
        what: what.to_owned(),
        setting: setting(entry, scene),
        theirs: Found::Mean { mean: value, margin: 0.0, digits, unit: "" },
        task: Task::Mean { scene, metric, seeds, digits },
        recipe: entry.begin(scene).expect(scene),
        source,
        assumptions: assumptions.iter().map(|it| (*it).to_owned()).collect(),
    }
}

fn of_formulas(
    entry: &Entry,
    scene: &'static str,
    metric: &'static str,
    seeds: u64,
) -> Vec<Comparison> {
    let recipe = entry.begin(scene).expect(scene);
    let metrics = entry.run(scene).expect(scene).machine().metrics();
    let label = metrics.iter().find(|it| it.key == metric).expect(metric).label;
    let comparisons = entry.formulas_of(metric).filter_map(|formula| {
        let (mean, digits) = (formula.of(&recipe).ok()?, DIGITS);
        let assumptions = formula.assumptions.iter().map(|it| (*it).to_owned());
        Some(Comparison {
            origin: Origin::Formula,
            what: formula.name.to_owned(),
            setting: format!("{} · {}", capital(label), setting(entry, scene)),
            theirs: Found::Mean { mean, margin: 0.0, digits, unit: "" },
            task: Task::Mean { scene, metric, seeds, digits },
            recipe: recipe.clone(),
            source: formula.source,
            assumptions: [format!("The formula gives {}.", formula.gives)]
                .into_iter()
                .chain(assumptions)
                .collect(),
        })
    });
    comparisons.collect()
}

fn of_tally(entry: &Entry, tally: &Tally, nth: usize) -> Comparison {
    let published = tally.published[nth];
    let param = tally.rows.param(entry.params);
    let scene = format!("{}={}", param.key, param.write(published.setting));
    Comparison {
        origin: Origin::Published,
        what: format!("States that {} counts", published.by),
        setting: setting(entry, &scene),
        theirs: Found::States(published.distinct, published.generated, published.depth),
        task: Task::States(tally.key, nth),
        recipe: entry.begin(&scene).expect("a tally names a parameter of its lab"),
        source: published.source,
        assumptions: vec![
            format!("The tab Check has this count under “{}”.", tally.title),
            "The model follows the specification. Every reachable state is counted, without symmetry."
                .to_owned(),
        ],
    }
}

fn of_grid(entry: &Entry, grid: &Grid) -> Comparison {
    let holds = |cell: &usize| (grid.claim.holds)(&grid.params(entry.params, *cell));
    let hold = (0..grid.cells()).filter(holds).count();
    let outcome = Outcome { hold, broken: grid.cells() - hold, ..Outcome::default() };
    Comparison {
        origin: Origin::Rule,
        what: grid.title.to_owned(),
        setting: format!("{} combinations", grid.cells()),
        theirs: Found::Cells(Vec::new(), outcome),
        task: Task::Grid(grid.key),
        recipe: Recipe { params: grid.params(entry.params, 0), ..Recipe::default() },
        source: grid.claim.source,
        assumptions: vec![
            format!("The law is “{}”.", grid.law),
            format!("We read the source so: {}.", grid.claim.text),
            "For each combination, the model checker tries every execution of a small system."
                .to_owned(),
        ],
    }
}

/// The same lines, and an error if the reason explains none of them.
fn explained(mut lines: Lines, reason: Option<&str>) -> Lines {
    let differs = |line: &String| Row::read(line).is_some_and(|row| row.differs.is_some());
    if let Some(reason) = reason.filter(|_| !lines.iter().flatten().any(differs)) {
        lines.push(Err(format!("nothing differs, though a reason is given: {reason}")));
    }
    lines
}

/// The line of a comparison. One that differs needs a reason.
fn line(entry: &'static Entry, mut it: Comparison, reason: Option<&str>) -> Result<String, String> {
    let ours = computed(entry, it.task).map_err(|why| format!("{:?}: {why}", it.task))?;
    let (is_agreed, gap) = match (&mut it.theirs, &ours) {
        (Found::Mean { mean: theirs, unit: same, .. }, Found::Mean { mean, margin, unit, .. }) => {
            *same = *unit;
            (agrees(it.origin, *theirs, *mean, *margin), gap(*theirs, *mean))
        }
        (_, Found::Cells(cells, Outcome { differ, open, .. })) => {
            let same = cells.len() - differ - open;
            (same == cells.len(), format!("{same} of {} equal", cells.len()))
        }
        (theirs, ours) => (*theirs == *ours, "not equal".to_owned()),
    };
    let (theirs, ours) = (it.theirs.say(), ours.say());
    let gap = if theirs == ours && it.origin != Origin::Rule { "equal" } else { &gap };
    if !is_agreed && reason.is_none() {
        return Err(format!(
            "{:?}, {}: {ours} differs from {theirs}. Say in a `Trial::Differs` what is known of the reason",
            it.task, it.what
        ));
    }
    if let Task::Mean { seeds: seeds @ 2.., .. } = it.task {
        it.assumptions
            .push(format!("Ours is the mean of {} runs, with seeds from 0 on.", count(seeds)));
    }
    let row = Row {
        slug: entry.card.slug,
        origin: it.origin,
        what: &it.what,
        setting: &it.setting,
        theirs: &theirs,
        ours: &ours,
        gap,
        differs: reason.filter(|_| !is_agreed),
        task: it.task,
        link: &link::write(entry.params, &entry.start(it.recipe)?),
        source: it.source.title,
        url: it.source.url,
        assumptions: it.assumptions.iter().map(String::as_str).collect(),
    };
    Ok(row.write())
}

/// Whether the gap is within our margin, plus the rounding of a printed number or 1 % of a formula's value.
pub fn agrees(origin: Origin, theirs: f64, mean: f64, margin: f64) -> bool {
    let slack = if origin == Origin::Published {
        let first = theirs.abs().log10().floor();
        0.5 * 10_f64.powf(first + 1.0 - f64::from(printed_digits(theirs)))
    } else {
        0.01 * theirs.abs()
    };
    (mean - theirs).abs() <= margin + slack
}

/// The significant digits of a printed number. A literal hides a last zero, so there are at least two.
fn printed_digits(value: f64) -> u32 {
    plain(value).replace('.', "").trim_start_matches('0').len().max(2) as u32
}

fn gap(theirs: f64, ours: f64) -> String {
    let percent = 100.0 * (ours - theirs).abs() / theirs.abs();
    let side = if ours > theirs { "above" } else { "below" };
    match percent {
        ..0.01 => format!("under 0.01 % {side}"),
        _ if percent.is_finite() => format!("{} % {side}", significant(percent, 2)),
        _ => side.to_owned(),
    }
}

/// A scene in words: its preset, and the parameters that it turns.
fn setting(entry: &Entry, scene: &str) -> String {
    let words = scene.split('&').filter_map(|part| match part.split_once('=') {
        None => entry.presets.iter().find(|it| it.key == part).map(|it| format!("“{}”", it.label)),
        Some((key, value)) => entry
            .params
            .iter()
            .find(|param| param.key == key)
            .map(|param| capital(&param.setting(param.read(value).expect(scene)))),
    });
    words.collect::<Vec<_>>().join(" · ")
}

/// The text with a capital at its start. A name such as “p99” keeps its form.
fn capital(text: &str) -> String {
    match text.as_bytes() {
        [first, second, ..] if !second.is_ascii_digit() && first.is_ascii_lowercase() => {
            text[..1].to_ascii_uppercase() + &text[1..]
        }
        _ => text.to_owned(),
    }
}
