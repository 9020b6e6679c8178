//! A search as page and command line run it: from an order to findings, with every way as a link.

use kernel::link::{self, Limits};
use kernel::{Budgets, Recipe, Run};
use lab_kit::Entry;
use lab_kit::check::findings::{Answer, End, Findings, From, Order, Verdict};
use lab_kit::check::job::Job;
use lab_kit::check::scope::default_limits;
use labs::find;

tests! {
    searched_lab: every_searched_lab_is_searched_from_the_start_and_from_here;
    searched_lab: a_sample_is_a_link_at_whose_end_it_is_seen;
    searched_lab: every_default_search_ends_in_a_verdict;
    searched_lab: a_small_system_names_what_its_lab_has_and_fits_every_preset;
    searched_lab: every_lab_has_the_same_findings_on_one_thread_and_on_three;
    "hash-ring": a_breach_is_a_link_at_whose_end_the_law_is_broken;
    "hash-ring": a_breach_from_here_follows_what_was_played;
    "hash-ring": a_search_for_one_law_is_not_ended_by_another;
    "hash-ring": what_cannot_be_searched_is_said;
    "hash-ring": the_person_s_own_data_are_left_out_from_the_start;
    "hash-ring": a_bound_on_states_is_said_and_is_no_proof;
    "own-protocol": a_script_is_proved_only_by_a_search_that_could_have_failed;
}

fn opening_link(entry: &'static Entry, steps: u64) -> String {
    let recipe = entry.recipe(&entry.presets[0]);
    let mut run = Run::new(entry.machine(&recipe, None).expect("a preset makes a machine"), recipe);
    for _ in 0..steps {
        run.step();
    }
    link::write(entry.params, &run)
}

fn order(entry: &Entry, link: String, from: From) -> Order {
    let mut limits = Budgets::default();
    let recipe = entry.recipe(&entry.presets[0]);
    let machine = entry.machine(&recipe, None).expect("a preset makes a machine");
    for allowance in machine.allowances() {
        limits[usize::from(allowance.budget.0)] = 1;
    }
    Order { from, limits, states: 300, ..Order::new(entry.card.slug, link) }
}

fn findings(order: &Order) -> Findings {
    let mut job = crate::runner::begin(order, false).expect("the order can be carried out");
    while job.advance(32) {}
    job.findings(0)
}

fn every_searched_lab_is_searched_from_the_start_and_from_here(entry: &'static Entry) {
    for from in [From::Start, From::Playhead] {
        let found = findings(&order(entry, opening_link(entry, 5), from));
        assert!(found.count.distinct > 1, "{}: {found:?}", entry.card.slug);
        assert!(found.count.generated >= found.count.distinct);
    }
}

fn a_breach_is_a_link_at_whose_end_the_law_is_broken() {
    // Modulo hashing moves keys that need not move.
    let entry = find("hash-ring").expect("the lab is in the list");
    let link = "strategy=modulo&shards=3&keys=100&seed=1&v=".to_owned();
    let link = format!("{link}{}", entry.version);
    let found = findings(&order(entry, link, From::Start));
    assert_eq!(found.end, End::Breached);
    let broken = found.laws.iter().enumerate().find_map(|(law, answer)| match answer {
        Answer::Broken(_, way) => Some((law, way)),
        _ => None,
    });
    let (law, breach) = broken.expect("a law is broken");
    let text = breach.link.as_ref().expect("the way was replayed");
    let link = link::read(entry.params, entry.version, text).expect("the link can be read");
    let machine = entry.machine(&link.recipe, None).expect("the link makes a machine");
    let opened = link::open(link, machine, Limits::default());
    assert!(opened.notices.is_empty(), "{:?}", opened.notices);
    assert_eq!(opened.run.playhead().step, breach.first + breach.steps);
    match &opened.run.verdicts()[law] {
        kernel::Verdict::Broken(broken) => assert_eq!(broken.step, opened.run.playhead().step),
        other => panic!("the law is not broken at the end of the way: {other:?}"),
    }
}

fn a_breach_from_here_follows_what_was_played() {
    let entry = find("hash-ring").expect("the lab is in the list");
    let params = format!("strategy=modulo&shards=3&keys=100&seed=1&v={}", entry.version);
    let link = link::read(entry.params, entry.version, &params).expect("the link can be read");
    let machine = entry.machine(&link.recipe, None).expect("the link makes a machine");
    let mut run = Run::new(machine, link.recipe);
    assert!(run.step() && run.step());
    let found = findings(&order(entry, link::write(entry.params, &run), From::Playhead));
    let is_after = |answer: &Answer| match answer {
        Answer::Broken(_, way) => way.first == 2 && way.link.is_some(),
        _ => false,
    };
    assert!(found.laws.iter().any(is_after), "{:?}", found.laws);
}

/// What was seen is a link as well, at whose end it is seen.
fn a_sample_is_a_link_at_whose_end_it_is_seen(entry: &'static Entry) {
    let found = findings(&order(entry, opening_link(entry, 0), From::Start));
    for (law, answer) in found.laws.iter().enumerate() {
        let Answer::Seen(way) = answer else { continue };
        let text = way.link.as_ref().expect("the way was replayed");
        let link = link::read(entry.params, entry.version, text).expect("the link can be read");
        let machine = entry.machine(&link.recipe, None).expect("the link makes a machine");
        let opened = link::open(link, machine, Limits::default());
        assert_eq!(opened.notices, [], "{text}");
        assert_eq!(opened.run.verdicts()[law], kernel::Verdict::Seen(way.steps), "{text}");
    }
}

/// A search for one law goes past the breach of another.
fn a_search_for_one_law_is_not_ended_by_another() {
    let entry = find("hash-ring").expect("the lab is in the list");
    let link = "strategy=modulo&shards=3&keys=100&seed=1";
    let order = order(entry, link.into(), From::Start);
    let first = findings(&order);
    assert_eq!(first.end, End::Breached);
    let unbroken = first.laws.iter().position(|answer| *answer == Answer::Holds);
    let unbroken = unbroken.expect("not every law is broken at once");
    let machine = entry.machine(&entry.recipe(&entry.presets[0]), None).expect("a machine");
    let law = Some(machine.laws()[unbroken].name.to_owned());
    let second = findings(&Order { law, states: 3_000, ..order.clone() });
    assert!(second.count.depth > first.count.depth, "{:?}", second.count);
    let law = Some("no such law".to_owned());
    let refused = labs::search::begin(&Order { law, ..order }, None).err();
    assert_eq!(refused.as_deref(), Some("no property says “no such law”"));
}

fn what_cannot_be_searched_is_said() {
    let entry = find("hash-ring").expect("the lab is in the list");
    let wrong = |slug: &str, link: &str| {
        let order = Order { slug: slug.into(), ..order(entry, link.into(), From::Playhead) };
        labs::search::begin(&order, None).err().expect("this is no order")
    };
    assert!(wrong("no-such-lab", "").contains("no-such-lab"));
    assert!(wrong("hash-ring", "shards=none").contains("shards"));
    assert!(wrong("hash-ring", "data=12&seed=1").contains("data"));
}

fn the_person_s_own_data_are_left_out_from_the_start() {
    let entry = find("hash-ring").expect("the lab is in the list");
    let order = order(entry, "data=12&shards=3&keys=100".into(), From::Start);
    assert!(findings(&order).count.distinct > 1);
}

fn a_bound_on_states_is_said_and_is_no_proof() {
    let entry = find("hash-ring").expect("the lab is in the list");
    let order = Order {
        states: 1,
        limits: [2; 8],
        ..order(entry, "strategy=ring&shards=3&keys=100".into(), From::Start)
    };
    let found = findings(&order);
    assert!(matches!(found.end, End::Cut(_)), "{:?}", found.end);
}

/// The search that the tab proposes for a run with these parameters.
fn proposed(entry: &'static Entry, params: &[i64], states: u64) -> Job {
    let recipe = Recipe { params: params.to_vec(), ..Recipe::default() };
    let machine = entry.machine(&recipe, None).expect("the parameters make a machine");
    let small = entry.check.small.filter(|small| small.is_proposed(entry, params));
    let limits = default_limits(entry, params, small, None);
    let link = link::write(entry.params, &Run::new(machine, recipe));
    let order = Order { limits, states, ..Order::new(entry.card.slug, link) };
    let job = labs::search::of(entry, &order, None, small.is_some());
    job.unwrap_or_else(|why| panic!("{} {params:?}: {why}", entry.card.slug))
}

fn on_threads(job: Job, threads: usize) -> Findings {
    let mut job = job.on_threads(threads, || None);
    while job.advance(4_096) {}
    job.findings(0)
}

/// The bound is on states, not on time, which depends on the machine.
fn every_default_search_ends_in_a_verdict(entry: &'static Entry) {
    let mut runs = vec![entry.corrected_defaults(), entry.recipe(&entry.presets[0]).params];
    runs.dedup();
    for params in runs {
        let found = on_threads(proposed(entry, &params, 200_000), 2);
        assert_ne!(found.verdict(), Verdict::Unfinished, "{}: {found:?}", entry.card.slug);
        assert!(found.laws.iter().filter_map(Answer::counterexample).all(|way| way.link.is_some()));
    }
}

fn a_small_system_names_what_its_lab_has_and_fits_every_preset(entry: &'static Entry) {
    let Some(small) = entry.check.small else { return };
    let slug = entry.card.slug;
    assert!(small.preset.is_none_or(|key| entry.presets.iter().any(|of| of.key == key)), "{slug}");
    for (key, _) in small.params {
        assert!(entry.params.iter().any(|param| param.key == *key), "{slug}: {key}");
    }
    // A script's default size is the one that its exercise searches, and only its presets are larger.
    let usual = if slug == "own-protocol" {
        entry.recipe(&entry.presets[0]).params
    } else {
        entry.defaults()
    };
    assert!(small.is_needed(entry, &usual), "{slug}");
    for preset in entry.presets {
        let mut recipe = entry.recipe(preset);
        small.turn(entry, &mut recipe.params);
        assert!(!small.is_needed(entry, &recipe.params), "{slug}: {}", preset.key);
        assert_eq!(entry.machine(&recipe, None).err(), None, "{slug}: {}", preset.key);
    }
}

fn every_lab_has_the_same_findings_on_one_thread_and_on_three(entry: &'static Entry) {
    let [one, three] =
        [1, 3].map(|threads| on_threads(proposed(entry, &entry.defaults(), 5_000), threads));
    assert_eq!(one, three, "{}", entry.card.slug);
}

fn a_script_is_proved_only_by_a_search_that_could_have_failed() {
    let entry = find("own-protocol").expect("the lab is in the list");
    for (scene, verdict) in [
        ("requests=1", Verdict::Unfinished),
        ("requests=2", Verdict::Holds),
        ("exercise=one-leader&requests=1", Verdict::Unfinished),
    ] {
        let order = Order::new(entry.card.slug, format!("{scene}&seed=1"));
        let found = findings(&Order { limits: Budgets::default(), ..order });
        assert_eq!((found.verdict(), found.count.frontier), (verdict, 0), "{scene}");
        let headline = labs::search::headline(entry, &[], &found);
        assert_eq!(headline.starts_with("No bug found."), verdict == Verdict::Unfinished);
    }
}
