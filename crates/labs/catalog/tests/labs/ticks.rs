//! A tick claims no more than was searched. `FAULTLINE_SETTINGS=200` tries more settings of each lab, and
//! `--nocapture` prints each tick that a run contradicts.

use kernel::{FaultRates, Range, Recipe, Span, Time, Verdict, link, rng};
use lab_kit::Entry;
use lab_kit::check::findings::Order;
use lab_kit::check::scope::{default_limits, ticks};
use lab_kit::check::words;

tests! {
    searched_lab: a_tick_names_the_difference_from_a_run_that_breaks_its_law;
    "architecture": a_tick_for_single_requests_names_the_load;
}

/// The random settings of each lab, beside its presets.
const SETTINGS: u64 = 6;
/// The limit of the search of a small system, above the largest default proof. An unfinished search has no ticks.
const SMALL_STATES: u64 = 120_000;
/// The limit of any other search, whose states can be very large.
const STATES: u64 = 20_000;
/// The steps of a run.
const STEPS: u64 = 1_000;

fn a_tick_names_the_difference_from_a_run_that_breaks_its_law(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let count = std::env::var("FAULTLINE_SETTINGS").map_or(SETTINGS, |it| it.parse().unwrap());
    let presets = entry.presets.iter().map(|preset| entry.recipe(preset));
    let recipes = presets.chain((0..count).map(|seed| random_recipe(entry, seed)));
    recipes.map(|recipe| contradicted_ticks(entry, recipe).map(drop)).collect()
}

fn a_tick_for_single_requests_names_the_load() {
    let entry = labs::find("architecture").unwrap();
    let recipe = entry.begin("balancers=2&replicas=1&servers=2&cores=6&fault=server&seed=1");
    let lines = contradicted_ticks(entry, recipe.unwrap()).unwrap();
    assert!(lines.iter().any(|line| line.contains("(the model checker has manual)")), "{lines:?}");
}

/// A preset with another seed, two parameters turned, and in one of three cases random faults.
fn random_recipe(entry: &Entry, seed: u64) -> Recipe {
    let mut count = 0;
    let mut below = |bound: usize| {
        count += 1;
        rng::below(rng::keyed(seed, 0, 0, count), bound as u64) as usize
    };
    let preset = &entry.presets[below(entry.presets.len())];
    let mut recipe = Recipe { seed, inputs: Vec::new(), ..entry.recipe(preset) };
    for _ in 0..2 {
        let index = below(entry.listed_params.len());
        let range = entry.params[index].range;
        let (least, most) = range.bounds();
        let value = recipe.params[index];
        recipe.params[index] = match range {
            Range::Switch | Range::Choice(_) => below(most as usize + 1) as i64,
            _ => [value / 4, value * 2 + 1][below(2)].clamp(least, most),
        };
    }
    if below(3) == 0 {
        recipe.fault_rates =
            FaultRates { loss_ppm: 50_000, copy_ppm: 50_000, random_fault_every: Span::secs(1) };
    }
    recipe
}

/// The lines of the laws that the page's search of a recipe ticks, and that its run breaks.
fn contradicted_ticks(entry: &'static Entry, recipe: Recipe) -> Result<Vec<String>, String> {
    let small = entry.check.small.filter(|small| small.is_proposed(entry, &recipe.params));
    let mut params = recipe.params.clone();
    if let Some(small) = small {
        small.turn(entry, &mut params);
    }
    // The lab may refuse the parameters, or their small system.
    let Ok(mut run) = entry.start(recipe) else { return Ok(Vec::new()) };
    let order = Order::new(entry.card.slug, link::write(entry.params, &run));
    let states = if small.is_some() { SMALL_STATES } else { STATES };
    let order = Order { limits: default_limits(entry, &params, small, None), states, ..order };
    run.advance(entry.measure.length.stop.at, entry.measure.length.stop.steps.min(STEPS));
    let verdicts = run.verdicts();
    let is_broken = |law: &usize| matches!(verdicts[*law], Verdict::Broken(_));
    if !(0..verdicts.len()).any(|law| is_broken(&law)) {
        return Ok(Vec::new());
    }
    if entry.start(Recipe { params, ..Recipe::default() }).is_err() {
        return Ok(Vec::new());
    }
    let (laws, findings) = (run.laws(), crate::searches::finished(entry, &order, small.is_some())?);
    let ticked = ticks::ticked(&laws, &findings);
    let found = ticks::broken_in_runs(entry, &order, small, &ticked, None);
    let line = |law: usize| {
        let place = format!("#/lab/{}?{}: “{}”", entry.card.slug, order.link, laws[law].name);
        let broken = found.iter().find(|it| it.law == law && !it.differences.is_empty());
        let broken = broken.ok_or_else(|| format!("{place} is ticked, and names no difference"))?;
        let words = words::of_law(laws[law].kind, &findings.laws[law], &findings);
        let line = ticks::qualify(words, small.is_some(), Some(broken));
        let mut shown = entry.run(&broken.link)?;
        shown.advance(Time::END, broken.step);
        assert!(matches!(shown.verdicts()[law], Verdict::Broken(_)), "{place}: {}", broken.link);
        assert!(line.sign != "✓", "{place}");
        note!("{place}: {}", broken.differences.join(" · "));
        Ok(line.text)
    };
    ticked.iter().copied().filter(is_broken).map(line).collect()
}
