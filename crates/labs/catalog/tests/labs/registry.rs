//! What every lab in the list promises.

use kernel::{
    FaultRates, Kind, Machine, Rank, Recipe, RecordedInput, Run, Time, UserAction, Verdict,
};
use std::collections::BTreeSet;

use kernel::sweep::Length;
use lab_kit::check::Trial;
use lab_kit::{Entry, article};

use crate::lessons::{prose, section};

tests! {
    all_labs: a_slug_finds_its_lab_also_with_underscores;
    each_lab: cards_are_complete_and_slugs_unique;
    each_lab: params_are_well_made;
    each_lab: every_param_goes_to_its_ends;
    each_lab: presets_run_and_drop_no_input;
    each_lab: the_opening_is_alive;
    each_lab: the_first_injected_fault_shows;
    each_lab: beside_every_always_stands_a_sometimes;
    each_lab: a_law_is_a_short_sentence_without_its_full_stop;
    each_lab: grids_are_well_made;
    each_lab: tallies_are_well_made;
    each_lab: #[cfg(feature = "view")] signs_are_explained_in_few_words_and_none_twice;
    each_lab: lessons_are_written;
    each_lab: presets_replay;
    each_lab: menus_are_read_as_they_are_written;
    each_lab: measured_runs_are_bounded;
    each_lab: formulas_give_a_number_or_say_why_not;
}

/// How many steps of each preset are played.
const STEPS: u64 = 200;

/// How many of them there are at least.
const LEAST: u64 = 12;

/// The most steps that a lab may measure under each seed unless it is told to.
const MEASURED_STEPS_MAX: u64 = 100_000;

fn is_kebab(text: &str) -> bool {
    let is_word = |word: &str| {
        !word.is_empty()
            && word.bytes().all(|byte| byte.is_ascii_lowercase() || byte.is_ascii_digit())
    };
    text.split('-').all(is_word)
}

fn is_sentence(text: &str) -> bool {
    let begins = text.starts_with(|first: char| first.is_uppercase() || first.is_ascii_digit());
    begins && text.ends_with(['.', '?', '!']) && text.len() > 10 && !text.contains("  ")
}

/// The machine of a recipe, or the sentence that refuses it.
fn machine(entry: &Entry, recipe: &Recipe) -> Result<Box<dyn Machine>, String> {
    entry.machine(recipe, None).map_err(|why| why.to_string())
}

fn run(entry: &Entry, recipe: Recipe) -> Run {
    let machine = machine(entry, &recipe);
    Run::new(machine.unwrap_or_else(|why| panic!("{}: {why}", entry.card.slug)), recipe)
}

fn opening(entry: &Entry) -> Recipe {
    entry.recipe(&entry.presets[0])
}

fn cards_are_complete_and_slugs_unique(entry: &'static Entry) {
    let card = &entry.card;
    assert!(is_kebab(card.slug), "{}", card.slug);
    let namesakes = crate::runner::entries().filter(|lab| lab.card.slug == card.slug);
    assert_eq!(namesakes.count(), 1, "two labs are called {}", card.slug);
    assert!(card.question.ends_with('?'), "{}: {}", card.slug, card.question);
    for text in [card.title, card.chapter] {
        assert!(!text.is_empty(), "{}", card.slug);
    }
    assert!(card.check.is_none_or(|check| check.ends_with('?')), "{}", card.slug);
}

fn a_slug_finds_its_lab_also_with_underscores() {
    for lab in labs::LABS {
        let found = labs::find(&lab.card.slug.replace('-', "_"));
        assert_eq!(found.map(|found| found.card.slug), Some(lab.card.slug));
    }
    assert!(labs::find("no-such-lab").is_none());
}

fn params_are_well_made(entry: &'static Entry) {
    let slug = entry.card.slug;
    let majors = entry.params.iter().filter(|param| param.rank == Rank::Major).count();
    assert!(majors <= 5, "{slug} has {majors} parameters beside its stage: 5 at most");
    let mut keys = BTreeSet::from(kernel::link::KEYS);
    keys.extend(kernel::link::PAGE_KEYS.into_iter().chain(["tab", "question"]));
    for param in entry.params {
        assert!(is_kebab(param.key), "{slug}: {}", param.key);
        assert!(keys.insert(param.key), "{slug}: {} is taken", param.key);
        assert!(is_sentence(param.help), "{slug}: {}: {}", param.key, param.help);
        let (low, high) = param.range.bounds();
        assert!((low..=high).contains(&param.default), "{slug}: {}", param.key);
        for value in [low, high, param.default] {
            assert_eq!(param.read(&param.write(value)), Ok(value), "{slug}: {}", param.key);
        }
    }
}

/// Each parameter alone at its least and at its greatest value builds, or is refused by a sentence.
fn every_param_goes_to_its_ends(entry: &'static Entry) {
    for (index, param) in entry.params.iter().enumerate() {
        let (low, high) = param.range.bounds();
        for value in [low, high] {
            let mut recipe = Recipe { params: entry.defaults(), ..Recipe::default() };
            recipe.params[index] = value;
            let place = format!("{}: {} at {value}", entry.card.slug, param.key);
            match machine(entry, &recipe) {
                Err(why) => assert!(why.len() > 20, "{place}: {why}"),
                Ok(_) => {
                    let mut run = run(entry, recipe);
                    run.advance(Time::END, 20);
                    assert!(!entry.summary(run.machine()).is_empty(), "{place}");
                }
            }
        }
        let mut beyond = Recipe { params: entry.defaults(), ..Recipe::default() };
        beyond.params[index] = high + 1;
        assert!(machine(entry, &beyond).is_err_and(|why| why.contains(param.key)));
    }
}

fn presets_run_and_drop_no_input(entry: &'static Entry) {
    let mut keys = BTreeSet::new();
    for preset in entry.presets {
        let place = format!("{}: {}", entry.card.slug, preset.key);
        assert!(is_kebab(preset.key) && keys.insert(preset.key), "{place}");
        assert!(!preset.label.is_empty() && is_sentence(preset.note), "{place}: {}", preset.note);
        let mut run = run(entry, entry.recipe(preset));
        let is_by_hand = entry.waits_for_user(run.machine()) && run.recipe().inputs.is_empty();
        run.advance(Time::END, STEPS);
        assert_eq!(run.take_dropped(), [], "{place}");
        // A preset may show an end, such as a deadlock, but not at once.
        assert!(is_by_hand || run.playhead().step >= LEAST, "{place} rests before {LEAST} steps");
    }
    assert!(!entry.presets.is_empty(), "{}", entry.card.slug);
}

/// The opening preset is alive at once: something moves in the first second and is told in the
/// first three.
fn the_opening_is_alive(entry: &'static Entry) {
    let mut run = run(entry, opening(entry));
    run.advance(Time::from_micros(1_000_000), STEPS);
    assert!(run.playhead().step > 0, "{}", entry.card.slug);
    run.advance(Time::from_micros(3_000_000), STEPS);
    assert!(!run.log(1).is_empty() && !run.marks().is_empty(), "{}", entry.card.slug);
}

/// *Break it* is on offer at the opening and shows: within the next steps some law is broken, or
/// the figures are not those of the same run left alone.
fn the_first_injected_fault_shows(entry: &'static Entry) {
    let slug = entry.card.slug;
    let recipe = opening(entry);
    let (mut whole, mut broken) = (run(entry, recipe.clone()), run(entry, recipe));
    let action =
        entry.fault_action(broken.machine()).unwrap_or_else(|| panic!("{slug}: no sabotage"));
    broken.take(UserAction::Say(action.into())).unwrap_or_else(|why| panic!("{slug}: {why}"));
    whole.advance(Time::END, STEPS);
    broken.advance(Time::END, STEPS);
    let is_broken = |verdict: &Verdict| matches!(verdict, Verdict::Broken(_));
    let breaks = broken.verdicts().iter().any(is_broken) && !whole.verdicts().iter().any(is_broken);
    let shows = whole.machine().figures() != broken.machine().figures();
    assert!(breaks || shows, "{slug}: nothing comes of the sabotage");
}

fn beside_every_always_stands_a_sometimes(entry: &'static Entry) {
    let laws = run(entry, opening(entry)).laws();
    let mut names = BTreeSet::new();
    for law in &laws {
        assert!(names.insert(law.name), "{}: two laws say {}", entry.card.slug, law.name);
    }
    let count = |kind| laws.iter().filter(|law| law.kind == kind).count();
    assert!(count(Kind::Sometimes) >= count(Kind::Always), "{}", entry.card.slug);
    assert!(count(Kind::Always) > 0, "{}", entry.card.slug);
}

/// Laws stand in narrow columns and between quotation marks.
fn a_law_is_a_short_sentence_without_its_full_stop(entry: &'static Entry) {
    for law in run(entry, opening(entry)).laws() {
        let place = format!("{}: {}", entry.card.slug, law.name);
        assert!(law.name.starts_with(char::is_uppercase), "{place}");
        assert!(!law.name.ends_with('.') && law.name.chars().count() <= 50, "{place}");
    }
}

/// A grid names parameters, values and a law of its lab, and every cell makes a machine.
fn grids_are_well_made(entry: &'static Entry) {
    let slug = entry.card.slug;
    let mut keys = BTreeSet::new();
    for grid in entry.check.grids {
        let place = format!("{slug}: {}", grid.key);
        assert!(is_kebab(grid.key) && keys.insert(grid.key), "{place}");
        assert!(!grid.title.is_empty() && grid.claim.source.url.starts_with("https://"));
        assert!(grid.claim.differs.is_none_or(is_sentence), "{place}");
        assert!(entry.card.check.is_some(), "{place}: the lab is not searched");
        for cell in 0..grid.cells() {
            let params = grid.params(entry.params, cell);
            let run = run(entry, Recipe { params, ..Recipe::default() });
            let is_law = run.laws().iter().any(|law| law.name == grid.law);
            assert!(is_law, "{place}: no law says “{}”", grid.law);
        }
    }
}

/// A tally names a parameter and settings of its lab, and what is published is of one of them.
fn tallies_are_well_made(entry: &'static Entry) {
    for tally in entry.check.tallies {
        let place = format!("{}: {}", entry.card.slug, tally.key);
        assert!(is_kebab(tally.key) && !tally.title.is_empty(), "{place}");
        assert!(entry.card.check.is_some(), "{place}: the lab is not searched");
        let (low, high) = tally.rows.param(entry.params).range.bounds();
        assert!(tally.rows.values.iter().all(|value| (low..=high).contains(value)), "{place}");
        for published in tally.published {
            assert!(tally.rows.values.contains(&published.setting), "{place}: {published:?}");
            assert!(published.source.url.starts_with("https://"), "{place}");
            assert!(published.distinct > 0 && !published.by.is_empty(), "{place}");
        }
    }
}

/// What a sign means is read at a glance.
#[cfg(feature = "view")]
fn signs_are_explained_in_few_words_and_none_twice(entry: &'static Entry) {
    let (slug, mut meanings) = (entry.card.slug, BTreeSet::new());
    for sign in entry.signs {
        let words = sign.meaning.split_whitespace().count();
        assert!((1..=8).contains(&words), "{slug}: {:?} has {words} words", sign.meaning);
        assert!(meanings.insert(sign.meaning), "{slug}: two signs mean {:?}", sign.meaning);
        // Its sample needs no run.
        let _ = (sign.draw)();
    }
}

fn lessons_are_written(entry: &'static Entry) {
    let (slug, sources) = (entry.card.slug, entry.lesson.sources);
    let need = section(entry, "The problem").children[0].text();
    assert!(is_sentence(&need) && is_sentence(&article::summary(entry)), "{slug}");
    let below = |title: &str, heading: &str| {
        let nodes = section(entry, title).children;
        let mut parts = nodes.chunk_by(|_, next| next.name != "h3");
        prose(parts.find(|part| part[0].text() == heading).unwrap_or_default())
    };
    let parts = [
        prose(&section(entry, "What goes wrong").children),
        below("Choosing", "When to use it"),
        below("Choosing", "When not to"),
        below("Choosing", "Trade-offs"),
        below("About this simulation", "Modelled here"),
        below("About this simulation", "Not modelled"),
    ];
    // A colon leads to a list or a table.
    let is_prose = |text: &str| text.ends_with(':') || is_sentence(text);
    for part in parts {
        assert!(!part.is_empty(), "{slug}");
        part.iter().for_each(|text| assert!(is_prose(text), "{slug}: {text}"));
    }
    assert!(!sources.is_empty(), "{slug}");
    for source in sources {
        assert!(source.url.starts_with("https://") && !source.title.is_empty(), "{slug}");
    }
}

/// Whatever a preset went through, every earlier step is found again as it was.
fn presets_replay(entry: &'static Entry) {
    for preset in entry.presets {
        let place = format!("{}: {}", entry.card.slug, preset.key);
        let mut run = run(entry, entry.recipe(preset));
        run.advance(Time::END, STEPS);
        let end = run.machine().fingerprint();
        let last = run.playhead().step;
        for step in [last / 2, 1, 0, last] {
            run.seek(step).unwrap_or_else(|drift| panic!("{place}: {drift}"));
        }
        assert_eq!(run.machine().fingerprint(), end, "{place}");
    }
}

/// An action on the menu is read as it is written, and can be done.
fn menus_are_read_as_they_are_written(entry: &'static Entry) {
    let mut run = run(entry, opening(entry));
    run.advance(Time::END, STEPS / 2);
    for (index, offer) in (0..).zip(run.offers().actions) {
        let place = format!("{}: {}", entry.card.slug, offer.text);
        assert_eq!(run.machine().resolve(&offer.text), Ok(UserAction::Act(index)), "{place}");
        let mut fork = run.machine().fork();
        let (step, at) = (fork.step() + 1, fork.now());
        let input =
            RecordedInput { step, at, user_action: UserAction::Act(index), picks: Vec::new() };
        assert_eq!(fork.apply(&input, None), Ok(()), "{place}");
    }
}

/// Every measured run comes to an end, after its warm-up.
fn measured_runs_are_bounded(entry: &'static Entry) {
    let (slug, Length { warm_up, stop }) = (entry.card.slug, entry.measure.length);
    assert!((1..=MEASURED_STEPS_MAX).contains(&stop.steps), "{slug}: {} steps", stop.steps);
    assert!(Time::ZERO + warm_up < stop.at, "{slug} is still warming up when it stops");
}

/// Each formula gives a number or a sentence under every preset and with every parameter at its ends.
fn formulas_give_a_number_or_say_why_not(entry: &'static Entry) {
    let metrics = run(entry, opening(entry)).machine().metrics();
    for formula in entry.measure.formulas {
        let place = format!("{}: {} for {}", entry.card.slug, formula.name, formula.metric);
        assert!(metrics.iter().any(|metric| metric.key == formula.metric), "{place}");
        assert!(formula.name.starts_with(char::is_uppercase), "{place}");
        assert!(!formula.gives.is_empty(), "{place}");
        assert!(!formula.assumptions.is_empty(), "{place}");
        formula.assumptions.iter().for_each(|text| assert!(is_sentence(text), "{place}: {text}"));
        assert!(formula.source.url.starts_with("https://"), "{place}");
        let mut holds = false;
        for params in everywhere(entry) {
            match (formula.value)(&params) {
                Ok(value) => {
                    assert!(value.is_finite(), "{place}: {value} under {params:?}");
                    holds = true;
                }
                Err(why) => assert!(is_sentence(&why), "{place}: {why}"),
            }
        }
        assert!(holds, "{place} holds nowhere");
        let recipe = Recipe { params: entry.defaults(), ..Recipe::default() };
        let lossy = FaultRates { loss_ppm: 1, ..FaultRates::default() };
        assert!(formula.of(&Recipe { fault_rates: lossy, ..recipe }).is_err(), "{place}");
    }
}

/// The parameters of every preset and of every trial of a mean, and each parameter alone at its ends.
fn everywhere(entry: &Entry) -> Vec<Vec<i64>> {
    let mut all: Vec<_> = entry.presets.iter().map(|preset| entry.recipe(preset).params).collect();
    for trial in entry.check.trials {
        if let Trial::Measures(scene, ..) = trial {
            all.push(entry.begin(scene).expect(scene).params);
        }
    }
    for (index, param) in entry.params.iter().enumerate() {
        let (low, high) = param.range.bounds();
        for value in [low, high] {
            let mut params = entry.defaults();
            params[index] = value;
            all.push(params);
        }
    }
    all
}
